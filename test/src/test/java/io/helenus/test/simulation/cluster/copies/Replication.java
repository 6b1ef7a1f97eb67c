package io.helenus.test.simulation.cluster.copies;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.Replicas;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The replicas of a table at one epoch, and the number of copies that it wants.
record Replication(ClusterState state, ReplicationGroup group) {
    /// Null if the table does not exist.
    static @Nullable Replication of(ClusterState state, UUID table) {
        ReplicationGroup group = state.schema().groupOf(table);
        return group == null ? null : new Replication(state, group);
    }

    private Placement placement() {
        return state.placement(state.readBy(group));
    }

    /// Those that serve the token's reads.
    Replicas replicas(long token) {
        return placement().natural(token);
    }

    /// Whether the token has pending replicas, or the replication is changing.
    boolean isMoving(long token) {
        return state.relocationOf(group) != null || !placement().pending(token).isEmpty();
    }

    boolean isSameAs(Replication other) {
        return placement().equals(other.placement())
                && (state.relocationOf(group) == null)
                        == (other.state.relocationOf(other.group) == null)
                && state.nodes().keySet().equals(other.state.nodes().keySet());
    }

    /// The fewest replicas that any token has now, or after the change in progress.
    int leastReplicas() {
        Placement placement = placement();
        return IntStream.range(0, placement.rangeCount())
                .map(i ->
                        Math.min(
                                placement.naturalOfRange(i).size(),
                                wanted(placement.range(i).right())))
                .min()
                .orElse(0);
    }

    /// The fewest copies of which every quorum of the token's replicas includes one.
    int overlap(long token) {
        return Math.min(wanted(token), Math.ceilDiv(replicas(token).size(), 2));
    }

    /// During a replication change, the smaller of the two numbers.
    int wanted(long token) {
        ReplicationParams other = state.alsoWrittenBy(group);
        int wanted = wanted(state.readBy(group), token);
        return other == null ? wanted : Math.min(wanted, wanted(other, token));
    }

    private int wanted(ReplicationParams replication, long token) {
        // Below that level a join moves rows before the factor rises, as in release 2.0.
        boolean hasTarget =
                replication.isAutomatic() && state.featureLevel() >= FeatureLevel.ELEVEN;
        return replication
                .resized((datacenter, factor) ->
                        Math.min(
                                hasTarget && factor > 0 ? replication.autoFactor() : factor,
                                nodesIn(datacenter, token)))
                .totalFactor();
    }

    /// A node that joins or leaves counts for the tokens that it serves. Whether a node is up does not matter.
    ///
    /// @param datacenter null for all
    private int nodesIn(@Nullable String datacenter, long token) {
        Replicas replicas = replicas(token);
        int count = 0;
        for (ClusterNode node :
                datacenter == null ? state.nodes().values() : state.nodesIn(datacenter)) {
            boolean stays = node.state() == NodeState.NORMAL || node.state() == NodeState.ARRIVED;
            count += stays || replicas.contains(node.hostId()) ? 1 : 0;
        }
        return count;
    }
}
