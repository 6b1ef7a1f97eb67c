package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Checks topology operations against every replication that is in effect. During a [Relocation] a keyspace has two, and
/// an acknowledged write may exist only on replicas of either: on an old replica until it has been streamed, or on the new
/// replicas of a data centre that had none (`LOCAL_QUORUM` through a coordinator before release 1.0).
/// A change of the ring streams for only one of the two.
///
/// | operation | during a replication change |
/// |---|---|
/// | bootstrap, decommission | waits before it begins; if it has begun, the replication change waits instead |
/// | move, balancing, decommission of a group | is refused |
/// | removenode, replacement | goes first: its node is dead, and the replication change may be waiting for that node |
/// | another replication change | takes its place, unless that drops a data centre which the first is adding |
/// | cleanup | keeps the ranges of both replications ([io.helenus.engine.cluster.placement.OwnedRanges]) |
///
/// Each `require` method throws an [InvalidTransformationException] whose message is meant for the operator.
public final class ReplicationChecks {
    private ReplicationChecks() {}

    /// What a bootstrap or decommission has to wait for before it begins; null if nothing.
    static StagedChange.@Nullable Wait waitBefore(OperationKind operation, ClusterState state) {
        if (state.relocations().isEmpty()) {
            ReplicationGroup group =
                    operation == OperationKind.DECOMMISSION
                            ? AutomaticReplication.awaitingDecrease(state)
                            : null;
            return group == null
                    ? null
                    : new StagedChange.Wait(
                            "The decommission waits until the replication factor of %s has been lowered to the number of nodes"
                                    .formatted(group));
        }
        return new StagedChange.Wait(
                "The %s waits until the replication change of %s has finished streaming; 'helenus node status' shows its progress"
                        .formatted(operation, state.relocatingGroups().getFirst()));
    }

    /// What a bootstrap has to wait for, because it would move ranges of a table that lacks replicas; null if nothing.
    ///
    /// @param registered the state that its registration would lead to
    static StagedChange.@Nullable Wait waitForReplicas(ClusterState registered) {
        ReplicationGroup group =
                AutomaticReplication.awaitingIncrease(
                        registered, node -> node.state() == NodeState.JOINING);
        return group == null
                ? null
                : new StagedChange.Wait(
                        "The bootstrap waits, because " + lackOfReplicas(registered, group));
    }

    /// Refuses to shift tokens while a table lacks replicas for which there are nodes.
    public static void requireRaisedFactors(ClusterState state) {
        ReplicationGroup group = AutomaticReplication.awaitingIncrease(state, _ -> true);
        if (group != null) {
            throw new InvalidTransformationException(
                    "Cannot move tokens, because " + lackOfReplicas(state, group));
        }
    }

    private static String lackOfReplicas(ClusterState state, ReplicationGroup group) {
        return "that would delete copies of %s before it has the replicas of its auto_replication_factor. %s; setting the option to 0 keeps the present factor instead"
                .formatted(
                        group,
                        state.featureLevel() < FeatureLevel.JOIN_ADDS_REPLICAS
                                        && state.nextToMove() != null
                                ? "Finish the upgrade first ('nodetool upgradestatus')"
                                : "The factor rises once all nodes are up and have free disk space, unless automation is paused");
    }

    /// Refuses a replication that gives no node a replica of tables that have some.
    static void requireReplicas(
            Collection<ClusterNode> nodes, ReplicationParams served, ReplicationGroup wanted) {
        if (!wanted.isEmpty()
                && hasReplicas(nodes, served)
                && !hasReplicas(nodes, wanted.replication())) {
            throw new InvalidTransformationException(
                    "The replication %s would leave no replica of %s. Give a data centre that has nodes a factor of at least 1. To delete the rows, use DROP or TRUNCATE"
                            .formatted(
                                    wanted.replication().options(),
                                    LastCopies.describe(List.of(wanted))));
        }
    }

    private static boolean hasReplicas(
            Collection<ClusterNode> nodes, ReplicationParams replication) {
        return nodes.stream()
                .anyMatch(node -> replication.factorOf(node.location().dataCenter()) > 0);
    }

    /// @param action completes "Cannot …"
    static void requireNoChange(ClusterState state, String action) {
        if (!state.relocations().isEmpty()) {
            throw new InvalidTransformationException(
                    "Cannot %s while the replication of %s is changing; wait for that to finish"
                            .formatted(action, state.relocatingGroups().getFirst()));
        }
    }

    /// Refuses a decommission that would leave a keyspace short of replicas. Only the newest replications count, because
    /// the decommission [waits][#waitBefore] until no other is in effect.
    ///
    /// @param isForced accepts fewer replicas than the replication factor, but not none
    public static void requireDispensable(
            ClusterState state, ClusterNode leaving, boolean isForced) {
        ReplicationGroup group =
                withoutReplicas(state, Set.of(leaving.hostId()), ReplicationGroup::replication);
        if (group != null) {
            throw new InvalidTransformationException(
                    "Node %s has the last replica of %s, whose data would be lost: add a node to its data centre, replicate it to another one, or drop it"
                            .formatted(leaving, group));
        }
        ReplicaShortage shortage = isForced ? null : ReplicaShortage.without(leaving, state);
        if (shortage != null) {
            throw new InvalidTransformationException(shortage.toString());
        }
    }

    /// A group whose reads only these nodes serve; null if there is none. It may have been created, or have lost its other
    /// replicas, after their decommission began.
    public static @Nullable ReplicationGroup servedOnlyBy(ClusterState state, Set<UUID> leaving) {
        return withoutReplicas(state, leaving, state::readBy);
    }

    private static @Nullable ReplicationGroup withoutReplicas(
            ClusterState state,
            Set<UUID> leaving,
            Function<ReplicationGroup, ReplicationParams> replication) {
        Ring after = state.ring().filter(member -> !leaving.contains(member.hostId()));
        for (ReplicationGroup group : state.placedGroups()) {
            if (OperationChecks.hasReplicas(state.ring(), replication.apply(group))
                    && !OperationChecks.hasReplicas(after, replication.apply(group))) {
                return group;
            }
        }
        return null;
    }

    /// Refuses the decommission of a group after which a range would have fewer replicas. A whole quorum may be among the
    /// leaving nodes, so each of them needs a successor.
    static void requireFullReplicationWithout(ClusterState state, Set<UUID> leaving) {
        String shortage = shortageWithout(state, leaving);
        if (shortage != null) {
            throw new InvalidTransformationException(shortage);
        }
    }

    /// Why the other nodes cannot take over all replicas of some; null if they can.
    static @Nullable String shortageWithout(ClusterState state, Set<UUID> leaving) {
        Ring after = state.ring().filter(member -> !leaving.contains(member.hostId()));
        if (after.members().isEmpty()) {
            return "At least one node has to stay in the cluster";
        }
        for (ReplicationGroup group : state.placedGroups()) {
            ReplicationStrategy strategy = group.replication().onRing();
            int had = Placement.of(state.ring(), strategy).naturalOfRange(0).size();
            int left = Placement.of(after, strategy).naturalOfRange(0).size();
            if (left < had) {
                return "Not enough live nodes to maintain replication factor in %s: %s of its %s replicas would remain. Name fewer nodes, or lower the replication factor first"
                        .formatted(group, left, had);
            }
        }
        return null;
    }

    /// Refuses a replication change that would abandon the writes of a data centre, because no streaming would read them
    /// from there.
    ///
    /// @param served the replication whose replicas serve reads
    /// @param latest the replication that is being replaced; `served` unless a change is in progress
    static void requireNoAbandonedWrites(
            Collection<ClusterNode> nodes,
            ReplicationParams served,
            ReplicationParams latest,
            ReplicationGroup wanted) {
        for (ClusterNode node : nodes) {
            String datacenter = node.location().dataCenter();
            if (served.replicatesTo(datacenter)) {
                continue;
            }
            boolean isWanted = wanted.replication().replicatesTo(datacenter);
            if (!isWanted && latest.replicatesTo(datacenter) && node.state().ownsRanges()) {
                throw new InvalidTransformationException(
                        "The previous replication change of %s is still adding data centre %s, which may have the only copies of some writes: wait for that to finish, or remove the nodes of %s if they are lost"
                                .formatted(wanted, datacenter, datacenter));
            }
            if (isWanted
                    && wanted.replication().factorByDatacenter().containsKey(datacenter)
                    && node.state() == NodeState.LEAVING
                    && nodes.stream().noneMatch(other -> staysIn(other, datacenter))) {
                throw new InvalidTransformationException(
                        "%s cannot be replicated to data centre %s, whose last node %s is leaving: abort that, or add a node there"
                                .formatted(wanted.title(), datacenter, node));
            }
        }
    }

    private static boolean staysIn(ClusterNode node, String datacenter) {
        return node.location().dataCenter().equals(datacenter)
                && (node.state() == NodeState.NORMAL || node.state() == NodeState.ARRIVED);
    }
}
