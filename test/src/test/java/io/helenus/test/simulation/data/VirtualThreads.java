package io.helenus.test.simulation.data;

import java.lang.reflect.Constructor;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/// Gives each task a virtual thread that runs only where and when an executor runs it: so requests that wait take turns
/// with all else on one thread, in an order that does not depend on the machine.
///
/// A thread whose node has ended waits for ever. Where the process has `-Djdk.trackAllThreads=false` it needs no
/// memory then.
final class VirtualThreads implements Executor {
    private static final Constructor<?> BUILDER = builder();

    private final ThreadFactory threads;
    private final Consumer<RuntimeException> failed;
    private final Set<Thread> running = new LinkedHashSet<>();

    /// @param scheduler runs what threads do between two waits
    /// @param failed hears what a task has thrown
    VirtualThreads(Executor scheduler, Consumer<RuntimeException> failed) {
        this.failed = failed;
        try {
            threads = ((Thread.Builder.OfVirtual) BUILDER.newInstance(scheduler)).factory();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Virtual threads take no scheduler", e);
        }
    }

    /// The JDK has no other way; `conf/jvm.options` opens its package.
    private static Constructor<?> builder() {
        try {
            Constructor<?> builder =
                    Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                            .getDeclaredConstructor(Executor.class);
            builder.setAccessible(true);
            return builder;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Virtual threads take no scheduler", e);
        }
    }

    @Override
    public void execute(Runnable task) {
        Thread made =
                threads.newThread(() -> {
                    try {
                        task.run();
                    } catch (RuntimeException e) {
                        failed.accept(e);
                    } finally {
                        running.remove(Thread.currentThread());
                    }
                });
        running.add(made);
        made.start();
    }

    /// Where each of them waits.
    String told() {
        StringBuilder told = new StringBuilder();
        for (Thread each : running) {
            told.append("a request waits\n");
            for (StackTraceElement at : each.getStackTrace()) {
                told.append("    ").append(at).append('\n');
            }
        }
        return told.toString();
    }
}
