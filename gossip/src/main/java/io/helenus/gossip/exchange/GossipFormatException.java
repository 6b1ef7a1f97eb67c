package io.helenus.gossip.exchange;

/// A gossip message is malformed. The exception's message gives the error and its position.
public final class GossipFormatException extends RuntimeException {
    GossipFormatException(int offset, String what) {
        super("Not a gossip message: at byte %s %s".formatted(offset, what));
    }
}
