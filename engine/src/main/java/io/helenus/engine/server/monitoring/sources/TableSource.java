package io.helenus.engine.server.monitoring.sources;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.repair.TableRepairStatus;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableName;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.metrics.Distribution;
import io.helenus.engine.util.metrics.Measure;
import io.helenus.engine.util.metrics.registry.MetricFamily;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Per-table storage metrics and repair age. For the tables that share a series, sizes and counts are summed and the
/// other values are the maximum, so that an alert sees every table. One thread at a time.
final class TableSource implements MetricSource {
    private static final double MILLIS_PER_SECOND = 1_000;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final double P99 = 0.99;

    private final NodeSources.Components components;
    private final TableSeries series;

    /// For tables with a range that repair has not verified: when a snapshot first found that.
    private Map<UUID, Long> unverifiedSinceMillis = Map.of();

    TableSource(NodeSources.Components components, TableSeries series) {
        this.components = components;
        this.series = series;
    }

    static long diskBytes(TableStore table) {
        return table.sstables().stream().mapToLong(SSTable::localBytes).sum();
    }

    private static MetricFamily gauge(MetricSnapshot out, String name, String help) {
        return out.gauge(name, help, "keyspace", "table");
    }

    @Override
    public void collect(MetricSnapshot out) {
        MetricFamily sstables =
                gauge(
                        out,
                        "helenus_table_sstables_per_read_p99",
                        "SSTables per read that this node has coordinated in the last minutes; absent without reads.");
        MetricFamily tombstones =
                gauge(
                        out,
                        "helenus_table_tombstones_per_read_p99",
                        "Tombstones per read that this node has coordinated in the last minutes; absent without reads.");
        Map<TableStore, Integer> pending = components.compactions().pending();
        for (TableStore table : components.storage().tables()) {
            String[] labels = series.labels(table.name());
            sizes(out, table, labels);
            gauge(out, "helenus_table_pending_compactions", "Estimated pending compactions.")
                    .add(pending.getOrDefault(table, 0), labels);
            readPercentile(sstables, table, Measure.SSTABLES_PER_READ, labels);
            readPercentile(tombstones, table, Measure.TOMBSTONES_PER_READ, labels);
        }
        ClusterState state = components.metadata().current();
        if (state != null) {
            repair(out, state);
        }
    }

    private static void sizes(MetricSnapshot out, TableStore table, String[] labels) {
        List<SSTable> sstables = table.sstables();
        gauge(out, "helenus_table_disk_bytes", "Size of the live SSTables on the local disk.")
                .add(diskBytes(table), labels);
        gauge(out, "helenus_table_memtable_bytes", "Size of the memtables, in steps of 4 KiB.")
                .add(table.memtableBytes(), labels);
        gauge(out, "helenus_table_sstables", "Live SSTables.").add(sstables.size(), labels);
        gauge(out, "helenus_table_corrupt_sstables", "SSTables that are known to be corrupt.")
                .add(sstables.stream().filter(SSTable::isDamaged).count(), labels);
    }

    private void readPercentile(
            MetricFamily family, TableStore table, Measure measure, String[] labels) {
        Distribution reads = components.metrics().distribution(table.metrics(), measure);
        if (!reads.isEmpty()) {
            family.max((double) reads.percentile(P99), labels);
        }
    }

    private void repair(MetricSnapshot out, ClusterState state) {
        MetricFamily ages =
                gauge(
                        out,
                        "helenus_table_repair_age_seconds",
                        "Time since repair verified this node's least recently verified range.");
        MetricFamily ratios =
                gauge(
                        out,
                        "helenus_table_repair_age_ratio",
                        "The repair age divided by the table's gc_grace_seconds.");
        long now = components.wallMicros().getAsLong() / MICROS_PER_MILLI;
        Map<UUID, Long> unverified = new HashMap<>();
        for (TableRepairStatus status : components.repair().status()) {
            TableSchema table = state.schema().table(status.keyspace(), status.table());
            if (table == null || !status.isShared()) {
                continue;
            }
            long since = status.verifiedAtMillis();
            if (since == 0) {
                since = unverifiedSinceMillis.getOrDefault(table.id(), now);
                unverified.put(table.id(), since);
            }
            double seconds = Math.max(0, now - since) / MILLIS_PER_SECOND;
            String[] labels =
                    series.labels(new TableName(table.id(), table.keyspace(), table.name()));
            ages.max(seconds, labels);
            if (table.options().gcGraceSeconds() > 0) {
                ratios.max(seconds / table.options().gcGraceSeconds(), labels);
            }
        }
        unverifiedSinceMillis = unverified;
    }
}
