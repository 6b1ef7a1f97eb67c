package io.helenus.tools.command.changes;

/// A failure that ends the command; its message is the line that the user sees.
final class ChangesException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ChangesException(String message) {
        super(message);
    }

    ChangesException(String message, Throwable cause) {
        super(message, cause);
    }
}
