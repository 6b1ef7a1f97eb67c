package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.clock.IssuedTimes;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.threads.StripedLock;
import io.helenus.engine.util.threads.ThreadStripes;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/// This node's hybrid logical clock for change times, its fence, and the writes that it has stamped and not finished.
/// Times are microseconds since 1970. Any thread.
///
/// The clock advances under the stripe of the calling thread, which also has a list of that thread's tickets. It falls only
/// under all stripes. The fences change under the monitor, which is taken before any stripe.
final class ChangeClock implements IssuedTimes {
    /// A time further ahead of both the wall clock and this clock comes from a wrong clock.
    static final long LEAD_MICROS_MAX = 3 * ClockGuard.FUTURE_MICROS;

    /// No time from a tolerated clock is further ahead, including the lead that restarts add.
    private static final long REWOUND_LEAD_MICROS = 3 * ClockGuard.SKEW_MICROS_MAX;

    private static final long ALL_STRIPES = -1L >>> (Long.SIZE - ThreadStripes.COUNT);

    /// Called under the clock's locks, before the clock and the fence fall.
    @FunctionalInterface
    interface RewindListener {
        void rewinding(long from, long to);
    }

    /// A write of this coordinator. The open tickets of a stripe form a ring in the order of their times.
    final class Ticket {
        final long time;
        private final int stripe;
        private Ticket previous = this; // guarded by the stripe, as the next
        private Ticket next = this;
        private volatile boolean isAcknowledged;

        private Ticket(long time, int stripe) {
            this.time = time;
            this.stripe = stripe;
        }

        /// The consistency level is met, but some replicas may still lack the write.
        void acknowledge() {
            isAcknowledged = true;
        }

        /// May be called more than once.
        void end() {
            unlink(this);
        }
    }

    private final WallClock wallMicros;
    private final StripedLock lock = new StripedLock();
    private final Ticket[] heads = new Ticket[ThreadStripes.COUNT]; // stand for no write
    private final AtomicLong latest = new AtomicLong();
    private volatile long fence;
    private volatile long regionFence;
    private RewindListener rewound = (_, _) -> {};

    ChangeClock(WallClock wallMicros) {
        this.wallMicros = wallMicros;
        Arrays.setAll(heads, stripe -> new Ticket(0, stripe));
    }

    /// The latest time that this node has issued or seen.
    long seen() {
        return latest.get();
    }

    /// The latest time that [#observe] accepts.
    long latestPlausible() {
        return Math.max(latest.get(), wallMicros.getAsLong()) + LEAD_MICROS_MAX;
    }

    /// Issues a time after all that were issued or seen.
    long issue() {
        long own = 1L << ThreadStripes.current();
        lock.lock(own);
        try {
            long closed = fence;
            long time =
                    latest.accumulateAndGet(
                            wallMicros.getAsLong(), (last, now) -> Math.max(last + 1, now));
            assert time > closed : "A new change time is already closed";
            return time;
        } finally {
            lock.unlock(own);
        }
    }

    /// Issues the time of a write, which holds the horizon back until its ticket ends.
    Ticket begin() {
        int stripe = ThreadStripes.current();
        lock.lock(1L << stripe);
        try {
            Ticket ticket = new Ticket(issue(), stripe);
            Ticket head = heads[stripe];
            ticket.previous = head.previous;
            ticket.next = head;
            head.previous.next = ticket;
            head.previous = ticket;
            return ticket;
        } finally {
            lock.unlock(1L << stripe);
        }
    }

    private void unlink(Ticket ticket) {
        lock.lock(1L << ticket.stripe);
        try {
            ticket.previous.next = ticket.next;
            ticket.next.previous = ticket.previous;
            ticket.previous = ticket;
            ticket.next = ticket;
        } finally {
            lock.unlock(1L << ticket.stripe);
        }
    }

    /// The latest time, not after `until`, up to which this coordinator has no open write.
    ///
    /// @param isAcknowledgedEnough whether to disregard writes that only wait for the replicas beyond their consistency level
    long finishedUntil(long until, boolean isAcknowledgedEnough) {
        long finished = until;
        lock.lock(ALL_STRIPES);
        try {
            for (Ticket head : heads) {
                for (Ticket each = head.next;
                        !each.equals(head) && each.time <= finished;
                        each = each.next) {
                    if (!isAcknowledgedEnough || !each.isAcknowledged) {
                        finished = each.time - 1;
                    }
                }
            }
        } finally {
            lock.unlock(ALL_STRIPES);
        }
        return finished;
    }

    /// Advances the clock to a time from another node.
    ///
    /// @throws FutureChangeTimeException if the time is implausible; the clock is unchanged
    void observe(long time) {
        long known = latest.get();
        if (time <= known) {
            return;
        }
        long leadMicros = time - Math.max(known, wallMicros.getAsLong());
        if (leadMicros > LEAD_MICROS_MAX) {
            throw new FutureChangeTimeException(leadMicros);
        }
        advance(time);
    }

    private void advance(long time) {
        long own = 1L << ThreadStripes.current();
        lock.lock(own);
        try {
            latest.accumulateAndGet(time, Math::max);
        } finally {
            lock.unlock(own);
        }
    }

    /// Raises the fence, and the clock with it.
    synchronized void close(long time) {
        advance(time);
        fence = Math.max(fence, time);
    }

    /// Raises the fence of the changes of this region alone, and the clock with it.
    synchronized void closeRegion(long time) {
        advance(time);
        regionFence = Math.max(regionFence, time);
    }

    /// As [#isClosed], for a change of this region.
    boolean isClosedInRegion(long time) {
        return time <= fence || time <= regionFence;
    }

    /// Whether a consumer may have read this node's changes up to the time.
    boolean isClosed(long time) {
        return time <= fence;
    }

    synchronized void whenRewound(RewindListener listener) {
        rewound = listener;
    }

    /// Reduced so that the guard rewinds only a clock whose times other nodes reject.
    @Override
    public long latest() {
        return latest.get() - (LEAD_MICROS_MAX - ClockGuard.FUTURE_MICROS);
    }

    @Override
    public synchronized void rewindTo(long clusterMicros) {
        lock.lock(ALL_STRIPES);
        try {
            long time = Math.min(latest.get(), clusterMicros + REWOUND_LEAD_MICROS);
            rewound.rewinding(latest.get(), time);
            latest.set(time);
            fence = Math.min(fence, time);
            regionFence = Math.min(regionFence, time);
        } finally {
            lock.unlock(ALL_STRIPES);
        }
    }
}
