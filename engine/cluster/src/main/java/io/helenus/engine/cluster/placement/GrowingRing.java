package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.RingLayout;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the replicas of automatic replication factors while nodes join or leave. Such a factor rises when a joiner registers, and
/// falls only after a node has left, so it can exceed the replicas that exist. Quorums are majorities of those. Immutable.
///
/// @param owners the nodes that serve reads
/// @param joining the bootstrapping nodes that serve none yet
/// @param arrived the bootstrapping owners, which some coordinators may not read from yet
/// @param isOnlyChange whether no other ring change is in progress
record GrowingRing(
        List<Member> owners, List<Member> joining, List<Member> arrived, boolean isOnlyChange) {

    static GrowingRing of(ClusterState state) {
        return new GrowingRing(
                owners(state.layout()),
                bootstrapping(state, NodeState.JOINING),
                bootstrapping(state, NodeState.ARRIVED),
                state.ringChanges().size() == 1);
    }

    static GrowingRing withoutJoiners(RingLayout layout) {
        return new GrowingRing(owners(layout), List.of(), List.of(), false);
    }

    /// A node that has taken over some of its ranges is a replica of those.
    private static List<Member> owners(RingLayout layout) {
        return layout.regions().stream()
                .map(region -> region.ring().members())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    private static List<Member> bootstrapping(ClusterState state, NodeState phase) {
        return state.nodes().values().stream()
                .filter(node -> node.state() == phase && !state.isPartlyHandedOver(node))
                .filter(node -> OperationKind.of(state, node) == OperationKind.BOOTSTRAP)
                .map(ClusterNode::member)
                .toList();
    }

    /// The factors of which quorums are a majority now.
    ReplicationParams counted(ReplicationParams replication) {
        return counted(replication, owners);
    }

    /// The factors by which other coordinators count, on the other side of a bootstrap's switch; null if writes need not allow for them.
    ///
    /// Before the switch, a write that waits for all pending replicas is found by any later quorum. Fewer suffice only if the ring cannot
    /// shrink first.
    @Nullable ReplicationParams countedAcrossSwitch(ReplicationParams replication) {
        List<Member> other =
                arrived.isEmpty()
                        ? (isOnlyChange ? expected() : owners)
                        : owners.stream().filter(node -> !arrived.contains(node)).toList();
        ReplicationParams across = counted(replication, other);
        return across.equals(counted(replication)) ? null : across;
    }

    /// Quorums anticipate the loss of one replica, or the last of two nodes would have none until the factor is lowered. They then still
    /// overlap the old quorums, but not after the loss of several.
    private ReplicationParams counted(ReplicationParams replication, List<Member> nodes) {
        boolean isExact =
                replication.isAutomatic()
                        && limited(replication, expected()).totalFactor()
                                >= replication.totalFactor() - 1;
        return isExact ? limited(replication, nodes) : replication;
    }

    private List<Member> expected() {
        return Stream.concat(owners.stream(), joining.stream()).toList();
    }

    /// A data centre without nodes keeps its factor, as it does in the schema.
    private static ReplicationParams limited(ReplicationParams replication, List<Member> nodes) {
        ReplicationParams existing = replication.limitedTo(nodes);
        return replication.resized((datacenter, factor) ->
                existing.factorOf(datacenter) == 0 ? factor : existing.factorOf(datacenter));
    }
}
