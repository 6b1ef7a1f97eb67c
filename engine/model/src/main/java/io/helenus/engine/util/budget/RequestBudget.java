package io.helenus.engine.util.budget;

import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.model.RestartException.Reason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The memory that all requests of a node may use while they execute. Any thread.
///
/// Requests grow while they run, so several that each hold a part could wait for each other forever. The budget
/// therefore has two parts. The **reserve** is as large as the limit of one request and belongs to one request at a
/// time, which can always finish. The **pool** is the rest; one owner (a role, or a connection without a role) holds at
/// most half of it. Requests that get neither wait, and the reserve goes to them in order, one owner after another.
public final class RequestBudget {
    /// The setting for [#bytesMax].
    public static final String BUDGET_SETTING = "request_memory_budget";

    /// The setting for [#requestBytesMax].
    public static final String REQUEST_SETTING = "max_request_memory";

    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /// A waiting request checks this often whether its client has disconnected.
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final class Owner {
        long bytes;
        int longRunning;
        final Queue<RequestAccount> waiting = new ArrayDeque<>(0);

        boolean isIdle() {
            return bytes == 0 && longRunning == 0 && waiting.isEmpty();
        }
    }

    private final long bytesMax;
    private final long requestBytesMax;
    private final long waitNanosMax;
    private final MonotonicClock nanoTime;
    private final AdmissionQueue admissions;
    private final AtomicInteger longRunning = new AtomicInteger();
    private final LongAdder[] restarts =
            Stream.of(Reason.values()).map(_ -> new LongAdder()).toArray(LongAdder[]::new);

    // The lock guards the fields below and the accounts' shares. Nobody holds it while working.
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    private final Map<Object, Owner> owners = new HashMap<>();
    private final Queue<Owner> waitingOwners = new ArrayDeque<>();
    private long poolBytes;
    private @Nullable RequestAccount reserveHolder;

    public RequestBudget(long bytesMax, long requestBytesMax, MonotonicClock nanoTime) {
        this(bytesMax, requestBytesMax, WAIT_MAX, nanoTime);
    }

    RequestBudget(long bytesMax, long requestBytesMax, Duration waitMax, MonotonicClock nanoTime) {
        if (requestBytesMax > bytesMax) {
            throw new IllegalArgumentException(
                    "%s is %s bytes, which is more than %s (%s bytes)"
                            .formatted(REQUEST_SETTING, requestBytesMax, BUDGET_SETTING, bytesMax));
        }
        this.bytesMax = bytesMax;
        this.requestBytesMax = requestBytesMax;
        waitNanosMax = waitMax.toNanos();
        this.nanoTime = nanoTime;
        admissions = new AdmissionQueue(bytesMax - requestBytesMax, nanoTime);
    }

    /// Keeps the client ports from starting more requests than this budget can finish.
    public AdmissionQueue admissions() {
        return admissions;
    }

    /// Counts a request that leaves the allowance of its event loop for this budget, or runs again within it.
    public void countRestart(Reason reason) {
        restarts[reason.ordinal()].increment();
    }

    public long restarts(Reason reason) {
        return restarts[reason.ordinal()].sum();
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long requestBytesMax() {
        return requestBytesMax;
    }

    /// The bytes that requests hold now.
    public long bytes() {
        lock.lock();
        try {
            return poolBytes + (reserveHolder == null ? 0 : reserveHolder.reserveBytes);
        } finally {
            lock.unlock();
        }
    }

    /// Whether some request computes for long or waits for memory, and so occupies its thread.
    public boolean hasLongRunning() {
        return longRunning.get() > 0;
    }

    /// Whether the account holds memory while other requests wait for some.
    public boolean isAwaited(RequestAccount account) {
        lock.lock();
        try {
            return account.poolBytes + account.reserveBytes > 0 && !waitingOwners.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /// Grants more memory to an account, and waits for it if necessary.
    ///
    /// @return false if it did not become available in time
    boolean take(RequestAccount account, long bytes, boolean mayWait) {
        lock.lock();
        try {
            Owner owner = owners.computeIfAbsent(account.owner(), _ -> new Owner());
            try {
                return tryTake(account, owner, bytes) || (mayWait && await(account, owner, bytes));
            } finally {
                forgetIfIdle(account, owner);
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean tryTake(RequestAccount account, Owner owner, long bytes) {
        long poolMax = bytesMax - requestBytesMax;
        if (reserveHolder != account
                && poolBytes + bytes <= poolMax
                && owner.bytes + bytes <= poolMax / 2) {
            poolBytes += bytes;
            owner.bytes += bytes;
            account.poolBytes += bytes;
            return true;
        }
        Owner next = waitingOwners.peek();
        if (reserveHolder == null && (next == null || next.waiting.peek() == account)) {
            reserveHolder = account;
            account.reserveBytes = account.poolBytes;
            leavePool(account, owner);
        }
        if (reserveHolder == account) {
            account.reserveBytes += bytes;
        }
        return reserveHolder == account;
    }

    private boolean await(RequestAccount account, Owner owner, long bytes) {
        if (owner.waiting.isEmpty()) {
            waitingOwners.add(owner);
        }
        owner.waiting.add(account);
        longRunning.incrementAndGet();
        long deadline = nanoTime.getAsLong() + waitNanosMax;
        try {
            while (!tryTake(account, owner, bytes)) {
                account.requireWanted();
                long left = deadline - nanoTime.getAsLong();
                if (left <= 0) {
                    return false;
                }
                long _ = released.awaitNanos(Math.min(left, POLL_NANOS));
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            longRunning.decrementAndGet();
            owner.waiting.remove(account);
            waitingOwners.remove(owner);
            if (!owner.waiting.isEmpty()) {
                waitingOwners.add(owner);
            }
            if (reserveHolder == null) {
                released.signalAll();
            }
        }
    }

    private void leavePool(RequestAccount account, Owner owner) {
        poolBytes -= account.poolBytes;
        owner.bytes -= account.poolBytes;
        account.poolBytes = 0;
        released.signalAll();
    }

    /// Takes back all that the account holds.
    void release(RequestAccount account) {
        lock.lock();
        try {
            Owner owner = owners.computeIfAbsent(account.owner(), _ -> new Owner());
            leavePool(account, owner);
            if (reserveHolder == account) {
                reserveHolder = null;
                account.reserveBytes = 0;
            }
            forgetIfIdle(account, owner);
        } finally {
            lock.unlock();
        }
    }

    /// @param change 1 when a request has become long, -1 when it ends, 0 to ask
    /// @return the long requests of the account's owner
    int countLongRunning(RequestAccount account, int change) {
        longRunning.addAndGet(change);
        lock.lock();
        try {
            Owner owner = owners.computeIfAbsent(account.owner(), _ -> new Owner());
            owner.longRunning += change;
            forgetIfIdle(account, owner);
            return owner.longRunning;
        } finally {
            lock.unlock();
        }
    }

    private void forgetIfIdle(RequestAccount account, Owner owner) {
        if (owner.isIdle()) {
            owners.remove(account.owner());
        }
    }
}
