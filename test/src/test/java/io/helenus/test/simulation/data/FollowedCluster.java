package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.metadata.EpochPoll;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.PlacementUpdater;
import io.helenus.gossip.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// How far a process has followed what its cluster has agreed on, who waits for more of it, and what it proposes.
final class FollowedCluster implements ClusterEpochs, ClusterMetadata {
    private static final long PATIENCE_NANOS = 5 * SECOND;

    private record Waiter(long epoch, Runnable then) {}

    private final NodeProcess process;
    private final DataCluster cluster;
    private final PlacementUpdater replicas;
    private final List<Waiter> waiters = new ArrayList<>();
    private @Nullable Messenger messages;

    FollowedCluster(NodeProcess process, DataCluster cluster, PlacementUpdater replicas) {
        this.process = process;
        this.cluster = cluster;
        this.replicas = replicas;
        replicas.changed(state());
    }

    void connect(Messenger messenger) {
        messages = messenger;
        messenger.register(Verb.METADATA_EPOCH, (from, asked) -> answer(messenger, from, asked));
    }

    private void answer(Messenger messenger, Endpoint from, Message asked) {
        Long epoch = EpochPoll.decode(asked.payload());
        if (epoch == null) {
            throw new IllegalStateException("an epoch has 8 bytes");
        }
        var _ =
                reached(epoch, asked.deadlineNanos() - process.nanoTime())
                        .thenAccept(_ -> messenger.respond(from, asked, EpochPoll.encode(epoch())));
    }

    // ---- for requests

    @Override
    public long epoch() {
        return state().epoch();
    }

    @Override
    public int featureLevel() {
        return state().featureLevel();
    }

    @Override
    public long oldestServed() {
        return replicas.oldestServed();
    }

    @Override
    public void whenAt(long epoch, Runnable then) {
        whenAt(epoch, PATIENCE_NANOS, then);
    }

    private void whenAt(long epoch, long patienceNanos, Runnable then) {
        Waiter waiter = new Waiter(epoch, then);
        waiters.add(waiter);
        process.later(epoch <= epoch() ? 0 : patienceNanos, () -> end(waiter));
    }

    private void end(Waiter waiter) {
        if (waiters.remove(waiter)) {
            process.later(0, waiter.then);
        }
    }

    /// The node has followed further.
    void changed() {
        replicas.changed(state());
        for (Waiter each : List.copyOf(waiters)) {
            if (each.epoch <= epoch()) {
                end(each);
            }
        }
    }

    // ---- for who changes the cluster

    @Override
    public UUID hostId() {
        return process.node.hostId();
    }

    @Override
    public ClusterState current() {
        return process.node.state();
    }

    @Override
    public @Nullable String halted() {
        return null;
    }

    @Override
    public void addListener(ClusterListener listener) {
        throw new UnsupportedOperationException("Nobody listens");
    }

    @Override
    public void removeListener(ClusterListener listener) {
        throw new UnsupportedOperationException("Nobody listens");
    }

    @Override
    public CompletionStage<Outcome> propose(ClusterPlanner planner) {
        CompletableFuture<Outcome> end = new CompletableFuture<>();
        process.later(cluster.latencyNanos(), () -> decide(planner, end));
        return end;
    }

    /// Sometimes who proposes does not hear what has become of it.
    private void decide(ClusterPlanner planner, CompletableFuture<Outcome> end) {
        boolean isHeard = !cluster.simulation.happens(0.05);
        boolean isDecided = isHeard || cluster.simulation.random.nextBoolean();
        Outcome outcome = new Outcome.Unknown("its answer is lost", List.of());
        if (isDecided) {
            Outcome decided = decide(planner);
            outcome = isHeard ? decided : outcome;
        }
        Outcome told = outcome;
        process.later(
                cluster.latencyNanos(),
                () -> {
                    boolean _ = end.complete(told);
                });
    }

    private Outcome decide(ClusterPlanner planner) {
        ClusterTransformation change;
        try {
            change = planner.plan(cluster.agreed.latest());
        } catch (InvalidTransformationException e) {
            return new Outcome.Refused(cluster.agreed.latest(), e);
        }
        if (change != null) {
            cluster.agreed.apply(change);
        }
        ClusterState latest = cluster.agreed.latest();
        process.node.follow(latest);
        return change == null
                ? new Outcome.Unchanged(latest)
                : new Outcome.Committed(latest.epoch(), latest);
    }

    @Override
    public CompletionStage<ClusterState> reached(long epoch, long timeoutNanos) {
        CompletableFuture<ClusterState> end = new CompletableFuture<>();
        whenAt(
                epoch,
                timeoutNanos,
                () -> {
                    boolean _ =
                            epoch <= epoch()
                                    ? end.complete(state())
                                    : end.completeExceptionally(new TimeoutException());
                });
        return end;
    }

    @Override
    public List<ClusterNode> membersDown() {
        return List.of();
    }

    @Override
    public CompletionStage<List<ClusterNode>> agreed(long epoch, long timeoutNanos) {
        List<ClusterNode> others = new ArrayList<>();
        for (ClusterNode node : state().nodes().values()) {
            if (!node.hostId().equals(hostId()) && process.sees(node.endpoint())) {
                others.add(node);
            }
        }
        if (messages == null || others.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        CompletableFuture<List<ClusterNode>> end = new CompletableFuture<>();
        new EpochPoll(
                        others,
                        silent -> {
                            boolean _ = end.complete(silent);
                        })
                .begin(messages, epoch, timeoutNanos, process.inOrder());
        return end;
    }
}
