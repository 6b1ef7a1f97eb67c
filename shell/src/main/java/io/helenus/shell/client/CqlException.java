package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;

/// A statement failed, or a connection could not be made.
///
/// [#getMessage] is the text that the shell prints; `serverMessage` is only the server's part of it.
public final class CqlException extends RuntimeException {
    private final String serverMessage;

    public CqlException(String message, String serverMessage, Throwable cause) {
        super(message, cause);
        this.serverMessage = serverMessage;
    }

    public CqlException(String message) {
        super(message);
        this.serverMessage = message;
    }

    /// Whether a read exceeded the deadline of the server or of the shell.
    public boolean isTimeout() {
        return getCause() instanceof ReadTimeoutException
                || getCause() instanceof DriverTimeoutException;
    }

    /// Whether the server refused the statement as invalid or unauthorized.
    public boolean isRejection() {
        return getCause() instanceof QueryValidationException;
    }

    public String serverMessage() {
        return serverMessage;
    }
}
