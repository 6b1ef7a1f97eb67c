package io.helenus.test.simulation.cluster.fault;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import io.helenus.test.simulation.machine.network.Network;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/// Partitions, lost and late messages, and connection resets between nodes.
public final class NetworkFaults implements Part {
    private final Scenario scenario;
    private final Network network;

    public NetworkFaults(Scenario scenario) {
        this.scenario = scenario;
        network = scenario.world.network;
        Plan plan = scenario.plan;
        plan.action("partition", 0.25, 3, this::partition);
        plan.action(
                "lost-messages", 0.25, 3, step -> filter(step, "lost", () -> MessageFilter.DROP));
        plan.action(
                "late-messages",
                0.2,
                3,
                step -> filter(step, "late", () -> step.chance.spread(5 * MILLI, 5 * SECOND)));
        plan.action("reset", 0.1, 6, this::reset);
        plan.feature("lossy-writes", 0.12);
    }

    /// Loses replica writes and hints from the first request on, so that every other step meets replicas that differ.
    @Override
    public void begin() {
        if (!scenario.plan.has("lossy-writes")) {
            return;
        }
        Chance chance = scenario.plan.chance("lost writes");
        double share = chance.oneOf(0.3, 0.5);
        MessageFilter filter =
                frame ->
                        frame.verb() == Verb.WRITE && !frame.isResponse() && chance.happens(share)
                                ? MessageFilter.DROP
                                : MessageFilter.DELIVER;
        Disturbance disturbance = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        network.filters.add(filter);
        scenario.start(
                "lossy-writes",
                () -> {
                    scenario.world.sleep(scenario.plan.duration);
                    network.filters.remove(filter);
                    scenario.events.add("writes and hints are no longer lost");
                    disturbance.end();
                });
    }

    /// Cuts off one node, a data centre or any subset, in one direction or both.
    private void partition(Step step) {
        List<SimulatedNode> nodes = scenario.cluster.nodes();
        SimulatedNode first = step.chance.pick(nodes);
        int shape = step.chance.nextInt(4);
        List<Host> inside =
                nodes.stream()
                        .filter(node ->
                                node.equals(first)
                                        || shape == 0 && step.chance.nextBoolean()
                                        || shape == 1
                                                && scenario.plan.has("data-centres")
                                                && node.datacenter.equals(first.datacenter))
                        .map(node -> node.host)
                        .toList();
        String direction =
                step.chance.oneOf("send", "receive", "send or receive", "send or receive");
        BiPredicate<Host, Host> cut =
                (from, to) ->
                        isInternode(from, to)
                                && inside.contains(from) != inside.contains(to)
                                && direction.contains(inside.contains(from) ? "send" : "receive");
        Disturbance disturbance =
                inside.size() == 1
                        ? scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, first)
                        : scenario.health.begin(Disturbance.Kind.NETWORK, null);
        network.partitions.add(cut);
        step.exercised(inside + " cannot " + direction);
        step.sleep(200 * MILLI, 40 * SECOND);
        network.partitions.remove(cut);
        step.log("the partition heals");
        disturbance.end();
    }

    private boolean isInternode(Host from, Host to) {
        Host clients = scenario.world.outside.host;
        return !from.equals(clients) && !to.equals(clients);
    }

    private void filter(Step step, String fate, LongSupplier delay) {
        boolean onlyWrites = step.chance.nextBoolean();
        double share = onlyWrites ? 0.3 : step.chance.oneOf(0.03, 0.2);
        MessageFilter filter =
                frame ->
                        (!onlyWrites || frame.verb() == Verb.WRITE || frame.verb() == Verb.PAXOS)
                                        && step.chance.happens(share)
                                ? delay.getAsLong()
                                : MessageFilter.DELIVER;
        Disturbance disturbance = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        network.filters.add(filter);
        step.exercised(
                "%d%% of all %s are %s"
                        .formatted(
                                Math.round(100 * share), onlyWrites ? "writes" : "messages", fate));
        step.sleep(3 * SECOND, 40 * SECOND);
        network.filters.remove(filter);
        step.log("messages are no longer " + fate);
        disturbance.end();
    }

    private void reset(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, node).end();
        network.reset((from, to) -> from.equals(node.host) && isInternode(from, to));
        step.exercised("the connections of " + node + " are reset");
    }
}
