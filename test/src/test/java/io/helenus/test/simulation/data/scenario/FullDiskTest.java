package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.data.Operator.Script.INSERT;
import static io.helenus.test.simulation.data.Operator.Script.SELECT;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.CounterClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator.Script;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One of three replicas serves reads but takes no writes, so it falls behind and cannot be repaired.
@ExtendWith(SilentNodes.class)
final class FullDiskTest {
    private static final int ROWS = 12;

    private static void fill(DataNode node) {
        process(node).storage().engine().refuseWrites("test", "the disk is full");
    }

    private static Script withFullDisk(int nodes, String... tables) {
        Script script = new Script(1, nodes, tables);
        fill(script.node(1));
        return script;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void readsSucceedThroughEveryNode(int nodes) {
        Script script = withFullDisk(nodes);
        script.insert(script.node(0), QUORUM, ROWS);

        for (DataNode node : script.cluster.nodes) {
            for (int k = 0; k < ROWS; k++) {
                assertThat(script.finds(node, QUORUM, k)).isTrue();
                assertThat(script.finds(node, SERIAL, k)).isTrue();
            }
            Query scan = Query.of(QUORUM, "SELECT k FROM halves");
            assertThat(script.client.read(node, scan).rows()).hasSize(ROWS);
            int paged = 0;
            byte[] page = null;
            do {
                Answer answer = script.client.read(node, scan.page(5, page));
                paged += answer.rows().size();
                page = answer.next();
            } while (page != null);
            assertThat(paged).isEqualTo(ROWS);
        }
    }

    /// Only the coordinator has the row. Each other replica is the stale one in turn, so the read meets it in one case.
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void aRowThatWasReadIsOnAQuorum(int stale, boolean isStalled) {
        Script script = new Script(cluster(SyncMode.BATCH));
        script.disableHints();
        script.cluster.setLostWrites(1);
        script.insert(script.node(0), ONE, 1);
        script.cluster.setLostWrites(0);
        if (isStalled) {
            process(script.node(stale)).stallDisk();
        } else {
            fill(script.node(stale));
        }

        assertThat(script.finds(script.node(0), QUORUM, 0)).isTrue();

        assertThat(script.finds(script.node(3 - stale), ONE, 0)).isTrue();
    }

    private static DataCluster cluster(SyncMode mode) {
        for (long seed = 1; ; seed++) {
            DataCluster made =
                    new DataCluster(new Simulation(seed, false), mode, List.of(BatchClients.TABLE));
            if (made.nodes.size() == 3 && !made.hasTwoDatacenters()) {
                return made;
            }
        }
    }

    @Test
    void aReadFailsIfNoQuorumCanStoreItsResult() {
        Script script = withFullDisk(3);
        fill(script.node(2));
        script.insert(script.node(0), ONE, 1);

        CqlException failure = script.client.failure(script.node(0), Query.of(QUORUM, SELECT, 0));

        assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
        assertThat(failure).hasMessageContainingAll("2 failures", "the disk is full");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void counterUpdatesCountOnce(int nodes) {
        Script script = withFullDisk(nodes, CounterClients.TABLE);

        for (int p = 0; p < ROWS; p++) {
            for (DataNode node : script.cluster.nodes) {
                script.client.read(
                        node, Query.of(QUORUM, "UPDATE counts SET n = n + 1 WHERE p = ?", p));
            }
            assertThat(script.client.read(Query.of(QUORUM, "SELECT n FROM counts WHERE p = ?", p)))
                    .hasToString("[[%d]]", nodes);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void loggedBatchesSucceed(int nodes) {
        Script script = withFullDisk(nodes);
        String batch = "BEGIN BATCH %s; %s; APPLY BATCH".formatted(INSERT, INSERT);

        int k = 0;
        for (DataNode node : script.cluster.nodes) {
            for (int i = 0; i < 4; i++, k += 2) {
                script.client.read(node, Query.of(QUORUM, batch, k, k, k + 1, k + 1));
            }
        }

        assertThat(script.client.read(Query.of(QUORUM, "SELECT k FROM halves")).rows()).hasSize(k);
    }

    @Test
    void lightweightTransactionsAndSiblingWritesSucceed() {
        Script script =
                withFullDisk(
                        4,
                        "CREATE TABLE carts (k int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'");
        script.insert(script.node(0), QUORUM, ROWS);
        String increment = "UPDATE halves SET v = ? WHERE k = ? IF v = ?";

        for (int k = 0; k < ROWS; k++) {
            int v = k;
            for (DataNode node : script.cluster.nodes) {
                Answer answer = script.client.read(node, Query.of(QUORUM, increment, v + 1, k, v));
                assertThat(answer.isApplied()).isTrue();
                script.client.read(
                        node, Query.of(QUORUM, "INSERT INTO carts (k, v) VALUES (?, ?)", k, v++));
            }
            Query siblings = Query.of(QUORUM, "SELECT v FROM carts WHERE k = ?", k);
            assertThat(script.client.read(siblings).rows()).hasSize(4);
        }
    }
}
