package io.helenus.shell.client;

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

    public String serverMessage() {
        return serverMessage;
    }
}
