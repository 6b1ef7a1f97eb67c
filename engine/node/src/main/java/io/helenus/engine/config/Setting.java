package io.helenus.engine.config;

import static io.helenus.engine.config.ValueKind.addresses;
import static io.helenus.engine.config.ValueKind.booleans;
import static io.helenus.engine.config.ValueKind.constants;
import static io.helenus.engine.config.ValueKind.durations;
import static io.helenus.engine.config.ValueKind.integers;
import static io.helenus.engine.config.ValueKind.paths;
import static io.helenus.engine.config.ValueKind.rates;
import static io.helenus.engine.config.ValueKind.sizes;

import io.helenus.commitlog.SegmentKind;
import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.messaging.InternodeCompression;
import io.helenus.engine.dynamodb.transfer.AllowedLocation;
import io.helenus.engine.replication.hints.HintsCompression;
import io.helenus.engine.util.loop.IoTransport;
import io.helenus.gossip.Location;
import io.helenus.gossip.detector.DetectorSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The declaration of a setting: its name, its syntax and limits, and its default. [Settings#get] returns its value.
///
/// Declare a setting here or in a [Feature], and document it at the same position in `conf/helenus.yaml`; a test
/// compares the names, their order and the defaults.
///
/// A default may depend on the machine and on settings that are declared earlier.
public final class Setting<T> {
    static final String CLASS_NAME = ".class_name";
    private static final int PORT_MAX = 65_535;
    private static final long KIB = 1L << 10;
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final long TIB = 1L << 40;

    // Filled by the declarations below; does not change after this class is initialized.
    private static final List<Setting<?>> DECLARED = new ArrayList<>();

    public static final Setting<String> CLUSTER_NAME =
            of("cluster_name", ValueKind.texts(), "Helenus");
    public static final Setting<String> DATA_CENTER =
            of("data_center", ValueKind.names(), "datacenter1");
    public static final Setting<String> RACK = of("rack", ValueKind.names(), "rack1");
    public static final Setting<EndpointSnitch> ENDPOINT_SNITCH =
            derived(
                    "endpoint_snitch",
                    ValueKind.snitches(),
                    values ->
                            Location.DEFAULT.equals(
                                            new Location(values.get(DATA_CENTER), values.get(RACK)))
                                    ? EndpointSnitch.SIMPLE
                                    : EndpointSnitch.GOSSIPING_PROPERTY_FILE);
    public static final Setting<Integer> NUM_TOKENS = of("num_tokens", integers(1, 1024), 16);
    public static final Setting<List<Long>> INITIAL_TOKEN =
            of("initial_token", ValueKind.tokens(), List.of());
    public static final Setting<Integer> ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR =
            of("allocate_tokens_for_local_replication_factor", integers(1, 64), 3);
    public static final Setting<Optional<String>> REPLACE_ADDRESS =
            of("replace_address", ValueKind.optionalTexts(), Optional.empty());
    public static final Setting<Optional<String>> REPLACE_ADDRESS_FIRST_BOOT =
            of("replace_address_first_boot", ValueKind.optionalTexts(), Optional.empty());
    public static final Setting<Boolean> REPLACE_ACCEPT_DATA_LOSS =
            of("replace_accept_data_loss", booleans(), false);
    public static final Setting<Duration> METADATA_MEMBER_REPLACE_AFTER =
            of(
                    "metadata_member_replace_after",
                    durations(Duration.ofSeconds(1), Duration.ofDays(365)),
                    Duration.ofMinutes(10));

    public static final Setting<Path> DATA_FILE_DIRECTORIES =
            derived(
                    "data_file_directories",
                    ValueKind.singlePaths(),
                    values -> values.machine().inHome(".helenus/data"));
    public static final Setting<Path> COMMITLOG_DIRECTORY =
            derived(
                    "commitlog_directory",
                    paths(),
                    values -> values.get(DATA_FILE_DIRECTORIES).resolve("commitlog"));
    public static final Setting<SyncMode> COMMITLOG_SYNC =
            of("commitlog_sync", constants(SyncMode.class), SyncMode.BATCH);
    public static final Setting<Duration> COMMITLOG_SYNC_PERIOD =
            of(
                    "commitlog_sync_period",
                    durations(Duration.ofMillis(1), Duration.ofDays(1)),
                    Duration.ofSeconds(10));
    public static final Setting<Duration> COMMITLOG_SYNC_GROUP_WINDOW =
            of(
                    "commitlog_sync_group_window",
                    durations(Duration.ZERO, Duration.ofSeconds(10)),
                    Duration.ofMillis(1));
    public static final Setting<Long> COMMITLOG_SEGMENT_SIZE =
            of("commitlog_segment_size", sizes(MIB, GIB, 4 * KIB), 32 * MIB);
    public static final Setting<Long> COMMITLOG_TOTAL_SPACE =
            derived(
                    "commitlog_total_space",
                    sizes(4 * MIB, 64 * TIB, 1),
                    values ->
                            values.shareOfVolume(
                                    COMMITLOG_DIRECTORY,
                                    8,
                                    Math.max(4 * MIB, 2 * values.get(COMMITLOG_SEGMENT_SIZE)),
                                    8 * GIB));
    public static final Setting<SegmentKind> COMMITLOG_ACCESS =
            of("commitlog_access", constants(SegmentKind.class), SegmentKind.MAPPED);
    public static final Setting<Boolean> COMMITLOG_IGNORE_REPLAY_ERRORS =
            of("commitlog_ignore_replay_errors", booleans(), false);

    public static final Setting<Boolean> AUTO_SNAPSHOT = of("auto_snapshot", booleans(), true);
    public static final Setting<Duration> AUTO_SNAPSHOT_TTL =
            of(
                    "auto_snapshot_ttl",
                    durations(Duration.ZERO, Duration.ofDays(36_500)),
                    Duration.ofDays(7));
    public static final Setting<Boolean> INCREMENTAL_BACKUPS =
            of("incremental_backups", booleans(), false);

    public static final Setting<DiskFailurePolicy> DISK_FAILURE_POLICY =
            of("disk_failure_policy", constants(DiskFailurePolicy.class), DiskFailurePolicy.STOP);
    public static final Setting<CommitFailurePolicy> COMMIT_FAILURE_POLICY =
            of(
                    "commit_failure_policy",
                    constants(CommitFailurePolicy.class),
                    CommitFailurePolicy.STOP);
    public static final Setting<Long> MIN_FREE_SPACE_PER_DRIVE =
            of("min_free_space_per_drive", sizes(0, 64 * TIB, 1), 50 * MIB);
    public static final Setting<Boolean> DISK_PROTECTION_ENABLED =
            of("disk_protection_enabled", booleans(), true);

    public static final Setting<Long> MEMORY_TOTAL =
            derived(
                    "memory_total",
                    sizes(16 * MIB, 64 * TIB, 1),
                    values ->
                            mebibytes(MemoryBudget.processBytes(values.machine().heapBytesMax())));
    public static final Setting<Long> MEMTABLE_SPACE =
            derived(
                    "memtable_space",
                    sizes(4 * MIB, 64 * TIB, 1),
                    values -> mebibytes(MemoryBudget.sharedBytes(values) / 3));
    public static final Setting<Long> BLOCK_CACHE_SIZE =
            derived(
                    "block_cache_size",
                    sizes(0, 64 * TIB, 1),
                    values -> mebibytes(MemoryBudget.sharedBytes(values) / 3));
    public static final Setting<Long> NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT =
            derived(
                    "native_transport_max_request_data_in_flight",
                    sizes(MIB, 64 * GIB, 1),
                    values -> mebibytes(MemoryBudget.sharedBytes(values) / 12));
    public static final Setting<Long> NATIVE_TRANSPORT_MAX_RESULT_DATA_IN_FLIGHT =
            derived(
                    "native_transport_max_result_data_in_flight",
                    sizes(MIB, 64 * GIB, 1),
                    values -> mebibytes(MemoryBudget.sharedBytes(values) / 12));
    public static final Setting<Long> REQUEST_MEMORY_BUDGET =
            derived(
                    "request_memory_budget",
                    sizes(MIB, 64 * GIB, 1),
                    values -> Math.max(32 * MIB, mebibytes(MemoryBudget.sharedBytes(values) / 6)));
    public static final Setting<Long> MAX_REQUEST_MEMORY =
            derived(
                    "max_request_memory",
                    sizes(MIB / 2, 64 * GIB, 1),
                    values -> values.get(REQUEST_MEMORY_BUDGET) / 4 * 3);
    public static final Setting<Integer> PREPARED_STATEMENTS_MAX =
            of("prepared_statements_max", integers(1, 10_000_000), 10_000);

    public static final Setting<InetAddress> LISTEN_ADDRESS =
            of("listen_address", addresses(true), loopback());
    public static final Setting<Integer> STORAGE_PORT =
            of("storage_port", integers(0, PORT_MAX), 7000);
    public static final Setting<InetAddress> BROADCAST_ADDRESS =
            derived("broadcast_address", addresses(false), values -> values.get(LISTEN_ADDRESS));
    public static final Setting<List<InetSocketAddress>> SEEDS =
            of("seeds", ValueKind.nodes(), List.of());
    public static final Setting<Boolean> FIRST_SEED_STARTS_ALONE =
            of("first_seed_starts_alone", booleans(), false);
    public static final Setting<Boolean> MAY_FOUND_CLUSTER =
            of("may_found_cluster", booleans(), true);
    public static final Setting<Optional<String>> NODE_NAME =
            of("node_name", ValueKind.optionalNames(128), Optional.empty());
    public static final Setting<Double> PHI_CONVICT_THRESHOLD =
            of(
                    "phi_convict_threshold",
                    ValueKind.reals(DetectorSettings.THRESHOLD_MIN, DetectorSettings.THRESHOLD_MAX),
                    DetectorSettings.DEFAULT.convictThreshold());
    public static final Setting<InternodeCompression> INTERNODE_COMPRESSION =
            of(
                    "internode_compression",
                    constants(InternodeCompression.class),
                    InternodeCompression.RACK);

    public static final Setting<Boolean> START_NATIVE_TRANSPORT =
            of("start_native_transport", booleans(), true);
    public static final Setting<InetAddress> RPC_ADDRESS =
            derived("rpc_address", addresses(true), values -> values.get(LISTEN_ADDRESS));
    public static final Setting<Integer> NATIVE_TRANSPORT_PORT =
            of("native_transport_port", integers(0, PORT_MAX), 9042);
    public static final Setting<InetAddress> BROADCAST_RPC_ADDRESS =
            derived(
                    "broadcast_rpc_address",
                    addresses(false),
                    values ->
                            values.get(RPC_ADDRESS).isAnyLocalAddress()
                                    ? values.get(BROADCAST_ADDRESS)
                                    : values.get(RPC_ADDRESS));
    public static final Setting<Long> NATIVE_TRANSPORT_MAX_FRAME_SIZE =
            derived(
                    "native_transport_max_frame_size",
                    sizes(KIB, 256 * MIB, 1),
                    values ->
                            Math.min(
                                    16 * MIB,
                                    values.get(NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT)));
    public static final Setting<Integer> NATIVE_TRANSPORT_MAX_CONCURRENT_CONNECTIONS =
            of("native_transport_max_concurrent_connections", integers(-1, Integer.MAX_VALUE), -1);
    public static final Setting<Integer> NATIVE_TRANSPORT_MAX_REQUESTS_PER_CONNECTION =
            of("native_transport_max_requests_per_connection", integers(1, 32_768), 32_768);
    public static final Setting<Long> NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT_PER_CONNECTION =
            derived(
                    "native_transport_max_request_data_in_flight_per_connection",
                    sizes(KIB, 64 * GIB, 1),
                    values ->
                            Math.min(
                                    8 * MIB,
                                    values.get(NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT)));
    public static final Setting<Duration> NATIVE_TRANSPORT_STALLED_TIMEOUT =
            of(
                    "native_transport_stalled_timeout",
                    durations(Duration.ZERO, Duration.ofDays(1)),
                    Duration.ofMinutes(1));
    public static final Setting<Duration> NATIVE_TRANSPORT_IDLE_TIMEOUT =
            of(
                    "native_transport_idle_timeout",
                    durations(Duration.ZERO, Duration.ofDays(1)),
                    Duration.ZERO);
    public static final Setting<Boolean> CORRECT_CLIENT_CLOCKS =
            of("correct_client_clocks", booleans(), true);
    public static final Setting<IoTransport> NATIVE_TRANSPORT_IO =
            of("native_transport_io", constants(IoTransport.class), IoTransport.AUTO);
    public static final Setting<Integer> NATIVE_TRANSPORT_EVENT_LOOPS =
            derived(
                    "native_transport_event_loops",
                    integers(1, 1024),
                    values -> values.machine().processors());

    public static final Setting<Boolean> START_ADMIN = of("start_admin", booleans(), true);
    public static final Setting<InetAddress> ADMIN_ADDRESS =
            derived(
                    "admin_address",
                    addresses(true),
                    values -> loopbackOf(values.get(LISTEN_ADDRESS)));
    public static final Setting<Integer> ADMIN_PORT =
            derived(
                    "admin_port",
                    integers(0, PORT_MAX),
                    values -> values.get(NATIVE_TRANSPORT_PORT) == 0 ? 0 : 7_199);

    public static final Setting<Boolean> START_METRICS =
            derived("start_metrics", booleans(), values -> values.get(START_ADMIN));
    public static final Setting<InetAddress> METRICS_ADDRESS =
            derived("metrics_address", addresses(true), values -> values.get(ADMIN_ADDRESS));
    public static final Setting<Integer> METRICS_PORT =
            derived("metrics_port", integers(0, PORT_MAX), Setting::defaultMetricsPort);
    public static final Setting<Integer> METRICS_MAX_TABLES =
            of("metrics_max_tables", integers(0, 10_000), 100);

    public static final Setting<Optional<Integer>> DYNAMODB_PORT =
            of("dynamodb_port", ValueKind.optionalPorts(), Optional.empty());
    public static final Setting<String> DYNAMODB_KEYSPACE =
            of("dynamodb_keyspace", ValueKind.keyspaces(), "dynamodb");
    public static final Setting<Duration> DYNAMODB_EXPIRY_INTERVAL =
            of(
                    "dynamodb_expiry_interval",
                    durations(Duration.ofMillis(100), Duration.ofDays(1)),
                    Duration.ofSeconds(10));
    public static final Setting<List<AllowedLocation>> DYNAMODB_EXPORT_LOCATIONS =
            of("dynamodb_export_locations", ValueKind.allowedLocations(), List.of());
    public static final Setting<List<AllowedLocation>> DYNAMODB_IMPORT_LOCATIONS =
            of("dynamodb_import_locations", ValueKind.allowedLocations(), List.of());

    public static final Setting<Duration> READ_REQUEST_TIMEOUT =
            timeout("read_request_timeout", Duration.ofSeconds(5));
    public static final Setting<Duration> RANGE_REQUEST_TIMEOUT =
            timeout("range_request_timeout", Duration.ofSeconds(10));
    public static final Setting<Duration> WRITE_REQUEST_TIMEOUT =
            timeout("write_request_timeout", Duration.ofSeconds(2));
    public static final Setting<Duration> COUNTER_WRITE_REQUEST_TIMEOUT =
            timeout("counter_write_request_timeout", Duration.ofSeconds(5));
    public static final Setting<Duration> CAS_CONTENTION_TIMEOUT =
            timeout("cas_contention_timeout", Duration.ofMillis(1_800));
    public static final Setting<Duration> TRUNCATE_REQUEST_TIMEOUT =
            timeout("truncate_request_timeout", Duration.ofMinutes(1));
    public static final Setting<Duration> REQUEST_TIMEOUT =
            of(
                    "request_timeout",
                    durations(Duration.ofSeconds(1), Duration.ofDays(1)),
                    Duration.ofSeconds(10));

    public static final Setting<Boolean> HINTED_HANDOFF_ENABLED =
            of("hinted_handoff_enabled", booleans(), true);
    public static final Setting<List<String>> HINTED_HANDOFF_DISABLED_DATACENTERS =
            of("hinted_handoff_disabled_datacenters", ValueKind.nameLists(), List.of());
    public static final Setting<Duration> MAX_HINT_WINDOW =
            of(
                    "max_hint_window",
                    durations(Duration.ZERO, Duration.ofDays(36_500)),
                    Duration.ofHours(3));
    public static final Setting<Long> HINTED_HANDOFF_THROTTLE =
            of("hinted_handoff_throttle", sizes(0, TIB, 1), 0L);
    public static final Setting<Integer> MAX_HINTS_DELIVERY_THREADS =
            of("max_hints_delivery_threads", integers(1, 1024), 2);
    public static final Setting<Path> HINTS_DIRECTORY =
            derived(
                    "hints_directory",
                    paths(),
                    values -> values.get(DATA_FILE_DIRECTORIES).resolve("hints"));
    public static final Setting<Duration> HINTS_FLUSH_PERIOD =
            of(
                    "hints_flush_period",
                    durations(Duration.ofMillis(1), Duration.ofDays(1)),
                    Duration.ofSeconds(10));
    public static final Setting<Long> MAX_HINTS_FILE_SIZE =
            of("max_hints_file_size", sizes(MIB, TIB, 1), 128 * MIB);
    public static final Setting<Long> MAX_HINTS_SIZE_PER_HOST =
            of("max_hints_size_per_host", sizes(0, 64 * TIB, 1), 0L);
    public static final Setting<Long> HINTS_TOTAL_SPACE =
            derived(
                    "hints_total_space",
                    sizes(MIB, 64 * TIB, 1),
                    values -> values.shareOfVolume(HINTS_DIRECTORY, 8, 16 * MIB, TIB));
    public static final Setting<Boolean> AUTO_HINTS_CLEANUP_ENABLED =
            of("auto_hints_cleanup_enabled", booleans(), false);
    public static final Setting<HintsCompression> HINTS_COMPRESSION =
            of("hints_compression", ValueKind.hintsCompressions(), HintsCompression.NONE);

    public static final Setting<Integer> CONCURRENT_READS =
            derived(
                    "concurrent_reads",
                    integers(1, 4096),
                    values -> values.machine().readerThreads());
    public static final Setting<Integer> CONCURRENT_READS_QUEUE =
            of("concurrent_reads_queue", integers(1, 1_000_000), 4096);

    public static final Setting<Integer> TOMBSTONE_WARN_THRESHOLD =
            of("tombstone_warn_threshold", integers(0, Integer.MAX_VALUE), 1_000);
    public static final Setting<Integer> TOMBSTONE_FAILURE_THRESHOLD =
            of("tombstone_failure_threshold", integers(0, Integer.MAX_VALUE), 100_000);
    public static final Setting<Long> LOCAL_READ_SIZE_WARN_THRESHOLD =
            readSize("local_read_size_warn_threshold");
    public static final Setting<Long> LOCAL_READ_SIZE_FAIL_THRESHOLD =
            readSize("local_read_size_fail_threshold");
    public static final Setting<Long> COORDINATOR_READ_SIZE_WARN_THRESHOLD =
            readSize("coordinator_read_size_warn_threshold");
    public static final Setting<Long> COORDINATOR_READ_SIZE_FAIL_THRESHOLD =
            readSize("coordinator_read_size_fail_threshold");

    public static final Setting<Long> BATCH_SIZE_WARN_THRESHOLD =
            of("batch_size_warn_threshold", sizes(0, 64 * TIB, 1), 5 * KIB);
    public static final Setting<Long> BATCH_SIZE_FAIL_THRESHOLD =
            of("batch_size_fail_threshold", sizes(0, 64 * TIB, 1), 50 * KIB);
    public static final Setting<Integer> UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD =
            of(
                    "unlogged_batch_across_partitions_warn_threshold",
                    integers(0, Integer.MAX_VALUE),
                    10);
    public static final Setting<Duration> SLOW_QUERY_LOG_TIMEOUT =
            of(
                    "slow_query_log_timeout",
                    durations(Duration.ZERO, Duration.ofDays(1)),
                    Duration.ofMillis(500));

    public static final Setting<Boolean> USER_DEFINED_FUNCTIONS_ENABLED =
            of("user_defined_functions_enabled", booleans(), false);
    public static final Setting<Duration> USER_DEFINED_FUNCTIONS_WARN_TIMEOUT =
            of(
                    "user_defined_functions_warn_timeout",
                    durations(Duration.ofMillis(1), Duration.ofMinutes(1)),
                    Duration.ofMillis(500));
    public static final Setting<Duration> USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT =
            of(
                    "user_defined_functions_fail_timeout",
                    durations(Duration.ofMillis(1), Duration.ofMinutes(1)),
                    Duration.ofMillis(1_500));

    public static final Setting<Boolean> MATERIALIZED_VIEWS_ENABLED =
            of("materialized_views_enabled", booleans(), true);
    public static final Setting<Boolean> DYNAMIC_DATA_MASKING_ENABLED =
            derived(
                    "dynamic_data_masking_enabled",
                    booleans(),
                    values -> Setting.AUTHENTICATION.options(values).isEnabled());

    public static final Setting<Integer> CONCURRENT_COMPACTORS =
            derived(
                    "concurrent_compactors",
                    integers(1, 1024),
                    values -> Math.max(2, values.machine().storageThreads()));
    public static final Setting<Integer> MAX_SUBCOMPACTIONS =
            of("max_subcompactions", integers(0, 1024), 0);
    public static final Setting<Integer> MEMTABLE_FLUSH_WRITERS =
            of("memtable_flush_writers", integers(0, 1024), 0);
    public static final Setting<Long> MIN_SSTABLE_FRAGMENT_SIZE =
            of("min_sstable_fragment_size", sizes(KIB, TIB, 1), 64 * MIB);
    public static final Setting<Long> MAX_SSTABLE_SIZE =
            of("max_sstable_size", sizes(0, TIB, 1), 0L);
    public static final Setting<Long> COMPACTION_THROUGHPUT =
            derived(
                    "compaction_throughput",
                    rates(0, 1_000_000L * MIB, MIB),
                    values -> Math.max(2, values.machine().storageThreads()) * 32L * MIB);
    public static final Setting<Long> STREAM_THROUGHPUT_OUTBOUND =
            of("stream_throughput_outbound", rates(0, 1_000_000L * MIB, 1), 0L);
    public static final Setting<Boolean> AUTO_REPAIR_ENABLED =
            of("auto_repair_enabled", booleans(), true);
    public static final Setting<Long> AUTO_REPAIR_THROUGHPUT =
            of("auto_repair_throughput", rates(0, 1_000_000L * MIB, MIB), 0L);
    public static final Setting<Duration> AUTO_REPAIR_FULL_INTERVAL =
            of(
                    "auto_repair_full_interval",
                    durations(Duration.ofSeconds(1), Duration.ofDays(36_500)),
                    Duration.ofDays(14));
    public static final Setting<Long> REPAIR_THROUGHPUT =
            of("repair_throughput", rates(0, 1_000_000L * MIB, MIB), 0L);
    public static final Setting<Boolean> ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION =
            of("allow_unsafe_aggressive_sstable_expiration", booleans(), false);

    // Each of these constructors declares a group of settings that are checked and read together.
    static final GuardrailSettings GUARDRAILS = new GuardrailSettings();
    static final TlsSettings CLIENT_TLS = TlsSettings.forClients();
    static final TlsSettings INTERNODE_TLS = TlsSettings.forNodes();
    static final AuthenticationSettings AUTHENTICATION = new AuthenticationSettings();
    static final OidcSettings OIDC = new OidcSettings();
    static final AuthorizationSettings AUTHORIZATION = new AuthorizationSettings();
    static final PasswordSettings PASSWORDS = new PasswordSettings();
    static final AuditSettings AUDIT = new AuditSettings();
    static final EncryptionSettings ENCRYPTION = new EncryptionSettings();
    static final BackupSettings BACKUP = new BackupSettings();

    private final String name;
    private final ValueKind<T> kind;
    private final Function<SettingValues, T> byDefault;
    private final boolean isMutableFeature;

    private Setting(
            String name,
            ValueKind<T> kind,
            Function<SettingValues, T> byDefault,
            boolean isMutableFeature) {
        this.isMutableFeature = isMutableFeature;
        this.name = name;
        this.kind = kind;
        this.byDefault = byDefault;
    }

    /// Creates a setting for [Feature#settings].
    public static <T> Setting<T> ofFeature(String name, ValueKind<T> kind, T byDefault) {
        return new Setting<>(name, kind, _ -> byDefault, false);
    }

    /// The same for a setting that can change at run time. Its service calls [LiveSettings#bind], or reads [LiveSettings#current].
    public static <T> Setting<T> ofMutableFeature(String name, ValueKind<T> kind, T byDefault) {
        return new Setting<>(name, kind, _ -> byDefault, true);
    }

    /// Declares a setting with a constant default.
    static <T> Setting<T> of(String name, ValueKind<T> kind, T byDefault) {
        return derived(name, kind, _ -> byDefault);
    }

    /// Declares a setting whose default depends on the machine or on other settings.
    static <T> Setting<T> derived(
            String name, ValueKind<T> kind, Function<SettingValues, T> byDefault) {
        Setting<T> setting = new Setting<>(name, kind, byDefault, false);
        DECLARED.add(setting);
        return setting;
    }

    /// A limit on what a read may scan or return; 0, the default, is no limit.
    private static Setting<Long> readSize(String name) {
        return of(name, sizes(0, 64 * TIB, 1), 0L);
    }

    /// A request timeout. Below the minimum, healthy replicas would time out.
    private static Setting<Duration> timeout(String name, Duration byDefault) {
        return of(name, durations(Duration.ofMillis(10), Duration.ofDays(1)), byDefault);
    }

    public String name() {
        return name;
    }

    boolean isMutableFeature() {
        return isMutableFeature;
    }

    ValueKind<T> kind() {
        return kind;
    }

    T defaultValue(SettingValues values) {
        return byDefault.apply(values);
    }

    /// The address itself if it is a loopback address.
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
        return Collections.unmodifiableList(Index.ALL);
    }

    /// Cassandra accepts both `x: Name` and `x: {class_name: Name}`, so either finds the setting.
    static @Nullable Setting<?> named(String name) {
        Setting<?> exact = Index.BY_NAME.get(name);
        if (exact != null) {
            return exact;
        }
        return Index.BY_NAME.get(
                name.endsWith(CLASS_NAME)
                        ? name.substring(0, name.length() - CLASS_NAME.length())
                        : name + CLASS_NAME);
    }

    /// Whether a file may give a map under this name: it is a setting, or a prefix of settings.
    static boolean isSection(String name) {
        String next = Index.BY_NAME.ceilingKey(name + ".");
        return Index.BY_NAME.containsKey(name) || (next != null && next.startsWith(name + "."));
    }

    /// A free port if the admin port is one, or if another port of the node has taken the usual number.
    private static int defaultMetricsPort(SettingValues values) {
        int usual = 9_180;
        int admin = values.get(ADMIN_PORT);
        List<Integer> taken =
                List.of(admin, values.get(NATIVE_TRANSPORT_PORT), values.get(STORAGE_PORT));
        return admin == 0 || taken.contains(usual) ? 0 : usual;
    }

    /// All settings. It is initialized after `Setting`, which the initializers of the features use.
    private static final class Index {
        static final List<Setting<?>> ALL = new ArrayList<>(DECLARED);
        static final NavigableMap<String, Setting<?>> BY_NAME = new TreeMap<>();

        static {
            for (Feature feature : Feature.all()) {
                ALL.addAll(feature.settings());
            }
            for (Setting<?> setting : ALL) {
                if (BY_NAME.putIfAbsent(setting.name, setting) != null) {
                    throw new IllegalStateException(
                            "Setting " + setting.name + " is declared twice");
                }
            }
        }
    }
}
