package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;

import io.helenus.commitlog.LogAgent;
import io.helenus.test.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;

/// Runs the tasks of a simulated process that need its disk, and holds them back while the disk is stalled.
final class DiskScheduler {
    private static final long SYNC_NANOS_MAX = 4 * MILLI;

    private final NodeProcess process;
    private final Simulation simulation;
    private final List<Runnable> stalled = new ArrayList<>();
    private boolean isStalled;

    DiskScheduler(NodeProcess process, Simulation simulation) {
        this.process = process;
        this.simulation = simulation;
    }

    void stall() {
        isStalled = true;
    }

    void resume() {
        isStalled = false;
        stalled.forEach(task -> process.later(0, () -> run(task)));
        stalled.clear();
    }

    void run(Runnable task) {
        if (isStalled) {
            stalled.add(task);
        } else {
            task.run();
        }
    }

    void drive(LogAgent agent) {
        new AgentDriver(agent).plan(0);
    }

    private final class AgentDriver {
        private final LogAgent agent;
        private long dueNanos = Long.MAX_VALUE;

        AgentDriver(LogAgent agent) {
            this.agent = agent;
            agent.wakeWith(() -> plan(simulation.between(0, SYNC_NANOS_MAX)));
        }

        void plan(long nanos) {
            long due = nanos == LogAgent.UNTIL_WOKEN ? nanos : simulation.nowNanos() + nanos;
            if (due < dueNanos) {
                dueNanos = due;
                process.later(nanos, () -> run(() -> work(due)));
            }
        }

        private void work(long due) {
            if (dueNanos == due) {
                dueNanos = Long.MAX_VALUE;
                plan(agent.doWork(process.nanoTime()));
            }
        }
    }
}
