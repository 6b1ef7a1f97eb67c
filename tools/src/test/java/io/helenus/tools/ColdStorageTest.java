package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.EmbeddedResult;
import io.helenus.engine.Helenus;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Cold storage on one node, with a directory as its object store. The table has one hot window and three cold ones.
@Tag("ci")
@Timeout(600)
class ColdStorageTest {
    private static final Instant NOW = Instant.parse("2030-01-20T12:00:00Z");
    private static final String ENCRYPTION = "transparent_data_encryption_options.";
    private static final String MARKER = "plainmarker";
    private static final int[] DAYS_AGO = {12, 11, 10, 0};
    private static final int COLD = 3;
    private static final int SENSORS = 20;
    private static final int ROWS_PER_SENSOR = 25;
    private static final int ROWS = DAYS_AGO.length * SENSORS * ROWS_PER_SENSOR;
    private static final String PADDING = MARKER.repeat(100);

    @TempDir private Path directory;
    private final Console console = new Console();
    private Path store;
    private Helenus.Builder builder;
    private Helenus node;

    @BeforeEach
    void configure() throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        builder =
                Helenus.embedded()
                        .dataDirectory(directory.resolve("node"))
                        .clock(Clock.fixed(NOW, ZoneOffset.UTC))
                        .set("backup_location", store.toUri().toString())
                        .set("cold_storage_cache_size", "4MiB")
                        .set("archive_retention", "0s")
                        .set("block_cache_size", "0")
                        .set("read_request_timeout", "5m")
                        .set("commitlog_segment_size", "1MiB")
                        .set("start_admin", "true")
                        .set("admin_port", "0");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void restart() throws IOException {
        node.close();
        node = builder.start();
    }

    private void load(String options) throws IOException {
        node = builder.start();
        cql(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        cql(
                "CREATE TABLE ks.t (sensor int, at int, v text, PRIMARY KEY (sensor, at))"
                        + " WITH CLUSTERING ORDER BY (at DESC) AND compression = {'enabled': false}"
                        + " AND compaction = {'class': 'TimeWindowCompactionStrategy'}"
                        + options);
        for (int window = 0; window < DAYS_AGO.length; window++) {
            for (int sensor = 0; sensor < SENSORS; sensor++) {
                for (int i = 0; i < ROWS_PER_SENSOR; i++) {
                    insert(sensor, window * ROWS_PER_SENSOR + i, DAYS_AGO[window]);
                }
            }
            nodetool(0, "flush", "ks");
        }
        cql("ALTER TABLE ks.t WITH cold_storage = {'after': '7d'}");
        assertThat(nodetool(0, "movecold")).contains("SSTables: 1 hot, 3 cold");
    }

    private void insert(int sensor, int at, int daysAgo) {
        cql(
                "INSERT INTO ks.t (sensor, at, v) VALUES (?, ?, ?) USING TIMESTAMP ?",
                sensor,
                at,
                PADDING + sensor + ":" + at,
                NOW.minus(Duration.ofDays(daysAgo)).toEpochMilli() * 1_000);
    }

    private EmbeddedResult cql(String statement, Object... values) {
        return node.session().execute(statement, values);
    }

    private String nodetool(int exitCode, String... arguments) {
        List<String> all = new ArrayList<>(List.of("node", "-p"));
        all.add(String.valueOf(node.adminAddress().orElseThrow().getPort()));
        all.addAll(List.of(arguments));
        return helenus(exitCode, all.toArray(String[]::new));
    }

    private String helenus(int exitCode, String... arguments) {
        int actual = console.run(arguments);
        String printed = console.out() + console.err();
        assertThat(actual).as(printed).isEqualTo(exitCode);
        return printed;
    }

    private void assertRows(int expected) {
        List<EmbeddedResult.Row> rows = cql("SELECT * FROM ks.t").rows();
        assertThat(rows.size()).isEqualTo(expected);
        for (EmbeddedResult.Row row : rows) {
            assertThat(row.get("v")).isEqualTo(PADDING + row.get("sensor") + ":" + row.get("at"));
        }
    }

    private TableStore table() {
        return node.storage().tables().stream()
                .filter(table -> table.name().toString().equals("ks.t"))
                .findFirst()
                .orElseThrow();
    }

    private List<SSTable> cold() {
        return table().sstables().stream().filter(SSTable::isCold).toList();
    }

    private Path objectOf(SSTable sstable) {
        return store.resolve("sstables")
                .resolve(Objects.requireNonNull(sstable.coldObject()).sha256());
    }

    /// Unlike `Files.walk`, it does not fail if the node deletes a file meanwhile.
    private static List<Path> filesIn(Path root) {
        File[] entries = root.toFile().listFiles();
        if (entries == null) {
            return Files.isRegularFile(root) ? List.of(root) : List.of();
        }
        return Stream.of(entries).flatMap(entry -> filesIn(entry.toPath()).stream()).toList();
    }

    private int references() {
        return filesIn(store.resolve("references/cold")).size();
    }

    /// A file in the place of the directory fails every request.
    private void takeObjectsOffline() throws IOException {
        Files.move(store.resolve("sstables"), directory.resolve("offline"));
        Files.writeString(store.resolve("sstables"), "");
        for (Path chunk : filesIn(directory.resolve("node/cold/cache"))) {
            Files.delete(chunk);
        }
    }

    private void bringObjectsOnline() throws IOException {
        Files.delete(store.resolve("sstables"));
        Files.move(directory.resolve("offline"), store.resolve("sstables"));
    }

    /// Deleted SSTables are closed by a background thread.
    private void awaitReferences(int expected) {
        await(() -> {
            nodetool(0, "movecold");
            return references() == expected;
        });
    }

    @Test
    void coldRowsAreReadAndOnlyTheirReadsNeedTheStore() throws IOException {
        load("");
        for (SSTable sstable : cold()) {
            assertThat(Files.size(sstable.path())).isLessThan(sstable.file().bytes() / 50);
        }
        assertRows(ROWS);
        assertThat(cql("DESCRIBE TABLE ks.t").one().get("create_statement").toString())
                .contains("AND cold_storage = {'after': '7d'}");

        takeObjectsOffline();
        restart();

        assertThat(cql("SELECT * FROM ks.t WHERE sensor = 3 LIMIT 20").rows()).hasSize(20);
        assertThat(cql("SELECT * FROM ks.t WHERE sensor = 3 AND at >= 75").rows()).hasSize(25);
        assertThatThrownBy(() -> cql("SELECT * FROM ks.t WHERE sensor = 3 AND at = 1"))
                .hasMessageContaining("is in cold storage")
                .hasMessageContaining(store.toString());
        assertThat(nodetool(1, "verify", "ks")).contains("is in cold storage");
        nodetool(0, "compact", "ks");
        assertThat(table().sstables()).hasSize(DAYS_AGO.length).noneMatch(SSTable::isDamaged);

        bringObjectsOnline();
        assertRows(ROWS);
        nodetool(0, "verify", "ks");

        cql("ALTER TABLE ks.t WITH cold_storage = {}");
        assertThat(nodetool(0, "movecold")).contains("No table uses cold_storage");
        assertThat(references()).isZero();
        assertThat(filesIn(directory.resolve("node/cold/cache"))).isEmpty();
        assertRows(ROWS);
    }

    @Test
    void damageInTheCacheOrTheStoreIsNotDamageOfTheSSTable() throws IOException {
        load("");
        assertRows(ROWS);
        for (Path chunk : filesIn(directory.resolve("node/cold/cache"))) {
            Files.write(chunk, new byte[(int) Files.size(chunk)]);
        }
        assertRows(ROWS);

        SSTable oldest = cold().getLast();
        String name = oldest.file().fileName();
        assertThat(nodetool(1, "discard", "ks", "t", name)).contains("not known to be damaged");
        takeObjectsOffline();
        bringObjectsOnline();
        byte[] object = Files.readAllBytes(objectOf(oldest));
        object[object.length / 2] ^= 1;
        Files.write(objectOf(oldest), object);

        assertThatThrownBy(() -> assertRows(ROWS)).hasMessageContaining("wrong checksum");
        assertThat(oldest.isDamaged()).isFalse();
        assertThat(nodetool(1, "verify", "ks")).contains(name, "wrong checksum");
        nodetool(0, "discard", "ks", "t", name);
        assertRows(ROWS - ROWS / DAYS_AGO.length);
    }

    @Test
    void theObjectOfADamagedStubIsKeptAndRestoresIt() throws IOException {
        load("");
        SSTable oldest = cold().getLast();
        Path object = objectOf(oldest);
        node.close();
        byte[] stub = Files.readAllBytes(oldest.path());
        stub[20] ^= 1;
        Files.write(oldest.path(), stub);
        node = builder.start();

        assertThatThrownBy(() -> assertRows(ROWS))
                .hasMessageContaining("stub of this cold SSTable");
        nodetool(0, "movecold");
        assertThat(references()).isEqualTo(COLD);

        Files.copy(object, oldest.path(), StandardCopyOption.REPLACE_EXISTING);
        restart();
        assertRows(ROWS);
    }

    @Test
    void lateWritesAndDeletionsApplyToColdRowsWithoutReadingThem() throws IOException {
        load(" AND gc_grace_seconds = 0");
        takeObjectsOffline();
        insert(0, -1, DAYS_AGO[0]);
        nodetool(0, "flush", "ks");
        cql("DELETE FROM ks.t WHERE sensor = 1");
        nodetool(0, "flush", "ks");
        builder.clock(Clock.fixed(NOW.plusSeconds(60), ZoneOffset.UTC));
        restart();
        nodetool(0, "compact", "ks");

        bringObjectsOnline();
        int left = ROWS + 1 - ROWS / SENSORS;
        assertRows(left);

        cql("CREATE INDEX ON ks.t (v) USING 'sai'");
        nodetool(0, "rebuild_index", "ks", "t", "t_v_idx");
        assertThat(cql("SELECT at FROM ks.t WHERE v = ?", PADDING + "2:3").one().get("at"))
                .isEqualTo(3);
        assertThat(cold()).hasSize(COLD);
    }

    @Test
    void expiredWindowsAreDroppedUnread() throws IOException {
        load(" AND default_time_to_live = 3600 AND gc_grace_seconds = 0");
        takeObjectsOffline();
        builder.clock(Clock.fixed(NOW.plus(Duration.ofHours(2)), ZoneOffset.UTC));
        restart();

        await(() -> table().sstables().isEmpty());
        bringObjectsOnline();
        awaitReferences(0);
    }

    @Test
    void aSnapshotKeepsTheObjectsOfATruncatedOrDroppedTable() throws IOException {
        load("");
        nodetool(0, "snapshot", "-t", "s", "ks");
        Path snapshot = table().directory().resolve("snapshots/s");
        cql("TRUNCATE ks.t");
        restart();
        nodetool(0, "movecold");
        assertThat(references()).isEqualTo(COLD);

        nodetool(0, "import", "--copy-data", "ks", "t", snapshot.toString());
        assertRows(ROWS);
        assertThat(nodetool(0, "movecold")).contains("SSTables: 1 hot, 3 cold");

        takeObjectsOffline();
        cql("DROP TABLE ks.t");
        restart();
        bringObjectsOnline();
        nodetool(0, "movecold");
        assertThat(references()).isEqualTo(COLD);
        nodetool(0, "clearsnapshot", "--all");
        awaitReferences(0);
    }

    @Test
    void aBackupAndTheTableKeepTheObjectsIndependently() throws IOException {
        load(" AND allow_auto_snapshot = false");
        backup("create", "first");
        backup("delete", "first");
        assertRows(ROWS);

        backup("create", "second");
        cql("DROP TABLE ks.t");
        awaitReferences(0);
        backup("verify", "second");
        assertThat(filesIn(store.resolve("sstables"))).hasSize(DAYS_AGO.length);

        backup("delete", "second");
        assertThat(filesIn(store.resolve("sstables"))).isEmpty();
    }

    @Test
    void theArchiveRestoresADroppedTableThatWasColdBeforeItsFirstBase() throws IOException {
        load(" AND allow_auto_snapshot = false");
        Clock system = Clock.systemUTC();
        builder.clock(Clock.offset(system, Duration.between(system.instant(), NOW).plusMinutes(1)));
        builder.set("archive_retention", "7d");
        restart();
        await(() ->
                cql("SELECT table_name FROM system_views.restorable_windows WHERE keyspace_name = 'ks'")
                                .rows()
                                .size()
                        == 1);
        cql("DROP TABLE ks.t");
        awaitReferences(0);

        cql("RESTORE TABLE ks.t FROM TABLE ks.t");

        String status = "SELECT status FROM system_views.restores WHERE keyspace_name = 'ks'";
        await(() -> "completed".equals(cql(status).one().get(0)));
        assertRows(ROWS);
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(10_000_000);
        }
    }

    private void backup(String command, String name) {
        String port = String.valueOf(node.adminAddress().orElseThrow().getPort());
        helenus(0, "backup", command, "-p", port, "--name", name);
    }

    @Test
    void aNodeWithoutTheLocationServesHotRowsAndNamesTheSetting() throws IOException {
        load("");
        Path stub = cold().getFirst().path();
        Path object = objectOf(cold().getFirst());
        builder.set("backup_location", "");
        restart();

        assertThat(cql("SELECT * FROM ks.t WHERE sensor = 3 LIMIT 20").rows()).hasSize(20);
        assertThatThrownBy(() -> assertRows(ROWS))
                .hasMessageContaining("backup_location is not set");
        assertThat(nodetool(0, "coldstatus"))
                .contains("1 hot, 3 cold", "backup_location is not set");
        assertThat(nodetool(1, "movecold")).contains("backup_location is not set");

        helenus(0, "sstable", "stats", stub.toString());
        String key = "sstables/" + object.getFileName();
        assertThat(helenus(1, "sstable", "dump", stub.toString())).contains(key);
        assertThat(helenus(1, "sstable", "verify", stub.toString())).contains(key);
        helenus(0, "sstable", "verify", object.toString());
    }

    @Test
    void encryptedSSTablesStayEncryptedAndFollowAKeyRotation() throws IOException {
        String first = directory.resolve("first.key").toString();
        String second = directory.resolve("second.key").toString();
        helenus(0, "encryption", "keygen", first);
        helenus(0, "encryption", "keygen", second);
        builder.set(ENCRYPTION + "enabled", "true").set(ENCRYPTION + "key_file", first);
        load("");
        assertRows(ROWS);
        for (Path root :
                List.of(
                        store.resolve("sstables"),
                        directory.resolve("node/cold"),
                        table().directory())) {
            for (Path file : filesIn(root)) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .doesNotContain(MARKER);
            }
        }

        takeObjectsOffline();
        builder.set(ENCRYPTION + "key_file", second).set(ENCRYPTION + "previous_key_files", first);
        restart();
        assertThat(cql("SELECT * FROM ks.t WHERE sensor = 3 LIMIT 20").rows()).hasSize(20);
        assertThat(cql("SELECT * FROM ks.t WHERE sensor = 999").rows()).isEmpty();
        assertThat(nodetool(1, "reencrypt")).contains("is in cold storage");
        bringObjectsOnline();
        nodetool(0, "reencrypt");
        assertThat(nodetool(0, "movecold")).contains("SSTables: 1 hot, 3 cold");

        builder.set(ENCRYPTION + "previous_key_files", "");
        restart();
        assertRows(ROWS);
        awaitReferences(COLD);
    }
}
