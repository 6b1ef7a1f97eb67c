package io.helenus.engine.maintenance.topology;

import static io.helenus.engine.maintenance.topology.TopologyChangeDriver.await;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.EndStep;
import io.helenus.engine.cluster.ClusterTransformation.OpenStep;
import io.helenus.engine.cluster.ClusterTransformation.SwitchStep;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.Handover.Step;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.StreamedLayout;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.topology.RangeMovements.Result;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the steps of one node's or group's ring change, until the last step has streamed. Each decision follows from the cluster
/// state, and each proposal checks that state again, so a driver may crash anywhere and two may run at once. Blocks; one thread.
final class HandoverDriver {
    private static final Logger LOG = LoggerFactory.getLogger(HandoverDriver.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SURVEY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double NANOS_PER_SECOND = 1e9;

    private final ClusterMetadata cluster;
    private final TopologyChangeDriver barriers;
    private final StepPolicy policy;
    private final BiFunction<ClusterState, ClusterNode, CompletionStage<Result>> streaming;
    private final WaitLog waits;
    private @Nullable ToDoubleFunction<Member> loads;

    /// How long the whole operation streams at the rate of the latest step; 0 before the first.
    private double measuredSeconds;

    /// The step that this driver has opened, until it begins to stream.
    private @Nullable Step unstarted;

    /// @param streaming see [RangeMovements#move]
    HandoverDriver(
            ClusterMetadata cluster,
            TopologyChangeDriver barriers,
            StepPolicy policy,
            BiFunction<ClusterState, ClusterNode, CompletionStage<Result>> streaming) {
        this.cluster = cluster;
        this.barriers = barriers;
        this.policy = policy;
        this.streaming = streaming;
        waits = barriers.newWaitLog();
    }

    /// Does the next piece of work for the operation of a node, which must be streaming and go first in that state.
    ///
    /// @return whether the last step has streamed for that state
    boolean advance(ClusterState state, ClusterNode subject) throws IOException {
        Handover handover = state.handoverOf(subject);
        ClusterNode overtaken = overtaken(state, subject);
        if (overtaken != null) {
            endFirstStep(state, overtaken);
            return false;
        }
        if (handover == null) {
            barriers.drainWrites(state);
            return await(streaming.apply(state, subject)) == Result.STREAMED;
        }
        Step step = handover.current();
        if (step != null && !handover.isPaused()) {
            return stream(state, subject, handover, step);
        }
        if (handover.isSettling()) {
            endFirstStep(state, subject);
        } else {
            open(state, subject, new HandoverPlan(state, subject));
        }
        return false;
    }

    /// A node whose operation has to yield, and still has pending replicas for a step; null if there is none.
    private static @Nullable ClusterNode overtaken(ClusterState state, ClusterNode subject) {
        boolean isInGroup = state.operations().isInGroup(subject.hostId());
        for (ClusterNode node : state.nodes().values()) {
            Handover handover = state.handoverOf(node);
            boolean isOwn =
                    node.hostId().equals(subject.hostId())
                            || (isInGroup && state.operations().isInGroup(node.hostId()));
            if (!isOwn && handover != null && !handover.steps().isEmpty()) {
                return node;
            }
        }
        return null;
    }

    private boolean stream(ClusterState state, ClusterNode subject, Handover handover, Step step)
            throws IOException {
        if (handover
                .isSettling()) { // a driver of release 2.0 opens a step before the last has ended
            endFirstStep(state, subject);
            return false;
        }
        barriers.drainWrites(state);
        HandoverPlan plan = new HandoverPlan(state, subject);
        StreamedLayout layout = StreamedLayout.of(state);
        // A repeated round finds rows that have arrived already, so it would overstate the rate.
        boolean isFirstRound = step.equals(unstarted);
        unstarted = null;
        long startNanos = barriers.nanoTime();
        Result result = await(streaming.apply(state, subject));
        if (result != Result.STREAMED || !layout.isStillOf(cluster.state())) {
            return false;
        }
        double share = plan.shareOf(step.ranges());
        if (share > 0 && isFirstRound) {
            measuredSeconds = (barriers.nanoTime() - startNanos) / NANOS_PER_SECOND / share;
        }
        if (handover.isLast(step)) {
            Handover now = cluster.state().handoverOf(subject);
            return now != null && !now.isSettling();
        }
        switchReads(state, subject, layout, plan.handedOver() + share);
        return false;
    }

    private double seconds(ClusterState state, HandoverPlan plan) throws IOException {
        return measuredSeconds > 0
                ? measuredSeconds
                : policy.estimatedSeconds(plan, await(policy.sizes().apply(state)));
    }

    private void open(ClusterState state, ClusterNode subject, HandoverPlan plan)
            throws IOException {
        Handover handover = Objects.requireNonNull(state.handoverOf(subject));
        if (handover.remaining().isEmpty() || handover.hasNextStep()) {
            return; // another driver was faster
        }
        // An operation that takes a single step opens it again after it was paused and overtaken.
        RangeSet ranges =
                plan.needsSingleStep()
                        ? handover.remaining()
                        : StepSelection.next(
                                plan,
                                handover.remaining(),
                                policy.stepShare(
                                        seconds(state, plan),
                                        handover.remaining().equals(RangeSet.ALL)),
                                loads(state, plan));
        ClusterState opened =
                propose(
                        new OpenStep(subject.hostId(), ranges),
                        now -> now.streamsAs(state) && handover.equals(now.handoverOf(subject)));
        if (opened != null) {
            unstarted = Objects.requireNonNull(opened.handoverOf(subject)).steps().getLast();
        }
    }

    private ToDoubleFunction<Member> loads(ClusterState state, HandoverPlan plan)
            throws IOException {
        ToDoubleFunction<Member> known = loads;
        if (known == null) { // the order only affects which source is relieved first
            CompletableFuture<Map<UUID, Double>> requests =
                    policy.requests()
                            .apply(state)
                            .exceptionally(_ -> Map.of())
                            .toCompletableFuture();
            barriers.awaitUntil(requests, barriers.nanoTime() + SURVEY_NANOS);
            known = policy.loads(plan, requests.getNow(Map.of()));
            loads = known;
        }
        return known;
    }

    /// The old replicas delete their copies after the switch, so a receiver that has died since it streamed delays it.
    private void switchReads(
            ClusterState state, ClusterNode subject, StreamedLayout layout, double handedOver)
            throws IOException {
        for (UUID receiver : TopologyOperator.receivers(state, subject)) {
            ClusterNode node = Objects.requireNonNull(state.node(receiver));
            if (!barriers.isUp(node)) {
                waits.waiting(
                        "The %s of node %s cannot switch its next token ranges: their new replica %s is down. Start or remove that node"
                                .formatted(OperationKind.of(state, subject), subject, node),
                        state);
                barriers.sleepUntil(barriers.nanoTime() + RETRY_NANOS);
                return;
            }
        }
        Predicate<ClusterState> isDue =
                now ->
                        layout.isStillOf(now)
                                && !Objects.requireNonNull(now.handoverOf(subject)).isSettling();
        if (propose(new SwitchStep(subject.hostId()), isDue) != null) {
            LOG.info(
                    "The {} of node {} has handed over {} % of its token ranges",
                    OperationKind.of(state, subject), subject, Math.round(100 * handedOver));
        }
    }

    /// Cancels a step that has not switched. One that has ends when no node reads from its old replicas any more.
    private void endFirstStep(ClusterState state, ClusterNode node) throws IOException {
        Step step = Objects.requireNonNull(state.handoverOf(node)).steps().getFirst();
        if (step.hasSwitched()) {
            barriers.settle(state);
        }
        Predicate<ClusterState> isDue =
                now -> {
                    ClusterNode same = now.node(node.hostId());
                    Handover handover =
                            same != null && now.isStreamingFor(same) ? now.handoverOf(same) : null;
                    return handover != null && handover.steps().indexOf(step) == 0;
                };
        var _ = propose(new EndStep(node.hostId()), isDue);
    }

    /// Without a majority the caller tries again, because an operation cannot stay half done.
    ///
    /// @return the state after the entry; null if there is none
    private @Nullable ClusterState propose(
            ClusterTransformation change, Predicate<ClusterState> isDue) throws IOException {
        Outcome outcome = await(cluster.propose(state -> isDue.test(state) ? change : null));
        switch (outcome) {
            case Outcome.Committed(_, ClusterState after) -> {
                barriers.awaitApplied(after);
                return after;
            }
            case Outcome.Unchanged(ClusterState latest) -> barriers.awaitApplied(latest);
            case Outcome.Refused _, Outcome.Unavailable _, Outcome.Unknown _ -> {
                if (!barriers.shouldRetry(outcome)) {
                    throw new IOException(
                            outcome.told("The handover of token ranges cannot proceed"));
                }
                barriers.sleepUntil(barriers.nanoTime() + RETRY_NANOS);
            }
        }
        return null;
    }
}
