package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Backups and restores of a table that is stored in the west, while its keyspace is in the east.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class TableReplicationBackupTest {
    private static final String IN = "replication = {'class': 'NetworkTopologyStrategy', %s}";
    private static final int ROWS = 20;

    /// Tags a test whose cluster stays at the feature level of release 2.0.
    private static final String HELD = "held";

    @TempDir private Path directory;
    private BackupCluster cluster;
    private BackupNode east;

    @BeforeEach
    void start(TestInfo test) throws Exception {
        cluster = new BackupCluster(directory);
        if (test.getTags().contains(HELD)) {
            cluster.set("hold_feature_level=10");
        }
        cluster.shortenWriteTimeouts();
        cluster.set("archive_retention=1d", "data_center=east");
        cluster.start(0);
        cluster.set("data_center=west");
        cluster.start(1);
        east = cluster.node(0);
        east.execute("CREATE KEYSPACE k WITH " + IN.formatted("'east': 1"));
        east.execute("CREATE TABLE k.t (id int PRIMARY KEY) WITH " + IN.formatted("'west': 1"));
        insert("t", 0);
    }

    @AfterEach
    void stopNodes() {
        cluster.close();
    }

    private void insert(String table, int first) {
        for (int id = first; id < first + ROWS; id++) {
            east.execute("INSERT INTO k.%s (id) VALUES (%d)".formatted(table, id));
        }
    }

    private static void assertTable(BackupNode node, String table, int rows, String factors) {
        assertThat(node.rows("SELECT * FROM k." + table)).hasSize(rows);
        assertThat(node.rows("DESCRIBE TABLE k." + table).getFirst().replace("''", "'"))
                .contains("NetworkTopologyStrategy', %s}".formatted(factors));
    }

    private void restore(String table, String source) throws Exception {
        east.execute("RESTORE TABLE k.%s FROM TABLE k.%s".formatted(table, source));
        for (BackupNode node : List.of(east, cluster.node(1))) {
            BackupNode.await(
                    "the restore completes",
                    () ->
                            node
                                    .rows("SELECT table_name, status FROM system_views.restores")
                                    .stream()
                                    .anyMatch(row ->
                                            row.contains(table) && row.contains("completed")));
        }
    }

    @Test
    void aBackupNeedsTheTablesDataCentreAndRestoresIntoOthers() throws Exception {
        var _ = east.run(0, "create --name b");
        east.execute("DROP TABLE k.t");
        var _ = east.run(0, "restore --name b");
        assertTable(east, "t", ROWS, "'west': '1'");
        east.execute("DROP TABLE k.t");
        var _ =
                east.runWithoutAdminPort(
                        0, "restore --name b --map-dc west=east --from " + cluster.location());
        assertTable(east, "t", ROWS, "'east': '1'");
        east.execute("DROP TABLE k.t");
        var _ = east.run(0, "restore --name b --map-dc west=east");
        assertTable(east, "t", ROWS, "'east': '1'");

        east.execute("CREATE TABLE k.far (id int PRIMARY KEY) WITH " + IN.formatted("'west': 1"));
        assertThatThrownBy(() -> east.node().session().execute("SELECT * FROM k.far"))
                .hasMessageContaining(
                        "LOCAL_QUORUM: the table has no replicas in data centre east, only in west");
        cluster.stop(1);
        assertThat(east.run(1, "create --name c"))
                .contains("no replica of some token ranges of table k.far");
        assertRestoresIntoAnotherCluster();
    }

    private void assertRestoresIntoAnotherCluster() throws IOException {
        try (BackupNode north =
                BackupNode.start(directory.resolve("north"), "127.0.0.1", "data_center=north")) {
            String restore = "restore --name b --from " + cluster.location();
            assertThat(north.run(1, restore + " --map-dc east=south"))
                    .contains("data centres are [north]");
            assertThat(north.run(0, restore + " --map-dc east=north"))
                    .contains(
                            "Table k.t is restored with the replicas {north=1} instead of {west=1}");
            assertTable(north, "t", ROWS, "'north': '1'");
        }
    }

    @Test
    void theArchiveFollowsATableThatChangesItsDataCentre() throws Exception {
        east.execute("CREATE TABLE k.moved (id int PRIMARY KEY)");
        insert("moved", 0);
        Instant inEast = Instant.now().plusMillis(1);
        move("'west': 1");
        insert("moved", 100);
        Instant inWest = Instant.now().plusMillis(1);

        restore("first", "moved WITH restore_timestamp = '%s'".formatted(millis(inEast)));
        assertTable(east, "first", ROWS, "'west': '1'");

        move("'east': 1");
        east.execute("ALTER TABLE k.moved WITH replication = {}");
        insert("moved", 200);
        restore(
                "second",
                "moved WITH restore_timestamp = '%s' AND %s"
                        .formatted(millis(inWest), IN.formatted("'east': 1, 'west': 1")));
        assertTable(east, "second", 2 * ROWS, "'east': '1', 'west': '1'");
        restore("third", "moved");
        assertThat(east.rows("SELECT * FROM k.third")).hasSize(3 * ROWS);

        east.execute("DROP TABLE k.t");
        restore("dropped", "t");
        assertTable(east, "dropped", ROWS, "'west': '1'");
    }

    @Test
    void aColdTableMovesAndIsMergedAndRehearsed() throws Exception {
        east.execute(
                """
                CREATE TABLE k.moved (id int PRIMARY KEY) WITH cold_storage = {'after': '1d'}
                    AND compaction = {'class': 'TimeWindowCompactionStrategy'} AND %s;
                INSERT INTO k.moved (id) VALUES (1) USING TIMESTAMP 1000000;
                CREATE KEYSPACE other WITH %s\
                """
                        .formatted(IN.formatted("'west': 1"), IN.formatted("'east': 1")));
        BackupNode west = cluster.node(1);
        west.node().storage().flushAll().get();
        BackupNode.await(
                "the SSTable is cold",
                () ->
                        west.node().storage().tables().stream()
                                .flatMap(table -> table.sstables().stream())
                                .anyMatch(sstable -> sstable.coldObject() != null));
        var _ = east.run(0, "create --name b");
        move("'east': 1");
        assertTable(east, "moved", 1, "'east': '1'");

        east.execute("TRUNCATE k.moved");
        var _ = east.run(0, "restore --name b --table k.moved --merge");
        assertTable(east, "moved", 1, "'east': '1'");
        assertThat(east.run(0, "rehearse --name b --work " + east.work()))
                .contains("k.moved: 1 row", "k.t: %s rows".formatted(ROWS));

        east.execute("RESTORE TABLE other.copy FROM TABLE k.t");
        assertThat(east.rows("DESCRIBE TABLE other.copy").getFirst())
                .contains("west")
                .doesNotContain("east");
    }

    /// Release 2.0 lets `ALTER` take all replicas away.
    @Test
    @Tag(HELD)
    void theScheduleKeepsTheLastBackupOfATableWithoutReplicas() throws Exception {
        east.execute("CREATE TABLE k.stranded (id int PRIMARY KEY)");
        insert("stranded", 0);
        east.execute("ALTER SYSTEM SET backup_interval = '1s'");
        BackupNode.await("a backup is complete", () -> !completeBackups().isEmpty());
        east.execute(
                "ALTER KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 0}");
        awaitMoves();
        east.execute("ALTER SYSTEM SET backup_retention = '1ms'");
        Set<String> earlier = Set.copyOf(completeBackups());
        Set<String> later = new HashSet<>();
        BackupNode.await(
                "a later backup has expired",
                () -> {
                    List<String> names = completeBackups();
                    names.stream().filter(name -> !earlier.contains(name)).forEach(later::add);
                    return !names.containsAll(later);
                });
        east.execute("ALTER SYSTEM SET backup_interval = '0s'");
        List<String> names = completeBackups();

        east.execute("DROP TABLE k.stranded; ALTER KEYSPACE k WITH " + IN.formatted("'east': 1"));
        assertThat(east.run(1, "restore --table k.stranded --name " + names.getLast()))
                .contains("has no table k.stranded");
        var _ = east.run(0, "restore --table k.stranded --name " + names.getFirst());
        assertThat(east.rows("SELECT * FROM k.stranded")).hasSize(ROWS);
    }

    private List<String> completeBackups() throws Exception {
        return east.admin().get("/v1/backups").objects("backups").stream()
                .filter(backup -> backup.text("state").equals("complete"))
                .map(backup -> backup.text("name"))
                .sorted()
                .toList();
    }

    private static Instant millis(Instant moment) {
        return Instant.ofEpochMilli(moment.toEpochMilli());
    }

    private void move(String factors) throws Exception {
        east.execute("ALTER TABLE k.moved WITH " + IN.formatted(factors));
        awaitMoves();
    }

    private void awaitMoves() throws Exception {
        for (BackupNode node : List.of(east, cluster.node(1))) {
            BackupNode.await(
                    "the table has moved",
                    () -> !node.admin().get("/v1/status").text().contains("Replication change"));
        }
    }
}
