package io.helenus.engine.replication.request;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.messaging.ForwardedRequest;
import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.RequestKind;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.replication.replica.HintSink;
import io.helenus.engine.replication.replica.LocalQueryTask;
import io.helenus.engine.replication.replica.ReplicaAdmission;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReadCondition;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.StoreHintRequest;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Sends read and write requests to remote replicas and to the local one. Any thread.
public final class ReplicaClient {
    private static final int MICROS = 1_000_000;
    private static final int MICROS_PER_MILLI = 1_000;

    /// An estimate of the heap that one range of a read takes.
    private static final long RANGE_BYTES = 160;

    /// A forwarder is slow after this fraction of the timeout. It has to exceed the round trip between data centres.
    private static final int FORWARDING_DIVISOR = 4;

    /// A leader is probed when it has not responded after this time.
    private static final long PROBE_NANOS = 20_000_000;

    private final ReplicaReader ranges;
    private final ReplicaWriter writes;
    private final ReplicaAdmission admission;
    private final SlowReplicas slow;
    private final ClusterEpochs epochs;
    private final HintSink missed;
    private final Messenger messenger;
    private final NodeTimeouts timeouts;
    private final ClientErrors failures;
    private final WallClock wallMicros;
    private final SpeculativeRetryTimer lateAnswers;
    private final RandomGenerator random;
    private final LogLimiter logged;
    private final HashSender hashes;
    private final LongAdder readRepairs = new LongAdder();

    public ReplicaClient(
            ReplicaReader ranges,
            ReplicaWriter writes,
            ReplicaAdmission admission,
            SlowReplicas slow,
            ClusterEpochs epochs,
            HintSink missed,
            NodeTimeouts timeouts,
            ClientErrors failures,
            WallClock wallMicros,
            SpeculativeRetryTimer lateAnswers,
            RandomGenerator random,
            Messenger messenger) {
        this.ranges = ranges;
        this.writes = writes;
        this.admission = admission;
        this.slow = slow;
        this.epochs = epochs;
        this.missed = missed;
        this.timeouts = timeouts;
        this.failures = failures;
        this.wallMicros = wallMicros;
        this.lateAnswers = lateAnswers;
        this.random = random;
        logged = new LogLimiter(lateAnswers::nanoTime);
        this.messenger = messenger;
        hashes = new HashSender(messenger, random.nextLong());
    }

    public HashSender hashes() {
        return hashes;
    }

    /// Counts the read repairs that this node has coordinated.
    public LongAdder readRepairs() {
        return readRepairs;
    }

    /// Whether other nodes have still to answer something.
    public boolean areWaiting() {
        return messenger.pendingCount() > 0;
    }

    private void request(
            Endpoint to,
            Verb verb,
            ByteBuffer payload,
            long timeoutNanos,
            ResponseHandler handler) {
        request(to, verb, MessagingVersion.OLDEST, payload, timeoutNanos, handler);
    }

    private void request(
            Endpoint to,
            Verb verb,
            int version,
            ByteBuffer payload,
            long timeoutNanos,
            ResponseHandler handler) {
        Trace trace = Trace.current();
        if (trace == null) {
            messenger.request(to, verb, version, payload, timeoutNanos, handler);
            return;
        }
        trace.add("Sending %s to /%s".formatted(verb, to));
        messenger.request(
                to,
                Verb.TRACED,
                version,
                TracedRequest.question(verb, payload),
                timeoutNanos,
                new TracedRequest(trace, verb, trace.elapsedNanos(), handler));
    }

    public ClientErrors failures() {
        return failures;
    }

    /// Whether it is time to log again what every request may meet.
    public boolean mayLog(String subject) {
        return logged.permits(subject);
    }

    public long nowSeconds() {
        return wallMicros.getAsLong() / MICROS;
    }

    public long nowMillis() {
        return wallMicros.getAsLong() / MICROS_PER_MILLI;
    }

    public SpeculativeRetryTimer lateAnswers() {
        return lateAnswers;
    }

    /// See [NodeTimeouts#current].
    public RequestTimeouts timeouts() {
        return timeouts.current();
    }

    public ReplicaAdmission admission() {
        return admission;
    }

    public SlowReplicas slowReplicas() {
        return slow;
    }

    /// The metadata epoch of this node.
    public long epoch() {
        return epochs.epoch();
    }

    /// The epoch that this node's requests carry, which may be the one that it is applying.
    public long messageEpoch() {
        return messenger.epoch();
    }

    /// Whether this node, as a replica, must not acknowledge a write whose replicas were chosen up to an epoch. It has begun to
    /// stream to a replica that the write bypasses.
    public boolean isOutdated(long chosenEpoch) {
        return chosenEpoch != Long.MAX_VALUE && chosenEpoch < epochs.oldestAcknowledged();
    }

    /// Reads from the local replica, with the same timeout as from another one.
    public void readLocally(ReadRequest read, ReplicaReader.Requester requester) {
        readLocally(read, admission.nanoTime() + timeoutNanos(read), requester);
    }

    /// @param requester gets a timeout as a [io.helenus.engine.replication.replica.protocol.RequestDroppedException]
    public void readLocally(
            ReadRequest read, long deadlineNanos, ReplicaReader.Requester requester) {
        admission.read(
                new LocalQueryTask(
                        admission,
                        deadlineNanos,
                        RANGE_BYTES * read.ranges().size(),
                        task -> ranges.read(read, task),
                        requester));
    }

    /// How long replicas may take to answer.
    public long timeoutNanos(ReadRequest read) {
        boolean isScan = read.ranges().getFirst().isScan();
        return (isScan ? timeouts().range() : timeouts().read()).toNanos();
    }

    /// Sends a read to another node. Release 2.0 expects no condition in a payload of the oldest version.
    public void read(
            ReplicaNode from,
            ReadRequest read,
            ReadCondition condition,
            long timeoutNanos,
            ResponseHandler handler) {
        request(
                from.endpoint(),
                Verb.READ,
                MessagingVersion.V11,
                read.encode(condition),
                timeoutNanos,
                handler);
    }

    /// Requests changes of a feed.
    public void readChanges(
            ReplicaNode from, ByteBuffer payload, long timeoutNanos, ResponseHandler handler) {
        request(from.endpoint(), Verb.READ_CHANGES, payload, timeoutNanos, handler);
    }

    /// Asks for the digest of what would be read.
    public void digest(ReplicaNode from, ByteBuffer payload, ResponseHandler handler) {
        long nanos = timeouts().range().toNanos();
        messenger.request(from.endpoint(), Verb.READ_DIGEST, payload, nanos, handler);
    }

    /// How many bytes of rows replicas may answer at a time that others may lack, and are told at a time: so much that all of
    /// it is one record of a commit log like that of this node, with whatever a record needs besides.
    public int repairBytesMax() {
        return writes.recordBytesMax() / 4;
    }

    public ReplicaWriter localWrites() {
        return writes;
    }

    /// Sends a write that is not part of a round, and counts it as in flight until its handler has run.
    ///
    /// @param chosenEpoch the [#messageEpoch] from before its replica was chosen
    public void writeAlone(
            ReplicaNode to,
            ByteBuffer payload,
            long chosenEpoch,
            long timeoutNanos,
            ResponseHandler handler) {
        WritesInFlight.Ticket ticket = admission.writesInFlight().begin();
        ResponseHandler counted = new CountedWrite(ticket, chosenEpoch, handler);
        request(to.endpoint(), Verb.WRITE, payload, timeoutNanos, counted);
    }

    private record CountedWrite(
            WritesInFlight.Ticket ticket, long epochMax, ResponseHandler handler)
            implements ResponseHandler {
        @Override
        public void onResponse(Endpoint from, Message response) {
            handler.onResponse(from, response);
            ticket.end();
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            handler.onFailure(from, failure);
            ticket.end();
        }
    }

    /// Sends a write whose origin decides its priority on the replica.
    public void write(
            ReplicaNode to,
            ByteBuffer payload,
            WriteOrigin origin,
            long timeoutNanos,
            ResponseHandler handler) {
        if (origin == WriteOrigin.CLIENT) {
            request(
                    to.endpoint(),
                    Verb.WRITE,
                    payload,
                    timeoutNanos,
                    sampled(to, payload, handler));
        } else {
            ByteBuffer marked = WritePayload.withOrigin(payload, origin.code());
            request(to.endpoint(), Verb.WRITE, marked, timeoutNanos, handler);
        }
    }

    private ResponseHandler sampled(ReplicaNode to, ByteBuffer write, ResponseHandler handler) {
        Durability durability = WritePayload.durability(write);
        return durability == Durability.LOGGED // its response may be delayed on purpose
                ? handler
                : slow.sampled(to, RequestKind.ofWrite(durability == Durability.DURABLE), handler);
    }

    /// Sends a write to the replicas of a remote data centre through one of them, the forwarder. The others get it
    /// directly if the forwarder fails, or if they have not responded after a quarter of the timeout.
    ///
    /// @param to is put in another order
    public void write(
            List<ReplicaNode> to,
            ByteBuffer payload,
            WriteOrigin origin,
            long timeoutNanos,
            ResponseHandler handler) {
        if (to.size() == 1) {
            write(to.getFirst(), payload, origin, timeoutNanos, handler);
            return;
        }
        long now = lateAnswers.nanoTime();
        Collections.swap(to, 0, chooseForwarder(to, now));
        List<Endpoint> endpoints = new ArrayList<>(to.size());
        for (int i = 0; i < to.size(); i++) {
            endpoints.add(to.get(i).endpoint());
        }
        // The other replicas are not sampled, because they would be blamed for the forwarder.
        ForwardedRequest request =
                origin == WriteOrigin.CLIENT
                        ? forward(
                                endpoints,
                                payload,
                                timeoutNanos,
                                sampled(to.getFirst(), payload, handler))
                        : messenger.requestByWayOfFirst(
                                endpoints,
                                Verb.WRITE,
                                WritePayload.withOrigin(payload, origin.code()),
                                timeoutNanos,
                                handler);
        SpeculativeRetryTimer.Retryable bypass = request::sendDirectly;
        request.whenEnded(lateAnswers.watch(bypass, now, timeoutNanos / FORWARDING_DIVISOR)::end);
    }

    /// The index of a random replica, if possible of one that is not avoided.
    private int chooseForwarder(List<ReplicaNode> replicas, long nowNanos) {
        int drawn = random.nextInt(replicas.size());
        for (int i = 0; i < replicas.size(); i++) {
            int index = (drawn + i) % replicas.size();
            if (!slow.isAvoided(replicas.get(index), nowNanos)) {
                return index;
            }
        }
        return drawn;
    }

    private ForwardedRequest forward(
            List<Endpoint> to, ByteBuffer payload, long timeoutNanos, ResponseHandler handler) {
        Trace trace = Trace.current();
        if (trace == null) {
            return messenger.requestByWayOfFirst(to, Verb.WRITE, payload, timeoutNanos, handler);
        }
        trace.add(
                "Sending WRITE to /%s through a forwarding replica in its data centre"
                        .formatted(to));
        return messenger.requestByWayOfFirst(
                to,
                Verb.TRACED,
                TracedRequest.question(Verb.WRITE, payload),
                timeoutNanos,
                new TracedRequest(trace, Verb.WRITE, trace.elapsedNanos(), handler));
    }

    /// Has a replica add to counters.
    public void add(ReplicaNode leader, ByteWriter payload, ResponseHandler handler) {
        request(
                leader.endpoint(),
                Verb.COUNTER,
                ByteBuffer.wrap(payload.array(), 0, payload.length()),
                timeouts().counterWrite().toNanos(),
                probedIfLate(leader, handler));
    }

    /// A leader's latency includes that of the other replicas, so pings decide whether it is to blame.
    private ResponseHandler probedIfLate(ReplicaNode leader, ResponseHandler handler) {
        SpeculativeRetryTimer.Watch watch =
                lateAnswers.watch(() -> slow.probe(leader), lateAnswers.nanoTime(), PROBE_NANOS);
        return new ResponseHandler() {
            @Override
            public void onResponse(Endpoint from, Message response) {
                watch.end();
                handler.onResponse(from, response);
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                watch.end();
                handler.onFailure(from, failure);
            }
        };
    }

    /// Has a replica assign the dot of a write to a table with siblings.
    public void leadSibling(ReplicaNode leader, ByteWriter payload, ResponseHandler handler) {
        request(
                leader.endpoint(),
                Verb.SIBLING_LEAD,
                ByteBuffer.wrap(payload.array(), 0, payload.length()),
                timeouts().write().toNanos(),
                probedIfLate(leader, handler));
    }

    /// Asks for a promise or a vote.
    ///
    /// @param payload see [io.helenus.engine.replication.paxos.PaxosMessage]
    public void askOfBallot(
            ReplicaNode node, ByteBuffer payload, long timeoutNanos, ResponseHandler handler) {
        ResponseHandler sampled = slow.sampled(node, RequestKind.PAXOS, handler);
        request(node.endpoint(), Verb.PAXOS, payload, timeoutNanos, sampled);
    }

    /// @param payload see [io.helenus.engine.replication.paxos.EarlyCommit]
    public void commitEarly(
            ReplicaNode node, ByteBuffer payload, long timeoutNanos, ResponseHandler handler) {
        long nanos = Math.min(timeoutNanos, timeouts().write().toNanos());
        ResponseHandler sampled = slow.sampled(node, RequestKind.SYNCED_WRITE, handler);
        request(node.endpoint(), Verb.EARLY_COMMIT, payload, nanos, sampled);
    }

    /// Has a node keep a logged batch, or forget it.
    ///
    /// @param message see [io.helenus.engine.replication.batchlog.BatchlogEntry]
    public void log(ReplicaNode keeper, ByteBuffer message, ResponseHandler handler) {
        long nanos = timeouts().write().toNanos();
        ResponseHandler sampled = slow.sampled(keeper, RequestKind.WRITE, handler);
        request(keeper.endpoint(), Verb.BATCH_LOG, message, nanos, sampled);
    }

    /// Has a node keep a write for a replica that is down.
    ///
    /// @param keeper perhaps this node
    /// @param begunMillis when the write began
    public void keepAt(
            ReplicaNode keeper,
            ReplicaNode replica,
            byte[] payload,
            long begunMillis,
            int graceSeconds,
            long timeoutNanos,
            ResponseHandler handler) {
        byte[] question =
                StoreHintRequest.encode(
                        replica.member().hostId(), begunMillis, graceSeconds, payload);
        request(keeper.endpoint(), Verb.KEEP, ByteBuffer.wrap(question), timeoutNanos, handler);
    }

    public void truncate(ReplicaNode on, ByteBuffer table, ResponseHandler handler) {
        long nanos = timeouts().truncate().toNanos();
        request(on.endpoint(), Verb.TRUNCATE, table, nanos, handler);
    }

    /// Has writes that were kept for replicas survive a loss of power.
    ///
    /// @param sinceNanos before the first of them was stored
    public CompletionStage<Boolean> forceKept(long sinceNanos) {
        return missed.force(sinceNanos);
    }

    /// Keeps a write for a replica that did not take it.
    ///
    /// @param begunMillis when the write began
    /// @param kept told if this returns true
    public boolean keep(
            ReplicaNode node,
            byte[] payload,
            long begunMillis,
            int graceSeconds,
            HintSink.@Nullable Kept kept) {
        byte[] hint = WritePayload.asHint(payload);
        return missed.keep(node.member().hostId(), hint, begunMillis, graceSeconds, kept);
    }
}
