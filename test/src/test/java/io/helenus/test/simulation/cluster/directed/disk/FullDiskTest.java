package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One of three replicas serves reads but takes no writes, so it falls behind and cannot be repaired.
@ExtendWith(Directed.class)
final class FullDiskTest {
    private static final int ROWS = 12;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void requestsAtQuorumSucceedThroughEveryNode(int nodes, Script script) {
        script.start(
                nodes,
                Script.COUNTERS,
                "CREATE TABLE carts (k int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'");
        script.faults.rejectWrites(script.node(1));
        script.insert(script.node(0), QUORUM, ROWS);

        assertReadsSucceed(script);
        assertUpdatesApplyOnce(script);
        assertLoggedBatchesSucceed(script);
    }

    private static void assertReadsSucceed(Script script) {
        for (SimulatedNode node : script.nodes()) {
            for (int k = 0; k < ROWS; k++) {
                assertThat(script.finds(node, QUORUM, k)).isTrue();
                assertThat(script.finds(node, SERIAL, k)).isTrue();
            }
            assertThat(script.execute(node, QUORUM, "SELECT k FROM kv")).hasSize(ROWS);
            assertThat(script.execute(new Query(QUORUM, "SELECT k FROM kv").via(node).pageSize(5)))
                    .hasSize(ROWS);
        }
    }

    /// Counter updates, LWTs and sibling writes.
    private static void assertUpdatesApplyOnce(Script script) {
        int nodes = script.nodes().size();
        for (int k = 0; k < ROWS; k++) {
            int v = k;
            for (SimulatedNode node : script.nodes()) {
                script.execute(node, QUORUM, "UPDATE counts SET n = n + 1 WHERE p = ?", k);
                assertThat(
                                script.value(
                                        node,
                                        QUORUM,
                                        "UPDATE kv SET v = ? WHERE k = ? IF v = ?",
                                        v + 1,
                                        k,
                                        v))
                        .isEqualTo(true);
                script.execute(node, QUORUM, "INSERT INTO carts (k, v) VALUES (?, ?)", k, v++);
            }
            assertThat(script.execute(QUORUM, "SELECT n FROM counts WHERE p = ?", k))
                    .hasToString("[[%d]]", nodes);
            assertThat(script.execute(QUORUM, "SELECT v FROM carts WHERE k = ?", k)).hasSize(nodes);
        }
    }

    private static void assertLoggedBatchesSucceed(Script script) {
        String batch = "BEGIN BATCH %s; %s; APPLY BATCH".formatted(Script.INSERT, Script.INSERT);
        int k = ROWS;
        for (SimulatedNode node : script.nodes()) {
            for (int i = 0; i < 4; i++, k += 2) {
                script.execute(node, QUORUM, batch, k, k, k + 1, k + 1);
            }
        }
        assertThat(script.execute(QUORUM, "SELECT k FROM kv")).hasSize(k);
    }

    /// Only the coordinator has the row. Each other replica is the stale one in turn, so the read meets it in one case.
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void aRowThatWasReadIsOnAQuorum(int stale, boolean isStalled, Script script) {
        script.settings.put("hinted_handoff_enabled", "false");
        script.settings.put("commitlog_sync", "batch");
        script.start(3);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.insert(script.node(0), ONE, 1);
        }
        List<SimulatedNode> others =
                script.topology.replicas(0).stream()
                        .filter(node -> !node.equals(script.node(0)))
                        .toList();
        if (isStalled) {
            script.faults.stallDisk(others.get(stale - 1));
        } else {
            script.faults.rejectWrites(others.get(stale - 1));
        }

        assertThat(script.finds(script.node(0), QUORUM, 0)).isTrue();
        assertThat(script.finds(others.get(2 - stale), ONE, 0)).isTrue();
    }

    @Test
    void aReadFailsIfNoQuorumCanStoreItsResult(Script script) {
        script.start(3);
        script.faults.rejectWrites(script.node(1));
        script.faults.rejectWrites(script.node(2));
        script.insert(script.node(0), ONE, 1);

        Response.Failure failure = script.failure(script.node(0), QUORUM, Script.SELECT, 0);

        assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
        assertThat(failure.message()).contains("2 failures", "the disk is full");
    }
}
