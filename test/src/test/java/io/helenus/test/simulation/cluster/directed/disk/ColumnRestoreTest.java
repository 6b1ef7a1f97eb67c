package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.snapshot.Snapshot;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.DiskOperation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The snapshot of a dropped column and `RESTORE COLUMN`, together with replication changes, upgrades, the archive and erasure.
@Tag("ci")
@ExtendWith(Directed.class)
final class ColumnRestoreTest {
    private static final int ROWS = 20;
    private static final String DROP = "ALTER TABLE kv DROP v";
    private static final String RESTORE = "ALTER TABLE kv RESTORE COLUMN v";
    private static final String PURGED =
            "ALTER TABLE kv WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'purge_within_seconds': 600}";

    private static void start(Script script, int nodes) {
        script.settings.put("auto_snapshot", "true");
        script.start(nodes);
    }

    private static List<Snapshot> snapshots(Script script, SimulatedNode node) {
        return script.inside(
                node, () -> Objects.requireNonNull(node.node()).storage().snapshots().list());
    }

    private static void failWriteBack(SimulatedNode node) {
        node.disk.setFailing((operation, path) ->
                operation == DiskOperation.OPEN && path.toString().matches(".*snapshots.*\\.sst"));
    }

    private static void assertValues(Script script, String table) {
        assertThat(script.execute(ALL, "SELECT k, v FROM " + table))
                .hasSize(ROWS)
                .allMatch(row -> row.getFirst().equals(row.getLast()));
    }

    @Test
    void aFactorThatWasRaisedSinceTheDropAddsNoSnapshots(Script script) {
        start(script, 3);
        script.topology.alter(1);
        script.insert(script.node(0), ALL, ROWS);
        script.define(DROP);
        script.topology.alter(2);
        var _ = script.topology.beginDecommission(script.node(2));
        script.topology.awaitMovement();

        assertThat(script.failure(script.node(0), ONE, RESTORE).message())
                .contains("would lack values");
    }

    @Test
    void aFactorThatWasLoweredSinceTheDropRemovesNoSnapshots(Script script) {
        start(script, 3);
        script.insert(script.node(0), ALL, ROWS);
        script.define(DROP);
        script.postAll("/v1/compact");
        script.topology.alter(1);
        var _ = script.topology.beginDecommission(script.node(2));
        script.topology.awaitMovement();

        script.define(RESTORE);

        assertValues(script, "kv");
    }

    @Test
    void aTimeoutAdvisesRepeatingOnlyIfThatUndoesNoEarlierDrop(Script script) {
        start(script, 1);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        script.define(DROP, "ALTER TABLE kv ADD v int", DROP);
        for (String advice :
                List.of("would undo the drop before", "repeat the statement to wait")) {
            failWriteBack(node);
            assertThat(script.failure(node, ONE, RESTORE).message()).contains(advice);
            node.disk.setFailing(null);
            script.sleep(120 * SECOND);
        }
        assertValues(script, "kv");
    }

    @Test
    void aSnapshotDoesNotExpireBeforeItIsWrittenBack(Script script) {
        script.settings.put("auto_snapshot_ttl", "60s");
        start(script, 1);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        script.define(DROP);
        script.postAll("/v1/compact");
        failWriteBack(node);
        assertThat(script.failure(node, ONE, RESTORE).message())
                .contains("They go on in the background");

        script.sleep(200 * SECOND);
        node.disk.setFailing(null);
        script.sleep(120 * SECOND);

        assertValues(script, "kv");
        assertThat(snapshots(script, node)).isEmpty();
    }

    @Test
    void theSnapshotDoesNotOutliveTheBoundOnDeletedData(Script script) {
        start(script, 1);
        SimulatedNode node = script.node(0);
        script.define(PURGED, "ALTER TABLE kv ADD other int");
        script.insert(node, ALL, ROWS);
        script.define("ALTER TABLE kv DROP other");
        assertThat(snapshots(script, node)).hasSize(1);

        script.execute(ALL, "DELETE FROM kv WHERE k = 1");
        script.sleep(600 * SECOND);

        assertThat(snapshots(script, node)).isEmpty();
    }

    @Test
    void theArchiveHasARestoredColumnAndSurvivesErasure(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        start(script, 3);
        script.define(PURGED);
        script.insert(script.node(0), ALL, ROWS / 2);
        script.define(DROP);
        script.postAll("/v1/compact");
        script.define(RESTORE);
        script.sleep(400 * SECOND);
        for (int key = ROWS / 2; key < ROWS; key++) {
            script.execute(ALL, Script.INSERT, key, key);
        }
        script.sleep(400 * SECOND);

        script.execute(script.node(0), ONE, "RESTORE TABLE copy FROM TABLE kv");
        script.await(
                "the restore completes",
                120,
                () ->
                        "completed"
                                .equals(
                                        script.value(
                                                script.node(0),
                                                ONE,
                                                "SELECT status FROM system_views.restores")));
        assertValues(script, "copy");
    }
}
