package io.helenus.engine.cluster.messaging;

/// The activity that the traffic metrics attribute a message to. It is not sent.
public enum TrafficPurpose {
    WRITE,
    READ,
    PAXOS,
    HINT,
    REPAIR,
    STREAMING,
    CHANGE_FEED,
    /// Gossip, cluster metadata, traced requests and administration.
    OTHER;

    /// The usual purpose of a verb. Repair, streaming and hint replay also send reads and writes.
    static TrafficPurpose of(Verb verb) {
        return switch (verb) {
            case WRITE, COUNTER, BATCH_LOG, SIBLING_LEAD -> WRITE;
            case READ, READ_HASH -> READ;
            case PAXOS, EARLY_COMMIT, FORWARD -> PAXOS;
            case KEEP -> HINT;
            case REPAIR, REPAIR_REQUEST, READ_DIGEST -> REPAIR;
            case STREAM_PREPARE, STREAM_OPEN, STREAM_READ, STREAM_CLOSE -> STREAMING;
            case READ_CHANGES,
                    CHANGE_CLOCK,
                    CHANGE_DRAIN,
                    CHANGE_HOLD,
                    CHANGE_STATE,
                    CHANGE_FENCE,
                    CHANGE_AUDIT,
                    CHANGE_HORIZON ->
                    CHANGE_FEED;
            default -> OTHER;
        };
    }
}
