package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps the factors of keyspaces and tables with `auto_replication_factor` in step with the number of nodes. It never adds or removes a
/// data centre, and a node that is down changes nothing. Stateless.
///
/// | a factor | when | by |
/// |---|---|---|
/// | rises | a joiner registers, and each node of its data centre is a replica | the entry that registers it |
/// | falls | that joiner is dropped before it serves reads | the entry that drops it |
/// | falls | it exceeds the number of nodes, after a decommission or removal | a replication change, which synchronises the remaining replicas |
/// | rises | it is below the target and the number of nodes, as after a failback or a join at feature level 10. All nodes must be able to receive data, and automation must not be paused | a replication change |
///
/// The first two change no natural replica, so they need no [Relocation]. The bootstrap streams the data, and the old replicas lose no
/// range. [io.helenus.engine.cluster.placement] counts the quorums meanwhile.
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
                                && (isTooHigh(state, group)
                                        || !raised(state, group).equals(group.replication())));
    }

    /// The next change; null if none is due.
    public static @Nullable ClusterTransformation next(
            ClusterState state, Predicate<Member> takesRanges) {
        for (ReplicationGroup group : state.schema().groups()) {
            ReplicationParams wanted =
                    isFollowing(state, group)
                            ? wanted(state, group, takesRanges)
                            : group.replication();
            if (!wanted.equals(group.replication())) {
                return new ClusterTransformation.ChangeSchema(group.alter(wanted));
            }
        }
        return null;
    }

    /// A replication after one node has begun to bootstrap, or was dropped before it served reads.
    ///
    /// @param others the other nodes of the cluster, without those that are being replaced
    static ReplicationParams following(
            ReplicationParams replication,
            ClusterNode joiner,
            boolean isAdded,
            List<ClusterNode> others) {
        String home = joiner.location().dataCenter();
        return replication.resized((datacenter, factor) -> {
            if (!replication.isAutomatic() || (datacenter != null && !datacenter.equals(home))) {
                return factor;
            }
            long nodes =
                    others.stream()
                            .filter(node ->
                                    datacenter == null || node.location().dataCenter().equals(home))
                            .count();
            if (nodes == 0) {
                return factor;
            }
            if (isAdded) {
                return factor == nodes && factor < replication.autoFactor() ? factor + 1 : factor;
            }
            return factor > nodes ? factor - 1 : factor;
        });
    }

    /// A group that has fewer replicas than it wants, although there are nodes for them; null if there is none. A ring change would
    /// delete copies of its rows.
    ///
    /// @param isAffected whether the change concerns a node's data centre
    static @Nullable ReplicationGroup awaitingIncrease(
            ClusterState state, Predicate<ClusterNode> isAffected) {
        List<String> datacenters =
                state.nodes().values().stream()
                        .filter(isAffected)
                        .map(node -> node.location().dataCenter())
                        .distinct()
                        .toList();
        for (ReplicationGroup group : state.placedGroups()) {
            if (isFollowing(state, group)) {
                ReplicationParams wanted = raised(state, group, _ -> true);
                if (datacenters.stream()
                        .anyMatch(each ->
                                wanted.factorOf(each) > group.replication().factorOf(each))) {
                    return group;
                }
            }
        }
        return null;
    }

    /// Whether fewer replicas serve a group's reads than its automatic factor wants, although there are nodes for them.
    public static boolean lacksReplicas(ClusterState state, ReplicationGroup group) {
        return isFollowing(state, group)
                && raised(state, group, state::servesReads).totalFactor()
                        > state.readBy(group).totalFactor();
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
            ClusterState state, ReplicationGroup group, Predicate<Member> takesRanges) {
        ReplicationParams present = group.replication();
        Relocation underWay = state.relocationOf(group);
        if (underWay != null && underWay.hasMoved()) {
            return present;
        }
        if (isTooHigh(state, group)) {
            return lowered(state, group);
        }
        boolean mayRaise =
                underWay == null
                        && state.nextToMove() == null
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
        return raised(state, group, node -> node.state() == NodeState.NORMAL);
    }

    private static ReplicationParams raised(
            ClusterState state, ReplicationGroup group, Predicate<ClusterNode> counts) {
        int target = group.replication().autoFactor();
        return group.replication()
                .resized((datacenter, factor) -> {
                    int nodes = count(state, datacenter, counts);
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
