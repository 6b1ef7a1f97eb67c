package io.helenus.engine.maintenance.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.AddMember;
import io.helenus.engine.cluster.ClusterTransformation.FinishJoin;
import io.helenus.engine.cluster.ClusterTransformation.Register;
import io.helenus.engine.cluster.GroupChange;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LevelThreeFixture;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.StagedChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.topology.RangeMovements.Result;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A metadata log with the real drivers, on one thread and in virtual time. It tracks which nodes have all writes of some sample
/// tokens, and fails when a read could miss one.
final class HandoverWorld implements ClusterMetadata {
    private static final long WRITE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    final Set<UUID> dead = new HashSet<>();
    final List<ClusterState> states = new ArrayList<>();
    final Map<Endpoint, DiskUsage> disks = new HashMap<>();
    final Set<Handover.Step> streamedSteps = new HashSet<>();
    Map<UUID, Double> requests = Map.of();
    int steps;
    long streamingNanos = TimeUnit.MINUTES.toNanos(5); // of a whole operation
    long nowNanos;

    /// Runs after each entry of a driver and after each round of streaming.
    Runnable interference = () -> {};

    private final Random random;
    private final long[] samples;
    private final Map<Long, Set<UUID>> complete = new HashMap<>();
    private final Map<Long, Map<UUID, Long>> writtenSinceNanos = new HashMap<>();
    private final Map<String, Driver> drivers = new HashMap<>();
    private ClusterState state;
    private int nodes;

    private record Driver(StagedChange change, HandoverDriver handovers) {}

    HandoverWorld(long seed, int size, int factor) {
        random = new Random(seed);
        samples = random.longs(64).toArray();
        state =
                ClusterState.create(
                        ClusterFixture.CLUSTER, "Test", newNode(), SystemSchema.initial(List.of()));
        while (nodes < size) {
            ClusterNode node = newNode();
            state = ClusterFixture.apply(state, new Register(node), new FinishJoin(node.hostId()));
            state = nodes <= 3 ? ClusterFixture.apply(state, new AddMember(node.hostId())) : state;
        }
        state = LevelThreeFixture.withTable(state, "'a': " + factor);
        for (long token : samples) {
            complete.put(token, hostIds(placement(state).natural(token)));
            writtenSinceNanos.put(token, new HashMap<>());
        }
    }

    ClusterNode newNode() {
        return LevelThreeFixture.joining(++nodes, "a1")
                .withTokens(random.longs(8).sorted().boxed().toList());
    }

    static Placement placement(ClusterState of) {
        return of.placement(of.placedGroups().getFirst().replication());
    }

    private static Set<UUID> hostIds(Iterable<Member> members) {
        Set<UUID> all = new HashSet<>();
        members.forEach(member -> all.add(member.hostId()));
        return all;
    }

    StepPolicy policy() {
        return new StepPolicy(
                steps,
                disks::get,
                _ -> CompletableFuture.completedStage(Map.of()),
                () -> 0,
                _ -> CompletableFuture.completedStage(requests));
    }

    /// @return whether the entry was accepted
    boolean submit(ClusterPlanner planner) {
        try {
            ClusterTransformation change = policy().withSteps(planner, Map.of()).plan(state);
            if (change != null) {
                append(change);
            }
            return change != null;
        } catch (InvalidTransformationException _) {
            return false;
        }
    }

    private void append(ClusterTransformation change) {
        ClusterState before = state;
        state = ClusterFixture.apply(before, change);
        states.add(state);
        ClusterState stored =
                ClusterCodec.decodeState(ByteBuffer.wrap(ClusterCodec.encode(state)), List.of());
        assertThat(stored.operations()).isEqualTo(state.operations());
        Placement earlier = placement(before);
        Placement now = placement(state);
        for (long token : samples) {
            Set<UUID> written = hostIds(now.writes(token));
            complete.get(token).retainAll(written);
            writtenSinceNanos.get(token).keySet().retainAll(written);
            written.forEach(host -> writtenSinceNanos.get(token).putIfAbsent(host, nowNanos));
            if (!complete.get(token).containsAll(live(now.natural(token)))) {
                fail("A replica lacks rows of token %d after %s", token, change);
            }
            if (!written.containsAll(live(earlier.natural(token)))) {
                fail("A node that has not applied %s misses writes of token %d", change, token);
            }
        }
    }

    private Set<UUID> live(Iterable<Member> members) {
        Set<UUID> live = hostIds(members);
        live.removeAll(dead);
        return live;
    }

    private CompletionStage<Result> stream(ClusterState planned, ClusterNode subject) {
        StreamPlan plan = new StreamPlan(planned, subject);
        if (plan.gaining().keySet().stream().anyMatch(dead::contains)) {
            throw new Blocked();
        }
        for (UUID receiver : plan.gaining().keySet()) {
            for (RangeFetch.Part part : parts(plan, planned, receiver)) {
                RangeSet ranges = new RangeSet(part.ranges());
                for (long token : samples) {
                    if (ranges.contains(token) && part.isPending()) {
                        assertThat(complete.get(token)).containsAll(part.from());
                        assertThat(writtenSinceNanos.get(token).get(receiver))
                                .as("since when %s gets the writes of token %d", receiver, token)
                                .isLessThanOrEqualTo(nowNanos - WRITE_NANOS);
                        complete.get(token).add(receiver);
                    }
                }
            }
        }
        var step = planned.streamingStep();
        double share = step == null ? 1 : new HandoverPlan(planned, subject).shareOf(step.ranges());
        boolean hasRows = step != null && !streamedSteps.add(step);
        nowNanos += hasRows ? POLL_NANOS : (long) (share * streamingNanos);
        interference.run();
        return CompletableFuture.completedStage(
                state.streamsAs(planned) ? Result.STREAMED : Result.LAYOUT_CHANGED);
    }

    private List<RangeFetch.Part> parts(StreamPlan plan, ClusterState planned, UUID receiver) {
        try {
            return plan.of(
                    receiver,
                    new SourceHealth(
                            each -> isUp(planned.node(each.endpoint())) ? null : Impairment.DOWN,
                            _ -> QuorumOverlap.Copy.COMPLETE));
        } catch (IllegalStateException _) {
            throw new Blocked();
        }
    }

    /// Streaming waits for a dead node.
    private static final class Blocked extends RuntimeException {}

    public boolean isUp(ClusterNode node) {
        return !dead.contains(node.hostId());
    }

    /// Forgets all that the drivers know.
    void restartDrivers() {
        drivers.clear();
    }

    /// Lets the driver of each operation take its next step.
    void driveAll() {
        for (ClusterNode listed : state.nodes().values()) {
            ClusterNode node = state.node(listed.hostId());
            OperationKind kind = node == null ? null : OperationKind.of(state, node);
            if (kind == OperationKind.REMOVAL) {
                drive(kind + " " + node, MembershipChange.remove(node.hostId(), hostId()));
            } else if (kind != null && isUp(node)) {
                drive(
                        kind + " " + node,
                        node.state().shown() == NodeState.JOINING
                                ? MembershipChange.join(node.hostId(), _ -> null)
                                : MembershipChange.leave(node.hostId()).forced(false));
            }
        }
        drive("group", new GroupChange(this::isUp));
    }

    /// @param fresh is used unless a change of that name is running
    void drive(String name, StagedChange fresh) {
        Driver driver = drivers.computeIfAbsent(name, _ -> new Driver(fresh, newHandoverDriver()));
        ClusterState now = state;
        try {
            switch (driver.change.next(now)) {
                case StagedChange.Done _ -> drivers.remove(name);
                case StagedChange.Wait _ -> {}
                case StagedChange.Settle _ -> driver.change.settled(now);
                case StagedChange.Change _ ->
                        append(policy().withSteps(driver.change.planner(), Map.of()).plan(now));
                case StagedChange.MoveRows _ -> {
                    if (driver.handovers.advance(now, now.nextToMove())) {
                        driver.change.moved(now);
                    }
                }
            }
        } catch (Blocked _) {
            nowNanos += WRITE_NANOS;
        } catch (InvalidTransformationException e) {
            assertThat(e)
                    .hasMessageMatching(
                            ".*(was aborted|Not enough live nodes|is being|; wait for).*");
            drivers.remove(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HandoverDriver newHandoverDriver() {
        Timer timer =
                (nanos, action) -> {
                    nowNanos += nanos;
                    action.run();
                };
        // Without a messenger, the barrier waits as long as one peer's writes can take.
        WriteBarrier barrier =
                new WriteBarrier(
                        new NodeTimeouts(RequestTimeouts.DEFAULT, () -> nowNanos),
                        () -> state.nodes().values().stream().limit(1).toList(),
                        this::isUp,
                        timer,
                        () -> nowNanos);
        TopologyChangeDriver barriers =
                new TopologyChangeDriver(
                        this,
                        new EpochFence(this::epoch),
                        barrier,
                        this::isUp,
                        timer,
                        () -> nowNanos);
        return new HandoverDriver(this, barriers, policy(), this::stream);
    }

    @Override
    public CompletionStage<Outcome> propose(ClusterPlanner planner) {
        ClusterTransformation change = planner.plan(state);
        if (change == null) {
            return CompletableFuture.completedStage(new Outcome.Unchanged(state));
        }
        append(change);
        Outcome outcome = new Outcome.Committed(state.epoch(), state);
        interference.run();
        return CompletableFuture.completedStage(outcome);
    }

    @Override
    public UUID hostId() {
        return ClusterFixture.host(1);
    }

    @Override
    public ClusterState current() {
        return state;
    }

    @Override
    public long epoch() {
        return state.epoch();
    }

    @Override
    public @Nullable String halted() {
        return null;
    }

    @Override
    public void addListener(ClusterListener listener) {}

    @Override
    public void removeListener(ClusterListener listener) {}

    @Override
    public CompletionStage<ClusterState> reached(long epoch, long timeoutNanos) {
        return CompletableFuture.completedStage(state);
    }

    @Override
    public List<ClusterNode> membersDown() {
        return List.of();
    }

    @Override
    public CompletionStage<List<ClusterNode>> agreed(long epoch, long timeoutNanos) {
        return CompletableFuture.completedStage(List.of());
    }
}
