package io.helenus.test.bulk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// A data directory with one snapshot that Cassandra 5.0.6 wrote from `cassandra-sstables/statements.cql`.
public record GoldenSSTables(Path root) {
    /// @param format `nb`, `oa` or `da`. `pa` is a snapshot of Cassandra 6.0-alpha2: a table with a trained compression
    ///     dictionary, and a compacted random table whose results are in the archive's `expected.txt`
    public static GoldenSSTables unpack(String format, Path parent) throws IOException {
        Path root = parent.resolve(format);
        try (ZipInputStream zip = new ZipInputStream(resource(format + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = root.resolve(entry.getName());
                Files.createDirectories(file.resolveSibling(""));
                Files.copy(zip, file);
            }
        }
        return new GoldenSSTables(root);
    }

    /// The queries of the statements, and Cassandra's results.
    public static List<String> expected() throws IOException {
        try (InputStream in = resource("expected.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(
                GoldenSSTables.class.getResourceAsStream("/cassandra-sstables/" + name), name);
    }

    /// The snapshot directory of a table.
    public Path table(String name) throws IOException {
        try (Stream<Path> tables = Files.list(root.resolve("golden"))) {
            return tables.filter(path -> String.valueOf(path.getFileName()).startsWith(name + "-"))
                    .findFirst()
                    .orElseThrow()
                    .resolve("snapshots/golden");
        }
    }

    /// The files at any depth of a directory whose names end with a suffix, sorted.
    public static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
