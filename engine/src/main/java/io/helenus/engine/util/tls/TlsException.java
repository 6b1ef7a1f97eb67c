package io.helenus.engine.util.tls;

import java.io.IOException;

/// A store is unusable, or a TLS connection failed. The message states the cause and contains no secret.
public final class TlsException extends IOException {
    public TlsException(String message) {
        super(message);
    }

    public TlsException(String message, Throwable cause) {
        super(message, cause);
    }
}
