package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.cluster.directed.transactions.StateExpiryTest.restartAt;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// An idle partition stays available, and cheap to use, when a replica has missed its last commit.
@ExtendWith(Directed.class)
@Tag("extended")
final class MissedCommitTest {
    private static final long HOUR = 3_600 * SECOND;
    private static final String CREATE = "INSERT INTO kv (k, v) VALUES (?, 1) IF NOT EXISTS";

    @Test
    void aSilentReplicaDoesNotBlockTheQuorum(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(3);
        script.stop(script.node(2));
        script.execute(script.node(0), QUORUM, CREATE, 1);
        script.execute(script.node(0), QUORUM, CREATE, 2);
        restartAt(script, 4 * HOUR, script.nodes());

        try (var _ = script.faults.isolate(script.node(1))) {
            assertThat(script.value(script.node(2), QUORUM, CREATE, 1)).isEqualTo(false);
            assertThat(script.value(script.node(2), SERIAL, Script.SELECT, 2)).isEqualTo(1);
        }
    }

    @Test
    void tablesWithoutDurableWritesAreNotFlushed(Script script) {
        script.disableHints();
        script.start(
                3,
                "CREATE KEYSPACE cache WITH durable_writes = false AND replication ="
                        + " {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
                "CREATE TABLE cache.pages (k int PRIMARY KEY)");
        script.stop(script.node(2));
        script.execute(script.node(0), QUORUM, CREATE, 1);
        restartAt(script, HOUR, script.nodes());
        script.execute(ALL, "INSERT INTO cache.pages (k) VALUES (1)");

        assertThat(script.value(script.node(2), SERIAL, Script.SELECT, 1)).isEqualTo(1);
        assertThat(script.table(script.node(2), "pages").sstables()).isEmpty();
    }

    @Test
    void laterRowsInADeletedRangeAreNotRead(Script script) {
        script.disableHints();
        script.start(3, "CREATE TABLE t (p int, c int, v text, PRIMARY KEY (p, c))");
        String insert = "INSERT INTO t (p, c, v) VALUES (1, ?, ?)";
        script.execute(ALL, insert, 0, "old");
        script.stop(script.node(2));
        script.execute(
                script.node(0),
                QUORUM,
                "BEGIN BATCH DELETE FROM t WHERE p = 1 AND c >= 0;"
                        + " INSERT INTO t (p, c, v) VALUES (1, -1, 'new') IF NOT EXISTS;"
                        + " APPLY BATCH");
        script.shortenTimeouts();
        restartAt(script, HOUR, script.nodes());
        for (int c = 1; c <= 80; c++) {
            script.execute(ALL, insert, c, "x".repeat(30_000));
        }

        try (var _ = script.faults.filter(_ -> 30 * MILLI)) {
            String select = "SELECT v FROM t WHERE p = 1 AND c = -1";
            assertThat(script.value(script.node(2), SERIAL, select)).isEqualTo("new");
        }
        script.stop(script.node(0));
        script.stop(script.node(1));
        assertThat(script.execute(script.node(2), ONE, "SELECT c FROM t WHERE p = 1 AND c < 2"))
                .containsExactly(List.of(-1), List.of(1));
    }

    @Test
    void staticColumnsAndCollectionsAreRepaired(Script script) {
        script.disableHints();
        script.start(
                3,
                "CREATE TABLE t (p int, c int, s int STATIC, m map<int, int> STATIC, l list<int>,"
                        + " PRIMARY KEY (p, c))");
        String update = "UPDATE t SET s = ?, m = {?: 0}, l = [?] WHERE p = 1 AND c = 1";
        script.execute(ALL, update, 1, 1, 1);
        script.stop(script.node(2));
        script.execute(script.node(0), QUORUM, update + " IF EXISTS", 2, 2, 2);
        String select = "SELECT JSON * FROM t WHERE p = 1";
        Object written = script.value(script.node(0), QUORUM, select);
        restartAt(script, HOUR, script.nodes().subList(1, 3));
        script.execute(script.node(2), QUORUM, "DELETE FROM t WHERE p = 1 AND c = 2 IF EXISTS");
        script.stop(script.node(1));

        assertThat(script.value(script.node(2), ONE, select)).isEqualTo(written);
    }
}
