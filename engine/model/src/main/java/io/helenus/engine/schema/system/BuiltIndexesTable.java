package io.helenus.engine.schema.system;

import io.helenus.engine.schema.IndexSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import java.util.function.Supplier;

/// `system."IndexInfo"`: the indexes that are fully built on this node. Its column `table_name` holds keyspace names.
public final class BuiltIndexesTable {
    /// Reports whether an index is built.
    public interface Progress {
        boolean isComplete(TableSchema table, IndexSchema index);
    }

    private BuiltIndexesTable() {}

    public static VirtualTable of(Supplier<Schema> current, Progress progress) {
        return ComputedTable.of(
                SystemSchema.systemTable("IndexInfo"),
                rows ->
                        rows.groups(
                                current.get().keyspaces(),
                                (keyspace, group) -> addRows(keyspace, progress, group)));
    }

    private static void addRows(KeyspaceSchema keyspace, Progress progress, VirtualRows rows) {
        for (TableSchema table : keyspace.tables().values()) {
            for (IndexSchema index : table.indexes().values()) {
                if (progress.isComplete(table, index)) {
                    rows.add().text("table_name", keyspace.name()).text("index_name", index.name());
                }
            }
        }
    }
}
