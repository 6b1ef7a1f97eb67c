package io.helenus.shell.syntax;

/// A command of the shell that is written wrongly, or that this shell does not have.
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1;

    public CommandException(String message) {
        super(message);
    }
}
