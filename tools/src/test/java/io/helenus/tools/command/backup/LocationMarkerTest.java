package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.util.json.Json;
import io.helenus.testing.Reserved;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A directory location whose file system is not mounted. A symbolic link stands in for the mount point.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class LocationMarkerTest {
    private static final String NETWORK = "127.0.45.12";
    private static final String MARKER = ".helenus-location";

    @TempDir private Path directory;
    private Path share;
    private Path bare;
    private int port;

    @BeforeEach
    void mountTheShare() throws IOException {
        share = Files.createDirectory(directory.resolve("share"));
        bare = Files.createDirectory(directory.resolve("bare"));
        port = Reserved.port();
        mount(share);
    }

    private void mount(Path target) throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), target);
        Files.move(link, directory.resolve("mnt"), StandardCopyOption.ATOMIC_MOVE);
    }

    private BackupNode start(int number, String location) throws IOException {
        return BackupNode.start(
                directory.resolve("node" + number),
                NETWORK + number,
                "storage_port=" + port,
                "seeds=" + NETWORK + 0,
                "num_tokens=4",
                "block_cache_size=0",
                "backup_location=file://" + directory.resolve(location));
    }

    private static void createTable(BackupNode node) {
        node.execute(
                """
                CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                CREATE TABLE k.t (id int PRIMARY KEY, v text) WITH compression = {'enabled': false}
                AND compaction = {'class': 'TimeWindowCompactionStrategy'} AND cold_storage = {'after': '1d'}\
                """);
    }

    /// @return how many SSTables are cold afterwards
    private static long insertAndMove(BackupNode node, int id) throws AdminFailure {
        node.execute(
                "INSERT INTO k.t (id, v) VALUES (%d, '%s') USING TIMESTAMP %d"
                        .formatted(
                                id,
                                "x".repeat(300_000),
                                1_600_000_000_000_000L + id * 1_000_000_000_000L));
        var _ = node.admin().post("/v1/flush", Json.object());
        Json.Members status = node.admin().post("/v1/cold-storage/move", Json.object());
        return status.objects("tables").getFirst().object("sstables").whole("cold");
    }

    @Test
    void aNewNodeDoesNotCreateItsLocationInAnEmptyMountPoint() throws Exception {
        assertThatThrownBy(() -> start(0, "bare/prod").close())
                .hasMessageContainingAll("is unavailable", "like a mount point", "bare/prod");
        assertThat(bare).isEmptyDirectory();

        Files.createDirectory(bare.resolve("prod"));
        try (BackupNode node = start(0, "bare/prod")) {
            createTable(node);
            var _ = node.run(0, "create --name b");
        }
    }

    @Test
    void anUnmountedOrSwappedLocationIsAnOutage() throws Exception {
        Path other = Files.createDirectory(directory.resolve("other"));
        Files.writeString(other.resolve(MARKER), "another\n");
        try (BackupNode node = start(0, "mnt")) {
            createTable(node);
            assertThat(insertAndMove(node, 1)).isEqualTo(1);
            var _ = node.run(0, "create --name first");

            for (Path wrong : List.of(other, bare)) {
                mount(wrong);
                assertThat(node.run(1, "create --name second")).contains("is unavailable");
                assertThat(node.run(1, "list")).contains("is unavailable");
            }
            assertThat(insertAndMove(node, 2)).isEqualTo(1);
            assertThatThrownBy(() -> node.rows("SELECT * FROM k.t"))
                    .hasMessageContaining("is unavailable");
            assertThat(BackupNode.tool(1, "list --from file://" + directory.resolve("mnt")))
                    .contains("missing or empty");
        }
        try (BackupNode node = start(0, "mnt")) {
            assertThat(node.run(1, "create --name second")).contains("its marker is missing");
            assertThat(bare).isEmptyDirectory();
            String check = " FROM system_views.background_tasks WHERE name = 'location_check'";
            BackupNode.await(
                    "the check has failed",
                    () -> node.rows("SELECT state" + check).getFirst().contains("retrying"));
            assertThat(node.rows("SELECT last_error" + check).getFirst())
                    .contains("its marker is missing");

            mount(share);
            var _ = node.run(0, "create --name second");
            assertThat(node.rows("SELECT * FROM k.t")).hasSize(2);
        }
    }

    @Test
    void aLocationOfAnEarlierReleaseIsAdoptedOnlyWhereItsObjectsAre() throws Exception {
        try (BackupNode node = start(0, "mnt")) {
            createTable(node);
            assertThat(insertAndMove(node, 1)).isEqualTo(1);
        }
        Files.delete(share.resolve(MARKER));
        Files.delete(directory.resolve("node0/data/location_markers"));
        var _ = BackupNode.tool(0, "list --from file://" + share);
        mount(bare);

        try (BackupNode node = start(0, "mnt")) {
            assertThat(node.run(1, "create --name b")).contains("neither a marker nor the objects");
            assertThat(bare).isEmptyDirectory();

            mount(share);
            var _ = node.run(0, "create --name b");
            assertThat(share.resolve(MARKER)).exists();
            assertThat(node.rows("SELECT * FROM k.t")).hasSize(1);
        }
    }

    @Test
    void aNodeWithoutTheMountLearnsTheMarkerFromTheOthers() throws Exception {
        try (BackupNode first = start(0, "mnt")) {
            var _ = first.run(0, "list");
            mount(bare);
            try (BackupNode second = start(1, "mnt")) {
                assertThat(second.run(1, "list")).contains("on node", NETWORK + 0);
                assertThat(bare).isEmptyDirectory();

                mount(share);
                var _ = second.run(0, "list");
            }
        }
    }
}
