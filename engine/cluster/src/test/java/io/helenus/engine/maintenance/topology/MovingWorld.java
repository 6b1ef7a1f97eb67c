package io.helenus.engine.maintenance.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.StagedChange;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/// A cluster in which a row is its token, writes are taken by as few as may take them, and reads ask those who know least.
/// Nodes come and go by [MembershipChange] and [StreamPlan].
public final class MovingWorld {
    private static final int CHANGES = 5;
    private static final int TOKENS = 3;
    private static final int WRITES = 4; // at a time

    private final Random random;
    private final int factor;
    private final int quorum;
    private final ReplicationStrategy strategy;
    private final List<ClusterState> states = new ArrayList<>();
    private final Map<UUID, Set<Long>> rows = new HashMap<>();
    private final Set<Endpoint> dead = new HashSet<>();
    private final Set<Long> acknowledged = new TreeSet<>();
    private int followed; // the state that nobody is behind
    private int lastNode = 1;

    public MovingWorld(long seed) {
        random = new Random(seed);
        factor = 1 + random.nextInt(3);
        quorum = factor / 2 + 1;
        strategy = new ReplicationStrategy.Simple(factor);
        states.add(
                ClusterFixture.run(
                        ClusterFixture.first(),
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                                .formatted(factor),
                        "CREATE TABLE ks.t (k int PRIMARY KEY)"));
    }

    public void run() {
        for (int i = 0; i < factor; i++) {
            join();
        }
        for (int i = 0; i < CHANGES; i++) {
            List<ClusterNode> nodes = List.copyOf(last().nodes().values());
            ClusterNode some = nodes.get(random.nextInt(nodes.size()));
            // With three replicas a quorum is left when there is one node too few.
            int what = nodes.size() <= Math.min(factor, 2) ? 0 : random.nextInt(3);
            if (what == 0) {
                join();
            } else if (what == 1 && factor > 1) {
                dead.add(some.endpoint());
                UUID coordinator = nodes.get(some.equals(nodes.getFirst()) ? 1 : 0).hostId();
                take(() -> MembershipChange.remove(some.hostId(), coordinator));
            } else {
                take(() -> MembershipChange.leave(some.hostId()));
            }
        }
    }

    private ClusterState last() {
        return states.getLast();
    }

    private void join() {
        int number = ++lastNode;
        ClusterNode node =
                new ClusterNode(
                        ClusterFixture.host(number),
                        ClusterFixture.endpoint(number),
                        ClusterFixture.endpoint(number),
                        new Location("dc1", "rack" + number % 2),
                        NodeState.JOINING,
                        "",
                        random.longs(TOKENS).sorted().boxed().toList());
        take(() ->
                MembershipChange.join(
                        node.hostId(),
                        state ->
                                state.node(node.hostId()) == null
                                        ? new ClusterTransformation.Register(node)
                                        : null));
    }

    /// @param begun makes the change anew, as after a crash of who drives it
    private void take(Supplier<MembershipChange> begun) {
        MembershipChange change = begun.get();
        while (true) {
            use();
            if (random.nextInt(10) == 0) {
                change = begun.get();
            }
            switch (change.next(last())) {
                case StagedChange.Done _ -> {
                    return;
                }
                case StagedChange.Change(ClusterTransformation next) ->
                        states.add(ClusterFixture.apply(last(), next));
                case StagedChange.Settle(ClusterState state) -> {
                    followed = states.size() - 1;
                    change.settled(state);
                }
                case StagedChange.MoveRows(ClusterState state) -> {
                    followed = states.size() - 1;
                    move(state, Objects.requireNonNull(state.node(change.hostId())));
                    change.moved(state);
                }
                case StagedChange.Wait(String why) -> throw new AssertionError(why);
            }
        }
    }

    private Set<Long> rowsOf(UUID host) {
        return rows.computeIfAbsent(host, _ -> new HashSet<>());
    }

    private boolean isUp(Endpoint endpoint) {
        return !dead.contains(endpoint);
    }

    private void move(ClusterState state, ClusterNode subject) {
        StreamPlan plan = new StreamPlan(state, subject);
        SourceHealth health =
                new SourceHealth(
                        each -> isUp(each.endpoint()) ? null : Impairment.DOWN, _ -> Copy.COMPLETE);
        for (UUID gaining : plan.gaining().keySet()) {
            use();
            for (RangeFetch.Part part : plan.of(gaining, health)) {
                for (UUID from : part.from()) {
                    for (TokenRange range : part.ranges()) {
                        rowsOf(from).stream()
                                .filter(range::contains)
                                .toList()
                                .forEach(rowsOf(gaining)::add);
                    }
                }
            }
        }
    }

    private Placement placement() {
        ClusterState state = states.get(followed + random.nextInt(states.size() - followed));
        return Placement.of(state.ring(), state.ringChanges(), strategy);
    }

    private void use() {
        for (int i = 0; i < WRITES; i++) {
            write(random.nextLong());
        }
        Placement placement = placement();
        for (long row : acknowledged) {
            assertFound(row, placement.natural(row));
        }
    }

    private void write(long row) {
        Placement placement = placement();
        List<Member> takers = new ArrayList<>(placement.writes(row).members());
        takers.removeIf(member -> !isUp(member.endpoint()));
        int required = quorum + placement.pending(row).size();
        if (takers.size() < required) {
            return;
        }
        Collections.shuffle(takers, random);
        for (Member taker : takers.subList(0, required)) {
            rowsOf(taker.hostId()).add(row);
        }
        acknowledged.add(row);
    }

    private void assertFound(long row, Replicas replicas) {
        int asked = 0;
        int knowing = 0;
        for (Member member : replicas) {
            if (isUp(member.endpoint())) {
                asked++;
                knowing += rowsOf(member.hostId()).contains(row) ? 1 : 0;
            }
        }
        if (asked >= quorum) {
            assertThat(knowing)
                    .as("of %d replicas of %d, in %s", asked, row, last().nodes())
                    .isGreaterThan(asked - quorum);
        }
    }
}
