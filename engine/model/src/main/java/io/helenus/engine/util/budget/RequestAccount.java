package io.helenus.engine.util.budget;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.util.metrics.Delay;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The account of a request on a thread that may wait. That thread charges; any thread closes.
public final class RequestAccount implements Account, Cancellable, AutoCloseable {
    /// Most requests need less, and never touch the budget.
    private static final long FREE_BYTES = 16 << 10;

    private static final long SLICE_WORK = 1_000_000;
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /// A pause is no longer than this, so that a disconnect is noticed soon.
    private static final long PAUSE_NANOS_MAX = 500_000_000;

    /// So many requests may wait despite [#limitWaitsWith], however large they are.
    private static final int WAITING_MIN = 8;

    private final RequestBudget budget;
    private final Object owner;
    private final Runnable requireWanted;

    /// The request, and each thread that runs it. A response can overtake the thread that started the work.
    private final AtomicInteger holders = new AtomicInteger(1);

    private @Nullable WaitTimer waits;
    private @Nullable Admission admission;
    private @Nullable Cancellable request;
    private @Nullable RequestAccount whole;
    private @Nullable ByteBudget awaitedBytes;
    private volatile boolean isGrowing;
    private int parts; // that run now; guarded by this
    private long bytes;
    private long granted = FREE_BYTES;
    private long workLeft = SLICE_WORK;
    private final AtomicBoolean isLong = new AtomicBoolean();

    // Guarded by the budget's lock.
    long poolBytes;
    long reserveBytes;

    /// @param owner equal for requests that share one part of the budget: those of a role, or of a connection
    /// @param requireWanted throws if the request is cancelled, its client has disconnected or its deadline has passed
    public RequestAccount(RequestBudget budget, Object owner, Runnable requireWanted) {
        this.budget = budget;
        this.owner = owner;
        this.requireWanted = requireWanted;
    }

    /// Before the account is used.
    public void timeWaitsWith(WaitTimer timer) {
        waits = timer;
    }

    /// Reports the request's memory and its waits for other machines. Before the account is used.
    public void reportTo(@Nullable Admission granted) {
        admission = granted;
        reportPeak();
    }

    /// Each part has a thread and a free allowance of its own.
    private void reportPeak() {
        if (admission != null) {
            admission.peakBytes = Math.max(admission.peakBytes, granted + parts * FREE_BYTES);
        }
    }

    @Nullable Admission admission() {
        return admission;
    }

    /// Before the account is used.
    public void cancelWith(@Nullable Cancellable cancellable) {
        request = cancellable;
    }

    @Override
    public @Nullable CqlException readCancellation() {
        return request == null ? null : request.readCancellation();
    }

    /// Refuses memory at once, instead of waiting for it, while the accounts with this limit already wait for that much. A
    /// request often holds the row for which it waits, so a port that runs thousands of them needs this bound.
    public void limitWaitsWith(ByteBudget limit) {
        awaitedBytes = limit;
    }

    @Nullable WaitTimer waits() {
        return waits;
    }

    /// Runs work on the calling thread and charges it to this account.
    public <T> T run(Supplier<T> work) {
        try (Scope _ = enter()) {
            return work.get();
        }
    }

    /// Runs one of several concurrent parts of the request on the calling thread, while the request's own thread waits. The
    /// part borrows its memory from this account: in the budget it could wait for the reserve that its own request holds.
    ///
    /// @param retained the bytes of the result, which stay charged to this account
    public <T> T runPart(Supplier<T> work, ToLongFunction<T> retained) {
        RequestAccount part = new RequestAccount(budget, owner, requireWanted);
        part.whole = this;
        part.request = request;
        part.awaitedBytes = awaitedBytes;
        long kept = 0;
        synchronized (this) {
            parts++;
            reportPeak();
        }
        try {
            T result = part.run(work);
            kept = retained.applyAsLong(result);
            return result;
        } finally {
            synchronized (this) {
                parts--;
                refund(part.granted - FREE_BYTES - kept);
            }
        }
    }

    private synchronized boolean lend(long more, String what) {
        if (bytes + more > budget.requestBytesMax()) {
            return false;
        }
        memory(more, what);
        return true;
    }

    /// The time for which an account is bound to a thread.
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    /// Like [#run], for work that throws checked exceptions.
    public Scope enter() {
        holders.incrementAndGet();
        Account outer = Charge.bind(this);
        return () -> {
            Charge.bind(outer);
            if (isLong.getAndSet(false)) {
                int _ = budget.countLongRunning(this, -1);
            }
            close();
        };
    }

    @Override
    public void memory(long more, String what) {
        long needed = bytes + more;
        if (needed > granted) {
            grow(needed, what);
        }
        bytes = needed;
    }

    /// Reserves memory for stored data without adding it to later charges. Above the limit of a request, it reserves that limit.
    public void reserveUpTo(long more, String what) {
        long needed = Math.min(bytes + more, budget.requestBytesMax());
        if (needed > granted) {
            grow(needed, what);
        }
    }

    private void grow(long needed, String what) {
        long max = budget.requestBytesMax();
        if (needed > max) {
            throw CqlException.invalid(
                    "The request needs at least %s bytes of memory, the last %s for %s; the limit is %s (%s)"
                            .formatted(
                                    needed,
                                    needed - bytes,
                                    what,
                                    max,
                                    RequestBudget.REQUEST_SETTING));
        }
        long wanted = Math.min(max, Math.max(needed, granted + granted / 4));
        boolean isGranted;
        try (var _ = Charge.waitFor(Delay.BACKPRESSURE)) {
            isGranted = acquire(wanted - granted, what);
        }
        if (!isGranted) {
            throw new CqlException(
                    ErrorCode.OVERLOADED,
                    "The request needs at least %s bytes of memory for %s, and other requests are using the budget of %s bytes (%s): retry later"
                            .formatted(
                                    needed, what, budget.bytesMax(), RequestBudget.BUDGET_SETTING));
        }
        granted = wanted;
        reportPeak();
    }

    private boolean acquire(long more, String what) {
        ByteBudget limit = awaitedBytes;
        long awaited = limit == null ? 0 : Math.min(more, limit.bytesMax() / WAITING_MIN);
        boolean mayWait = limit == null || limit.tryTake(awaited);
        isGrowing = true;
        try {
            return whole == null
                    ? budget.take(this, more, mayWait)
                    : (mayWait || !whole.isGrowing) && whole.lend(more, what);
        } finally {
            isGrowing = false;
            if (limit != null && mayWait) {
                boolean _ = limit.giveBack(awaited);
            }
        }
    }

    @Override
    public void refund(long less) {
        bytes = Math.max(0, bytes - less);
    }

    @Override
    public void work(long units) {
        workLeft -= units;
        if (workLeft < 0) {
            workLeft = SLICE_WORK;
            endSlice();
        }
    }

    /// An owner's long requests together keep about one thread per processor runnable: each pauses for the slices of
    /// the others. No permit is held, so a request that goes on to wait for a lock or a replica blocks no other.
    @SuppressWarnings("ThreadPriorityCheck") // about platform threads
    private void endSlice() {
        requireWanted();
        int running = budget.countLongRunning(this, isLong.getAndSet(true) ? 0 : 1);
        if (running > PROCESSORS) {
            long pause = SLICE_WORK * (running - PROCESSORS) / PROCESSORS;
            try (var _ = Charge.waitFor(Delay.QUEUE)) {
                LockSupport.parkNanos(this, Math.min(pause, PAUSE_NANOS_MAX));
            }
        } else if (Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
    }

    void requireWanted() {
        requireWanted.run();
    }

    long granted() {
        return granted;
    }

    Object owner() {
        return owner;
    }

    /// Returns the memory to the budget, as soon as no thread runs the request. Call it once.
    @Override
    public void close() {
        if (holders.decrementAndGet() == 0 && granted > FREE_BYTES) {
            budget.release(this);
        }
    }
}
