package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system_views.snapshots`: what `nodetool listsnapshots` shows, read from disk for each query.
public final class SnapshotsTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view("snapshots", "available snapshots")
                    .partitionKey("name", NativeType.TEXT)
                    .clustering("keyspace_name", NativeType.TEXT)
                    .clustering("table_name", NativeType.TEXT)
                    .regular("created_at", NativeType.TIMESTAMP)
                    .regular("ephemeral", NativeType.BOOLEAN)
                    .regular("expires_at", NativeType.TIMESTAMP)
                    .regular("size_on_disk", NativeType.BIGINT)
                    .regular("true_size", NativeType.BIGINT)
                    .build();

    /// A snapshot of one table.
    ///
    /// @param createdMillis since 1970; null if it is not known
    /// @param expiresMillis null for never
    public record Row(
            String name,
            String keyspace,
            String table,
            @Nullable Long createdMillis,
            @Nullable Long expiresMillis,
            boolean ephemeral,
            long bytes,
            long ownBytes) {}

    private SnapshotsTable() {}

    /// @param snapshots does I/O
    public static VirtualTable of(Supplier<List<Row>> snapshots) {
        return ComputedTable.of(SCHEMA, snapshots, SnapshotsTable::write).blocking();
    }

    private static void write(Row row, VirtualRow out) {
        out.text("name", row.name())
                .text("keyspace_name", row.keyspace())
                .text("table_name", row.table())
                .set("created_at", millis(row.createdMillis()))
                .set("ephemeral", Wire.bool(row.ephemeral()))
                .set("expires_at", millis(row.expiresMillis()))
                .set("size_on_disk", Wire.int64(row.bytes()))
                .set("true_size", Wire.int64(row.ownBytes()));
    }

    private static byte @Nullable [] millis(@Nullable Long value) {
        return value == null ? null : Wire.int64(value);
    }
}
