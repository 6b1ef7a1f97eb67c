package io.helenus.commitlog;

/// A record must fit into half a segment.
public final class RecordTooLargeException extends CommitLogException {
    RecordTooLargeException(long bytes, int bytesMax) {
        super(
                "Commit log record is %s bytes, limit is %s (half a segment)"
                        .formatted(bytes, bytesMax),
                null);
    }
}
