package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A read finds that a replica lacks a row, and the replica does not take it.
final class RefusedRepairTest {
    private static final Query READ = Query.of(ALL, "SELECT v FROM halves WHERE k = 1");

    private final DataCluster cluster =
            new DataCluster(
                    new Simulation(1, false), SyncMode.PERIODIC, List.of(BatchClients.TABLE));
    private final QuietReader client = new QuietReader(cluster);
    private final DataNode writer = cluster.replicas(1).getFirst();
    private final DataNode lacking = cluster.replicas(1).getLast();

    @BeforeEach
    void missAWrite() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
        cluster.setLostWrites(1);
        client.read(writer, Query.of(ONE, "INSERT INTO halves (k, v) VALUES (1, 1)"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theClientHearsWhoHasRefusedAndWhy(boolean isCoordinator) {
        cluster.setLostWrites(0);
        requireNonNull(lacking.process())
                .storage()
                .engine()
                .refuseWrites("test", "there is no room");

        CqlException failure = client.failure(isCoordinator ? lacking : writer, READ);

        assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
        assertThat(failure)
                .hasMessageContainingAll(
                        "1 failures", lacking.endpoint.toString(), "k.halves", "there is no room");
    }

    @Test
    void silenceIsATimeOut() {
        assertThat(client.failure(writer, READ).code()).isEqualTo(ErrorCode.READ_TIMEOUT);
    }
}
