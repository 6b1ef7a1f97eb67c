package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Plans the replication changes that keep the factors of keyspaces and tables with `auto_replication_factor` in step with the number
/// of nodes. It never adds or removes a data centre. Stateless.
///
/// | change | when |
/// |---|---|
/// | lower a factor | it exceeds the number of nodes, after a decommission or removal |
/// | raise a factor | the ring is stable, all its nodes can receive data, and automation is not paused |
/// | undo a raise that is still streaming | a node is down, because writes wait for all pending replicas |
public final class AutomaticReplication {
    private AutomaticReplication() {}

    /// Whether [#next] may have a change in this state, depending on the health of the nodes.
    public static boolean isUnsettled(ClusterState state) {
        return isUnsettled(state, state.schema().groups());
    }

    /// The same, given an earlier state that was settled. After a schema change, it checks only the changed groups.
    public static boolean isUnsettled(ClusterState state, ClusterState settled) {
        boolean isSameTopology =
                state.nodes().equals(settled.nodes())
                        && state.relocations().equals(settled.relocations())
                        && state.operations().failovers().equals(settled.operations().failovers());
        return isSameTopology
                ? isUnsettled(state, state.schema().groupsNotIn(settled.schema()))
                : isUnsettled(state);
    }

    private static boolean isUnsettled(ClusterState state, List<ReplicationGroup> groups) {
        return groups.stream()
                .anyMatch(group ->
                        isFollowing(state, group)
                                && (state.relocationOf(group) != null
                                        || isTooHigh(state, group)
                                        || !raised(state, group).equals(group.replication())));
    }

    /// The next change; null if none is due.
    public static @Nullable ClusterTransformation next(
            ClusterState state, Predicate<Member> isUp, Predicate<Member> takesRanges) {
        for (ReplicationGroup group : state.schema().groups()) {
            ReplicationParams wanted =
                    isFollowing(state, group)
                            ? wanted(state, group, isUp, takesRanges)
                            : group.replication();
            if (!wanted.equals(group.replication())) {
                return new ClusterTransformation.ChangeSchema(group.alter(wanted));
            }
        }
        return null;
    }

    /// A group whose factor has yet to be lowered; null if there is none.
    static @Nullable ReplicationGroup awaitingDecrease(ClusterState state) {
        return state.schema().groups().stream()
                .filter(group -> isFollowing(state, group) && isTooHigh(state, group))
                .findFirst()
                .orElse(null);
    }

    /// The replication of a group that waits for its failback cannot change.
    private static boolean isFollowing(ClusterState state, ReplicationGroup group) {
        return group.replication().isAutomatic() && state.awaitedDatacenter(group) == null;
    }

    private static ReplicationParams wanted(
            ClusterState state,
            ReplicationGroup group,
            Predicate<Member> isUp,
            Predicate<Member> takesRanges) {
        ReplicationParams present = group.replication();
        Relocation underWay = state.relocationOf(group);
        if (underWay != null && underWay.hasMoved()) {
            return present;
        }
        if (isTooHigh(state, group)) {
            return lowered(state, group);
        }
        if (underWay != null) {
            ReplicationParams before = underWay.before();
            ReplicationParams undone =
                    present.resized(
                            (datacenter, factor) -> Math.min(factor, before.factorOf(datacenter)));
            boolean isRaise = undone.equals(before) && before.hasSameDatacenters(present);
            return isRaise && !allReplicas(state, present, isUp) ? before : present;
        }
        boolean mayRaise =
                state.nextToMove() == null
                        && !state.automation().isPaused()
                        && allReplicas(state, present, takesRanges);
        return mayRaise ? raised(state, group) : present;
    }

    private static boolean allReplicas(
            ClusterState state, ReplicationParams replication, Predicate<Member> condition) {
        return state.ring().members().stream()
                .filter(node -> replication.factorOf(node.location().dataCenter()) > 0)
                .allMatch(condition);
    }

    private static boolean isTooHigh(ClusterState state, ReplicationGroup group) {
        return !lowered(state, group).equals(group.replication());
    }

    /// Joining nodes count, as they do for `CREATE KEYSPACE`.
    private static ReplicationParams lowered(ClusterState state, ReplicationGroup group) {
        return group.replication()
                .resized((datacenter, factor) -> {
                    int nodes = count(state, datacenter, _ -> true);
                    return nodes == 0 ? factor : Math.min(factor, nodes);
                });
    }

    private static ReplicationParams raised(ClusterState state, ReplicationGroup group) {
        int target = group.replication().autoFactor();
        return group.replication()
                .resized((datacenter, factor) -> {
                    int nodes = count(state, datacenter, node -> node.state() == NodeState.NORMAL);
                    return Math.max(factor, Math.min(target, nodes));
                });
    }

    /// A data centre that has failed over counts as empty, because its failback restores the factor.
    ///
    /// @param datacenter null for the whole cluster
    private static int count(
            ClusterState state, @Nullable String datacenter, Predicate<ClusterNode> condition) {
        if (datacenter != null && state.operations().failovers().containsKey(datacenter)) {
            return 0;
        }
        var nodes = datacenter == null ? state.nodes().values() : state.nodesIn(datacenter);
        return (int) nodes.stream().filter(condition).count();
    }
}
