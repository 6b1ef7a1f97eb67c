package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.NodeStorage;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that are up but cannot read: an index is not built, or an SSTable is corrupt.
final class FailingReplicaTest {
    private static final int ROWS = 100;

    /// Simulated nodes never build an index.
    @Test
    void theCoordinatorsOwnFailureIsNotTakenForANodeThatIsDown() {
        DataCluster cluster =
                new DataCluster(
                        new Simulation(1, false),
                        SyncMode.PERIODIC,
                        List.of(BatchClients.TABLE, "CREATE INDEX ON halves (v)"));
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        new QuietReader(cluster).read(Query.of(ALL, "INSERT INTO halves (k, v) VALUES (1, 1)"));
        Query search = Query.of(ALL, "SELECT k FROM halves WHERE v = 1");

        for (DataNode node : cluster.nodes) {
            CqlException failure = new QuietReader(cluster).failure(node, search);

            assertThat(failure.code()).as(failure.getMessage()).isEqualTo(ErrorCode.READ_FAILURE);
            assertThat(failure).message().containsIgnoringCase("index");
        }
    }

    // ---- corrupt SSTables

    private static void corrupt(Operator.Script script, DataNode node) {
        script.flushAll();
        node.kill(false);
        node.disk.corruptFirstBlocks(NodeStorage.DATA.resolve(DataCluster.KEYSPACE));
        script.startAll();
        assertThat(script.client.failure(node, Query.of(ALL, "SELECT k FROM halves")))
                .hasMessageContaining("corrupt");
    }

    private static void assertSoundReplicasAreComplete(Operator.Script script, DataNode corrupt) {
        for (int k = 0; k < ROWS; k++) {
            for (DataNode replica : script.cluster.replicas(k)) {
                if (replica != corrupt) {
                    assertThat(script.finds(replica, ONE, k)).as("%d on %s", k, replica).isTrue();
                }
            }
        }
    }

    /// Of four nodes each one is a source of some ranges and receives others.
    @ParameterizedTest
    @ValueSource(strings = {"removenode", "decommission", "bootstrap", "alter"})
    void aRangeMovementStreamsAroundACorruptSSTable(String movement) {
        Operator.Script script = new Operator.Script(1, 4);
        DataNode corrupt = script.node(1);
        script.insert(corrupt, ALL, ROWS);
        corrupt(script, corrupt);

        switch (movement) {
            case "removenode" -> script.beginRemovenode(script.node(3));
            case "decommission" -> Operator.Script.process(corrupt).leave(corrupt.hostId());
            case "bootstrap" -> script.beginBootstrap();
            default -> script.beginAlter(4);
        }
        script.awaitMovement();

        assertSoundReplicasAreComplete(script, corrupt);
    }

    @Test
    void theSoundBlocksOfACorruptSourceAreStillStreamed() {
        int rows = 2_000; // three blocks
        Operator.Script script = new Operator.Script(1, 3);
        DataNode corrupt = script.node(0);
        script.disableHints();
        script.stop(script.node(1));
        script.insert(corrupt, QUORUM, rows);
        script.startAll();
        corrupt(script, corrupt);
        script.beginRemovenode(script.node(2));
        script.awaitMovement();

        DataNode joined = script.beginBootstrap();
        script.awaitMovement();

        assertThat(script.client.read(joined, Query.of(ONE, "SELECT k FROM halves")).rows().size())
                .isBetween(rows / 2, rows - 1);
    }

    @Test
    void withoutASoundReplicaDecommissionFailsUntilTheFileIsDiscarded() {
        Operator.Script script = new Operator.Script(1, 4);
        script.beginAlter(1);
        script.awaitMovement();
        DataNode corrupt = script.cluster.replicas(0).getFirst();
        script.insert(corrupt, ALL, ROWS);
        corrupt(script, corrupt);
        NodeProcess process = Operator.Script.process(corrupt);

        process.leave(corrupt.hostId());
        script.cluster.simulation.runFor(15 * SECOND);

        assertThat(process.waiting())
                .contains("cannot take over", "No replica has a sound copy", ".sst", "k.halves")
                .contains(corrupt.endpoint.toString());

        process.storage().giveUpDamaged();
        process.leave(corrupt.hostId());
        script.awaitMovement();

        assertThat(script.cluster.has(corrupt)).isFalse();
    }
}
