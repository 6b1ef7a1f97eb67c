package io.helenus.test.simulation.cluster.operator;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Disturbance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds, moves, removes and replaces nodes, aborts that, and changes the replication.
public final class TopologyChanges implements Part {
    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final List<SimulatedNode> leaving = new ArrayList<>();

    /// Whether nodes join and leave in groups, and balancing takes the place of moves.
    private final boolean hasGroups;

    private final boolean hasSpares;
    private boolean hasLostNode;
    private int commands;
    private @Nullable Disturbance movement;

    public TopologyChanges(Scenario scenario) {
        this.scenario = scenario;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        hasGroups = plan.trait("groups", plan.chance("groups").happens(0.4));
        hasSpares = plan.trait("spares", plan.chance("spares").happens(0.4));
        plan.action("bootstrap", 0.18, 2, moving(this::bootstrap));
        plan.action("decommission", 0.18, 2, moving(this::decommission));
        plan.action("replace", 0.1, 1, moving(step -> lose(step, true)));
        plan.action("remove", 0.12, 1, moving(step -> lose(step, false)));
        plan.action("move", 0.12, 2, moving(this::move));
        plan.action("replication", 0.18, 3, moving(this::changeReplication));
        plan.action(
                "retire-data-centre",
                plan.has("data-centres") ? 0.25 : 0,
                1,
                moving(this::retireDatacenter));
        plan.action(
                "abort",
                Stream.of("bootstrap", "decommission", "replace", "remove", "move")
                                .anyMatch(plan::has)
                        ? 0.4
                        : 0,
                2,
                this::abort);
    }

    private Plan.Action moving(Plan.Action action) {
        return step -> {
            commands++;
            if (movement == null) {
                movement = scenario.health.begin(Disturbance.Kind.MOVEMENT, null);
            }
            action.run(step);
            commands--;
        };
    }

    boolean hasCommands() {
        return commands > 0;
    }

    @Override
    public void begin() {
        scenario.world.outside.start(
                "ring watch",
                () -> {
                    while (!cluster.keepsRemovedNodes) {
                        watchRing();
                        scenario.world.sleep(SECOND / 2);
                    }
                });
    }

    /// Operations continue after their command has failed, so the ring decides which nodes are switched off.
    private void watchRing() {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.hostId() == null
                    ? node.lastExit().matches(".*(was removed|aborted|is not in cluster).*")
                    : !node.isMember()) {
                scenario.events.add(node + " is not in the ring, and is switched off");
                cluster.forget(node);
            }
        }
        boolean isMoving =
                commands > 0
                        || !cluster.nodes().isEmpty()
                                && cluster.state() != null
                                && !cluster.isStable();
        if (isMoving && movement == null) {
            movement = scenario.health.begin(Disturbance.Kind.MOVEMENT, null);
        } else if (!isMoving && movement != null) {
            movement.end();
            movement = null;
        }
    }

    private void bootstrap(Step step) {
        for (int others = hasGroups ? step.chance.oneOf(1, 2) : 0; others > 0; others--) {
            scenario.start("joiner", () -> bootstrapOne(step));
            step.sleep(MILLI, 3 * SECOND);
        }
        bootstrapOne(step);
    }

    private void bootstrapOne(Step step) {
        if (cluster.nodes().size() < SimulatedCluster.NODES_MAX) {
            SimulatedNode node =
                    cluster.add(
                            step.chance.happens(0.15)
                                    ? "dc2"
                                    : cluster.anyNode(step.chance).datacenter);
            step.log(node + " starts in " + node.datacenter);
            join(step, node);
        }
    }

    private void join(Step step, SimulatedNode node) {
        node.start();
        scenario.await(
                "node does not join",
                () -> node.hasJoined() || node.isRetired() ? null : node + " " + node.lastExit());
        if (node.isServing()) {
            step.exercised(node + " has joined");
        }
    }

    private void decommission(Step step) {
        List<SimulatedNode> staying = new ArrayList<>(staying());
        if (hasGroups && staying.size() > (hasLostNode ? 3 : 2)) {
            Collections.shuffle(staying, step.chance);
            List<SimulatedNode> group =
                    staying.subList(0, staying.size() - 2 >= cluster.leastReplicas() ? 2 : 1);
            leaving.addAll(group);
            command(
                    step,
                    cluster.anyNode(step.chance),
                    "/v1/decommission/group",
                    Json.object()
                            .putTexts(
                                    "nodes",
                                    group.stream().map(node -> node.hostId().toString()).toList()));
            return;
        }
        decommission(step, cluster.anyNode(step.chance));
    }

    private void decommission(Step step, SimulatedNode node) {
        if (!hasLostNode || staying().size() > 2) {
            leaving.add(node);
            command(step, node, "/v1/decommission", Json.object());
        }
    }

    private List<SimulatedNode> staying() {
        return cluster.nodes().stream()
                .filter(node -> node.isMember() && !leaving.contains(node) && !isHalfway(node))
                .toList();
    }

    /// Whether a member has only some of its ranges. An abort may turn its bootstrap into a decommission.
    private boolean isHalfway(SimulatedNode node) {
        ClusterState state = cluster.state();
        ClusterNode member = state.node(node.hostId());
        return member != null && state.handoverOf(member) != null;
    }

    private void move(Step step) {
        if (hasGroups) {
            cluster.serving().forEach(node -> scenario.admin.post(node, "/v1/flush"));
            AdminClient.Reply reply =
                    scenario.admin.post(cluster.anyNode(step.chance), "/v1/balance");
            if (reply.isOk() && !reply.body().items("shifts").isEmpty()) {
                step.exercised("the ring is balanced");
                return;
            }
            step.log("balance: " + (reply.isOk() ? "nothing to shift" : reply));
        }
        command(
                step,
                cluster.anyNode(step.chance),
                "/v1/move",
                Json.object().put("token", Long.toString(step.chance.nextLong())));
    }

    private void command(Step step, SimulatedNode node, String path, Json.Members parameters) {
        step.log("%s %s on %s".formatted(path, parameters, node));
        AdminClient.Reply reply = scenario.admin.post(node, path, parameters);
        if (reply.isOk()) {
            step.exercised("done");
        } else {
            step.log(reply.toString());
        }
    }

    /// Whether a quorum's writes and the metadata majority survive the loss of a node.
    private boolean mayLoseNode() {
        return staying().size() >= 3
                && !cluster.isRestoring()
                && cluster.state().members().size() >= 3
                && cluster.leastReplicas() >= 2
                && scenario.losses.isEmpty();
    }

    private void lose(Step step, boolean replaces) {
        if (mayLoseNode()) {
            destroy(step, step.chance.pick(staying()), replaces);
        }
    }

    /// @param hostId null for a node that neither joins nor leaves
    void loseHalfway(Step step, @Nullable UUID hostId) {
        if (hostId == null) {
            lose(step, step.chance.nextBoolean());
            return;
        }
        for (SimulatedNode node : cluster.nodes()) {
            if (hostId.equals(node.hostId()) && node.isMember() && mayLoseNode()) {
                destroy(step, node, step.chance.nextBoolean());
            }
        }
    }

    private void destroy(Step step, SimulatedNode dead, boolean replaces) {
        hasLostNode = true;
        scenario.losses.anyWrite(dead);
        step.log(dead + " is destroyed");
        if (step.chance.nextBoolean()) {
            dead.host.powerOff();
        }
        dead.retire();
        step.sleep(100 * MILLI, 30 * SECOND);
        scenario.start("abortmove", () -> abortMoveOf(dead, step));
        scenario.await(
                "dead node stays in the ring",
                () -> {
                    String error = "aborted";
                    if (dead.isMember() && replaces && isHalfway(dead) && isJoining(dead)) {
                        SimulatedNode wiped = cluster.addReplacement(dead, true);
                        wiped.settings.remove("replace_address");
                        step.log("%s starts at the address of %s".formatted(wiped, dead));
                        join(step, wiped);
                    } else if (dead.isMember() && replaces && !isHalfway(dead)) {
                        SimulatedNode node =
                                cluster.addReplacement(dead, step.chance.nextBoolean());
                        step.log(
                                "%s starts at %s to replace %s"
                                        .formatted(node, node.address(), dead));
                        if (hasSpares) {
                            replaceUnattended(step, node, dead);
                        }
                        join(step, node);
                    } else if (dead.isMember()) {
                        error =
                                scenario.admin
                                        .post(
                                                cluster.anyNode(step.chance),
                                                "/v1/removenode",
                                                Json.object()
                                                        .put("host_id", dead.hostId().toString())
                                                        .put("accept_data_loss", true))
                                        .toString();
                    }
                    return dead.isMember() ? error : null;
                });
        step.exercised(dead + " has left the ring");
        cluster.forget(dead);
    }

    private boolean isJoining(SimulatedNode node) {
        return cluster.state().node(node.hostId()).state() == NodeState.JOINING;
    }

    /// Starts a spare or a wiped node. Where that must not act, as with two replicas, the operator names the dead node.
    private void replaceUnattended(Step step, SimulatedNode node, SimulatedNode dead) {
        node.settings.putAll(
                Map.of(
                        "replace_address",
                        "",
                        "spare",
                        "true",
                        "auto_replace_wiped",
                        "true",
                        "auto_replace_after",
                        "20s"));
        node.start();
        if (!scenario.world.await(
                60 * SECOND,
                () ->
                        !dead.isMember()
                                || cluster.state().operations().replacementOf(dead.hostId())
                                        != null)) {
            step.log(node + " has not acted, and gets a replace_address");
            node.settings.put("replace_address", dead.address());
            node.kill();
        }
    }

    /// A node cannot be replaced or removed during its own move, whose proposal may be committed after its death.
    private void abortMoveOf(SimulatedNode dead, Step step) {
        while (dead.isMember()) {
            if (cluster.state().operations().of(dead.hostId()) instanceof NodeOperation.Move) {
                step.log(
                        "abortmove: "
                                + scenario.admin.post(
                                        cluster.anyNode(step.chance),
                                        "/v1/operations/abort",
                                        Json.object()
                                                .put("operation", "move")
                                                .put("node", dead.hostId().toString())));
            }
            scenario.world.sleep(5 * SECOND);
        }
    }

    private void abort(Step step) {
        for (long end = scenario.world.now() + scenario.plan.duration / 2;
                scenario.world.now() < end && cluster.state().nextToMove() == null; ) {
            scenario.world.sleep(20 * MILLI);
        }
        step.sleep(MILLI, 2 * SECOND);
        SimulatedNode node = cluster.anyNode(step.chance);
        List<Json.Members> operations =
                scenario.admin.get(node, "/v1/operations").body().objects("operations");
        if (!operations.isEmpty()) {
            Json.Members operation = step.chance.pick(operations);
            abort(step, node, operation.text("operation"), operation.text("host_id"));
        }
    }

    void abort(Step step, SimulatedNode via, String operation, String hostId) {
        command(
                step,
                via,
                "/v1/operations/abort",
                Json.object()
                        .put("operation", operation.replace("replacement", "bootstrap"))
                        .put("node", hostId));
    }

    /// May retire a data centre, and then decommissions one of its nodes at once.
    private void changeReplication(Step step) {
        Map<String, Integer> factors = cluster.ringSizes();
        factors.replaceAll((_, size) -> Math.min(size, step.chance.oneOf(0, 1, 2, 3, 3)));
        replicate(step, factors, step.chance.nextBoolean());
    }

    private void retireDatacenter(Step step) {
        Map<String, Integer> factors = cluster.ringSizes();
        String retired = step.chance.pick(List.copyOf(factors.keySet()));
        factors.replaceAll((name, size) ->
                name.equals(retired)
                        ? 0
                        : Math.min(size, cluster.replications.getLast().getOrDefault(name, 0)));
        replicate(step, factors, true);
    }

    private void replicate(Step step, Map<String, Integer> factors, boolean decommissions) {
        if (SimulatedCluster.total(factors) < (scenario.losses.isEmpty() ? 1 : 2)) {
            return;
        }
        cluster.replications.add(factors);
        Response response =
                scenario.cql.execute(new Query(ConsistencyLevel.QUORUM, alterKeyspace(factors)));
        if (!response.isOk()) {
            step.log(factors + ": " + response);
            return;
        }
        step.exercised("the replication becomes " + factors);
        List<SimulatedNode> idle =
                staying().stream()
                        .filter(node -> factors.getOrDefault(node.datacenter, 0) == 0)
                        .toList();
        if (!idle.isEmpty() && decommissions) {
            decommission(step, step.chance.pick(idle));
        }
    }

    private static String alterKeyspace(Map<String, Integer> factors) {
        return "ALTER KEYSPACE "
                + SimulatedCluster.KEYSPACE
                + SimulatedCluster.replicationClause(factors);
    }

    /// Where fewer nodes than replicas are left, lowers the replication so that `ALL` can be met.
    @Override
    public void settle() {
        awaitStable();
        for (ReplicationGroup group : cluster.groups()) {
            if (cluster.lacksNodes(group)) {
                Map<String, Integer> sizes = cluster.ringSizes();
                Map<String, Integer> current = SimulatedCluster.factorsOf(group);
                sizes.replaceAll(
                        (datacenter, size) -> Math.min(size, current.getOrDefault(datacenter, 0)));
                cluster.replications.add(sizes);
                scenario.events.add("the replication of %s becomes %s".formatted(group, sizes));
                scenario.cql.define("ALTER " + group + SimulatedCluster.replicationClause(sizes));
                awaitStable();
            }
        }
    }

    private void awaitStable() {
        scenario.await(
                "unfinished topology change",
                () -> {
                    cluster.awaitServing();
                    watchRing();
                    ClusterState state = cluster.state();
                    boolean isAgreed =
                            cluster.serving().stream()
                                    .allMatch(
                                            node -> node.node().cluster().epoch() == state.epoch());
                    return cluster.isStable() && isAgreed
                            ? null
                            : "%s %s, agreed: %s"
                                    .formatted(state.nextToMove(), state.relocations(), isAgreed);
                });
    }
}
