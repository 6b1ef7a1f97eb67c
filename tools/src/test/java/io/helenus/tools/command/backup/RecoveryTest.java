package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `helenus backup restore` with the archive, against single nodes.
@Tag("ci")
@Timeout(600)
final class RecoveryTest {
    private static final String KEYSPACE =
            "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};";
    private static final String TABLES =
            KEYSPACE
                    + """
                    CREATE TABLE k.c (id int PRIMARY KEY, n counter);
                    CREATE TABLE k.t (id int PRIMARY KEY, v text);
                    CREATE MATERIALIZED VIEW k.mv AS SELECT * FROM k.t WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id);
                    UPDATE k.c SET n = n + 100 WHERE id = 1;
                    INSERT INTO k.t (id, v) VALUES (1, 'truncated');
                    """;
    private static final String LATER =
            "UPDATE k.c SET n = n + 5 WHERE id = 1; TRUNCATE k.t; INSERT INTO k.t (id, v) VALUES (2, 'kept')";

    @TempDir private Path directory;
    private final List<BackupNode> nodes = new ArrayList<>();
    private int started;

    private String location() {
        return "file://" + directory.resolve("location");
    }

    /// Each is a cluster of its own, and all archive to one location.
    private BackupNode start() throws IOException {
        nodes.add(
                BackupNode.start(
                        directory.resolve("node" + started++),
                        "127.0.0.1",
                        "backup_location=" + location(),
                        "archive_retention=1d"));
        return nodes.getLast();
    }

    private void destroy(BackupNode node) {
        nodes.remove(node);
        node.close();
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(BackupNode::close);
    }

    private static Object value(BackupNode node, String query) {
        return Objects.requireNonNull(node.node().session().execute(query).one().get(0));
    }

    /// A moment after all that has happened, and before all that will.
    private static Instant moment() throws Exception {
        long millis = System.currentTimeMillis() + 1;
        BackupNode.await("the moment has passed", () -> System.currentTimeMillis() > millis + 1);
        return Instant.ofEpochMilli(millis);
    }

    @Test
    void aClusterReturnsAsOfOneMomentAndASecondRunChangesNothing() throws Exception {
        BackupNode source = start();
        source.execute(
                TABLES
                        + """
                        CREATE KEYSPACE bare WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                        CREATE TYPE bare.size (w int);
                        CREATE KEYSPACE unlogged_ WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1} AND durable_writes = false;
                        CREATE TABLE unlogged_.t (id int PRIMARY KEY);
                        CREATE INDEX ON k.t (v);
                        """);
        List<String> schema = source.rows("DESCRIBE SCHEMA");
        Instant early = moment();
        source.execute(LATER);
        destroy(source);

        BackupNode target = start();
        assertThat(target.run(0, "restore --at " + early))
                .contains("unlogged_.t is restored without rows", "Restored 2 tables");
        assertThat(target.rows("DESCRIBE SCHEMA")).isEqualTo(schema);
        assertThat(value(target, "SELECT n FROM k.c")).isEqualTo(100L);
        assertThat(value(target, "SELECT v FROM k.mv")).isEqualTo("truncated");
        assertThat(target.run(1, "restore --at latest")).contains("was restored as of " + early);

        target.execute("DROP KEYSPACE k");
        assertThat(target.run(0, "restore --at latest --from " + location()))
                .contains("Restored 2 tables");
        target.execute("UPDATE k.c SET n = n + 1 WHERE id = 1");
        Object version = value(target, "SELECT schema_version FROM system.local");
        assertThat(target.run(0, "restore --at latest"))
                .contains("k.c is left as it is", "Restored 0 tables");
        assertThat(value(target, "SELECT schema_version FROM system.local")).isEqualTo(version);
        assertThat(value(target, "SELECT n FROM k.c")).isEqualTo(106L);
        assertThat(value(target, "SELECT v FROM k.mv")).isEqualTo("kept");
        assertThat(target.work()).doesNotExist();
    }

    @Test
    void anOlderBackupAddsOnlyWhatTheRestoredTablesLack() throws Exception {
        BackupNode source = start();
        source.execute(TABLES);
        var _ = source.run(0, "create --name b");
        source.execute(LATER);
        assertThat(source.run(1, "restore --name b --table k.c --merge"))
                .contains("Cannot merge into table k.c");
        destroy(source);

        BackupNode target = start();
        target.execute(
                KEYSPACE + "RESTORE TABLE k.c FROM TABLE k.c; RESTORE TABLE k.t FROM TABLE k.t");
        BackupNode.await(
                "both tables are restored",
                () ->
                        target.rows("SELECT status FROM system_views.restores").stream()
                                .allMatch(row -> row.contains("completed")));
        for (String options : List.of("", " --merge")) {
            assertThat(target.run(0, "restore --name b" + options))
                    .contains("k.t is left as it is");
            assertThat(value(target, "SELECT n FROM k.c")).isEqualTo(105L);
            assertThat(target.rows("SELECT * FROM k.mv"))
                    .singleElement()
                    .asString()
                    .contains("kept");
        }
    }

    @Test
    void clustersThatRanAtTheSameTimeAreNotGuessedBetween() throws Exception {
        BackupNode first = start();
        BackupNode second = start();
        first.execute(TABLES);
        second.execute(TABLES + LATER);
        Instant both = moment();
        destroy(second);
        UUID id = first.node().archive().orElseThrow().reader().tables().getFirst().cluster();
        first.execute("DROP KEYSPACE k");

        assertThat(first.run(1, "restore --at " + both))
                .contains("choose one with --cluster", id.toString());
        assertThat(first.run(1, "restore --at 2001-01-01")).contains("No archived cluster had");
        assertThat(first.run(2, "restore --at yesterday"))
                .contains("neither latest nor a timestamp");
        assertThat(first.run(2, "restore --at latest --name b")).contains("either --name");
        String chosen = "restore --at %s --cluster %s --table ".formatted(both, id);
        assertThat(first.run(1, chosen + "k.t,k.none")).contains("has no table k.none");
        var _ = first.run(0, chosen + "k.t");
        assertThat(first.rows("SELECT * FROM k.mv")).hasSize(1);
        assertThat(first.rows("DESCRIBE KEYSPACE k").toString()).doesNotContain("counter");
    }
}
