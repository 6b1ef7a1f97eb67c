package io.helenus.engine.cluster;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The steps by which one node bootstraps into its cluster or leaves it. Each step waits until all live nodes have
/// applied the previous one.
///
/// | node state | reads go to | writes also go to | the next step also waits for |
/// |---|---|---|---|
/// | joining | the old replicas | the node | streaming to the node |
/// | arrived | the node | the old replicas | |
/// | normal | the node | | |
/// | leaving | the node | the new replicas | streaming to the new replicas |
/// | departed | the new replicas | the node | the handover of its hints and batchlog |
///
/// A large operation passes through these phases for one [step][Handover] of its ranges after another, while its node stays joining or
/// leaving. The node's state changes with the last step.
///
/// A replacement is a bootstrap whose only old replica is the dead node; that node is departed once the new one has
/// arrived. Only one node or [group][GroupChange] streams at a time, and operations on dead nodes go first, because others may be waiting for
/// that node. A cluster without user tables does not wait. [ReplicationChecks] orders these operations with replication
/// changes.
public final class MembershipChange implements StagedChange {
    private static final Done DONE = new Done();

    private final UUID hostId;
    private final @Nullable ClusterPlanner register; // null if it leaves
    private final @Nullable UUID replaced;
    private final @Nullable UUID remover; // the node that removes this dead one
    private volatile @Nullable StreamedLayout moved;
    private volatile @Nullable NodeState settled;

    /// The epoch from which the operation is in the log, or about to be. An abort after it ends this change.
    private volatile long beginEpoch = Long.MAX_VALUE;

    /// An epoch at which the node was registered; 0 if there was none yet.
    private volatile long registeredEpoch;

    private volatile boolean isWithdrawn;
    private volatile boolean hasYielded;
    private volatile boolean isForced = true;
    private volatile @Nullable String acceptance; // null if the last copies may be lost
    private volatile Predicate<ClusterNode> isUp = _ -> true;

    private MembershipChange(
            UUID hostId,
            @Nullable ClusterPlanner register,
            @Nullable UUID replaced,
            @Nullable UUID remover) {
        this.hostId = hostId;
        this.register = register;
        this.replaced = replaced;
        this.remover = remover;
    }

    /// A node comes into the cluster and, if they are too few, becomes a metadata member. The node itself sees to it.
    /// Also resumes a replacement that is registered.
    ///
    /// @param register see [ClusterPlans#register]
    public static MembershipChange join(UUID hostId, ClusterPlanner register) {
        return new MembershipChange(hostId, register, null, null);
    }

    /// A new node joins with the tokens of a dead one, which is removed in the last step.
    public static MembershipChange replace(ClusterPlans.Joining joining, UUID replaced) {
        return new MembershipChange(
                joining.hostId(),
                state ->
                        new ClusterTransformation.StartReplace(
                                joining.withTokens(state.require(replaced).tokens()), replaced),
                replaced,
                null);
    }

    /// A node goes, and sees to it itself.
    public static MembershipChange leave(UUID hostId) {
        return new MembershipChange(hostId, null, null, null);
    }

    /// A dead node goes; the coordinator sees to it.
    public static MembershipChange remove(UUID hostId, UUID coordinator) {
        return new MembershipChange(hostId, null, null, coordinator);
    }

    /// Makes every abort after an epoch end this change, so that resuming an operation cannot start a new one.
    public MembershipChange unlessAbortedAfter(long epoch) {
        beginEpoch = epoch;
        return this;
    }

    /// Makes a decommission that is not forced fail if it would leave fewer nodes than a keyspace has replicas. That is
    /// checked when it begins, which may be after it has waited for other operations.
    public MembershipChange forced(boolean forced) {
        isForced = forced;
        return this;
    }

    /// Makes a removal or replacement fail before it begins if the dead node has the [LastCopies] of any rows.
    ///
    /// @param remedy what the operator can do to accept their loss; null if it has been accepted
    public MembershipChange keepingLastCopies(@Nullable String remedy) {
        acceptance = remedy;
        return this;
    }

    /// Makes a decommission wait while the metadata members that are up need this node for their majority.
    public MembershipChange withLiveness(Predicate<ClusterNode> isNodeUp) {
        isUp = isNodeUp;
        return this;
    }

    /// Ends a decommission that is not in the log because it waits for another operation. Call it from a planner, so that no
    /// proposal of this node begins the decommission meanwhile.
    public void withdraw() {
        isWithdrawn = true;
    }

    public UUID hostId() {
        return hostId;
    }

    @Override
    public void moved(ClusterState state) {
        moved = StreamedLayout.of(state);
    }

    @Override
    public void settled(ClusterState state) {
        ClusterNode node = state.node(hostId);
        settled = node == null ? null : node.state();
    }

    @Override
    public Step next(ClusterState state) {
        ClusterNode node = state.node(hostId);
        return register == null ? nextOut(state, node) : nextIn(state, node, register);
    }

    private Step nextIn(
            ClusterState state, @Nullable ClusterNode node, ClusterPlanner registration) {
        boolean hasTables = state.hasUserTables();
        if (node == null) {
            if (state.epoch() < registeredEpoch) { // planners see a state before it is durable here
                return new Wait("this node has yet to store its registration");
            }
            if (registeredEpoch > 0 || state.operations().isAbortedSince(hostId, 0)) {
                throw new InvalidTransformationException(
                        "The bootstrap was aborted; to begin again, keep a copy of its data and start the node with an empty directory");
            }
            requirePlaced(state, hasTables);
            Step first = beforeRegistering(state, hasTables);
            return first == null ? register(state, registration) : first;
        }
        registeredEpoch = state.epoch();
        if (node.state().shown() == NodeState.LEAVING) {
            return DONE; // a bootstrap that is taken back goes on as a decommission
        }
        if (state.operations().isInGroup(hostId)) {
            return waitForGroup(state, node);
        }
        if (state.operations().of(hostId) instanceof NodeOperation.Replacement(UUID dead)
                && state.members().contains(dead)) {
            return new Change(new ClusterTransformation.RemoveMember(dead));
        }
        return switch (node.state()) {
            case JOINING -> {
                if (!hasTables) {
                    yield new Change(new ClusterTransformation.FinishJoin(hostId));
                }
                requirePlaced(state, true);
                settled = null; // an aborted decommission makes a node join a second time
                yield move(state);
            }
            case ARRIVED -> settle(state, node, new ClusterTransformation.FinishJoin(hostId));
            case NORMAL -> {
                if (hostId.equals(state.suggestedMember())) {
                    yield new Change(new ClusterTransformation.AddMember(hostId));
                }
                yield change(ClusterPlans.placeRows().plan(state));
            }
            case LEAVING, DEPARTED -> DONE;
        };
    }

    private Step register(ClusterState state, ClusterPlanner registration) {
        ClusterTransformation entry = registration.plan(state);
        Wait wait =
                entry == null || replaced != null || !state.hasUserTables()
                        ? null
                        : ReplicationChecks.waitForReplicas(state.preview(entry));
        return wait == null ? change(entry) : wait;
    }

    private void requireOtherCopies(ClusterState state, UUID dead) {
        String remedy = acceptance;
        if (remedy != null) {
            LastCopies.on(state, Set.of(dead)).requireNone(remedy);
        }
    }

    private @Nullable Step beforeRegistering(ClusterState state, boolean hasTables) {
        if (replaced != null) {
            ClusterNode dead = state.require(replaced);
            OperationChecks.requireReplaceable(state, dead, dead.location());
            requireOtherCopies(state, replaced);
            return hasTables ? overtake(state, dead) : null;
        }
        ClusterNode other = hasTables ? state.nextToMove() : null;
        if (other != null
                && OperationKind.of(state, other) == OperationKind.BALANCING
                && state.isStreamingFor(other)) {
            // New capacity goes first, and would outdate the plan anyway.
            return new Change(new ClusterTransformation.Abort(other.hostId()));
        }
        return other == null
                ? ReplicationChecks.waitBefore(OperationKind.BOOTSTRAP, state)
                : waitFor(state, other);
    }

    /// What must happen before a dead node can be removed or replaced; null if nothing. The operation in progress
    /// may need that node as a source or a target, so merely waiting for it could take for ever.
    private static @Nullable Step overtake(ClusterState state, ClusterNode dead) {
        ClusterNode other = state.nextToMove();
        if (other == null || other.hostId().equals(dead.hostId())) {
            return null;
        }
        if (!state.isStreamingFor(other)) {
            return waitFor(state, other);
        }
        // It resumes afterwards.
        boolean yields = other.state() == NodeState.JOINING || state.isPartlyHandedOver(other);
        return switch (state.operations().of(other.hostId())) {
            case null ->
                    yields
                            ? null
                            : new Change(new ClusterTransformation.CancelLeave(other.hostId()));
            case NodeOperation.InGroup _ when yields -> null;
            case NodeOperation.Move _, NodeOperation.InGroup _ ->
                    new Change(new ClusterTransformation.Abort(other.hostId()));
            case NodeOperation.Removal _, NodeOperation.Replacement _ ->
                    state.operations().lost().contains(dead.hostId())
                            ? waitFor(state, other)
                            : new Change(new ClusterTransformation.DeclareLost(dead.hostId()));
        };
    }

    private Step nextOut(ClusterState state, @Nullable ClusterNode node) {
        if (node == null) {
            return DONE;
        }
        if (state.operations().isAbortedSince(hostId, beginEpoch)
                || (isWithdrawn && node.state() == NodeState.NORMAL)) {
            throw new InvalidTransformationException(
                    "The %s of %s was aborted"
                            .formatted(remover == null ? "decommission" : "removal", node));
        }
        NodeOperation operation = state.operations().of(hostId);
        if (remover != null && !(operation instanceof NodeOperation.Removal)) {
            requireOtherCopies(state, hostId);
        }
        if (operation instanceof NodeOperation.InGroup) {
            return leaveGroup(state, node);
        }
        if (operation instanceof NodeOperation.Replacement) {
            return new Change(new ClusterTransformation.Remove(hostId));
        }
        if (remover != null && operation instanceof NodeOperation.Move move) {
            if (move.hasStreamed()) {
                return settle(state, node, new ClusterTransformation.AdvanceMove(hostId));
            }
            beginEpoch = Long.MAX_VALUE; // this abort is not the operator's
            return new Change(new ClusterTransformation.Abort(hostId));
        }
        if (!(operation instanceof NodeOperation.Removal)) {
            OperationChecks.requireIdle(state, node);
        }
        boolean hasTables = state.hasUserTables();
        return switch (node.state()) {
            case JOINING -> dropJoiner(state, node);
            case NORMAL, ARRIVED -> startLeave(state, node, hasTables);
            case LEAVING -> {
                beginEpoch = Math.min(beginEpoch, state.epoch());
                if (remover != null && operation == null) {
                    yield removeLeaving(state, node, remover);
                }
                if (operation == null && state.isPartlyHandedOver(node) && isNeeded(state, node)) {
                    yield new Change(new ClusterTransformation.Abort(hostId));
                }
                if (remover == null
                        && operation == null
                        && ReplicationChecks.servedOnlyBy(state, Set.of(hostId)) != null) {
                    // The next attempt is refused, or waits for the keyspace's replication change.
                    yield new Change(new ClusterTransformation.CancelLeave(hostId));
                }
                if (state.members().contains(hostId)) {
                    yield keepingMajority(state, giveUpVote(state), isUp);
                }
                requirePlaced(state, hasTables);
                yield hasTables
                        ? move(state)
                        : new Change(new ClusterTransformation.Remove(hostId));
            }
            case DEPARTED -> settle(state, node, new ClusterTransformation.Remove(hostId));
        };
    }

    /// A joining node that has taken ranges over gives them back first.
    private Step dropJoiner(ClusterState state, ClusterNode node) {
        if (!state.isPartlyHandedOver(node)) {
            return new Change(new ClusterTransformation.Remove(hostId));
        }
        Step first = remover == null ? null : overtake(state, node);
        beginEpoch = Math.min(beginEpoch, state.epoch());
        return first == null
                ? new Change(new ClusterTransformation.TakeBack(hostId, remover != null))
                : first;
    }

    /// Its decommission may have yielded to an operation that now waits for this node.
    private Step removeLeaving(ClusterState state, ClusterNode node, UUID coordinator) {
        Step first = state.isPartlyHandedOver(node) ? overtake(state, node) : null;
        return first == null
                ? new Change(new ClusterTransformation.StartRemove(hostId, coordinator))
                : first;
    }

    /// Whether a keyspace has come to depend on a leaving node, for example by the removal of another one.
    private boolean isNeeded(ClusterState state, ClusterNode node) {
        if (ReplicationChecks.servedOnlyBy(state, Set.of(hostId)) != null) {
            return true;
        }
        return hasYielded
                && !isForced
                && node.equals(state.nextToMove())
                && ReplicaShortage.without(node, state) != null;
    }

    /// The group's driver takes all steps but the handover. The removal of a dead member ends a group that depends on it.
    private Step leaveGroup(ClusterState state, ClusterNode node) {
        if (GroupChange.owesHandover(state, node)) {
            return settle(state, node, new ClusterTransformation.ConfirmHandover(hostId));
        }
        if (remover == null || !state.isStreamingFor(node)) {
            return waitForGroup(state, node);
        }
        if (node.state() == NodeState.JOINING) {
            return dropJoiner(state, node);
        }
        if (state.isPartlyHandedOver(node)) {
            return removeLeaving(state, node, remover);
        }
        beginEpoch = Long.MAX_VALUE; // this abort is not the operator's
        return new Change(new ClusterTransformation.Abort(hostId));
    }

    private static Wait waitForGroup(ClusterState state, ClusterNode node) {
        return new Wait(
                OperationChecks.describe(state, node) + "; waiting for the group to finish");
    }

    /// A live member adds its successor first. If one of the other two has died unnoticed, they would have no majority.
    private Step giveUpVote(ClusterState state) {
        boolean isNeeded = remover == null && state.members().size() == ClusterState.MEMBERS_TARGET;
        UUID successor = isNeeded ? state.bestCandidate() : null;
        return successor == null
                ? change(ClusterPlans.startLeave(hostId).plan(state))
                : new Change(new ClusterTransformation.AddMember(successor));
    }

    /// Without a majority, the decommission could be neither finished nor aborted, and no dead node could be removed.
    static Step keepingMajority(ClusterState state, Step step, Predicate<ClusterNode> isUp) {
        if (step instanceof Change(ClusterTransformation change)
                && !MemberPlacement.keepsMajority(state, change, isUp)) {
            List<ClusterNode> down = state.nodes().values().stream().filter(isUp.negate()).toList();
            return new Wait(
                    "The decommission waits, because the metadata log would lose its majority: start or remove nodes %s"
                            .formatted(down));
        }
        return step;
    }

    private Step startLeave(ClusterState state, ClusterNode node, boolean hasTables) {
        moved = null; // streaming for a cancelled attempt may have ended early
        if (remover == null) {
            ReplicationChecks.requireDispensable(state, node, isForced);
            Wait wait = ReplicationChecks.waitBefore(OperationKind.DECOMMISSION, state);
            // A replication change waits for a node that has yet to finish joining.
            if (wait != null && node.state() == NodeState.NORMAL) {
                return wait;
            }
        }
        UUID successor = state.members().contains(hostId) ? state.suggestedMember() : null;
        if (successor != null) { // there may be nobody else who decides yet
            return new Change(new ClusterTransformation.AddMember(successor));
        }
        requirePlaced(state, hasTables);
        Step first = null;
        if (hasTables) {
            first = remover == null ? queue(state) : overtake(state, node);
        }
        if (first != null) {
            return first;
        }
        beginEpoch = Math.min(beginEpoch, state.epoch());
        ClusterTransformation start = ClusterPlans.startLeave(hostId).plan(state);
        return remover != null && start instanceof ClusterTransformation.StartLeave
                ? new Change(new ClusterTransformation.StartRemove(hostId, remover))
                : change(start);
    }

    /// A decommission waits for every other operation except an ordinary bootstrap that is still streaming.
    private @Nullable Step queue(ClusterState state) {
        ClusterNode other = state.nextToMove();
        if (other == null || other.hostId().equals(hostId)) {
            return null;
        }
        boolean yields =
                other.state() == NodeState.JOINING && state.operations().of(other.hostId()) == null;
        return yields ? null : waitFor(state, other);
    }

    private Step move(ClusterState state) {
        ClusterNode next = state.nextToMove();
        if (next != null && !next.hostId().equals(hostId)) {
            // Streaming has ended early, and cancelling a decommission restores the same layout.
            moved = null;
            hasYielded = true;
            return waitFor(state, next);
        }
        Wait pause = pauseOf(state, state.require(hostId));
        if (pause != null) {
            return pause;
        }
        StreamedLayout known = moved;
        return known != null && known.isStillOf(state)
                ? new Change(new ClusterTransformation.TakeOver(hostId))
                : new MoveRows(state);
    }

    /// Null unless an operator has paused the operation of a node.
    static @Nullable Wait pauseOf(ClusterState state, ClusterNode node) {
        Handover handover = state.handoverOf(node);
        return handover == null || !handover.isPaused() || handover.isSettling()
                ? null
                : new Wait(
                        "The %s of node %s is paused; 'helenus node resumehandover' resumes it"
                                .formatted(OperationKind.of(state, node), node));
    }

    private Step settle(ClusterState state, ClusterNode node, ClusterTransformation then) {
        return settled == node.state() ? new Change(then) : new Settle(state);
    }

    private static Step change(@Nullable ClusterTransformation transformation) {
        return transformation == null ? DONE : new Change(transformation);
    }

    static Wait waitFor(ClusterState state, ClusterNode other) {
        return new Wait(
                "%s, and only one node or group can join or leave at a time; if it does not come back, remove it with 'helenus node removenode %s'"
                        .formatted(OperationChecks.describe(state, other), other.hostId()));
    }

    static void requirePlaced(ClusterState state, boolean hasTables) {
        if (hasTables && !state.hasRowsPlaced() && state.nodes().size() > 1) {
            throw new InvalidTransformationException(
                    "The data of this cluster has not been copied to its replicas yet: run 'helenus node repair' on one of its nodes first");
        }
    }
}
