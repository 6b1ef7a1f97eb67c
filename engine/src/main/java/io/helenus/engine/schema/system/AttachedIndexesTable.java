package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.Supplier;

/// `system_views.sai_column_indexes`: the storage-attached indexes, and whether they are built.
public final class AttachedIndexesTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view("sai_column_indexes", "Storage-attached column index metadata")
                    .partitionKey("keyspace_name", NativeType.TEXT)
                    .clustering("index_name", NativeType.TEXT)
                    .regular("analyzer", NativeType.TEXT)
                    .regular("column_name", NativeType.TEXT)
                    .regular("is_building", NativeType.BOOLEAN)
                    .regular("is_queryable", NativeType.BOOLEAN)
                    .regular("is_string", NativeType.BOOLEAN)
                    .regular("table_name", NativeType.TEXT)
                    .build();

    /// An index.
    ///
    /// @param analyzer what it takes for the same text, in Cassandra's words
    /// @param isString whether it only finds equal values
    public record Row(
            String keyspace,
            String index,
            String table,
            String column,
            String analyzer,
            boolean isString,
            boolean isBuilt) {}

    private AttachedIndexesTable() {}

    public static VirtualTable of(Supplier<List<Row>> indexes) {
        return ComputedTable.of(SCHEMA, indexes, AttachedIndexesTable::write);
    }

    private static void write(Row row, VirtualRow out) {
        out.text("keyspace_name", row.keyspace())
                .text("index_name", row.index())
                .text("analyzer", row.analyzer())
                .text("column_name", row.column())
                .set("is_building", Wire.bool(!row.isBuilt()))
                .set("is_queryable", Wire.bool(row.isBuilt()))
                .set("is_string", Wire.bool(row.isString()))
                .text("table_name", row.table());
    }
}
