package io.helenus.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Part of a node's directory is gone, or is from another day or another node: the node says so and
/// changes nothing, and with the right parts it has all rows.
@Tag("ci")
class DirectoryPartsTest {
    private static final int ROWS = 20; // of which half are in SSTables

    @TempDir Path directory;

    private Path root;

    @BeforeEach
    void write() throws IOException {
        root = directory.resolve("node");
        try (Helenus node = start(root)) {
            makeTable(node, "t");
        }
    }

    private static Helenus start(Path root) throws IOException {
        return Helenus.embedded().dataDirectory(root).start();
    }

    private static void makeTable(Helenus node, String name) {
        node.session()
                .execute(
                        "CREATE KEYSPACE IF NOT EXISTS ks WITH replication ="
                                + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
        node.session().execute("CREATE TABLE ks.%s (k int PRIMARY KEY, v int)".formatted(name));
        for (int k = 0; k < ROWS; k++) {
            node.session().execute("INSERT INTO ks.%s (k, v) VALUES (%d, 1)".formatted(name, k));
            if (k == ROWS / 2) {
                node.storage().tables().forEach(table -> table.flush().join());
            }
        }
    }

    private static int rows(Helenus node, String table) {
        return node.session().execute("SELECT * FROM ks." + table).rows().size();
    }

    /// Names and sizes; without the locks, which a start takes before it looks.
    private static Map<String, Long> content(Path root) throws IOException {
        Map<String, Long> content = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                if (!path.endsWith("lock")) {
                    content.put(
                            root.relativize(path).toString(),
                            Files.isDirectory(path) ? 0 : Files.size(path));
                }
            }
        }
        return content;
    }

    private void assertRefused(String... why) throws IOException {
        Map<String, Long> before = content(root);
        assertThatThrownBy(() -> start(root))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(why);
        assertThat(content(root)).isEqualTo(before);
    }

    /// All that the node has is moved away, and then comes back, part by part.
    @ParameterizedTest
    @CsvSource({
        "metadata data commitlog, metadata.log is missing",
        "metadata commitlog data, metadata.log is missing",
        "data metadata commitlog, data/ks is missing",
        "data commitlog metadata, data/ks is missing",
        "commitlog metadata data, commitlog has no segments",
        "commitlog data metadata, commitlog has no segments"
    })
    void aMissingPartEndsTheStartUntilItIsBack(String gone, String why) throws IOException {
        List<String> parts = List.of(gone.split(" "));
        Path away = Files.createDirectory(directory.resolve("away"));
        var _ = Files.move(root.resolve(parts.get(0)), away.resolve(parts.get(0)));
        assertRefused(why);
        var _ = Files.move(root.resolve(parts.get(1)), away.resolve(parts.get(1)));
        if (!parts.get(2).equals("metadata")) { // of which alone nobody can tell
            assertRefused("is missing");
        }
        for (String part : parts.subList(0, 2)) {
            var _ = Files.move(away.resolve(part), root.resolve(part));
        }
        try (Helenus node = start(root)) {
            assertThat(rows(node, "t")).isEqualTo(ROWS);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                var _ = Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void olderMetadataDoNotKnowALaterTable(boolean dataAreOlderToo) throws IOException {
        Path backup = Files.createDirectory(directory.resolve("backup"));
        copy(root.resolve("metadata"), backup.resolve("metadata"));
        copy(root.resolve("data"), backup.resolve("data"));
        try (Helenus node = start(root)) {
            makeTable(node, "later");
        }
        Path today = Files.createDirectory(directory.resolve("today"));
        for (String part : dataAreOlderToo ? List.of("metadata", "data") : List.of("metadata")) {
            var _ = Files.move(root.resolve(part), today.resolve(part));
            copy(backup.resolve(part), root.resolve(part));
        }
        if (dataAreOlderToo) {
            assertThatThrownBy(() -> start(root))
                    .hasMessageContainingAll("Commit log", "metadata are older");
        } else {
            assertRefused("later-", "does not have");
        }
        for (String part : dataAreOlderToo ? List.of("metadata", "data") : List.of("metadata")) {
            var _ = Files.move(root.resolve(part), directory.resolve("old-" + part));
            var _ = Files.move(today.resolve(part), root.resolve(part));
        }
        try (Helenus node = start(root)) {
            assertThat(rows(node, "t")).isEqualTo(ROWS);
            assertThat(rows(node, "later")).isEqualTo(ROWS);
        }
    }

    /// Nothing in it is later than what this node knows, so that only the tables' ids tell it apart.
    @Test
    void writesOfAnotherNodesCommitLogAreKept() throws IOException {
        Path other = directory.resolve("other");
        try (Helenus node = start(other)) {
            makeTable(node, "t");
        }
        var _ = Files.move(root.resolve("commitlog"), directory.resolve("own"));
        var _ = Files.move(other.resolve("commitlog"), root.resolve("commitlog"));
        start(root).close();
        for (Path path : files(root.resolve("commitlog"), ".unknown")) {
            String name = String.valueOf(path.getFileName()).replace(".unknown", ".log");
            Path back = Files.createDirectories(other.resolve("commitlog")).resolve(name);
            var _ = Files.move(path, back);
        }
        try (Helenus node = start(other)) {
            assertThat(rows(node, "t")).isEqualTo(ROWS);
        }
        try (Stream<Path> all = Files.list(root.resolve("commitlog"))) {
            for (Path path : all.toList()) {
                Files.delete(path);
            }
        }
        Files.delete(root.resolve("commitlog"));
        var _ = Files.move(directory.resolve("own"), root.resolve("commitlog"));
        try (Helenus node = start(root)) {
            assertThat(rows(node, "t")).isEqualTo(ROWS);
        }
    }

    private static List<Path> files(Path in, String ending) throws IOException {
        try (Stream<Path> all = Files.list(in)) {
            return all.filter(path -> path.toString().endsWith(ending)).toList();
        }
    }

    @Test
    void aLostCommitLogIsDoneWithoutOnlyWhenThatIsWanted() throws IOException {
        var _ = Files.move(root.resolve("commitlog"), directory.resolve("lost"));
        assertRefused("commitlog_ignore_replay_errors=true");
        try (Helenus node =
                Helenus.embedded()
                        .dataDirectory(root)
                        .set("commitlog_ignore_replay_errors", "true")
                        .start()) {
            assertThat(rows(node, "t")).isEqualTo(ROWS / 2 + 1);
        }
        start(root).close();
    }
}
