package io.helenus.engine.config;

import io.helenus.commitlog.SegmentKind;
import io.helenus.commitlog.SyncMode;
import io.helenus.engine.transport.IoTransport;
import io.helenus.gossip.Location;
import io.helenus.gossip.detector.DetectorSettings;
import io.helenus.gossip.snitch.SimpleSnitch;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One setting: its name, how its values are written, and what it is when nobody says. All of them
/// stand here, in the order of `conf/helenus.yaml`. A default may depend on the machine and on other
/// settings, never in a circle.
record Setting<T>(String name, ValueKind<T> kind, Function<SettingValues, T> byDefault) {
    private static final String CLASS_NAME = ".class_name";
    private static final int PORT_MAX = 65_535;
    private static final long KIB = 1L << 10;
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final long TIB = 1L << 40;

    static final Setting<String> CLUSTER_NAME =
            of("cluster_name", ValueKind.texts(), _ -> "Helenus");
    static final Setting<String> DATA_CENTER =
            of("data_center", ValueKind.names(), _ -> "datacenter1");
    static final Setting<String> RACK = of("rack", ValueKind.names(), _ -> "rack1");
    static final Setting<EndpointSnitch> ENDPOINT_SNITCH =
            of(
                    "endpoint_snitch",
                    ValueKind.snitches(),
                    values ->
                            SimpleSnitch.EVERYWHERE.equals(
                                            new Location(values.get(DATA_CENTER), values.get(RACK)))
                                    ? EndpointSnitch.SIMPLE
                                    : EndpointSnitch.GOSSIPING_PROPERTY_FILE);
    static final Setting<Integer> NUM_TOKENS =
            of("num_tokens", ValueKind.integers(1, 1024), _ -> 16);
    static final Setting<List<Long>> INITIAL_TOKEN =
            of("initial_token", ValueKind.tokens(), _ -> List.of());
    static final Setting<Integer> ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR =
            of("allocate_tokens_for_local_replication_factor", ValueKind.integers(1, 64), _ -> 3);
    static final Setting<Optional<String>> REPLACE_ADDRESS =
            of("replace_address", ValueKind.optionalTexts(), _ -> Optional.empty());
    static final Setting<Optional<String>> REPLACE_ADDRESS_FIRST_BOOT =
            of("replace_address_first_boot", ValueKind.optionalTexts(), _ -> Optional.empty());
    static final Setting<Duration> METADATA_MEMBER_REPLACE_AFTER =
            of(
                    "metadata_member_replace_after",
                    ValueKind.durations(Duration.ofSeconds(1), Duration.ofDays(365)),
                    _ -> Duration.ofMinutes(10));

    static final Setting<Path> DATA_FILE_DIRECTORIES =
            of(
                    "data_file_directories",
                    ValueKind.singlePaths(),
                    values -> values.machine().home().resolve(".helenus").resolve("data"));

    static final Setting<Path> COMMITLOG_DIRECTORY =
            of(
                    "commitlog_directory",
                    ValueKind.paths(),
                    values -> values.get(DATA_FILE_DIRECTORIES).resolve("commitlog"));
    static final Setting<SyncMode> COMMITLOG_SYNC =
            of("commitlog_sync", ValueKind.constants(SyncMode.class), _ -> SyncMode.PERIODIC);
    static final Setting<Duration> COMMITLOG_SYNC_PERIOD =
            of(
                    "commitlog_sync_period",
                    ValueKind.durations(Duration.ofMillis(1), Duration.ofDays(1)),
                    _ -> Duration.ofSeconds(10));
    static final Setting<Duration> COMMITLOG_SYNC_GROUP_WINDOW =
            of(
                    "commitlog_sync_group_window",
                    ValueKind.durations(Duration.ZERO, Duration.ofSeconds(10)),
                    _ -> Duration.ofMillis(1));
    static final Setting<Long> COMMITLOG_SEGMENT_SIZE =
            of("commitlog_segment_size", ValueKind.sizes(MIB, GIB, 4 * KIB), _ -> 32 * MIB);
    static final Setting<Long> COMMITLOG_TOTAL_SPACE =
            of("commitlog_total_space", ValueKind.sizes(4 * MIB, 64 * TIB, 1), _ -> 8 * GIB);
    static final Setting<SegmentKind> COMMITLOG_ACCESS =
            of("commitlog_access", ValueKind.constants(SegmentKind.class), _ -> SegmentKind.MAPPED);
    static final Setting<Boolean> COMMITLOG_IGNORE_REPLAY_ERRORS =
            of("commitlog_ignore_replay_errors", ValueKind.booleans(), _ -> false);

    static final Setting<Boolean> AUTO_SNAPSHOT =
            of("auto_snapshot", ValueKind.booleans(), _ -> true);
    static final Setting<Duration> AUTO_SNAPSHOT_TTL =
            of(
                    "auto_snapshot_ttl",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(36_500)),
                    _ -> Duration.ZERO);
    static final Setting<Boolean> INCREMENTAL_BACKUPS =
            of("incremental_backups", ValueKind.booleans(), _ -> false);

    static final Setting<DiskFailurePolicy> DISK_FAILURE_POLICY =
            of(
                    "disk_failure_policy",
                    ValueKind.constants(DiskFailurePolicy.class),
                    _ -> DiskFailurePolicy.STOP);
    static final Setting<CommitFailurePolicy> COMMIT_FAILURE_POLICY =
            of(
                    "commit_failure_policy",
                    ValueKind.constants(CommitFailurePolicy.class),
                    _ -> CommitFailurePolicy.STOP);
    static final Setting<Long> MIN_FREE_SPACE_PER_DRIVE =
            of("min_free_space_per_drive", ValueKind.sizes(0, 64 * TIB, 1), _ -> 50 * MIB);

    static final Setting<Long> MEMORY_TOTAL =
            of(
                    "memory_total",
                    ValueKind.sizes(16 * MIB, 64 * TIB, 1),
                    values -> mebibytes(values.machine().heapBytesMax() / 4 * 3));
    static final Setting<Long> MEMTABLE_SPACE =
            of(
                    "memtable_space",
                    ValueKind.sizes(4 * MIB, 64 * TIB, 1),
                    values -> mebibytes(values.get(MEMORY_TOTAL) / 3));
    static final Setting<Long> BLOCK_CACHE_SIZE =
            of(
                    "block_cache_size",
                    ValueKind.sizes(0, 64 * TIB, 1),
                    values -> mebibytes(values.get(MEMORY_TOTAL) / 3));
    static final Setting<Long> NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT =
            of(
                    "native_transport_max_request_data_in_flight",
                    ValueKind.sizes(MIB, 64 * GIB, 1),
                    values -> mebibytes(values.get(MEMORY_TOTAL) / 12));
    static final Setting<Long> NATIVE_TRANSPORT_MAX_RESULT_DATA_IN_FLIGHT =
            of(
                    "native_transport_max_result_data_in_flight",
                    ValueKind.sizes(MIB, 64 * GIB, 1),
                    values -> mebibytes(values.get(MEMORY_TOTAL) / 12));
    static final Setting<Long> REQUEST_MEMORY_BUDGET =
            of(
                    "request_memory_budget",
                    ValueKind.sizes(MIB, 64 * GIB, 1),
                    values -> Math.max(32 * MIB, mebibytes(values.get(MEMORY_TOTAL) / 6)));
    static final Setting<Long> MAX_REQUEST_MEMORY =
            of(
                    "max_request_memory",
                    ValueKind.sizes(MIB / 2, 64 * GIB, 1),
                    values -> values.get(REQUEST_MEMORY_BUDGET) / 4 * 3);
    static final Setting<Integer> PREPARED_STATEMENTS_MAX =
            of("prepared_statements_max", ValueKind.integers(1, 10_000_000), _ -> 10_000);

    static final Setting<InetAddress> LISTEN_ADDRESS =
            of("listen_address", ValueKind.addresses(true), _ -> loopback());
    static final Setting<InetAddress> BROADCAST_ADDRESS =
            of(
                    "broadcast_address",
                    ValueKind.addresses(false),
                    values -> values.get(LISTEN_ADDRESS));
    static final Setting<Integer> STORAGE_PORT =
            of("storage_port", ValueKind.integers(0, PORT_MAX), _ -> 7000);
    static final Setting<List<InetSocketAddress>> SEEDS =
            of("seeds", ValueKind.nodes(), _ -> List.of());
    static final Setting<Double> PHI_CONVICT_THRESHOLD =
            of(
                    "phi_convict_threshold",
                    ValueKind.reals(DetectorSettings.THRESHOLD_MIN, DetectorSettings.THRESHOLD_MAX),
                    _ -> DetectorSettings.DEFAULT.convictThreshold());
    static final Setting<Boolean> START_NATIVE_TRANSPORT =
            of("start_native_transport", ValueKind.booleans(), _ -> true);
    static final Setting<InetAddress> RPC_ADDRESS =
            of("rpc_address", ValueKind.addresses(true), values -> values.get(LISTEN_ADDRESS));
    static final Setting<InetAddress> BROADCAST_RPC_ADDRESS =
            of(
                    "broadcast_rpc_address",
                    ValueKind.addresses(false),
                    values ->
                            values.get(RPC_ADDRESS).isAnyLocalAddress()
                                    ? values.get(BROADCAST_ADDRESS)
                                    : values.get(RPC_ADDRESS));
    static final Setting<Integer> NATIVE_TRANSPORT_PORT =
            of("native_transport_port", ValueKind.integers(0, PORT_MAX), _ -> 9042);
    static final Setting<Long> NATIVE_TRANSPORT_MAX_FRAME_SIZE =
            of(
                    "native_transport_max_frame_size",
                    ValueKind.sizes(KIB, 256 * MIB, 1),
                    values ->
                            Math.min(
                                    16 * MIB,
                                    values.get(NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT)));
    static final Setting<Integer> NATIVE_TRANSPORT_MAX_CONCURRENT_CONNECTIONS =
            of(
                    "native_transport_max_concurrent_connections",
                    ValueKind.integers(-1, Integer.MAX_VALUE),
                    _ -> -1);
    static final Setting<Integer> NATIVE_TRANSPORT_MAX_REQUESTS_PER_CONNECTION =
            of(
                    "native_transport_max_requests_per_connection",
                    ValueKind.integers(1, 32_768),
                    _ -> 32_768);
    static final Setting<Long> NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT_PER_CONNECTION =
            of(
                    "native_transport_max_request_data_in_flight_per_connection",
                    ValueKind.sizes(KIB, 64 * GIB, 1),
                    values ->
                            Math.min(
                                    8 * MIB,
                                    values.get(NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT)));
    static final Setting<Duration> NATIVE_TRANSPORT_STALLED_TIMEOUT =
            of(
                    "native_transport_stalled_timeout",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(1)),
                    _ -> Duration.ofMinutes(1));
    static final Setting<Duration> NATIVE_TRANSPORT_IDLE_TIMEOUT =
            of(
                    "native_transport_idle_timeout",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(1)),
                    _ -> Duration.ZERO);
    static final Setting<IoTransport> NATIVE_TRANSPORT_IO =
            of(
                    "native_transport_io",
                    ValueKind.constants(IoTransport.class),
                    _ -> IoTransport.AUTO);
    static final Setting<Integer> NATIVE_TRANSPORT_EVENT_LOOPS =
            of(
                    "native_transport_event_loops",
                    ValueKind.integers(1, 1024),
                    values -> values.machine().processors());

    static final Setting<Boolean> START_ADMIN = of("start_admin", ValueKind.booleans(), _ -> true);
    static final Setting<InetAddress> ADMIN_ADDRESS =
            of(
                    "admin_address",
                    ValueKind.addresses(true),
                    values -> loopbackOf(values.get(LISTEN_ADDRESS)));
    static final Setting<Integer> ADMIN_PORT =
            of(
                    "admin_port",
                    ValueKind.integers(0, PORT_MAX),
                    values -> values.get(NATIVE_TRANSPORT_PORT) == 0 ? 0 : 7_199);

    static final Setting<Boolean> START_METRICS =
            of("start_metrics", ValueKind.booleans(), values -> values.get(START_ADMIN));
    static final Setting<InetAddress> METRICS_ADDRESS =
            of("metrics_address", ValueKind.addresses(true), values -> values.get(ADMIN_ADDRESS));
    static final Setting<Integer> METRICS_PORT =
            of("metrics_port", ValueKind.integers(0, PORT_MAX), Setting::defaultMetricsPort);
    static final Setting<Integer> METRICS_MAX_TABLES =
            of("metrics_max_tables", ValueKind.integers(0, 10_000), _ -> 100);

    static final Setting<Duration> READ_REQUEST_TIMEOUT =
            timeout("read_request_timeout", Duration.ofSeconds(5));
    static final Setting<Duration> RANGE_REQUEST_TIMEOUT =
            timeout("range_request_timeout", Duration.ofSeconds(10));
    static final Setting<Duration> WRITE_REQUEST_TIMEOUT =
            timeout("write_request_timeout", Duration.ofSeconds(2));
    static final Setting<Duration> COUNTER_WRITE_REQUEST_TIMEOUT =
            timeout("counter_write_request_timeout", Duration.ofSeconds(5));
    static final Setting<Duration> CAS_CONTENTION_TIMEOUT =
            timeout("cas_contention_timeout", Duration.ofMillis(1_800));
    static final Setting<Duration> TRUNCATE_REQUEST_TIMEOUT =
            timeout("truncate_request_timeout", Duration.ofMinutes(1));
    static final Setting<Duration> REQUEST_TIMEOUT =
            of(
                    "request_timeout",
                    ValueKind.durations(Duration.ofSeconds(1), Duration.ofDays(1)),
                    _ -> Duration.ofSeconds(10));

    static final Setting<Boolean> HINTED_HANDOFF_ENABLED =
            of("hinted_handoff_enabled", ValueKind.booleans(), _ -> true);
    static final Setting<List<String>> HINTED_HANDOFF_DISABLED_DATACENTERS =
            of("hinted_handoff_disabled_datacenters", ValueKind.nameLists(), _ -> List.of());
    static final Setting<Duration> MAX_HINT_WINDOW =
            of(
                    "max_hint_window",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(36_500)),
                    _ -> Duration.ofHours(3));
    static final Setting<Long> HINTED_HANDOFF_THROTTLE =
            of("hinted_handoff_throttle", ValueKind.sizes(0, TIB, 1), _ -> MIB);
    static final Setting<Integer> MAX_HINTS_DELIVERY_THREADS =
            of("max_hints_delivery_threads", ValueKind.integers(1, 1024), _ -> 2);
    static final Setting<Path> HINTS_DIRECTORY =
            of(
                    "hints_directory",
                    ValueKind.paths(),
                    values -> values.get(DATA_FILE_DIRECTORIES).resolve("hints"));
    static final Setting<Duration> HINTS_FLUSH_PERIOD =
            of(
                    "hints_flush_period",
                    ValueKind.durations(Duration.ofMillis(1), Duration.ofDays(1)),
                    _ -> Duration.ofSeconds(10));
    static final Setting<Long> MAX_HINTS_FILE_SIZE =
            of("max_hints_file_size", ValueKind.sizes(MIB, TIB, 1), _ -> 128 * MIB);
    static final Setting<Long> MAX_HINTS_SIZE_PER_HOST =
            of("max_hints_size_per_host", ValueKind.sizes(0, 64 * TIB, 1), _ -> 0L);
    static final Setting<Boolean> AUTO_HINTS_CLEANUP_ENABLED =
            of("auto_hints_cleanup_enabled", ValueKind.booleans(), _ -> false);
    static final Setting<HintsCompression> HINTS_COMPRESSION =
            of("hints_compression", ValueKind.hintsCompressions(), _ -> HintsCompression.NONE);

    static final Setting<Integer> CONCURRENT_READS =
            of("concurrent_reads", ValueKind.integers(1, 4096), _ -> 16);
    static final Setting<Integer> CONCURRENT_READS_QUEUE =
            of("concurrent_reads_queue", ValueKind.integers(1, 1_000_000), _ -> 4096);

    static final Setting<Integer> TOMBSTONE_WARN_THRESHOLD =
            of("tombstone_warn_threshold", ValueKind.integers(0, Integer.MAX_VALUE), _ -> 1_000);
    static final Setting<Integer> TOMBSTONE_FAILURE_THRESHOLD =
            of(
                    "tombstone_failure_threshold",
                    ValueKind.integers(0, Integer.MAX_VALUE),
                    _ -> 100_000);
    static final Setting<Long> LOCAL_READ_SIZE_WARN_THRESHOLD =
            readSize("local_read_size_warn_threshold");
    static final Setting<Long> LOCAL_READ_SIZE_FAIL_THRESHOLD =
            readSize("local_read_size_fail_threshold");
    static final Setting<Long> COORDINATOR_READ_SIZE_WARN_THRESHOLD =
            readSize("coordinator_read_size_warn_threshold");
    static final Setting<Long> COORDINATOR_READ_SIZE_FAIL_THRESHOLD =
            readSize("coordinator_read_size_fail_threshold");

    static final Setting<Long> BATCH_SIZE_WARN_THRESHOLD =
            of("batch_size_warn_threshold", ValueKind.sizes(0, 64 * TIB, 1), _ -> 5 * KIB);
    static final Setting<Long> BATCH_SIZE_FAIL_THRESHOLD =
            of("batch_size_fail_threshold", ValueKind.sizes(0, 64 * TIB, 1), _ -> 50 * KIB);
    static final Setting<Integer> UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD =
            of(
                    "unlogged_batch_across_partitions_warn_threshold",
                    ValueKind.integers(0, Integer.MAX_VALUE),
                    _ -> 10);

    static final Setting<Duration> SLOW_QUERY_LOG_TIMEOUT =
            of(
                    "slow_query_log_timeout",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(1)),
                    _ -> Duration.ofMillis(500));

    static final Setting<Integer> CONCURRENT_COMPACTORS =
            of(
                    "concurrent_compactors",
                    ValueKind.integers(1, 1024),
                    values -> Math.max(2, Math.min(8, values.machine().processors() / 2)));
    static final Setting<Long> COMPACTION_THROUGHPUT =
            of("compaction_throughput", ValueKind.rates(0, 1_000_000L * MIB, MIB), _ -> 64 * MIB);
    static final Setting<Long> STREAM_THROUGHPUT_OUTBOUND =
            of(
                    "stream_throughput_outbound",
                    ValueKind.rates(0, 1_000_000L * MIB, KIB),
                    _ -> 24 * MIB);
    static final Setting<Boolean> AUTO_REPAIR_ENABLED =
            of("auto_repair_enabled", ValueKind.booleans(), _ -> true);
    static final Setting<Long> AUTO_REPAIR_THROUGHPUT =
            of("auto_repair_throughput", ValueKind.rates(0, 1_000_000L * MIB, MIB), _ -> 16 * MIB);
    static final Setting<Duration> AUTO_REPAIR_FULL_INTERVAL =
            of(
                    "auto_repair_full_interval",
                    ValueKind.durations(Duration.ofSeconds(1), Duration.ofDays(36_500)),
                    _ -> Duration.ofDays(14));
    static final Setting<Long> REPAIR_THROUGHPUT =
            of("repair_throughput", ValueKind.rates(0, 1_000_000L * MIB, MIB), _ -> 256 * MIB);
    static final Setting<Boolean> ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION =
            of("allow_unsafe_aggressive_sstable_expiration", ValueKind.booleans(), _ -> false);

    static final Setting<Boolean> USER_DEFINED_FUNCTIONS_ENABLED =
            of("user_defined_functions_enabled", ValueKind.booleans(), _ -> false);
    static final Setting<Duration> USER_DEFINED_FUNCTIONS_WARN_TIMEOUT =
            of(
                    "user_defined_functions_warn_timeout",
                    ValueKind.durations(Duration.ofMillis(1), Duration.ofMinutes(1)),
                    _ -> Duration.ofMillis(500));
    static final Setting<Duration> USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT =
            of(
                    "user_defined_functions_fail_timeout",
                    ValueKind.durations(Duration.ofMillis(1), Duration.ofMinutes(1)),
                    _ -> Duration.ofMillis(1_500));

    static final Setting<Boolean> MATERIALIZED_VIEWS_ENABLED =
            of("materialized_views_enabled", ValueKind.booleans(), _ -> true);
    static final Setting<Boolean> DYNAMIC_DATA_MASKING_ENABLED =
            of("dynamic_data_masking_enabled", ValueKind.booleans(), _ -> false);

    static final TlsSettings CLIENT_TLS = TlsSettings.forClients();
    static final TlsSettings INTERNODE_TLS = TlsSettings.forNodes();
    static final AuthenticationSettings AUTHENTICATION = new AuthenticationSettings();
    static final AuthorizationSettings AUTHORIZATION = new AuthorizationSettings();
    static final GuardrailSettings GUARDRAILS = new GuardrailSettings();
    static final AuditSettings AUDIT = new AuditSettings();
    static final EncryptionSettings ENCRYPTION = new EncryptionSettings();
    static final BackupSettings BACKUP = new BackupSettings();

    /// Settings that are defined in classes of their own. They follow [#GENERAL].
    private static final List<List<Setting<?>>> GROUPS =
            List.of(
                    GUARDRAILS.all(),
                    CLIENT_TLS.all(),
                    INTERNODE_TLS.all(),
                    AUTHENTICATION.all(),
                    AUTHORIZATION.all(),
                    AUDIT.all(),
                    ENCRYPTION.all(),
                    BACKUP.all());

    private static final List<Setting<?>> GENERAL =
            List.of(
                    CLUSTER_NAME,
                    DATA_CENTER,
                    RACK,
                    ENDPOINT_SNITCH,
                    NUM_TOKENS,
                    INITIAL_TOKEN,
                    ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR,
                    REPLACE_ADDRESS,
                    REPLACE_ADDRESS_FIRST_BOOT,
                    METADATA_MEMBER_REPLACE_AFTER,
                    DATA_FILE_DIRECTORIES,
                    COMMITLOG_DIRECTORY,
                    COMMITLOG_SYNC,
                    COMMITLOG_SYNC_PERIOD,
                    COMMITLOG_SYNC_GROUP_WINDOW,
                    COMMITLOG_SEGMENT_SIZE,
                    COMMITLOG_TOTAL_SPACE,
                    COMMITLOG_ACCESS,
                    COMMITLOG_IGNORE_REPLAY_ERRORS,
                    AUTO_SNAPSHOT,
                    AUTO_SNAPSHOT_TTL,
                    INCREMENTAL_BACKUPS,
                    DISK_FAILURE_POLICY,
                    COMMIT_FAILURE_POLICY,
                    MIN_FREE_SPACE_PER_DRIVE,
                    MEMORY_TOTAL,
                    MEMTABLE_SPACE,
                    BLOCK_CACHE_SIZE,
                    NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT,
                    NATIVE_TRANSPORT_MAX_RESULT_DATA_IN_FLIGHT,
                    REQUEST_MEMORY_BUDGET,
                    MAX_REQUEST_MEMORY,
                    PREPARED_STATEMENTS_MAX,
                    LISTEN_ADDRESS,
                    STORAGE_PORT,
                    BROADCAST_ADDRESS,
                    SEEDS,
                    PHI_CONVICT_THRESHOLD,
                    START_NATIVE_TRANSPORT,
                    RPC_ADDRESS,
                    NATIVE_TRANSPORT_PORT,
                    BROADCAST_RPC_ADDRESS,
                    NATIVE_TRANSPORT_MAX_FRAME_SIZE,
                    NATIVE_TRANSPORT_MAX_CONCURRENT_CONNECTIONS,
                    NATIVE_TRANSPORT_MAX_REQUESTS_PER_CONNECTION,
                    NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT_PER_CONNECTION,
                    NATIVE_TRANSPORT_STALLED_TIMEOUT,
                    NATIVE_TRANSPORT_IDLE_TIMEOUT,
                    NATIVE_TRANSPORT_IO,
                    NATIVE_TRANSPORT_EVENT_LOOPS,
                    START_ADMIN,
                    ADMIN_ADDRESS,
                    ADMIN_PORT,
                    START_METRICS,
                    METRICS_ADDRESS,
                    METRICS_PORT,
                    METRICS_MAX_TABLES,
                    READ_REQUEST_TIMEOUT,
                    RANGE_REQUEST_TIMEOUT,
                    WRITE_REQUEST_TIMEOUT,
                    COUNTER_WRITE_REQUEST_TIMEOUT,
                    CAS_CONTENTION_TIMEOUT,
                    TRUNCATE_REQUEST_TIMEOUT,
                    REQUEST_TIMEOUT,
                    HINTED_HANDOFF_ENABLED,
                    HINTED_HANDOFF_DISABLED_DATACENTERS,
                    MAX_HINT_WINDOW,
                    HINTED_HANDOFF_THROTTLE,
                    MAX_HINTS_DELIVERY_THREADS,
                    HINTS_DIRECTORY,
                    HINTS_FLUSH_PERIOD,
                    MAX_HINTS_FILE_SIZE,
                    MAX_HINTS_SIZE_PER_HOST,
                    AUTO_HINTS_CLEANUP_ENABLED,
                    HINTS_COMPRESSION,
                    CONCURRENT_READS,
                    CONCURRENT_READS_QUEUE,
                    TOMBSTONE_WARN_THRESHOLD,
                    TOMBSTONE_FAILURE_THRESHOLD,
                    LOCAL_READ_SIZE_WARN_THRESHOLD,
                    LOCAL_READ_SIZE_FAIL_THRESHOLD,
                    COORDINATOR_READ_SIZE_WARN_THRESHOLD,
                    COORDINATOR_READ_SIZE_FAIL_THRESHOLD,
                    BATCH_SIZE_WARN_THRESHOLD,
                    BATCH_SIZE_FAIL_THRESHOLD,
                    UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD,
                    SLOW_QUERY_LOG_TIMEOUT,
                    USER_DEFINED_FUNCTIONS_ENABLED,
                    USER_DEFINED_FUNCTIONS_WARN_TIMEOUT,
                    USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT,
                    MATERIALIZED_VIEWS_ENABLED,
                    DYNAMIC_DATA_MASKING_ENABLED,
                    CONCURRENT_COMPACTORS,
                    COMPACTION_THROUGHPUT,
                    STREAM_THROUGHPUT_OUTBOUND,
                    AUTO_REPAIR_ENABLED,
                    AUTO_REPAIR_THROUGHPUT,
                    AUTO_REPAIR_FULL_INTERVAL,
                    REPAIR_THROUGHPUT,
                    ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION);

    private static final List<Setting<?>> ALL = concatenated();
    private static final NavigableMap<String, Setting<?>> BY_NAME = byName();

    private static <T> Setting<T> of(
            String name, ValueKind<T> kind, Function<SettingValues, T> byDefault) {
        return new Setting<>(name, kind, byDefault);
    }

    /// Of what a read may scan or return; 0 is no limit, as it is by default.
    private static Setting<Long> readSize(String name) {
        return of(name, ValueKind.sizes(0, 64 * TIB, 1), _ -> 0L);
    }

    /// Of requests. Below the least, replicas that are well would be late.
    private static Setting<Duration> timeout(String name, Duration byDefault) {
        return of(
                name,
                ValueKind.durations(Duration.ofMillis(10), Duration.ofDays(1)),
                _ -> byDefault);
    }

    private static List<Setting<?>> concatenated() {
        List<Setting<?>> all = new ArrayList<>(GENERAL);
        GROUPS.forEach(all::addAll);
        return List.copyOf(all);
    }

    private static NavigableMap<String, Setting<?>> byName() {
        NavigableMap<String, Setting<?>> settings = new TreeMap<>();
        for (Setting<?> setting : ALL) {
            settings.put(setting.name, setting);
        }
        return settings;
    }

    /// The address itself if nobody else can reach it.
    private static InetAddress loopbackOf(InetAddress address) {
        return address.isLoopbackAddress() ? address : loopback();
    }

    private static InetAddress loopback() {
        return InetAddress.ofLiteral("127.0.0.1");
    }

    /// Whole mebibytes, at least one: a default that reads well.
    private static long mebibytes(long bytes) {
        return Math.max(1, bytes / MIB) * MIB;
    }

    static List<Setting<?>> all() {
        return ALL;
    }

    /// Cassandra accepts both `x: Name` and `x: {class_name: Name}`, so either finds the setting.
    static @Nullable Setting<?> named(String name) {
        Setting<?> exact = BY_NAME.get(name);
        if (exact != null) {
            return exact;
        }
        return BY_NAME.get(
                name.endsWith(CLASS_NAME)
                        ? name.substring(0, name.length() - CLASS_NAME.length())
                        : name + CLASS_NAME);
    }

    /// Whether a file may give a map under this name: it is a setting, or a prefix of settings.
    static boolean isSection(String name) {
        String next = BY_NAME.ceilingKey(name + ".");
        return BY_NAME.containsKey(name) || (next != null && next.startsWith(name + "."));
    }

    /// A free port if the admin port is one, or if another port of the node has taken the usual number.
    private static int defaultMetricsPort(SettingValues values) {
        int usual = 9_180;
        int admin = values.get(ADMIN_PORT);
        List<Integer> taken =
                List.of(admin, values.get(NATIVE_TRANSPORT_PORT), values.get(STORAGE_PORT));
        return admin == 0 || taken.contains(usual) ? 0 : usual;
    }
}
