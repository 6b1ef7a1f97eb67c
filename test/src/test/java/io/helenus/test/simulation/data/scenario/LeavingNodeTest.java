package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// A node leaves right after a replica has not taken a write, as while its disk was full.
final class LeavingNodeTest {
    private static final int KEY = 3;
    private static final String CAUSE = "test";
    private static final Query READ = Query.of(ONE, "SELECT v FROM halves WHERE k = ?", KEY);

    private DataCluster cluster = start(made -> !made.hasOneReplica());
    private QuietReader client = new QuietReader(cluster);

    /// One with four nodes in one data centre, which keep hints.
    private static DataCluster start(Predicate<DataCluster> wanted) {
        for (long seed = 1; ; seed++) {
            DataCluster made =
                    new DataCluster(
                            new Simulation(seed, true),
                            SyncMode.PERIODIC,
                            List.of(BatchClients.TABLE),
                            true);
            boolean isOneDatacenter =
                    made.nodes.stream()
                            .allMatch(node -> node.location().dataCenter().equals("dc0"));
            if (isOneDatacenter
                    && made.nodes.size() == 4
                    && made.keepsHints()
                    && wanted.test(made)) {
                made.nodes.forEach(DataNode::start);
                made.await("all nodes see each other", 60, made::isWhole);
                return made;
            }
        }
    }

    private static NodeProcess process(DataNode node) {
        return Objects.requireNonNull(node.process());
    }

    /// Has a node write a row that one replica does not take.
    private void write(DataNode by, DataNode without, Query query) {
        StorageEngine engine = process(without).storage().engine();
        engine.refuseWrites(CAUSE, "there is no room");
        Answer _ = client.read(by, query);
        cluster.simulation.runFor(SECOND / 2);
        engine.allowWrites(CAUSE);
        assertThat(process(by).hasNoHints()).isFalse();
    }

    private void leave(DataNode node) {
        process(node).leave(node.hostId());
        cluster.await(
                "the node has left", 60, () -> cluster.agreed.latest().node(node.hostId()) == null);
        node.kill(false);
        cluster.remove(node);
        cluster.simulation.runFor(20 * SECOND);
    }

    private DataNode stranger() {
        List<DataNode> replicas = cluster.replicas(KEY);
        return cluster.nodes.stream()
                .filter(node -> !replicas.contains(node))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whatItKeepsForOthersIsNotLost() {
        DataNode leaving = stranger();
        DataNode late = cluster.replicas(KEY).getLast();
        write(leaving, late, Query.of(QUORUM, "INSERT INTO halves (k, v) VALUES (?, ?)", KEY, 7));

        leave(leaving);

        assertThat(cluster.replicas(KEY)).contains(late);
        assertThat(client.read(late, READ)).hasToString("[[7]]");
    }

    /// The only replica has never had the row, which another node keeps for it.
    @Test
    void whatOthersKeepForItGoesToWhoHasItsRows() {
        cluster = start(DataCluster::hasOneReplica);
        client = new QuietReader(cluster);
        DataNode leaving = cluster.replicas(KEY).getFirst();
        write(
                stranger(),
                leaving,
                Query.of(ANY, "INSERT INTO halves (k, v) VALUES (?, ?)", KEY, 7));

        leave(leaving);

        assertThat(client.read(READ)).hasToString("[[7]]");
    }
}
