package io.helenus.tools.command.bench.run;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import io.helenus.tools.command.bench.workload.Hashing;
import io.helenus.tools.command.bench.workload.MismatchException;
import io.helenus.tools.command.bench.workload.Request;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.DriverFailures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Sends the requests of one warm-up or measurement.
///
/// In a closed loop, each response triggers the next request. At a fixed rate, request `n` is due `n / rate` seconds after
/// the start, and its latency counts from that moment, however late it is sent. A stalled server therefore delays every
/// request that was due during the stall, and not only those in flight (no coordinated omission).
final class Phase {
    private static final double NANOS_PER_SECOND = 1e9;

    /// How long after the end of the phase overdue requests are still sent.
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int BACKLOG_STEPS = 10_000;

    /// The driver fails requests at once while no node is up, so an immediate successor would recurse without end.
    private static final Executor AFTER_ERROR =
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    private final CqlSession session;
    private final Workload workload;
    private final LoadShape shape;
    private final Tally tally;
    private final LongSupplier clock;
    private final long startNanos;
    private final AtomicLong started = new AtomicLong();

    /// Has all its permits when the phase is over.
    private final Semaphore idle = new Semaphore(0);

    /// The requests sent at a fixed rate, by operation type; only the pacing thread uses it.
    private final long[] paced;

    private volatile boolean isStopped;
    private volatile @Nullable RuntimeException failure;

    Phase(CqlSession session, Workload workload, LoadShape shape, Tally tally, LongSupplier clock) {
        this.session = session;
        this.workload = workload;
        this.shape = shape;
        this.tally = tally;
        this.clock = clock;
        paced = new long[workload.operations().size()];
        startNanos = clock.getAsLong();
    }

    void start() {
        if (shape.rate() > 0) {
            var _ = Thread.ofPlatform().daemon().name("helenus-bench-pacer").start(this::pace);
            return;
        }
        for (int i = 0; i < shape.concurrency(); i++) {
            sendNext();
        }
    }

    /// Sends no more requests; those in flight still complete.
    void stop() {
        isStopped = true;
    }

    /// Waits until all requests are sent and complete, which the request timeout bounds.
    ///
    /// @return false if the time ran out first
    boolean awaitEnd(long nanos) throws InterruptedException {
        boolean hasEnded = idle.tryAcquire(shape.concurrency(), nanos, TimeUnit.NANOSECONDS);
        RuntimeException cause = failure;
        if (hasEnded && cause != null) {
            throw new CommandFailure(
                    "a request could not be created: " + cause.getMessage(), cause);
        }
        return hasEnded;
    }

    long elapsedNanos() {
        return clock.getAsLong() - startNanos;
    }

    private void sendNext() {
        boolean isOver =
                isStopped
                        || elapsedNanos() >= shape.durationNanos()
                        || started.getAndIncrement() >= shape.requests();
        Request request = isOver ? null : nextRequest();
        if (request == null) {
            idle.release();
        } else {
            send(
                    request,
                    elapsedNanos(),
                    this::sendNext,
                    () -> AFTER_ERROR.execute(this::sendNext));
        }
    }

    private void pace() {
        Semaphore permits = new Semaphore(shape.concurrency());
        Runnable release = permits::release;
        long count =
                Math.min(
                        shape.requests(),
                        (long) Math.ceil(shape.durationNanos() / NANOS_PER_SECOND * shape.rate()));
        for (long number = 0; number < count && !isStopped; number++) {
            long due = dueNanos(number);
            for (long early = due - elapsedNanos(); early > 0; early = due - elapsedNanos()) {
                LockSupport.parkNanos(early);
            }
            permits.acquireUninterruptibly();
            if (elapsedNanos() - GRACE_NANOS > shape.durationNanos()) {
                recordBacklog(number, count);
                permits.release();
                break;
            }
            Request request = nextRequest();
            if (request == null) {
                permits.release();
                break;
            }
            paced[request.operation()]++;
            send(request, due, release, release);
        }
        permits.acquireUninterruptibly(shape.concurrency());
        idle.release(shape.concurrency());
    }

    private long dueNanos(long number) {
        return (long) (number * NANOS_PER_SECOND / shape.rate());
    }

    /// Requests that were due but never sent count with the time that they have waited, a lower bound of their latency.
    /// They are assigned to operation types in the proportions of those that were sent.
    private void recordBacklog(long first, long end) {
        tally.unsent.add(end - first);
        long now = elapsedNanos();
        long step = Math.ceilDiv(end - first, BACKLOG_STEPS);
        for (long number = first; number < end; number += step) {
            long ticket = Math.floorMod(Hashing.hash(0, number), Math.max(1, first));
            int operation = 0;
            while (operation < paced.length - 1 && ticket >= paced[operation]) {
                ticket -= paced[operation++];
            }
            tally.recordLatency(operation, now - dueNanos(number), Math.min(step, end - number));
        }
    }

    private @Nullable Request nextRequest() {
        try {
            return workload.next();
        } catch (RuntimeException e) {
            failure = e;
            stop();
            return null;
        }
    }

    private void send(Request request, long dueNanos, Runnable afterResponse, Runnable afterError) {
        var _ =
                session.executeAsync(request.statement())
                        .whenComplete((page, error) -> {
                            tally.recordLatency(request.operation(), elapsedNanos() - dueNanos, 1);
                            if (error == null) {
                                accept(request, page);
                                afterResponse.run();
                            } else {
                                tally.errors.add(describe(error));
                                afterError.run();
                            }
                        });
    }

    private void accept(Request request, AsyncResultSet page) {
        int operations = workload.countsRows() ? page.remaining() : 1;
        try {
            request.onResponse().accept(page);
            tally.operations.add(operations);
            tally.successes.increment();
        } catch (MismatchException e) {
            tally.mismatches.add(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            tally.mismatches.add("a response cannot be decoded: " + e);
        }
    }

    private static String describe(Throwable error) {
        Throwable cause =
                error instanceof CompletionException && error.getCause() != null
                        ? error.getCause()
                        : error;
        return cause instanceof DriverException e ? DriverFailures.describe(e) : cause.toString();
    }
}
