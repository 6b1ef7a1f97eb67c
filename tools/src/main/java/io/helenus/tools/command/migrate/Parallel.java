package io.helenus.tools.command.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Runs blocking tasks on a bounded number of virtual threads.
final class Parallel {
    private Parallel() {}

    @FunctionalInterface
    interface Task<T> {
        void run(T item) throws InterruptedException;
    }

    /// Returns when all threads have ended. After the first failure no further task starts, and the running ones finish,
    /// so that no write is left in flight.
    static <T> void forEach(List<T> items, int threads, Task<T> task) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Runnable loop =
                () -> {
                    try {
                        for (int i = next.getAndIncrement();
                                i < items.size() && failure.get() == null;
                                i = next.getAndIncrement()) {
                            task.run(items.get(i));
                        }
                    } catch (InterruptedException | RuntimeException | Error e) {
                        boolean _ = failure.compareAndSet(null, e);
                    }
                };
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < Math.min(threads, items.size()); i++) {
            workers.add(Thread.ofVirtual().name("helenus-migrate").start(loop));
        }
        try {
            for (Thread worker : workers) {
                worker.join();
            }
        } finally {
            workers.forEach(Thread::interrupt);
        }
        switch (failure.get()) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new InterruptedException();
        }
    }
}
