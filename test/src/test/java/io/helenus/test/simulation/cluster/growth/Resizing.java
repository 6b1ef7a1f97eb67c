package io.helenus.test.simulation.cluster.growth;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Grows the cluster to two, three or five nodes, and may shrink it again.
final class Resizing implements Part {
    /// Longer than a node waits before it cleans up.
    private static final long CLEANUP_NANOS = 12 * SECOND;

    /// Whether the operator is dealing with a destroyed node, and therefore starts no further change.
    boolean isHeld;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final GrowthWorkload workload;
    private final int peak;
    private final boolean hasSteps;
    private final boolean hasGroups;
    private final boolean shrinks;
    private boolean hasEnded;

    Resizing(Scenario scenario, GrowthWorkload workload) {
        this.scenario = scenario;
        this.workload = workload;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        int nodes = SimulatedCluster.total(cluster.sizes);
        int drawn = plan.chance("peak").oneOf(2, 2, 3, 3, 3, 5);
        peak = drawn > nodes ? drawn : nodes == 2 ? 3 : 5;
        plan.trait("from-" + nodes, true);
        plan.trait("to-" + peak, true);
        hasSteps = plan.feature("growth-steps", 0.5);
        hasGroups = plan.feature("growth-groups", peak - nodes > 1 ? 0.5 : 0);
        shrinks = plan.feature("shrink", 0.5);
        plan.action("resize", 1, 1, this::resize);
        hasEnded = !plan.has("resize");
    }

    /// The model of these scenarios knows no loss of unsynced writes.
    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        settings.replace("commitlog_sync", "periodic", "batch");
        if (hasSteps) {
            int steps = scenario.plan.chance("step count").oneOf(2, 3, 3, 4);
            settings.put("handover_steps", String.valueOf(steps));
        }
    }

    @Override
    public void begin() {
        scenario.world.outside.start("ring watch", this::watchRing);
    }

    /// Switches off the nodes that have left, and sends a few requests after each metadata entry.
    private void watchRing() {
        Chance chance = scenario.plan.chance("requests at entries");
        for (long epoch = 0; ; scenario.world.sleep(10 * MILLI)) {
            for (SimulatedNode node : cluster.nodes()) {
                if (node.hostId() == null
                        ? node.lastExit().matches(".*(was removed|aborted|is not in cluster).*")
                        : !node.isMember()) {
                    scenario.events.add(node + " is not in the ring, and is switched off");
                    cluster.forget(node);
                }
            }
            if (cluster.state().epoch() != epoch && scenario.hasSteps()) {
                for (int i = 0; i < 2; i++) {
                    Chance own = chance.split();
                    scenario.start("request", () -> workload.act(own));
                }
            }
            epoch = cluster.state().epoch();
        }
    }

    /// Waits for a random one of the metadata entries of the resizing, or for its end.
    void awaitEntry(Step step) {
        int operations = (peak - SimulatedCluster.total(cluster.sizes)) * (shrinks ? 2 : 1);
        long epoch =
                cluster.state().epoch() + step.chance.nextInt(operations * (hasSteps ? 10 : 6));
        while (!hasEnded && cluster.state().epoch() < epoch) {
            scenario.world.sleep(2 * MILLI);
        }
        if (step.chance.nextBoolean()) {
            step.sleep(MILLI, 3 * SECOND);
        }
    }

    private void resize(Step step) {
        for (int missing = peak - cluster.nodes().size(); missing > 0; ) {
            int count = hasGroups ? Math.min(missing, step.chance.oneOf(2, 2, 4)) : 1;
            add(step, count);
            missing -= count;
            rest(step);
        }
        int last = step.chance.oneOf(1, 1, 2, 3);
        for (int attempts = 0; shrinks && attempts < peak; attempts++) {
            awaitSettled();
            if (cluster.nodes().size() > Math.min(last, peak - 1)) {
                decommission(step, hasGroups && cluster.nodes().size() > 4 ? 2 : 1);
                rest(step);
            }
        }
        hasEnded = true;
    }

    /// The next change mostly begins before the cleanup after the last one.
    private void rest(Step step) {
        scenario.burst(step.chance);
        scenario.world.sleep(
                step.chance.happens(0.2) ? CLEANUP_NANOS : step.chance.spread(MILLI, 2 * SECOND));
        scenario.await("dead node stays in the ring", () -> isHeld ? cluster.state() : null);
    }

    private void add(Step step, int count) {
        List<SimulatedNode> joiners = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            joiners.add(cluster.add("dc1"));
            step.log(joiners.getLast() + " starts");
            joiners.getLast().start();
            step.sleep(MILLI, SECOND);
        }
        for (SimulatedNode node : joiners) {
            scenario.await(
                    "node does not join",
                    () ->
                            node.hasJoined() || node.isRetired()
                                    ? null
                                    : node + " " + node.lastExit() + " " + unsettled());
            if (node.isServing()) {
                step.exercised(node + " has joined");
            }
        }
    }

    /// Uses `--force` only after a refusal.
    private void decommission(Step step, int count) {
        List<SimulatedNode> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, step.chance);
        List<SimulatedNode> leaving = nodes.subList(0, count);
        Json.Members parameters = Json.object();
        if (count > 1) {
            parameters.putTexts(
                    "nodes", leaving.stream().map(node -> node.hostId().toString()).toList());
        }
        SimulatedNode via = count > 1 ? nodes.getLast() : leaving.getFirst();
        String path = count > 1 ? "/v1/decommission/group" : "/v1/decommission";
        step.log("decommission of " + leaving);
        AdminClient.Reply reply = scenario.admin.post(via, path, parameters);
        if (!reply.isOk() && reply.error().contains("force") && !isHeld) {
            step.log(reply + "; the operator forces it");
            workload.tables.forEach(KeyedTable::mayLackNodes);
            reply = scenario.admin.post(via, path, parameters.put("force", true));
        }
        if (reply.isOk()) {
            step.exercised(leaving + " have left");
        } else {
            step.log(reply.toString());
        }
    }

    void awaitSettled() {
        scenario.await("unfinished topology change", this::unsettled);
    }

    /// Null once all nodes serve, have the same metadata, and no range is moving.
    private @Nullable Object unsettled() {
        ClusterState state = cluster.state();
        for (SimulatedNode node : cluster.nodes()) {
            if (!node.isServing()
                    || !node.isMember()
                    || node.node().cluster().epoch() != state.epoch()) {
                return "%s %s, %s".formatted(node, node.lastExit(), state.nodes().values());
            }
        }
        return cluster.isStable() && !isHeld
                ? null
                : "%s %s".formatted(state.nextToMove(), state.relocations());
    }

    @Override
    public void settle() {
        awaitSettled();
        int nodes = cluster.nodes().size();
        for (ReplicationGroup group : cluster.state().placedGroups()) {
            if (!group.replication().isAutomatic() && group.replication().totalFactor() > nodes) {
                scenario.cql.define(
                        "ALTER "
                                + group
                                + SimulatedCluster.replicationClause(Map.of("dc1", nodes)));
            }
        }
        scenario.await("automatic factor differs", () -> wrongFactor(nodes));
        awaitSettled();
        scenario.world.sleep(CLEANUP_NANOS);
    }

    private @Nullable Object wrongFactor(int nodes) {
        for (ReplicationGroup group : cluster.state().placedGroups()) {
            ReplicationParams replication = group.replication();
            int factor = replication.totalFactor();
            if (replication.isAutomatic()
                    && (factor > nodes || factor < Math.min(nodes, replication.autoFactor()))) {
                return "%s has %s with %d nodes".formatted(group, replication, nodes);
            }
        }
        return null;
    }
}
