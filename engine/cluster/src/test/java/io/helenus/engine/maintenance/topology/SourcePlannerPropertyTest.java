package io.helenus.engine.maintenance.topology;

import static io.helenus.engine.cluster.ClusterFixture.apply;
import static io.helenus.engine.cluster.ClusterFixture.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LevelThreeFixture;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.maintenance.streaming.Sources.Completeness;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// For every cause, the sources include a holder of every acknowledged write, or the plan waits. Each seed draws a cluster with down
/// and rolled-back nodes, and the test tries every set of replicas that may have acknowledged a write.
final class SourcePlannerPropertyTest {
    private static final int SEEDS = 100;

    enum Operation {
        JOIN,
        GROUP_JOIN,
        DECOMMISSION,
        REMOVAL,
        REPLACEMENT,
        ALTER,
        REBUILD,
        ROLLBACK,
        CRASH,
        CORRUPTION
    }

    private final Set<UUID> down = new TreeSet<>();
    private final Set<UUID> gone = new TreeSet<>(); // the operator has accepted their loss
    private final Map<UUID, Copy> copies = new TreeMap<>();
    private final SourceHealth health =
            new SourceHealth(
                    each -> down.contains(each.hostId()) ? Impairment.DOWN : null,
                    each -> copies.getOrDefault(each.hostId(), Copy.COMPLETE));
    private Random random = new Random(0);
    private ClusterState state = ClusterFixture.first();
    private Map<String, Integer> factors = Map.of();

    @ParameterizedTest
    @EnumSource
    void theSourcesHoldEveryAcknowledgedWrite(Operation operation) {
        int planned = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            drawCluster(seed, operation);
            try {
                run(operation);
                planned++;
            } catch (IllegalStateException e) {
                assertThat(e).as("seed %d", seed).hasMessageContaining("is down and is needed");
            } catch (InvalidTransformationException _) {
                // The cluster refuses the operation.
            } catch (AssertionError e) {
                throw new AssertionError(
                        "Seed %d, factors %s, down %s, %s".formatted(seed, factors, down, copies),
                        e);
            }
        }
        assertThat(planned).as("plans that did not wait").isGreaterThan(SEEDS / 3);
    }

    private void drawCluster(int seed, Operation operation) {
        random = new Random(new SplittableRandom(seed).nextLong());
        List<String> places = new ArrayList<>(Collections.nCopies(2 + random.nextInt(4), "a1"));
        places.addAll(Collections.nCopies(random.nextBoolean() ? 0 : 1 + random.nextInt(3), "b1"));
        factors = drawFactors(places.contains("b1"));
        var replication = ReplicationParams.networkTopology(factors);
        state =
                ClusterFixture.run(
                        change(
                                LevelThreeFixture.cluster(String.join(" ", places)),
                                new SchemaTransformation.CreateKeyspace("ks", replication, true)),
                        "CREATE TABLE ks.t (k int PRIMARY KEY)");
        down.clear();
        gone.clear();
        copies.clear();
        // Node 1 receives the ranges that it owns already.
        for (int number = 2; number <= places.size(); number++) {
            if (random.nextInt(6) == 0) {
                down.add(host(number));
            }
            if (random.nextInt(5) == 0) {
                boolean isCorrupt = operation == Operation.CORRUPTION && random.nextBoolean();
                copies.put(host(number), isCorrupt ? Copy.CORRUPT : Copy.ROLLED_BACK);
            }
        }
    }

    /// A factor may exceed the number of nodes.
    private Map<String, Integer> drawFactors(boolean hasTwoDatacenters) {
        return hasTwoDatacenters
                ? Map.of("a", 1 + random.nextInt(4), "b", random.nextInt(4))
                : Map.of("a", 1 + random.nextInt(5));
    }

    private static ClusterState change(ClusterState before, SchemaTransformation change) {
        return apply(before, new ClusterTransformation.ChangeSchema(change));
    }

    private ReplicationGroup group() {
        return Objects.requireNonNull(state.schema().group("ks"));
    }

    private ClusterNode node(int number) {
        return Objects.requireNonNull(state.node(host(number)));
    }

    private void run(Operation operation) {
        ClusterNode joiner = LevelThreeFixture.node(11, "a1");
        switch (operation) {
            case JOIN -> checkRingChange(11, new ClusterTransformation.Register(joiner));
            case GROUP_JOIN -> {
                var group = List.of(joiner, LevelThreeFixture.node(12, "a1"));
                checkRingChange(11, new ClusterTransformation.StartGroupJoin(group));
            }
            case DECOMMISSION -> {
                down.remove(host(2));
                checkRingChange(2, new ClusterTransformation.StartLeave(host(2)));
            }
            case REMOVAL -> {
                lose(host(2));
                checkRingChange(2, new ClusterTransformation.StartRemove(host(2), host(1)));
            }
            case REPLACEMENT -> {
                lose(host(2));
                ClusterNode successor =
                        LevelThreeFixture.joining(11, "a1").withTokens(node(2).tokens());
                checkRingChange(11, new ClusterTransformation.StartReplace(successor, host(2)));
            }
            case ALTER -> checkReplicationChange();
            case REBUILD -> checkOwned(FetchCause.REBUILD);
            case ROLLBACK -> checkOwned(FetchCause.ROLLBACK);
            case CRASH -> checkOwned(FetchCause.CRASH);
            case CORRUPTION -> checkOwned(FetchCause.CORRUPTION);
        }
    }

    private void lose(UUID node) {
        down.add(node);
        gone.add(node);
    }

    private void checkRingChange(int subject, ClusterTransformation start) {
        ReplicationStrategy strategy = group().replication().onRing();
        Placement before = Placement.of(state.ring(), strategy);
        state = apply(state, start);
        Placement after = Placement.of(state.layoutAfter(node(subject), RangeSet.ALL), strategy);
        StreamPlan plan = new StreamPlan(state, node(subject));
        Map<UUID, List<Part>> parts = new TreeMap<>();
        plan.gaining().keySet().forEach(target -> parts.put(target, plan.of(target, health)));
        checkMovements(before, after, List.of(parts), false);
    }

    private void checkReplicationChange() {
        Placement before = Placement.of(state.ring(), group().replication().onRing());
        var wanted = ReplicationParams.networkTopology(drawFactors(factors.containsKey("b")));
        state = change(state, new SchemaTransformation.AlterKeyspace("ks", wanted, true));
        ReplicationPlan plan = new ReplicationPlan(state, group(), down);
        List<Map<UUID, List<Part>>> rounds = new ArrayList<>();
        for (int round = 1; round <= ReplicationPlan.ROUNDS; round++) {
            Map<UUID, List<Part>> parts = new TreeMap<>();
            for (UUID target : plan.targets(round).keySet()) {
                parts.put(target, plan.of(target, round, health));
            }
            rounds.add(parts);
        }
        checkMovements(before, Placement.of(state.ring(), wanted.onRing()), rounds, true);
    }

    /// @param deletes whether the replicas that a range loses without a successor delete their copies
    private void checkMovements(
            Placement before,
            Placement after,
            List<Map<UUID, List<Part>>> rounds,
            boolean deletes) {
        for (RangeMovement movement : RangeMovement.between(before, after)) {
            Set<UUID> replicas = hostIds(movement.after().members());
            boolean shrinks = movement.after().size() < movement.before().size();
            for (List<Member> acknowledged : subsets(movement.before().members())) {
                Set<UUID> holders = holders(acknowledged);
                Set<UUID> filled = fetch(holders, movement.range().right(), rounds);
                filled.retainAll(replicas);
                assertThat(filled)
                        .as("the copies of a write to %s after %s", acknowledged, movement)
                        .hasSizeGreaterThanOrEqualTo(
                                Math.min(
                                        holders.size(), shrinks && !deletes ? 1 : replicas.size()));
                if (!holders.isEmpty()) {
                    checkNewReplicas(movement, acknowledged, filled);
                }
            }
        }
    }

    /// A new replica may lack the write of a quorum only if it takes the place of one that lacked it.
    private void checkNewReplicas(
            RangeMovement movement, List<Member> acknowledged, Set<UUID> filled) {
        long lacking =
                movement.gained().members().stream()
                        .filter(each -> isQuorum(acknowledged, each.location().dataCenter()))
                        .filter(each -> !filled.contains(each.hostId()))
                        .count();
        assertThat(lacking)
                .as("new replicas without a write to %s after %s", acknowledged, movement)
                .isLessThanOrEqualTo(
                        movement.lost().members().stream()
                                .filter(each -> !acknowledged.contains(each))
                                .count());
    }

    /// The nodes that have a write after the rounds of streaming.
    private static Set<UUID> fetch(
            Set<UUID> holders, long token, List<Map<UUID, List<Part>>> rounds) {
        Set<UUID> filled = new TreeSet<>(holders);
        for (Map<UUID, List<Part>> round : rounds) {
            Set<UUID> earlier = Set.copyOf(filled);
            round.forEach((target, parts) -> {
                for (Part part : parts) {
                    if (new RangeSet(part.ranges()).contains(token)
                            && !Collections.disjoint(part.from(), earlier)) {
                        filled.add(target);
                    }
                }
            });
        }
        return filled;
    }

    private void checkOwned(FetchCause cause) {
        UUID receiver = host(1);
        Placement placement = state.readPlacement(group().replication());
        var request = new RangeFetch.Request(cause, state, group());
        List<Part> parts = new SourcePlanner(request, receiver, health).planOwned(RangeSet.ALL);
        assertThat(new RangeSet(parts.stream().flatMap(part -> part.ranges().stream()).toList()))
                .isEqualTo(new RangeSet(OwnedRanges.of(state, group(), receiver)));
        if (cause != FetchCause.REBUILD) {
            gone.add(receiver);
        }
        for (Part part : parts) {
            if (part.sources().completeness() != Completeness.COMPLETE) {
                assertThat(cause).isNotEqualTo(FetchCause.REBUILD);
                assertThat(part.sources().obstacle() != null)
                        .isEqualTo(cause != FetchCause.CORRUPTION);
                continue;
            }
            assertThat(part.from()).noneMatch(down::contains).doesNotContain(receiver);
            for (TokenRange range : part.ranges()) {
                for (List<Member> quorum : subsets(placement.natural(range.right()).members())) {
                    Set<UUID> holders = holders(quorum);
                    if (isQuorum(quorum, "a")
                            && !holders.isEmpty()
                            && !holders.contains(receiver)) {
                        assertThat(part.from())
                                .as("the sources of a write to %s", quorum)
                                .anyMatch(each -> holders.contains(each) && !isCorrupt(each));
                    }
                }
            }
        }
    }

    private boolean isCorrupt(UUID node) {
        return copies.get(node) == Copy.CORRUPT;
    }

    /// Those of the replicas that have acknowledged a write that still have it.
    private Set<UUID> holders(List<Member> acknowledged) {
        Set<UUID> holders = hostIds(acknowledged);
        holders.removeIf(each -> gone.contains(each) || copies.get(each) == Copy.ROLLED_BACK);
        return holders;
    }

    /// By the factors from before the operation, in all or in one data centre.
    private boolean isQuorum(List<Member> replicas, String datacenter) {
        int local = factors.getOrDefault(datacenter, 0);
        long here =
                replicas.stream()
                        .filter(each -> each.location().dataCenter().equals(datacenter))
                        .count();
        return replicas.size() > ReplicationParams.networkTopology(factors).totalFactor() / 2
                || (local > 0 && here == replicas.size() && here > local / 2);
    }

    private static List<List<Member>> subsets(List<Member> members) {
        return IntStream.range(1, 1 << members.size())
                .mapToObj(bits ->
                        IntStream.range(0, members.size())
                                .filter(i -> (bits >> i & 1) == 1)
                                .mapToObj(members::get)
                                .toList())
                .toList();
    }

    private static Set<UUID> hostIds(List<Member> members) {
        return members.stream().map(Member::hostId).collect(Collectors.toCollection(TreeSet::new));
    }
}
