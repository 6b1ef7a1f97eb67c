package io.helenus.engine.replication.request;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.engine.util.tracing.TraceEvents;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;

/// A traced request to other nodes. It is sent as a [Verb#TRACED], and the response includes the replica's trace
/// events.
///
/// @param askedNanos since the trace began
record TracedRequest(Trace trace, Verb verb, long askedNanos, ResponseHandler handler)
        implements ResponseHandler {
    /// The question: u16 number of its verb, then what is sent otherwise.
    static ByteBuffer question(Verb verb, ByteBuffer payload) {
        return ByteBuffer.allocate(Short.BYTES + payload.remaining())
                .putShort((short) verb.number())
                .put(payload.duplicate())
                .flip();
    }

    @Override
    public long epochMax() {
        return handler.epochMax();
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        TraceEvents.Response answer;
        try {
            answer = TraceEvents.decode(response.payload());
        } catch (IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage());
            onFailure(from, new RequestFailure(RequestFailure.Reason.REMOTE, 0, why));
            return;
        }
        trace.add(from, askedNanos, answer);
        trace.add("%s response received from /%s".formatted(verb, from));
        Message plain =
                new Message(
                        verb,
                        response.version(),
                        response.kind(),
                        response.id(),
                        response.epoch(),
                        response.deadlineNanos(),
                        answer.rest());
        trace.run(() -> handler.onResponse(from, plain));
    }

    @Override
    public boolean isCancelled() {
        return handler.isCancelled();
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        // The other node's message may quote a value.
        boolean isRemote = failure.reason() == RequestFailure.Reason.REMOTE;
        String cause = isRemote ? "error code " + failure.code() : failure.text();
        trace.add("%s to /%s failed: %s".formatted(verb, from, cause));
        trace.run(() -> handler.onFailure(from, failure));
    }
}
