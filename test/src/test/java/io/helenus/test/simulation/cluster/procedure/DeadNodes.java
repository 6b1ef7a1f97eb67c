package io.helenus.test.simulation.cluster.procedure;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Nodes that stay dead until the operator follows `replace.md` and `metadata.md`.
final class DeadNodes implements Part {

    /// For a node to learn from its peers that it must not serve.
    private static final long CONTACT_NANOS = 90 * SECOND;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final Operator operator;

    DeadNodes(Scenario scenario, Operator operator) {
        this.scenario = scenario;
        this.operator = operator;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;

        boolean isPossible = cluster.leastReplicas() >= 2;
        boolean mayBreakQuorums = isPossible && !operator.usesPaxos();
        plan.procedure("dead-node", isPossible ? 0.05 : 0, this::outlastHints);
        plan.procedure("wiped-seed", isPossible ? 0.03 : 0, this::wipeSeed);
        plan.procedure("assassinate", mayBreakQuorums ? 0.06 : 0, this::assassinate);
        plan.procedure(
                "lost-majority",
                mayBreakQuorums && cluster.leastReplicas() >= 3 ? 0.08 : 0,
                this::loseMajority);
    }

    /// The operator comes after the short hint window and grace period. Later the dead host is switched on again.
    private void outlastHints(Step step) {
        operator.begin(step);
        if (!operator.mayLoseNode()) {
            return;
        }
        SimulatedNode dead = step.chance.pick(cluster.nodes());
        operator.destroy(step, dead);
        operator.letClientsWork(step);
        step.sleep(40 * SECOND, 100 * SECOND);
        if (step.chance.happens(0.6) || isLastOfDatacenter(dead)) {
            operator.replace(step, dead, false);
        } else {
            operator.remove(
                    step, dead, () -> post(step, "/v1/removenode?host_id=" + dead.hostId()));
        }
        switchOn(step, dead);
    }

    private boolean isLastOfDatacenter(SimulatedNode node) {
        return cluster.ringSizes().get(node.datacenter) == 1;
    }

    /// Sends a command that gives up a node, whose last replicas the model counts as lost.
    private AdminClient.Reply post(Step step, String path) {
        return scenario.admin.post(
                cluster.anyNode(step.chance), path, Json.object().put("accept_data_loss", true));
    }

    private void switchOn(Step step, SimulatedNode removed) {
        step.log(removed + " starts with its old data");
        removed.startRetired();
        scenario.await(
                "removed node keeps running", () -> removed.process() == null ? null : removed);
        cluster.forget(removed);
        step.exercised(removed + " stays out of the ring");
    }

    private void assassinate(Step step) {
        operator.beginAlone(step);
        SimulatedNode dead = step.chance.pick(cluster.nodes());
        if (!operator.mayLoseNode() || isLastOfDatacenter(dead)) {
            return;
        }
        operator.destroy(step, dead);
        operator.letClientsWork(step);
        scenario.losses.writesSince(dead, 0);
        boolean forces = step.chance.nextBoolean();
        operator.remove(
                step,
                dead,
                () -> {
                    if (!forces) {
                        return post(step, "/v1/assassinate?node=" + dead.hostId());
                    }
                    scenario.start(
                            "removenode",
                            () -> post(step, "/v1/removenode?host_id=" + dead.hostId()));
                    step.sleep(20 * MILLI, SECOND);
                    return post(step, "/v1/removenode/force");
                });
        operator.awaitStable();
        operator.repairAll();
        switchOn(step, dead);
    }

    /// A repair comes first, so that the survivors must have every earlier write.
    private void loseMajority(Step step) {
        operator.beginAlone(step);
        long repaired = scenario.world.now();
        if (!operator.mayLoseNode()) {
            return;
        }
        operator.repairAll();
        Set<UUID> members = cluster.state().members();
        List<SimulatedNode> shuffled = new ArrayList<>(cluster.nodes());
        Collections.shuffle(shuffled, step.chance);
        List<SimulatedNode> lost =
                shuffled.stream()
                        .filter(node -> members.contains(node.hostId()))
                        .limit(members.size() / 2 + 1)
                        .toList();
        boolean hasSurvivingReplica = lost.size() < cluster.leastReplicas();
        if (!hasSurvivingReplica && scenario.plan.has("object-store")) {
            return; // the model knows no loss in a restored table
        }
        step.log(lost + " are destroyed");
        scenario.losses.hints();
        for (SimulatedNode node : lost) {
            scenario.losses.writesSince(node, hasSurvivingReplica ? repaired : 0);
            node.retire();
        }
        operator.letClientsWork(step);
        operator.insist(
                cluster.anyNode(step.chance),
                lost.stream()
                        .map(node -> node.hostId().toString())
                        .collect(
                                Collectors.joining(
                                        ",",
                                        "/v1/metadata/recover?accept_data_loss=true&lost=",
                                        "")));
        step.log("the metadata is recovered");
        lost.forEach(node -> operator.replace(step, node, false));
        switchOn(step, lost.getFirst());
    }

    /// The first seed starts with an empty disk while all others are down, and an application creates its schema there.
    private void wipeSeed(Step step) {
        operator.beginAlone(step);
        if (!operator.mayLoseNode()) {
            return;
        }
        SimulatedNode dead = step.chance.pick(cluster.nodes());
        operator.destroy(step, dead);
        List<SimulatedNode> others = cluster.nodes();
        others.forEach(SimulatedNode::kill);
        SimulatedNode founder = cluster.addReplacement(dead, true);
        founder.settings.clear();
        founder.settings.put("seeds", dead.address() + "," + others.getFirst().address());
        founder.settings.put("first_seed_starts_alone", "true");
        founder.settings.putAll(Map.of("backup_location", "", "archive_retention", "0s"));
        cluster.forget(founder);
        founder.startRetired();
        scenario.await(
                "node does not start",
                () -> servesTable(founder) ? null : founder + " " + founder.lastExit());
        step.log(founder + " has founded a second cluster at the address of " + dead);
        others.forEach(SimulatedNode::start);
        cluster.awaitServing();
        BooleanSupplier serves = () -> succeeds(founder, "SELECT * FROM second.t");
        if (!scenario.world.await(CONTACT_NANOS, () -> !serves.getAsBoolean())
                || scenario.world.await(5 * SECOND, serves)) {
            throw new Violation("second cluster keeps serving", founder.toString());
        }
        cluster.forget(founder);
        operator.replace(step, dead, true);
        step.exercised("the seed is replaced");
    }

    private boolean servesTable(SimulatedNode node) {
        return succeeds(
                        node,
                        "CREATE KEYSPACE IF NOT EXISTS second"
                                + SimulatedCluster.replicationClause(Map.of(node.datacenter, 1)))
                && succeeds(node, "CREATE TABLE IF NOT EXISTS second.t (k int PRIMARY KEY)")
                && succeeds(node, "SELECT * FROM second.t");
    }

    private boolean succeeds(SimulatedNode node, String statement) {
        return scenario.cql.execute(new Query(ConsistencyLevel.ONE, statement).via(node)).isOk();
    }
}
