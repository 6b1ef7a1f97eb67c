package io.helenus.engine.util.budget;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.util.budget.AdmissionQueue.Applicant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The running and waiting requests of one role and statement in the [AdmissionQueue]. It exists while it has any. Any thread;
/// applicants are started and rejected outside its lock.
final class RequestFlow {
    /// Until a request has ended: about the first responses of its replicas.
    private static final long FIRST_ESTIMATE_BYTES = 512 << 10;

    /// Half of the Java driver's timeout.
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// A flow that is crowded for longer than this is overloaded, and no longer a burst.
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// A flow with more requests than so many times [AdmissionQueue#activeMax] is crowded.
    private static final int CROWD_FACTOR = 8;

    private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final String QUEUE_FULL =
            "The request was not started, because %s costly requests already wait on this node: send fewer at a time, or retry later"
                    .formatted(AdmissionQueue.WAITING_MAX);

    private record Waiter(Applicant applicant, long sinceNanos) {}

    private final AdmissionQueue queue;
    private final AdmissionQueue.Key key;

    // Guarded by this.
    private final Deque<Waiter> waiting = new ArrayDeque<>(0);
    private int running;
    private int active;
    private long expectedBytes;
    private long estimate = FIRST_ESTIMATE_BYTES;
    private long uncrowdedNanos;
    private boolean isSweepScheduled;
    private boolean isRemoved;

    RequestFlow(AdmissionQueue queue, AdmissionQueue.Key key) {
        this.queue = queue;
        this.key = key;
    }

    /// @return false if this flow has ended, and the request needs a new one
    boolean submit(Applicant applicant, boolean goesFirst) {
        Admission admission = null;
        boolean isFull = false;
        boolean needsSweep = false;
        synchronized (this) {
            if (isRemoved) {
                return false;
            }
            if (waiting.isEmpty() && hasCapacity()) {
                admission = admit();
            } else if (!goesFirst && queue.isFull() && isCrowded()) {
                isFull = true;
            } else {
                Waiter waiter = new Waiter(applicant, queue.nanoTime.getAsLong());
                boolean _ = goesFirst ? waiting.offerFirst(waiter) : waiting.offerLast(waiter);
                queue.waiting.incrementAndGet();
                needsSweep = !isSweepScheduled;
                isSweepScheduled = true;
                uncrowdedNanos = needsSweep ? waiter.sinceNanos() : uncrowdedNanos;
            }
        }
        if (admission != null) {
            applicant.start(admission);
        } else if (isFull) {
            queue.rejected.increment();
            applicant.reject(new CqlException(ErrorCode.OVERLOADED, QUEUE_FULL));
        } else if (needsSweep) {
            applicant.schedule(SWEEP_NANOS, this::sweep);
        }
        return true;
    }

    private boolean isCrowded() {
        return running + waiting.size() > CROWD_FACTOR * queue.activeMax();
    }

    private boolean hasCapacity() {
        return active < queue.activeMax()
                && (running < queue.runningMin() || queue.hasMemory(expectedBytes, estimate));
    }

    private Admission admit() {
        running++;
        active++;
        expectedBytes += estimate;
        queue.expectedBytes.addAndGet(estimate);
        return new Admission(this, estimate);
    }

    void pause(Admission admission) {
        synchronized (this) {
            setActive(admission, false);
        }
        advance();
    }

    /// Does not wait: the request holds memory, so it is the one that should finish first.
    synchronized void resume(Admission admission) {
        setActive(admission, !admission.isClosed);
    }

    private void setActive(Admission admission, boolean isActive) {
        if (admission.isActive != isActive) {
            admission.isActive = isActive;
            active += isActive ? 1 : -1;
        }
    }

    void close(Admission admission) {
        synchronized (this) {
            if (admission.isClosed) {
                return;
            }
            admission.isClosed = true;
            setActive(admission, false);
            running--;
            expectedBytes -= admission.expectedBytes;
            queue.expectedBytes.addAndGet(-admission.expectedBytes);
            long peak = Math.min(admission.peakBytes, queue.capacity);
            if (peak > 0) { // too low an estimate does more harm than too high a one
                estimate += (peak - estimate) / (peak > estimate ? 2 : 8);
            }
        }
        advance();
    }

    private void advance() {
        while (true) {
            Applicant next;
            Admission admission;
            synchronized (this) {
                if (waiting.isEmpty() || !hasCapacity()) {
                    removeIfIdle();
                    return;
                }
                next = waiting.remove().applicant();
                queue.waiting.decrementAndGet();
                admission = admit();
            }
            next.start(admission);
        }
    }

    private void removeIfIdle() {
        if (running == 0 && waiting.isEmpty() && !isRemoved) {
            isRemoved = true;
            queue.remove(key);
        }
    }

    /// Ends the waits that are overdue or no longer wanted.
    private void sweep() {
        List<Runnable> outcomes = new ArrayList<>();
        synchronized (this) {
            long now = queue.nanoTime.getAsLong();
            int requests = running + waiting.size();
            boolean isCrowded = isCrowded();
            uncrowdedNanos = isCrowded ? uncrowdedNanos : now;
            CqlException overloaded =
                    now - uncrowdedNanos > BURST_NANOS ? overloaded(requests) : null;
            waiting.removeIf(waiter -> {
                Applicant applicant = waiter.applicant();
                try {
                    applicant.requireWanted();
                } catch (CqlException e) {
                    return outcomes.add(() -> applicant.reject(e));
                }
                if (now - waiter.sinceNanos() < WAIT_NANOS) {
                    return false;
                }
                if (!isCrowded) { // a few long requests share the processors instead of failing
                    Admission admission = admit();
                    return outcomes.add(() -> applicant.start(admission));
                }
                if (overloaded != null) {
                    queue.rejected.increment();
                    return outcomes.add(() -> applicant.reject(overloaded));
                }
                return false;
            });
            queue.waiting.addAndGet(-outcomes.size());
            isSweepScheduled = !waiting.isEmpty();
            if (isSweepScheduled) {
                Applicant last = waiting.getLast().applicant();
                outcomes.addFirst(() -> last.schedule(SWEEP_NANOS, this::sweep));
            }
        }
        outcomes.forEach(Runnable::run);
        advance(); // other flows may have freed memory
    }

    private static CqlException overloaded(int requests) {
        return new CqlException(
                ErrorCode.OVERLOADED,
                "The request was not started within %s s, because this node has %s costly requests of the same role and statement: send fewer at a time, or retry later"
                        .formatted(TimeUnit.NANOSECONDS.toSeconds(WAIT_NANOS), requests));
    }
}
