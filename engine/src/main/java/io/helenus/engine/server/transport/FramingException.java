package io.helenus.engine.server.transport;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;

/// The byte stream can no longer be split into messages. The client gets an error, and the connection is closed.
final class FramingException extends CqlException {
    private static final long serialVersionUID = 1;

    FramingException(String message) {
        super(ErrorCode.PROTOCOL_ERROR, message);
    }
}
