package io.helenus.tools.command.copy;

/// A COPY could not start, or was aborted. The message is one line for the user.
final class CopyFailure extends Exception {
    CopyFailure(String message) {
        super(message);
    }

    CopyFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
