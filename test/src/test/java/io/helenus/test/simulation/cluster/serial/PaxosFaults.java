package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.fault.ProcessFaults;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Stops nodes between the phases of Paxos, which faults at random times rarely hit.
public final class PaxosFaults implements Part {
    static final String COORDINATOR = "stop-proposer";

    private final Scenario scenario;
    private final List<ListWorkload> workloads;

    public PaxosFaults(Scenario scenario) {
        this.scenario = scenario;
        workloads =
                scenario.workloads.stream()
                        .filter(ListWorkload.class::isInstance)
                        .map(ListWorkload.class::cast)
                        .toList();
        scenario.plan.action(
                COORDINATOR,
                workloads.isEmpty() ? 0 : 0.4,
                8,
                step -> {
                    step.chance.pick(workloads).race(step.chance);
                    if (stopCoordinator(step)) {
                        step.exercised("a Paxos round is interrupted");
                    }
                });
        scenario.plan.action(
                "stop-acceptor", workloads.isEmpty() ? 0 : 0.25, 4, this::stopAcceptor);
    }

    /// Kills a node after one of its Paxos requests, or pauses it beyond the lease of its locks. Does not wait for its return.
    ///
    /// @return false if there were too few requests
    private boolean stopCoordinator(Step step) {
        return afterMessage(
                step,
                frame -> frame.isRequest(Verb.PAXOS, Verb.WRITE, Verb.EARLY_COMMIT),
                frame -> pauseOrStop(step, scenario.cluster.nodeOf(frame.from())));
    }

    void pauseOrStop(Step step, SimulatedNode node) {
        if (node.isServing() && step.chance.nextBoolean()) {
            long nanos = step.chance.spread(SECOND, 4 * SECOND);
            Disturbance paused = scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, node);
            step.log("%s is paused for %s s".formatted(node, EventLog.time(nanos)));
            node.process().pause(nanos);
            later(scenario, nanos, paused::end);
        } else {
            stop(
                    scenario,
                    step,
                    node,
                    step.chance.happens(0.3),
                    step.chance.spread(MILLI, 2 * SECOND));
        }
    }

    /// Kills a node while it applies the next transaction that it commits, after losing some of its requests.
    static void killAfterCommit(Scenario scenario, Step step, SimulatedNode node) {
        if (!node.isServing()) {
            return;
        }
        TransactionStatistics statistics = node.node().transactions().statistics();
        long committed = statistics.count(TransactionStatistics.Event.COMMITTED);

        AtomicLong writesLeft = new AtomicLong(step.chance.spread(1, 6));
        MessageFilter filter =
                frame -> {
                    if (!frame.from().equals(node.host)
                            || frame.isResponse()
                            || statistics.count(TransactionStatistics.Event.COMMITTED)
                                    == committed) {
                        return MessageFilter.DELIVER;
                    }
                    if (frame.verb() == Verb.WRITE && writesLeft.decrementAndGet() == 0) {
                        later(
                                scenario,
                                MILLI,
                                () ->
                                        stop(
                                                scenario,
                                                step,
                                                node,
                                                false,
                                                step.chance.spread(MILLI, 2 * SECOND)));
                    }
                    return frame.verb() == Verb.PAXOS && step.chance.happens(0.4)
                            ? MessageFilter.DROP
                            : MessageFilter.DELIVER;
                };
        Disturbance lossy = scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, node);
        scenario.world.network.filters.add(filter);
        scenario.world.await(SECOND, () -> !node.isServing());
        scenario.world.network.filters.remove(filter);
        lossy.end();
    }

    /// An acceptor loses power after a response, and then the coordinator dies. The other nodes must find the decision.
    private void stopAcceptor(Step step) {
        step.chance.pick(workloads).race(step.chance);
        boolean _ =
                afterMessage(
                        step,
                        frame -> frame.isResponse() && frame.verb() == Verb.PAXOS,
                        frame -> {
                            step.exercised(frame.from() + " has responded to " + frame.to());
                            stop(
                                    scenario,
                                    step,
                                    scenario.cluster.nodeOf(frame.from()),
                                    true,
                                    step.chance.spread(MILLI, 20 * MILLI));
                            later(
                                    scenario,
                                    step.chance.spread(MILLI, 50 * MILLI),
                                    () ->
                                            stop(
                                                    scenario,
                                                    step,
                                                    scenario.cluster.nodeOf(frame.to()),
                                                    step.chance.nextBoolean(),
                                                    step.chance.spread(SECOND, 10 * SECOND)));
                        });
    }

    boolean afterMessage(
            Step step,
            Predicate<MessageFilter.Frame> counts,
            Consumer<MessageFilter.Frame> strike) {
        World world = scenario.world;
        AtomicLong countdown = new AtomicLong(step.chance.spread(2, 60));
        MessageFilter watch =
                frame -> {
                    if (counts.test(frame) && countdown.decrementAndGet() == 0) {
                        later(
                                scenario,
                                step.chance.spread(MICRO, 3 * MILLI),
                                () -> strike.accept(frame));
                    }
                    return MessageFilter.DELIVER;
                };
        world.network.filters.add(watch);
        boolean hasStruck = world.await(3 * SECOND, () -> countdown.get() <= 0);
        world.network.filters.remove(watch);
        return hasStruck;
    }

    private static void stop(
            Scenario scenario, Step step, SimulatedNode node, boolean losesPower, long nanos) {
        node.hold();
        step.log(node + (losesPower ? " loses power" : " is killed"));
        ProcessFaults.stop(scenario, node, losesPower);
        later(scenario, nanos, node::release);
    }

    private static void later(Scenario scenario, long nanos, Runnable action) {
        scenario.start(
                "Paxos fault",
                () -> {
                    scenario.world.sleep(nanos);
                    action.run();
                });
    }
}
