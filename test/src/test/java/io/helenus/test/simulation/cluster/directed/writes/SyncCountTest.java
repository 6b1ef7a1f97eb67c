package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// With the default `commitlog_sync`, a request takes the syncs that its acknowledgement needs, and no others.
@ExtendWith(Directed.class)
final class SyncCountTest {
    private static final String PLAIN = "CREATE TABLE t (k int PRIMARY KEY, v int)";
    private static final String LWT = "INSERT INTO t (k, v) VALUES (?, 1) IF NOT EXISTS";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM t WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)";
    private static final int REQUESTS = 50;

    private static void start(Script script, int nodes, String... schema) {
        script.start(nodes, schema);
        script.sleep(10 * SECOND); // past the syncs of a start
        script.nodes().forEach(node -> node.disk.setSyncTime(MILLI / 2));
    }

    /// The requests do not overlap, so they share no sync. A few more renew leases, or end a period of deferred acknowledgements.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 3 | | INSERT INTO t (k, v) VALUES (?, 1)",
                "3 | 3 | | UPDATE counts SET n = n + 1 WHERE p = ?",
                "3 | 5 | | BEGIN BATCH INSERT INTO t (k, v) VALUES (?, 1); INSERT INTO kv (k, v) VALUES (-1, 1) APPLY BATCH",
                "3 | 3 | | " + LWT,
                "1 | 1 | | " + LWT,
                "1 | 1 | WITH transactional_mode = full | INSERT INTO t (k, v) VALUES (?, 1)"
            })
    void aRequestTakesNoMoreSyncsThanItNeeds(
            int nodes, int syncs, String options, String statement, Script script) {
        start(
                script,
                nodes,
                Script.COUNTERS,
                PLAIN + (options == null ? "" : " " + options.replace("full", "'full'")));
        script.execute(script.node(0), QUORUM, statement, -2);
        script.sleep(100 * MILLI);
        long before = Syncs.count(script);

        for (int i = 0; i < REQUESTS; i++) {
            script.execute(script.node(0), QUORUM, statement, i);
            script.sleep(2 * MILLI);
        }
        script.sleep(100 * MILLI);

        assertThat(Syncs.count(script) - before)
                .isBetween((long) syncs * REQUESTS, (long) syncs * REQUESTS + REQUESTS / 5);
    }

    /// The third replica's copy starts no sync, so it must not be acknowledged before one.
    @Test
    void theReplicaThatLosesItsCopyOfAnLwtGetsAHint(Script script) {
        start(script, 3, PLAIN);
        script.execute(script.node(0), QUORUM, LWT, 0);
        script.sleep(100 * MILLI);
        long[] before = script.nodes().stream().mapToLong(Syncs::count).toArray();
        script.execute(script.node(0), QUORUM, LWT, 1);
        script.sleep(10 * MILLI);
        SimulatedNode third = script.node(Syncs.count(script.node(1)) == before[1] ? 1 : 2);
        assertThat(Syncs.count(third)).isEqualTo(before[script.nodes().indexOf(third)]);

        third.disk.loseAllUnsynced();
        third.losePower();
        script.startAll();
        script.awaitReplay();

        script.nodes().stream().filter(node -> node != third).toList().forEach(script::stop);
        assertThat(script.execute(third, ONE, "SELECT v FROM t WHERE k = 1")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageOfHintsSharesItsSyncs(boolean hasView, Script script) {
        script.cluster.segmentBytes = 2 << 20; // which limits the size of a group
        start(script, 3, hasView ? new String[] {PLAIN, VIEW} : new String[] {PLAIN});
        SimulatedNode replica = script.node(2);
        script.stop(replica);
        for (int v = 0; v < 500; v++) {
            script.execute(script.node(0), QUORUM, "UPDATE t SET v = ? WHERE k = 0", v);
        }
        script.postAll("/v1/hints/pause");
        script.startAll();
        script.sleep(10 * SECOND);
        replica.disk.setSyncTime(100 * MILLI);
        long before = Syncs.count(replica);

        script.postAll("/v1/hints/resume");
        script.awaitReplay();

        assertThat(Syncs.count(replica) - before).isLessThanOrEqualTo(5);
        Syncs.losePower(script);
        script.stop(script.node(0));
        script.stop(script.node(1));
        assertThat(script.value(replica, ONE, "SELECT v FROM t WHERE k = 0")).isEqualTo(499);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHintThatCountsSurvivesAPowerLoss(boolean isSloppy, Script script) {
        script.settings.put("hints_flush_period", "600s");
        start(script, 3, "ALTER KEYSPACE ks WITH sloppy_quorum = " + isSloppy);
        script.topology.alter(1);
        SimulatedNode coordinator = script.topology.nonReplica(0);
        script.stop(script.topology.replicas(0).getFirst());

        script.insert(coordinator, isSloppy ? QUORUM : ANY, 30);
        Syncs.losePower(script);
        script.awaitReplay();
        Syncs.losePower(script);

        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(30);
    }

    @Test
    void remoteViewUpdatesAndChangesSurviveAPowerLoss(Script script) {
        start(script, 3, PLAIN + " WITH cdc = {'enabled': true}", VIEW);
        script.topology.alter(1);

        for (int k = 0; k < 30; k++) {
            script.execute(ONE, "INSERT INTO t (k, v) VALUES (?, ?)", k, k + 100);
        }
        Syncs.losePower(script);
        script.awaitReplay();

        assertThat(script.execute(ALL, "SELECT k FROM by_v")).hasSize(30);
        assertThat(script.execute(QUORUM, "SELECT k FROM CHANGES OF t")).hasSize(30);
    }
}
