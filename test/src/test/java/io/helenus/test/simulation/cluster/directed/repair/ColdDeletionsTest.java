package io.helenus.test.simulation.cluster.directed.repair;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A repair that leaves out cold SSTables still delivers the deletions of their rows.
@Tag("ci")
@ExtendWith(Directed.class)
final class ColdDeletionsTest {
    private static final int ROWS = 10;

    @Test
    void aDeletionReachesAReplicaThatWasDownForLongerThanTheGracePeriod(Script script) {
        script.disableHints();
        Disk store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path.resolve("helenus"));
        script.start(
                2,
                "ALTER TABLE kv WITH gc_grace_seconds = 5 AND cold_storage = {'after': '1d'}"
                        + " AND compaction = {'class': 'TimeWindowCompactionStrategy'}");
        for (int k = 0; k < ROWS; k++) {
            script.execute(ALL, Script.INSERT + " USING TIMESTAMP 1", k, k);
        }
        script.postAll("/v1/repair");
        script.postAll("/v1/cold-storage/move");
        SimulatedNode absent = script.node(1);
        assertThat(script.table(absent, "kv").sstables()).isNotEmpty().allMatch(SSTable::isCold);

        script.stop(absent);
        script.execute(ONE, "DELETE FROM kv WHERE k = 0");
        script.sleep(20 * SECOND);
        script.startAll();
        script.postAll("/v1/repair");

        assertThat(script.stores(absent, 0)).as("the deleted row").isFalse();
        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(ROWS - 1);
    }

    @Tag("extended")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "cold rows come back after an outage",
                        0,
                        "",
                        "maintenance/repair/merkle/ColdExclusion.java",
                        "scanned.stream().mapToLong(verified::lowest).min().orElse(Long.MAX_VALUE)",
                        "Long.MAX_VALUE"),
                "the deleted row",
                getClass(),
                "aDeletionReachesAReplicaThatWasDownForLongerThanTheGracePeriod");
    }
}
