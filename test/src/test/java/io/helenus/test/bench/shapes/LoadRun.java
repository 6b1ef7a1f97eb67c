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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Sends the requests of a shape for some time, and counts the responses.
final class LoadRun {
    private static final int ERRORS_MAX = 200;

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
    /// @param connections one for each client of a paced shape; the driver would use a single one
    static LoadRun run(
            Server server, Shape shape, List<PipelinedClient> connections, double seconds)
            throws InterruptedException {
        LoadRun run = new LoadRun(server, shape, seconds);
        for (int i = 0; i < shape.clients; i++) {
            int client = i;
            if (shape.rate == 0) {
                run.sendNext(client);
            } else {
                Thread.ofPlatform().start(() -> run.pace(client, connections.get(client)));
            }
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

    private void sendNext(int client) {
        if (System.nanoTime() - deadline >= 0 || errors.get() >= ERRORS_MAX) {
            running.countDown();
            return;
        }
        var _ =
                send(server, shape, client)
                        .whenComplete((_, error) -> {
                            count(error);
                            sendNext(client);
                        });
    }

    private void pace(int client, PipelinedClient connection) {
        try {
            long start = System.nanoTime(); // of this thread, as a hundred take long to start
            for (long due = pause(); due < nanos; due += pause()) {
                LockSupport.parkNanos(start + due - System.nanoTime());
                connection.executeAtQuorum(
                        (BoundStatement)
                                shape.requests.next(client, server.sequence.incrementAndGet()));
                count(null);
            }
        } catch (IOException | RuntimeException e) {
            count(e);
        } finally {
            running.countDown();
        }
    }

    private long pause() {
        return (long)
                (ThreadLocalRandom.current().nextExponential() * 1e9 * shape.clients / shape.rate);
    }

    private void count(@Nullable Throwable error) {
        if (error == null) {
            successes.incrementAndGet();
        } else {
            lastError = error;
            errors.incrementAndGet();
        }
    }
}
