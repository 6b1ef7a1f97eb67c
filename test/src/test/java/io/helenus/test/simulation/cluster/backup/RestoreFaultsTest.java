package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults within a restore, which is too short for random ones to hit it often.
@ExtendWith(Directed.class)
final class RestoreFaultsTest {
    /// The disk fills up when the node creates the new table's directory, or when it downloads the rows.
    @ParameterizedTest
    @ValueSource(strings = {"copy-", "restore_downloads"})
    void aRestoreWaitsForANodeWhoseDiskIsFull(String directory, Script script) {
        Disk store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path);
        script.start(3);
        script.insert(script.node(0), ConsistencyLevel.ALL, 10);
        Disk disk = script.node(2).disk;
        disk.setObserver(path -> disk.setFull(path.toString().contains(directory)));
        script.execute(script.node(0), ConsistencyLevel.QUORUM, "RESTORE TABLE copy FROM TABLE kv");
        script.sleep(10 * SECOND);
        assertThat(status(script)).isEqualTo("running");

        disk.setObserver(null);
        disk.setFull(false);
        script.await("the restore completes", 60, () -> status(script).equals("completed"));
        script.define(); // waits for schema agreement
        assertThat(script.execute(script.node(2), ConsistencyLevel.ONE, "SELECT * FROM copy"))
                .hasSize(10);
    }

    private static Object status(Script script) {
        return script.value(
                script.node(0), ConsistencyLevel.ONE, "SELECT status FROM system_views.restores");
    }
}
