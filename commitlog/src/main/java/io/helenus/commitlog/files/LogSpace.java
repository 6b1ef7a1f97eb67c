package io.helenus.commitlog.files;

import java.util.function.LongSupplier;

/// The disk space that a log can release: its full segments, and those that await reuse. Thread-safe.
public final class LogSpace {
    /// More than a disk takes between two checks.
    private static final long NEARLY_FULL_BYTES = 1L << 30;

    private final int segmentBytes;
    private final long totalBytesMax;
    private final Runnable wakeAgent;
    private volatile long releasableBytes;
    private volatile long releasableSegmentsMax = Integer.MAX_VALUE;
    private volatile LongSupplier freeBytes = () -> Long.MAX_VALUE;
    private volatile boolean isNearlyFull;

    public LogSpace(int segmentBytes, long totalBytesMax, Runnable wakeAgent) {
        this.segmentBytes = segmentBytes;
        this.totalBytesMax = totalBytesMax;
        this.wakeAgent = wakeAgent;
    }

    public long releasableBytes() {
        return releasableBytes;
    }

    /// Makes the log delete unused segments and request flushes, until it has no more than this to release.
    public void limit(long bytes) {
        releasableSegmentsMax = Math.clamp(bytes / segmentBytes, 0, Integer.MAX_VALUE);
        if (releasableBytes > bytes) {
            wakeAgent.run();
        }
    }

    /// Starts measuring the free space, for a file system on which an append can need some. May block.
    public void watch(LongSupplier volumeFreeBytes) {
        freeBytes = volumeFreeBytes;
        checkFreeSpace();
    }

    /// To be called several times a second. May block.
    public void checkFreeSpace() {
        isNearlyFull = freeBytes.getAsLong() < NEARLY_FULL_BYTES;
    }

    /// False unless the volume is watched.
    public boolean isNearlyFull() {
        return isNearlyFull;
    }

    /// For the prepare agent, as are the methods below.
    ///
    /// @param liveBytes of the full segments and the active one
    public void publish(long liveBytes, int pooledSegments) {
        releasableBytes = Math.max(0, liveBytes + (pooledSegments - 1L) * segmentBytes);
    }

    /// Above this size the log requests flushes.
    public long liveBytesMax() {
        return Math.min(totalBytesMax, (releasableSegmentsMax + 1) * segmentBytes);
    }

    /// A log at its configured size may keep one file more, or it would never reuse a segment.
    public long pooledSegmentsMax(long liveBytes) {
        long segmentsMax = Math.min(totalBytesMax / segmentBytes, releasableSegmentsMax) + 1;
        return Math.max(0, segmentsMax - Math.ceilDiv(liveBytes, segmentBytes));
    }
}
