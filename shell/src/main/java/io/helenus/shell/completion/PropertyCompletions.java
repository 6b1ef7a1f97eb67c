package io.helenus.shell.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The completions after WITH: the options of tables, keyspaces and service levels, and their values. The shell does not
/// depend on the engine, so a test compares the table options with `tools/manual/cql/table-options.md`.
final class PropertyCompletions {
    private static final Pattern BEFORE_NAME =
            Pattern.compile(
                    "\\b(KEYSPACE|TABLE|COLUMNFAMILY|VIEW|SERVICE\\s+LEVEL|SERVICE_LEVEL)\\b.*\\b(WITH|AND)\\s+$",
                    Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    private static final Pattern RESTORE = Pattern.compile("(?i)\\s*RESTORE\\b");
    private static final Pattern COPY = Pattern.compile("(?is)\\s*CREATE\\s[^(]*\\sLIKE\\s");
    private static final Pattern BEFORE_VALUE = Pattern.compile("(\\w+)\\s*=\\s*('?)$");
    private static final Pattern IN_MAP = Pattern.compile("(\\w+)\\s*=\\s*\\{([^}]*)$");
    private static final Pattern MAP_VALUE = Pattern.compile("'(\\w+)'\\s*:\\s*'?$");
    private static final Pattern CLASS = Pattern.compile("'class'\\s*:\\s*'([\\w.]+)'");
    private static final String OF_ALL = "";

    private static final List<String> KEYSPACE = List.of("durable_writes", "replication");
    private static final List<String> SERVICE_LEVEL =
            List.of("burst_seconds", "requests_per_second", "shares", "timeout", "workload_type");
    private static final List<String> TABLE =
            List.of(
                    "additional_write_policy",
                    "allow_auto_snapshot",
                    "auto_repair",
                    "bloom_filter_fp_chance",
                    "caching",
                    "cdc",
                    "cold_storage",
                    "comment",
                    "compaction",
                    "compression",
                    "conflict_resolution",
                    "crc_check_chance",
                    "default_time_to_live",
                    "gc_grace_seconds",
                    "incremental_backups",
                    "max_index_interval",
                    "memtable",
                    "memtable_flush_period_in_ms",
                    "min_index_interval",
                    "per_partition_rate_limit",
                    "read_repair",
                    "speculative_retry",
                    "tombstone_gc",
                    "transactional_mode");

    private static final Map<String, List<String>> VALUES =
            Map.ofEntries(
                    Map.entry("additional_write_policy", List.of("'99p'", "'ALWAYS'", "'NEVER'")),
                    Map.entry("speculative_retry", List.of("'99p'", "'ALWAYS'", "'NEVER'")),
                    Map.entry("read_repair", List.of("'BLOCKING'", "'NONE'")),
                    Map.entry("memtable", List.of("'default'")),
                    Map.entry("cdc", List.of("{'enabled':", "true", "false")),
                    Map.entry("conflict_resolution", List.of("'siblings'", "'timestamp'")),
                    Map.entry("transactional_mode", List.of("'full'", "'mixed_reads'", "'off'")),
                    Map.entry("allow_auto_snapshot", List.of("true", "false")),
                    Map.entry("incremental_backups", List.of("true", "false")),
                    Map.entry(
                            "auto_repair",
                            List.of("{'full_enabled':", "{'incremental_enabled':", "{'priority':")),
                    Map.entry("cold_storage", List.of("{'after':")),
                    Map.entry("tombstone_gc", List.of("{'mode':")),
                    Map.entry(
                            "per_partition_rate_limit",
                            List.of("{'max_reads_per_second':", "{'max_writes_per_second':")),
                    Map.entry("durable_writes", List.of("true", "false")),
                    Map.entry("replication", List.of("{'class':")),
                    Map.entry("compaction", List.of("{'class':")),
                    Map.entry("compression", List.of("{'class':")),
                    Map.entry("caching", List.of("{'keys':")),
                    Map.entry(
                            "workload_type", List.of("'batch'", "'interactive'", "'unspecified'")));

    /// Of an option that is a map: its classes, or the names that it always has.
    private static final Map<String, List<String>> CLASSES =
            Map.of(
                    "replication", List.of("NetworkTopologyStrategy", "SimpleStrategy"),
                    "compaction",
                            List.of(
                                    "LeveledCompactionStrategy",
                                    "SizeTieredCompactionStrategy",
                                    "TimeWindowCompactionStrategy",
                                    "UnifiedCompactionStrategy"),
                    "compression",
                            List.of(
                                    "DeflateCompressor",
                                    "LZ4Compressor",
                                    "NoopCompressor",
                                    "SnappyCompressor",
                                    "ZstdCompressor",
                                    "ZstdDictionaryCompressor"));

    /// The keys of a map, by option.
    private static final Map<String, List<String>> KEYS =
            Map.of(
                    "replication",
                    List.of("replication_factor"),
                    "caching",
                    List.of("keys", "rows_per_partition"),
                    "cdc",
                    List.of("enabled", "postimage", "preimage", "ttl"),
                    "compression",
                    List.of("chunk_length_in_kb", "enabled"),
                    "compaction",
                    List.of(
                            "enabled",
                            "log_all",
                            "only_purge_repaired_tombstones",
                            "tombstone_compaction_interval",
                            "tombstone_threshold",
                            "unchecked_tombstone_compaction"),
                    "auto_repair",
                    List.of("full_enabled", "incremental_enabled", "priority"),
                    "cold_storage",
                    List.of("after"),
                    "per_partition_rate_limit",
                    List.of("max_reads_per_second", "max_writes_per_second"),
                    "tombstone_gc",
                    List.of("mode"));

    /// The further keys of a map, by its class.
    private static final Map<String, List<String>> CLASS_KEYS =
            Map.of(
                    "ZstdCompressor",
                    List.of("compression_level"),
                    "ZstdDictionaryCompressor",
                    List.of(
                            "compression_level",
                            "training_max_dictionary_size",
                            "training_max_total_sample_size",
                            "training_min_frequency"),
                    "LeveledCompactionStrategy",
                    List.of("fanout_size", "sstable_size_in_mb"),
                    "SizeTieredCompactionStrategy",
                    List.of(
                            "bucket_high",
                            "bucket_low",
                            "max_threshold",
                            "min_sstable_size",
                            "min_threshold"),
                    "TimeWindowCompactionStrategy",
                    List.of(
                            "compaction_window_size",
                            "compaction_window_unit",
                            "max_threshold",
                            "min_threshold",
                            "timestamp_resolution"),
                    "UnifiedCompactionStrategy",
                    List.of(
                            "base_shard_count",
                            "expired_sstable_check_frequency_seconds",
                            "scaling_parameters",
                            "target_sstable_size"));

    private static final Map<String, List<String>> KEY_VALUES =
            Map.of(
                    "keys",
                    List.of("ALL", "NONE"),
                    "mode",
                    List.of("repair", "timeout"),
                    "rows_per_partition",
                    List.of("ALL", "NONE"),
                    "compaction_window_unit",
                    List.of("MINUTES", "HOURS", "DAYS"),
                    "enabled",
                    List.of("true", "false"),
                    "log_all",
                    List.of("true", "false"));

    private PropertyCompletions() {}

    /// Null if no option or value can stand there.
    ///
    /// @param before the statement up to the word
    static @Nullable List<String> after(String before) {
        Matcher map = IN_MAP.matcher(before);
        if (map.find()) {
            return inMap(map.group(1).toLowerCase(Locale.ROOT), map.group(2));
        }
        Matcher value = BEFORE_VALUE.matcher(before);
        if (value.find()) {
            List<String> values = VALUES.get(value.group(1).toLowerCase(Locale.ROOT));
            return values == null ? null : within(value.group(2), values);
        }
        Matcher name = BEFORE_NAME.matcher(before);
        if (!name.find()) {
            return null;
        }
        if (RESTORE.matcher(before).lookingAt()) {
            return List.of("restore_timestamp");
        }
        if (COPY.matcher(before).lookingAt()) {
            return Stream.concat(Stream.of("COMMENTS", "INDEXES", "SECURITY"), TABLE.stream())
                    .toList();
        }
        String kind = name.group(1).toUpperCase(Locale.ROOT);
        if (kind.startsWith("SERVICE")) {
            return SERVICE_LEVEL;
        }
        return kind.equals("KEYSPACE") ? KEYSPACE : TABLE;
    }

    private static List<String> inMap(String option, String inside) {
        String quote = inside.endsWith("'") ? "'" : OF_ALL;
        Matcher value = MAP_VALUE.matcher(inside);
        if (value.find()) {
            String key = value.group(1);
            List<String> values =
                    key.equals("class")
                            ? CLASSES.getOrDefault(option, List.of())
                            : KEY_VALUES.getOrDefault(key, List.of());
            return within(quote, quoted(values));
        }
        List<String> keys = new ArrayList<>();
        Matcher chosen = CLASS.matcher(inside);
        if (chosen.find()) {
            String name = chosen.group(1);
            keys.addAll(
                    CLASS_KEYS.getOrDefault(name.substring(name.lastIndexOf('.') + 1), List.of()));
        } else if (CLASSES.containsKey(option)) {
            keys.add("class");
        }
        keys.addAll(KEYS.getOrDefault(option, List.of()));
        keys.removeIf(key -> inside.contains("'" + key + "'"));
        return within(quote, quoted(keys));
    }

    private static List<String> quoted(List<String> words) {
        return words.stream().map(word -> "'" + word + "'").toList();
    }

    /// Without the quote that stands there already.
    private static List<String> within(String quote, List<String> words) {
        return quote.isEmpty()
                ? words
                : words.stream()
                        .filter(word -> word.startsWith(quote))
                        .map(word -> word.substring(1))
                        .toList();
    }
}
