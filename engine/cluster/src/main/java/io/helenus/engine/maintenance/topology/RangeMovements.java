package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.Stall;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.sync.AntiEntropyRepair;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Starts streaming on the nodes that gain token ranges in a topology change, and polls them until they finish. Also
/// serves those requests on this node. Any thread.
public final class RangeMovements {
    private static final Logger LOG = LoggerFactory.getLogger(RangeMovements.class);
    private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long STEP_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Transfers transfers;
    private final AutomaticCleanup cleanup;
    private final ClusterMetadata cluster;
    private final Timer timer;
    private final AntiEntropyRepair repair;
    private final ReplicationStreams replicationStreams;
    private final Messenger messenger;
    private @Nullable Incoming incoming; // guarded by this
    private volatile Preparation preparation = (_, _) -> {};

    /// A step between a replication change and the streaming of its group. Blocks.
    @FunctionalInterface
    public interface Preparation {
        void prepare(ClusterState state, ReplicationGroup group) throws IOException;
    }

    /// How a round of streaming has ended.
    public enum Result {
        /// Every receiver has its ranges durably.
        STREAMED,
        /// The ranges, sources or receivers changed first, so a receiver may lack rows.
        LAYOUT_CHANGED
    }

    /// What this node streams for the operation of one node.
    private final class Incoming {
        final ClusterNode subject;
        final RangeStreamer streamer;

        /// Whether the subject itself has polled last: then it is up, whatever gossip says, and has its rows.
        volatile boolean isSubjectUp;

        Incoming(long epoch, ClusterState state, ClusterNode subject) {
            this.subject = subject;
            streamer =
                    new RangeStreamer(
                            transfers,
                            cleanup,
                            operation(state, subject),
                            epoch,
                            state,
                            health ->
                                    new StreamPlan(state, subject)
                                            .of(
                                                    cluster.hostId(),
                                                    isSubjectUp
                                                            ? health.assumingUp(subject.hostId())
                                                            : health));
        }
    }

    RangeMovements(Transfers transfers, AutomaticCleanup cleanup) {
        this.cleanup = cleanup;
        this.transfers = transfers;
        cluster = transfers.environment().cluster();
        timer = transfers.environment().timer();
        repair = new AntiEntropyRepair(cluster, transfers.sync(), transfers.throttle());
        replicationStreams = new ReplicationStreams(transfers, cleanup);
        messenger = transfers.messenger();
        messenger.register(Verb.FETCH_ROWS, this::answer);
    }

    /// Whether this node is about to delete its rows in pending ranges of a table, before it streams them.
    public boolean dropsStaleRows(UUID table) {
        ClusterState state = cluster.state();
        ReplicationGroup group = state.schema().groupOf(table);
        return group != null && !cleanup.regained(state, group.id()).isEmpty();
    }

    /// The disk space that automatic cleanup has freed since the node started.
    public long freedBytes() {
        return cleanup.freedBytes();
    }

    public void prepareRelocationsWith(Preparation step) {
        preparation = step;
    }

    /// Makes replicas equal.
    public AntiEntropyRepair repair() {
        return repair;
    }

    /// Fetches ranges outside a topology change, and reports the progress of all streaming.
    public Transfers fetcher() {
        return transfers;
    }

    /// To be called after each change of the cluster state: stops streaming for a change that has ended or was aborted.
    public void clusterChanged() {
        replicationStreams.clusterChanged();
        synchronized (this) {
            if (incoming != null && !cluster.state().streamsAs(incoming.streamer.state())) {
                incoming.streamer.stop();
                incoming = null;
            }
        }
    }

    private static String operation(ClusterState state, ClusterNode subject) {
        String name =
                switch (state.operations().of(subject.hostId())) {
                    case NodeOperation.Replacement _ -> "Replacement by";
                    case NodeOperation.Removal _ -> "Removal of";
                    case NodeOperation.Move _ -> "Move of";
                    case NodeOperation.InGroup _ ->
                            "Group %s with".formatted(OperationKind.of(state, subject));
                    case null ->
                            subject.state() == NodeState.JOINING
                                    ? "Bootstrap of"
                                    : "Decommission of";
                };
        return name + " " + subject.endpoint().address().getHostAddress();
    }

    private void answer(Endpoint from, Message message) {
        ByteBuffer payload = message.payload();
        if (payload.remaining() != 3 * Long.BYTES) {
            messenger.fail(
                    from,
                    message,
                    StreamPoll.BAD_REQUEST,
                    "a FETCH_ROWS request must have 24 bytes");
            return;
        }
        UUID subject = new UUID(payload.getLong(), payload.getLong());
        long epoch = payload.getLong();
        StreamPoll.respondAt(epoch, transfers, from, message, () -> fetch(subject, epoch, from));
    }

    /// Reports this node's progress, and starts streaming if that has not begun.
    ///
    /// @param driver the node that drives the change
    private synchronized StreamProgress fetch(UUID subject, long epoch, Endpoint driver) {
        Incoming current = incoming;
        if (current == null
                || current.streamer.epoch() < epoch
                || !current.subject.hostId().equals(subject)) {
            ClusterState state = cluster.state();
            ClusterNode node = state.node(subject);
            if (node == null) {
                return new StreamProgress(false, 0, 0, 0, "The cluster has no node " + subject);
            }
            Handover.Step step = state.streamingStep();
            boolean hasStep =
                    state.handoverOf(node) == null || (step != null && step.startEpoch() <= epoch);
            if (!state.isStreamingFor(node) || !hasStep) {
                return new StreamProgress(false, 0, 0, 0, ""); // a late request
            }
            if (current != null) {
                current.streamer.stop();
            }
            current = new Incoming(epoch, state, node);
            incoming = current;
        }
        current.isSubjectUp = driver.equals(current.subject.endpoint());
        return current.streamer.poll();
    }

    synchronized @Nullable Stall stall() {
        return incoming == null ? null : incoming.streamer.stall();
    }

    /// Has every node fetch what it needs before a node that joins or leaves has come or gone. All of them follow the
    /// state already, and no write is under way that does not.
    ///
    /// @return fails if streaming for a leaving node is blocked. A bootstrap keeps trying instead: writes to its ranges need it up.
    public CompletionStage<Result> move(ClusterState state, ClusterNode subject) {
        SortedMap<UUID, Member> gaining = new StreamPlan(state, subject).gaining();
        LOG.atLevel(state.isPartlyHandedOver(subject) ? Level.DEBUG : Level.INFO)
                .log(
                        "Node {} is {}: streaming to {}",
                        subject,
                        subject.state(),
                        gaining.isEmpty() ? "no nodes" : gaining.values());
        AtomicReference<Result> result = new AtomicReference<>(Result.STREAMED);
        return StreamPoll.pollAll(
                        gaining.values(), member -> new Poll(state, subject, member, result))
                .thenApply(_ -> Objects.requireNonNull(result.get()));
    }

    /// Streams a group whose replication has changed, and blocks until its new replicas have it durably.
    void relocate(ClusterState state, ReplicationGroup group) throws IOException {
        preparation.prepare(state, group);
        replicationStreams.stream(state, group);
    }

    /// Whether the streaming of a group, which this node drives, has met an obstacle.
    boolean isRelocationDelayed(String group) {
        return replicationStreams.isDelayed(group);
    }

    /// Why streaming fails for a replication change that this node drives; null if it does not.
    public @Nullable String relocationError() {
        return replicationStreams.error();
    }

    private final class Poll extends StreamPoll {
        private final ClusterState state;
        private final ClusterNode subject;
        private final AtomicReference<Result> result; // shared by the polls of one round

        Poll(
                ClusterState state,
                ClusterNode subject,
                Member member,
                AtomicReference<Result> result) {
            super(member, timer);
            this.result = result;
            this.state = state;
            this.subject = subject;
        }

        @Override
        void poll() {
            if (!cluster.state().streamsAs(state)) {
                result.set(Result.LAYOUT_CHANGED);
                boolean _ = end.complete(null);
            } else if (member.hostId().equals(cluster.hostId())) {
                hear(fetch(subject.hostId(), state.epoch(), member.endpoint()));
            } else {
                ByteBuffer request = ByteBuffer.allocate(3 * Long.BYTES);
                request.putLong(subject.hostId().getMostSignificantBits());
                request.putLong(subject.hostId().getLeastSignificantBits());
                request.putLong(state.epoch()).flip();
                messenger.request(member.endpoint(), Verb.FETCH_ROWS, request, REQUEST_NANOS, this);
            }
        }

        /// Streaming stands still from the end of a step until a poll finds that.
        @Override
        long pauseNanosMax() {
            return state.streamingStep() == null ? Long.MAX_VALUE : STEP_POLL_NANOS;
        }

        @Override
        void blocked(String why) {
            if (subject.state() == NodeState.JOINING) {
                timer.after(BLOCKED_NANOS, this::poll);
                return;
            }
            String text =
                    "%s cannot take over the ranges of %s. %s. Repeat the command once this is fixed"
                            .formatted(member, subject, why);
            LOG.error("{}", text);
            fail(text);
        }
    }
}
