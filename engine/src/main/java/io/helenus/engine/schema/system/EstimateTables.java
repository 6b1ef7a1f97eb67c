package io.helenus.engine.schema.system;

import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.value.Wire;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// `system.size_estimates` and `system.table_estimates`: the estimated size of each table in the node's primary ranges.
/// Programs that scan whole tables use them to split their work.
public final class EstimateTables {
    /// What ranges are counted by.
    public enum RangeType {
        /// The ring of all nodes, as the keyspace is replicated on it.
        PRIMARY("primary"),
        /// That of the node's data centre alone.
        LOCAL_PRIMARY("local_primary");

        private final String text;

        RangeType(String text) {
            this.text = text;
        }
    }

    /// Part of a table.
    ///
    /// @param afterToken the range begins behind it
    /// @param lastToken of the range
    /// @param meanBytes of its partitions
    public record Row(
            String keyspace,
            String table,
            RangeType type,
            long afterToken,
            long lastToken,
            long meanBytes,
            long partitions) {
        private String start() {
            return Long.toString(afterToken);
        }

        /// The end of the ring is called as its begin.
        private String end() {
            return Long.toString(lastToken == Long.MAX_VALUE ? Long.MIN_VALUE : lastToken);
        }
    }

    private static final Comparator<Row> ORDER =
            Comparator.comparing(Row::keyspace, SchemaProjection::byToken)
                    .thenComparing(Row::table)
                    .thenComparing(row -> row.type.text)
                    .thenComparing(Row::start)
                    .thenComparing(Row::end);

    private EstimateTables() {}

    public static List<VirtualTable> tables(Supplier<List<Row>> rows) {
        return List.of(
                new Estimates(
                        SystemSchema.definition(SchemaNames.SYSTEM, "size_estimates"), false, rows),
                new Estimates(
                        SystemSchema.definition(SchemaNames.SYSTEM, "table_estimates"),
                        true,
                        rows));
    }

    /// @param hasTypes whether it has ranges of all types, with a column that says which
    private record Estimates(TableSchema schema, boolean hasTypes, Supplier<List<Row>> rows)
            implements VirtualTable {
        @Override
        public void rows(RowConsumer consumer) {
            List<Row> sorted = new ArrayList<>(rows.get());
            sorted.sort(ORDER);
            for (Row row : sorted) {
                if (!hasTypes && row.type != RangeType.LOCAL_PRIMARY) {
                    continue;
                }
                VirtualRow out =
                        new VirtualRow(schema)
                                .text("keyspace_name", row.keyspace)
                                .text("table_name", row.table)
                                .text("range_start", row.start())
                                .text("range_end", row.end())
                                .set("mean_partition_size", Wire.int64(row.meanBytes))
                                .set("partitions_count", Wire.int64(row.partitions));
                if (hasTypes) {
                    out.text("range_type", row.type.text);
                }
                consumer.row(out.values());
            }
        }
    }
}
