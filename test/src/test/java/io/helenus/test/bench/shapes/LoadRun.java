package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.helenus.test.bench.PipelinedClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Sends the requests of a shape for some time, and counts the responses.
final class LoadRun {
    private static final int ERRORS_MAX = 200;

    /// Below the driver's limit for one connection.
    private static final int STEADY_IN_FLIGHT_MAX = 1_000;

    private interface Sender {
        void send() throws IOException;
    }

    /// Of the successful requests, in nanoseconds.
    final Histogram latencies = new ConcurrentHistogram(3);

    final AtomicLong successes = new AtomicLong();
    final AtomicLong errors = new AtomicLong();
    volatile @Nullable Throwable lastError;

    private final Server server;
    private final Shape shape;
    private final long nanos;
    private final long deadline;
    private final CountDownLatch running;

    private LoadRun(Server server, Shape shape, double seconds) {
        this.server = server;
        this.shape = shape;
        nanos = (long) (seconds * 1e9);
        deadline = System.nanoTime() + nanos;
        running = new CountDownLatch(shape.clients);
    }

    /// Returns after the last response.
    ///
    /// @param connections as many as [Shape#connections]
    static LoadRun run(
            Server server, Shape shape, List<PipelinedClient> connections, double seconds)
            throws InterruptedException {
        LoadRun run = new LoadRun(server, shape, seconds);
        for (int i = 0; i < shape.clients; i++) {
            int client = i;
            switch (shape.sending) {
                case CLOSED_LOOP -> run.sendNext(client);
                case PACED -> run.start(() -> run.pace(client, connections.get(client)));
                case ALONE -> run.start(() -> run.sendAlone(connections.get(client)));
                case STEADY -> run.start(run::sendSteadily);
            }
        }
        while (shape.background != null && !run.hasEnded()) {
            shape.background.run();
        }
        run.running.await();
        return run;
    }

    /// Sends one request through the driver. It fails unless it is applied and returns the shape's number of rows.
    static CompletionStage<Void> send(Server server, Shape shape, int client) {
        Statement<?> request = shape.requests.next(client, server.sequence.incrementAndGet());
        return server.session.executeAsync(request).thenCompose(page -> check(page, 0, shape.rows));
    }

    private static CompletionStage<Void> check(AsyncResultSet page, int earlierRows, int expected) {
        int rows = earlierRows + page.remaining();
        if (page.hasMorePages()) {
            return page.fetchNextPage().thenCompose(next -> check(next, rows, expected));
        }
        if (!page.wasApplied()) {
            throw new IllegalStateException("The conditional write was not applied");
        }
        if (rows != expected) {
            throw new IllegalStateException(rows + " rows instead of " + expected);
        }
        return CompletableFuture.allOf();
    }

    private boolean hasEnded() {
        return System.nanoTime() - deadline >= 0 || errors.get() >= ERRORS_MAX;
    }

    private void sendNext(int client) {
        if (hasEnded()) {
            running.countDown();
            return;
        }
        long start = System.nanoTime();
        var _ =
                send(server, shape, client)
                        .whenComplete((_, error) -> {
                            count(start, error);
                            sendNext(client);
                        });
    }

    private void start(Sender sender) {
        Thread.ofPlatform()
                .start(() -> {
                    try {
                        sender.send();
                    } catch (IOException | RuntimeException e) {
                        countFailure(e);
                    } finally {
                        running.countDown();
                    }
                });
    }

    private void pace(int client, PipelinedClient connection) throws IOException {
        long start = System.nanoTime(); // of this thread, as a hundred take long to start
        for (long due = pause(); due < nanos; due += pause()) {
            LockSupport.parkNanos(start + due - System.nanoTime());
            execute(client, connection);
        }
    }

    private void sendAlone(PipelinedClient connection) throws IOException {
        while (!hasEnded()) {
            execute(0, connection);
        }
    }

    private void execute(int client, PipelinedClient connection) throws IOException {
        Statement<?> request = shape.requests.next(client, server.sequence.incrementAndGet());
        long start = System.nanoTime();
        connection.executeAtQuorum((BoundStatement) request);
        count(start, null);
    }

    private void sendSteadily() {
        Semaphore slots = new Semaphore(STEADY_IN_FLIGHT_MAX);
        for (long next = System.nanoTime(); !hasEnded(); next += 1_000_000_000L / shape.rate) {
            long due = next;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            slots.acquireUninterruptibly();
            var _ =
                    send(server, shape, 0)
                            .whenComplete((_, error) -> {
                                count(due, error);
                                slots.release();
                            });
        }
        slots.acquireUninterruptibly(STEADY_IN_FLIGHT_MAX);
    }

    private long pause() {
        return (long)
                (ThreadLocalRandom.current().nextExponential() * 1e9 * shape.clients / shape.rate);
    }

    private void count(long start, @Nullable Throwable error) {
        if (error == null) {
            latencies.recordValue(System.nanoTime() - start);
            successes.incrementAndGet();
        } else {
            countFailure(error);
        }
    }

    private void countFailure(Throwable error) {
        lastError = error;
        errors.incrementAndGet();
    }
}
