package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.request.BlockingWaiter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Runs an action on table fetches: those of one source one after the other, and several sources at a time. A source
/// that fails does not stop the others.
final class ParallelFetches {
    private static final int SOURCES_MAX = 4;

    @FunctionalInterface
    interface Action {
        void run(TableFetch fetch) throws TransferException;
    }

    private final Action action;
    private final BlockingWaiter waiter = new BlockingWaiter();
    private final Queue<List<TableFetch>> queue; // guarded by this, as the rest
    private int open;
    private @Nullable TransferException failure;

    private ParallelFetches(Action action, Queue<List<TableFetch>> queue) {
        this.action = action;
        this.queue = queue;
        open = queue.size();
    }

    /// Blocks until all sources have ended, and throws the most serious failure.
    static void run(Executor workers, List<TableFetch> fetches, Action action)
            throws TransferException {
        Map<UUID, List<TableFetch>> bySource = new LinkedHashMap<>();
        fetches.forEach(
                each -> bySource.computeIfAbsent(each.source(), _ -> new ArrayList<>()).add(each));
        ParallelFetches all = new ParallelFetches(action, new ArrayDeque<>(bySource.values()));
        try {
            for (int i = 1; i < Math.min(SOURCES_MAX, bySource.size()); i++) {
                workers.execute(all::work);
            }
        } catch (RejectedExecutionException _) {
            // The node is shutting down; this thread fails the rest.
        }
        all.work();
        all.waiter.await(all::isOver);
        all.rethrow();
    }

    private void work() {
        for (List<TableFetch> ofSource = next(); ofSource != null; ofSource = next()) {
            // Stays if an Error ends the thread, so that the work does not count as done.
            TransferException outcome =
                    new TransferException(Reason.REJECTED, "A streaming thread has died");
            try {
                for (TableFetch fetch : ofSource) {
                    action.run(fetch);
                }
                outcome = null;
            } catch (TransferException e) {
                outcome = e;
            } finally {
                ended(outcome);
                waiter.wake();
            }
        }
    }

    private synchronized @Nullable List<TableFetch> next() {
        return queue.poll();
    }

    private synchronized void ended(@Nullable TransferException outcome) {
        open--;
        if (outcome != null
                && (failure == null || outcome.reason().compareTo(failure.reason()) > 0)) {
            failure = outcome;
        }
    }

    private synchronized boolean isOver() {
        return open == 0;
    }

    private synchronized void rethrow() throws TransferException {
        if (failure != null) {
            throw failure;
        }
    }
}
