package io.helenus.engine.server.bulkload;

import java.io.IOException;

/// The peer has refused a request or violated the protocol. A retry would fail too.
public final class StreamException extends IOException {
    private static final long serialVersionUID = 1;

    public StreamException(String message) {
        super(message);
    }

    public StreamException(String message, Throwable cause) {
        super(message, cause);
    }
}
