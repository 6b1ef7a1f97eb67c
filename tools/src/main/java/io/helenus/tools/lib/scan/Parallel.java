package io.helenus.tools.lib.scan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs blocking tasks on a bounded number of threads, in the order of their items. A call returns when all its threads
/// have ended. After the first failure no further task starts, and the running ones finish, so that no write is left
/// in flight.
public final class Parallel {
    private Parallel() {}

    @FunctionalInterface
    public interface Task<T> {
        void run(T item) throws InterruptedException;
    }

    @FunctionalInterface
    public interface RangeExport {
        void run(int range) throws IOException, InterruptedException;
    }

    /// Uses virtual threads, for tasks that mostly wait for responses.
    public static <T> void forEach(List<T> items, int threads, Task<T> task)
            throws InterruptedException {
        run(Thread.ofVirtual().name("helenus-scan"), items, threads, task);
    }

    /// Uses platform threads, for tasks that format rows and write files.
    public static void export(int ranges, int threads, RangeExport task)
            throws IOException, InterruptedException {
        try {
            run(
                    Thread.ofPlatform().daemon().name("helenus-export-", 0),
                    IntStream.range(0, ranges).boxed().toList(),
                    threads,
                    range -> {
                        try {
                            task.run(range);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private static <T> void run(Thread.Builder builder, List<T> items, int threads, Task<T> task)
            throws InterruptedException {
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
            workers.add(builder.start(loop));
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
