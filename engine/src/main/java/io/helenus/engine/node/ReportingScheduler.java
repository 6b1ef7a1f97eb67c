package io.helenus.engine.node;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/// A single-threaded scheduler that passes a task's failure to the thread's uncaught exception handler. The JDK's
/// own stores it in the task's future, even for `execute`, and nothing reads those futures.
final class ReportingScheduler extends ScheduledThreadPoolExecutor {
    ReportingScheduler(ThreadFactory threads) {
        super(1, threads);
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        if (task instanceof Future<?> future && future.state() == Future.State.FAILED) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, future.exceptionNow());
        }
    }
}
