package io.helenus.tools.lib.cli;

/// The command line or a setting is invalid. The message names the problem and what is expected.
public final class UsageException extends Exception {
    public UsageException(String message) {
        super(message);
    }
}
