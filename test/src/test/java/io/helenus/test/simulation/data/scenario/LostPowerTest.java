package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

    private static final String NOT_DURABLE = "ALTER KEYSPACE k WITH durable_writes = false";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM halves"
                    + " WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)";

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
    @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 13, 14, 15, 18, 21, 23})
    void rowsAreDurableWhenOwnershipChanges(long seed) {
        new PowerCut().accept(seed);
    }

    private static Operator.Script atVersion(int version, Operator.Script script) {
        for (DataNode node : script.cluster.nodes) {
            node.kill(false);
            node.messagingVersion = version;
        }
        script.startAll();
        return script;
    }

    /// The two nodes that share a rack gain ranges as rows. One is back before the relocation needs it again, without the rows that it has acknowledged.
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aRestartBeforeTheFsyncRepeatsTheStreaming(int index) {
        int rows = 100;
        Operator.Script script =
                atVersion(MessagingVersion.V3, new Operator.Script(1, 4, NOT_DURABLE));
        DataNode node = script.node(index);
        script.insert(node, ALL, rows);
        script.flushAll();
        StorageEngine engine = Operator.Script.process(node).storage().engine();
        Simulation simulation = script.cluster.simulation;

        script.beginAlter(4);
        assertThat(
                        simulation.runUntil(
                                () ->
                                        engine.tables().stream()
                                                .anyMatch(table -> table.memtablePartitions() > 0),
                                60 * SECOND))
                .isTrue();
        script.cluster.nodes.stream()
                .filter(each -> each != node)
                .forEach(each -> each.pause(50 * MILLI));
        simulation.runFor(10 * MILLI); // no request is in flight
        node.kill(false);
        node.start();
        script.awaitMovement();

        assertThat(IntStream.range(0, rows)).allMatch(k -> script.finds(node, ONE, k));
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("missingFsyncs")
    void aMissingFsyncIsFound(InjectedBug bug, long seed) {
        assertThatThrownBy(() -> BugInjector.run(bug, PowerCut.class, seed))
                .hasMessageContaining("lost by the power cut");
    }

    static Stream<Arguments> missingFsyncs() {
        String fsync = "session.makeDurable();";
        return Stream.of(
                Arguments.of(
                        bug("streaming", "maintenance/streaming/RangeFetch.java", fsync, ";"), 21),
                Arguments.of(
                        bug("relocation", "replication/sync/AntiEntropyRepair.java", fsync, ";"),
                        23),
                Arguments.of(
                        bug(
                                "hint handover",
                                "replication/DecommissionHandover.java",
                                "    makeDurable();",
                                "boolean _ = end.complete(null);"),
                        9));
    }

    private static InjectedBug bug(String step, String file, String right, String wrong) {
        return new InjectedBug(step + " ends without an fsync", file, right, wrong);
    }

    /// All nodes lose power at the moment at which the ownership of ranges changes. The seed chooses the range movement
    /// and its variant.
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

        private enum Variant {
            PLAIN,
            WITHOUT_DURABLE_WRITES,
            /// Nodes cannot request an fsync from each other.
            INTERNODE_VERSION_2,
            WITH_VIEW,
            /// Nodes stream rows through their memtables, and nothing is logged.
            INTERNODE_VERSION_3
        }

        private static Operator.Script start(long seed, Variant variant) {
            return switch (variant) {
                case PLAIN -> new Operator.Script(seed, 4);
                case WITH_VIEW -> new Operator.Script(seed, 4, VIEW);
                case WITHOUT_DURABLE_WRITES -> new Operator.Script(seed, 4, NOT_DURABLE);
                case INTERNODE_VERSION_2 ->
                        atVersion(MessagingVersion.V2, new Operator.Script(seed, 4));
                case INTERNODE_VERSION_3 ->
                        atVersion(MessagingVersion.V3, new Operator.Script(seed, 4, NOT_DURABLE));
            };
        }

        @Override
        public void accept(long seed) {
            Movement[] all = Movement.values();
            Movement movement = all[(int) (seed % all.length)];
            Variant variant = Variant.values()[(int) (seed / all.length % Variant.values().length)];
            Operator.Script script = start(seed, variant);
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
                    if (variant == Variant.WITH_VIEW) { // a view row has the token of its base row
                        Query select = Query.of(ONE, "SELECT k FROM by_v WHERE v = ?", k);
                        assertThat(script.client.read(replica, select).rows()).hasSize(1);
                    }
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
            // A node that restarts before it has applied the takeover would relocate once more.
            cutPowerWhen(
                    script,
                    movement == Movement.ALTER
                            ? _ ->
                                    script.cluster.nodes.stream()
                                            .allMatch(node -> isTakenOver(node.state()))
                            : PowerCut::isTakenOver);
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
