package io.helenus.test.simulation.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.spi.FileSystemProvider;
import java.security.SecureRandomSpi;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// What the JDK's own classes call. It is on the boot class path, so it names no other class of the simulation.
public abstract class JdkCalls {
    private static JdkCalls machine;

    public static void install(JdkCalls implementation) {
        machine = implementation;
    }

    protected abstract long monotonicNanos();

    protected abstract Instant wallTime();

    protected abstract RandomGenerator entropy(Object source);

    protected abstract Future<?> after(long nanos, Runnable action);

    protected abstract FileSystemProvider providerOf(Path path);

    @Replaces("java/lang/System.nanoTime")
    public static long nanoTime() {
        return machine.monotonicNanos();
    }

    @Replaces("java/lang/System.currentTimeMillis")
    public static long currentTimeMillis() {
        return machine.wallTime().toEpochMilli();
    }

    @Replaces("java/time/Clock.currentInstant")
    public static Instant currentInstant() {
        return machine.wallTime();
    }

    @Replaces("java/time/Clock$SystemClock.currentInstant")
    public static Instant systemInstant() {
        return machine.wallTime();
    }

    @Replaces("java/lang/VirtualThread$DelayedTaskSchedulers.schedule")
    public static Future<?> schedule(Runnable timeout, long delay, TimeUnit unit) {
        return machine.after(unit.toNanos(delay), timeout);
    }

    /// A virtual thread's hash code is its id, which depends on earlier runs.
    @Replaces("java/lang/VirtualThread.threadId")
    public static long threadId(Thread thread) {
        return 1;
    }

    @Replaces("java/util/concurrent/ThreadLocalRandom.nextSeed")
    public static long nextSeed(ThreadLocalRandom random) {
        return machine.entropy(random).nextLong();
    }

    @Replaces("java/security/SecureRandomSpi.engineNextBytes")
    public static void nextBytes(SecureRandomSpi random, byte[] bytes) {
        machine.entropy(random).nextBytes(bytes);
    }

    @Replaces("java/nio/file/Files.provider")
    public static FileSystemProvider provider(Path path) {
        return machine.providerOf(path);
    }

    @Replaces("java/nio/file/spi/FileSystemProvider.newFileChannel")
    public static FileChannel newFileChannel(
            FileSystemProvider system,
            Path path,
            Set<? extends OpenOption> options,
            FileAttribute<?>[] attributes)
            throws IOException {
        return machine.providerOf(path).newFileChannel(path, options, attributes);
    }
}
