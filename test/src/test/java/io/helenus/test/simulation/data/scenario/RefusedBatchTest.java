package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Nodes take no writes for a while, at whatever moment of a logged batch, as when their disks are full.
final class RefusedBatchTest {
    private static final String CAUSE = "test";
    private static final int MOMENTS = 60;

    private final Simulation simulation = new Simulation(1, true);
    private final DataCluster cluster =
            new DataCluster(simulation, SyncMode.PERIODIC, List.of(BatchClients.TABLE));
    private final QuietReader client = new QuietReader(cluster);

    @Test
    void noBatchIsKeptForEver() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        for (int i = 0; i < MOMENTS; i++) {
            cluster.ask(
                    cluster.anyNode(),
                    Query.of(
                            ONE,
                            "BEGIN BATCH INSERT INTO halves (k, v) VALUES (?, 1);"
                                    + " INSERT INTO halves (k, v) VALUES (?, 1); APPLY BATCH",
                            2 * i,
                            2 * i + 1),
                    new Ignored());
            simulation.runFor(i * MILLI / 5);
            onAll(engine -> engine.refuseWrites(CAUSE, "there is no room"));
            simulation.runFor(SECOND / 10);
            onAll(engine -> engine.allowWrites(CAUSE));
            simulation.runFor(SECOND / 10);
        }
        simulation.runFor(30 * SECOND);

        for (DataNode node : cluster.nodes) {
            assertThat(client.read(node, Query.of(ONE, "SELECT count(*) FROM system.batches")))
                    .as("what %s keeps", node)
                    .hasToString("[[0]]");
        }
        int written = 0;
        for (int i = 0; i < MOMENTS; i++) {
            Query halves =
                    Query.of(ONE, "SELECT v FROM halves WHERE k IN (?, ?)", 2 * i, 2 * i + 1);
            int found = client.read(halves).rows().size();
            assertThat(found).as(halves.toString()).isNotEqualTo(1);
            written += found / 2;
        }
        assertThat(written).as("batches that came early or late enough").isBetween(1, MOMENTS - 1);
    }

    private void onAll(Consumer<StorageEngine> action) {
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            assertThat(process).isNotNull();
            action.accept(process.storage().engine());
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
}
