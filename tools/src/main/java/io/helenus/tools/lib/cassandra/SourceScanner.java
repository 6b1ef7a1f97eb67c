package io.helenus.tools.lib.cassandra;

import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.SchemaStatement.CreateTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the tables in files, snapshots and data directories, and decides which table each goes into. It leaves out system
/// keyspaces, and data that the cluster derives itself: indexes and materialized views. One use.
public final class SourceScanner {
    private static final List<String> SCYLLA_INTERNAL_SUFFIXES =
            List.of("_scylla_cdc_log", "$paxos");

    /// The snapshots that `auto_snapshot` takes of data that the user has deleted.
    private static final List<String> DELETED_DATA_PREFIXES =
            List.of("truncated-", "dropped-", "pre-drop-");

    private final Selection selection;
    private final Set<String> notices = new LinkedHashSet<>();
    private final Map<TableName, SourceTable> byTarget = new LinkedHashMap<>();
    private final Map<TableName, SourceTable> bySourceName = new HashMap<>();
    private final Map<TableName, TableName> sourceNameByTarget = new HashMap<>();
    private final List<Found> views = new ArrayList<>();

    /// What the user has chosen.
    ///
    /// @param snapshot the tag to load; null for the live SSTables or, if there are none, the only snapshot
    /// @param keyspace replaces the keyspace of every table
    /// @param table the target of a source that has one table; in a source with several, it selects one
    /// @param namesFromPath whether the path names the table even if a `schema.cql` does
    public record Selection(
            @Nullable String snapshot,
            @Nullable String keyspace,
            @Nullable TableName table,
            boolean namesFromPath) {}

    private record Found(TableDirectory directory, TableName name, @Nullable SchemaFile schema) {}

    private SourceScanner(Selection selection) {
        this.selection = selection;
    }

    /// Whether a file or a directory tree has a component of a Cassandra SSTable.
    public static boolean hasSSTables(Path source) throws IOException {
        return TableDirectory.list(source).stream().anyMatch(each -> !each.dataFiles().isEmpty());
    }

    /// @param log receives a line for everything that is left out
    /// @throws CassandraFileException if it is not clear what to load
    public static List<SourceTable> scan(
            List<Path> sources, Selection selection, Consumer<String> log) throws IOException {
        SourceScanner scanner = new SourceScanner(selection);
        for (Path source : sources) {
            scanner.scan(source);
        }
        scanner.attachViews();
        scanner.notices.forEach(log);
        return List.copyOf(scanner.byTarget.values());
    }

    private void scan(Path source) throws IOException {
        List<TableDirectory> all = new ArrayList<>(TableDirectory.list(source));
        all.removeIf(this::isInternal);
        List<Found> tables = new ArrayList<>();
        for (TableDirectory directory : selectSnapshot(source, all)) {
            Path file = schemaFile(directory, all);
            SchemaFile schema =
                    file == null ? null : SchemaFile.read(file, directory.tableName().table());
            Found found = new Found(directory, nameOf(directory, schema), schema);
            if (schema != null && schema.isDerived()) {
                views.add(found);
            } else if (!directory.dataFiles().isEmpty()
                    || schema != null && schema.table() != null) {
                tables.add(found);
            }
        }
        selectTable(source, tables);
        requireOneIdPerTable(tables);
        for (Found found : tables) {
            add(found);
        }
        if (all.isEmpty() && Files.isDirectory(source)) {
            notices.add("Skipping %s, which has no SSTables of user tables".formatted(source));
        }
    }

    private boolean isInternal(TableDirectory directory) {
        TableName name = directory.tableName();
        if (!directory.hasTableId()) {
            return false;
        }
        if (SystemKeyspaces.contains(name.keyspace())) {
            notices.add("Skipping the system keyspace " + name.keyspace());
            return true;
        }
        boolean isInternal = SCYLLA_INTERNAL_SUFFIXES.stream().anyMatch(name.table()::endsWith);
        if (isInternal) {
            notices.add("Skipping %s, an internal table of ScyllaDB".formatted(name));
        }
        return isInternal;
    }

    /// A snapshot is never mixed with other data: it may hold rows that have been deleted since.
    private List<TableDirectory> selectSnapshot(Path source, List<TableDirectory> all)
            throws CassandraFileException {
        Set<String> tags =
                all.stream()
                        .map(TableDirectory::snapshot)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toCollection(TreeSet::new));
        boolean hasLive =
                all.stream()
                        .anyMatch(each -> each.snapshot() == null && !each.dataFiles().isEmpty());
        String tag = selection.snapshot();
        if (tag != null && !tags.contains(tag) && !all.isEmpty()) {
            throw new CassandraFileException(
                    source, "there is no snapshot '%s'; the snapshots are %s".formatted(tag, tags));
        }
        if (tag == null && !tags.isEmpty()) {
            if (hasLive) {
                notices.add(
                        "Loading the live SSTables; to load a snapshot instead, use --snapshot");
            } else if (tags.size() == 1) {
                tag = implicitSnapshot(source, tags.iterator().next());
            } else {
                throw new CassandraFileException(
                        source, "choose one of the snapshots %s with --snapshot".formatted(tags));
            }
        }
        String chosen = tag;
        return all.stream().filter(each -> Objects.equals(each.snapshot(), chosen)).toList();
    }

    /// Decides about the only snapshot of a source without live SSTables. A truncated table looks just like that.
    ///
    /// @return null to load nothing
    private @Nullable String implicitSnapshot(Path source, String tag) {
        for (Path name : source.toAbsolutePath().normalize()) {
            if (name.toString().equals(tag)) {
                return tag;
            }
        }
        if (DELETED_DATA_PREFIXES.stream().anyMatch(tag::startsWith)) {
            notices.add(
                    "Skipping the snapshot '%s' of a truncated or dropped table; to load it, use --snapshot"
                            .formatted(tag));
            return null;
        }
        notices.add("Loading the snapshot '%s', because there are no live SSTables".formatted(tag));
        return tag;
    }

    /// Live SSTables have no schema file, and take that of their table's newest snapshot.
    private static @Nullable Path schemaFile(TableDirectory directory, List<TableDirectory> all)
            throws IOException {
        if (Files.isRegularFile(directory.schemaFile())) {
            return directory.schemaFile();
        }
        Path newest = null;
        for (TableDirectory other : all) {
            Path file = other.schemaFile();
            if (directory.snapshot() == null
                    && other.tablePath().equals(directory.tablePath())
                    && Files.isRegularFile(file)
                    && (newest == null || isNewer(file, newest))) {
                newest = file;
            }
        }
        return newest;
    }

    private static boolean isNewer(Path file, Path other) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(other)) > 0;
    }

    private TableName nameOf(TableDirectory directory, @Nullable SchemaFile schema) {
        TableName inPath = directory.tableName();
        CreateTable create = schema == null ? null : schema.table();
        if (create == null || directory.hasTableId() || selection.namesFromPath()) {
            return inPath;
        }
        Identifier keyspace = create.name().keyspace();
        return new TableName(
                keyspace == null ? inPath.keyspace() : keyspace.text(),
                create.name().name().text());
    }

    private void selectTable(Path source, List<Found> tables) throws CassandraFileException {
        TableName wanted = selection.table();
        if (wanted == null || tables.stream().map(Found::name).distinct().count() <= 1) {
            return;
        }
        tables.removeIf(found -> !found.name().equals(wanted));
        if (tables.isEmpty()) {
            throw new CassandraFileException(
                    source,
                    "it has several tables, and none is %s. To load a table under another name, give its directory"
                            .formatted(wanted));
        }
    }

    /// A table that was dropped and created again can leave its old directory behind.
    private static void requireOneIdPerTable(List<Found> tables) throws CassandraFileException {
        Map<Path, Path> seen = new HashMap<>();
        for (Found found : tables) {
            TableDirectory directory = found.directory();
            Path path = directory.tablePath();
            Path other =
                    seen.putIfAbsent(
                            directory.keyspacePath().resolve(directory.tableName().table()), path);
            if (other != null && !other.equals(path)) {
                throw new CassandraFileException(
                        path,
                        "%s has the same table name, so one of them is from a dropped table. Give the directories to load one by one"
                                .formatted(other));
            }
        }
    }

    private void add(Found found) throws CassandraFileException {
        TableName name = Objects.requireNonNullElse(selection.table(), found.name());
        TableName target =
                new TableName(
                        Objects.requireNonNullElse(selection.keyspace(), name.keyspace()),
                        name.table());
        requireOneSourceTable(found, target);
        SourceTable table = byTarget.computeIfAbsent(target, SourceTable::new);
        bySourceName.put(found.name(), table);
        table.dataFiles.addAll(found.directory().dataFiles());
        SchemaFile schema = found.schema();
        if (schema != null && schema.table() != null) {
            table.schemas.add(schema);
        }
    }

    /// `--keyspace` and `--table` must not merge different tables. A directory that the user has named, such as
    /// `backup/node1`, does not say which table it has.
    private void requireOneSourceTable(Found found, TableName target)
            throws CassandraFileException {
        if (!found.directory().hasTableId()) {
            return;
        }
        TableName other = sourceNameByTarget.putIfAbsent(target, found.name());
        if (other != null && !other.equals(found.name())) {
            throw new CassandraFileException(
                    found.directory().path(),
                    "both %s and %s would be loaded into %s. To merge them, load them one after the other"
                            .formatted(other, found.name(), target));
        }
    }

    private void attachViews() {
        for (Found view : views) {
            SchemaFile schema = Objects.requireNonNull(view.schema());
            notices.add(derivedNotice(view.name()));
            for (SchemaFile.Statement statement : schema.statements()) {
                String baseTable = statement.baseTable();
                if (statement.parsed() == null) {
                    notices.add(
                            "Leaving out the index or view in %s (unknown syntax)"
                                    .formatted(schema.path()));
                } else if (baseTable != null) {
                    SourceTable base =
                            bySourceName.get(new TableName(view.name().keyspace(), baseTable));
                    if (base != null) {
                        base.views.add(schema);
                    }
                }
            }
        }
    }

    /// The line that reports the files of a view as skipped.
    public static String derivedNotice(TableName view) {
        return "Skipping the SSTables of %s: views and indexes are built from their base tables"
                .formatted(view);
    }
}
