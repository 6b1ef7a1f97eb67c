package io.helenus.commitlog.memory;

import static io.helenus.commitlog.files.SegmentFormat.PAGE_BYTES;

import io.helenus.commitlog.files.LogFile;
import io.helenus.commitlog.files.SegmentFormat;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/// Segment memory that collects records in a log buffer, so that an append never waits for the disk.
///
/// A sync takes the buffer away and writes its pages with one call, while appenders fill another. The last page is padded
/// with zeros, and the next sync writes it again with the records that have followed. Its durable bytes are overwritten
/// with equal ones, so a torn write cannot harm them.
public final class BufferedMemory extends SegmentMemory {
    private static final byte[] PADDING = new byte[PAGE_BYTES];

    private final LogFile file;
    private final LogBuffers buffers;
    private final Lock lock;

    // Guarded by the lock.
    private @Nullable LogBuffer filling; // null until the first record
    private int from =
            SegmentFormat.RECORDS_AT; // the page of the segment at which the buffer starts
    private int end = SegmentFormat.RECORDS_AT;

    /// @param lock the log's, which appenders hold
    public BufferedMemory(LogFile file, LogBuffers buffers, Lock lock) {
        this.file = file;
        this.buffers = buffers;
        this.lock = lock;
    }

    @Override
    public void beginRecord(int recordEnd) {
        assert recordEnd > end : "records are appended in order";
        LogBuffer current = filling;
        if (current == null || recordEnd - from > current.capacity()) {
            filling = buffers.take(recordEnd - from);
            if (current != null) {
                current.copyTo(filling, 0, end - from);
                current.free();
            }
        }
        end = recordEnd;
    }

    @Override
    public void put(int at, byte[] source, int offset, int length) {
        Objects.requireNonNull(filling).put(at - from, source, offset, length);
    }

    @Override
    public void flush(int to) throws IOException {
        LogBuffer full;
        int writeAt;
        lock.lock();
        try {
            assert from < to && to <= end : "only appended bytes are written";
            full = Objects.requireNonNull(filling);
            writeAt = from;
            int lastPage = to & -PAGE_BYTES;
            LogBuffer next = buffers.take(end - lastPage);
            full.copyTo(next, lastPage - from, end - lastPage);
            filling = next;
            from = lastPage;
        } finally {
            lock.unlock();
        }
        try {
            int padding = -to & (PAGE_BYTES - 1);
            full.put(to - writeAt, PADDING, 0, padding);
            file.write(full.view().clear().limit(to - writeAt + padding), writeAt);
        } finally {
            buffers.release(full);
        }
    }

    @Override
    public boolean needsFlush() {
        return true;
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (filling != null) {
                buffers.release(filling);
                filling = null;
            }
        } finally {
            lock.unlock();
        }
    }
}
