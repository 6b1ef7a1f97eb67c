package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.storage.lookup.UnknownTableException;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.engine.util.tracing.TraceEvents;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A request from another coordinator, and the way to respond to it: once, on any thread. A request that has timed out
/// gets no response, as its sender has stopped waiting.
public final class ReplicaRequest extends ReplicaTask
        implements WriteCallback, ReplicaReader.Requester {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ReplicaServer server;
    private final Messenger messenger;
    private final Endpoint from;
    private final Message message;
    private final Verb verb;
    private final ByteBuffer payload;
    private final @Nullable Trace trace;
    private int copiedBytes; // of the thread that starts it

    /// @param verb of the message, or of the request inside a traced message
    /// @param trace null unless the client has asked for one
    ReplicaRequest(
            ReplicaServer server,
            Messenger messenger,
            Endpoint from,
            Message message,
            Verb verb,
            ByteBuffer payload,
            @Nullable Trace trace) {
        super(message.deadlineNanos());
        this.server = server;
        this.messenger = messenger;
        this.from = from;
        this.message = message;
        this.verb = verb;
        this.payload = payload;
        this.trace = trace;
    }

    Verb verb() {
        return verb;
    }

    Endpoint coordinator() {
        return from;
    }

    long id() {
        return message.id();
    }

    ByteBuffer payload() {
        return payload;
    }

    /// The payload as an array, which nobody may change. It is the message's own unless a route or a trace comes before it.
    @SuppressWarnings("ByteBufferBackingArray")
    public // the length shows that it is all of the array
    byte[] bytes() {
        if (payload.hasArray() && payload.array().length == payload.remaining()) {
            return payload.array();
        }
        byte[] bytes = Binary.copy(payload);
        copiedBytes += bytes.length;
        return bytes;
    }

    @Override
    public void start() {
        server.serve(this);
    }

    @Override
    public long payloadBytes() {
        return (long) message.payloadBytes() + copiedBytes;
    }

    @Override
    public WriteOrigin origin() {
        if (verb == Verb.COUNTER) {
            return WriteOrigin.COUNTER;
        }
        if (verb != Verb.WRITE) {
            return WriteOrigin.CLIENT;
        }
        return WritePayload.isLate(payload)
                ? WriteOrigin.HINT
                : WriteOrigin.of(WritePayload.originCode(payload));
    }

    @Override
    public void rejected() {
        messenger.reject(from, message);
    }

    @Override
    public void timedOut() {
        messenger.onExpired(message.verb());
    }

    @Override
    public void applied() {
        respond(NOTHING);
    }

    @Override
    public void responded(ByteWriter response) {
        respond(ByteBuffer.wrap(response.array(), 0, response.length()));
    }

    /// Refuses a write that must not count, because its coordinator has missed a metadata change. To be called after the
    /// write, which may have waited until streaming had read its range.
    ///
    /// @return whether it has
    public boolean refuseIfOutdated() {
        boolean isPaxos = verb == Verb.PAXOS || verb == Verb.EARLY_COMMIT;
        String change;
        if (message.epoch() < server.epochs().oldestAcknowledged()
                && (isPaxos || verb == Verb.WRITE)) {
            change = "token ranges have begun to move";
        } else if (message.epoch() < server.writes().oldestEpoch()
                && (isPaxos || (verb == Verb.WRITE && origin() == WriteOrigin.CLIENT))) {
            change = "a change feed has been enabled";
        } else {
            return false;
        }
        refused(
                ReplicaServer.FAILED,
                "Coordinator %s is at metadata epoch %s, and %s since; repeat the write"
                        .formatted(from, message.epoch(), change));
        return true;
    }

    private void respond(ByteBuffer response) {
        if (refuseIfOutdated() || !finish()) {
            return;
        }
        if (trace == null) {
            messenger.respond(from, message, response);
            return;
        }
        trace.add("Sending response to /" + from);
        messenger.respond(from, message, TraceEvents.encode(trace, response));
    }

    @Override
    public void failed(RuntimeException failure) {
        failed((Throwable) failure);
    }

    @Override
    public void failed(Throwable failure) {
        server.admission().noteFailure(failure);
        if (RequestDroppedException.isCauseOf(failure)) {
            if (finish()) {
                rejected();
            }
            return;
        }
        int code =
                failure instanceof UnknownTableException
                        ? ReplicaServer.UNKNOWN_TABLE
                        : ReplicaServer.FAILED;
        if (failure instanceof CqlException known && known.code() == ErrorCode.WRITE_TIMEOUT) {
            code = ReplicaServer.TOO_FEW_ANSWERED;
        }
        refused(code, failure.getMessage() == null ? failure.toString() : failure.getMessage());
    }

    /// @param code of [ReplicaServer]
    public void refused(int code, String why) {
        if (finish()) {
            messenger.fail(from, message, code, why);
        }
    }
}
