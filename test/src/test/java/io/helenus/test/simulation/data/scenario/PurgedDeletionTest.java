package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Deletions that all replicas may forget are not given to those that have.
final class PurgedDeletionTest {
    private static final int GRACE_SECONDS = 20;
    private static final String TABLE =
            "CREATE TABLE d (k int, c int, v int, m map<int, int>, PRIMARY KEY (k, c))"
                    + " WITH gc_grace_seconds = "
                    + GRACE_SECONDS;

    private final Simulation simulation = new Simulation(5, true);
    private final DataCluster cluster =
            new DataCluster(simulation, SyncMode.PERIODIC, List.of(TABLE));
    private final QuietReader client = new QuietReader(cluster);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM d WHERE k = ? AND c = 1",
                "DELETE FROM d WHERE k = ? AND c > 0",
                "DELETE v FROM d WHERE k = ? AND c = 1",
                "DELETE FROM d WHERE k = ?",
                "INSERT INTO d (k, c, v) VALUES (?, 1, null) USING TTL 1"
            })
    void whatAReplicaNeverHeardOfStaysAway(String deletion) {
        DataNode away = start();
        client.read(cluster.replicas(1).getFirst(), Query.of(QUORUM, deletion, 1));
        simulation.runFor((GRACE_SECONDS + 2) * SECOND);
        cluster.network.healAll();
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        assertThat(client.read(Query.of(ALL, "SELECT * FROM d WHERE k = ?", 1)).rows()).isEmpty();

        assertThat(hasNothing(away)).isTrue();
    }

    @Test
    void untilThenAReadTellsIt() {
        DataNode away = start();
        client.read(
                cluster.replicas(1).getFirst(),
                Query.of(QUORUM, "DELETE FROM d WHERE k = ? AND c = 1", 1));
        cluster.network.healAll();
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        assertThat(client.read(Query.of(ALL, "SELECT * FROM d WHERE k = ?", 1)).rows()).isEmpty();

        assertThat(hasNothing(away)).isFalse();
    }

    /// In reverse a replica comes to elements before it comes to the deletion of their collection or row.
    @ParameterizedTest
    @ValueSource(strings = {"DELETE m FROM d", "DELETE FROM d"})
    void whatTheyHaveDeletedStaysSoInReverse(String deletion) {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        String row = " WHERE k = 1 AND c = 1";
        client.read(Query.of(ALL, "UPDATE d SET m[1] = 1" + row).at(1));
        client.read(Query.of(ALL, deletion + row).at(2));
        client.read(Query.of(ALL, "UPDATE d SET m[2] = 2" + row).at(3));
        simulation.runFor((GRACE_SECONDS + 2) * SECOND);

        assertThat(
                        client.read(
                                Query.of(
                                        ALL,
                                        "SELECT collection_count(m) FROM d WHERE k = 1 ORDER BY c DESC")))
                .hasToString("[[1]]");
    }

    @Test
    void aReadInReverseDoesNotPassThemOnEither() {
        DataNode away = start();
        client.read(
                cluster.replicas(1).getFirst(),
                Query.of(QUORUM, "DELETE FROM d WHERE k = ? AND c = 1", 1));
        simulation.runFor((GRACE_SECONDS + 2) * SECOND);
        cluster.network.healAll();
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        client.read(Query.of(ALL, "SELECT * FROM d WHERE k = ? ORDER BY c DESC", 1));

        assertThat(hasNothing(away)).isTrue();
    }

    /// @return a replica of partition 1 that nobody reaches
    private DataNode start() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode away = cluster.replicas(1).getLast();
        for (DataNode node : cluster.nodes) {
            cluster.network.block(node.index, away.index);
            cluster.network.block(away.index, node.index);
        }
        cluster.await("it counts as down", 60, () -> isDown(away));
        return away;
    }

    private boolean isDown(DataNode away) {
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            if (node != away && process != null && process.sees(away)) {
                return false;
            }
        }
        return true;
    }

    /// Whether there is neither a row nor a deletion in what a node has stored.
    private static boolean hasNothing(DataNode node) {
        NodeProcess process = node.process();
        assertThat(process).isNotNull();
        byte[] last = new byte[RowKeys.PARTITION_KEY_OFFSET];
        Arrays.fill(last, (byte) 0xff);
        ReadContext context = process.storage().engine().newReadContext();
        for (TableStore table : process.storage().engine().tables()) {
            if (!table.name().table().equals("d")) {
                continue;
            }
            try (ReadView view = table.read(context);
                    RowCursor all =
                            view.cursor(last, 0, 0, last, 0, last.length, false, ReadMode.SCAN)) {
                return all.next() == RowCursor.Kind.END;
            }
        }
        throw new AssertionError("There is no such table");
    }
}
