package io.helenus.commitlog;

/// There is no space for this record and none can be prepared; the cause gives the reason. Nothing was appended.
/// Preparation is retried every second, so the condition may be temporary.
public final class CommitLogFullException extends CommitLogException {
    CommitLogFullException(int recordBytes, Throwable cause) {
        super(
                "No space for a record of %s bytes: %s".formatted(recordBytes, cause.getMessage()),
                cause);
    }
}
