package io.helenus.engine.maintenance.topology;

import static io.helenus.engine.cluster.ClusterFixture.endpoint;
import static io.helenus.engine.cluster.ClusterFixture.host;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation.PauseHandover;
import io.helenus.engine.cluster.ClusterTransformation.Register;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupJoin;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupLeave;
import io.helenus.engine.cluster.ClusterTransformation.StartLeave;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.LevelThreeFixture;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.StagedChange;
import io.helenus.engine.cluster.disk.DiskLevel;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.replication.sync.SourceRanges;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.RangeSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Operations that hand their ranges over in steps. [HandoverWorld] checks after every entry that no read can miss a write.
final class HandoverTest {
    private static final long GIB = 1L << 30;
    private static final int SEEDS = Integer.getInteger("helenus.handover-seeds", 10);

    private static HandoverWorld world(int nodes, int factor, long dataBytes) {
        HandoverWorld world = new HandoverWorld(7, nodes, factor);
        for (int i = 1; i <= nodes; i++) {
            world.disks.put(endpoint(i), disk(dataBytes));
        }
        return world;
    }

    private static DiskUsage disk(long dataBytes) {
        return new DiskUsage(1000 * GIB, 1000 * GIB - dataBytes, dataBytes, DiskLevel.NORMAL);
    }

    private static ClusterNode join(HandoverWorld world) {
        ClusterNode node = world.newNode();
        assertThat(world.submit(_ -> new Register(node))).isTrue();
        return node;
    }

    private static void driveUntil(HandoverWorld world, Predicate<ClusterState> goal) {
        for (int round = 0; !goal.test(world.state()); round++) {
            assertThat(round).as("rounds in %s", world.state().operations()).isLessThan(500);
            world.driveAll();
        }
    }

    private static void finish(HandoverWorld world) {
        driveUntil(world, state -> state.nextToMove() == null);
        assertThat(world.state().operations().handovers()).isEmpty();
    }

    private static double handedOver(ClusterState state) {
        ClusterNode subject = state.nextToMove();
        return subject == null || !state.isStreamingFor(subject)
                ? 1
                : new HandoverPlan(state, subject).handedOver();
    }

    @Test
    void aLongJoinServesEarlyInTensOfStepsWithFewPendingRanges() {
        HandoverWorld world = world(3, 2, 500 * GIB);
        ClusterNode node = join(world);
        driveUntil(world, state -> state.servesReads(state.node(node.hostId())));
        assertThat(world.nowNanos).isLessThan(world.streamingNanos / 10);
        assertThat(world.state().isKnownToClients(world.state().node(node.hostId()))).isTrue();
        finish(world);

        assertThat(world.states).hasSizeBetween(3 * 16, 3 * 40);
        for (ClusterState state : world.states) {
            Placement placement = HandoverWorld.placement(state);
            double pending =
                    IntStream.range(0, placement.rangeCount())
                            .filter(i -> !placement.pendingOfRange(i).isEmpty())
                            .mapToDouble(i -> placement.range(i).share())
                            .sum();
            assertThat(pending).isLessThan(0.1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStepsStaySmallAfterOneIsRepeated(boolean restartsDriver) {
        HandoverWorld world = world(3, 2, 500 * GIB);
        ClusterNode node = join(world);
        driveUntil(world, state -> handedOver(state) > 0.2);

        // The receiver has its rows, but is down at the switch.
        int streamed = world.streamedSteps.size();
        world.interference =
                () -> {
                    if (world.streamedSteps.size() > streamed) {
                        world.dead.add(node.hostId());
                    }
                };
        driveUntil(world, _ -> !world.dead.isEmpty());
        world.interference = () -> {};
        world.dead.clear();
        if (restartsDriver) {
            world.restartDrivers();
        }
        finish(world);

        assertThat(world.states).hasSizeGreaterThan(3 * 16);
    }

    @Test
    void rowsThatARepairReadsFromAFormerReplicaAreRefusedFromTheSwitchOn() throws Exception {
        HandoverWorld world = world(3, 2, 500 * GIB);
        ClusterState planned = world.state();
        ReplicationGroup group = planned.schema().group("ks");
        List<UUID> sources = List.of(host(1), host(2), host(3));
        SourceRanges all = new SourceRanges(planned, group, sources, RangeSet.ALL);
        ClusterNode node = join(world);
        driveUntil(world, state -> state.streamingStep() != null);
        all.requireKept(world.state());

        driveUntil(world, state -> handedOver(state) > 0);
        ClusterState now = world.state();
        assertThatThrownBy(() -> all.requireKept(now))
                .hasMessageContaining("has handed over token ranges");
        RangeSet others = now.handoverOf(node).switched().complement();
        new SourceRanges(planned, group, sources, others).requireKept(now);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, false", "500, 0, true", "500, 1, false", "0, 4, true"})
    void theDataOrTheSettingDecidesWhetherAJoinTakesSteps(long gib, int steps, boolean takesSteps) {
        HandoverWorld world = world(3, 2, gib * GIB);
        world.steps = steps;
        ClusterNode node = join(world);
        assertThat(world.state().handoverOf(node) != null).isEqualTo(takesSteps);
        finish(world);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFullestOrBusiestSourceIsRelievedFirst(boolean isBusy) {
        for (int source = 1; source <= 3; source++) {
            HandoverWorld world = world(3, 2, 400 * GIB);
            if (isBusy) {
                world.requests = Map.of(host(source), 9000.0, host(source % 3 + 1), 100.0);
            } else {
                world.disks.put(endpoint(source), disk(850 * GIB));
            }
            Placement before = HandoverWorld.placement(world.state());
            join(world);
            driveUntil(world, state -> handedOver(state) > 0);

            UUID expected = host(source);
            assertThat(RangeMovement.between(before, HandoverWorld.placement(world.state())))
                    .isNotEmpty()
                    .allMatch(movement -> movement.lost().contains(expected));
        }
    }

    @ParameterizedTest
    @CsvSource({"BOOTSTRAP, false", "BOOTSTRAP, true", "DECOMMISSION, false"})
    void anAbortHalfwayRestoresThePlacement(OperationKind kind, boolean isDead) {
        HandoverWorld world = world(5, 3, 500 * GIB);
        Placement before = HandoverWorld.placement(world.state());
        UUID subject = kind == OperationKind.BOOTSTRAP ? join(world).hostId() : host(5);
        world.submit(_ -> kind == OperationKind.BOOTSTRAP ? null : new StartLeave(subject));
        driveUntil(world, state -> handedOver(state) > 0.5);
        if (isDead) {
            world.dead.add(subject);
        }

        assertThat(world.submit(ClusterPlans.abort(subject, kind, world::isUp))).isTrue();
        finish(world);
        assertThat(HandoverWorld.placement(world.state())).isEqualTo(before);
    }

    @Test
    void aDeadJoinerWithTheOnlyReplicaIsNotDropped() {
        HandoverWorld world = world(3, 1, 500 * GIB);
        UUID joiner = join(world).hostId();
        driveUntil(world, state -> handedOver(state) > 0);
        assertThatThrownBy(() ->
                        ClusterPlans.abort(joiner, OperationKind.BOOTSTRAP).plan(world.state()))
                .hasMessageContaining("has the last available replica of some rows of table ks.t.");
    }

    @Test
    void aPausedJoinKeepsItsRangesUntilItIsResumed() {
        HandoverWorld world = world(3, 2, 500 * GIB);
        ClusterNode node = join(world);
        driveUntil(world, state -> handedOver(state) > 0.3);
        double share = handedOver(world.state());
        world.submit(_ -> new PauseHandover(node.hostId(), true));
        IntStream.range(0, 10).forEach(_ -> world.driveAll());

        assertThat(handedOver(world.state())).isEqualTo(share);
        assertThat(world.state().handoverOf(node).isSettling()).isFalse();
        world.submit(_ -> new PauseHandover(node.hostId(), false));
        finish(world);
    }

    @Test
    void streamingThatAPauseHasEndedDoesNotCountAfterTheResumption() {
        HandoverWorld world = world(3, 2, 500 * GIB);
        UUID joiner = join(world).hostId();
        driveUntil(world, state -> state.streamingStep() != null);
        ClusterState planned = world.state();
        world.submit(_ -> new PauseHandover(joiner, true));
        world.submit(_ -> new PauseHandover(joiner, false));

        assertThat(world.state().streamsAs(planned)).isFalse();
        finish(world);
    }

    @Test
    void aDecommissionThatLowersTheReplicasTakesOneStep() {
        HandoverWorld world = world(3, 3, 500 * GIB);
        world.submit(_ -> new StartLeave(host(3)));
        assertThat(world.state().operations().handovers()).isEmpty();
    }

    @Test
    void overlappingOperationsAbortsPausesAndCrashesLoseNoWriteAndEnd() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                new Chaos(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + seed, e);
            }
        }
    }

    /// An operator who acts at random, also in the middle of a driver's step. One node dies at most.
    private static final class Chaos {
        private final Random random;
        private final HandoverWorld world;
        private StagedChange rescue;

        Chaos(int seed) {
            random = new Random(seed * 7919L);
            world = new HandoverWorld(seed, 7, 3);
        }

        void run() {
            world.interference = () -> act(20);
            for (int round = 0; round < 60; round++) {
                act(12);
                driveAll();
            }
            world.interference = () -> {};
            for (int round = 0; world.state().nextToMove() != null || hasDeadNode(); round++) {
                assertThat(round).as("rounds in %s", world.state().operations()).isLessThan(300);
                world.state().nodes().values().forEach(this::resume);
                driveAll();
            }
            assertThat(world.state().operations().handovers()).isEmpty();
        }

        private boolean hasDeadNode() {
            return world.dead.stream().anyMatch(world.state().nodes()::containsKey);
        }

        private void driveAll() {
            world.driveAll();
            if (hasDeadNode()) {
                world.drive("rescue", rescue);
                rescue = MembershipChange.remove(world.dead.iterator().next(), host(1));
            }
        }

        private void resume(ClusterNode node) {
            Handover handover = world.state().handoverOf(node);
            if (handover != null && handover.isPaused()) {
                world.submit(_ -> new PauseHandover(node.hostId(), false));
            }
        }

        private void act(int choices) {
            ClusterState state = world.state();
            List<ClusterNode> all = List.copyOf(state.nodes().values());
            ClusterNode any = all.get(3 + random.nextInt(all.size() - 3));
            ClusterNode moving = state.nextToMove() == null ? any : state.nextToMove();
            boolean isIdle = state.nextToMove() == null && !hasDeadNode();
            long normal = all.stream().filter(node -> node.state() == NodeState.NORMAL).count();
            world.steps = random.nextInt(4) == 0 ? 1 : 4;
            switch (random.nextInt(choices)) {
                case 0 -> world.submit(_ -> isIdle ? new Register(world.newNode()) : null);
                case 1 ->
                        world.submit(
                                _ -> new StartGroupJoin(List.of(world.newNode(), world.newNode())));
                case 2 -> {
                    if (normal > 6 && any.state() == NodeState.NORMAL && !hasDeadNode()) {
                        world.submit(MembershipChange.leave(any.hostId()).planner());
                    }
                }
                case 3 -> {
                    var two = new TreeSet<>(List.of(any.hostId(), all.getLast().hostId()));
                    world.submit(_ -> isIdle && normal > 6 ? new StartGroupLeave(two) : null);
                }
                case 4 -> {
                    OperationKind kind = OperationKind.of(state, moving);
                    if (kind != null && state.isPartlyHandedOver(moving)) {
                        world.submit(ClusterPlans.abort(moving.hostId(), kind, world::isUp));
                    }
                }
                case 5 -> world.submit(_ -> new PauseHandover(moving.hostId(), true));
                case 6, 7, 8 -> resume(moving);
                case 9 -> world.restartDrivers();
                case 10 -> kill(random.nextBoolean() ? any : moving);
                default -> {}
            }
        }

        private void kill(ClusterNode node) {
            if (world.dead.isEmpty() && random.nextInt(3) == 0) {
                world.dead.add(node.hostId());
                rescue =
                        node.state() == NodeState.NORMAL && random.nextBoolean()
                                ? MembershipChange.replace(
                                        LevelThreeFixture.joining(200, "a1"), node.hostId())
                                : MembershipChange.remove(node.hostId(), host(1));
            }
        }
    }
}
