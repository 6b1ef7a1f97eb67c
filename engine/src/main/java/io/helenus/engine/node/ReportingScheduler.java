package io.helenus.engine.node;

import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A single-threaded scheduler that passes a task's failure to the thread's uncaught exception handler. The JDK's
/// own stores it in the task's future, even for `execute`, and nothing reads those futures.
final class ReportingScheduler extends ScheduledThreadPoolExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(ReportingScheduler.class);

    ReportingScheduler(ThreadFactory threads) {
        super(1, threads);
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        if (task instanceof Future<?> future && future.state() == Future.State.FAILED) {
            if (future.exceptionNow() instanceof RejectedExecutionException rejected) {
                // Executors stop one after another, so the last tasks of one find the next closed.
                LOG.debug("An executor rejected a task; the node is shutting down", rejected);
                return;
            }
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, future.exceptionNow());
        }
    }
}
