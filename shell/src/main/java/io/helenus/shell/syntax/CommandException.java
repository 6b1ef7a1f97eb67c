package io.helenus.shell.syntax;

/// A shell command is malformed or not supported.
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1;

    public CommandException(String message) {
        super(message);
    }
}
