package io.helenus.commitlog;

import io.helenus.commitlog.agent.LogAgent;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Performs [QueuedAppend]s in order of arrival. This is the write agent. Any thread adds
/// without blocking.
///
/// [CommitLog#mayAppend] bounds the queue: it is false while the queue [#isFull].
final class AppendQueue implements LogAgent {
    private static final long WEIGHT_MAX = 4 << 20;

    /// Roughly the memory that an append and each of its writes retain, besides their bytes.
    private static final int APPEND_WEIGHT = 1 << 10;

    private static final int PART_WEIGHT = 256;

    private final CommitLog log;
    private final Preparer preparer;
    private final Queue<QueuedAppend> queue = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicLong weight = new AtomicLong();
    private volatile Runnable waker = () -> {};
    private volatile boolean awaitsSpace;

    /// Taken from the queue, but found no prepared space. Written under the monitor.
    private volatile @Nullable QueuedAppend blocked;

    AppendQueue(CommitLog log, Preparer preparer) {
        this.log = log;
        this.preparer = preparer;
    }

    private static long weightOf(QueuedAppend append) {
        LogRecord record = append.record();
        return APPEND_WEIGHT + (long) record.count() * PART_WEIGHT + record.recordBytes();
    }

    void add(QueuedAppend append) {
        weight.addAndGet(weightOf(append));
        queue.add(append);
        waker.run();
        if (log.isClosed() && queue.remove(append)) { // closing may have drained the queue already
            release(append);
            append.onFailure(CommitLogException.closed());
        }
    }

    /// There is at most one task for each record, whose writer stays charged for it.
    void execute(Runnable task) {
        tasks.add(task);
        waker.run();
        if (log.isClosed()) {
            runTasks(); // the agent may have stopped
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    boolean isFull() {
        return weight.get() > WEIGHT_MAX;
    }

    /// Whether [#drain] would make progress.
    private boolean hasWork() {
        return !awaitsSpace && (blocked != null || !queue.isEmpty());
    }

    @Override
    public void wakeWith(Runnable newWaker) {
        waker = newWaker;
    }

    @Override
    public long doWork(long nowNanos) {
        runTasks();
        if (hasWork()) {
            drain();
        }
        return hasWork() ? 0 : UNTIL_WOKEN;
    }

    /// The next call fails the queued appends.
    @Override
    public long doWorkFailed(Throwable thrown) {
        log.fail("The commit log's write agent failed", thrown);
        return 0;
    }

    /// Appends until the queue is empty or the prepared space is used up.
    synchronized void drain() {
        while (true) {
            runTasks();
            QueuedAppend next = blocked == null ? queue.poll() : blocked;
            if (next == null) {
                return;
            }
            blocked = null;
            if (!perform(next)) {
                blocked = next;
                awaitSpace((int) (next.record().recordBytes() - RecordBuffer.recordBytes(1, 0)));
                return;
            }
        }
    }

    /// @return false if there is no prepared space for it
    private boolean perform(QueuedAppend append) {
        long position = 0;
        RuntimeException failure = null;
        try {
            append.beforeAppend();
            position = log.append(append.record());
        } catch (CommitLogBusyException _) {
            return false;
        } catch (RuntimeException e) {
            failure = e;
        } catch (Error e) {
            failure = log.fail("Cannot append to the commit log", e);
        }
        release(append);
        try {
            if (failure == null) {
                append.onAppended(position);
            } else {
                append.onFailure(failure);
            }
        } catch (RuntimeException e) {
            Syncer.reportUncaught(e);
        }
        return true;
    }

    private void release(QueuedAppend append) {
        long freed = weightOf(append);
        long before = weight.getAndAdd(-freed);
        if (before > WEIGHT_MAX && before - freed <= WEIGHT_MAX) {
            preparer.wake(); // it notifies the callers of whenMayAppend
        }
    }

    /// @param bytes of a single part that would make a record of the same size
    private void awaitSpace(int bytes) {
        if (!awaitsSpace) {
            awaitsSpace = true;
            preparer.whenPrepared(
                    bytes,
                    () -> {
                        awaitsSpace = false;
                        waker.run();
                    });
        }
    }
}
