package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.util.json.Json;
import io.helenus.testing.Reserved;
import io.helenus.tools.command.nodetool.NodeTool;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The encryption keys that backups and the archive need, after a rotation and with a key for each node.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class StoredKeysTest {
    private static final String NETWORK = "127.0.45.13";
    private static final String SECTION = "transparent_data_encryption_options.";
    private static final String WINDOWS =
            "SELECT gap_cause FROM system_views.restorable_windows WHERE keyspace_name = 'k' AND table_name = 't'";

    @TempDir private Path directory;
    private final List<String> settings = new ArrayList<>();

    @BeforeEach
    void configure() throws IOException {
        settings.addAll(
                List.of(
                        "storage_port=" + Reserved.port(),
                        "seeds=" + NETWORK + 0,
                        "num_tokens=4",
                        "commitlog_segment_size=1MiB",
                        "archive_retention=7d",
                        "archive_upload_interval=200ms",
                        "backup_location=file://" + directory.resolve("store")));
    }

    /// @param keys a hexadecimal digit for each, the current one first
    private BackupNode start(int number, String... keys) throws IOException {
        List<String> all = new ArrayList<>(settings);
        for (int i = 0; i < keys.length; i++) {
            Path file = Files.writeString(directory.resolve(keys[i]), keys[i].repeat(64));
            all.add(SECTION + "enabled=true");
            all.add(SECTION + (i == 0 ? "key_file=" : "previous_key_files=") + file);
        }
        return BackupNode.start(
                directory.resolve("node" + number), NETWORK + number, all.toArray(String[]::new));
    }

    private static void createTable(BackupNode node) {
        node.execute(
                """
                CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                CREATE TABLE k.t (id int PRIMARY KEY, v text) WITH compression = {'enabled': false}\
                """);
    }

    private static void insert(BackupNode node, int from, int to) {
        for (int id = from; id < to; id++) {
            node.execute("INSERT INTO k.t (id, v) VALUES (%d, 'confidential')".formatted(id));
        }
    }

    private static String nodetool(BackupNode node, String command) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        String port = String.valueOf(node.node().adminAddress().orElseThrow().getPort());
        String host = node.node().adminAddress().orElseThrow().getHostString();
        int code = NodeTool.run(List.of("-h", host, "-p", port, command), writer, writer);
        assertThat(code).as(output.toString()).isZero();
        return output.toString();
    }

    private static double metric(BackupNode node, String name) throws AdminFailure {
        Json.Members family =
                node.admin().get("/v1/metrics?prefix=" + name).objects("metrics").getFirst();
        return family.objects("series").getFirst().real("value");
    }

    private static void archiveNow(BackupNode node) {
        node.node().archive().orElseThrow().archiver().archiveNow(Instant.now()).join();
    }

    private static List<String> restored(BackupNode node, String name) throws Exception {
        node.execute("RESTORE TABLE k.%s FROM TABLE k.t".formatted(name));
        String query =
                "SELECT status, message FROM system_views.restores WHERE keyspace_name = 'k' AND table_name = '%s'"
                        .formatted(name);
        BackupNode.await(
                "the restore ends", () -> !node.rows(query).getFirst().contains("running"));
        assertThat(node.rows(query).getFirst()).contains("completed");
        return node.rows("SELECT id FROM k." + name);
    }

    @Test
    void aKeyThatTheLocationNeedsIsReportedAndItsLossIsAGap() throws Exception {
        try (BackupNode node = start(0, "a")) {
            createTable(node);
            archiveNow(node);
            insert(node, 0, 1);
            var _ = node.run(0, "create --name monday");
        }
        try (BackupNode node = start(0, "b", "a")) {
            var _ = nodetool(node, "reencrypt");
            archiveNow(node);
            assertThat(nodetool(node, "encryptionstatus"))
                    .contains("backup 'monday', until it is deleted")
                    .containsPattern("the archive in archive/\\S+, until about 2")
                    .doesNotContain("no longer needed");

            Files.move(directory.resolve("store"), directory.resolve("offline"));
            assertThat(nodetool(node, "encryptionstatus"))
                    .contains("is unknown; keep it", "is unavailable")
                    .doesNotContain("no longer needed");
            Files.move(directory.resolve("offline"), directory.resolve("store"));
        }
        try (BackupNode node = start(0, "b")) {
            BackupNode.await("a new base is taken", () -> node.rows(WINDOWS).size() == 2);
            insert(node, 1, 2);

            assertThat(node.rows(WINDOWS).getFirst()).containsPattern("key \\w+ is missing");
            assertThat(restored(node, "copy")).hasSize(2);
            BackupNode.await(
                    "the metric shows the key",
                    () -> metric(node, "helenus_archive_missing_keys") == 1);
        }
    }

    @Test
    void aKeyIsNoLongerNeededOnceItsObjectsHaveExpired() throws Exception {
        try (BackupNode node = start(0, "a")) {
            createTable(node);
            insert(node, 0, 1);
        }
        settings.addAll(List.of("archive_retention=1s", "archive_base_interval=1s"));
        try (BackupNode node = start(0, "b", "a")) {
            var _ = nodetool(node, "reencrypt");
            BackupNode.await(
                    "the key has expired",
                    () -> nodetool(node, "encryptionstatus").contains("no longer needed"));
        }
        try (BackupNode node = start(0, "b")) {
            assertThat(restored(node, "copy")).hasSize(1);
        }
    }

    @Test
    void nodesWithDifferentKeysRestoreEachOthersArchivesAndBackups() throws Exception {
        try (BackupNode first = start(0, "a")) {
            try (BackupNode _ = start(1, "b")) {
                BackupNode.await(
                        "both nodes are normal",
                        () ->
                                nodetool(first, "status")
                                                .lines()
                                                .filter(line -> line.startsWith("UN"))
                                                .count()
                                        == 2);
                createTable(first);
                insert(first, 0, 20);
                var _ = first.run(0, "create --name b");
                insert(first, 20, 40);

                assertThat(restored(first, "copy")).hasSize(40);
                first.execute("DROP TABLE k.copy; TRUNCATE k.t");
                var _ = first.run(0, "restore --name b --table k.t --merge");
                assertThat(first.rows("SELECT id FROM k.t")).hasSize(20);
            }
            try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
                assertThat(files.filter(Files::isRegularFile).toList())
                        .noneMatch(StoredKeysTest::isReadable);
            }

            assertThatThrownBy(() -> first.execute("RESTORE TABLE k.other FROM TABLE k.t"))
                    .hasMessageContainingAll("no live node has it", NETWORK + 1);
            BackupNode.await(
                    "the metric shows the key",
                    () -> metric(first, "helenus_archive_missing_keys") == 1);
        }
    }

    private static boolean isReadable(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains("confidential");
        } catch (IOException _) {
            return false; // a temporary file of an upload
        }
    }
}
