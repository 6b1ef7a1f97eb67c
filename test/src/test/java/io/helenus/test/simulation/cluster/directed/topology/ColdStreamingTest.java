package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.HealthBugs;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import io.helenus.test.simulation.machine.disk.DiskOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Range movements of a table whose cold rows are several times as large as a node's disk.
@ExtendWith(Directed.class)
final class ColdStreamingTest {
    private static final int DAYS = 12;
    private static final int ROWS_PER_DAY = 16;
    private static final int DISK_BYTES = 512 << 10;
    private static final String VALUE = "x".repeat(10_000);

    /// Returns the disk of the object store.
    private static Disk start(Script script, int nodes) {
        Disk store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path.resolve("helenus"));
        script.settings.put("data_disk_usage_max_disk_size", DISK_BYTES + "B");
        script.start(
                nodes,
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
            script.postAll("/v1/repair");
            script.postAll("/v1/cold-storage/move");
        }
        assertCold(script);
        return store;
    }

    @Tag("ci")
    @Test
    void aSourceThatCannotFlushSendsItsColdSSTablesAndItsMemtable(Script script) {
        start(script, 1);
        SimulatedNode source = script.node(0);
        for (int k = -20; k < 0; k++) {
            script.execute(ALL, "INSERT INTO old (k, day) VALUES (?, -1)", k);
        }
        source.disk.setFullBelow(script.table(source, "old").directory());
        SimulatedNode joiner = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        script.post(joiner, "/v1/flush");
        assertThat(script.table(joiner, "old").sstables())
                .anyMatch(SSTable::isCold)
                .allMatch(sstable -> sstable.isCold() || sstable.localBytes() < VALUE.length());
        assertThat(script.execute(ONE, "SELECT k FROM old")).hasSize(DAYS * ROWS_PER_DAY + 20);
    }

    @Tag("extended")
    @Test
    void withoutUploadsColdRowsStayLocalOnlyWhereTheyFit(Script script) {
        Disk store = start(script, 1);
        store.setFull(true);
        script.settings.put("data_disk_usage_max_disk_size", "64MiB");
        SimulatedNode large = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        assertThat(script.table(large, "old").sstables()).isNotEmpty().noneMatch(SSTable::isCold);

        store.setFull(false);
        script.postAll("/v1/cleanup");
        script.postAll("/v1/cold-storage/move");
        assertCold(script);

        store.setFull(true);
        var _ = script.topology.beginDecommission(large);
        script.sleep(20 * SECOND);
        assertThat(large.isMember()).isTrue();
        store.setFull(false);
        script.topology.awaitMovement();
        assertCold(script);
    }

    /// The new replica compares the SSTables of one source with the other source.
    @Tag("ci")
    @Test
    void coldRowsStayColdWhenADeadNodeIsRemoved(Script script) {
        start(script, 4);
        var _ = script.topology.beginRemovenode(script.node(3));
        script.topology.awaitMovement();
        script.postAll("/v1/flush");
        assertCold(script);
    }

    private static Set<String> objects(Script script, SimulatedNode node) {
        return script.table(node, "old").sstables().stream()
                .map(file -> file.coldObject().sha256())
                .collect(Collectors.toSet());
    }

    private static void encrypt(Script script, String digit) throws IOException {
        if (!digit.isEmpty()) {
            Path file = script.world.newDisk("keys" + script.nodes().size()).path.resolve("key");
            script.settings.put("transparent_data_encryption_options.enabled", "true");
            script.settings.put(
                    "transparent_data_encryption_options.key_file",
                    Files.writeString(file, digit.repeat(64)).toString());
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"'', '', true", "1, 1, true", "1, 2, false", "'', 2, false"})
    void aNewReplicaSharesTheObjectsThatHaveItsKeyAndOutlivesItsSource(
            String sourceKey, String ownKey, boolean shares, Script script) throws IOException {
        encrypt(script, sourceKey);
        start(script, 1);
        script.topology.alter(2);
        Set<String> original = objects(script, script.node(0));
        encrypt(script, ownKey);

        SimulatedNode joiner = script.topology.beginBootstrap();
        script.topology.awaitMovement();

        long received = script.get(joiner, "/v1/streams").whole("bytes_received");
        assertThat(received < DAYS * ROWS_PER_DAY * VALUE.length() / 5).isEqualTo(shares);
        assertThat(objects(script, joiner)).allMatch(each -> original.contains(each) == shares);
        script.topology.alter(1);
        script.post(script.node(0), "/v1/cleanup");
        script.post(script.node(0), "/v1/cold-storage/move"); // releases all its original objects
        joiner.losePower();
        script.startAll();
        assertCold(script);
    }

    @Test
    void aDamagedStubIsNotCopied(Script script) {
        start(script, 1);
        script.topology.alter(2);
        for (SSTable file : script.table(script.node(0), "old").sstables()) {
            script.node(0).disk.corrupt(file.path(), (int) file.localBytes() - 60);
        }

        SimulatedNode joiner = script.topology.beginBootstrap();
        script.topology.awaitMovement();

        script.stop(script.node(0));
        assertThat(script.execute(joiner, ONE, "SELECT v FROM old")).hasSize(DAYS * ROWS_PER_DAY);
    }

    @Test
    void aReplacementDownloadsNoColdRows(Script script) {
        Disk store = start(script, 3);
        script.sleep(10 * SECOND);
        AtomicInteger downloads = new AtomicInteger();
        store.setFailing((access, file) -> {
            downloads.addAndGet(
                    access == DiskOperation.READ && file.toString().contains("/sstables/") ? 1 : 0);
            return false;
        });
        SimulatedNode lost = script.node(2);
        script.stop(lost);

        SimulatedNode successor = script.cluster.addReplacement(lost, false);
        successor.start();
        script.await("the replacement serves", 120, successor::isServing);

        assertThat(downloads).hasValue(0);
        assertThat(script.execute(successor, ONE, "SELECT v FROM old"))
                .hasSize(DAYS * ROWS_PER_DAY);
        assertThat(downloads).hasPositiveValue();
    }

    @Test
    void coldRowsNeverFillADisk(Script script) {
        start(script, 2);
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
