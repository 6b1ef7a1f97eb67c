package io.helenus.test.simulation.cluster.fault;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Crashes, power losses, restarts, long outages, pauses and clock steps.
public final class ProcessFaults implements Part {
    /// Their timing is unrelated to anything that a crash could break.
    private static final Set<Verb> PERIODIC =
            EnumSet.of(Verb.GOSSIP, Verb.CLOCK, Verb.METADATA_EPOCH);

    private final Scenario scenario;
    private final boolean hasStopPermits;

    public ProcessFaults(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        hasStopPermits = plan.trait("stop-permits", plan.chance("stop-permits").happens(0.5));
        plan.action("crash", 0.3, 8, step -> crash(step, false));
        plan.action("power-loss", 0.2, 6, step -> crash(step, true));
        plan.action("restart", 0.15, 3, this::restart);
        plan.action("long-outage", plan.has("short-grace") ? 0.4 : 0.04, 1, this::longOutage);
        plan.action("pause", 0.2, 3, this::pause);
        plan.action("clock-step", 0.1, 3, this::stepClock);
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> values) {
        if (hasStopPermits) {
            values.put("stop_permit_timeout", "10s");
        }
    }

    private void crash(Step step, boolean losesPower) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        atCriticalMoment(
                step,
                node,
                () -> {
                    node.hold();
                    step.exercised(node + (losesPower ? " loses power" : " is killed"));
                    stop(scenario, node, losesPower);
                });
        startLater(step, node, 10 * MILLI, 20 * SECOND);
    }

    /// Kills a node or cuts its power, and records the writes that it may lose.
    public static void stop(Scenario scenario, SimulatedNode node, boolean losesPower) {
        if (losesPower && !scenario.plan.has("synced-commit-log")) {
            boolean isSyncLate =
                    scenario.health.hadRecently(node, Disturbance.Kind.UNRESPONSIVE)
                            || scenario.health.hadRecently(node, Disturbance.Kind.DOWN);
            scenario.losses.unsyncedSince(
                    node, isSyncLate ? 0 : scenario.world.now() - 11 * SECOND);
        }
        if (losesPower) {
            node.losePower();
        } else {
            node.kill();
        }
    }

    /// Strikes once: at a change of the node's disk, soon after one of its messages, or at an arbitrary time.
    private void atCriticalMoment(Step step, SimulatedNode node, Runnable strike) {
        World world = scenario.world;
        AtomicBoolean hasStruck = new AtomicBoolean();
        AtomicLong countdown = new AtomicLong(step.chance.spread(1, 40));
        Runnable once =
                () -> {
                    if (!hasStruck.getAndSet(true)) {
                        strike.run();
                    }
                };
        boolean losesLastMessages = step.chance.nextBoolean();
        MessageFilter watch =
                frame -> {
                    if (!frame.from().equals(node.host) || PERIODIC.contains(frame.verb())) {
                        return MessageFilter.DELIVER;
                    }
                    if (countdown.decrementAndGet() == 0) {
                        world.after(step.chance.nextLong(3 * MILLI), once);
                    }
                    return losesLastMessages && countdown.get() < 0
                            ? MessageFilter.DROP
                            : MessageFilter.DELIVER;
                };
        switch (step.chance.nextInt(5)) {
            case 0 -> once.run();
            case 1, 2 -> world.network.filters.add(watch);
            default ->
                    node.disk.setObserver(_ -> {
                        if (countdown.decrementAndGet() == 0) {
                            once.run();
                        }
                    });
        }
        world.await(5 * SECOND, hasStruck::get);
        world.network.filters.remove(watch);
        once.run();
    }

    private void startLater(Step step, SimulatedNode node, long from, long to) {
        step.sleep(from, to);
        step.log(node + " may start again");
        node.release();
    }

    private void restart(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        if (node.isServing()) {
            node.hold();
            step.exercised(node + " shuts down");
            node.shutDown();
            startLater(step, node, 10 * MILLI, 20 * SECOND);
        }
    }

    /// Longer than the short grace period and hint window. The others get the chance to purge before the node is back.
    private void longOutage(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        node.hold();
        step.exercised(node + " is killed");
        node.kill();
        step.sleep(60 * SECOND, 150 * SECOND);
        for (SimulatedNode other : scenario.cluster.serving()) {
            scenario.admin.post(other, "/v1/flush");
            scenario.admin.post(other, "/v1/compact");
            // The output of the first compaction must not count as verified.
            scenario.admin.post(other, "/v1/compact");
        }
        startLater(step, node, MILLI, 10 * SECOND);
    }

    private void pause(Step step) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        long nanos = step.chance.spread(100 * MILLI, 40 * SECOND);
        if (node.process() != null) {
            Disturbance paused = scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, node);
            node.process().pause(nanos);
            step.exercised("%s is paused for %s s".formatted(node, EventLog.time(nanos)));
            scenario.world.sleep(nanos);
            paused.end();
        }
    }

    private void stepClock(Step step) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        long error = step.chance.spread(20 * MILLI, 30 * SECOND) * step.chance.oneOf(-1, 1);
        Disturbance wrong = scenario.health.begin(Disturbance.Kind.WRONG_CLOCK, node);
        scenario.health.setClockError(node, error);
        step.exercised("the clock of %s is off by %s s".formatted(node, EventLog.time(error)));
        step.sleep(SECOND, 30 * SECOND);
        scenario.health.setClockError(node, 0);
        step.log("the clock of " + node + " is corrected");
        scenario.world.sleep(Math.abs(error));
        wrong.end();
    }
}
