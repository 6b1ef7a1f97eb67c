package io.helenus.test.simulation.cluster.growth;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Destroys any one node with its disk, and takes it out of the ring. The operator accepts a loss of data only after a refusal, and the
/// model then excuses only the tables that the refusal has named.
final class NodeLoss implements Part {
    private static final String REFUSAL = "the last available replica";
    private static final String ACCEPTANCE = "replace_accept_data_loss";

    private enum Remedy {
        REMOVENODE,
        FORCED_REMOVAL,
        ASSASSINATE,
        REPLACEMENT
    }

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final GrowthWorkload workload;
    private final Resizing resizing;
    private final Remedy remedy;

    /// The tables that a refusal has named.
    private final List<KeyedTable> givenUp = new ArrayList<>();

    /// Whether a survivor had all its ranges, and thus a copy of each table with an automatic factor.
    private boolean hadSecondNode;

    NodeLoss(Scenario scenario, GrowthWorkload workload, Resizing resizing) {
        this.scenario = scenario;
        this.workload = workload;
        this.resizing = resizing;
        cluster = scenario.cluster;
        remedy = scenario.plan.chance("remedy").oneOf(Remedy.values());
        scenario.plan.action("lose-node", 0.8, 1, this::lose);
        scenario.plan.trait(
                "by-" + remedy.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                scenario.plan.has("lose-node"));
    }

    private void lose(Step step) {
        resizing.awaitEntry(step);
        SimulatedNode dead = step.chance.pick(cluster.nodes());
        List<NodeState> survivors =
                cluster.nodes().stream()
                        .filter(node -> !node.equals(dead) && node.isMember())
                        .map(node -> cluster.state().node(node.hostId()).state())
                        .toList();
        hadSecondNode = survivors.contains(NodeState.NORMAL);
        if (!hadSecondNode && !survivors.contains(NodeState.ARRIVED)) {
            return; // no cluster would be left
        }
        resizing.isHeld = true;
        step.exercised(dead + " is destroyed at epoch " + cluster.state().epoch());
        scenario.losses.anyWrite(dead);
        workload.tables.forEach(KeyedTable::mayLackNodes);
        dead.retire();
        // Its last proposal may still be committed.
        scenario.world.sleep(step.chance.spread(3 * SECOND, 25 * SECOND));
        UUID hostId = hostIdOf(dead);
        if (hostId != null) {
            takeOut(step, dead, hostId);
        }
        cluster.forget(dead);
        resizing.isHeld = false;
    }

    private @Nullable UUID hostIdOf(SimulatedNode dead) {
        return cluster.state().nodes().values().stream()
                .filter(node -> node.endpoint().address().equals(dead.host.address))
                .map(ClusterNode::hostId)
                .findFirst()
                .orElse(null);
    }

    private void takeOut(Step step, SimulatedNode dead, UUID hostId) {
        boolean skipsStreaming = remedy == Remedy.ASSASSINATE || remedy == Remedy.FORCED_REMOVAL;
        if (skipsStreaming) {
            workload.tables.forEach(table -> table.excuseQuorumsUntil(Long.MAX_VALUE));
        }
        scenario.await(
                "dead node stays in the ring",
                () -> {
                    Object outcome = isInRing(hostId) ? attempt(step, dead, hostId) : null;
                    return isInRing(hostId) ? outcome : null;
                });
        step.log(dead + " has left the ring");
        long now = scenario.world.now();
        givenUp.forEach(table -> table.giveUpRowsUntil(now));
        if (skipsStreaming) {
            workload.tables.forEach(table -> table.excuseQuorumsUntil(now));
        }
    }

    private boolean isInRing(UUID hostId) {
        return cluster.state().node(hostId) != null;
    }

    private Object attempt(Step step, SimulatedNode dead, UUID hostId) {
        ClusterState state = cluster.state();
        if (state.members().contains(hostId) && state.members().size() <= 2) {
            return giveUp(step, "/v1/metadata/recover?lost=" + hostId);
        }
        if (remedy == Remedy.REPLACEMENT && state.node(hostId).state() == NodeState.NORMAL) {
            return replace(step, dead);
        }
        if (remedy == Remedy.ASSASSINATE) {
            return giveUp(step, "/v1/assassinate?node=" + hostId);
        }
        if (remedy == Remedy.FORCED_REMOVAL) {
            scenario.start(
                    "removenode force",
                    () -> {
                        step.sleep(20 * MILLI, SECOND);
                        giveUp(step, "/v1/removenode/force");
                    });
        }
        return giveUp(step, "/v1/removenode?host_id=" + hostId);
    }

    private AdminClient.Reply giveUp(Step step, String path) {
        AdminClient.Reply reply = post(step, path, Json.object());
        return !reply.isOk() && acceptLoss(reply.error())
                ? post(step, path, Json.object().put("accept_data_loss", true))
                : reply;
    }

    private AdminClient.Reply post(Step step, String path, Json.Members parameters) {
        AdminClient.Reply reply =
                scenario.admin.post(cluster.anyNode(step.chance), path, parameters);
        step.log("%s %s: %s".formatted(path, parameters, reply));
        return reply;
    }

    private Object replace(Step step, SimulatedNode dead) {
        SimulatedNode node = cluster.addReplacement(dead, step.chance.nextBoolean());
        step.log("%s starts at %s to replace %s".formatted(node, node.address(), dead));
        node.settings.remove(ACCEPTANCE);
        node.start();
        scenario.await(
                "node does not join",
                () -> {
                    if (acceptLoss(node.lastExit())) {
                        node.settings.put(ACCEPTANCE, "true");
                    }
                    return node.hasJoined() || node.isRetired()
                            ? null
                            : node + " " + node.lastExit();
                });
        return node + " " + node.lastExit();
    }

    /// Whether an error is a refusal to drop the last copy of some rows.
    private boolean acceptLoss(String error) {
        if (!error.contains(REFUSAL)) {
            return false;
        }
        for (KeyedTable table : workload.tables) {
            if (error.contains(table.name) && !givenUp.contains(table)) {
                if (table.isAutomatic && hadSecondNode) {
                    throw new Violation(
                            "single replica",
                            "%s has an automatic factor and a second node, but: %s"
                                    .formatted(table, error));
                }
                givenUp.add(table);
                table.giveUpRowsUntil(Long.MAX_VALUE);
            }
        }
        return true;
    }
}
