package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.test.simulation.Simulation;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Many nodes lose power at once.
final class LostPowerTest {
    private static final int BATCHES = 20;

    private static final int SEEDS = 400;

    /// One node takes no writes, as when its disk is full, and then all others lose power.
    @Test
    void loggedBatchesAreWholeInTheEnd() {
        int clusters = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            DataCluster made =
                    new DataCluster(
                            new Simulation(seed, false),
                            SyncMode.BATCH,
                            List.of(BatchClients.TABLE),
                            true);
            if (made.hasOneReplica() && made.keepsHints() && made.nodes.size() == 4) {
                losePower(made); // each row is on one node alone
                clusters++;
            }
        }
        assertThat(clusters).isGreaterThan(5);
    }

    private static void losePower(DataCluster cluster) {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode full = cluster.nodes.getLast();
        StorageEngine engine = Objects.requireNonNull(full.process()).storage().engine();
        engine.refuseWrites("test", "there is no room");
        for (int i = 0; i < BATCHES; i++) {
            cluster.ask(
                    cluster.nodes.getFirst(),
                    Query.of(
                            ONE,
                            "BEGIN BATCH INSERT INTO halves (k, v) VALUES (?, 1);"
                                    + " INSERT INTO halves (k, v) VALUES (?, 1); APPLY BATCH",
                            2 * i,
                            2 * i + 1),
                    new Ignored());
        }
        cluster.simulation.runFor(4 * SECOND); // those who keep the batches write them
        List<DataNode> others = cluster.nodes.subList(0, 3);
        others.forEach(node -> node.kill(true));
        engine.allowWrites("test");
        others.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        cluster.simulation.runFor(30 * SECOND);

        QuietReader client = new QuietReader(cluster);
        for (int i = 0; i < BATCHES; i++) {
            Query halves =
                    Query.of(ONE, "SELECT v FROM halves WHERE k IN (?, ?)", 2 * i, 2 * i + 1);
            assertThat(client.read(halves).rows().size()).as(halves.toString()).isNotEqualTo(1);
        }
    }

    private static final class Ignored implements Reply {
        @Override
        public void answered(Answer answer) {}

        @Override
        public void failed(CqlException why) {}

        @Override
        public void lost() {}
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void rowsAreDurableWhenOwnershipChanges(long seed) {
        new PowerCut().accept(seed);
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("missingFsyncs")
    void aMissingFsyncIsFound(PlantedMistake bug, long seed) {
        assertThatThrownBy(() -> Mistaken.run(bug, PowerCut.class, seed))
                .hasMessageContaining("lost by the power cut");
    }

    static Stream<Arguments> missingFsyncs() {
        String fsync = "session.makeDurable();";
        return Stream.of(
                Arguments.of(bug("streaming", "rebalance/Fetching.java", fsync, ";"), 1),
                Arguments.of(bug("relocation", "rebalance/Repair.java", fsync, ";"), 8),
                Arguments.of(
                        bug(
                                "hint handover",
                                "coordinator/Handover.java",
                                "    makeDurable();",
                                "boolean _ = end.complete(null);"),
                        9));
    }

    private static PlantedMistake bug(String step, String file, String right, String wrong) {
        return new PlantedMistake(step + " ends without an fsync", file, right, wrong);
    }

    /// All nodes lose power at the moment at which the ownership of ranges changes. The seed chooses the range movement
    /// and whether the keyspace has durable writes.
    public static final class PowerCut implements LongConsumer {
        private static final int ROWS = 150;

        private enum Movement {
            BOOTSTRAP,
            DECOMMISSION,
            REMOVENODE,
            ALTER,
            /// A decommission by a node that holds hints; the power is cut when it has left.
            HANDOVER
        }

        @Override
        public void accept(long seed) {
            Movement[] all = Movement.values();
            Movement movement = all[(int) (seed % all.length)];
            boolean isDurable = seed / all.length % 2 == 0;
            Operator.Script script =
                    isDurable
                            ? new Operator.Script(seed, 4)
                            : new Operator.Script(
                                    seed, 4, "ALTER KEYSPACE k WITH durable_writes = false");
            DataNode subject = script.node(3);
            if (movement == Movement.HANDOVER) {
                cutAfterHandover(script, subject);
            } else {
                cutAtTakeover(script, movement, subject);
            }
            for (int k = 0; k < ROWS; k++) {
                for (DataNode replica : script.cluster.replicas(k)) {
                    assertThat(script.finds(replica, ONE, k))
                            .withFailMessage("Row %d of %s was lost by the power cut", k, replica)
                            .isTrue();
                }
            }
        }

        private static void cutAtTakeover(
                Operator.Script script, Movement movement, DataNode subject) {
            script.insert(subject, ALL, ROWS);
            script.flushAll();
            switch (movement) {
                case BOOTSTRAP -> script.beginBootstrap();
                case REMOVENODE -> script.beginRemovenode(subject);
                case ALTER -> script.beginAlter(4);
                case DECOMMISSION, HANDOVER ->
                        Operator.Script.process(subject).leave(subject.hostId());
            }
            cutPowerWhen(script, PowerCut::isTakenOver);
            if (movement == Movement.DECOMMISSION || movement == Movement.REMOVENODE) {
                DataNode driver = script.cluster.has(subject) ? subject : script.node(0);
                Operator.Script.process(driver).leave(subject.hostId());
            }
            script.awaitMovement();
        }

        private static boolean isTakenOver(ClusterState state) {
            return state.relocations().values().stream().anyMatch(Relocation::hasMoved)
                    || state.nodes().values().stream()
                            .map(ClusterNode::state)
                            .anyMatch(each ->
                                    each == NodeState.ARRIVED || each == NodeState.DEPARTED);
        }

        /// Hint replay is paused until the node leaves.
        private static void cutAfterHandover(Operator.Script script, DataNode leaving) {
            StorageEngine full = Operator.Script.process(script.node(0)).storage().engine();
            Operator.Script.process(leaving).pauseHints();
            full.refuseWrites("test", "the disk is full");
            script.insert(leaving, QUORUM, ROWS);
            script.flushAll();
            full.allowWrites("test");
            Operator.Script.process(leaving).leave(leaving.hostId());
            cutPowerWhen(script, state -> state.node(leaving.hostId()) == null);
            script.awaitMovement();
        }

        private static void cutPowerWhen(Operator.Script script, Predicate<ClusterState> moment) {
            DataCluster cluster = script.cluster;
            assertThat(
                            cluster.simulation.runUntil(
                                    () -> moment.test(cluster.agreed.latest()), 120 * SECOND))
                    .isTrue();
            for (DataNode node : List.copyOf(cluster.nodes)) {
                node.disk.loseAllUnsynced();
                node.kill(true);
                if (cluster.agreed.latest().node(node.hostId()) == null) {
                    cluster.remove(node);
                }
            }
            script.startAll();
        }
    }
}
