package io.helenus.shell.syntax;

/// A shell command is malformed or not supported.
public final class CommandException extends Exception {
    public CommandException(String message) {
        super(message);
    }
}
