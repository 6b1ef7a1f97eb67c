package io.helenus.tls;

import java.io.IOException;

/// A store is unusable, or a TLS connection failed. The message states the cause and contains no secret.
public final class TlsException extends IOException {
    private final String reason;

    public TlsException(String message) {
        super(message);
        reason = message;
    }

    public TlsException(String message, Throwable cause) {
        super(message, cause);
        reason = message;
    }

    TlsException(String context, String reason, Throwable cause) {
        super(context + ": " + reason, cause);
        this.reason = reason;
    }

    /// The message without the name of the store, for a caller that names it differently.
    public String reason() {
        return reason;
    }
}
