package io.helenus.commitlog;

import io.helenus.commitlog.agent.LogAgent;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.files.SegmentMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Records in the segments' headers how far they are durable. A mark lets replay tell corruption from a torn write, and no
/// acknowledgement depends on it. The prepare agent therefore writes the marks, and a sync stays one write.
final class SegmentMarks {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final AtomicBoolean isBehind = new AtomicBoolean();

    // The prepare agent's.
    private final ByteBuffer page = SegmentFormat.allocatePages(SegmentFormat.RECORDS_AT);
    private long dueNanos;

    SegmentMarks(long nowNanos) {
        dueNanos = nowNanos;
    }

    /// For the sync agent, after a sync.
    ///
    /// @return whether the prepare agent has to be woken
    boolean fallBehind() {
        return !isBehind.getAndSet(true);
    }

    /// Seals the full segments that have become durable, and marks the active one unless that was done a moment ago.
    ///
    /// @return nanoseconds until the next mark is due, or `UNTIL_WOKEN`
    long write(Segment[] segments, long nowNanos) throws IOException {
        boolean isDue = nowNanos - dueNanos >= 0 && isBehind.getAndSet(false);
        for (Segment segment : segments) {
            if (segment.complete) {
                continue;
            }
            if (segment.isFullySynced()) {
                write(segment, true);
                segment.file().force();
                segment.complete = true;
            } else if (isDue && segment.durableTo > SegmentFormat.RECORDS_AT) {
                write(segment, false);
                dueNanos = nowNanos + INTERVAL_NANOS;
            }
        }
        return isBehind.get() ? Math.max(0, dueNanos - nowNanos) : LogAgent.UNTIL_WOKEN;
    }

    /// Writes the whole header page, because direct I/O cannot write less.
    private void write(Segment segment, boolean isSealed) throws IOException {
        if (segment.file().size() < segment.capacity) {
            throw new IOException(segment.path + " has been truncated");
        }
        SegmentMark mark = new SegmentMark(++segment.markSequence, segment.durableTo, isSealed);
        ByteBuffer header = segment.headerPage();
        header.put(mark.at(), mark.encode(segment.id).array());
        segment.file().write(page.clear().put(0, header, 0, header.limit()), 0);
    }
}
