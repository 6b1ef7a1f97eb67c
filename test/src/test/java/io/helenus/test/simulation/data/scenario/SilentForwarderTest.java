package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One data centre has one replica, another one three. A replica stands still, and nobody knows yet.
final class SilentForwarderTest {
    private static final int KEY = 3;
    private static final int WRITES = 90;

    private final DataCluster cluster = withTwoDatacenters();
    private final List<CqlException> failures = new ArrayList<>();
    private int written;

    private static DataCluster withTwoDatacenters() {
        List<String> statements =
                List.of(
                        "ALTER KEYSPACE k WITH replication ="
                                + " {'class': 'NetworkTopologyStrategy', 'dc0': 1, 'dc1': 3}",
                        "CREATE TABLE q (k int PRIMARY KEY, v int)");
        for (long seed = 1; ; seed++) {
            DataCluster plain =
                    new DataCluster(new Simulation(seed, true), SyncMode.BATCH, List.of());
            if (plain.hasTwoDatacenters() && plain.nodes.size() > 3) {
                return new DataCluster(new Simulation(seed, true), SyncMode.BATCH, statements);
            }
        }
    }

    private List<DataNode> replicasIn(String datacenter) {
        return cluster.replicas(KEY).stream()
                .filter(node -> node.location().dataCenter().equals(datacenter))
                .toList();
    }

    private void write(DataNode through, ConsistencyLevel level, DataNode silent) {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        silent.pause(10 * SECOND);
        for (int i = 0; i < WRITES; i++) {
            Query write = Query.of(level, "INSERT INTO q (k, v) VALUES (?, ?)", KEY, i);
            cluster.ask(through, write, new Counted());
        }
        cluster.await("all writes end", 5, () -> written + failures.size() == WRITES);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void writesThatGoThroughAnotherOneSucceed(int silent) {
        write(replicasIn("dc0").getFirst(), QUORUM, replicasIn("dc1").get(silent));

        assertThat(written).isBetween(WRITES / 2, WRITES - 1);
    }

    @Test
    void aTimeOutNeverSaysThatEnoughHaveAnswered() {
        write(replicasIn("dc1").getFirst(), EACH_QUORUM, replicasIn("dc0").getFirst());

        assertThat(failures)
                .hasSize(WRITES)
                .extracting(Throwable::getMessage)
                .containsOnly("Operation timed out - received only 2 responses.");
    }

    private final class Counted implements Reply {
        @Override
        public void answered(Answer answer) {
            written++;
        }

        @Override
        public void failed(CqlException why) {
            failures.add(why);
        }

        @Override
        public void lost() {
            throw new AssertionError("The node has ended");
        }
    }
}
