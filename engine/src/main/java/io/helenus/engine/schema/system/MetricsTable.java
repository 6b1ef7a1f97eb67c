package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.Supplier;

/// `system_views.metrics`: the series of `/metrics`. Any thread.
public final class MetricsTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view("metrics", "The metrics that this node exports to Prometheus")
                    .partitionKey("name", NativeType.TEXT)
                    .clustering("labels", NativeType.TEXT)
                    .regular("type", NativeType.TEXT)
                    .regular("value", NativeType.DOUBLE)
                    .build();

    /// @param labels such as `keyspace=shop,table=items`
    public record Row(String name, String labels, String type, double value) {}

    private MetricsTable() {}

    public static VirtualTable of(Supplier<List<Row>> rows) {
        return ComputedTable.of(SCHEMA, rows, MetricsTable::write).blocking();
    }

    private static void write(Row row, VirtualRow out) {
        out.text("name", row.name())
                .text("labels", row.labels())
                .text("type", row.type())
                .set("value", Wire.float64(row.value()));
    }
}
