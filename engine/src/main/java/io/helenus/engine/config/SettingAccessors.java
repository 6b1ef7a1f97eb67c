package io.helenus.engine.config;

import java.net.InetAddress;
import java.time.Duration;

/// The methods of [Settings] that release 0.3 had for single settings, kept for the programs that call them. New code
/// uses [#get].
public abstract sealed class SettingAccessors permits Settings {
    SettingAccessors() {}

    public abstract <T> T get(Setting<T> setting);

    /// A limit of 0 is no limit.
    final long bytesMax(Setting<Long> limit) {
        long bytes = get(limit);
        return bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    public EndpointSnitch endpointSnitch() {
        return get(Setting.ENDPOINT_SNITCH);
    }

    public int numTokens() {
        return get(Setting.NUM_TOKENS);
    }

    public int tokenAllocationFactor() {
        return get(Setting.ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR);
    }

    public Duration metadataMemberReplaceAfter() {
        return get(Setting.METADATA_MEMBER_REPLACE_AFTER);
    }

    public boolean commitLogIgnoreReplayErrors() {
        return get(Setting.COMMITLOG_IGNORE_REPLAY_ERRORS);
    }

    public boolean autoSnapshot() {
        return get(Setting.AUTO_SNAPSHOT);
    }

    public Duration autoSnapshotTimeToLive() {
        return get(Setting.AUTO_SNAPSHOT_TTL);
    }

    public boolean incrementalBackups() {
        return get(Setting.INCREMENTAL_BACKUPS);
    }

    public DiskFailurePolicy diskFailurePolicy() {
        return get(Setting.DISK_FAILURE_POLICY);
    }

    public CommitFailurePolicy commitFailurePolicy() {
        return get(Setting.COMMIT_FAILURE_POLICY);
    }

    public InetAddress broadcastAddress() {
        return get(Setting.BROADCAST_ADDRESS);
    }

    public InetAddress broadcastRpcAddress() {
        return get(Setting.BROADCAST_RPC_ADDRESS);
    }

    public double phiConvictThreshold() {
        return get(Setting.PHI_CONVICT_THRESHOLD);
    }

    public int metricsTablesMax() {
        return get(Setting.METRICS_MAX_TABLES);
    }

    public int preparedStatementsMax() {
        return get(Setting.PREPARED_STATEMENTS_MAX);
    }

    public Duration schemaTimeout() {
        return get(Setting.REQUEST_TIMEOUT);
    }

    public int concurrentReadsQueue() {
        return get(Setting.CONCURRENT_READS_QUEUE);
    }

    public Duration slowQueryLogTimeout() {
        return get(Setting.SLOW_QUERY_LOG_TIMEOUT);
    }

    public int tombstonesWarn() {
        return get(Setting.TOMBSTONE_WARN_THRESHOLD);
    }

    public int tombstonesFail() {
        return get(Setting.TOMBSTONE_FAILURE_THRESHOLD);
    }

    public long localReadBytesWarn() {
        return bytesMax(Setting.LOCAL_READ_SIZE_WARN_THRESHOLD);
    }

    public long localReadBytesFail() {
        return bytesMax(Setting.LOCAL_READ_SIZE_FAIL_THRESHOLD);
    }

    public long coordinatorReadBytesWarn() {
        return bytesMax(Setting.COORDINATOR_READ_SIZE_WARN_THRESHOLD);
    }

    public long coordinatorReadBytesFail() {
        return bytesMax(Setting.COORDINATOR_READ_SIZE_FAIL_THRESHOLD);
    }

    public long batchBytesWarn() {
        return get(Setting.BATCH_SIZE_WARN_THRESHOLD);
    }

    public long batchBytesFail() {
        return get(Setting.BATCH_SIZE_FAIL_THRESHOLD);
    }

    public int unloggedBatchPartitionsWarn() {
        return get(Setting.UNLOGGED_BATCH_ACROSS_PARTITIONS_WARN_THRESHOLD);
    }

    public int concurrentCompactors() {
        return get(Setting.CONCURRENT_COMPACTORS);
    }

    public long streamBytesPerSecond() {
        return get(Setting.STREAM_THROUGHPUT_OUTBOUND);
    }

    public boolean autoRepair() {
        return get(Setting.AUTO_REPAIR_ENABLED);
    }

    public long autoRepairBytesPerSecond() {
        return get(Setting.AUTO_REPAIR_THROUGHPUT);
    }

    public Duration autoRepairFullInterval() {
        return get(Setting.AUTO_REPAIR_FULL_INTERVAL);
    }

    public long repairBytesPerSecond() {
        return get(Setting.REPAIR_THROUGHPUT);
    }

    public boolean userFunctions() {
        return get(Setting.USER_DEFINED_FUNCTIONS_ENABLED);
    }

    public Duration userFunctionsWarn() {
        return get(Setting.USER_DEFINED_FUNCTIONS_WARN_TIMEOUT);
    }

    public Duration userFunctionsFail() {
        return get(Setting.USER_DEFINED_FUNCTIONS_FAIL_TIMEOUT);
    }

    public boolean materializedViews() {
        return get(Setting.MATERIALIZED_VIEWS_ENABLED);
    }

    public boolean columnMasks() {
        return get(Setting.DYNAMIC_DATA_MASKING_ENABLED);
    }

    public boolean allowUnsafeExpiration() {
        return get(Setting.ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION);
    }
}
