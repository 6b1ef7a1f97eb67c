package io.helenus.engine.schema.system;

import io.helenus.engine.schema.IndexSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/// `system."IndexInfo"`: the indexes that are fully built on this node. Its column `table_name` holds keyspace names.
public final class BuiltIndexesTable implements VirtualTable {
    /// Tells what an index has.
    public interface Progress {
        boolean isComplete(TableSchema table, IndexSchema index);
    }

    private final Supplier<Schema> current;
    private final Progress progress;

    public BuiltIndexesTable(Supplier<Schema> current, Progress progress) {
        this.current = current;
        this.progress = progress;
    }

    @Override
    public TableSchema schema() {
        return SystemSchema.definition(SchemaNames.SYSTEM, "IndexInfo");
    }

    @Override
    public void rows(RowConsumer consumer) {
        List<KeyspaceSchema> keyspaces = new ArrayList<>(current.get().keyspaces().values());
        keyspaces.sort(Comparator.comparing(KeyspaceSchema::name, SchemaProjection::byToken));
        TableSchema schema = schema();
        for (KeyspaceSchema keyspace : keyspaces) {
            TreeSet<String> names = new TreeSet<>(SchemaNames.BYTE_ORDER);
            for (TableSchema table : keyspace.tables().values()) {
                for (IndexSchema index : table.indexes().values()) {
                    if (progress.isComplete(table, index)) {
                        names.add(index.name());
                    }
                }
            }
            for (String name : names) {
                consumer.row(
                        new VirtualRow(schema)
                                .text("table_name", keyspace.name())
                                .text("index_name", name)
                                .values());
            }
        }
    }
}
