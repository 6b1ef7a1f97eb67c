package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The manual's recipe for data with a future timestamp.
@ExtendWith(Directed.class)
final class WrongTimestampTest {
    private static final String TABLE = "CREATE TABLE t (p int, c int, v int, PRIMARY KEY (p, c))";
    private static final String UPDATE = "UPDATE t SET v = ? WHERE p = 0 AND c = ?";
    private static final String SELECT = "SELECT c, v FROM t WHERE p = 0";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM t WHERE p = 0 AND c = 0 IF EXISTS",
                "BEGIN BATCH DELETE FROM t WHERE p = 0 AND c = 0 IF EXISTS; DELETE FROM t WHERE p = 0; APPLY BATCH"
            })
    void aRowFromTheFutureIsRemovedAndItsKeyIsUsable(String deletion, Script script) {
        startWithFutureRow(script);

        script.execute(ALL, deletion);
        shortenGracePeriod(script);
        repairAndCompact(script);

        assertGone(script);
        for (SimulatedNode node : script.nodes()) { // Paxos must not commit the tombstone again
            script.execute(node, SERIAL, SELECT);
        }
        script.execute(ALL, "INSERT INTO t (p, c, v) VALUES (0, 0, 2) IF NOT EXISTS");
        script.sleep(SECOND);
        script.execute(ALL, UPDATE, 3, 0);
        assertThat(script.execute(ALL, SELECT)).hasToString("[[0, 3]]");
    }

    @Test
    void theRowDoesNotComeBackFromAReplicaThatMissedItsDeletion(Script script) {
        startWithFutureRow(script);
        script.stop(script.node(2));

        script.execute(script.node(0), QUORUM, "DELETE FROM t WHERE p = 0 AND c = 0 IF EXISTS");
        shortenGracePeriod(script);
        compact(script);
        script.startAll();
        repairAndCompact(script);

        assertGone(script);
    }

    private static void startWithFutureRow(Script script) {
        script.settings.put("maximum_timestamp_fail_threshold", "-1");
        script.disableHints();
        script.start(3, TABLE);
        script.execute(new Query(ALL, UPDATE, 1, 0).timestamp(Long.MAX_VALUE / 2));
    }

    private static void shortenGracePeriod(Script script) {
        script.define("ALTER TABLE t WITH gc_grace_seconds = 1");
        script.sleep(60 * SECOND);
    }

    private static void repairAndCompact(Script script) {
        for (SimulatedNode node : script.nodes()) {
            script.post(node, "/v1/repair", Json.object().put("keyspace", "ks"));
        }
        compact(script);
        script.define("ALTER TABLE t WITH gc_grace_seconds = 864000");
    }

    private static void assertGone(Script script) {
        script.nodes().forEach(node -> assertThat(script.execute(node, ONE, SELECT)).isEmpty());
    }

    private static void compact(Script script) {
        script.postAll("/v1/flush");
        script.postAll("/v1/compact");
    }
}
