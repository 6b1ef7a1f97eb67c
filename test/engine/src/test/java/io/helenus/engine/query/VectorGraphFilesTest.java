package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.server.transport.Eventually;
import io.helenus.engine.storage.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A large file of vectors gets its graph beside the running node, also if that was ended before, or the graph is
/// damaged; queries are answered meanwhile. Takes some seconds, as small files have none.
@Tag("extended")
class VectorGraphFilesTest {
    private static final int ROWS = 20_500;

    @TempDir Path directory;

    private Helenus start() throws IOException {
        return Helenus.embedded().dataDirectory(directory).start();
    }

    private List<Path> graphs() {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.toString().matches(".*[.]graph-[0-9]+")).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // a file has got another name meanwhile
        }
    }

    /// What a process leaves that is killed while it writes a graph.
    private Path leftBehind() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            Path sstable =
                    all.filter(path -> path.toString().matches(".*/ks/t-.*[.]sst"))
                            .findFirst()
                            .orElseThrow();
            Path begun = sstable.resolveSibling(sstable.getFileName() + ".graph-0.tmp");
            return Files.write(begun, new byte[1_000]);
        }
    }

    private static void fill(LocalNode client) {
        Random random = new Random(5);
        client.run(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        client.run("CREATE TABLE ks.t (k int PRIMARY KEY, v vector<float, 3>)");
        client.run(
                "CREATE CUSTOM INDEX ON ks.t (v) USING 'sai' WITH OPTIONS = {'similarity_function': 'euclidean', 'maximum_node_connections': '6', 'construction_beam_width': '12'}");
        for (int i = 0; i < ROWS; i++) {
            client.run(
                    "INSERT INTO ks.t (k, v) VALUES (%d, [%f, %f, %f])"
                            .formatted(
                                    i, random.nextFloat(), random.nextFloat(), random.nextFloat()));
        }
        for (int i = 0; i < 5; i++) { // far from all others
            client.run("INSERT INTO ks.t (k, v) VALUES (%d, [%d, 9, 9])".formatted(i, 9 - i));
        }
    }

    private static void find(LocalNode client) {
        assertThat(client.query("SELECT k FROM ks.t ORDER BY v ANN OF [9, 9, 9] LIMIT 5").lines())
                .containsExactly("k int", ": 0", ": 1", ": 2", ": 3", ": 4");
    }

    @Test
    void areMadeAnew() throws IOException {
        try (Helenus node = start()) {
            LocalNode client = new LocalNode(node);
            fill(client);
            find(client);
            client.flushAll();
            find(client);
        } // while the graph is made
        Path begun = leftBehind();
        try (Helenus node = start()) {
            LocalNode client = new LocalNode(node);
            Eventually.until("there is a graph", () -> !graphs().isEmpty());
            assertThat(begun).doesNotExist();
            find(client);
        }
        Path graph = graphs().getFirst();
        try (FileChannel file = FileChannel.open(graph, StandardOpenOption.WRITE)) {
            int _ = file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 4_000);
        }
        byte[] damaged = Files.readAllBytes(graph);
        try (Helenus node = start()) {
            LocalNode client = new LocalNode(node);
            find(client);
            Eventually.until(
                    "the graph is made anew",
                    () -> !graphs().isEmpty() && hasOthers(graph, damaged));
            find(client);
            client.run("DROP INDEX ks.t_v_idx");
            assertThat(graphs()).isEmpty();
            for (TableStore table : node.storage().tables()) {
                assertThat(table.indexes().isComplete(0)).isTrue();
            }
        }
    }

    private static boolean hasOthers(Path file, byte[] damaged) {
        try {
            return !Arrays.equals(Files.readAllBytes(file), damaged);
        } catch (IOException e) {
            return false; // between its end and its next begin
        }
    }
}
