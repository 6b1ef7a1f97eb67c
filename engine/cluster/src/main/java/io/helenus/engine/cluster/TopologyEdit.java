package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.Abort;
import io.helenus.engine.cluster.ClusterTransformation.AdvanceMove;
import io.helenus.engine.cluster.ClusterTransformation.DeclareLost;
import io.helenus.engine.cluster.ClusterTransformation.FailBack;
import io.helenus.engine.cluster.ClusterTransformation.FailOver;
import io.helenus.engine.cluster.ClusterTransformation.RecoverMembers;
import io.helenus.engine.cluster.ClusterTransformation.RestoreReplicas;
import io.helenus.engine.cluster.ClusterTransformation.StartMove;
import io.helenus.engine.cluster.ClusterTransformation.StartRemove;
import io.helenus.engine.cluster.ClusterTransformation.StartReplace;
import io.helenus.engine.cluster.ClusterTransformation.WithdrawReplicas;
import io.helenus.engine.cluster.TopologyOperations.Failover;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Murmur3Token;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// The part of a [ClusterEdit] that changes [TopologyOperations]. Used once, by one thread.
final class TopologyEdit {
    private final ClusterState before;
    private final ClusterEdit edit;
    private final SortedMap<UUID, NodeOperation> inProgress;
    private final SortedMap<UUID, Long> abortEpochs;
    private final SortedSet<UUID> lost;
    private final SortedMap<String, Failover> failovers;
    private final HandoverEdit handovers;

    TopologyEdit(ClusterState before, ClusterEdit edit) {
        this.before = before;
        this.edit = edit;
        inProgress = new TreeMap<>(before.operations().inProgress());
        abortEpochs = new TreeMap<>(before.operations().abortEpochs());
        lost = new TreeSet<>(before.operations().lost());
        failovers = new TreeMap<>(before.operations().failovers());
        handovers = new HandoverEdit(before, edit, inProgress);
    }

    TopologyOperations operations() {
        return new TopologyOperations(
                inProgress, abortEpochs, lost, failovers, handovers.handovers());
    }

    HandoverEdit handovers() {
        return handovers;
    }

    GroupEdit group() {
        return new GroupEdit(before, edit, inProgress);
    }

    void apply(ClusterTransformation.Operation change) {
        switch (change) {
            case StartReplace(ClusterNode node, UUID replaced) -> startReplace(node, replaced);
            case StartRemove(UUID hostId, UUID coordinator) -> {
                handovers.onStartRemove(edit.require(hostId));
                if (edit.require(hostId).state() != NodeState.LEAVING) {
                    edit.apply(new ClusterTransformation.StartLeave(hostId));
                }
                inProgress.put(hostId, new NodeOperation.Removal(coordinator));
            }
            case StartMove(UUID hostId, long token) -> startMove(edit.require(hostId), token);
            case AdvanceMove(UUID hostId) -> advanceMove(edit.require(hostId));
            case Abort(UUID hostId) -> abort(edit.require(hostId));
            case DeclareLost(UUID hostId) -> declareLost(hostId);
            case RecoverMembers(SortedSet<UUID> dead, SortedSet<UUID> members) ->
                    recover(dead, members);
            case FailOver(String datacenter, SortedSet<UUID> members) ->
                    failOver(datacenter, members);
            case WithdrawReplicas(String datacenter, String group) -> withdraw(datacenter, group);
            case FailBack(String datacenter, boolean isEnd) -> failBack(datacenter, isEnd);
            case RestoreReplicas(String datacenter, String group) -> restore(datacenter, group);
        }
    }

    private void startReplace(ClusterNode node, UUID replacedId) {
        ClusterNode replaced = edit.require(replacedId);
        OperationChecks.requireReplaceable(before, replaced, node.location());
        if (!node.tokens().equals(replaced.tokens())) {
            throw new InvalidTransformationException(
                    "Node %s must have the tokens of %s to replace it".formatted(node, replaced));
        }
        edit.requireAdmissible(node);
        put(node);
        inProgress.put(node.hostId(), new NodeOperation.Replacement(replacedId));
    }

    private void startMove(ClusterNode node, long token) {
        OperationChecks.requireSingleToken(node);
        if (token == Murmur3Token.MIN) {
            throw new InvalidTransformationException(
                    "Token %s marks the start of the ring; the smallest token of a node is %s"
                            .formatted(token, token + 1));
        }
        OperationChecks.requireNoOperation(before, "move a token");
        for (ClusterNode owner : before.nodes().values()) {
            if (owner.tokens().contains(token)) {
                throw new InvalidTransformationException(
                        "target token %s is already owned by another node: %s"
                                .formatted(token, owner));
            }
        }
        if (before.nodes().size() == 1 || !before.hasUserTables()) {
            put(node.withTokens(List.of(token))); // there is nothing to stream
        } else {
            inProgress.put(node.hostId(), new NodeOperation.Move(token, false));
        }
    }

    private void advanceMove(ClusterNode node) {
        if (!(inProgress.remove(node.hostId()) instanceof NodeOperation.Move move)) {
            throw new InvalidTransformationException("Node %s is not moving".formatted(node));
        }
        if (!move.hasStreamed()) {
            put(node.withTokens(List.of(move.otherToken())));
            inProgress.put(node.hostId(), new NodeOperation.Move(node.tokens().getFirst(), true));
        }
    }

    private void abort(ClusterNode node) {
        if (node.state() == NodeState.LEAVING && before.isPartlyHandedOver(node)) {
            handovers.rejoin(node);
            (before.operations().isInGroup(node.hostId()) ? before.group() : List.of(node))
                    .forEach(each -> abortEpochs.put(each.hostId(), before.epoch() + 1));
            return;
        }
        if (before.operations().isInGroup(node.hostId())
                && before.isStreamingFor(node)
                && node.state() != NodeState.JOINING) {
            before.group().forEach(this::revert);
            return;
        }
        boolean isMoving =
                inProgress.get(node.hostId()) instanceof NodeOperation.Move move
                        && !move.hasStreamed();
        if (!isMoving && node.state() != NodeState.LEAVING) {
            throw new InvalidTransformationException(
                    "Node %s has no decommission, removal or move that is still streaming"
                            .formatted(node));
        }
        revert(node);
    }

    private void revert(ClusterNode node) {
        put(node.withState(NodeState.NORMAL));
        inProgress.remove(node.hostId());
        abortEpochs.put(node.hostId(), before.epoch() + 1);
    }

    private void declareLost(UUID hostId) {
        lost.add(edit.require(hostId).hostId());
        if (lost.size() > TopologyCodec.LOST_MAX) {
            throw new InvalidTransformationException(
                    "More than %s nodes would be recorded as lost"
                            .formatted(TopologyCodec.LOST_MAX));
        }
    }

    private void recover(SortedSet<UUID> dead, SortedSet<UUID> members) {
        if (members.isEmpty()) {
            throw new InvalidTransformationException("A recovery needs at least one member");
        }
        dead.forEach(this::declareLost);
        edit.members().clear();
        members.forEach(member -> edit.apply(new ClusterTransformation.AddMember(member)));
    }

    // ---- failovers

    /// A second failover of a data centre, during its failback, keeps the factors that were not restored yet.
    private void failOver(String datacenter, SortedSet<UUID> members) {
        SortedSet<UUID> dead = new TreeSet<>();
        before.nodesIn(datacenter).forEach(node -> dead.add(node.hostId()));
        recover(dead, members);
        Failover earlier = failovers.getOrDefault(datacenter, Failover.NONE);
        dead.addAll(earlier.nodes());
        failovers.put(datacenter, new Failover(dead, earlier.factors(), false));
        for (ReplicationGroup group : before.cancelledByFailover(datacenter)) {
            edit.apply(new ClusterTransformation.ChangeSchema(group.alter(before.readBy(group))));
        }
    }

    /// None below feature level 10, whose entries must replay as they did.
    private List<ReplicationGroup> groupsOnlyIn(String datacenter) {
        return before.featureLevel() < FeatureLevel.FAILOVER_CHECKS
                ? List.of()
                : before.placedGroups().stream()
                        .filter(group -> before.isOnlyIn(group, datacenter))
                        .toList();
    }

    private void withdraw(String datacenter, String id) {
        Failover failover = requireFailover(datacenter);
        ReplicationGroup group = before.schema().group(id);
        if (group == null || group.replication().factorIn(datacenter) == 0) {
            throw new InvalidTransformationException(
                    "Keyspace or table %s has no replicas in data centre %s"
                            .formatted(id, datacenter));
        }
        failovers.put(
                datacenter, failover.withFactor(id, group.replication().factorIn(datacenter)));
        alter(group, datacenter, 0);
    }

    private void restore(String datacenter, String id) {
        Failover failover = requireFailover(datacenter);
        Integer factor = failover.factors().get(id);
        ReplicationGroup group = before.schema().group(id);
        if (factor == null || group == null || !failover.isReturning()) {
            throw new InvalidTransformationException(
                    "No failback of data centre %s has to restore keyspace or table %s"
                            .formatted(datacenter, id));
        }
        failovers.put(datacenter, failover.withFactor(id, null));
        if (group.replication().strategy() == ReplicationParams.Strategy.NETWORK_TOPOLOGY
                && group.replication().factorIn(datacenter) == 0) {
            alter(group, datacenter, factor);
        }
    }

    private void alter(ReplicationGroup group, String datacenter, int factor) {
        edit.apply(
                new ClusterTransformation.ChangeSchema(
                        group.alter(group.replication().withFactorIn(datacenter, factor))));
    }

    private void failBack(String datacenter, boolean isEnd) {
        Failover failover = requireFailover(datacenter);
        if (failover.nodes().stream().anyMatch(before.nodes()::containsKey)) {
            throw new InvalidTransformationException(
                    "The failover of data centre %1$s has not finished: run 'nodetool failover %1$s' again"
                            .formatted(datacenter));
        }
        if (isEnd) {
            failovers.remove(datacenter);
            return;
        }
        Failover returning = new Failover(failover.nodes(), failover.factors(), true);
        // These have kept their factor. They are not served until the step that would restore it.
        for (ReplicationGroup group : groupsOnlyIn(datacenter)) {
            returning = returning.withFactor(group.id(), before.readBy(group).factorIn(datacenter));
        }
        failovers.put(datacenter, returning);
    }

    private Failover requireFailover(String datacenter) {
        Failover failover = failovers.get(datacenter);
        if (failover == null) {
            throw new InvalidTransformationException(
                    "Data centre %s has not been failed over".formatted(datacenter));
        }
        return failover;
    }

    /// New replicas of a group whose rows are all in a failed-over data centre would have no source, and serve empty tables.
    void requireSource(ReplicationGroup group) {
        String datacenter =
                before.featureLevel() < FeatureLevel.FAILOVER_CHECKS
                        ? null
                        : before.awaitedDatacenter(group);
        if (datacenter != null) {
            throw new InvalidTransformationException(
                    "Cannot change the replication of %1$s: only data centre %2$s has its rows, and is failed over. Run 'nodetool failback %2$s' first"
                            .formatted(group, datacenter));
        }
    }

    /// A later replication group with the same id is another one.
    void forgetGroup(String id) {
        failovers.replaceAll((_, failover) -> failover.withFactor(id, null));
    }

    void forgetGroupIn(String datacenter, String id) {
        failovers.computeIfPresent(datacenter, (_, failover) -> failover.withFactor(id, null));
    }

    /// A table that leaves its keyspace's group during a failover still gets its replicas back.
    void copyGroup(String from, String to) {
        failovers.replaceAll(
                (_, failover) -> failover.withFactor(to, failover.factors().get(from)));
    }

    // ---- effects of the transformations that predate operations

    void onStartLeave(ClusterNode node) {
        OperationChecks.requireIdle(before, node);
    }

    /// Only an abort streams lost ranges back.
    void onCancelLeave(ClusterNode node) {
        if (before.isPartlyHandedOver(node)) {
            throw new InvalidTransformationException(
                    "Node %s has handed token ranges over already".formatted(node));
        }
    }

    void requireEligibleMember(ClusterNode node) {
        if (lost.contains(node.hostId()) || before.operations().isWrittenOff(node.hostId())) {
            throw new InvalidTransformationException(
                    "Node %s is lost or being replaced, and cannot be a metadata member"
                            .formatted(node));
        }
    }

    /// Whether a moving node is about to take a token, or has just given it up.
    boolean reserves(long token) {
        return inProgress.values().stream()
                .anyMatch(each ->
                        (each instanceof NodeOperation.Move move && move.otherToken() == token)
                                || (each instanceof NodeOperation.InGroup shift
                                        && shift.otherTokens().contains(token)));
    }

    void onTakeOver(UUID hostId) {
        if (inProgress.get(hostId) instanceof NodeOperation.Replacement(UUID replaced)) {
            put(edit.require(replaced).withState(NodeState.DEPARTED));
        }
    }

    /// The node has finished joining, or has stopped leaving.
    void onNormal(UUID hostId) {
        if (inProgress.remove(hostId) instanceof NodeOperation.Replacement(UUID replaced)) {
            onLoss(replaced);
            edit.drop(replaced);
            abortEpochs.remove(replaced);
        }
    }

    /// Whether a node bootstraps, and has served no reads.
    boolean isUnusedJoiner(ClusterNode node) {
        return OperationKind.of(before, node) == OperationKind.BOOTSTRAP
                && !before.servesReads(node);
    }

    /// Removing a replacement aborts it: the dead node owns its tokens again.
    void onRemove(ClusterNode node) {
        if (before.operations().replacementOf(node.hostId()) != null) {
            OperationChecks.requireIdle(before, node);
        }
        boolean isDecommissioned =
                node.state() == NodeState.DEPARTED
                        && !(inProgress.get(node.hostId()) instanceof NodeOperation.Removal);
        boolean isPartial = before.isPartlyHandedOver(node);
        if (!isDecommissioned && (node.state() != NodeState.JOINING || isPartial)) {
            onLoss(node.hostId());
        }
        abortEpochs.remove(node.hostId());
        if (node.state() == NodeState.JOINING
                && before.featureLevel() >= FeatureLevel.DROPPED_JOINS) {
            rememberDropped(node);
        }
        if (inProgress.remove(node.hostId()) instanceof NodeOperation.Replacement(UUID deadId)) {
            ClusterNode dead = edit.require(deadId).withState(NodeState.NORMAL);
            put(
                    dead.endpoint().equals(PlaceholderAddress.of(deadId, node.endpoint()))
                            ? dead.withAddresses(
                                    node.endpoint(), node.nativeEndpoint(), dead.release())
                            : dead);
            abortEpochs.put(deadId, before.epoch() + 1);
            if (isPartial) { // it has got neither writes nor hints, and must not count in a quorum
                declareLost(deadId);
            }
        }
    }

    private void onLoss(UUID hostId) {
        if (before.hasUserTables() && before.nodes().size() > 2) {
            edit.oweRepairsFor(hostId);
        }
    }

    /// The joiner may still gossip that it waits for a group. If another node registered it, it may also never have
    /// seen a state that contains it.
    private void rememberDropped(ClusterNode joiner) {
        List<Map.Entry<UUID, Long>> dropped =
                abortEpochs.entrySet().stream()
                        .filter(each -> before.node(each.getKey()) == null)
                        .sorted(Map.Entry.comparingByValue())
                        .toList();
        if (dropped.size() >= TopologyCodec.DROPPED_MAX) {
            abortEpochs.remove(dropped.getFirst().getKey());
        }
        abortEpochs.put(joiner.hostId(), before.epoch() + 1);
    }

    private void put(ClusterNode node) {
        edit.nodes().put(node.hostId(), node);
    }
}
