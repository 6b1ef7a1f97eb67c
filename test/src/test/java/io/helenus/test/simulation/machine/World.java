package io.helenus.test.simulation.machine;

import io.helenus.test.simulation.EventQueue;
import io.helenus.test.simulation.machine.disk.Disk;
import io.helenus.test.simulation.machine.network.Network;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// One run: its virtual time in nanoseconds, its hosts, disks and network. A JVM has one world at a time.
public final class World {
    public static final long MICRO = 1_000;
    public static final long MILLI = 1_000 * MICRO;
    public static final long SECOND = 1_000 * MILLI;

    private static final Instant START = Instant.parse("2030-01-01T12:00:00Z");
    private static final long NEVER = 7 * 24 * 3600 * SECOND;
    private static final long EVENTS_MAX = 10_000_000;
    private static final long FNV_PRIME = 0x100000001b3L;

    private static World current;

    public final long seed;
    public final Network network;

    /// The process of the clients and the operator, which no fault affects.
    public final SimulatedProcess outside;

    final Chance chance;
    final List<SimulatedProcess> processes = new ArrayList<>();
    final Thread carrier = Thread.currentThread();
    private final Map<String, Disk> disks = new HashMap<>();
    private final EventQueue events = new EventQueue();
    private SimulatedProcess running;
    private long now;
    private long traceHash;
    private LongConsumer observer = _ -> {};
    private @Nullable Probe probe;
    private boolean isProbing;
    private boolean isOver;
    private @Nullable Throwable failure;

    private World(long seed) {
        this.seed = seed;
        chance = Chance.of(seed, "world");
        network = new Network(this);
        outside = new Host(this, "client", InetAddress.ofLiteral("192.0.2.254"), 0).newProcess();
        running = outside;
    }

    /// Abandons the previous world with all its threads.
    public static World begin(long seed) {
        if (current != null) {
            current.processes.forEach(
                    process -> process.threads().forEach(MonitorWakeups::abandon));
        }
        current = new World(seed);
        return current;
    }

    public static World current() {
        return current;
    }

    public static Instant instantOf(long time) {
        return START.plusNanos(time);
    }

    public static long timeOf(Instant instant) {
        return Duration.between(START, instant).toNanos();
    }

    /// @param number the last byte of its address
    public Host newHost(String name, int number) {
        Host host =
                new Host(
                        this,
                        name,
                        InetAddress.ofLiteral("192.0.2." + number),
                        chance.nextLong(NEVER));
        network.attach(host);
        return host;
    }

    /// An empty disk, which all hosts reach by its [Disk#path].
    public Disk newDisk(String name) {
        Disk disk = new Disk(this, name);
        disks.put(name, disk);
        return disk;
    }

    public @Nullable Disk disk(String name) {
        return disks.get(name);
    }

    public long now() {
        return now;
    }

    /// The process of the calling thread.
    public SimulatedProcess process() {
        return running;
    }

    void setRunning(SimulatedProcess process) {
        running = process;
    }

    /// Runs an action between the steps of threads. It must not block.
    public void after(long nanos, Runnable action) {
        if (nanos < NEVER) {
            events.add(now + Math.max(0, nanos), action);
        }
    }

    /// Suspends the calling thread. Like a system call, this ignores interruptions and leaves its permit to park.
    public void sleep(long nanos) {
        running.suspend(nanos);
    }

    /// Polls a condition, and returns whether it came true in time.
    public boolean await(long nanosMax, BooleanSupplier condition) {
        long start = now;
        while (!condition.getAsBoolean()) {
            if (now - start >= nanosMax) {
                return false;
            }
            sleep(Math.clamp((now - start) / 4, 5 * MILLI, 2 * SECOND));
        }
        return true;
    }

    /// Runs until a task has ended or any thread has failed.
    ///
    /// @return the failure, if any
    public @Nullable Throwable run(SimulatedProcess.Task main) {
        outside.start(
                "main",
                () -> {
                    main.run();
                    isOver = true;
                });
        while (!isOver) {
            if (events.nextNanos() > NEVER || events.added() > EVENTS_MAX) {
                return new AssertionError("The run does not end");
            }
            now = events.nextNanos();
            trace(now);
            events.poll().run();
        }
        return failure;
    }

    /// Ends the run after the current step.
    public void fail(Throwable cause) {
        if (!isOver) {
            isOver = true;
            failure = cause;
        }
    }

    /// Adds a value to the hash by which two runs are compared.
    public void trace(long value) {
        observer.accept(value);
        traceHash = Long.rotateLeft(traceHash ^ value, 7) * FNV_PRIME;
    }

    /// It receives each value of the trace, on the thread that adds it.
    public void observeTrace(LongConsumer values) {
        observer = values;
    }

    /// @param attached null for none
    public void setProbe(@Nullable Probe attached) {
        probe = attached;
    }

    /// Reports an event to the probe, without preemption or a draw from any process's randomness. What it throws fails the run.
    void probe(Consumer<Probe> event) {
        if (probe == null || isProbing) {
            return;
        }
        isProbing = true;
        try {
            event.accept(probe);
        } catch (RuntimeException | AssertionError e) {
            fail(e);
        } finally {
            isProbing = false;
        }
    }

    boolean isProbing() {
        return isProbing;
    }

    public long traceHash() {
        return traceHash;
    }

    public long events() {
        return events.added();
    }
}
