package io.helenus.test.simulation.cluster.directed.recovery;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that acknowledges writes before their fsync notices a crash that may have lost them, and copies them back.
@Tag("ci")
@ExtendWith(Directed.class)
final class LostWritesTest {
    private static final int ROWS = 30;
    private static final String NOT_DURABLE = "ALTER KEYSPACE ks WITH durable_writes = false";
    private static final String CLAIM = "INSERT INTO kv (k, v) VALUES (?, -1) IF NOT EXISTS";

    enum Loss {
        POWER,
        /// The mode of the crashed process counts, and not that of the next.
        POWER_THEN_BATCH,
        /// The process has left no record of its mode, like releases up to 1.3.
        POWER_OF_OLD_RELEASE,
        NOT_DURABLE,
        /// The keyspace is durable again, but its unlogged writes were not flushed.
        NOT_DURABLE_EARLIER
    }

    private static void startPeriodic(Script script, int nodes) {
        script.usePeriodicCommitLog();
        script.settings.put("commitlog_sync_period", "1h");
        script.disableHints();
        script.start(nodes);
    }

    private static void cutPower(SimulatedNode node) {
        node.disk.loseAllUnsynced();
        node.losePower();
    }

    private static void start(Script script, SimulatedNode node) {
        node.start();
        script.await("the start", 60, node::isServing);
    }

    private static boolean isCatchingUp(Script script, SimulatedNode node) {
        return script.notices(node).stream()
                .anyMatch(line -> line.contains("catching up after the loss of unsynced writes"));
    }

    private static void awaitCatchUp(Script script) {
        script.await(
                "the catch-up",
                30,
                () -> script.nodes().stream().noneMatch(each -> isCatchingUp(script, each)));
    }

    private static ScriptedFaults.Fault holdCatchUp(Script script) {
        return script.faults.drop(Verb.REPAIR);
    }

    private static void assertRows(Script script, SimulatedNode node, ConsistencyLevel level) {
        assertThat(script.execute(node, level, "SELECT k FROM kv"))
                .as("rows through %s at %s", node, level)
                .hasSize(ROWS);
        for (int k = 0; k < ROWS; k++) {
            assertThat(script.finds(node, level, k)).as("row %s through %s", k, node).isTrue();
        }
    }

    private static void assertRowsAlone(Script script, SimulatedNode node) {
        script.nodes().stream().filter(each -> !each.equals(node)).forEach(script::stop);
        assertRows(script, node, ONE);
    }

    /// Releases up to 1.3 do not write this file.
    private static void deleteRecord(Script script, SimulatedNode node) {
        var _ =
                script.inside(
                        node,
                        () -> {
                            var metadata = node.dataDirectory().resolve("metadata");
                            Files.delete(metadata.resolve("unsynced"));
                            try (var directory = FileChannel.open(metadata)) {
                                directory.force(true);
                            }
                            return true;
                        });
    }

    @ParameterizedTest
    @EnumSource
    void theNodeCopiesWhatItHasLost(Loss loss, Script script) {
        boolean isUnlogged = loss == Loss.NOT_DURABLE || loss == Loss.NOT_DURABLE_EARLIER;
        if (isUnlogged) {
            script.start(3, NOT_DURABLE);
        } else {
            startPeriodic(script, 3);
        }
        SimulatedNode node = script.node(0);
        script.insert(script.node(1), ALL, ROWS);
        switch (loss) {
            case POWER, NOT_DURABLE -> {}
            case POWER_THEN_BATCH -> script.settings.put("commitlog_sync", "batch");
            case POWER_OF_OLD_RELEASE -> deleteRecord(script, node);
            case NOT_DURABLE_EARLIER ->
                    script.define("ALTER KEYSPACE ks WITH durable_writes = true");
        }
        if (isUnlogged) {
            node.kill();
        } else {
            cutPower(node);
        }
        start(script, node);

        assertRows(script, node, ONE);
        awaitCatchUp(script);
        cutPower(node); // the copied rows are on disk
        start(script, node);
        assertRowsAlone(script, node);
    }

    @Test
    void anUnnoticedLossIsFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "lost unsynced writes go unnoticed",
                        0,
                        "",
                        "cluster/lineage/UnsyncedWrites.java",
                        "log.pageCache().equals(previous.pageCache())",
                        "true"),
                "rows through",
                getClass(),
                "theNodeCopiesWhatItHasLost",
                Loss.POWER);
    }

    /// Nodes 0 and 1 have acknowledged the rows, so a quorum of nodes 0 and 2 would miss them.
    @ParameterizedTest
    @ValueSource(strings = {"99p", "ALWAYS"})
    void readsAvoidItWhileItCatchesUp(String retry, Script script) {
        startPeriodic(script, 3);
        script.define("ALTER TABLE kv WITH speculative_retry = '%s'".formatted(retry));
        try (var _ = script.faults.rejectWrites(script.node(2))) {
            script.insert(script.node(0), QUORUM, ROWS);
        }
        cutPower(script.node(0));
        try (var _ = holdCatchUp(script)) {
            start(script, script.node(0));
            assertThat(script.value(script.node(0), QUORUM, CLAIM, 0)).isEqualTo(false);
            assertRows(script, script.node(2), QUORUM);
            assertRows(script, script.node(0), QUORUM);
            assertRows(script, script.node(0), ALL);
            assertThat(isCatchingUp(script, script.node(0))).isTrue();
            assertThat(script.notices(script.node(1)))
                    .anyMatch(line -> line.contains("may lack acknowledged writes"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCatchUpOutlastsARestart(boolean isClean, Script script) {
        startPeriodic(script, 3);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        cutPower(node);
        script.settings.put("commitlog_sync", "batch");
        try (var _ = holdCatchUp(script)) {
            start(script, node);
            assertRows(script, node, ONE);
            if (isClean) {
                node.shutDown();
            } else {
                node.kill();
            }
        }
        script.startAll();
        awaitCatchUp(script);
        assertRowsAlone(script, node);
    }

    @Test
    void itServesAndCopiesWhileAReplicaIsDown(Script script) {
        startPeriodic(script, 3);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        script.stop(script.node(2));
        cutPower(node);
        start(script, node);
        assertRows(script, node, ONE);
        assertThat(script.value(node, QUORUM, CLAIM, ROWS)).isEqualTo(true);
        script.execute(node, QUORUM, "DELETE FROM kv WHERE k = ? IF EXISTS", ROWS);
        script.sleep(10 * SECOND);
        assertThat(script.notices(node)).anyMatch(line -> line.contains("is down"));

        assertRowsAlone(script, node);
        script.startAll();
        awaitCatchUp(script);
    }

    /// Only node 0 has synced the rows.
    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "2, 2", "3, 3"})
    void allNodesLosePowerAtOnce(int nodes, int replicas, Script script) {
        startPeriodic(script, nodes);
        if (replicas < nodes) {
            script.topology.alter(replicas);
        }
        script.insert(script.node(0), ALL, ROWS);
        (replicas == 1 ? script.nodes() : List.of(script.node(0)))
                .forEach(each -> script.post(each, "/v1/flush"));
        script.nodes().forEach(LostWritesTest::cutPower);
        script.startAll();
        awaitCatchUp(script);
        script.sleep(2 * SECOND); // for gossip
        script.nodes().forEach(each -> assertRows(script, each, ONE));
        assertThat(script.value(script.node(0), QUORUM, CLAIM, 0)).isEqualTo(false);
    }

    @ParameterizedTest
    @CsvSource({"batch, power", "group, power", "periodic, kill", "periodic, shutdown"})
    void aStopThatLosesNothingStartsNoCatchUp(String mode, String stop, Script script) {
        script.settings.put("commitlog_sync", mode);
        script.start(3);
        SimulatedNode node = script.node(0);
        if (stop.equals("shutdown")) {
            script.define(NOT_DURABLE);
        }
        script.insert(node, ALL, ROWS);
        script.stop(script.node(2)); // so that a catch-up would not end
        for (int i = 0; i < 2; i++) {
            switch (stop) {
                case "kill" -> node.kill();
                case "shutdown" -> {
                    node.shutDown();
                    cutPower(node);
                }
                default -> cutPower(node);
            }
            start(script, node);
            assertThat(isCatchingUp(script, node)).isFalse();
        }
        assertRowsAlone(script, node);
    }

    @Test
    void statusShowsWhatIsNotDurable(Script script) {
        script.start(3);
        assertThat(script.notices(script.node(0))).isEmpty();

        SimulatedNode node = script.node(1);
        node.settings.put("commitlog_sync", "periodic");
        node.shutDown();
        script.startAll();
        script.define(NOT_DURABLE);
        for (SimulatedNode each : script.nodes()) {
            assertThat(script.notices(each))
                    .containsExactly(
                            "Nodes with commitlog_sync: periodic, where a power loss can lose acknowledged writes: "
                                    + node.address(),
                            "Keyspaces with durable_writes = false, where a crash can lose acknowledged writes: ks");
        }

        node.settings.clear();
        node.shutDown();
        script.startAll();
        script.define("ALTER KEYSPACE ks WITH durable_writes = true");
        assertThat(script.notices(script.node(0))).isEmpty();
    }
}
