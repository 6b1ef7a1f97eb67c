package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.Supplier;

/// `system_views.sai_sstable_indexes`: the per-SSTable parts of storage-attached indexes.
public final class IndexFilesTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view("sai_sstable_indexes", "SSTable index metadata")
                    .partitionKey("keyspace_name", NativeType.TEXT)
                    .clustering("index_name", NativeType.TEXT)
                    .clustering("sstable_name", NativeType.TEXT)
                    .regular("cell_count", NativeType.BIGINT)
                    .regular("column_name", NativeType.TEXT)
                    .regular("end_token", NativeType.TEXT)
                    .regular("format_version", NativeType.TEXT)
                    .regular("max_row_id", NativeType.BIGINT)
                    .regular("min_row_id", NativeType.BIGINT)
                    .regular("per_column_disk_size", NativeType.BIGINT)
                    .regular("per_table_disk_size", NativeType.BIGINT)
                    .regular("start_token", NativeType.TEXT)
                    .regular("table_name", NativeType.TEXT)
                    .build();

    /// A part. What the indexes of an SSTable would share takes nothing here.
    ///
    /// @param file path of the SSTable
    /// @param entries of the index
    /// @param rows of the SSTable
    /// @param bytes of the part
    public record Row(
            String keyspace,
            String index,
            String table,
            String column,
            String file,
            long entries,
            long rows,
            long bytes,
            long firstToken,
            long lastToken) {}

    private IndexFilesTable() {}

    public static VirtualTable of(Supplier<List<Row>> files) {
        return ComputedTable.of(SCHEMA, files, IndexFilesTable::write);
    }

    private static void write(Row row, VirtualRow out) {
        out.text("keyspace_name", row.keyspace())
                .text("index_name", row.index())
                .text("sstable_name", row.file())
                .set("cell_count", Wire.int64(row.entries()))
                .text("column_name", row.column())
                .text("end_token", String.valueOf(row.lastToken()))
                .text("format_version", "aa")
                .set("max_row_id", Wire.int64(Math.max(0, row.rows() - 1)))
                .set("min_row_id", Wire.int64(0))
                .set("per_column_disk_size", Wire.int64(row.bytes()))
                .set("per_table_disk_size", Wire.int64(0))
                .text("start_token", String.valueOf(row.firstToken()))
                .text("table_name", row.table());
    }
}
