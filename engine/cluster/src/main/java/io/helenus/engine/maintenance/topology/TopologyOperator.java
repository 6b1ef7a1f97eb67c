package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.MoveChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.ReplicationChecks;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Ring;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks and starts the operator's commands to move tokens, decommission a group, assassinate a node and abort an operation. Any thread;
/// never blocks. Each stage completes with `Unchanged` on success, and each method throws an
/// [InvalidTransformationException] if the command is refused at once.
public final class TopologyOperator {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyOperator.class);

    private final ClusterMetadata cluster;
    private final Membership membership;
    private final Predicate<ClusterNode> isUp;

    public TopologyOperator(
            ClusterMetadata cluster, Membership membership, Predicate<ClusterNode> isUp) {
        this.cluster = cluster;
        this.membership = membership;
        this.isUp = isUp;
    }

    /// The host ids of the nodes to which a node's operation streams; empty once it has streamed.
    public static Set<UUID> receivers(ClusterState state, ClusterNode subject) {
        return state.isStreamingFor(subject)
                ? new StreamPlan(state, subject).gaining().keySet()
                : Set.of();
    }

    /// Moves this node to another token, or waits for the move to that token that is in progress.
    public CompletionStage<Outcome> move(long token) {
        ClusterState state = cluster.state();
        ClusterNode self = state.node(cluster.hostId());
        if (self == null) {
            throw new InvalidTransformationException("This node is not in the cluster");
        }
        if (!Long.valueOf(token).equals(MoveChange.targetOf(state, self.hostId()))) {
            OperationChecks.requireSingleToken(self);
            OperationChecks.requireNoOperation(state, "move a token");
            requireAllUp(state);
            ReplicationChecks.requireRaisedFactors(state);
        }
        return membership.move(token, state.epoch());
    }

    private void requireAllUp(ClusterState state) {
        for (ClusterNode node : state.nodes().values()) {
            if (state.automation().stopPermits().contains(node.hostId()) && isUp.test(node)) {
                throw new InvalidTransformationException(
                        "Node %s is restarting: wait until it has released its stop permit"
                                .formatted(node));
            }
            if (!isUp.test(node) && state.hasUserTables()) {
                throw new InvalidTransformationException(
                        "Node %s is down and may have to send or receive data: start, replace or remove it first"
                                .formatted(node));
            }
        }
    }

    /// Decommissions nodes as a group, or waits for their decommission that is in progress.
    ///
    /// @param isForced whether to skip the check of the other nodes' disk space
    public CompletionStage<Outcome> decommission(SortedSet<UUID> hostIds, boolean isForced) {
        return membership
                .checkSpace(hostIds, isForced)
                .thenCompose(refusal ->
                        refusal.map(CompletableFuture::completedStage)
                                .orElseGet(() -> leaveAsGroup(hostIds)))
                .thenApply(outcome -> withLastReplicas(outcome, hostIds));
    }

    /// The log does not record why a group was aborted.
    private static Outcome withLastReplicas(Outcome outcome, Set<UUID> leaving) {
        if (outcome instanceof Outcome.Refused(ClusterState state, RuntimeException why)) {
            ReplicationGroup group = ReplicationChecks.servedOnlyBy(state, leaving);
            if (group != null) {
                String text =
                        "%s; the nodes have the last replicas of %s"
                                .formatted(why.getMessage(), group);
                return new Outcome.Refused(state, new InvalidTransformationException(text));
            }
        }
        return outcome;
    }

    private CompletionStage<Outcome> leaveAsGroup(SortedSet<UUID> hostIds) {
        return runGroup(
                state -> {
                    boolean hasBegun =
                            state.group().stream()
                                    .filter(node -> node.state().shown() == NodeState.LEAVING)
                                    .map(ClusterNode::hostId)
                                    .toList()
                                    .containsAll(hostIds);
                    if (hasBegun) {
                        return null;
                    }
                    requireAllUp(state);
                    return new ClusterTransformation.StartGroupLeave(hostIds);
                },
                state -> hostIds.stream().allMatch(hostId -> state.node(hostId) == null));
    }

    /// Gives nodes other tokens, as a group.
    ///
    /// @param planned the ring for which they were chosen
    public CompletionStage<Outcome> shift(Ring planned, SortedMap<UUID, List<Long>> tokens) {
        return runGroup(
                state -> {
                    if (!state.ring().equals(planned)) {
                        throw new InvalidTransformationException(
                                "The ring has changed since it was measured: try again");
                    }
                    requireAllUp(state);
                    ReplicationChecks.requireRaisedFactors(state);
                    return new ClusterTransformation.StartShift(tokens);
                },
                state ->
                        state.nodes().values().stream()
                                .anyMatch(node -> node.tokens().equals(tokens.get(node.hostId()))));
    }

    private CompletionStage<Outcome> runGroup(
            ClusterPlanner start, Predicate<ClusterState> hasSucceeded) {
        return membership
                .proposeWithSteps(start)
                .thenCompose(outcome ->
                        switch (outcome) {
                            case Outcome.Committed(_, ClusterState begun) ->
                                    awaitGroup(begun, hasSucceeded);
                            case Outcome.Unchanged(ClusterState begun) ->
                                    awaitGroup(begun, hasSucceeded);
                            case Outcome.Refused _, Outcome.Unavailable _, Outcome.Unknown _ ->
                                    CompletableFuture.completedStage(outcome);
                        });
    }

    private CompletionStage<Outcome> awaitGroup(
            ClusterState begun, Predicate<ClusterState> hasSucceeded) {
        CompletableFuture<Outcome> end = new CompletableFuture<>();
        ClusterListener listener =
                (_, state) -> {
                    // An aborted decommission goes on as a bootstrap of the lost ranges.
                    boolean hasEnded =
                            state.group().stream()
                                    .allMatch(node -> node.state().shown() == NodeState.JOINING);
                    if (state.epoch() >= begun.epoch() && hasEnded) {
                        boolean _ =
                                end.complete(
                                        hasSucceeded.test(state)
                                                ? new Outcome.Unchanged(state)
                                                : new Outcome.Refused(
                                                        state,
                                                        new InvalidTransformationException(
                                                                "the operation was aborted")));
                    }
                };
        cluster.addListener(listener);
        listener.changed(null, cluster.state());
        return end.whenComplete((_, _) -> cluster.removeListener(listener));
    }

    /// Removes a dead node at once, without streaming.
    ///
    /// @param acceptsDataLoss whether the node may have the last live replica of some rows. Their new replicas serve them at once, so a
    ///     replica that is down does not count.
    public CompletionStage<Outcome> assassinate(ClusterNode node, boolean acceptsDataLoss) {
        if (isUp.test(node)) {
            throw new InvalidTransformationException(
                    "Endpoint still alive: %s. Stop it first, or decommission it".formatted(node));
        }
        return proposeUntilDone(
                        state -> {
                            if (!acceptsDataLoss) {
                                LastCopies.on(state, Set.of(node.hostId()), isUp)
                                        .requireNone(LastCopies.BY_OPTION);
                            }
                            return ClusterPlans.assassinate(node.hostId()).plan(state);
                        })
                .thenApply(outcome -> {
                    if (outcome instanceof Outcome.Unchanged) {
                        LOG.warn(
                                "Assassinated node {}: its token ranges are not re-replicated",
                                node);
                    }
                    return outcome;
                });
    }

    private CompletionStage<Outcome> proposeUntilDone(ClusterPlanner planner) {
        return cluster.propose(planner)
                .thenCompose(outcome ->
                        outcome instanceof Outcome.Committed
                                ? proposeUntilDone(planner)
                                : CompletableFuture.completedStage(outcome));
    }

    /// This node, if it has an operation of this kind that waits to begin. No other node knows of that operation.
    public Optional<ClusterNode> waitingSubject(OperationKind kind) {
        ClusterState state = cluster.state();
        return kind == OperationKind.DECOMMISSION && membership.waitingDecommission(state) != null
                ? Optional.ofNullable(state.node(cluster.hostId()))
                : Optional.empty();
    }

    private ClusterPlanner abortPlanner(UUID hostId, OperationKind kind) {
        ClusterPlanner begun = ClusterPlans.abort(hostId, kind, isUp);
        MembershipChange waiting = membership.waitingDecommission(cluster.state());
        if (waiting == null
                || kind != OperationKind.DECOMMISSION
                || !hostId.equals(waiting.hostId())) {
            return begun;
        }
        return state -> {
            waiting.withdraw();
            ClusterNode self = state.node(hostId);
            return self != null && self.state() == NodeState.NORMAL ? null : begun.plan(state);
        };
    }

    /// Stops or resumes the streaming of a node's operation, or of its group's.
    public CompletionStage<Outcome> pause(ClusterNode node, boolean isPaused) {
        ClusterPlanner planner =
                state -> {
                    Handover handover = state.handoverOf(node);
                    return isPaused == (handover != null && handover.isPaused())
                            ? null
                            : new ClusterTransformation.PauseHandover(node.hostId(), isPaused);
                };
        return cluster.propose(planner)
                .thenApply(outcome ->
                        outcome instanceof Outcome.Committed(_, ClusterState after)
                                ? new Outcome.Unchanged(after)
                                : outcome);
    }

    /// Aborts an operation that is still streaming, whose node need not be up, or this node's waiting decommission.
    public CompletionStage<Outcome> abort(ClusterNode node, OperationKind kind) {
        return cluster.propose(abortPlanner(node.hostId(), kind))
                .thenApply(outcome -> {
                    if (outcome instanceof Outcome.Committed(_, ClusterState after)) {
                        LOG.info("Aborted the {} of node {}", kind, node);
                        return new Outcome.Unchanged(after);
                    }
                    return outcome;
                });
    }
}
