package io.helenus.tools.command.bench.workload;

/// The server returned data that differs from what was written.
public final class MismatchException extends RuntimeException {
    public MismatchException(String message) {
        super(message, null, false, false); // may be thrown for every request
    }
}
