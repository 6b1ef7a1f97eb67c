package io.helenus.commitlog.agent;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// Runs one agent on one thread until closed. The caller that starts it must close it.
public final class LogAgentRunner implements AutoCloseable {
    private final LogAgent agent;
    private final LongSupplier nanoClock;
    private final Thread thread;
    private volatile boolean stopped;

    /// The thread's permit is not enough: an agent that waits for a lock parks too, and uses the permit up.
    private volatile boolean isWoken;

    private LogAgentRunner(LogAgent agent, LongSupplier nanoClock, ThreadFactory threads) {
        this.agent = agent;
        this.nanoClock = nanoClock;
        this.thread = threads.newThread(this::run);
    }

    public static LogAgentRunner start(
            LogAgent agent, LongSupplier nanoClock, ThreadFactory threads) {
        LogAgentRunner runner = new LogAgentRunner(agent, nanoClock, threads);
        agent.wakeWith(runner::wake);
        runner.thread.start();
        return runner;
    }

    private void wake() {
        isWoken = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!stopped) {
            isWoken = false;
            long waitNanos = work();
            if (waitNanos > 0 && !isWoken && !stopped) {
                if (waitNanos == LogAgent.UNTIL_WOKEN) {
                    LockSupport.park(this); // arms no kernel timer
                } else {
                    LockSupport.parkNanos(this, waitNanos);
                }
            }
        }
    }

    /// The thread outlives whatever its agent throws: without it the log would stand still in silence.
    private long work() {
        try {
            return agent.doWork(nanoClock.getAsLong());
        } catch (RuntimeException | Error e) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            return agent.doWorkFailed(e);
        }
    }

    /// Stops the thread and waits for it. Close the runners before the log, or after: both work.
    @Override
    public void close() {
        stopped = true;
        wake();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
