package io.helenus.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.json.Json;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.testing.Reserved;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final String NETWORK = "127.0.45.10";
    private static final int ROWS = 100;

    @TempDir private Path directory;

    private int port;
    private final List<BackupNode> nodes = new ArrayList<>();

    private String location() {
        return "file://" + directory.resolve("location");
    }

    private BackupNode start(int number) throws IOException {
        return start(number, "0s");
    }

    private BackupNode start(int number, String archiveRetention) throws IOException {
        return BackupNode.start(
                directory.resolve("node" + number),
                NETWORK + number,
                "storage_port=" + port,
                "seeds=" + NETWORK + 0,
                "num_tokens=4",
                "archive_retention=" + archiveRetention,
                "backup_location=" + location());
    }

    private void awaitUp(int count) throws Exception {
        for (BackupNode node : nodes.subList(0, count)) {
            BackupNode.await(
                    count + " nodes are up",
                    () ->
                            node.admin().get("/v1/status").objects("datacenters").stream()
                                            .flatMap(dataCenter ->
                                                    dataCenter.objects("nodes").stream())
                                            .filter(it ->
                                                    it.text("status").equals("UP")
                                                            && it.text("state").equals("NORMAL"))
                                            .count()
                                    == count);
        }
    }

    private void fill(String keyspace, int factor) {
        BackupNode node = nodes.getFirst();
        node.execute(
                ("CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d};"
                                + "CREATE TABLE %s.t (k int PRIMARY KEY)")
                        .formatted(keyspace, factor, keyspace));
        for (int k = 0; k < ROWS; k++) {
            node.execute("INSERT INTO %s.t (k) VALUES (%d)".formatted(keyspace, k));
        }
    }

    private BackupNode restored(String name) throws IOException {
        nodes.add(BackupNode.start(directory.resolve(name), "127.0.0.1"));
        var _ = nodes.getLast().run(0, "restore --name %s --from %s".formatted(name, location()));
        return nodes.getLast();
    }

    @BeforeEach
    void reservePort() throws IOException {
        port = Reserved.port();
    }

    @AfterEach
    void stopNodes() {
        nodes.reversed().forEach(BackupNode::close);
    }

    @Test
    void aBackupWithoutANodeIsCompleteOnlyIfOthersHaveItsRanges() throws Exception {
        for (int i = 0; i < 3; i++) {
            nodes.add(start(i));
        }
        awaitUp(3);
        BackupNode first = nodes.getFirst();
        fill("single", 1);
        nodes.get(2).close();
        awaitUp(2);
        String down = "Node %s2:%d".formatted(NETWORK, port);
        assertThat(first.run(1, "create --name resumed"))
                .contains("some token ranges of keyspace single", down + ": it is down");
        assertThat(first.summary("resumed").text("state")).isEqualTo("incomplete");

        nodes.set(2, start(2));
        awaitUp(3);
        assertThat(nodes.get(1).run(0, "create --name resumed")).contains("complete: 3 nodes");
        assertThat(first.summary("resumed").objects("nodes"))
                .extracting(node -> node.whole("uploaded_bytes") > 0)
                .containsExactly(false, false, true);

        first.execute("DROP KEYSPACE single");
        nodes.get(2).close();
        awaitUp(2);
        fill("double_", 2);
        assertThat(first.run(0, "create --name degraded"))
                .contains(
                        "complete: 2 nodes", down + " was left out", "at least 1 replica of every");
        assertThat(restored("degraded").rows("SELECT * FROM double_.t")).hasSize(ROWS);
        assertThat(restored("resumed").rows("SELECT * FROM single.t")).hasSize(ROWS);
    }

    @Test
    void rowsThatANodeHasHandedOverAreNotRestored() throws Exception {
        nodes.add(start(0));
        nodes.add(start(1));
        awaitUp(2);
        fill("ks", 1);
        BackupNode first = nodes.getFirst();
        int owned = ROWS - foreignRows(first, nodes.get(1));
        table(nodes.get(1)).truncate().get();
        var _ = first.run(0, "create --name stale");
        assertThat(first.summary("stale").objects("nodes").getFirst().whole("sstables"))
                .isEqualTo(2);
        assertThat(owned).isBetween(1, ROWS - 1);
        assertThat(restored("stale").rows("SELECT * FROM ks.t")).hasSize(owned);
    }

    @Test
    void rowsThatWerePurgedWhileAnotherNodeOwnedThemAreNotRestored() throws Exception {
        nodes.add(start(0, "1d"));
        BackupNode first = nodes.getFirst();
        fill("ks", 1);
        first.execute("ALTER TABLE ks.t WITH gc_grace_seconds = 0");
        nodes.add(start(1, "1d"));
        awaitUp(2);
        BackupNode second = nodes.getLast();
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
