package io.helenus.tools.command.trigger;

import java.util.List;

/// The handler to which batches are sent. Its `toString` names it in the log. Any thread.
public interface Endpoint {
    /// Lambda's limit for an event and for a response.
    int BODY_BYTES_MAX = 6_000_000;

    /// Sends one request. Waits for the response even if the thread is interrupted, so that a shard is handed over with no request in
    /// flight.
    Outcome post(List<EventRecord> batch);
}
