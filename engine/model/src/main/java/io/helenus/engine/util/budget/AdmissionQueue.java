package io.helenus.engine.util.budget;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.clock.MonotonicClock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Holds back the costly requests of the client ports until the [RequestBudget] has the processors and the memory for them to
/// finish. It has one [RequestFlow] for each role and statement with such requests. Any thread.
public final class AdmissionQueue {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /// Requests that stay within their free allowance need no pool, so a budget without one admits several, too.
    private static final long CAPACITY_MIN = 4 << 20;

    /// The most requests that one CQL connection can have in flight, so a single connection never fills the queue.
    static final int WAITING_MAX = 32_768;

    /// A request that has no thread and no account yet. Any thread calls these methods, and none may block.
    public interface Applicant {
        /// Gives the request a thread. It must not close the admission within this call.
        void start(Admission admission);

        /// Fails the request, which has had no effect.
        void reject(CqlException error);

        /// @throws CqlException if the request is cancelled, its client has disconnected or its deadline has passed
        void requireWanted();

        /// Runs an action after a delay, also if the request has ended by then.
        void schedule(long delayNanos, Runnable action);
    }

    record Key(@Nullable String role, Object statement) {}

    final MonotonicClock nanoTime;

    /// The memory that admitted requests are expected to need: one owner's part of the pool.
    final long capacity;

    final AtomicLong expectedBytes = new AtomicLong();
    final AtomicInteger waiting = new AtomicInteger();
    final LongAdder rejected = new LongAdder();

    private final Map<Key, RequestFlow> flows = new ConcurrentHashMap<>();
    private final int runningMin;
    private volatile int activeMax;

    AdmissionQueue(long poolBytes, MonotonicClock nanoTime) {
        this(poolBytes, PROCESSORS, Math.max(16, 4 * PROCESSORS), nanoTime);
    }

    AdmissionQueue(long poolBytes, int runningMin, int activeMax, MonotonicClock nanoTime) {
        capacity = Math.max(CAPACITY_MIN, poolBytes / 2);
        this.runningMin = runningMin;
        this.activeMax = activeMax;
        this.nanoTime = nanoTime;
    }

    /// Lets one statement keep the disks busy if they take more reads at a time than the processors need.
    public void allowDiskReads(int concurrentReads) {
        activeMax = Math.max(activeMax, concurrentReads);
    }

    /// Starts or rejects a request, within this call or later.
    ///
    /// @param role null for an anonymous client
    /// @param statement equal for requests that probably cost about the same
    /// @param wasAdmitted whether it has given up an earlier admission, and so goes first
    public void submit(
            @Nullable String role, Object statement, Applicant applicant, boolean wasAdmitted) {
        Key key = new Key(role, statement);
        RequestFlow flow;
        do {
            flow = flows.computeIfAbsent(key, _ -> new RequestFlow(this, key));
        } while (!flow.submit(applicant, wasAdmitted));
    }

    /// The number of requests that wait for admission.
    public int waiting() {
        return waiting.get();
    }

    /// The number of requests that have failed with `Overloaded` here.
    public long rejected() {
        return rejected.sum();
    }

    /// Whether crowded flows have to reject new requests.
    boolean isFull() {
        return waiting.get() >= WAITING_MAX;
    }

    /// So many requests of a flow may run, whatever memory they need.
    int runningMin() {
        return runningMin;
    }

    /// So many requests of a flow may compute or wait for a disk.
    int activeMax() {
        return activeMax;
    }

    /// A flow may always use an equal share of the capacity, and more while that is free. The sum stays below twice the capacity.
    boolean hasMemory(long flowBytes, long more) {
        return expectedBytes.get() + more <= capacity
                || flowBytes + more <= capacity / Math.max(1, flows.size());
    }

    void remove(Key key) {
        flows.remove(key);
    }
}
