package io.helenus.engine.server.admin.routes;

import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.metrics.Distribution;
import io.helenus.engine.util.metrics.Measure;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.sstable.file.SSTableMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/// The routes that report table statistics and compaction thresholds.
///
/// @param wallMillis milliseconds since 1970
public record TableRoutes(
        StorageEngine storage,
        Compactions compactions,
        TableSelection tables,
        NodeMetrics metrics,
        LongSupplier wallMillis) {
    private static final double MICROS_PER_MILLI = 1_000;
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final int LEVELS = 9;
    private static final int FANOUT_DEFAULT = 10;

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/tables",
                        "Table statistics, by `keyspace` and `tables` or by qualified `names`.",
                        this::tables,
                        "keyspace",
                        "tables",
                        "names"),
                AdminRoute.get(
                        "/v1/tables/thresholds",
                        "A table's compaction thresholds.",
                        this::thresholds,
                        "keyspace",
                        "table"));
    }

    private Json tables(AdminRequest request) throws IOException {
        List<TableSelection.Stored> chosen = new ArrayList<>();
        List<String> names = request.texts("names");
        for (String name : names) {
            int dot = name.indexOf('.');
            chosen.addAll(
                    dot < 0
                            ? tables.of(name, List.of())
                            : tables.of(name.substring(0, dot), List.of(name.substring(dot + 1))));
        }
        if (names.isEmpty()) {
            chosen.addAll(tables.of(request));
        }
        boolean isAll = names.isEmpty() && request.text("keyspace").isEmpty();
        Map<Path, Long> inSnapshots =
                isAll
                        ? storage.snapshots().ownBytes()
                        : storage.snapshots()
                                .ownBytes(
                                        chosen.stream().map(TableSelection.Stored::store).toList());
        Map<String, List<Json>> byKeyspace = new LinkedHashMap<>();
        for (TableSelection.Stored table : chosen) {
            byKeyspace
                    .computeIfAbsent(table.schema().keyspace(), _ -> new ArrayList<>())
                    .add(statistics(table, inSnapshots));
        }
        List<Json> keyspaces = new ArrayList<>();
        byKeyspace.forEach((keyspace, all) ->
                keyspaces.add(
                        Json.object().put("name", keyspace).put("tables", new Json.Items(all))));
        return Json.object()
                .put("total_number_of_tables", chosen.size())
                .put("keyspaces", new Json.Items(keyspaces));
    }

    private Json statistics(TableSelection.Stored stored, Map<Path, Long> inSnapshots) {
        TableStore table = stored.store();
        long bytes = 0;
        long largest = 0;
        long repaired = 0;
        int damaged = 0;
        Sums sums = new Sums(wallMillis.getAsLong() / MILLIS_PER_SECOND);
        for (SSTable sstable : table.sstables()) {
            long size = sstable.file().bytes();
            bytes += size;
            largest = Math.max(largest, size);
            repaired += sstable.file().repairedAt() > 0 ? size : 0;
            damaged += sstable.isDamaged() ? 1 : 0;
            if (sstable.isOpen()) {
                sums.add(sstable.reader().metadata(), size);
            }
        }
        Compactions.Space space = compactions.space(table);
        Json.Members answer =
                Json.object()
                        .put("name", table.name().table())
                        .put("id", table.name().id().toString())
                        .put("directory", table.directory().toString())
                        .put("sstable_count", table.sstables().size())
                        .put("damaged_sstable_count", damaged)
                        .put("max_sstable_size", largest)
                        .put(
                                "space_used_live",
                                table.sstables().stream().mapToLong(SSTable::localBytes).sum())
                        .put(
                                "space_used_by_snapshots",
                                inSnapshots.getOrDefault(table.directory(), 0L))
                        .put("live_data_estimate", space.liveBytes())
                        .put("dead_data_estimate", space.deadBytes())
                        .put("memtable_data_size", table.memtableBytes())
                        .put("percent_repaired", bytes == 0 ? 100 : 100.0 * repaired / bytes)
                        .put("bytes_repaired", repaired)
                        .put("bytes_unrepaired", bytes - repaired);
        CompactionParams compaction = stored.schema().options().compaction();
        if (compaction.strategy() == CompactionParams.Strategy.LEVELED) {
            answer.put("sstables_in_each_level", levels(table))
                    .put(
                            "fanout_size",
                            compaction.integer(CompactionParams.FANOUT_SIZE, FANOUT_DEFAULT));
        }
        putRequests(table, answer);
        return sums.putInto(answer);
    }

    /// What requests cost: the counts are since the node started, all else is of the last minutes.
    private void putRequests(TableStore table, Json.Members answer) {
        Distribution reads =
                metrics.distribution(table.metrics(), Measure.LOCAL_READ)
                        .plus(metrics.distribution(table.metrics(), Measure.LOCAL_SCAN));
        Distribution writes = metrics.distribution(table.metrics(), Measure.LOCAL_WRITE);
        Distribution rows = metrics.distribution(table.metrics(), Measure.ROWS_PER_READ);
        Distribution tombstones =
                metrics.distribution(table.metrics(), Measure.TOMBSTONES_PER_READ);
        answer.put("local_read_count", reads.count())
                .put("local_read_latency_ms", millis(reads))
                .put("local_write_count", writes.count())
                .put("local_write_latency_ms", millis(writes))
                .put("average_live_cells_per_slice_last_five_minutes", mean(rows))
                .put("maximum_live_cells_per_slice_last_five_minutes", rows.max())
                .put("average_tombstones_per_slice_last_five_minutes", mean(tombstones))
                .put("maximum_tombstones_per_slice_last_five_minutes", tombstones.max());
    }

    private static double mean(Distribution values) {
        return values.isEmpty() ? 0 : values.mean();
    }

    private static double millis(Distribution micros) {
        return mean(micros) / MICROS_PER_MILLI;
    }

    /// How many files each level has, beginning with level 0.
    private static Json levels(TableStore table) {
        long[] counts = new long[LEVELS];
        for (SSTable sstable : table.sstables()) {
            counts[Math.min(sstable.file().level(), LEVELS - 1)]++;
        }
        return new Json.Items(
                Arrays.stream(counts).mapToObj(count -> (Json) new Json.Whole(count)).toList());
    }

    /// What the files say of themselves, added up.
    private static final class Sums {
        private final long nowSeconds;
        private long fileBytes;
        private long rawBytes;
        private long partitions;
        private long rows;
        private long cells;
        private long tombstones;
        private long itemBytes;
        private long largestPartition;
        private double droppable;

        Sums(long nowSeconds) {
            this.nowSeconds = nowSeconds;
        }

        void add(SSTableMetadata metadata, long bytes) {
            fileBytes += bytes;
            rawBytes += metadata.rawBytes();
            partitions += metadata.partitions();
            rows += metadata.rows();
            cells += metadata.cells();
            tombstones += metadata.tombstones() + metadata.boundaries();
            itemBytes += metadata.itemBytes();
            largestPartition = Math.max(largestPartition, metadata.largestPartitionBytes());
            droppable += metadata.droppableBefore(nowSeconds);
        }

        Json putInto(Json.Members answer) {
            return answer.put("space_used_uncompressed", rawBytes)
                    .put("compression_ratio", rawBytes == 0 ? 0 : (double) fileBytes / rawBytes)
                    .put("partitions_estimate", partitions)
                    .put("rows", rows)
                    .put("bytes_per_row", rows == 0 ? 0 : (double) fileBytes / rows)
                    .put("cells", cells)
                    .put("tombstones", tombstones)
                    .put("partition_maximum_bytes", largestPartition)
                    .put("partition_mean_bytes", partitions == 0 ? 0 : itemBytes / partitions)
                    .put(
                            "droppable_tombstone_ratio",
                            cells == 0 ? 0 : Math.min(1, droppable / cells));
        }
    }

    private Json thresholds(AdminRequest request) {
        TableSelection.Stored table = tables.one(request);
        Map<String, String> options = table.schema().options().compaction().options();
        Json.Members answer = Json.object();
        for (String name : List.of("min_threshold", "max_threshold")) {
            String value = options.get(name);
            if (value == null) {
                throw AdminException.invalid(
                        "The compaction strategy of %s has no thresholds"
                                .formatted(table.schema()));
            }
            answer.put(name, Long.parseLong(value));
        }
        return answer;
    }
}
