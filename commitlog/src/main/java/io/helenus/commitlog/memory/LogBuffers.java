package io.helenus.commitlog.memory;

import java.util.ArrayDeque;
import java.util.Deque;

/// Allocates the buffers of one log, and keeps them for reuse from one sync and segment to the next. Thread-safe.
public final class LogBuffers {
    private static final int BYTES_MIN = 64 << 10;

    /// Only an unusually large record needs more.
    private static final int KEPT_BYTES_MAX = 8 << 20;

    private static final int KEPT_MAX = 2;

    // Guarded by this.
    private final Deque<LogBuffer> idle = new ArrayDeque<>();
    private boolean usesChronicle;

    /// Replaces the JDK's buffers with those of Chronicle Bytes as they come back. The first call takes some tenths of a second
    /// to load classes, which no appender waits for.
    public void useChronicle() {
        LogBuffer first = new ChronicleBuffer(BYTES_MIN);
        synchronized (this) {
            if (!usesChronicle) {
                usesChronicle = true;
                freeIdle();
            }
            release(first);
        }
    }

    synchronized LogBuffer take(int bytes) {
        LogBuffer kept = idle.poll();
        if (kept != null && kept.capacity() >= bytes) {
            return kept;
        }
        if (kept != null) {
            kept.free();
        }
        int capacity = Math.max(BYTES_MIN, Integer.highestOneBit(Math.max(1, bytes - 1)) << 1);
        return usesChronicle ? new ChronicleBuffer(capacity) : new ForeignBuffer(capacity);
    }

    synchronized void release(LogBuffer buffer) {
        boolean isCurrentKind = usesChronicle != (buffer instanceof ForeignBuffer);
        if (isCurrentKind && buffer.capacity() <= KEPT_BYTES_MAX && idle.size() < KEPT_MAX) {
            idle.push(buffer);
        } else {
            buffer.free();
        }
    }

    /// Frees the buffers that no segment holds.
    public synchronized void freeIdle() {
        while (!idle.isEmpty()) {
            idle.pop().free();
        }
    }
}
