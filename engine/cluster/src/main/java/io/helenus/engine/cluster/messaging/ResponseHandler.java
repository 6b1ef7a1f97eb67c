package io.helenus.engine.cluster.messaging;

import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The callback of a request. Exactly one of its methods is called, once, and never within the call that sends the request.
/// It may run on an event loop, so it must not block.
public interface ResponseHandler {
    void onResponse(Endpoint from, Message response);

    void onFailure(Endpoint from, RequestFailure failure);

    /// Whether the client request that needs the response has been cancelled; see [Messenger#failCancelled].
    default boolean isCancelled() {
        return false;
    }

    /// The latest metadata epoch that the request may carry. A write whose replicas were chosen before a change of the placement
    /// must not claim to know of that change.
    default long epochMax() {
        return Long.MAX_VALUE;
    }

    /// For requests off the hot path, whose handler has no state of its own.
    static ResponseHandler of(Consumer<Message> responded, Consumer<RequestFailure> failed) {
        return new ResponseHandler() {
            @Override
            public void onResponse(Endpoint from, Message response) {
                responded.accept(response);
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                failed.accept(failure);
            }
        };
    }

    /// Completes a future with the response's payload, or with the exception that `cause` makes of a failure.
    static ResponseHandler completing(
            CompletableFuture<ByteBuffer> payload, Function<RequestFailure, Exception> cause) {
        return of(
                response -> payload.complete(response.payload()),
                failure -> payload.completeExceptionally(cause.apply(failure)));
    }
}
