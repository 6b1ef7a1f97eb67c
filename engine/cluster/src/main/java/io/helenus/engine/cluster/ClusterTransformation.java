package io.helenus.engine.cluster;

import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.RangeSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// One change of what the cluster agrees on.
public sealed interface ClusterTransformation {
    /// The [FeatureLevel] that a cluster must have for this change. A state refuses it below that level, so
    /// it is never proposed while a node could not parse it. Only the changes that the previous release lacks name a level.
    default int requiredFeatureLevel() {
        return FeatureLevel.INITIAL;
    }

    /// Raises the feature level to one that the release of every node supports.
    record RaiseFeatureLevel(int level) implements ClusterTransformation {}

    /// Sets or resets a setting of all nodes.
    ///
    /// @param value null for a reset
    record ChangeSetting(String name, @Nullable String value) implements ClusterTransformation {}

    /// Adds, replaces and removes [Automation#jobs].
    record ChangeJobs(Map<String, String> stored, List<String> removed)
            implements ClusterTransformation {}

    /// A change of the schema.
    record ChangeSchema(SchemaTransformation change) implements ClusterTransformation {}

    /// Changes of the roles, applied together.
    record ChangeRoles(List<RoleChange> changes) implements ClusterTransformation {
        public ChangeRoles {
            changes = List.copyOf(changes);
        }
    }

    /// Creates a keyspace, table or function together with the grants to its creator.
    record CreateWithGrants(SchemaTransformation change, List<RoleChange> grants)
            implements ClusterTransformation {
        public CreateWithGrants {
            grants = List.copyOf(grants);
        }

        @Override
        public int requiredFeatureLevel() {
            return new ChangeSchema(change).requiredFeatureLevel();
        }
    }

    /// A node comes, with tokens of its own. It is joining until [FinishJoin].
    record Register(ClusterNode node) implements ClusterTransformation {
        public Register {
            node = node.withState(NodeState.JOINING);
        }
    }

    /// A joining node owns its ranges alone from now on.
    record FinishJoin(UUID hostId) implements ClusterTransformation {}

    /// A node begins to hand its ranges over.
    record StartLeave(UUID hostId) implements ClusterTransformation {}

    /// A node keeps its ranges after all. What others have got of them stays with them until they are cleaned up.
    record CancelLeave(UUID hostId) implements ClusterTransformation {}

    /// A node is gone: it has left, gave up joining, or is dead.
    record Remove(UUID hostId) implements ClusterTransformation {}

    /// A node has other addresses or another release.
    record Update(UUID hostId, Endpoint endpoint, Endpoint nativeEndpoint, String release)
            implements ClusterTransformation {}

    /// A node votes from the next epoch on.
    record AddMember(UUID hostId) implements ClusterTransformation {}

    /// A node votes no more from the next epoch on.
    record RemoveMember(UUID hostId) implements ClusterTransformation {}

    /// The rows that a joining or leaving node is about were moved: reads go by what comes after from now on, and
    /// writes still go to all who have had the ranges.
    record TakeOver(UUID hostId) implements ClusterTransformation {}

    /// Advances the [Relocation] of the replication group with this id.
    record Relocate(String group) implements ClusterTransformation {}

    /// The rows of users are where the ring says, from now on.
    record PlaceRows() implements ClusterTransformation {}

    /// A change of [TopologyOperations].
    sealed interface Operation extends ClusterTransformation {}

    /// Registers a node with the tokens of a dead one. [FinishJoin] removes the dead node, and [Remove] of the
    /// new one aborts the replacement.
    record StartReplace(ClusterNode node, UUID replaced) implements Operation {
        public StartReplace {
            node = node.withState(NodeState.JOINING);
        }
    }

    /// A [StartLeave] for a dead node, which another node drives. The node may have died while leaving.
    record StartRemove(UUID hostId, UUID coordinator) implements Operation {}

    /// A node with one token begins to move to another.
    record StartMove(UUID hostId, long token) implements Operation {}

    /// Gives a moving node its new token or, if it has that already, ends the move.
    record AdvanceMove(UUID hostId) implements Operation {}

    /// Aborts a decommission, removal or move that is still streaming. Its driver does not start it again. A node that has lost
    /// ranges becomes `JOINING`, and streams them back.
    record Abort(UUID hostId) implements Operation {}

    /// Declares a node permanently dead. It keeps its tokens until it is replaced or removed.
    record DeclareLost(UUID hostId) implements Operation {}

    /// Declares nodes lost and replaces all metadata members. No majority decides this entry.
    record RecoverMembers(SortedSet<UUID> lost, SortedSet<UUID> members) implements Operation {}

    /// A change of [TopologyOperations#failovers].
    sealed interface FailoverStep extends Operation {}

    /// A [RecoverMembers] that declares all nodes of a data centre lost, and records the failover. A majority decides it, if
    /// there is one.
    record FailOver(String datacenter, SortedSet<UUID> members) implements FailoverStep {}

    /// Takes a lost data centre out of the replication of the group with this id, and records its factor.
    record WithdrawReplicas(String datacenter, String group) implements FailoverStep {}

    /// Lets the nodes of a lost data centre join again or, with `isEnd`, forgets its failover.
    record FailBack(String datacenter, boolean isEnd) implements FailoverStep {}

    /// Reverts a [WithdrawReplicas], unless the group has replicas there again or another strategy.
    record RestoreReplicas(String datacenter, String group) implements FailoverStep {}

    /// A change of a [Handover]. Any member of a group stands for all.
    sealed interface HandoverChange extends ClusterTransformation {}

    /// Starts an operation with no pending replicas, so that it can take its ranges in steps.
    record InSteps(ClusterTransformation start) implements HandoverChange {
        /// A node whose operation a transformation starts; null if it starts none that can take steps.
        public static @Nullable UUID subject(ClusterState state, ClusterTransformation start) {
            UUID hostId =
                    switch (start) {
                        case Register(ClusterNode node) -> node.hostId();
                        case StartReplace(ClusterNode node, _) -> node.hostId();
                        case StartLeave(UUID leaving) -> leaving;
                        case StartRemove(UUID dead, _) -> dead;
                        case StartGroupJoin(var all) when !all.isEmpty() -> all.getFirst().hostId();
                        case StartGroupLeave(var all) when !all.isEmpty() -> all.getFirst();
                        default -> null;
                    };
            ClusterNode node = hostId == null ? null : state.node(hostId);
            return node == null || node.state() == NodeState.NORMAL ? hostId : null;
        }
    }

    /// Makes the new replicas of some ranges pending.
    record OpenStep(UUID hostId, RangeSet ranges) implements HandoverChange {}

    /// Switches the reads of the current step to its new replicas. [TakeOver] or [AdvanceGroup] does that for the last step.
    record SwitchStep(UUID hostId) implements HandoverChange {}

    /// Removes the pending replicas of the oldest step: the old ones if it has switched, otherwise the new ones.
    record EndStep(UUID hostId) implements HandoverChange {}

    /// Stops or resumes the streaming of an operation.
    record PauseHandover(UUID hostId, boolean isPaused) implements HandoverChange {}

    /// Turns a bootstrap that has taken ranges over into a decommission, or into a removal if its node is dead.
    record TakeBack(UUID hostId, boolean isDead) implements HandoverChange {}

    /// A change of the cluster's group or of its [Automation].
    sealed interface Scaling extends ClusterTransformation {}

    /// Registers nodes that bootstrap as a group. [Remove] drops one of them.
    record StartGroupJoin(List<ClusterNode> nodes) implements Scaling {}

    /// Begins the decommission of a group. [Abort] of any member aborts it for all.
    record StartGroupLeave(SortedSet<UUID> hostIds) implements Scaling {}

    /// Begins to give nodes other tokens, as a group. [Abort] of any member aborts it for all.
    ///
    /// @param tokens all future tokens of each node
    record StartShift(SortedMap<UUID, List<Long>> tokens) implements Scaling {}

    /// Switches reads to the group's new replicas or, if they have switched, ends its operation.
    record AdvanceGroup() implements Scaling {}

    /// A member of a leaving group has handed over its hints and batchlog.
    record ConfirmHandover(UUID hostId) implements Scaling {}

    /// Grants or releases a node's stop permit. The proposer has checked the quorums.
    record SetStopPermit(UUID hostId, boolean isHeld) implements Scaling {}

    /// Pauses or resumes unattended operations.
    record PauseAutomation(boolean isPaused) implements Scaling {}

    /// A change of [Automation#obligations].
    sealed interface ObligationChange extends Scaling {}

    /// Takes over the obligations of a leaving node.
    record Owe(List<Obligation> obligations) implements ObligationChange {}

    /// Clears a finished obligation.
    record Discharge(Obligation obligation) implements ObligationChange {
        /// Leaves the obligation if it has had a cause after `epoch`.
        public static ClusterPlanner planner(Obligation obligation, long epoch) {
            return state ->
                    state.automation().obligations().getOrDefault(obligation, Long.MAX_VALUE)
                                    <= epoch
                            ? new Discharge(obligation)
                            : null;
        }
    }
}
