package io.helenus.engine.archive;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a blocking task on request, one run at a time; requests during a run share the next one. Logs when the task
/// begins to fail and when it recovers. Any thread.
final class Worker {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    @FunctionalInterface
    interface Task {
        void run() throws IOException;
    }

    private final String name;
    private final Task task;
    private final Executor executor;
    private @Nullable CompletableFuture<Void> next; // guarded by this
    private boolean isRunning; // guarded by this
    private volatile boolean isFailing;
    private volatile boolean isStopped;

    /// @param name begins a sentence in the log
    Worker(String name, Task task, Executor executor) {
        this.name = name;
        this.task = task;
        this.executor = executor;
    }

    /// Completes with a run that begins after this call.
    synchronized CompletableFuture<Void> run() {
        if (!isRunning) {
            try {
                executor.execute(this::runRequested);
            } catch (RejectedExecutionException e) {
                return CompletableFuture.failedFuture(new IOException("the node is stopping", e));
            }
            isRunning = true;
        }
        if (next == null) {
            next = new CompletableFuture<>();
        }
        return next;
    }

    /// The same, for a caller that does not wait.
    void wake() {
        var _ = run();
    }

    /// Whether the last run has failed.
    boolean isFailing() {
        return isFailing;
    }

    /// Failures are expected from now on.
    void stop() {
        isStopped = true;
    }

    private synchronized @Nullable CompletableFuture<Void> take() {
        CompletableFuture<Void> taken = next;
        next = null;
        isRunning = taken != null;
        return taken;
    }

    private void runRequested() {
        for (CompletableFuture<Void> request = take(); request != null; request = take()) {
            try {
                task.run();
                if (isFailing) {
                    LOG.info("{} works again", name);
                }
                isFailing = false;
                request.complete(null);
            } catch (IOException | RuntimeException | Error e) {
                if (!isFailing && !isStopped) {
                    LOG.warn(
                            "{} failed and will be retried: {}",
                            name,
                            e.getMessage(),
                            e instanceof IOException ? null : e);
                }
                isFailing = true;
                request.completeExceptionally(e);
            }
        }
    }
}
