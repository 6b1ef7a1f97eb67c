package io.helenus.engine.node.options;

import io.helenus.engine.config.CommitFailurePolicy;
import io.helenus.engine.config.DiskFailurePolicy;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.query.execution.BatchLimits;
import io.helenus.engine.query.select.ReadLimits;
import io.helenus.engine.server.monitoring.MetricsOptions;
import io.helenus.engine.udf.FunctionLimits;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The configuration of a node's administration, failure policies and limits.
///
/// @param adminAddress where it listens for administration; null if it does not
/// @param metrics the metrics port
/// @param autoSnapshot whether a snapshot is taken of what DROP and TRUNCATE take away
/// @param autoSnapshotTimeToLive how long such a snapshot is kept; zero for ever
/// @param incrementalBackups whether flushed files are also kept in `backups`, at first
/// @param diskFailurePolicy what happens when files cannot be read or written
/// @param commitFailurePolicy what happens when the commit log fails
/// @param roomBytesMin free space below which writes are refused; 0 for none
/// @param readLimits from what size on reads warn or fail
/// @param batchLimits from what size on batches warn or are refused
/// @param slowQueryTimeout from when on a statement is slow, and told in the log; zero for never
/// @param functions whether there are user-defined functions, and what they may take
/// @param allowViews whether materialized views may be created
/// @param columnMasks whether columns may be defined with masks
/// @param settings for `system_views.settings`, and for the services that read their own
/// @param death ends the process, for the policies that want that
public record OperationsOptions(
        @Nullable InetSocketAddress adminAddress,
        MetricsOptions metrics,
        boolean autoSnapshot,
        Duration autoSnapshotTimeToLive,
        boolean incrementalBackups,
        CompactionOptions compaction,
        DiskFailurePolicy diskFailurePolicy,
        CommitFailurePolicy commitFailurePolicy,
        long roomBytesMin,
        ReadLimits readLimits,
        BatchLimits batchLimits,
        Duration slowQueryTimeout,
        FunctionLimits functions,
        boolean allowViews,
        boolean columnMasks,
        Settings settings,
        Runnable death) {
    public OperationsOptions {
        Objects.requireNonNull(autoSnapshotTimeToLive, "autoSnapshotTimeToLive");
        Objects.requireNonNull(compaction, "compaction");
        Objects.requireNonNull(slowQueryTimeout, "slowQueryTimeout");
        Objects.requireNonNull(settings, "settings");
    }

    static OperationsOptions of(Settings settings, Runnable death) {
        return new OperationsOptions(
                settings.adminAddress().orElse(null),
                new MetricsOptions(
                        settings.metricsAddress().orElse(null),
                        settings.isMetricsPortSet(),
                        settings.metricsTablesMax()),
                settings.autoSnapshot(),
                settings.autoSnapshotTimeToLive(),
                settings.incrementalBackups(),
                new CompactionOptions(
                        settings.concurrentCompactors(),
                        settings.compactionThroughputMiB(),
                        settings.allowUnsafeExpiration()),
                settings.diskFailurePolicy(),
                settings.commitFailurePolicy(),
                settings.freeSpaceMin(),
                new ReadLimits(
                        settings.tombstonesWarn(),
                        settings.tombstonesFail(),
                        settings.localReadBytesWarn(),
                        settings.localReadBytesFail(),
                        settings.coordinatorReadBytesWarn(),
                        settings.coordinatorReadBytesFail()),
                new BatchLimits(
                        settings.batchBytesWarn(),
                        settings.batchBytesFail(),
                        settings.unloggedBatchPartitionsWarn()),
                settings.slowQueryLogTimeout(),
                FunctionLimits.of(
                        settings.userFunctions(),
                        settings.userFunctionsWarn(),
                        settings.userFunctionsFail(),
                        Runtime.getRuntime().maxMemory()),
                settings.materializedViews(),
                settings.columnMasks(),
                settings,
                death);
    }

    /// Keeps what DROP and TRUNCATE take away for ever, and holds batches to the usual limits.
    public OperationsOptions(
            @Nullable InetSocketAddress adminAddress,
            boolean autoSnapshot,
            boolean incrementalBackups,
            CompactionOptions compaction,
            DiskFailurePolicy diskFailurePolicy,
            CommitFailurePolicy commitFailurePolicy,
            long roomBytesMin,
            ReadLimits readLimits,
            Runnable death) {
        this(
                adminAddress,
                MetricsOptions.withoutPort(),
                autoSnapshot,
                Duration.ZERO,
                incrementalBackups,
                compaction,
                diskFailurePolicy,
                commitFailurePolicy,
                roomBytesMin,
                readLimits,
                BatchLimits.defaults(),
                Duration.ZERO,
                FunctionLimits.defaults(),
                true,
                false,
                Settings.defaults(Machine.ofProcess()),
                death);
    }

    /// For a node that is a part of another program.
    public static OperationsOptions defaults() {
        return new OperationsOptions(
                null,
                true,
                false,
                CompactionOptions.defaults(),
                DiskFailurePolicy.BEST_EFFORT,
                CommitFailurePolicy.IGNORE,
                0,
                ReadLimits.defaults(),
                () -> {});
    }
}
