package io.helenus.engine.storage.memtable;

import io.helenus.engine.storage.index.format.IndexedTerms;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The node's memtable budget. Requests flushes when memtables that are not being flushed use half of it, and
/// applies backpressure to writes when all of it is used. Thread-safe.
public final class MemtableMemory {
    /// Frees memory by flushing.
    public interface Flusher {
        /// False during commit log replay, which flushes by itself.
        boolean isStarted();

        /// Whether flushes are failing.
        boolean isStuck();

        Executor executor();

        CompletableFuture<Void> flushLargest();
    }

    private final long bytesMax;
    private final Flusher flusher;
    private final MemtableReaders readers;
    private final ChunkPool chunks;
    private final RandomGenerator random;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong flushing = new AtomicLong();
    private final AtomicBoolean asked = new AtomicBoolean();
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    public MemtableMemory(
            long bytesMax, Flusher flusher, MemtableReaders readers, RandomGenerator random) {
        if (bytesMax < 1) {
            throw new IllegalArgumentException("Memtables may use %s bytes".formatted(bytesMax));
        }
        this.bytesMax = bytesMax;
        this.flusher = flusher;
        this.readers = readers;
        this.random = random;
        chunks = new ChunkPool(bytesMax);
    }

    public CountedMemtable newMemtable(long nowNanos, List<IndexedTerms> indexes) {
        return new CountedMemtable(readers, chunks, random, this, nowNanos, indexes);
    }

    void changed(long bytes) {
        long now = used.addAndGet(bytes);
        chunks.trim(bytesMax - now);
        if (now - flushing.get() > bytesMax / 2) {
            ask();
        }
    }

    private void ask() {
        if (flusher.isStarted() && !asked.get() && asked.compareAndSet(false, true)) {
            flusher.executor()
                    .execute(() -> {
                        asked.set(false);
                        var _ = flusher.flushLargest();
                    });
        }
    }

    /// A memtable of so many bytes is going to be flushed.
    void flushing(long bytes) {
        flushing.addAndGet(bytes);
    }

    /// A memtable is gone.
    void freed(long bytes, long flushingBytes) {
        used.addAndGet(-bytes);
        flushing.addAndGet(-flushingBytes);
        wakeWaiters();
    }

    /// Runs those who wait for room on the executor if there is room, or will be none.
    public void wakeWaiters() {
        Runnable next = nextWaiting();
        while (next != null) {
            flusher.executor().execute(next);
            next = nextWaiting();
        }
    }

    private @Nullable Runnable nextWaiting() {
        synchronized (waiting) {
            return hasRoom() || flusher.isStuck() ? waiting.poll() : null;
        }
    }

    public boolean needsFlush() {
        return used.get() - flushing.get() > bytesMax / 2;
    }

    public boolean hasRoom() {
        return used.get() < bytesMax;
    }

    /// Runs the callback on the executor as soon as there is room.
    public void whenRoom(Runnable callback) {
        synchronized (waiting) {
            waiting.add(callback);
        }
        wakeWaiters();
    }

    public long used() {
        return used.get();
    }

    public long bytesMax() {
        return bytesMax;
    }
}
