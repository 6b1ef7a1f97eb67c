package io.helenus.engine.schema.system;

import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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

    /// Estimates tables on one ring. One thread at a time.
    public interface Estimates {
        List<Row> of(KeyspaceSchema keyspace, TableSchema table);
    }

    private EstimateTables() {}

    /// @param estimates is called once for each read
    public static List<VirtualTable> tables(
            Supplier<Schema> schema, Supplier<Estimates> estimates) {
        return List.of(
                table(
                        "size_estimates",
                        schema,
                        estimates,
                        (row, rows) -> {
                            if (row.type == RangeType.LOCAL_PRIMARY) {
                                write(row, rows.add());
                            }
                        }),
                table(
                        "table_estimates",
                        schema,
                        estimates,
                        (row, rows) -> write(row, rows.add().text("range_type", row.type.text))));
    }

    /// Blocking, because one table can have thousands of SSTables.
    private static VirtualTable table(
            String name,
            Supplier<Schema> schema,
            Supplier<Estimates> source,
            BiConsumer<Row, VirtualRows> writer) {
        Consumer<VirtualRows> all =
                keyspaces -> {
                    Estimates estimates = source.get();
                    keyspaces.groups(
                            schema.get().keyspaces(),
                            it -> !SchemaNames.isLocalSystem(it.name()) && !it.isVirtual(),
                            (keyspace, tables) ->
                                    tables.groups(
                                            keyspace.tables(),
                                            (table, rows) ->
                                                    estimates
                                                            .of(keyspace, table)
                                                            .forEach(row ->
                                                                    writer.accept(row, rows))));
                };
        return ComputedTable.of(SystemSchema.systemTable(name), all).blocking();
    }

    private static void write(Row row, VirtualRow out) {
        out.text("keyspace_name", row.keyspace)
                .text("table_name", row.table)
                .text("range_start", row.start())
                .text("range_end", row.end())
                .set("mean_partition_size", Wire.int64(row.meanBytes))
                .set("partitions_count", Wire.int64(row.partitions));
    }
}
