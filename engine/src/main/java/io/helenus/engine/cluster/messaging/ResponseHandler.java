package io.helenus.engine.cluster.messaging;

import io.helenus.gossip.Endpoint;
import java.util.function.Consumer;

/// The callback of a request. Exactly one of its methods is called, once, on the executor that was passed with it, and
/// never within the call that sends the request.
public interface ResponseHandler {
    void onResponse(Endpoint from, Message response);

    void onFailure(Endpoint from, RequestFailure failure);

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
}
