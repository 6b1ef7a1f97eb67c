package io.helenus.tools;

/// The command line or a setting is invalid. The message names the problem and what is expected.
final class UsageException extends Exception {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
