package io.helenus.commitlog;

import io.helenus.commitlog.files.SegmentFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/// Settings of one log. Start from [#defaults] and change with the `with…` methods.
///
/// @param segmentBytes size of each segment file, a multiple of 4096
/// @param segmentKind how segments are written
/// @param firstSegmentKind the same, for the segment that [CommitLog#open] creates. It differs by default when
///     `segmentKind` is `MAPPED`: the classes of Chronicle Bytes take 0.2 s to load, and the second segment pays that
///     cost in the background
/// @param syncMode when writes may be acknowledged
/// @param syncPeriod the longest time that appended bytes stay unsynced, in every mode
/// @param groupWindow the shortest time between the starts of two fsyncs that writes wait for, in modes `PERIODIC` and
///     `GROUP`
/// @param totalBytesMax above this, the listener is asked for flushes of the oldest dirty tables
/// @param pooledSegmentsMax how many unneeded segment files are kept for reuse, unless the log grows fast
/// @param startAfter a position that new records must come after, for instance the highest flushed position of any
///     table; [LogPosition#ZERO] if the directory alone decides
public record CommitLogOptions(
        Path directory,
        int segmentBytes,
        SegmentKind segmentKind,
        SegmentKind firstSegmentKind,
        SyncMode syncMode,
        Duration syncPeriod,
        Duration groupWindow,
        long totalBytesMax,
        int pooledSegmentsMax,
        long startAfter) {
    static final int SEGMENT_BYTES_MIN = 16 << 10;
    static final int SEGMENT_BYTES_MAX = 1 << 30;

    public CommitLogOptions {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(segmentKind, "segmentKind");
        Objects.requireNonNull(firstSegmentKind, "firstSegmentKind");
        Objects.requireNonNull(syncMode, "syncMode");
        check(
                segmentBytes >= SEGMENT_BYTES_MIN
                        && segmentBytes <= SEGMENT_BYTES_MAX
                        && segmentBytes % SegmentFormat.PAGE_BYTES == 0,
                "segmentBytes",
                segmentBytes,
                "a multiple of 4096 from " + SEGMENT_BYTES_MIN + " to " + SEGMENT_BYTES_MAX);
        check(syncPeriod.isPositive(), "syncPeriod", syncPeriod, "positive");
        check(!groupWindow.isNegative(), "groupWindow", groupWindow, "zero or more");
        check(totalBytesMax > 0, "totalBytesMax", totalBytesMax, "positive");
        check(pooledSegmentsMax >= 0, "pooledSegmentsMax", pooledSegmentsMax, "zero or more");
        check(startAfter >= 0, "startAfter", startAfter, "a position");
    }

    public static CommitLogOptions defaults(Path directory) {
        return new CommitLogOptions(
                directory,
                32 << 20,
                SegmentKind.MAPPED,
                SegmentKind.MEMORY_SEGMENT,
                SyncMode.BATCH,
                Duration.ofSeconds(10),
                Duration.ofMillis(1),
                8L << 30,
                2,
                LogPosition.ZERO);
    }

    public CommitLogOptions withSegmentBytes(int bytes) {
        return withSegments(bytes, segmentKind, firstSegmentKind);
    }

    /// Sets both kinds as a node wants them: the first segment never waits for Chronicle Bytes.
    public CommitLogOptions withSegmentKind(SegmentKind kind) {
        return withSegmentKinds(
                kind, kind == SegmentKind.MAPPED ? SegmentKind.MEMORY_SEGMENT : kind);
    }

    public CommitLogOptions withSegmentKinds(SegmentKind kind, SegmentKind first) {
        return withSegments(segmentBytes, kind, first);
    }

    public CommitLogOptions withSyncMode(SyncMode mode) {
        return withSync(mode, syncPeriod, groupWindow);
    }

    public CommitLogOptions withSyncPeriod(Duration period) {
        return withSync(syncMode, period, groupWindow);
    }

    public CommitLogOptions withGroupWindow(Duration window) {
        return withSync(syncMode, syncPeriod, window);
    }

    public CommitLogOptions withTotalBytesMax(long bytes) {
        return withLimits(bytes, pooledSegmentsMax, startAfter);
    }

    public CommitLogOptions withPooledSegmentsMax(int segments) {
        return withLimits(totalBytesMax, segments, startAfter);
    }

    public CommitLogOptions withStartAfter(long position) {
        return withLimits(totalBytesMax, pooledSegmentsMax, position);
    }

    /// Whether writes wait for their sync, which lets records collect in a log buffer. An append then never waits for the
    /// disk, and its record survives `kill -9` only once it is durable.
    public boolean isBuffered() {
        return syncMode != SyncMode.PERIODIC;
    }

    /// Largest record, its own header included. Half a segment, so that switching to a new segment
    /// always helps and never wastes more than half of the old one.
    public int recordBytesMax() {
        return (segmentBytes - SegmentFormat.RECORDS_AT) / 2;
    }

    private CommitLogOptions withSegments(
            int segmentBytes, SegmentKind segmentKind, SegmentKind firstSegmentKind) {
        return new CommitLogOptions(
                directory,
                segmentBytes,
                segmentKind,
                firstSegmentKind,
                syncMode,
                syncPeriod,
                groupWindow,
                totalBytesMax,
                pooledSegmentsMax,
                startAfter);
    }

    private CommitLogOptions withSync(
            SyncMode syncMode, Duration syncPeriod, Duration groupWindow) {
        return new CommitLogOptions(
                directory,
                segmentBytes,
                segmentKind,
                firstSegmentKind,
                syncMode,
                syncPeriod,
                groupWindow,
                totalBytesMax,
                pooledSegmentsMax,
                startAfter);
    }

    private CommitLogOptions withLimits(
            long totalBytesMax, int pooledSegmentsMax, long startAfter) {
        return new CommitLogOptions(
                directory,
                segmentBytes,
                segmentKind,
                firstSegmentKind,
                syncMode,
                syncPeriod,
                groupWindow,
                totalBytesMax,
                pooledSegmentsMax,
                startAfter);
    }

    private static void check(boolean valid, String name, Object value, String wanted) {
        if (!valid) {
            throw new IllegalArgumentException(name + " is " + value + ", must be " + wanted);
        }
    }

    static long nanos(Duration duration) {
        return duration.compareTo(Duration.ofDays(365)) > 0
                ? Duration.ofDays(365).toNanos()
                : duration.toNanos();
    }
}
