package io.helenus.shell.execution;

/// Ctrl-C has stopped a read-only command. The message replaces the warning that a statement may still be running.
final class CancelledException extends InterruptedException {
    CancelledException(String message) {
        super(message);
    }
}
