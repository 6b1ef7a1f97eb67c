package io.helenus.test.simulation.machine;

import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.MILLI;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Schedules the threads of one process. A killed process's threads never run again, not even their `finally` blocks.
public final class SimulatedProcess {
    private static final long WAKEUP_NANOS_MAX = 60 * MICRO;
    private static final long STALL_NANOS_MAX = 30 * MILLI;

    /// The body of a thread. What it throws fails the run.
    @FunctionalInterface
    public interface Task {
        void run() throws Exception;
    }

    private record Member(Thread thread, int number, boolean isPlatform) {}

    public final Host host;
    final Chance entropy;
    private final World world;
    private final Chance scheduling;
    private final Thread.Builder.OfVirtual builder;
    private final MonitorWakeups monitors = new MonitorWakeups();
    private final Map<Long, Member> threads = new LinkedHashMap<>();
    private int created;
    private boolean isAlive = true;
    private long pausedUntil;
    private long suspension;
    private double stallProbability;

    SimulatedProcess(World world, Host host) {
        this.world = world;
        this.host = host;
        world.processes.add(this);
        entropy = world.chance.split();
        scheduling = world.chance.split();
        builder =
                MonitorWakeups.builder(this::schedule)
                        .uncaughtExceptionHandler((_, thrown) -> world.fail(thrown));
    }

    public Thread start(String name, Task task) {
        Thread thread =
                newPlatformThread(
                        name,
                        () -> {
                            try {
                                task.run();
                            } catch (Exception e) {
                                world.fail(e);
                            }
                        });
        thread.start();
        return thread;
    }

    Thread newPlatformThread(String name, Runnable task) {
        Thread thread = builder.name(name).unstarted(task);
        threads.put(thread.threadId(), new Member(thread, ++created, true));
        return thread;
    }

    boolean isPlatformThread(Thread thread) {
        return member(thread).isPlatform();
    }

    /// Unlike its id, this does not depend on earlier runs.
    int numberOf(Thread thread) {
        return member(thread).number();
    }

    private Member member(Thread thread) {
        return threads.computeIfAbsent(
                thread.threadId(), _ -> new Member(thread, ++created, false));
    }

    private void schedule(Runnable step) {
        Thread caller = Thread.currentThread();
        if (!caller.isVirtual() && !caller.equals(world.carrier)) {
            world.fail(new IllegalStateException(caller + " runs outside the simulation"));
        }
        long delay =
                suspension > 0
                        ? suspension
                        : scheduling.happens(stallProbability)
                                ? stall()
                                : scheduling.nextLong(MICRO, WAKEUP_NANOS_MAX);
        suspension = 0;
        world.after(delay, () -> run(step));
    }

    private long stall() {
        return scheduling.spread(WAKEUP_NANOS_MAX, STALL_NANOS_MAX);
    }

    private void run(Runnable step) {
        if (!isAlive) {
            return;
        }
        if (isPaused()) {
            world.after(pausedUntil - world.now() + scheduling.nextLong(MILLI), () -> run(step));
            return;
        }
        Thread thread = member(MonitorWakeups.threadOf(step)).thread();
        world.setRunning(this);
        step.run();
        monitors.afterStep(thread);
        world.setRunning(world.outside);
        if (!thread.isAlive()) {
            threads.remove(thread.threadId());
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // this class is the scheduler that it yields to
    void suspend(long nanos) {
        if (world.isProbing()) {
            throw new AssertionError("A probe must not block");
        }
        suspension = nanos;
        Thread.yield();
        suspension = 0; // a thread that is initializing a class cannot yield
    }

    void preempt() {
        if (world.isProbing()) {
            return;
        }
        if (stallProbability > 0) {
            world.trace(0);
        }
        if (scheduling.happens(stallProbability)) {
            suspend(stall());
        }
    }

    /// Of a thread losing its processor at a preemption point, or waking up late.
    public void setStallProbability(double probability) {
        stallProbability = probability;
    }

    /// Like `SIGSTOP`: the host still accepts connections and data.
    public void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, world.now() + nanos);
    }

    public boolean isPaused() {
        return world.now() < pausedUntil;
    }

    /// Like `kill -9`. Does not return to a thread of this process.
    public void kill() {
        isAlive = false;

        world.network.closeAll(this);
        if (world.process().equals(this)) {
            suspend(1);
        }
    }

    public boolean isAlive() {
        return isAlive;
    }

    public List<Thread> threads() {
        return threads.values().stream().map(Member::thread).toList();
    }
}
