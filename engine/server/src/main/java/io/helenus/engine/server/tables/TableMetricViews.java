package io.helenus.engine.server.tables;

import static io.helenus.engine.types.NativeType.BIGINT;
import static io.helenus.engine.types.NativeType.DOUBLE;
import static io.helenus.engine.types.NativeType.TEXT;

import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.schema.system.VirtualRow;
import io.helenus.engine.schema.system.VirtualRows;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.types.value.Wire;
import io.helenus.engine.util.metrics.Distribution;
import io.helenus.engine.util.metrics.Measure;
import io.helenus.engine.util.metrics.NodeMetrics;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The tables of `system_views` that have a row for each stored table: its request metrics and its size. Names and
/// columns are Cassandra's.
public final class TableMetricViews {
    private static final double MICROS_PER_MILLI = 1_000;
    private static final int MIB_SHIFT = 20;

    private TableMetricViews() {}

    /// Writes the values of a stored table.
    @FunctionalInterface
    private interface Columns {
        void write(TableStore store, NodeMetrics metrics, VirtualRow out);
    }

    private record View(TableSchema schema, Columns columns) {}

    private static List<View> views() {
        return List.of(
                latency("local_read", Measure.LOCAL_READ),
                latency("local_scan", Measure.LOCAL_SCAN),
                latency("local_write", Measure.LOCAL_WRITE),
                latency("coordinator_read", Measure.COORDINATOR_READ),
                latency("coordinator_scan", Measure.COORDINATOR_SCAN),
                latency("coordinator_write", Measure.COORDINATOR_WRITE),
                perRead("rows", Measure.ROWS_PER_READ),
                perRead("tombstones", Measure.TOMBSTONES_PER_READ),
                size("disk_usage", files -> files.mapToLong(SSTable::localBytes).sum()),
                size("max_partition_size", TableMetricViews::largestPartition),
                size(
                        "max_sstable_size",
                        files -> files.mapToLong(file -> file.file().bytes()).max().orElse(0)));
    }

    public static List<TableSchema> definitions() {
        return views().stream().map(View::schema).toList();
    }

    public static List<VirtualTable> tables(
            Supplier<Schema> schema, StorageEngine storage, NodeMetrics metrics) {
        return views().stream().map(view -> table(view, schema, storage, metrics)).toList();
    }

    /// Blocking, because thousands of tables take too long for an event loop.
    private static VirtualTable table(
            View view, Supplier<Schema> schema, StorageEngine storage, NodeMetrics metrics) {
        return ComputedTable.of(
                        view.schema,
                        rows -> {
                            for (TableStore store : candidates(rows, schema.get(), storage)) {
                                VirtualRow out =
                                        rows.add()
                                                .text("keyspace_name", store.name().keyspace())
                                                .text("table_name", store.name().table());
                                view.columns.write(store, metrics, out);
                            }
                        })
                .blocking();
    }

    /// The tables that a read may select. The schema does not find change logs by name.
    private static Collection<TableStore> candidates(
            VirtualRows rows, Schema schema, StorageEngine storage) {
        Set<String> keyspaces = rows.names("keyspace_name");
        Set<String> names = rows.names("table_name");
        if (keyspaces == null || names == null) {
            return storage.tables();
        }
        TableSchema only =
                keyspaces.size() == 1 && names.size() == 1
                        ? schema.table(keyspaces.iterator().next(), names.iterator().next())
                        : null;
        TableStore store = only == null ? null : storage.table(only.id());
        return store != null
                ? List.of(store)
                : storage.tables().stream()
                        .filter(it -> names.contains(it.name().table()))
                        .toList();
    }

    private static TableSchema.Builder view(String name) {
        return SystemSchema.view(name, "")
                .partitionKey("keyspace_name", TEXT)
                .partitionKey("table_name", TEXT);
    }

    private static View latency(String name, Measure measure) {
        TableSchema schema =
                percentiles(name + "_latency", "_ms").regular("per_second", DOUBLE).build();
        return new View(
                schema,
                (store, metrics, out) -> {
                    Distribution recent = metrics.distribution(store.metrics(), measure);
                    write(
                            recent,
                            "_ms",
                            MICROS_PER_MILLI,
                            out.set("per_second", Wire.float64(recent.perSecond())));
                });
    }

    private static View perRead(String name, Measure measure) {
        return new View(
                percentiles(name + "_per_read", "").build(),
                (store, metrics, out) ->
                        write(metrics.distribution(store.metrics(), measure), "", 1, out));
    }

    private static TableSchema.Builder percentiles(String name, String unit) {
        return view(name)
                .regular("count", BIGINT)
                .regular("max" + unit, DOUBLE)
                .regular("p50th" + unit, DOUBLE)
                .regular("p99th" + unit, DOUBLE);
    }

    /// The count is since the node started; the other values are of the last minutes.
    private static void write(Distribution recent, String unit, double divisor, VirtualRow out) {
        out.set("count", Wire.int64(recent.count()))
                .set("max" + unit, Wire.float64(recent.max() / divisor))
                .set("p50th" + unit, Wire.float64(recent.percentile(0.5) / divisor))
                .set("p99th" + unit, Wire.float64(recent.percentile(0.99) / divisor));
    }

    private static View size(String name, ToLongFunction<Stream<SSTable>> bytes) {
        return new View(
                view(name).regular("mebibytes", BIGINT).build(),
                (store, _, out) ->
                        out.set(
                                "mebibytes",
                                Wire.int64(
                                        bytes.applyAsLong(store.sstables().stream())
                                                >> MIB_SHIFT)));
    }

    private static long largestPartition(Stream<SSTable> files) {
        return files.filter(SSTable::isOpen)
                .mapToLong(file -> file.reader().metadata().largestPartitionBytes())
                .max()
                .orElse(0);
    }
}
