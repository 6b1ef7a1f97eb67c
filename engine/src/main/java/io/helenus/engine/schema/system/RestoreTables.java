package io.helenus.engine.schema.system;

import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system_views.restorable_windows` and `restores`: what `RESTORE TABLE` can restore, and the progress of restores.
public final class RestoreTables {
    private static final TableSchema WINDOWS =
            SystemSchema.view(
                            "restorable_windows",
                            "The periods to which RESTORE TABLE can restore each table")
                    .partitionKey("keyspace_name", NativeType.TEXT)
                    .clustering("table_name", NativeType.TEXT)
                    .clustering("earliest", NativeType.TIMESTAMP)
                    .clustering("table_id", NativeType.UUID)
                    .clustering("cluster_id", NativeType.UUID)
                    .regular("dropped_at", NativeType.TIMESTAMP)
                    .regular("gap_cause", NativeType.TEXT)
                    .regular("latest", NativeType.TIMESTAMP)
                    .build();
    private static final TableSchema RESTORES =
            SystemSchema.view("restores", "The tables that RESTORE TABLE has created")
                    .partitionKey("keyspace_name", NativeType.TEXT)
                    .clustering("table_name", NativeType.TEXT)
                    .regular("bytes_restored", NativeType.BIGINT)
                    .regular("bytes_total", NativeType.BIGINT)
                    .regular("coordinator", NativeType.UUID)
                    .regular("message", NativeType.TEXT)
                    .regular("restore_timestamp", NativeType.TIMESTAMP)
                    .regular("source_table", NativeType.TEXT)
                    .regular("started_at", NativeType.TIMESTAMP)
                    .regular("status", NativeType.TEXT)
                    .build();

    /// A row of `restorable_windows`.
    ///
    /// @param gapCause why the moments after `latest` cannot be restored; null unless a gap follows
    public record Window(
            String keyspace,
            String table,
            Instant earliest,
            UUID tableId,
            UUID clusterId,
            Instant latest,
            @Nullable Instant droppedAt,
            @Nullable String gapCause) {}

    /// A row of `restores`.
    public record Restore(String keyspace, String table, TableRestore state) {}

    private RestoreTables() {}

    public static List<TableSchema> definitions() {
        return List.of(WINDOWS, RESTORES);
    }

    /// @param windows may block
    public static List<VirtualTable> tables(
            Supplier<List<Window>> windows, Supplier<List<Restore>> restores) {
        return List.of(new WindowsTable(windows), new RestoresTable(restores));
    }

    private static byte @Nullable [] timestamp(@Nullable Instant time) {
        return time == null ? null : Wire.int64(time.toEpochMilli());
    }

    private static final class WindowsTable extends ListedTable<Window> {
        WindowsTable(Supplier<List<Window>> rows) {
            super(
                    WINDOWS,
                    rows,
                    Comparator.comparing(
                                    (Window row) -> Wire.text(row.keyspace()),
                                    SchemaProjection::byToken)
                            .thenComparing(Window::table, SchemaNames.BYTE_ORDER)
                            .thenComparing(Window::earliest)
                            .thenComparing(
                                    row -> Wire.uuid(row.tableId()), NativeType.UUID::compare)
                            .thenComparing(
                                    row -> Wire.uuid(row.clusterId()), NativeType.UUID::compare));
        }

        @Override
        public boolean waitsForDisk() {
            return true;
        }

        @Override
        VirtualRow write(Window row, VirtualRow out) {
            String cause = row.gapCause();
            return out.text("keyspace_name", row.keyspace())
                    .text("table_name", row.table())
                    .set("earliest", timestamp(row.earliest()))
                    .set("table_id", Wire.uuid(row.tableId()))
                    .set("cluster_id", Wire.uuid(row.clusterId()))
                    .set("dropped_at", timestamp(row.droppedAt()))
                    .set("gap_cause", cause == null ? null : Wire.text(cause))
                    .set("latest", timestamp(row.latest()));
        }
    }

    private static final class RestoresTable extends ListedTable<Restore> {
        RestoresTable(Supplier<List<Restore>> rows) {
            super(
                    RESTORES,
                    rows,
                    Comparator.comparing(
                                    (Restore row) -> Wire.text(row.keyspace()),
                                    SchemaProjection::byToken)
                            .thenComparing(Restore::table, SchemaNames.BYTE_ORDER));
        }

        @Override
        VirtualRow write(Restore row, VirtualRow out) {
            TableRestore state = row.state();
            return out.text("keyspace_name", row.keyspace())
                    .text("table_name", row.table())
                    .set("bytes_restored", Wire.int64(state.checkpoint().bytes()))
                    .set("bytes_total", Wire.int64(state.checkpoint().totalBytes()))
                    .set("coordinator", Wire.uuid(state.coordinator()))
                    .text("message", state.message())
                    .set("restore_timestamp", timestamp(state.source().moment()))
                    .text("source_table", state.source().name())
                    .set("started_at", timestamp(state.startedAt()))
                    .text("status", state.status().name().toLowerCase(Locale.ROOT));
        }
    }
}
