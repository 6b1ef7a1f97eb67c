package io.helenus.test.simulation.cluster.procedure;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Placement;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.cluster.model.LongLivedRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The steps that procedures share. Each repeats its command until it has had its effect.
record Operator(Scenario scenario, SimulatedCluster cluster) {
    /// The actions that end by themselves, and change neither the ring nor the free disk space.
    private static final Set<String> TRANSIENT =
            Set.of(
                    ("crash power-loss restart pause partition lost-messages late-messages reset slow-disk "
                                    + "stop-proposer stop-acceptor coordinator-crash overtaken-writes slow-reader "
                                    + "flush compact cleanup repair alter truncate drop bulk-load backup settings hint-settings")
                            .split(" "));

    /// Begins a procedure that transient faults may hit.
    void begin(Step step) {
        step.awaitOthers(TRANSIENT);
        awaitStable();
    }

    /// The same for a procedure that edits the files of a stopped node, which a power loss would change meanwhile.
    void beginWithPower(Step step) {
        Set<String> overlapping = new HashSet<>(TRANSIENT);
        overlapping.removeAll(Set.of("power-loss", "stop-proposer", "stop-acceptor"));
        step.awaitOthers(overlapping);
        awaitStable();
    }

    /// Paxos is not safe once a majority of acceptors may have forgotten a decision.
    boolean usesPaxos() {
        return scenario.plan.hasAny("lwt", "transactions", "serialfeed", "hot", "dynamodb");
    }

    /// Begins a procedure for which the manual demands that the other nodes are up.
    void beginAlone(Step step) {
        step.awaitOthers(Set.of());
        awaitStable();
        cluster.awaitServing();
    }

    void awaitStable() {
        scenario.await(
                "unfinished topology change",
                () ->
                        cluster.isStable()
                                        && !cluster.isRestoring()
                                        && cluster.nodes().stream()
                                                .allMatch(SimulatedNode::isMember)
                                ? null
                                : cluster.state().nextToMove() + " " + cluster.nodes());
    }

    /// Lets clients write to the long-lived rows and to others.
    void letClientsWork(Step step) {
        scenario.part(LongLivedRows.class).revisit();
        scenario.burst(step.chance);
        step.sleep(SECOND, 3 * SECOND);
    }

    void insist(SimulatedNode node, String path) {
        scenario.await(
                "command fails",
                () -> {
                    AdminClient.Reply reply = scenario.admin.post(node, path);
                    return reply.isOk() ? null : "%s on %s: %s".formatted(path, node, reply);
                });
    }

    List<SimulatedNode> twoNodes(Step step) {
        List<SimulatedNode> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, step.chance);
        return nodes.subList(0, 2);
    }

    void repairAll() {
        cluster.nodes().forEach(node -> insist(node, "/v1/repair?primary=true"));
    }

    void awaitServing(SimulatedNode node) {
        scenario.await(
                "node does not start",
                () -> node.isServing() || node.isRetired() ? null : node + " " + node.lastExit());
    }

    void awaitHealed(SimulatedNode node) {
        scenario.await("corruption is not healed", () -> damageOf(node));
    }

    /// Null if `nodetool damaged` lists nothing.
    @Nullable String damageOf(SimulatedNode node) {
        AdminClient.Reply reply = scenario.admin.get(node, "/v1/sstables/damaged");
        return reply.isOk() && reply.body().items("damaged").isEmpty()
                ? null
                : node + ": " + reply.body();
    }

    /// Runs commands that move token ranges.
    void moving(Runnable commands) {
        Disturbance movement = scenario.health.begin(Kind.MOVEMENT, null);
        commands.run();
        movement.end();
    }

    void addBeside(Step step, SimulatedNode other) {
        join(step, cluster.addBeside(other));
    }

    void join(Step step, SimulatedNode node) {
        step.log("%s starts at %s %s".formatted(node, node.address(), node.settings));
        moving(() -> {
            node.start();
            scenario.await(
                    "node does not join",
                    () ->
                            node.hasJoined() || node.isRetired()
                                    ? null
                                    : node + " " + node.lastExit());
        });
        step.log(node + " has joined");
    }

    void decommission(Step step, SimulatedNode node) {
        remove(step, node, () -> scenario.admin.post(node, "/v1/decommission"));
    }

    /// Repeats a command until a node has left the ring.
    void remove(Step step, SimulatedNode node, Supplier<Object> command) {
        step.log(node + " is to leave the ring");
        moving(() ->
                scenario.await(
                        "node stays in the ring",
                        () -> node.isMember() ? node + ": " + command.get() : null));
        cluster.forget(node);
        step.log(node + " has left the ring");
    }

    /// Whether a quorum's writes and the metadata majority survive the loss of any one node.
    boolean mayLoseNode() {
        return cluster.state().members().size() >= 3
                && cluster.leastReplicas() >= 2
                && !cluster.lacksNodes()
                && scenario.losses.isEmpty();
    }

    void destroy(Step step, SimulatedNode node) {
        step.log(node + " is destroyed");
        scenario.losses.anyWrite(node);
        node.retire();
    }

    void replace(Step step, SimulatedNode dead, boolean atSameAddress) {
        join(step, cluster.addReplacement(dead, atSameAddress));
        remove(step, dead, () -> "its replacement serves");
    }

    /// Stops a node in good order, until [SimulatedNode#release].
    void stop(SimulatedNode node) {
        node.hold();
        if (node.isServing()) {
            node.shutDown();
        } else {
            node.kill();
        }
    }

    /// Requires a `QUORUM` for all ranges of a node that has got a stop permit.
    ///
    /// @param unable the other nodes that take no writes
    void checkPermit(SimulatedNode node, List<SimulatedNode> unable) {
        cluster.groups().stream()
                .filter(group -> !group.isEmpty())
                .forEach(group -> checkPermit(node, unable, group));
    }

    private void checkPermit(
            SimulatedNode node, List<SimulatedNode> unable, ReplicationGroup group) {
        Placement placement = cluster.state().readPlacement(group.replication());
        int quorum = group.replication().totalFactor() / 2 + 1;
        for (int i = 0; i < placement.rangeCount(); i++) {
            var replicas = placement.naturalOfRange(i);
            long left =
                    cluster.nodes().stream()
                            .filter(each ->
                                    !each.equals(node)
                                            && !unable.contains(each)
                                            && replicas.contains(each.hostId()))
                            .count();
            if (left < quorum && replicas.contains(node.hostId())) {
                throw new Violation(
                        "unsafe stop permit",
                        "%s may stop, although %s of %s take no writes"
                                .formatted(node, unable, replicas));
            }
        }
    }
}
