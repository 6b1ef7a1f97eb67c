package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Replicas are up and cannot read: simulated nodes never build an index.
final class FailingReplicaTest {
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
}
