package io.helenus.engine.server.transport;

import java.util.ArrayList;
import java.util.List;

/// The requests of a connection that wait until its client reads its responses. Confined to the connection's event loop.
final class BlockedRequests {
    private static final int PARKED_AT_A_TIME = 8;

    private final Connection connection;
    private final List<DeferredRequest> parked = new ArrayList<>(0);

    /// Requests whose turn came while the client was not reading.
    private final List<QueuedRequest> held = new ArrayList<>(0);

    BlockedRequests(Connection connection) {
        this.connection = connection;
    }

    /// The client was found not to read before this request ran: it runs when the client does.
    void park(DeferredRequest ticket) {
        if (!connection.isOpen()) {
            ticket.drop();
        } else if (connection.takesResults()) {
            ticket.submit();
        } else {
            parked.add(ticket);
        }
    }

    /// Queues a request again when the client reads its responses.
    void hold(QueuedRequest request) {
        held.add(request);
    }

    /// Runs some of those that wait for the client, if it takes results now. Called whenever that may have
    /// come true: the channel is writable again, or a result on its way has arrived. Each that is run ends
    /// in such a call, so the rest have their turn; and all at once would mostly be parked again.
    void submitParked() {
        if (!held.isEmpty() && connection.takesResults()) {
            held.forEach(QueuedRequest::enqueue);
            held.clear();
        }
        if (parked.isEmpty() || !connection.takesResults()) {
            return;
        }
        List<DeferredRequest> first = parked.subList(0, Math.min(parked.size(), PARKED_AT_A_TIME));
        List<DeferredRequest> again = List.copyOf(first);
        first.clear();
        again.forEach(DeferredRequest::submit);
    }

    void drop() {
        parked.forEach(DeferredRequest::drop);
        parked.clear();
        held.forEach(QueuedRequest::drop);
        held.clear();
    }
}
