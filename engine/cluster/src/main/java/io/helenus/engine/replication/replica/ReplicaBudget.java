package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.util.budget.ByteBudget;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.threads.CacheLinePadding;
import io.helenus.engine.util.threads.ThreadStripes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits replica requests, bounds the memory of those that wait, and enforces their deadlines. Any thread; nothing blocks.
///
/// A task that finishes within [#run] takes no lock and reads no clock. Any other task is charged until it finishes, whatever
/// it waits for. While the budget is used up new tasks are rejected; a task of any size is admitted below the limit, so large
/// writes do not starve.
///
/// Rejecting is preferred to pausing the connection, which also carries reads, and to pausing all connections, which would
/// keep this node from reading the responses to its own requests. [io.helenus.engine.replication.write.WriteRound] turns rejections into backpressure.
public final class ReplicaBudget {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaBudget.class);

    /// The shortest time between two scans for expired tasks, and so the most by which a timeout is late.
    public static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String name;
    private final long bytesMax;
    private final MonotonicClock nanoTime;
    private final Timer timer;
    private final Runnable dropExpired;
    private final LogLimiter logged;
    private final ByteBudget bytes;
    private final WaitingTasks[] stripes = new WaitingTasks[ThreadStripes.COUNT];

    /// @param name of the requests, for the log
    /// @param dropExpired removes tasks that have timed out from the queue in which they wait
    ReplicaBudget(
            String name,
            long bytesMax,
            MonotonicClock nanoTime,
            Timer timer,
            Runnable dropExpired) {
        this.name = name;
        this.bytesMax = bytesMax;
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.dropExpired = dropExpired;
        logged = new LogLimiter(nanoTime);
        bytes = ByteBudget.striped(bytesMax);
        Arrays.setAll(stripes, _ -> new WaitingTasks());
    }

    /// Starts a task or rejects it.
    void run(ReplicaTask task) {
        long limit = task.origin().share(bytesMax);
        long used = bytes.reserved() < limit ? 0 : bytes.used();
        if (used > 0 && used >= limit) {
            logRejection(task.origin(), used);
            task.endTicket();
            task.rejected();
            return;
        }
        task.start();
        if (!task.isFinished()) {
            stripes[ThreadStripes.current()].charge(task);
        }
    }

    boolean anyWaiting(Predicate<ReplicaTask> matches) {
        return Arrays.stream(stripes).anyMatch(stripe -> stripe.any(matches));
    }

    /// Expires waiting tasks before their deadline.
    ///
    /// @return their number
    int cancel(Predicate<ReplicaTask> matches) {
        List<ReplicaTask> cancelled = new ArrayList<>();
        for (WaitingTasks stripe : stripes) {
            stripe.expire(matches, cancelled);
        }
        cancelled.forEach(ReplicaTask::cancelled);
        return cancelled.size();
    }

    private void logRejection(WriteOrigin origin, long used) {
        if (logged.permits(origin.name())) {
            LOG.warn(
                    "Overloaded: rejecting {} (origin {}) while {} KiB of them wait; the limit is {} KiB."
                            + " Logged at most once a minute",
                    name,
                    origin,
                    used >> 10,
                    origin.share(bytesMax) >> 10);
        }
    }

    /// The waiting tasks that the threads of one stripe have started, with their timer.
    final class WaitingTasks extends CacheLinePadding {
        private @Nullable ReplicaTask first; // guarded by this, as the rest
        private @Nullable ReplicaTask last;
        private boolean isScanPlanned;
        private long scanNanos;

        private synchronized void charge(ReplicaTask task) {
            task.budget = this;
            if (task.isFinished()) {
                return;
            }
            task.chargedBytes = task.payloadBytes() + ReplicaTask.OVERHEAD_BYTES;
            bytes.take(task.chargedBytes);
            task.previous = last;
            if (last == null) {
                first = task;
            } else {
                last.next = task;
            }
            last = task;
            if (!isScanPlanned || task.deadlineNanos() + TICK_NANOS - scanNanos < 0) {
                planScan(task.deadlineNanos());
            }
        }

        /// A result that comes after the deadline is a timeout even if no scan has seen it yet: the write barrier relies on no
        /// write being acknowledged after its deadline.
        ///
        /// @return whether the task has finished in time
        boolean release(ReplicaTask task) {
            synchronized (this) {
                unlink(task);
                if (task.isTimedOut) {
                    return false;
                }
                if (nanoTime.getAsLong() - task.deadlineNanos() < 0) {
                    return true;
                }
                task.isTimedOut = true;
            }
            task.timedOut();
            return false;
        }

        private synchronized boolean any(Predicate<ReplicaTask> matches) {
            for (ReplicaTask task = first; task != null; task = task.next) {
                if (!task.isTimedOut && matches.test(task)) {
                    return true;
                }
            }
            return false;
        }

        private synchronized void expire(Predicate<ReplicaTask> matches, List<ReplicaTask> into) {
            for (ReplicaTask task = first; task != null; task = task.next) {
                if (!task.isTimedOut && matches.test(task)) {
                    task.isTimedOut = true;
                    into.add(task);
                }
            }
        }

        private synchronized void unlink(ReplicaTask task) {
            if (task.chargedBytes == 0) {
                return;
            }
            boolean _ = bytes.giveBack(task.chargedBytes);
            task.chargedBytes = 0;
            if (task.previous == null) {
                first = task.next;
            } else {
                task.previous.next = task.next;
            }
            if (task.next == null) {
                last = task.previous;
            } else {
                task.next.previous = task.previous;
            }
            task.previous = null;
            task.next = null;
        }

        private void planScan(long dueNanos) {
            long now = nanoTime.getAsLong();
            long delay = Math.max(TICK_NANOS, dueNanos - now);
            long at = now + delay;
            if (!isScanPlanned || at - scanNanos < 0) {
                isScanPlanned = true;
                scanNanos = at;
                timer.after(delay, () -> scan(at));
            }
        }

        private void scan(long plannedNanos) {
            List<ReplicaTask> expired = takeExpired(plannedNanos);
            if (expired.isEmpty()) {
                return;
            }
            if (logged.permits("timeouts")) {
                LOG.warn(
                        "{} {} timed out on this node while {} KiB of them wait. Logged at most once a minute",
                        expired.size(),
                        name,
                        bytes.used() >> 10);
            }
            for (ReplicaTask task : expired) {
                try {
                    task.timedOut();
                } catch (RuntimeException e) {
                    LOG.error("Failed to report the timeout of a replica request", e);
                }
            }
            dropExpired.run();
        }

        private synchronized List<ReplicaTask> takeExpired(long plannedNanos) {
            if (!isScanPlanned || plannedNanos != scanNanos) {
                return List.of(); // an earlier scan has replaced this one
            }
            isScanPlanned = false;
            long now = nanoTime.getAsLong();
            long earliest = Long.MAX_VALUE;
            List<ReplicaTask> expired = new ArrayList<>();
            for (ReplicaTask task = first; task != null; task = task.next) {
                long left = task.deadlineNanos() - now;
                if (left > 0) {
                    earliest = Math.min(earliest, left);
                } else if (!task.isTimedOut) {
                    task.isTimedOut = true;
                    expired.add(task);
                }
            }
            if (earliest != Long.MAX_VALUE) {
                planScan(now + earliest);
            }
            return expired;
        }
    }
}
