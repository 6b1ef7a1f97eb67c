package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Purpose;
import io.helenus.engine.replication.replica.protocol.ReadRequest;

/// Separates the reads and writes of background work from those of clients, for the traffic metrics. Stateless.
final class RequestPurpose {
    private RequestPurpose() {}

    static Purpose of(Message request) {
        return switch (request.verb()) {
            case READ -> ReadRequest.isOfSync(request.payload()) ? Purpose.REPAIR : Purpose.READ;
            case WRITE ->
                    switch (WriteOrigin.declaredBy(request.payload())) {
                        case CLIENT, COUNTER -> Purpose.WRITE;
                        case HINT -> Purpose.HINT;
                        case READ_REPAIR, REPAIR -> Purpose.REPAIR;
                        case STREAM -> Purpose.STREAMING;
                    };
            default -> request.purpose();
        };
    }
}
