package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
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

/// The replay of a hint that is the only copy of its write.
@ExtendWith(Directed.class)
final class HintDurabilityTest {
    private static void startWithReplayPaused(Script script) {
        script.postAll("/v1/hints/pause");
        script.startAll();
        script.sleep(10 * SECOND); // past the fsyncs of a start
    }

    private static void restartAfterPowerLoss(Script script, SimulatedNode node) {
        node.disk.loseAllUnsynced();
        node.losePower();
        script.startAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHintedWriteSurvivesAPowerLossAfterItsReplay(boolean isSloppy, Script script) {
        script.settings.put("commitlog_sync", "periodic");
        script.settings.put("commitlog_sync_period", "60s");
        script.start(3, "ALTER KEYSPACE ks WITH sloppy_quorum = " + isSloppy);
        script.topology.alter(1);
        SimulatedNode coordinator = script.topology.nonReplica(0);
        SimulatedNode replica = script.topology.replicas(0).getFirst();
        script.stop(replica);
        script.insert(coordinator, isSloppy ? QUORUM : ANY, 100);
        startWithReplayPaused(script);
        script.postAll("/v1/hints/resume");
        script.awaitReplay();

        restartAfterPowerLoss(script, replica);

        assertThat(script.execute(coordinator, ALL, "SELECT k FROM kv")).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHintForAFormerReplicaSurvivesThePowerLossOfASubstitute(int down, Script script) {
        script.settings.put("commitlog_sync", "periodic");
        script.settings.put("hints_flush_period", "600s");
        script.start(4);
        script.topology.alter(1);
        SimulatedNode holder = script.node(0);
        SimulatedNode substitute = script.node(3 - down);
        SimulatedNode former = script.node(3);
        script.stop(former);
        script.insert(holder, ANY, 200);
        startWithReplayPaused(script);
        script.define("ALTER KEYSPACE ks WITH sloppy_quorum = true");
        var _ = script.topology.beginDecommission(former);
        script.topology.awaitMovement();
        script.stop(script.node(down));
        script.postAll("/v1/hints/disable"); // which must not hold up the existing ones
        script.postAll("/v1/hints/resume");
        script.sleep(30 * SECOND);
        assertThat(script.get(holder, "/v1/hints").toString())
                .doesNotContain(former.hostId().toString());

        restartAfterPowerLoss(script, substitute);
        script.awaitReplay();

        assertThat(script.execute(holder, ALL, "SELECT k FROM kv")).hasSize(200);
    }

    /// The hint queue has room for one copy of this write.
    @Test
    void aLargeWriteAtAnyIsHintedForEachReplica(Script script) {
        script.settings.put("commitlog_segment_size", "32MiB");
        script.settings.put("commitlog_total_space", "256MiB");
        script.start(3, "CREATE TABLE t (k int PRIMARY KEY, v text)");
        script.topology.alter(2);
        SimulatedNode holder = script.topology.nonReplica(0);
        script.topology.replicas(0).forEach(script::stop);

        script.execute(holder, ANY, "INSERT INTO t (k, v) VALUES (0, ?)", "x".repeat(9 << 20));
        script.sleep(SECOND);

        assertThat(script.get(holder, "/v1/hints").items("pending")).hasSize(2);
    }

    /// With an fsync for each, most of a page of hints would time out.
    @ParameterizedTest
    @CsvSource({"periodic, 5", "group, 5"})
    void hintsForOnePartitionWithAViewAreReplayedPromptly(
            String syncMode, int secondsMax, Script script) {
        script.settings.put("commitlog_sync", syncMode);
        script.settings.put("commitlog_sync_period", "60s");
        script.settings.put("commitlog_sync_group_window", "50ms");
        script.start(
                3,
                "CREATE TABLE t (p int, c int, PRIMARY KEY (p, c))",
                "CREATE MATERIALIZED VIEW v AS SELECT * FROM t"
                        + " WHERE p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (c, p)");
        script.topology.alter(1);
        SimulatedNode holder = script.topology.nonReplica(0);
        SimulatedNode replica = script.topology.replicas(0).getFirst();
        script.stop(replica);
        for (int c = 0; c < 500; c++) {
            script.execute(holder, ANY, "INSERT INTO t (p, c) VALUES (0, ?)", c);
        }
        startWithReplayPaused(script);

        script.postAll("/v1/hints/resume");
        script.await(
                "hint replay",
                secondsMax,
                () -> script.get(holder, "/v1/hints").items("pending").isEmpty());
        restartAfterPowerLoss(script, replica);
        script.awaitReplay();

        assertThat(script.execute(holder, ALL, "SELECT c FROM t")).hasSize(500);
        assertThat(script.execute(holder, ALL, "SELECT c FROM v")).hasSize(500);
    }
}
