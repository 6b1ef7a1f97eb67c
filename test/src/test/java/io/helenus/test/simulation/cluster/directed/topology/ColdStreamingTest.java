package io.helenus.test.simulation.cluster.directed.topology;

import io.helenus.test.simulation.cluster.bugs.HealthBugs;
import java.io.IOException;
import io.helenus.test.simulation.cluster.directed.Directed;
import org.junit.jupiter.api.extension.ExtendWith;
import java.util.List;
import io.helenus.engine.storage.SSTable;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import java.util.concurrent.TimeUnit;
import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

/// Range movements of a table whose cold rows are several times as large as a node's disk.
@ExtendWith(Directed.class)
final class ColdStreamingTest {
    private static final int DAYS = 12;
    private static final int ROWS_PER_DAY = 16;
    private static final int DISK_BYTES = 512 << 10;
    private static final String VALUE = "x".repeat(10_000);

    @Test
    void coldRowsNeverFillADisk(Script script) {
        script.settings.put(
                "backup_location",
                "file://" + script.world.newDisk("store").path.resolve("helenus"));
        script.settings.put("data_disk_usage_max_disk_size", DISK_BYTES + "B");
        script.start(
                2,
                "CREATE TABLE old (k int PRIMARY KEY, day int, v text) WITH compression = {'enabled': false} AND cold_storage = {'after': '1d'}"
                        + " AND compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 1}",
                "CREATE INDEX ON old (day)");
        for (int day = 0; day < DAYS; day++) {
            for (int i = 0; i < ROWS_PER_DAY; i++) {
                script.execute(
                        ALL,
                        "INSERT INTO old (k, day, v) VALUES (?, ?, ?) USING TIMESTAMP "
                                + TimeUnit.DAYS.toMicros(day + 1),
                        day * ROWS_PER_DAY + i,
                        day,
                        VALUE);
            }
            script.postAll("/v1/flush");
            script.post(script.node(0), "/v1/repair");
            script.postAll("/v1/cold-storage/move");
        }
        assertCold(script);

        script.topology.beginBootstrap();
        script.topology.awaitMovement();
        script.postAll("/v1/cleanup");
        assertCold(script);

        var _ = script.topology.beginDecommission(script.node(0));
        script.topology.awaitMovement();
        assertThat(script.nodes()).hasSize(2);
        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();
        script.postAll("/v1/cold-storage/move"); // releases the objects that cleanup has replaced
        script.post(script.node(0), "/v1/repair");
        assertCold(script);
    }

    private static void assertCold(Script script) {
        for (SimulatedNode node : script.nodes()) {
            assertThat(script.table(node, "old").sstables())
                    .as("the SSTables of %s", node)
                    .isNotEmpty()
                    .allMatch(SSTable::isCold);
            assertThat(
                            script.execute(node, ONE, "SELECT v FROM old").stream()
                                    .filter(List.of(VALUE)::equals)
                                    .count())
                    .isEqualTo(DAYS * ROWS_PER_DAY);
            assertThat(script.execute(node, ONE, "SELECT k FROM old WHERE day = 3"))
                    .hasSize(ROWS_PER_DAY);
        }
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                HealthBugs.named("streamed cold rows need local disk space"),
                "the range movement ends",
                getClass(),
                "coldRowsNeverFillADisk");
    }
}
