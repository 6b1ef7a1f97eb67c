package io.helenus.engine.config;

import io.helenus.commitlog.CommitLogOptions;
import io.helenus.engine.archive.ArchiveOptions;
import io.helenus.engine.audit.AuditOptions;
import io.helenus.engine.auth.AuthorizerOptions;
import io.helenus.engine.authentication.AuthenticationOptions;
import io.helenus.engine.encryption.EncryptionOptions;
import io.helenus.engine.hints.HintsOptions;
import io.helenus.engine.objectstore.StoreLocation;
import io.helenus.engine.placement.RequestTimeouts;
import io.helenus.engine.tls.TlsOptions;
import io.helenus.engine.transport.TransportOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Everything that an operator decided about a node, checked and immutable.
///
/// ```java
/// Settings settings = Settings.builder(Machine.ofProcess())
///         .file(Path.of("conf/helenus.yaml"))
///         .set("native_transport_port", "9043")
///         .build();
/// ```
public final class Settings {
    private final SettingValues values;
    private final List<SettingNote> notes;

    private Settings(SettingValues values, List<SettingNote> notes) {
        this.values = values;
        this.notes = List.copyOf(notes);
    }

    /// Collects settings; a later one replaces an earlier one of the same name.
    public static Builder builder(Machine machine) {
        return new Builder(machine);
    }

    /// Nothing but defaults.
    public static Settings defaults(Machine machine) {
        return new Settings(new SettingValues(machine), List.of());
    }

    /// Collects settings. Mistakes are kept for [#build], which reports them all.
    public static final class Builder {
        private final SettingValues values;
        private final List<String> problems = new ArrayList<>();
        private final List<SettingNote> notes = new ArrayList<>();
        private final Map<Setting<?>, String> givenTexts = new HashMap<>();
        private @Nullable Path folder; // of the settings file

        private Builder(Machine machine) {
            values = new SettingValues(machine);
        }

        /// Reads a `helenus.yaml` or a `cassandra.yaml`.
        ///
        /// @throws SettingsException if it cannot be read, or is no YAML
        public Builder file(Path file) {
            folder = file.toAbsolutePath().getParent();
            for (SettingsFile.Entry entry : SettingsFile.read(file, problems, notes)) {
                put(entry);
            }
            return this;
        }

        /// Takes one setting.
        public Builder set(String name, String value) {
            return set(name, value, "");
        }

        /// The same, with an origin that errors name.
        public Builder set(String name, String value, String origin) {
            Setting<?> setting = Setting.named(name);
            boolean list = setting != null && setting.kind().list();
            put(new SettingsFile.Entry(name, value, list, origin));
            return this;
        }

        /// Takes one setting in the form `name=value`, as the command line has it.
        public Builder assignment(String assignment) {
            int equals = assignment.indexOf('=');
            if (equals < 1) {
                problems.add("'%s' is not of the form name=value".formatted(assignment));
                return this;
            }
            return set(assignment.substring(0, equals).strip(), assignment.substring(equals + 1));
        }

        /// Whether the setting has a value already, so that its default is of no importance.
        public boolean isSet(String name) {
            Setting<?> setting = Setting.named(name);
            return setting != null && values.isGiven(setting);
        }

        /// The text that the setting was last given, as it was written.
        public Optional<String> given(String name) {
            return Optional.ofNullable(Setting.named(name)).map(givenTexts::get);
        }

        public Builder note(SettingNote note) {
            notes.add(note);
            return this;
        }

        /// As [Settings#notes], but also available if the settings are invalid.
        public List<SettingNote> notes() {
            return List.copyOf(notes);
        }

        private void put(SettingsFile.Entry entry) {
            String where = entry.origin().isEmpty() ? "" : " (" + entry.origin() + ")";
            Setting<?> setting = Setting.named(entry.name());
            String refusal = setting == null ? CassandraNames.refusal(entry.name()) : null;
            if (refusal != null) {
                problems.add("there is no '%s': %s%s".formatted(entry.name(), refusal, where));
                return;
            }
            if (setting == null && Setting.isSection(entry.name())) {
                problems.add("%s must be a map of settings%s".formatted(entry.name(), where));
                return;
            }
            if (setting == null) {
                String meant =
                        NearestName.of(entry.name())
                                .map("; did you mean '%s'?"::formatted)
                                .orElse("");
                problems.add("unknown setting '%s'%s%s".formatted(entry.name(), meant, where));
                return;
            }
            try {
                if (entry.list() && !setting.kind().list()) {
                    throw new InvalidValueException("a single value");
                }
                values.put(setting, resolved(setting, entry));
                givenTexts.put(setting, entry.text());
            } catch (InvalidValueException e) {
                boolean isSecret = setting.kind().trait() == ValueKind.Trait.SECRET;
                String shown = isSecret ? ValueKind.REDACTED : entry.text();
                problems.add(
                        "%s is '%s', must be %s%s"
                                .formatted(entry.name(), shown, e.wanted(), where));
            }
        }

        /// Lets a settings file be copied elsewhere together with the files that it names.
        private String resolved(Setting<?> setting, SettingsFile.Entry entry) {
            if (setting.kind().trait() != ValueKind.Trait.FILE || entry.origin().isEmpty()) {
                return entry.text();
            }
            return setting.kind().list()
                    ? Arrays.stream(entry.text().split(",", -1))
                            .map(path -> resolved(path.strip()))
                            .collect(Collectors.joining(","))
                    : resolved(entry.text());
        }

        private String resolved(String path) {
            boolean isRelative = !path.isBlank() && !path.startsWith("/") && !path.startsWith("~/");
            return isRelative && folder != null ? folder + "/" + path : path;
        }

        /// @throws SettingsException if anything is wrong; it names everything that is
        public Settings build() {
            if (problems.isEmpty()) {
                new NodePlace(values, problems).settle(folder);
            }
            if (problems.isEmpty()) {
                CassandraDirectories.check(values, problems);
                checkRelations();
                Setting.ENCRYPTION.check(values, problems);
                Setting.CLIENT_TLS.check(values, problems);
                Setting.INTERNODE_TLS.check(values, problems);
                Setting.AUTHENTICATION.check(values, Setting.CLIENT_TLS.options(values), problems);
                Setting.AUTHORIZATION.check(
                        values, Setting.AUTHENTICATION.options(values), problems);
            }
            if (!problems.isEmpty()) {
                throw new SettingsException(problems);
            }
            return new Settings(values, notes);
        }

        private void checkRelations() {
            problems.addAll(Setting.GUARDRAILS.problems(values));
            long total = values.get(Setting.MEMORY_TOTAL);
            long parts =
                    values.get(Setting.MEMTABLE_SPACE)
                            + values.get(Setting.BLOCK_CACHE_SIZE)
                            + values.get(Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT)
                            + values.get(Setting.NATIVE_TRANSPORT_MAX_RESULT_DATA_IN_FLIGHT);
            check(
                    parts <= total,
                    "memtable_space, block_cache_size, native_transport_max_request_data_in_flight and"
                            + " native_transport_max_result_data_in_flight are %s together, must be at most memory_total, %s"
                                    .formatted(
                                            ValueKind.sizeText(parts), ValueKind.sizeText(total)));
            long budget = values.get(Setting.REQUEST_MEMORY_BUDGET);
            long ofOne = values.get(Setting.MAX_REQUEST_MEMORY);
            check(
                    ofOne <= budget,
                    "max_request_memory is %s, must be at most request_memory_budget, %s"
                            .formatted(ValueKind.sizeText(ofOne), ValueKind.sizeText(budget)));
            check(
                    total <= values.machine().heapBytesMax(),
                    "memory_total is %s, must be at most the heap of the JVM (-Xmx), %s"
                            .formatted(
                                    ValueKind.sizeText(total),
                                    ValueKind.sizeText(values.machine().heapBytesMax())));
            check(
                    values.get(Setting.USER_DEFINED_FUNCTIONS_WARN_TIMEOUT)
                                    .compareTo(
                                            values.get(Setting.USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT))
                            <= 0,
                    "user_defined_functions_warn_timeout is %s, must be at most user_defined_functions_fail_timeout, %s"
                            .formatted(
                                    values.text(Setting.USER_DEFINED_FUNCTIONS_WARN_TIMEOUT),
                                    values.text(Setting.USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT)));
            atMost(
                    Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT_PER_CONNECTION,
                    Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT);
            atMost(
                    Setting.NATIVE_TRANSPORT_MAX_FRAME_SIZE,
                    Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT);
            atMost(Setting.COMMITLOG_SEGMENT_SIZE, Setting.COMMITLOG_TOTAL_SPACE);
            check(
                    values.get(Setting.TOMBSTONE_WARN_THRESHOLD)
                            <= values.get(Setting.TOMBSTONE_FAILURE_THRESHOLD),
                    "tombstone_warn_threshold is %d, must be at most tombstone_failure_threshold, %d"
                            .formatted(
                                    values.get(Setting.TOMBSTONE_WARN_THRESHOLD),
                                    values.get(Setting.TOMBSTONE_FAILURE_THRESHOLD)));
            atMostIfSet(
                    Setting.LOCAL_READ_SIZE_WARN_THRESHOLD, Setting.LOCAL_READ_SIZE_FAIL_THRESHOLD);
            atMostIfSet(
                    Setting.COORDINATOR_READ_SIZE_WARN_THRESHOLD,
                    Setting.COORDINATOR_READ_SIZE_FAIL_THRESHOLD);
            check(
                    !values.get(Setting.BROADCAST_ADDRESS).isAnyLocalAddress(),
                    "listen_address is %s, where no other node can connect to: broadcast_address must be set"
                            .formatted(values.text(Setting.LISTEN_ADDRESS)));
            check(
                    values.get(Setting.SEEDS).isEmpty() || values.get(Setting.STORAGE_PORT) > 0,
                    "seeds are given, but storage_port is 0: the node would not listen for others");
            atMost(Setting.BATCH_SIZE_WARN_THRESHOLD, Setting.BATCH_SIZE_FAIL_THRESHOLD);
            Optional<String> replaced = values.get(Setting.REPLACE_ADDRESS);
            Optional<String> atFirstBoot = values.get(Setting.REPLACE_ADDRESS_FIRST_BOOT);
            check(
                    replaced.isEmpty() || atFirstBoot.isEmpty() || replaced.equals(atFirstBoot),
                    "replace_address and replace_address_first_boot name different nodes; set only one");
            int tokens = values.get(Setting.INITIAL_TOKEN).size();
            int wanted = values.get(Setting.NUM_TOKENS);
            check(
                    tokens == 0 || tokens == wanted,
                    "initial_token has %d tokens, must have as many as num_tokens says, %d"
                            .formatted(tokens, wanted));
            Setting.BACKUP.check(values, problems);
        }

        private void atMost(Setting<Long> smaller, Setting<Long> larger) {
            check(
                    values.get(smaller) <= values.get(larger),
                    "%s is %s, must be at most %s, %s"
                            .formatted(
                                    smaller.name(),
                                    values.text(smaller),
                                    larger.name(),
                                    values.text(larger)));
        }

        /// For limits that are none at 0.
        private void atMostIfSet(Setting<Long> smaller, Setting<Long> larger) {
            if (values.get(larger) != 0) {
                atMost(smaller, larger);
            }
        }

        private void check(boolean valid, String problem) {
            if (!valid) {
                problems.add(problem);
            }
        }
    }

    /// All settings, as texts that could stand in the file, in its order. Secrets are redacted.
    public Map<String, String> texts() {
        return values.texts();
    }

    /// Cassandra's settings that were translated or ignored.
    public List<SettingNote> notes() {
        return notes;
    }

    public String clusterName() {
        return values.get(Setting.CLUSTER_NAME);
    }

    public String dataCenter() {
        return values.get(Setting.DATA_CENTER);
    }

    public String rack() {
        return values.get(Setting.RACK);
    }

    /// How the node knows where it is.
    public EndpointSnitch endpointSnitch() {
        return values.get(Setting.ENDPOINT_SNITCH);
    }

    public int numTokens() {
        return values.get(Setting.NUM_TOKENS);
    }

    /// The node's tokens, ascending; empty lets it choose [#numTokens] of them.
    public List<Long> initialTokens() {
        return values.get(Setting.INITIAL_TOKEN);
    }

    /// The replication factor for which a new node chooses its tokens.
    public int tokenAllocationFactor() {
        return values.get(Setting.ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR);
    }

    /// The dead node that this node replaces at its first start.
    public Optional<String> replaceAddress() {
        return values.get(Setting.REPLACE_ADDRESS)
                .or(() -> values.get(Setting.REPLACE_ADDRESS_FIRST_BOOT));
    }

    public Duration metadataMemberReplaceAfter() {
        return values.get(Setting.METADATA_MEMBER_REPLACE_AFTER);
    }

    /// The node's own directory.
    public Path dataDirectory() {
        return values.get(Setting.DATA_FILE_DIRECTORIES);
    }

    public CommitLogOptions commitLog() {
        return CommitLogOptions.defaults(values.get(Setting.COMMITLOG_DIRECTORY))
                .withSyncMode(values.get(Setting.COMMITLOG_SYNC))
                .withSyncPeriod(values.get(Setting.COMMITLOG_SYNC_PERIOD))
                .withGroupWindow(values.get(Setting.COMMITLOG_SYNC_GROUP_WINDOW))
                .withSegmentBytes(Math.toIntExact(values.get(Setting.COMMITLOG_SEGMENT_SIZE)))
                .withTotalBytesMax(values.get(Setting.COMMITLOG_TOTAL_SPACE))
                .withSegmentKind(values.get(Setting.COMMITLOG_ACCESS));
    }

    public boolean commitLogIgnoreReplayErrors() {
        return values.get(Setting.COMMITLOG_IGNORE_REPLAY_ERRORS);
    }

    /// Whether a snapshot is taken of what DROP and TRUNCATE take away.
    public boolean autoSnapshot() {
        return values.get(Setting.AUTO_SNAPSHOT);
    }

    /// How long such a snapshot is kept; zero for ever.
    public Duration autoSnapshotTimeToLive() {
        return values.get(Setting.AUTO_SNAPSHOT_TTL);
    }

    /// Whether flushed files are also kept as backups.
    public boolean incrementalBackups() {
        return values.get(Setting.INCREMENTAL_BACKUPS);
    }

    public DiskFailurePolicy diskFailurePolicy() {
        return values.get(Setting.DISK_FAILURE_POLICY);
    }

    public CommitFailurePolicy commitFailurePolicy() {
        return values.get(Setting.COMMIT_FAILURE_POLICY);
    }

    /// Bytes of free space below which writes are refused; 0 for none.
    public long freeSpaceMin() {
        return values.get(Setting.MIN_FREE_SPACE_PER_DRIVE);
    }

    /// Where the node listens for others.
    public InetAddress listenAddress() {
        return values.get(Setting.LISTEN_ADDRESS);
    }

    /// Where other nodes reach this one.
    public InetAddress broadcastAddress() {
        return values.get(Setting.BROADCAST_ADDRESS);
    }

    /// Where clients are told to connect.
    public InetAddress broadcastRpcAddress() {
        return values.get(Setting.BROADCAST_RPC_ADDRESS);
    }

    public int storagePort() {
        return values.get(Setting.STORAGE_PORT);
    }

    /// Nodes that are asked at the start who is in the cluster. A seed that is given by name is
    /// unresolved: the node looks it up, repeatedly.
    public List<InetSocketAddress> seeds() {
        return values.get(Setting.SEEDS).stream()
                .map(seed -> seed.getPort() == 0 ? withStoragePort(seed) : seed)
                .toList();
    }

    private InetSocketAddress withStoragePort(InetSocketAddress seed) {
        return seed.isUnresolved()
                ? InetSocketAddress.createUnresolved(seed.getHostString(), storagePort())
                : new InetSocketAddress(seed.getAddress(), storagePort());
    }

    /// How much silence makes a node count as down, as phi of the failure detector.
    public double phiConvictThreshold() {
        return values.get(Setting.PHI_CONVICT_THRESHOLD);
    }

    /// Where the node listens for clients; empty if there is to be no native protocol server.
    public Optional<InetSocketAddress> nativeAddress() {
        if (!values.get(Setting.START_NATIVE_TRANSPORT)) {
            return Optional.empty();
        }
        return Optional.of(
                new InetSocketAddress(
                        values.get(Setting.RPC_ADDRESS),
                        values.get(Setting.NATIVE_TRANSPORT_PORT)));
    }

    /// Where the node listens for administration; empty if it does not.
    public Optional<InetSocketAddress> adminAddress() {
        if (!values.get(Setting.START_ADMIN)) {
            return Optional.empty();
        }
        return Optional.of(
                new InetSocketAddress(
                        values.get(Setting.ADMIN_ADDRESS), values.get(Setting.ADMIN_PORT)));
    }

    /// Where the node serves `/metrics` and the health probes; empty if it does not.
    public Optional<InetSocketAddress> metricsAddress() {
        return Optional.of(
                        new InetSocketAddress(
                                values.get(Setting.METRICS_ADDRESS),
                                values.get(Setting.METRICS_PORT)))
                .filter(_ -> values.get(Setting.START_METRICS));
    }

    /// Whether `metrics_port` was set. Otherwise a node starts without that port if it is in use.
    public boolean isMetricsPortSet() {
        return values.isGiven(Setting.METRICS_PORT);
    }

    /// `metrics_max_tables`.
    public int metricsTablesMax() {
        return values.get(Setting.METRICS_MAX_TABLES);
    }

    /// `client_encryption_options`.
    public TlsOptions clientTls() {
        return Setting.CLIENT_TLS.options(values);
    }

    /// `server_encryption_options`.
    public TlsOptions internodeTls() {
        return Setting.INTERNODE_TLS.options(values);
    }

    /// `authenticator` and `auth_transitional_mode`.
    public AuthenticationOptions authentication() {
        return Setting.AUTHENTICATION.options(values);
    }

    /// `authorizer`, `network_authorizer` and `cidr_authorizer`.
    public AuthorizerOptions authorization() {
        return Setting.AUTHORIZATION.options(values, authentication());
    }

    /// The object store for backups, the archive and cold storage.
    public Optional<StoreLocation> backupLocation() {
        return values.get(Setting.BACKUP.location);
    }

    /// The size of the disk cache of cold SSTables.
    public long coldCacheBytes() {
        return values.get(Setting.BACKUP.coldCacheSize);
    }

    /// The time between scheduled backups; zero for no schedule.
    public Duration backupInterval() {
        return values.get(Setting.BACKUP.interval);
    }

    /// How long scheduled backups are kept; zero for ever.
    public Duration backupRetention() {
        return values.get(Setting.BACKUP.retention);
    }

    /// The limit on a node's uploads for backups; 0 for none.
    public long backupBytesPerSecond() {
        return values.get(Setting.BACKUP.throughput);
    }

    /// The `archive_` settings, which apply with a `backup_location`.
    public ArchiveOptions archive() {
        return Setting.BACKUP.archive(values);
    }

    /// `audit_logging_options`.
    public AuditOptions audit() {
        return Setting.AUDIT.options(values);
    }

    /// `transparent_data_encryption_options`
    public EncryptionOptions encryption() {
        return Setting.ENCRYPTION.options(values);
    }

    public TransportOptions transport() {
        TransportOptions defaults = TransportOptions.defaults();
        return new TransportOptions(
                values.get(Setting.NATIVE_TRANSPORT_IO),
                values.get(Setting.NATIVE_TRANSPORT_EVENT_LOOPS),
                Math.toIntExact(values.get(Setting.NATIVE_TRANSPORT_MAX_FRAME_SIZE)),
                Math.max(0, values.get(Setting.NATIVE_TRANSPORT_MAX_CONCURRENT_CONNECTIONS)),
                values.get(Setting.NATIVE_TRANSPORT_MAX_REQUESTS_PER_CONNECTION),
                values.get(Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT_PER_CONNECTION),
                values.get(Setting.NATIVE_TRANSPORT_MAX_REQUEST_DATA_IN_FLIGHT),
                defaults.outboundHighBytes(),
                defaults.outboundLowBytes(),
                defaults.outboundBytesMax(),
                values.get(Setting.NATIVE_TRANSPORT_STALLED_TIMEOUT).toMillis(),
                values.get(Setting.NATIVE_TRANSPORT_IDLE_TIMEOUT).toMillis(),
                defaults.nodelay(),
                values.get(Setting.NATIVE_TRANSPORT_MAX_RESULT_DATA_IN_FLIGHT),
                values.get(Setting.REQUEST_MEMORY_BUDGET),
                values.get(Setting.MAX_REQUEST_MEMORY));
    }

    /// The node's memory, of which memtables, cached blocks and requests in flight are parts.
    public long memoryBytes() {
        return values.get(Setting.MEMORY_TOTAL);
    }

    public long memtableBytes() {
        return values.get(Setting.MEMTABLE_SPACE);
    }

    public long blockCacheBytes() {
        return values.get(Setting.BLOCK_CACHE_SIZE);
    }

    public int preparedStatementsMax() {
        return values.get(Setting.PREPARED_STATEMENTS_MAX);
    }

    /// How long requests wait for other nodes.
    public RequestTimeouts requestTimeouts() {
        return new RequestTimeouts(
                values.get(Setting.READ_REQUEST_TIMEOUT),
                values.get(Setting.RANGE_REQUEST_TIMEOUT),
                values.get(Setting.WRITE_REQUEST_TIMEOUT),
                values.get(Setting.COUNTER_WRITE_REQUEST_TIMEOUT),
                values.get(Setting.CAS_CONTENTION_TIMEOUT),
                values.get(Setting.TRUNCATE_REQUEST_TIMEOUT));
    }

    /// Within which a client hears how its change of the schema has ended.
    public Duration schemaTimeout() {
        return values.get(Setting.REQUEST_TIMEOUT);
    }

    /// What is kept for nodes that are away.
    public HintsOptions hints() {
        return new HintsOptions(
                values.get(Setting.HINTS_DIRECTORY),
                values.get(Setting.HINTED_HANDOFF_ENABLED),
                Set.copyOf(values.get(Setting.HINTED_HANDOFF_DISABLED_DATACENTERS)),
                values.get(Setting.MAX_HINT_WINDOW),
                values.get(Setting.HINTED_HANDOFF_THROTTLE),
                values.get(Setting.MAX_HINTS_DELIVERY_THREADS),
                values.get(Setting.HINTS_FLUSH_PERIOD),
                values.get(Setting.MAX_HINTS_FILE_SIZE),
                values.get(Setting.MAX_HINTS_SIZE_PER_HOST),
                values.get(Setting.AUTO_HINTS_CLEANUP_ENABLED),
                values.get(Setting.HINTS_COMPRESSION) == HintsCompression.LZ4,
                freeSpaceMin());
    }

    /// Requests that may wait for a disk at a time.
    public int concurrentReads() {
        return values.get(Setting.CONCURRENT_READS);
    }

    /// Requests that may wait for one of [#concurrentReads] to end.
    public int concurrentReadsQueue() {
        return values.get(Setting.CONCURRENT_READS_QUEUE);
    }

    /// How long a statement may take before the log tells of it; zero for any time.
    public Duration slowQueryLogTimeout() {
        return values.get(Setting.SLOW_QUERY_LOG_TIMEOUT);
    }

    /// Tombstones above which a read warns.
    public int tombstonesWarn() {
        return values.get(Setting.TOMBSTONE_WARN_THRESHOLD);
    }

    /// Tombstones above which a read fails.
    public int tombstonesFail() {
        return values.get(Setting.TOMBSTONE_FAILURE_THRESHOLD);
    }

    /// Bytes of scanned rows above which a read warns; [Long#MAX_VALUE] for no limit, here and below.
    public long localReadBytesWarn() {
        return bytesMax(Setting.LOCAL_READ_SIZE_WARN_THRESHOLD);
    }

    public long localReadBytesFail() {
        return bytesMax(Setting.LOCAL_READ_SIZE_FAIL_THRESHOLD);
    }

    /// Bytes of a page's values above which a read warns.
    public long coordinatorReadBytesWarn() {
        return bytesMax(Setting.COORDINATOR_READ_SIZE_WARN_THRESHOLD);
    }

    public long coordinatorReadBytesFail() {
        return bytesMax(Setting.COORDINATOR_READ_SIZE_FAIL_THRESHOLD);
    }

    /// Bytes of a batch of several partitions above which its client is warned.
    public long batchBytesWarn() {
        return values.get(Setting.BATCH_SIZE_WARN_THRESHOLD);
    }

    /// Bytes of a batch of several partitions above which it is refused.
    public long batchBytesFail() {
        return values.get(Setting.BATCH_SIZE_FAIL_THRESHOLD);
    }

    /// Partitions of a batch that is not logged above which its client is warned.
    public int unloggedBatchPartitionsWarn() {
        return values.get(Setting.UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD);
    }

    private long bytesMax(Setting<Long> limit) {
        long bytes = values.get(limit);
        return bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    /// Compactions at a time.
    public int concurrentCompactors() {
        return values.get(Setting.CONCURRENT_COMPACTORS);
    }

    /// What all compactions together may read in a second; 0 for no limit.
    public int compactionThroughputMiB() {
        return Math.toIntExact(values.get(Setting.COMPACTION_THROUGHPUT) >> 20);
    }

    /// What this node may fetch from others in a second when rows are moved; 0 for no limit.
    public long streamBytesPerSecond() {
        return values.get(Setting.STREAM_THROUGHPUT_OUTBOUND);
    }

    /// Whether this node starts repairs by itself.
    public boolean autoRepair() {
        return values.get(Setting.AUTO_REPAIR_ENABLED);
    }

    /// The most that an automatic repair reads on each replica; 0 for no limit.
    public long autoRepairBytesPerSecond() {
        return values.get(Setting.AUTO_REPAIR_THROUGHPUT);
    }

    /// After which automatic repair reads a range although it has not changed.
    public Duration autoRepairFullInterval() {
        return values.get(Setting.AUTO_REPAIR_FULL_INTERVAL);
    }

    /// The most that all repairs together read on this node; 0 for no limit.
    public long repairBytesPerSecond() {
        return values.get(Setting.REPAIR_THROUGHPUT);
    }

    /// Whether clients may define functions, and call them.
    public boolean userFunctions() {
        return values.get(Setting.USER_DEFINED_FUNCTIONS_ENABLED);
    }

    /// How long a function may take before its client is warned.
    public Duration userFunctionsWarn() {
        return values.get(Setting.USER_DEFINED_FUNCTIONS_WARN_TIMEOUT);
    }

    /// How long a function may take before it is ended.
    public Duration userFunctionsFail() {
        return values.get(Setting.USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT);
    }

    /// Whether clients may create materialized views. Those that are there are kept either way.
    public boolean materializedViews() {
        return values.get(Setting.MATERIALIZED_VIEWS_ENABLED);
    }

    /// Whether columns may be defined with masks.
    public boolean columnMasks() {
        return values.get(Setting.DYNAMIC_DATA_MASKING_ENABLED);
    }

    /// Whether tables may set `unsafe_aggressive_sstable_expiration`.
    public boolean allowUnsafeExpiration() {
        return values.get(Setting.ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION);
    }

    @Override
    public String toString() {
        return texts().toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Settings settings && texts().equals(settings.texts());
    }

    @Override
    public int hashCode() {
        return texts().hashCode();
    }
}
