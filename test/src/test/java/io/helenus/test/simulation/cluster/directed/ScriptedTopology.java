package io.helenus.test.simulation.cluster.directed;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.Placement;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.AdminClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The ring of a [Script], and its range movements.
public final class ScriptedTopology {
    private final Script script;
    private final SimulatedCluster cluster;

    ScriptedTopology(Script script) {
        this.script = script;
        cluster = script.cluster;
    }

    /// The natural replicas of an `int` partition key, without retired nodes.
    public List<SimulatedNode> replicas(int partition) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(partition).array();
        ClusterState state = cluster.state();
        Placement placement =
                Placement.of(
                        state.ring(),
                        state.schema().keyspace(SimulatedCluster.KEYSPACE).replication().onRing());
        List<SimulatedNode> found = new ArrayList<>();
        for (var member : placement.natural(Murmur3Token.of(key, 0, key.length))) {
            UUID hostId = state.node(member.endpoint()).hostId();
            script.nodes().stream()
                    .filter(node -> hostId.equals(node.hostId()))
                    .forEach(found::add);
        }
        return found;
    }

    public SimulatedNode nonReplica(int partition) {
        List<SimulatedNode> replicas = replicas(partition);
        return script.nodes().stream()
                .filter(node -> !replicas.contains(node))
                .findFirst()
                .orElseThrow();
    }

    public SimulatedNode beginBootstrap() {
        SimulatedNode node = cluster.add("dc1");
        node.start();
        return node;
    }

    public CompletableFuture<AdminClient.Reply> beginDecommission(SimulatedNode node) {
        return script.fork(() -> script.scenario.admin.post(node, "/v1/decommission"));
    }

    /// Destroys the node first.
    public CompletableFuture<AdminClient.Reply> beginRemovenode(SimulatedNode node) {
        script.stop(node);
        cluster.forget(node);
        return script.fork(() ->
                script.scenario.admin.post(
                        cluster.serving().getFirst(),
                        "/v1/removenode",
                        Json.object()
                                .put("host_id", node.hostId().toString())
                                .put("accept_data_loss", true)));
    }

    public void beginAlter(int factor) {
        script.define(
                "ALTER KEYSPACE "
                        + SimulatedCluster.KEYSPACE
                        + SimulatedCluster.replicationClause(Map.of("dc1", factor)));
    }

    public void alter(int factor) {
        beginAlter(factor);
        awaitMovement();
    }

    /// Waits for the end of what was begun, and retires the nodes that have left.
    public void awaitMovement() {
        script.sleep(SECOND);
        script.await(
                "the range movement ends",
                120,
                () -> cluster.isStable() && script.nodes().stream().allMatch(this::isCurrent));
        script.nodes().stream().filter(node -> !node.isMember()).forEach(cluster::forget);
    }

    private boolean isCurrent(SimulatedNode node) {
        return node.hostId() != null
                && (!node.isMember()
                        || !node.isServing()
                        || node.node().cluster().epoch() == cluster.state().epoch());
    }
}
