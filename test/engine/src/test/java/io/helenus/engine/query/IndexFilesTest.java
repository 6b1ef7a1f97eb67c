package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.server.transport.Eventually;
import io.helenus.engine.storage.TableStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An index whose files are missing, or damaged, is made anew beside the running node, and answers nothing before.
@Tag("ci")
class IndexFilesTest {
    @TempDir Path directory;

    private Helenus start() throws IOException {
        return Helenus.embedded().dataDirectory(directory).start();
    }

    private static LocalNode filled(Helenus node, int rows, String text) {
        LocalNode client = new LocalNode(node);
        client.run(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        client.run("CREATE TABLE ks.t (k int PRIMARY KEY, v int, x text)");
        for (int i = 0; i < rows; i++) {
            client.run(
                    "INSERT INTO ks.t (k, v, x) VALUES (%d, %d, '%s')".formatted(i, i % 10, text));
        }
        return client;
    }

    /// How many rows an index finds, as soon as it answers.
    private static int find(LocalNode client) {
        String query = "SELECT k FROM ks.t WHERE v = 3";
        Eventually.until(
                "the index answers",
                () -> {
                    Answer answer = client.query(query);
                    assertThat(answer.isRows() || answer.lines().getFirst().startsWith("! 1300 "))
                            .as("%s", answer.lines())
                            .isTrue();
                    return answer.isRows();
                });
        return client.query(query).lines().size() - 1;
    }

    /// Too large a table to be indexed within a statement.
    @Test
    void whatWasThereBeforeAnIndexIsIndexedAlsoAfterARestart() throws IOException {
        int rows = 3_000;
        try (Helenus node = start()) {
            LocalNode client = filled(node, rows, "x".repeat(2_000));
            client.run("CREATE INDEX ON ks.t (v)");
        }
        try (Helenus node = start()) {
            assertThat(find(new LocalNode(node))).isEqualTo(rows / 10);
        }
    }

    @Test
    void tablesShowTheFilesOfStorageAttachedIndexes() throws IOException {
        try (Helenus node = start()) {
            LocalNode client = filled(node, 100, "x");
            client.run("CREATE INDEX ON ks.t (v) USING 'sai'");
            client.flushAll();
            assertThat(
                            client.query(
                                            "SELECT index_name, table_name, column_name, cell_count, max_row_id"
                                                    + " FROM system_views.sai_sstable_indexes")
                                    .lines())
                    .element(1)
                    .isEqualTo(": 't_v_idx', 't', 'v', 100, 99");
            assertThat(client.query("SELECT * FROM system_views.sstable_tasks").lines()).hasSize(1);
        }
    }

    @Test
    void aDamagedPartIsMadeAnew() throws IOException {
        try (Helenus node = start()) {
            LocalNode client = filled(node, 100, "x");
            client.run("CREATE INDEX ON ks.t (v)");
            client.flushAll();
            assertThat(find(client)).isEqualTo(10);
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path part : all.filter(path -> path.toString().contains(".index-")).toList()) {
                try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
                    int _ = file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 40);
                }
            }
        }
        try (Helenus node = start()) {
            LocalNode client = new LocalNode(node);
            assertThat(client.query("SELECT k FROM ks.t WHERE v = 3").isRows()).isFalse();
            assertThat(find(client)).isEqualTo(10);
        }
    }

    /// No index can be made of it: whoever asks hears of the damage, and not to come back later.
    @Test
    void aDamagedTableSaysSo() throws IOException {
        try (Helenus node = start()) {
            filled(node, 100, "x".repeat(1_000)).flushAll();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path table :
                    all.filter(path -> path.toString().matches(".*/ks/t-.*[.]sst")).toList()) {
                try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
                    int _ = file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 40);
                }
            }
        }
        try (Helenus node = start()) {
            LocalNode client = new LocalNode(node);
            assertThat(client.query("SELECT k FROM ks.t").isRows()).isFalse();
            Answer _ = client.query("CREATE INDEX ON ks.t (v)");
            assertThat(client.query("SELECT k FROM ks.t WHERE v = 3").lines().getFirst())
                    .contains(".sst")
                    .doesNotContain("INDEX_NOT_AVAILABLE");
        }
    }

    @Test
    void filesOfADroppedIndexAreGone() throws IOException {
        try (Helenus node = start()) {
            LocalNode client = filled(node, 100, "x");
            client.run("CREATE INDEX ON ks.t (v)");
            client.flushAll();
            client.run("DROP INDEX ks.t_v_idx");
            for (TableStore table : node.storage().tables()) {
                try (Stream<Path> files = Files.list(table.directory())) {
                    assertThat(files).noneMatch(path -> path.toString().contains(".index-"));
                }
            }
        }
    }
}
