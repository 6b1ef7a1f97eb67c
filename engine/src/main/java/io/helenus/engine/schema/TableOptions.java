package io.helenus.engine.schema;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.options.CachingParams;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.schema.options.ColdStorageOption;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.schema.options.CompressionParams;
import io.helenus.engine.schema.options.ConflictResolution;
import io.helenus.engine.schema.options.DateTieredCompaction;
import io.helenus.engine.schema.options.PartitionRateLimit;
import io.helenus.engine.schema.options.Properties;
import io.helenus.engine.schema.options.ReadRepair;
import io.helenus.engine.schema.options.SpeculativeRetry;
import io.helenus.engine.schema.options.TombstoneGc;
import io.helenus.engine.schema.options.TransactionalMode;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The options of a table, all valid, each with a value. Names and defaults are Cassandra 5.0's.
///
/// `minIndexInterval`, `maxIndexInterval` and `crcCheckChance` describe Cassandra's file format, and are stored only for
/// tools that set and show them. The flag `cdc = true` has no effect either, as in Cassandra without `cdc_enabled`;
/// `changeFeed` is the map form of that option.
public record TableOptions(
        SpeculativeRetry additionalWritePolicy,
        boolean allowAutoSnapshot,
        double bloomFilterFpChance,
        CachingParams caching,
        boolean cdc,
        String comment,
        CompactionParams compaction,
        CompressionParams compression,
        double crcCheckChance,
        int defaultTimeToLive,
        int gcGraceSeconds,
        boolean incrementalBackups,
        int maxIndexInterval,
        int memtableFlushPeriodMillis,
        int minIndexInterval,
        ReadRepair readRepair,
        SpeculativeRetry speculativeRetry,
        TombstoneGc tombstoneGc,
        PartitionRateLimit rateLimit,
        ColdStorageOption coldStorage,
        ChangeFeedOption changeFeed,
        TransactionalMode transactionalMode,
        ConflictResolution conflictResolution,
        CompactStorage compactStorage) {
    public static final int TTL_SECONDS_MAX = 20 * 365 * 24 * 60 * 60;
    public static final String MEMTABLE_DEFAULT = "default";

    public static final TableOptions DEFAULT =
            new TableOptions(
                    SpeculativeRetry.DEFAULT,
                    true,
                    CompactionParams.DEFAULT.strategy().bloomFilterFpChance(),
                    CachingParams.DEFAULT,
                    false,
                    "",
                    CompactionParams.DEFAULT,
                    CompressionParams.DEFAULT,
                    1.0,
                    0,
                    864_000,
                    true,
                    2048,
                    0,
                    128,
                    ReadRepair.BLOCKING,
                    SpeculativeRetry.DEFAULT,
                    TombstoneGc.REPAIR,
                    PartitionRateLimit.NONE,
                    ColdStorageOption.OFF,
                    ChangeFeedOption.OFF,
                    TransactionalMode.OFF,
                    ConflictResolution.TIMESTAMP,
                    CompactStorage.NONE);

    /// Below this a bloom filter would need more bits and hashes than it may have.
    private static final double BLOOM_FP_CHANCE_MIN = 6.71e-5;

    private static final String ADDITIONAL_WRITE_POLICY = "additional_write_policy";
    private static final String ALLOW_AUTO_SNAPSHOT = "allow_auto_snapshot";
    private static final String CACHING = "caching";
    private static final String COMMENT = "comment";
    private static final String COMPRESSION = "compression";
    private static final String CRC_CHECK_CHANCE = "crc_check_chance";
    private static final String DEFAULT_TTL = "default_time_to_live";
    private static final String GC_GRACE = "gc_grace_seconds";
    public static final String ID = "id";
    private static final String INCREMENTAL_BACKUPS = "incremental_backups";
    private static final String MAX_INDEX_INTERVAL = "max_index_interval";
    private static final String MEMTABLE_FLUSH_PERIOD = "memtable_flush_period_in_ms";
    private static final String MIN_INDEX_INTERVAL = "min_index_interval";
    private static final String SPECULATIVE_RETRY = "speculative_retry";
    private static final String BLOOM_FP_CHANCE = "bloom_filter_fp_chance";
    private static final String COMPACTION = "compaction";
    private static final String CDC = ChangeFeedOption.OPTION;
    private static final String STORED_CHANGE_FEED = "change_feed";
    private static final String EXTENSIONS = "extensions";
    private static final String MEMTABLE = "memtable";
    private static final String READ_REPAIR = "read_repair";

    /// Of earlier releases: said in restored schemas, without effect.
    private static final List<String> OBSOLETE =
            List.of(
                    "read_repair_chance",
                    "dclocal_read_repair_chance",
                    "local_read_repair_chance",
                    "index_interval",
                    "populate_io_cache_on_flush",
                    "replicate_on_write");

    private static final List<String> CURRENT =
            List.of(
                    ADDITIONAL_WRITE_POLICY,
                    ALLOW_AUTO_SNAPSHOT,
                    BLOOM_FP_CHANCE,
                    CACHING,
                    CDC,
                    COMMENT,
                    COMPACTION,
                    COMPRESSION,
                    CRC_CHECK_CHANCE,
                    DEFAULT_TTL,
                    EXTENSIONS,
                    GC_GRACE,
                    INCREMENTAL_BACKUPS,
                    MAX_INDEX_INTERVAL,
                    MEMTABLE,
                    MEMTABLE_FLUSH_PERIOD,
                    MIN_INDEX_INTERVAL,
                    READ_REPAIR,
                    SPECULATIVE_RETRY,
                    TombstoneGc.OPTION,
                    PartitionRateLimit.OPTION,
                    ColdStorageOption.OPTION,
                    TransactionalMode.OPTION,
                    ConflictResolution.OPTION,
                    ID);

    private static final Set<String> KNOWN = known();

    private static Set<String> known() {
        Set<String> known = new HashSet<>(CURRENT);
        known.addAll(OBSOLETE);
        return Collections.unmodifiableSet(known);
    }

    /// These options with those properties in their place.
    ///
    /// @throws CqlException if one is unknown or wrong, in Cassandra's words
    public TableOptions with(Properties properties, boolean isNewTable, Consumer<String> warnings) {
        properties.requireKnown(KNOWN);
        warnOfIneffective(properties, warnings);
        refuseUnsupported(properties);
        Map<String, String> compactionMap = properties.map(COMPACTION);
        CompactionParams newCompaction =
                compactionMap == null
                        ? compaction
                        : CompactionParams.of(
                                DateTieredCompaction.modernized(compactionMap, warnings));
        Map<String, String> compressionMap = properties.map(COMPRESSION);
        CompressionParams newCompression =
                compressionMap == null
                        ? compression
                        : CompressionParams.of(compressionMap, warnings);
        double fpChance =
                isNewTable ? newCompaction.strategy().bloomFilterFpChance() : bloomFilterFpChance;
        SpeculativeRetry newSpeculativeRetry =
                retry(properties, SPECULATIVE_RETRY, speculativeRetry);
        TableOptions changed =
                new TableOptions(
                        retry(properties, ADDITIONAL_WRITE_POLICY, additionalWritePolicy),
                        properties.bool(ALLOW_AUTO_SNAPSHOT, allowAutoSnapshot),
                        properties.number(BLOOM_FP_CHANCE, fpChance),
                        caching(properties, warnings),
                        properties.isText(CDC) ? properties.bool(CDC, cdc) : cdc,
                        orElse(properties.text(COMMENT), comment),
                        newCompaction,
                        newCompression,
                        properties.number(CRC_CHECK_CHANCE, crcCheckChance),
                        properties.integer(DEFAULT_TTL, defaultTimeToLive),
                        properties.integer(GC_GRACE, gcGraceSeconds),
                        properties.bool(INCREMENTAL_BACKUPS, incrementalBackups),
                        properties.integer(MAX_INDEX_INTERVAL, maxIndexInterval),
                        properties.integer(MEMTABLE_FLUSH_PERIOD, memtableFlushPeriodMillis),
                        properties.integer(MIN_INDEX_INTERVAL, minIndexInterval),
                        readRepair(properties),
                        newSpeculativeRetry,
                        tombstoneGc(properties, warnings),
                        rateLimit(properties),
                        coldStorage(properties),
                        changeFeed(properties),
                        transactionalMode(properties),
                        conflictResolution(properties),
                        compactStorage);
        changed.check();
        return changed;
    }

    private static void warnOfIneffective(Properties properties, Consumer<String> warnings) {
        for (String name : OBSOLETE) {
            if (properties.has(name)) {
                warnings.accept("Table option '" + name + "' has no effect any more.");
            }
        }
        if (properties.has(EXTENSIONS) && !properties.isEmptyMap(EXTENSIONS)) {
            warnings.accept("Table option 'extensions' has no effect.");
        }
        if (properties.isText(CDC) && properties.bool(CDC, false)) {
            warnings.accept(
                    "Table option 'cdc = true' has no effect. For a change feed use cdc = {'enabled': true}.");
        }
    }

    /// What [#asProperties] gave.
    static TableOptions ofStored(Map<String, Object> stored) {
        Map<String, Object> properties = new HashMap<>(stored);
        // These have stored values that no statement may say.
        properties
                .keySet()
                .removeAll(
                        List.of(
                                CompactStorage.OPTION,
                                TransactionalMode.OPTION,
                                STORED_CHANGE_FEED));
        TableOptions options = DEFAULT.with(Properties.ofStored(properties), true, _ -> {});
        if (properties.size() == stored.size()) {
            return options;
        }
        Properties all = Properties.ofStored(stored);
        Copy copy = options.new Copy();
        String compact = all.text(CompactStorage.OPTION);
        if (compact != null) {
            copy.compactStorage = CompactStorage.parse(compact);
        }
        String mode = all.text(TransactionalMode.OPTION);
        if (mode != null) {
            copy.transactionalMode = TransactionalMode.valueOf(mode);
        }
        Map<String, String> feed = all.map(STORED_CHANGE_FEED);
        if (feed != null) {
            copy.changeFeed = ChangeFeedOption.ofStored(feed);
        }
        return copy.build();
    }

    /// All options but the constant ones, as CREATE TABLE would say them: texts and maps.
    Map<String, Object> asProperties() {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put(ADDITIONAL_WRITE_POLICY, additionalWritePolicy.toString());
        shown.put(ALLOW_AUTO_SNAPSHOT, Boolean.toString(allowAutoSnapshot));
        shown.put(BLOOM_FP_CHANCE, Double.toString(bloomFilterFpChance));
        shown.put(CACHING, caching.asMap());
        if (cdc) {
            shown.put(CDC, "true");
        }
        shown.put(COMMENT, comment);
        shown.put(COMPACTION, compaction.asMap());
        shown.put(COMPRESSION, compression.options());
        shown.put(CRC_CHECK_CHANCE, Double.toString(crcCheckChance));
        shown.put(DEFAULT_TTL, Integer.toString(defaultTimeToLive));
        shown.put(GC_GRACE, Integer.toString(gcGraceSeconds));
        shown.put(INCREMENTAL_BACKUPS, Boolean.toString(incrementalBackups));
        shown.put(MAX_INDEX_INTERVAL, Integer.toString(maxIndexInterval));
        shown.put(MEMTABLE_FLUSH_PERIOD, Integer.toString(memtableFlushPeriodMillis));
        shown.put(MIN_INDEX_INTERVAL, Integer.toString(minIndexInterval));
        shown.put(READ_REPAIR, readRepair.name());
        shown.put(SPECULATIVE_RETRY, speculativeRetry.toString());
        if (tombstoneGc != TombstoneGc.REPAIR) { // earlier releases refuse the option
            shown.put(TombstoneGc.OPTION, tombstoneGc.asMap());
        }
        if (rateLimit.isSet()) { // likewise
            shown.put(PartitionRateLimit.OPTION, rateLimit.asMap());
        }
        if (coldStorage.isSet()) { // likewise
            shown.put(ColdStorageOption.OPTION, coldStorage.asMap());
        }
        if (changeFeed.isEnabled()) { // likewise
            shown.put(STORED_CHANGE_FEED, changeFeed.asStored());
        }
        if (transactionalMode != TransactionalMode.OFF) { // likewise
            shown.put(TransactionalMode.OPTION, transactionalMode.name());
        }
        if (conflictResolution != ConflictResolution.TIMESTAMP) { // likewise
            shown.put(ConflictResolution.OPTION, conflictResolution.text());
        }
        if (compactStorage != CompactStorage.NONE) {
            shown.put(CompactStorage.OPTION, compactStorage.text());
        }
        return shown;
    }

    /// What Cassandra has and we have not. The default is accepted: DESCRIBE prints it.
    private static void refuseUnsupported(Properties properties) {
        String memtable = properties.text(MEMTABLE);
        if (memtable != null && !memtable.equals(MEMTABLE_DEFAULT)) {
            throw CqlException.config("Memtable configuration \"" + memtable + "\" not found.");
        }
    }

    private CachingParams caching(Properties properties, Consumer<String> warnings) {
        CachingParams earlier =
                properties.isText(CACHING)
                        ? CachingParams.ofEarlierRelease(orElse(properties.text(CACHING), ""))
                        : null;
        if (earlier != null) {
            warnings.accept("Table option 'caching' is a map now: " + earlier.asMap());
            return earlier;
        }
        Map<String, String> map = properties.map(CACHING);
        return map == null ? caching : CachingParams.of(map);
    }

    private TombstoneGc tombstoneGc(Properties properties, Consumer<String> warnings) {
        Map<String, String> map = properties.map(TombstoneGc.OPTION);
        return map == null ? tombstoneGc : TombstoneGc.of(map, warnings);
    }

    private PartitionRateLimit rateLimit(Properties properties) {
        Map<String, String> map = properties.map(PartitionRateLimit.OPTION);
        return map == null ? rateLimit : PartitionRateLimit.of(map);
    }

    private ColdStorageOption coldStorage(Properties properties) {
        Map<String, String> map = properties.map(ColdStorageOption.OPTION);
        return map == null ? coldStorage : ColdStorageOption.of(map);
    }

    /// `cdc = false` disables a feed, and `cdc = true` leaves it as it is.
    private ChangeFeedOption changeFeed(Properties properties) {
        if (properties.isText(CDC)) {
            return properties.bool(CDC, false) ? changeFeed : ChangeFeedOption.OFF;
        }
        Map<String, String> map = properties.map(CDC);
        return map == null ? changeFeed : ChangeFeedOption.of(map);
    }

    private TransactionalMode transactionalMode(Properties properties) {
        String text = properties.text(TransactionalMode.OPTION);
        return text == null ? transactionalMode : TransactionalMode.of(text);
    }

    private ConflictResolution conflictResolution(Properties properties) {
        String text = properties.text(ConflictResolution.OPTION);
        return text == null ? conflictResolution : ConflictResolution.of(text);
    }

    /// Whether the table's writes and its reads by partition key are transactions. That begins while the mode is enabling.
    public boolean isTransactional() {
        return transactionalMode != TransactionalMode.OFF;
    }

    /// As [ColdStorageOption#horizon]: an SSTable with no later write timestamp belongs in cold storage.
    public long coldHorizon(long nowMillis) {
        return coldStorage.horizon(compaction, nowMillis);
    }

    /// Whether tombstones are kept until repair has verified them. Cassandra's compaction option asks for the same.
    public boolean purgesAfterRepair() {
        return tombstoneGc == TombstoneGc.REPAIR
                || compaction.bool(CompactionParams.ONLY_PURGE_REPAIRED_TOMBSTONES, false);
    }

    private ReadRepair readRepair(Properties properties) {
        String text = properties.text(READ_REPAIR);
        if (text == null) {
            return readRepair;
        }
        String upper = text.toUpperCase(Locale.ROOT);
        for (ReadRepair value : ReadRepair.values()) {
            if (value.name().equals(upper)) {
                return value;
            }
        }
        throw CqlException.config(
                "Invalid value %s for option 'read_repair', must be one of %s"
                        .formatted(text, Arrays.toString(ReadRepair.values())));
    }

    private static SpeculativeRetry retry(
            Properties properties, String name, SpeculativeRetry otherwise) {
        String text = properties.text(name);
        return text == null ? otherwise : SpeculativeRetry.parse(text);
    }

    private static String orElse(@Nullable String text, String otherwise) {
        return text == null ? otherwise : text;
    }

    /// Texts are made for errors only: the first use of a format takes a process some milliseconds.
    private void check() {
        boolean isChance = bloomFilterFpChance > BLOOM_FP_CHANCE_MIN && bloomFilterFpChance <= 1;
        if (!isChance) {
            throw CqlException.config(
                    ("bloom_filter_fp_chance must be larger than %s and less than or equal to 1.0"
                                    + " (got %s)")
                            .formatted(BLOOM_FP_CHANCE_MIN, bloomFilterFpChance));
        }
        boolean isShare = crcCheckChance >= 0 && crcCheckChance <= 1;
        if (!isShare) {
            throw CqlException.config(
                    ("crc_check_chance must be larger than or equal to 0 and smaller than or equal"
                                    + " to 1.0 (got %s)")
                            .formatted(crcCheckChance));
        }
        requireNotNegative(DEFAULT_TTL, defaultTimeToLive);
        if (defaultTimeToLive > TTL_SECONDS_MAX) {
            throw CqlException.config(
                    "default_time_to_live must be less than or equal to %d (got %d)"
                            .formatted(TTL_SECONDS_MAX, defaultTimeToLive));
        }
        requireNotNegative(GC_GRACE, gcGraceSeconds);
        if (minIndexInterval < 1) {
            throw CqlException.config(
                    "min_index_interval must be greater than or equal to 1 (got %d)"
                            .formatted(minIndexInterval));
        }
        if (maxIndexInterval < minIndexInterval) {
            throw CqlException.config(
                    ("max_index_interval must be greater than or equal to min_index_interval (%d)"
                                    + " (got %d)")
                            .formatted(minIndexInterval, maxIndexInterval));
        }
        requireNotNegative(MEMTABLE_FLUSH_PERIOD, memtableFlushPeriodMillis);
        coldStorage.requireFitting(compaction);
    }

    private static void requireNotNegative(String name, int value) {
        if (value < 0) {
            throw CqlException.config(
                    "%s must be greater than or equal to 0 (got %d)".formatted(name, value));
        }
    }

    /// The options of one of our own tables.
    public TableOptions forSystemTable(String newComment, int gcSeconds, int flushMillis) {
        Copy copy = new Copy();
        copy.comment = newComment;
        copy.gcGraceSeconds = gcSeconds;
        copy.memtableFlushPeriodMillis = flushMillis;
        return copy.build();
    }

    TableOptions withCompaction(CompactionParams newCompaction, int ttlSeconds) {
        Copy copy = new Copy();
        copy.compaction = newCompaction;
        copy.defaultTimeToLive = ttlSeconds;
        return copy.build();
    }

    public TableOptions withCompactStorage(CompactStorage form) {
        Copy copy = new Copy();
        copy.compactStorage = form;
        return copy.build();
    }

    public TableOptions withChangeFeed(ChangeFeedOption feed) {
        Copy copy = new Copy();
        copy.changeFeed = feed;
        return copy.build();
    }

    public TableOptions withTransactionalMode(TransactionalMode mode) {
        Copy copy = new Copy();
        copy.transactionalMode = mode;
        return copy.build();
    }

    /// A mutable copy of the options that are changed without a statement.
    private final class Copy {
        String comment = comment();
        CompactionParams compaction = compaction();
        int defaultTimeToLive = defaultTimeToLive();
        int gcGraceSeconds = gcGraceSeconds();
        int memtableFlushPeriodMillis = memtableFlushPeriodMillis();
        ChangeFeedOption changeFeed = changeFeed();
        TransactionalMode transactionalMode = transactionalMode();
        CompactStorage compactStorage = compactStorage();

        TableOptions build() {
            return new TableOptions(
                    additionalWritePolicy,
                    allowAutoSnapshot,
                    bloomFilterFpChance,
                    caching,
                    cdc,
                    comment,
                    compaction,
                    compression,
                    crcCheckChance,
                    defaultTimeToLive,
                    gcGraceSeconds,
                    incrementalBackups,
                    maxIndexInterval,
                    memtableFlushPeriodMillis,
                    minIndexInterval,
                    readRepair,
                    speculativeRetry,
                    tombstoneGc,
                    rateLimit,
                    coldStorage,
                    changeFeed,
                    transactionalMode,
                    conflictResolution,
                    compactStorage);
        }
    }
}
