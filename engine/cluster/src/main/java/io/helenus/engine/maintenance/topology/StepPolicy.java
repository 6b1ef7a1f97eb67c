package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.InSteps;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Decides whether an operation takes several steps, how large they are, and which sources they relieve first. Any thread.
///
/// @param steps the setting `handover_steps`; 0 to choose by the size of the data
/// @param disks the latest gossip about a node's disk
/// @param sizes see [SourceSizes#measure]
/// @param bytesPerSecond the limit of a receiver; 0 for none
/// @param requests measures the requests a second of the live nodes, by host id
public record StepPolicy(
        int steps,
        Function<Endpoint, @Nullable DiskUsage> disks,
        Function<ClusterState, CompletionStage<Map<UUID, Long>>> sizes,
        LongSupplier bytesPerSecond,
        Function<ClusterState, CompletionStage<Map<UUID, Double>>> requests) {
    public static final int STEPS_MAX = 32;

    static final StepPolicy SINGLE_STEP =
            new StepPolicy(
                    1,
                    _ -> null,
                    _ -> CompletableFuture.completedStage(Map.of()),
                    () -> 0,
                    _ -> CompletableFuture.completedStage(Map.of()));

    /// Streaming stands still between two steps, for three log entries and two write barriers.
    private static final double STEP_SECONDS_MIN = 4;

    private static final double FIRST_STEP_PART = 0.25;

    /// A shorter operation gains nothing from steps.
    private static final double OPERATION_SECONDS_MIN = 20;

    /// Until the first step has been measured. Too low a guess costs a few seconds, and too high a guess delays the relief.
    private static final long ASSUMED_BYTES_PER_SECOND = 500 << 20;

    /// Proposes a planner's change. If that starts an operation whose size matters, the sources are measured first.
    CompletionStage<Outcome> propose(ClusterMetadata cluster, ClusterPlanner planner) {
        if (steps > 0) {
            return cluster.propose(withSteps(planner, Map.of()));
        }
        AtomicReference<@Nullable ClusterState> unmeasured = new AtomicReference<>();
        ClusterPlanner unlessStarting =
                state -> {
                    ClusterTransformation change = planner.plan(state);
                    boolean starts =
                            change != null
                                    && state.hasUserTables()
                                    && InSteps.subject(state, change) != null;
                    unmeasured.set(starts ? state : null);
                    return starts ? null : change;
                };
        return cluster.propose(unlessStarting)
                .thenCompose(outcome -> {
                    ClusterState state = unmeasured.get();
                    return state == null || !(outcome instanceof Outcome.Unchanged)
                            ? CompletableFuture.completedStage(outcome)
                            : sizes.apply(state)
                                    .thenCompose(
                                            bytes -> cluster.propose(withSteps(planner, bytes)));
                });
    }

    /// Makes an operation that a planner starts take steps, if it is large enough.
    ///
    /// @param bytes that the sources have reported
    ClusterPlanner withSteps(ClusterPlanner planner, Map<UUID, Long> bytes) {
        return state -> {
            ClusterTransformation change = planner.plan(state);
            return change != null && takesSteps(state, change, bytes)
                    ? new InSteps(change)
                    : change;
        };
    }

    private boolean takesSteps(
            ClusterState state, ClusterTransformation change, Map<UUID, Long> bytes) {
        UUID hostId = InSteps.subject(state, change);
        if (hostId == null || steps == 1) {
            return false;
        }
        ClusterState started;
        try {
            started = state.preview(change);
        } catch (InvalidTransformationException _) {
            return false; // the proposal reports it
        }
        ClusterNode subject = Objects.requireNonNull(started.node(hostId));
        HandoverPlan plan = new HandoverPlan(started, subject);
        return !plan.needsSingleStep()
                && (steps > 1 || estimatedSeconds(plan, bytes) >= OPERATION_SECONDS_MIN);
    }

    /// How long the whole operation will stream. Without any size it is taken to be just long enough for steps, the first of which
    /// measures it.
    ///
    /// @param bytes that the sources have reported
    double estimatedSeconds(HandoverPlan plan, Map<UUID, Long> bytes) {
        long limit = bytesPerSecond.getAsLong();
        long rate = Math.min(ASSUMED_BYTES_PER_SECOND, limit > 0 ? limit : Long.MAX_VALUE);
        Map<Member, Long> known = new TreeMap<>();
        for (Member node : plan.owners()) {
            DiskUsage disk = disks.apply(node.endpoint());
            if (bytes.containsKey(node.hostId())) {
                known.put(node, bytes.get(node.hostId()));
            } else if (disk != null) { // it is down, or runs release 2.0
                known.put(node, disk.dataBytes());
            }
        }
        if (known.isEmpty()) {
            return OPERATION_SECONDS_MIN;
        }
        // Gossip may have forgotten a dead node, which had about as much as the others.
        long usual = Collections.max(known.values());
        return plan.bytesOfLargestReceiver(node -> (double) known.getOrDefault(node, usual)) / rate;
    }

    /// The part of an operation's work that one step should have.
    ///
    /// @param isFirst whether the step should be smaller, to bring relief and a measurement early
    double stepShare(double operationSeconds, boolean isFirst) {
        double least = (isFirst ? FIRST_STEP_PART : 1) / STEPS_MAX;
        return steps > 0 ? 1.0 / steps : Math.clamp(STEP_SECONDS_MIN / operationSeconds, least, 1);
    }

    /// How urgently each source needs relief: its disk usage plus its traffic, which counts the less, the fuller the fullest disk is.
    ToDoubleFunction<Member> loads(HandoverPlan plan, Map<UUID, Double> requestsByNode) {
        Map<Member, Double> loads = new TreeMap<>();
        for (Member node : plan.owners()) {
            DiskUsage disk = disks.apply(node.endpoint());
            loads.put(node, disk == null ? 0 : disk.usedShare());
        }
        double free = 1 - loads.values().stream().max(Double::compare).orElse(0.0);
        double busiest = requestsByNode.values().stream().max(Double::compare).orElse(0.0);
        if (busiest > 0) {
            loads.replaceAll((node, used) ->
                    used + free * requestsByNode.getOrDefault(node.hostId(), 0.0) / busiest);
        }
        return node -> loads.getOrDefault(node, 0.0);
    }
}
