package io.helenus.engine.schema;

import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.schema.options.TombstoneGc;
import io.helenus.engine.types.NativeType;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// Derives the definition of a table's change log from the table. The log is stored, repaired and streamed like a table,
/// but is not in the metadata log, and no statement can name it.
public final class ChangeLogTable {
    /// The id of the column that holds the change.
    public static final int CHANGE_COLUMN = 4;

    /// Not allowed in the name of a user's table.
    private static final String SUFFIX = "$changes";

    /// The log takes up to one window more disk space than its TTL implies.
    private static final int WINDOWS_PER_TTL = 24;

    /// A reader skips the SSTables outside its time range, so merging them only keeps their number in check.
    private static final int FILES_PER_MERGE = 32;

    private static final int FLUSH_SECONDS_MIN = 10;

    private ChangeLogTable() {}

    public static boolean isLog(TableSchema table) {
        return isLog(table.name());
    }

    public static boolean isLog(String tableName) {
        return tableName.endsWith(SUFFIX);
    }

    static TableSchema of(String keyspace, String name, UUID baseId, TableOptions base) {
        String original = base.originalName().isEmpty() ? "" : logName(base.originalName());
        return TableSchema.builder(keyspace, logName(name), base.changeFeed().history().logId())
                .partitionKey("stream", NativeType.BLOB)
                .clustering("time", NativeType.BIGINT)
                .clustering("origin", NativeType.BIGINT)
                .clustering("position", NativeType.INT)
                .regular("change", NativeType.BLOB)
                .options(
                        options(base)
                                .with(TableOption.ORIGINAL_NAME, original)
                                .with(TableOption.REPLICATION, base.replication()))
                .logOf(baseId)
                .build();
    }

    private static String logName(String table) {
        int kept = Math.min(table.length(), SchemaNames.TABLE_CHARACTERS_MAX - SUFFIX.length());
        return table.substring(0, kept) + SUFFIX;
    }

    /// Rows are never overwritten or deleted, so an expired SSTable can be dropped at once, whatever it overlaps.
    /// Snapshots leave the log out: a restored table begins a new feed.
    private static TableOptions options(TableOptions base) {
        ChangeFeedOption feed = base.changeFeed();
        int windowSeconds = Math.max(1, feed.ttlSeconds() / WINDOWS_PER_TTL);
        CompactionParams compaction =
                CompactionParams.of(
                        CompactionParams.Strategy.TIME_WINDOW,
                        Map.of(
                                CompactionParams.COMPACTION_WINDOW_UNIT,
                                "MINUTES",
                                CompactionParams.COMPACTION_WINDOW_SIZE,
                                Integer.toString(Math.ceilDiv(windowSeconds, 60)),
                                CompactionParams.MIN_THRESHOLD,
                                Integer.toString(FILES_PER_MERGE),
                                CompactionParams.EXPIRED_CHECK_SECONDS,
                                "0",
                                CompactionParams.UNSAFE_EXPIRATION,
                                "true"));
        long flushMillis = TimeUnit.SECONDS.toMillis(Math.max(FLUSH_SECONDS_MIN, windowSeconds));
        return TableOptions.ofStored(
                Map.of(
                        "compaction",
                        compaction.asMap(),
                        "compression",
                        base.compression().options(),
                        "memtable_flush_period_in_ms",
                        flushMillis,
                        "default_time_to_live",
                        feed.ttlSeconds(),
                        "gc_grace_seconds",
                        0,
                        "allow_auto_snapshot",
                        false,
                        "incremental_backups",
                        false,
                        TombstoneGc.OPTION,
                        TombstoneGc.TIMEOUT.asMap()));
    }
}
