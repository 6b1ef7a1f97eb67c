package io.helenus.engine.cluster.messaging;

/// Another node has sent malformed bytes. The connection is closed.
public final class MessagingFormatException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MessagingFormatException(String what) {
        super(what);
    }
}
