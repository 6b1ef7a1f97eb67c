package io.helenus.engine.storage.memtable;

import io.helenus.engine.util.threads.ThreadStripes;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Tracks the in-flight writes to one memtable. A write enters the group before its commit log append, and leaves after
/// it is applied, on the thread that applies it. Switching the memtable closes the group, and the flusher is notified
/// when the last write has left. A memtable that is being flushed therefore holds every write whose log position the
/// flush will release.
///
/// Entering and leaving are one atomic addition each, on a counter that few threads share. A writer increments before
/// it checks whether the group is closed, and the closing thread closes before it sums the counters, so one of the two
/// sees the other. A sum of zero after closing is final, because no write can enter any more and each write's entry is
/// counted before its exit.
public final class WriteGroup {
    private final AtomicLongArray inside = new AtomicLongArray(ThreadStripes.ARRAY_LENGTH);
    private final AtomicReference<@Nullable Runnable> whenDrained = new AtomicReference<>();
    private final AtomicReference<@Nullable Runnable> whenRetired = new AtomicReference<>();
    private volatile boolean retired;
    private volatile boolean closed;
    private volatile boolean closing;
    private final AtomicLong lateTo = new AtomicLong(Long.MIN_VALUE);

    /// @return false if the group is closed: look for the new memtable
    public boolean enter() {
        int cell = ThreadStripes.cell();
        inside.getAndIncrement(cell);
        if (!closed) {
            return true;
        }
        inside.getAndDecrement(cell);
        tellIfDrained();
        return false;
    }

    public void leave() {
        inside.getAndDecrement(ThreadStripes.cell());
        if (closed) {
            tellIfDrained();
        }
    }

    /// Whether no write is in flight. A write that enters and leaves on two threads during a sum can cancel out another, so
    /// it sums twice.
    public boolean isIdle() {
        long first = ThreadStripes.sum(inside);
        return first == 0 && ThreadStripes.sum(inside) == 0;
    }

    /// Lets nobody enter any more. Once.
    ///
    /// @param task runs once all have left, on the last one's thread or within this call: it must only
    ///     hand over to an executor
    public void close(Runnable task) {
        if (closed && !retired || !whenDrained.compareAndSet(null, task)) {
            throw new IllegalStateException("The write group is closed already");
        }
        closed = true;
        tellIfDrained();
    }

    /// Closes the group if it is open, as that of a dropped table is, and runs a task once all writes have left.
    public void retire(Runnable task) {
        whenRetired.set(task);
        retired = true;
        closed = true;
        tellIfDrained();
    }

    /// To be called before the log position is taken up to which a flush will release the log.
    public void closeSoon() {
        closing = true;
    }

    /// To be called by who has entered, with the position at which its write is in the log.
    public void logged(long position) {
        if (closing) {
            long _ = lateTo.accumulateAndGet(position, Math::max);
        }
    }

    /// Once all have left: a log position up to which there may be writes of this group, if some were
    /// logged while it was about to be closed; else less than any position. Those after the position
    /// that the flush releases are replayed although they have been flushed.
    public long lateTo() {
        return lateTo.get();
    }

    private void tellIfDrained() {
        long writes = ThreadStripes.sum(inside);
        assert writes >= 0 : "each write leaves its group once";
        if (writes == 0) {
            runOnce(whenDrained);
            runOnce(whenRetired);
        }
    }

    private static void runOnce(AtomicReference<@Nullable Runnable> pending) {
        Runnable task = pending.getAndSet(null);
        if (task != null) {
            task.run();
        }
    }
}
