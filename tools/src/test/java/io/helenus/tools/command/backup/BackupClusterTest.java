package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Backups of several nodes, of which one is down or has rows that it no longer owns.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class BackupClusterTest {
    private static final int ROWS = 100;

    @TempDir private Path directory;

    private BackupCluster cluster;

    private void fill(String keyspace, int factor) {
        BackupNode node = cluster.node(0);
        node.execute(
                ("CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d};"
                                + "CREATE TABLE %s.t (k int PRIMARY KEY)")
                        .formatted(keyspace, factor, keyspace));
        for (int k = 0; k < ROWS; k++) {
            node.execute("INSERT INTO %s.t (k) VALUES (%d)".formatted(keyspace, k));
        }
    }

    /// The rows of a table after a backup is restored into a new node.
    private List<String> restored(String name, String table) throws IOException {
        try (BackupNode node = BackupNode.start(directory.resolve(name), "127.0.0.1")) {
            var _ = node.run(0, "restore --name %s --from %s".formatted(name, cluster.location()));
            return node.rows("SELECT * FROM " + table);
        }
    }

    @BeforeEach
    void configure() throws IOException {
        cluster = new BackupCluster(directory);
    }

    @AfterEach
    void stopNodes() {
        cluster.close();
    }

    @Test
    void aBackupWithoutANodeIsCompleteOnlyIfOthersHaveItsRanges() throws Exception {
        cluster.start(0, 1, 2);
        BackupNode first = cluster.node(0);
        fill("single", 1);
        cluster.stop(2);
        String down = "Node " + cluster.endpoint(2);
        assertThat(first.run(1, "create --name resumed"))
                .contains("some token ranges of keyspace single", down + ": it is down");
        assertThat(first.summary("resumed").text("state")).isEqualTo("incomplete");

        cluster.start(2);
        assertThat(cluster.node(1).run(0, "create --name resumed")).contains("complete: 3 nodes");
        assertThat(first.summary("resumed").objects("nodes"))
                .extracting(node -> node.whole("uploaded_bytes") > 0)
                .containsExactly(false, false, true);

        first.execute("DROP KEYSPACE single");
        cluster.stop(2);
        fill("double_", 2);
        assertThat(first.run(0, "create --name degraded"))
                .contains(
                        "complete: 2 nodes", down + " was left out", "at least 1 replica of every");
        assertThat(restored("degraded", "double_.t")).hasSize(ROWS);
        assertThat(restored("resumed", "single.t")).hasSize(ROWS);
    }

    @Test
    void rowsThatANodeHasHandedOverAreNotRestored() throws Exception {
        cluster.start(0, 1);
        fill("ks", 1);
        BackupNode first = cluster.node(0);
        int owned = ROWS - foreignRows(first, cluster.node(1));
        table(cluster.node(1)).truncate().get();
        var _ = first.run(0, "create --name stale");
        assertThat(first.summary("stale").objects("nodes").getFirst().whole("sstables"))
                .isEqualTo(2);
        assertThat(owned).isBetween(1, ROWS - 1);
        assertThat(restored("stale", "ks.t")).hasSize(owned);
    }

    @Test
    void rowsThatWerePurgedWhileAnotherNodeOwnedThemAreNotRestored() throws Exception {
        cluster.set("archive_retention=1d");
        cluster.shortenWriteTimeouts();
        cluster.start(0);
        BackupNode first = cluster.node(0);
        fill("ks", 1);
        first.execute("ALTER TABLE ks.t WITH gc_grace_seconds = 0");
        cluster.start(1);
        BackupNode second = cluster.node(1);
        for (int k = 0; k < ROWS; k += 2) {
            first.execute("DELETE FROM ks.t WHERE k = " + k);
        }
        long deleted = System.currentTimeMillis() / 1_000;
        BackupNode.await(
                "the tombstones may be purged",
                () -> System.currentTimeMillis() / 1_000 > deleted + 1);
        var _ = second.admin().post("/v1/flush", Json.object());
        var _ = second.admin().post("/v1/compact", Json.object().put("keyspace", "ks"));
        var _ = second.admin().post("/v1/decommission", Json.object());
        List<String> rows = first.rows("SELECT * FROM ks.t");
        assertThat(rows).hasSize(ROWS / 2);

        first.execute("DROP TABLE ks.t");
        var _ = first.run(0, "restore --at latest");
        assertThat(first.rows("SELECT * FROM ks.t")).isEqualTo(rows);
    }

    /// Gives a node the SSTable of another, as it has before a cleanup.
    ///
    /// @return the number of its rows
    private static int foreignRows(BackupNode node, BackupNode owner) throws Exception {
        owner.node().storage().flushAll().get();
        SSTable foreign = table(owner).sstables().getFirst();
        var _ = table(node).importer().run(List.of(foreign.path()));
        return (int) foreign.reader().metadata().partitions();
    }

    private static TableStore table(BackupNode node) {
        return node.node().storage().tables().stream()
                .filter(table -> table.name().keyspace().equals("ks"))
                .findFirst()
                .orElseThrow();
    }
}
