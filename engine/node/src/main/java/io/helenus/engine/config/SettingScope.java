package io.helenus.engine.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Classifies settings: those that can change at run time, and those that differ between nodes by nature. Stateless.
public final class SettingScope {
    public static final List<Setting<?>> READ_LIMITS =
            List.of(
                    Setting.TOMBSTONE_WARN_THRESHOLD,
                    Setting.TOMBSTONE_FAILURE_THRESHOLD,
                    Setting.LOCAL_READ_SIZE_WARN_THRESHOLD,
                    Setting.LOCAL_READ_SIZE_FAIL_THRESHOLD,
                    Setting.COORDINATOR_READ_SIZE_WARN_THRESHOLD,
                    Setting.COORDINATOR_READ_SIZE_FAIL_THRESHOLD);

    public static final List<Setting<?>> BATCH_LIMITS =
            List.of(
                    Setting.BATCH_SIZE_WARN_THRESHOLD,
                    Setting.BATCH_SIZE_FAIL_THRESHOLD,
                    Setting.UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD);

    public static final List<Setting<?>> FUNCTION_TIMEOUTS =
            List.of(
                    Setting.USER_DEFINED_FUNCTIONS_WARN_TIMEOUT,
                    Setting.USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT);

    public static final List<Setting<?>> GUARDRAILS = List.copyOf(Setting.GUARDRAILS.all());

    public static final List<Setting<?>> AUDIT = Setting.AUDIT.mutable();

    public static final Setting<Long> BACKUP_THROUGHPUT = Setting.BACKUP.throughput;

    /// What `ALTER SYSTEM RESET` itself depends on must stay out: `request_timeout`, failure detection, authentication,
    /// the ports and the memory limits.
    private static final List<Setting<?>> OTHER_MUTABLE =
            List.of(
                    Setting.READ_REQUEST_TIMEOUT,
                    Setting.RANGE_REQUEST_TIMEOUT,
                    Setting.WRITE_REQUEST_TIMEOUT,
                    Setting.COUNTER_WRITE_REQUEST_TIMEOUT,
                    Setting.CAS_CONTENTION_TIMEOUT,
                    Setting.TRUNCATE_REQUEST_TIMEOUT,
                    Setting.SLOW_QUERY_LOG_TIMEOUT,
                    Setting.AUTO_SNAPSHOT,
                    Setting.AUTO_SNAPSHOT_TTL,
                    Setting.INCREMENTAL_BACKUPS,
                    Setting.HINTED_HANDOFF_ENABLED,
                    Setting.HINTED_HANDOFF_DISABLED_DATACENTERS,
                    Setting.MAX_HINT_WINDOW,
                    Setting.HINTED_HANDOFF_THROTTLE,
                    Setting.MAX_HINTS_SIZE_PER_HOST,
                    Setting.CONCURRENT_COMPACTORS,
                    Setting.COMPACTION_THROUGHPUT,
                    Setting.STREAM_THROUGHPUT_OUTBOUND,
                    Setting.AUTO_REPAIR_ENABLED,
                    Setting.AUTO_REPAIR_THROUGHPUT,
                    Setting.REPAIR_THROUGHPUT,
                    BACKUP_THROUGHPUT);

    private static final Set<Setting<?>> MUTABLE =
            Stream.of(
                            READ_LIMITS,
                            BATCH_LIMITS,
                            FUNCTION_TIMEOUTS,
                            GUARDRAILS,
                            AUDIT,
                            SharedBackupSettings.READ_AT_START,
                            SharedBackupSettings.SCHEDULE,
                            OTHER_MUTABLE)
                    .<Setting<?>>flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> PER_NODE =
            Set.of(
                    "data_center",
                    "rack",
                    "endpoint_snitch",
                    "initial_token",
                    "replace_address_first_boot",
                    "replace_accept_data_loss",
                    "seeds",
                    "first_seed_starts_alone",
                    "may_found_cluster",
                    "node_name",
                    "spare");

    private SettingScope() {}

    /// Whether the setting with this name can change while a node runs.
    public static boolean isMutable(String name) {
        Setting<?> setting = Setting.named(name);
        return setting != null && (MUTABLE.contains(setting) || setting.isMutableFeature());
    }

    /// Whether it describes one node: its location, its role, an address, a port or a path.
    static boolean isPerNode(Setting<?> setting, SettingValues values) {
        String name = setting.name();
        return PER_NODE.contains(name)
                || name.endsWith("_address")
                || name.endsWith("_port")
                || setting.kind().trait() == ValueKind.Trait.FILE
                || values.get(setting) instanceof Path;
    }
}
