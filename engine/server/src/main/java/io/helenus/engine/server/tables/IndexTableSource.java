package io.helenus.engine.server.tables;

import io.helenus.engine.schema.IndexSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.BuiltIndexesTable;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.VirtualRows;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.index.TableIndexes;
import io.helenus.engine.storage.index.format.ColumnIndex;
import io.helenus.engine.types.value.TimeUuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Supplies the rows of the virtual tables that describe secondary indexes. Any thread.
public final class IndexTableSource {
    private static final int TIME_VERSION = 1; // of UUIDs

    private final Supplier<Schema> schema;
    private final StorageEngine storage;

    public IndexTableSource(Supplier<Schema> schema, StorageEngine storage) {
        this.schema = schema;
        this.storage = storage;
    }

    public List<VirtualTable> virtualTables() {
        return List.of(
                BuiltIndexesTable.of(schema, this::isBuilt),
                ComputedTable.of(AttachedIndexesTable.SCHEMA, this::addIndexes),
                ComputedTable.of(IndexFilesTable.SCHEMA, this::addFiles).blocking());
    }

    /// Builds under way, as `sstable_tasks` shows them. Each has the id of its table, if that is one of a time.
    public List<CompactionTables.TaskRow> tasks() {
        List<CompactionTables.TaskRow> tasks = new ArrayList<>();
        for (KeyspaceSchema keyspace : schema.get().keyspaces().values()) {
            for (TableSchema table : keyspace.tables().values()) {
                TableStore store = table.indexes().isEmpty() ? null : storage.table(table.id());
                TableIndexes.Progress progress = store == null ? null : store.indexes().progress();
                if (store != null && progress != null) {
                    tasks.add(
                            new CompactionTables.TaskRow(
                                    keyspace.name(),
                                    table.name(),
                                    taskId(table.id()),
                                    (double) progress.done() / progress.total(),
                                    "secondary index build",
                                    progress.done(),
                                    progress.files(),
                                    store.directory().toString(),
                                    progress.total()));
                }
            }
        }
        return tasks;
    }

    /// A table may have been created with an id that is none of a time.
    private static UUID taskId(UUID table) {
        return table.version() == TIME_VERSION
                ? table
                : new UUID(TimeUuid.mostSignificant(0), table.getLeastSignificantBits());
    }

    private void addFiles(VirtualRows all) {
        forEachAttached(
                all,
                (table, index, rows) -> {
                    TableStore store = storage.table(table.id());
                    if (store != null) {
                        IndexFilesTable.write(table, index, store, rows);
                    }
                });
    }

    private boolean isBuilt(TableSchema table, IndexSchema index) {
        TableStore store = storage.table(table.id());
        return store != null && store.indexes().isComplete(index.id());
    }

    private void addIndexes(VirtualRows all) {
        forEachAttached(
                all,
                (table, index, rows) -> {
                    IndexSchema definition = table.indexes().get(index.name());
                    if (definition != null) {
                        AttachedIndexesTable.write(
                                table, index, isBuilt(table, definition), rows.add());
                    }
                });
    }

    private interface IndexRows {
        void add(TableSchema table, ColumnIndex index, VirtualRows rows);
    }

    /// For tables whose key begins with the keyspace and the index.
    private void forEachAttached(VirtualRows all, IndexRows source) {
        all.groups(
                schema.get().keyspaces(),
                (keyspace, indexes) -> {
                    Map<String, Consumer<VirtualRows>> byName = new HashMap<>();
                    for (TableSchema table : keyspace.tables().values()) {
                        for (ColumnIndex index : ColumnIndex.of(table)) {
                            if (index.isStorageAttached()) {
                                byName.put(index.name(), rows -> source.add(table, index, rows));
                            }
                        }
                    }
                    indexes.groups(byName, Consumer::accept);
                });
    }
}
