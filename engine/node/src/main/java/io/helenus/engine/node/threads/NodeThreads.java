package io.helenus.engine.node.threads;

import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.engine.util.threads.LatencySensitiveThreads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread pools that a node's components share. All threads are daemons: a node ends when it is closed.
public final class NodeThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeThreads.class);
    private static final int QUEUED_WRITE_THREADS = 4;
    private static final long IDLE_SECONDS = 30;
    private static final long END_SECONDS = 30;
    private static final ThreadLocal<Pool> OWN_POOL = new ThreadLocal<>();

    private final ThreadPoolExecutor readers;
    private final ThreadPoolExecutor storage;
    private final ThreadPoolExecutor upkeep;
    private final ThreadPoolExecutor queuedWrites;
    private final ScheduledExecutorService ticks;
    private final RequestThreads requests;

    /// @param readerThreads that may wait for disks at the same time
    /// @param readerQueue requests that may wait for one of them
    /// @param flushWriters of one flush. One more storage thread keeps a large flush from holding up all other work
    public NodeThreads(int readerThreads, int readerQueue, int flushWriters, RequestBudget budget) {
        readers =
                new Pool(
                        readerThreads,
                        new ArrayBlockingQueue<>(readerQueue),
                        "helenus-reader",
                        true);
        storage = unbounded(flushWriters + 1, "helenus-storage");
        upkeep = unbounded(1, "helenus-upkeep");
        queuedWrites =
                new Pool(QUEUED_WRITE_THREADS, new LinkedBlockingQueue<>(), "helenus-writer", true);
        budget.admissions().allowDiskReads(readerThreads);
        requests = new RequestThreads(readers, budget);
        ticks = new ReportingScheduler(latencySensitive("helenus-tick"));
    }

    /// A pool for background work, whose threads exist only while it has some.
    static ThreadPoolExecutor unbounded(int threads, String name) {
        return new Pool(threads, new LinkedBlockingQueue<>(), name, false);
    }

    /// Whether a client may be waiting for the calling thread.
    public static boolean isServingRequest() {
        if (Thread.currentThread().isVirtual()) {
            return true;
        }
        Pool own = OWN_POOL.get();
        return own != null && own.servesRequests;
    }

    /// Runs a wait for something other than the disks. If the calling thread belongs to a pool, the pool has one more
    /// thread meanwhile. The caller bounds the number of such waits.
    public static void replacedDuring(Runnable wait) {
        Pool own = OWN_POOL.get();
        if (own == null) {
            wait.run();
            return;
        }
        own.grow();
        try {
            wait.run();
        } finally {
            own.shrink();
        }
    }

    public static ThreadFactory factory(String name) {
        return Thread.ofPlatform()
                .name(name + "-", 1)
                .daemon()
                .uncaughtExceptionHandler(NodeThreads::logUncaught)
                .factory();
    }

    /// Makes [LatencySensitiveThreads].
    public static ThreadFactory latencySensitive(String name) {
        return LatencySensitiveThreads.marking(factory(name));
    }

    /// Makes virtual threads whose failures are logged.
    static ThreadFactory virtualFactory(String name) {
        // One that waits in a page fault would hold its carrier thread.
        return LatencySensitiveThreads.marking(
                Thread.ofVirtual()
                        .name(name)
                        .uncaughtExceptionHandler(NodeThreads::logUncaught)
                        .factory());
    }

    /// Runs each task on a new virtual thread whose failure is logged.
    public static Executor virtualThreadPerTask(String name) {
        ThreadFactory threads = virtualFactory(name);
        return task -> threads.newThread(task).start();
    }

    private static void logUncaught(Thread thread, Throwable thrown) {
        LOG.error("Uncaught exception in thread {}", thread.getName(), thrown);
    }

    /// Waits for a service to stop. An interrupt ends the wait and stays set.
    ///
    /// @param onFailure gets the failure or the timeout
    public static void awaitStop(
            CompletionStage<?> stopped, long seconds, Consumer<Exception> onFailure) {
        try {
            var _ = stopped.toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            onFailure.accept(e);
        }
    }

    public ThreadPoolExecutor readers() {
        return readers;
    }

    /// For writes that depend on what is there, if they had to wait for each other.
    public ThreadPoolExecutor queuedWrites() {
        return queuedWrites;
    }

    /// For requests that may wait.
    public RequestThreads requests() {
        return requests;
    }

    public ThreadPoolExecutor storage() {
        return storage;
    }

    /// For short tasks that touch the disk, which would hold up the timers of [#ticks] or an event loop.
    public Executor upkeep() {
        return upkeep;
    }

    public ScheduledExecutorService ticks() {
        return ticks;
    }

    @Override
    public void close() {
        ticks.shutdownNow();
        readers.shutdown();
        queuedWrites.shutdown();
        storage.shutdown();
        upkeep.shutdown();
        ExecutorFactory.awaitEnd(readers, END_SECONDS);
        ExecutorFactory.awaitEnd(queuedWrites, END_SECONDS);
        ExecutorFactory.awaitEnd(storage, END_SECONDS);
        ExecutorFactory.awaitEnd(upkeep, END_SECONDS);
    }

    /// A pool of a fixed size, not counting the threads that are in [#replacedDuring].
    private static final class Pool extends ThreadPoolExecutor {
        final boolean servesRequests;

        Pool(int threads, BlockingQueue<Runnable> queue, String name, boolean servesRequests) {
            super(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, queue);
            this.servesRequests = servesRequests;
            ThreadFactory named = servesRequests ? latencySensitive(name) : factory(name);
            setThreadFactory(work ->
                    named.newThread(() -> {
                        OWN_POOL.set(this);
                        work.run();
                    }));
            allowCoreThreadTimeOut(true);
        }

        synchronized void grow() {
            setMaximumPoolSize(getMaximumPoolSize() + 1);
            setCorePoolSize(getCorePoolSize() + 1);
        }

        synchronized void shrink() {
            setCorePoolSize(getCorePoolSize() - 1);
            setMaximumPoolSize(getMaximumPoolSize() - 1);
        }
    }

    /// A single-threaded scheduler that passes a task's failure to the thread's uncaught exception handler. The JDK's
    /// own stores it in the task's future, even for `execute`, and nothing reads those futures.
    static final class ReportingScheduler extends ScheduledThreadPoolExecutor {
        ReportingScheduler(ThreadFactory threads) {
            super(1, threads);
        }

        @Override
        protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
            if (task instanceof Future<?> future && future.state() == Future.State.FAILED) {
                if (future.exceptionNow() instanceof RejectedExecutionException rejected) {
                    // Executors stop one after another, so the last tasks of one find the next
                    // closed.
                    LOG.debug("An executor rejected a task; the node is shutting down", rejected);
                    return;
                }
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler()
                        .uncaughtException(thread, future.exceptionNow());
            }
        }
    }
}
