package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import io.helenus.engine.util.statements.StatementCounters;
import io.helenus.engine.util.statements.StatementRow;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/// `system_views.statements`: the cost of each role's statements. Every role may read its own rows.
public final class StatementsTable implements VirtualTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view(
                            "statements",
                            "The cost of the statements that this node has coordinated since it started")
                    .partitionKey("role", NativeType.TEXT)
                    .clustering("statement", NativeType.TEXT)
                    .clustering("keyspace_name", NativeType.TEXT)
                    .regular("advice", NativeType.TEXT)
                    .regular("calls", NativeType.BIGINT)
                    .regular("errors", NativeType.BIGINT)
                    .regular("max_micros", NativeType.BIGINT)
                    .regular("p50_micros", NativeType.BIGINT)
                    .regular("p99_micros", NativeType.BIGINT)
                    .regular("rows_read", NativeType.BIGINT)
                    .regular("rows_returned", NativeType.BIGINT)
                    .regular("tombstones_read", NativeType.BIGINT)
                    .regular("total_micros", NativeType.BIGINT)
                    .build();

    private final Supplier<List<StatementRow>> rows;

    public StatementsTable(Supplier<List<StatementRow>> rows) {
        this.rows = rows;
    }

    @Override
    public TableSchema schema() {
        return SCHEMA;
    }

    /// The snapshot waits for a merge.
    @Override
    public boolean waitsForDisk() {
        return true;
    }

    /// The permission for the admin routes also opens the table, so that both show the same.
    @Override
    public void addRows(VirtualRows all) {
        VirtualQuery.Viewer viewer = all.viewer();
        boolean showsAll = viewer.mayReadKeys().test(SCHEMA) || viewer.mayMonitor();
        String own = Objects.requireNonNullElse(viewer.role(), StatementRow.ANONYMOUS);
        for (StatementRow row : rows.get()) {
            if (showsAll || row.role().equals(own)) {
                write(row, all.add());
            }
        }
    }

    private static void write(StatementRow row, VirtualRow out) {
        StatementCounters counters = row.counters();
        String advice = row.advice();
        out.text("role", row.role())
                .text("statement", row.statement())
                .text("keyspace_name", row.keyspace())
                .text("advice", advice.isEmpty() ? null : advice)
                .set("calls", Wire.int64(counters.calls()))
                .set("errors", Wire.int64(counters.errors()))
                .set("max_micros", Wire.int64(counters.maxMicros()))
                .set("p50_micros", Wire.int64(counters.percentileMicros(0.5)))
                .set("p99_micros", Wire.int64(counters.percentileMicros(0.99)))
                .set("rows_read", Wire.int64(counters.rowsRead()))
                .set("rows_returned", Wire.int64(counters.rowsReturned()))
                .set("tombstones_read", Wire.int64(counters.tombstonesRead()))
                .set("total_micros", Wire.int64(counters.totalMicros()));
    }
}
