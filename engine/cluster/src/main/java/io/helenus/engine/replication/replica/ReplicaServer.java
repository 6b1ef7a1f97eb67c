package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.replica.protocol.ReadCondition;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReadResponseDigest;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.StoreHintRequest;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Serves the requests of other coordinators. A request is handled on the event loop where it arrives; if it has to wait,
/// it is charged to a budget of [ReplicaAdmission] before the transport releases its bytes.
public final class ReplicaServer {
    /// Codes of failures, which the other node tells its client of.
    public static final int FAILED = 256;

    public static final int UNKNOWN_TABLE = 257;

    /// Of replicas that this node has asked in turn.
    public static final int TOO_FEW_ANSWERED = 258;

    /// Who asks has not heard of nodes that came or went.
    static final int BEHIND = 259;

    /// The node has not accepted a hint.
    public static final int NOT_KEPT = 260;

    /// The leader of a counter update takes no writes and has applied nothing, so another replica may lead it.
    public static final int DECLINED = 270;

    /// The leader of a counter update has rejected it as invalid, and applied nothing. The text is for the client.
    public static final int INVALID_INCREMENT = 271;

    private static final List<Verb> SERVED =
            List.of(
                    Verb.READ,
                    Verb.READ_DIGEST,
                    Verb.READ_CHANGES,
                    Verb.WRITE,
                    Verb.COUNTER,
                    Verb.SIBLING_LEAD,
                    Verb.PAXOS,
                    Verb.EARLY_COMMIT,
                    Verb.BATCH_LOG,
                    Verb.KEEP,
                    Verb.TRUNCATE,
                    Verb.TRACED);

    private static final UUID PAXOS_TABLE = SystemSchema.paxos().id();

    /// Handlers of the protocols that are built on top of a replica. Each gets requests that have been admitted.
    ///
    /// @param sharedPaxosRows selects the rows of `system.paxos` that a node may read
    public record Protocols(
            Consumer<ReplicaRequest> counter,
            Consumer<ReplicaRequest> siblings,
            Consumer<ReplicaRequest> paxos,
            Consumer<ReplicaRequest> earlyCommit,
            Consumer<ReplicaRequest> batchlog,
            Consumer<ReplicaRequest> changes,
            BiFunction<Endpoint, RowCursor, RowCursor> sharedPaxosRows) {}

    private final StorageEngine storage;
    private final ReplicaAdmission admission;
    private final ReplicaWriter writes;
    private final ReplicaReader ranges;
    private final ConditionalResponses conditional;
    private final Protocols protocols;
    private final HintSink missed;
    private final ClusterEpochs epochs;
    private final MonotonicClock nanoTime;

    public ReplicaServer(
            StorageEngine storage,
            ReplicaAdmission admission,
            ReplicaWriter writes,
            ReplicaReader ranges,
            ConditionalResponses conditional,
            Protocols protocols,
            HintSink missed,
            ClusterEpochs epochs,
            MonotonicClock nanoTime) {
        this.protocols = protocols;
        this.storage = storage;
        this.admission = admission;
        this.writes = writes;
        this.ranges = ranges;
        this.conditional = conditional;
        this.missed = missed;
        this.epochs = epochs;
        this.nanoTime = nanoTime;
    }

    public void register(Messenger messenger) {
        messenger.traffic().classifyWith(RequestPurpose::of);
        for (Verb verb : SERVED) {
            messenger.register(verb, (from, message) -> receive(messenger, from, message));
        }
        messenger.register(Verb.READ_HASH, conditional::onHash);
    }

    private void receive(Messenger messenger, Endpoint from, Message message) {
        if (message.epoch() < epochs.oldestServed()) {
            messenger.fail(
                    from,
                    message,
                    BEHIND,
                    "Coordinator %s is at metadata epoch %s, and token ranges have moved since"
                            .formatted(from, message.epoch()));
        } else if (message.epoch() > epochs.epoch() && !isUnaffected(message)) {
            admission
                    .epochQueue()
                    .add(
                            message.epoch(),
                            message.deadlineNanos(),
                            message.payloadBytes(),
                            new Early(messenger, from, message));
        } else if (message.verb() == Verb.TRACED) {
            trace(messenger, from, message);
        } else {
            admit(
                    new ReplicaRequest(
                            this,
                            messenger,
                            from,
                            message,
                            message.verb(),
                            message.payload(),
                            null));
        }
    }

    /// Whether a request from a later epoch can be served now. Not if it makes this node send mutations on, as view updates,
    /// counters and Paxos do: their messages would carry an earlier epoch than the mutations.
    private boolean isUnaffected(Message message) {
        Predicate<UUID> isUnchanged = table -> epochs.isUnchangedAt(message.epoch(), table);
        ByteBuffer payload = message.payload().duplicate();
        return switch (message.verb()) {
            case READ ->
                    payload.remaining() >= 2 * Long.BYTES
                            && isUnchanged.test(Binary.readUuid(payload));
            case WRITE ->
                    WritePayload.allTablesMatch(payload, isUnchanged.and(this::isWithoutViews));
            default -> false;
        };
    }

    private boolean isWithoutViews(UUID id) {
        return switch (storage.lookup(id)) {
            case Lookup.Open(TableStore table) -> table.followers() == null;
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> false;
        };
    }

    /// A request from a later epoch.
    private final class Early implements EpochWaitQueue.Request {
        private final Messenger messenger;
        private final Endpoint from;
        private final Message message;

        Early(Messenger messenger, Endpoint from, Message message) {
            this.messenger = messenger;
            this.from = from;
            this.message = message;
        }

        @Override
        public boolean isUnaffected() {
            return ReplicaServer.this.isUnaffected(message);
        }

        @Override
        public void resume() {
            receive(messenger, from, message);
        }

        @Override
        public void rejected() {
            messenger.reject(from, message);
        }

        @Override
        public void timedOut() {
            messenger.onExpired(message.verb());
        }
    }

    private void admit(ReplicaRequest request) {
        Verb verb = request.verb();
        if (verb == Verb.READ || verb == Verb.READ_DIGEST || verb == Verb.READ_CHANGES) {
            admission.read(request);
        } else {
            admission.write(request);
        }
    }

    /// Starts a request that has been admitted.
    void serve(ReplicaRequest request) {
        switch (request.verb()) {
            case READ -> read(request);
            case READ_DIGEST -> digest(request);
            case READ_CHANGES -> protocols.changes().accept(request);
            case WRITE -> writes.apply(request.bytes(), request.origin(), request);
            case COUNTER -> protocols.counter().accept(request);
            case SIBLING_LEAD -> protocols.siblings().accept(request);
            case PAXOS -> protocols.paxos().accept(request);
            case EARLY_COMMIT -> protocols.earlyCommit().accept(request);
            case BATCH_LOG -> protocols.batchlog().accept(request);
            case KEEP -> keep(request);
            case TRUNCATE -> truncate(request);
            default ->
                    request.failed(
                            new ReplicaFormatException(request.verb() + " cannot be traced"));
        }
    }

    ClusterEpochs epochs() {
        return epochs;
    }

    ReplicaWriter writes() {
        return writes;
    }

    ReplicaAdmission admission() {
        return admission;
    }

    /// Serves what a [io.helenus.engine.replication.request.TracedRequest] asks for, and tells what was done.
    private void trace(Messenger messenger, Endpoint from, Message message) {
        ByteBuffer payload = message.payload();
        Trace trace = new Trace(nanoTime);
        Verb verb =
                payload.remaining() < Short.BYTES
                        ? Verb.UNKNOWN
                        : Verb.of(Short.toUnsignedInt(payload.getShort()));
        trace.add("%s received from /%s".formatted(verb, from));
        ReplicaRequest request =
                new ReplicaRequest(this, messenger, from, message, verb, payload.slice(), trace);
        trace.run(() -> admit(request));
    }

    /// Stores a hint for a sloppy quorum or for a leaving node. The sender counts it as a replica's copy, so it is fsynced
    /// first if a write would be, or if the sender is about to delete its own copy.
    private void keep(ReplicaRequest request) {
        StoreHintRequest write;
        try {
            write = StoreHintRequest.decode(request.bytes());
        } catch (ReplicaFormatException e) {
            request.failed(e);
            return;
        }
        long begunNanos = nanoTime.getAsLong();
        // A leaving node or a replay sets the fsync flag on the hints that it hands over.
        boolean isHandover = WritePayload.durability(write.payload()) == Durability.DURABLE;

        HintSink.Kept respond =
                isKept -> {
                    if (isKept && (isHandover || missed.syncsBeforeAcknowledging())) {
                        Callbacks.whenComplete(
                                missed.force(begunNanos),
                                (isSynced, failure) ->
                                        respondToHint(request, failure == null && isSynced));
                    } else {
                        respondToHint(request, isKept);
                    }
                };
        // A sloppy quorum's hint gets the flag here, because it counts as a replica's copy.
        boolean isBeingKept =
                isHandover
                        ? missed.adopt(
                                write.host(),
                                write.payload(),
                                write.begunMillis(),
                                write.graceSeconds(),
                                respond)
                        : missed.keep(
                                write.host(),
                                WritePayload.with(Durability.DURABLE, write.payload()),
                                write.begunMillis(),
                                write.graceSeconds(),
                                respond);
        if (!isBeingKept) {
            request.refused(NOT_KEPT, "This node is not accepting hints for host " + write.host());
        }
    }

    private static void respondToHint(ReplicaRequest request, boolean isStored) {
        if (isStored) {
            request.applied();
        } else {
            request.failed(new IllegalStateException("Failed to store the hint"));
        }
    }

    private void read(ReplicaRequest request) {
        ByteBuffer payload = request.payload();
        ReadCondition condition;
        ReadRequest read;
        try {
            condition = ReadCondition.removeFrom(payload);
            read = ReadRequest.decode(payload);
        } catch (ReplicaFormatException e) {
            request.failed(e);
            return;
        }
        if (condition.wantsStatus() && !storage.shortcuts().isEnabled(Shortcut.RESPONSE_HASHES)) {
            condition = ReadCondition.NO_HASH;
        }
        ranges.read(
                read, conditional.callback(request, read, condition), restriction(request, read));
    }

    private void digest(ReplicaRequest request) {
        ReadRequest read;
        try {
            read = ReadRequest.decode(request.payload());
        } catch (ReplicaFormatException e) {
            request.failed(e);
            return;
        }
        ranges.read(
                read,
                new DigestRequester(read.ranges().size(), request),
                restriction(request, read));
    }

    private UnaryOperator<RowCursor> restriction(ReplicaRequest request, ReadRequest read) {
        return read.table().equals(PAXOS_TABLE)
                ? all -> protocols.sharedPaxosRows().apply(request.coordinator(), all)
                : UnaryOperator.identity();
    }

    /// Passes on the digest of a response.
    public record DigestRequester(int ranges, ReplicaReader.Requester requester)
            implements ReplicaReader.Requester {
        @Override
        public void responded(ByteWriter response) {
            requester.responded(ReadResponseDigest.of(response, ranges));
        }

        @Override
        public void failed(RuntimeException failure) {
            requester.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return requester.isExpired();
        }
    }

    private void truncate(ReplicaRequest request) {
        TableStore table;
        try {
            table = storage.lookup(Binary.readUuid(request.payload().duplicate())).orElseThrow();
        } catch (RuntimeException e) {
            request.failed(e);
            return;
        }
        Callbacks.whenComplete(
                writes.truncate(table),
                (_, failure) -> {
                    if (failure == null) {
                        request.applied();
                    } else {
                        request.failed(failure);
                    }
                });
    }
}
