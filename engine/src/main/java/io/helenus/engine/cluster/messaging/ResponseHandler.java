package io.helenus.engine.cluster.messaging;

import io.helenus.gossip.Endpoint;

/// The callback of a request. Exactly one of its methods is called, once, on the executor that was passed with it, and
/// never within the call that sends the request.
public interface ResponseHandler {
    void onResponse(Endpoint from, Message response);

    void onFailure(Endpoint from, RequestFailure failure);
}
