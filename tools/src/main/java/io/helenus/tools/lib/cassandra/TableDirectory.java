package io.helenus.tools.lib.cassandra;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A directory with SSTables or a `schema.cql`, and what its path says about them.
///
/// | path                                  | content                                                    |
/// |---------------------------------------|------------------------------------------------------------|
/// | `KEYSPACE/TABLE-ID`, `KEYSPACE/TABLE` | the live SSTables                                          |
/// | `KEYSPACE/table/TABLE/ID`             | a backup of Scylla Manager                                 |
/// | `…/snapshots/TAG`                     | a snapshot                                                 |
/// | `…/.INDEX`                            | a secondary index; never listed                            |
/// | `…/staging`                           | live SSTables of ScyllaDB that wait for view updates       |
/// | `…/backups`, `…/upload`, …            | not part of the table; listed only if it is the source     |
///
/// @param path absolute
record TableDirectory(Path path, SortedSet<Path> dataFiles) {
    private static final Pattern WITH_ID = Pattern.compile("(.+)-[0-9a-f]{32}");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");
    private static final Set<String> NOT_LIVE = Set.of("backups", "upload", "quarantine");

    /// Lists the directories at and below a source. A source that is a file stands for its SSTable, if it has one.
    static List<TableDirectory> list(Path source) throws IOException {
        Path root = source.toAbsolutePath().normalize();
        Map<Path, TableDirectory> found = new TreeMap<>();
        SimpleFileVisitor<Path> visitor =
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path path, BasicFileAttributes ignored) {
                        boolean isExcluded =
                                name(path).startsWith(".")
                                        || NOT_LIVE.contains(name(path)) && hasId(parent(path));
                        return isExcluded && !path.equals(root)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes ignored) {
                        Path data = CassandraSSTable.dataFileOf(file);
                        if (data != null || name(file).equals(SchemaFile.NAME)) {
                            TableDirectory directory =
                                    found.computeIfAbsent(
                                            parent(file),
                                            path -> new TableDirectory(path, new TreeSet<>()));
                            if (data != null) {
                                directory.dataFiles().add(data);
                            }
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure)
                            throws IOException {
                        if (name(file).equals("lost+found")) {
                            return FileVisitResult.CONTINUE; // only root can read it
                        }
                        throw failure;
                    }
                };
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        return List.copyOf(found.values());
    }

    private static String name(Path path) {
        return Objects.toString(path.getFileName(), "");
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    private static boolean hasId(Path path) {
        return WITH_ID.matcher(name(path)).matches();
    }

    /// The tag of the snapshot that this is; null if it is none.
    @Nullable String snapshot() {
        return name(parent(path)).equals("snapshots") && !hasId(path) ? name(path) : null;
    }

    /// The directory of the table's live SSTables.
    Path tablePath() {
        if (snapshot() != null) {
            return parent(parent(path));
        }
        return hasId(parent(path)) && !hasId(path) ? parent(path) : path;
    }

    private boolean isManagerBackup() {
        return ID.matcher(name(path)).matches() && name(parent(parent(path))).equals("table");
    }

    Path keyspacePath() {
        return parent(isManagerBackup() ? parent(parent(path)) : tablePath());
    }

    /// Whether Cassandra has named the table's directory, so that [#tableName] can be trusted.
    boolean hasTableId() {
        return hasId(tablePath()) || isManagerBackup();
    }

    TableName tableName() {
        if (isManagerBackup()) {
            return new TableName(name(keyspacePath()), name(parent(path)));
        }
        Matcher withId = WITH_ID.matcher(name(tablePath()));
        return new TableName(
                name(keyspacePath()), withId.matches() ? withId.group(1) : name(tablePath()));
    }

    Path schemaFile() {
        return path.resolve(SchemaFile.NAME);
    }
}
