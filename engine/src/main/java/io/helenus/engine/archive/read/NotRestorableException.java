package io.helenus.engine.archive.read;

/// The archive does not have a table at a moment. The message is for the user, and names the restorable windows.
public final class NotRestorableException extends Exception {
    private static final long serialVersionUID = 1;

    NotRestorableException(String message) {
        super(message);
    }
}
