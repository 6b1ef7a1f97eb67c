package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.InSteps;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Decides whether an operation takes several steps, how large they are, and which sources they relieve first. Any thread.
///
/// @param steps the setting `handover_steps`; 0 to choose by the size of the data
/// @param disks the latest gossip about a node's disk
/// @param bytesPerSecond the limit of a receiver; 0 for none
/// @param requests measures the requests a second of the live nodes, by host id
public record StepPolicy(
        int steps,
        Function<Endpoint, @Nullable DiskUsage> disks,
        LongSupplier bytesPerSecond,
        Function<ClusterState, CompletionStage<Map<UUID, Double>>> requests) {
    public static final int STEPS_MAX = 32;

    static final StepPolicy SINGLE_STEP =
            new StepPolicy(1, _ -> null, () -> 0, _ -> CompletableFuture.completedStage(Map.of()));

    /// Streaming stands still between two steps, for three log entries and two write barriers.
    private static final double STEP_SECONDS_MIN = 4;

    private static final double FIRST_STEP_PART = 0.25;

    /// A shorter operation gains nothing from steps.
    private static final double OPERATION_SECONDS_MIN = 20;

    /// Until the first step has been measured. Too low a guess costs a few seconds, and too high a guess delays the relief.
    private static final long ASSUMED_BYTES_PER_SECOND = 500 << 20;

    /// Makes an operation that a planner starts take steps, if it is large enough.
    ClusterPlanner withSteps(ClusterPlanner planner) {
        return state -> {
            ClusterTransformation change = planner.plan(state);
            return change != null && takesSteps(state, change) ? new InSteps(change) : change;
        };
    }

    private boolean takesSteps(ClusterState state, ClusterTransformation change) {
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
                && (steps > 1 || estimatedSeconds(plan) >= OPERATION_SECONDS_MIN);
    }

    /// How long the whole operation will stream.
    double estimatedSeconds(HandoverPlan plan) {
        long limit = bytesPerSecond.getAsLong();
        long rate = Math.min(ASSUMED_BYTES_PER_SECOND, limit > 0 ? limit : Long.MAX_VALUE);
        // Gossip may have forgotten a dead node, which had about as much as the others.
        double usual = plan.owners().stream().mapToDouble(this::dataBytes).max().orElse(0);
        return plan.bytesOfLargestReceiver(
                        node -> disks.apply(node.endpoint()) == null ? usual : dataBytes(node))
                / rate;
    }

    private double dataBytes(Member node) {
        DiskUsage disk = disks.apply(node.endpoint());
        return disk == null ? 0 : (double) disk.dataBytes();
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
