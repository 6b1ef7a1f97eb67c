package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.barrier.PeerTimeouts;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Fences a feed on all live nodes before a scan of its table; the package describes why. Any thread.
final class FenceRound {
    /// The wait for nodes beyond the quorums, and for the writes of a coordinator that has only just learned of the feed.
    static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final HorizonMessages messages;
    private final CoordinatorEnvironment environment;
    private final Quorums quorums;
    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private final List<SnapshotFence.Response> responses =
            new ArrayList<>(); // guarded by this, as the rest
    private int nodes;
    private int open;
    private boolean isLate;
    private boolean isOver;

    FenceRound(HorizonMessages messages, CoordinatorEnvironment environment, Quorums quorums) {
        this.messages = messages;
        this.environment = environment;
        this.quorums = quorums;
    }

    /// @return whether the quorums have responded; once every write before the horizon is on a quorum or can only fail
    CompletionStage<Boolean> begin(List<ReplicaNode> peers, UUID log, long horizon) {
        List<ReplicaNode> live = new ArrayList<>(peers);
        ReplicaNode self = environment.replicas().node(environment.hostId());
        if (self == null) { // it has left the cluster
            return CompletableFuture.completedStage(false);
        }
        live.add(self);
        synchronized (this) {
            nodes = live.size();
            live.removeIf(node -> !node.isSelf() && !node.isUp());
            open = live.size();
        }
        long timeoutNanos = environment.timeouts().current().write().toNanos();
        for (ReplicaNode node : live) {
            Callbacks.whenComplete(
                    messages.fence(node, log, horizon, timeoutNanos),
                    (response, _) -> responded(node, response));
        }
        environment
                .timer()
                .after(
                        GRACE_NANOS,
                        () -> {
                            synchronized (this) {
                                isLate = true;
                            }
                            endIfPossible();
                        });
        return result;
    }

    private void responded(ReplicaNode node, SnapshotFence.@Nullable Response response) {
        synchronized (this) {
            open--;
            if (response != null) {
                responses.add(response);
                boolean _ = quorums.count(node);
            }
        }
        endIfPossible();
    }

    private void endIfPossible() {
        boolean isMet;
        long waitNanos;
        synchronized (this) {
            isMet = quorums.areMet();
            if (isOver || (open > 0 && !(isLate && isMet))) {
                return;
            }
            isOver = true;
            waitNanos = isMet ? waitNanos() : 0;
        }
        if (waitNanos > 0) {
            environment.timer().after(waitNanos, () -> result.complete(true));
        } else {
            result.complete(isMet);
        }
    }

    /// How long a replica without the fence can still complete the quorum of a write that a fenced one has acknowledged.
    private long waitNanos() {
        int unfenced = nodes - responses.size();
        if (unfenced == 0) {
            return 0;
        }
        PeerTimeouts timeouts = environment.writeBarrier().peerTimeouts();
        long timeoutNanos =
                environment.replicas().all().stream()
                        .mapToLong(node -> timeouts.roundNanos(node.endpoint()))
                        .max()
                        .orElse(0);
        Set<Long> drained =
                responses.stream().map(SnapshotFence.Response::origin).collect(Collectors.toSet());
        long waitNanos = 0;
        for (SnapshotFence.Response response : responses) {
            // A single unfenced node fails its own slow write that lacks a change, when the scan
            // tells it of the feed.
            waitNanos =
                    Math.max(
                            waitNanos,
                            (unfenced == 1 ? GRACE_NANOS : timeoutNanos) - response.ageNanos());
            for (Map.Entry<Long, Long> write : response.writeAgesNanos().entrySet()) {
                if (!drained.contains(write.getKey())) {
                    waitNanos = Math.max(waitNanos, timeoutNanos - write.getValue());
                }
            }
        }
        return waitNanos;
    }
}
