package io.helenus.commitlog;

/// No segment space has been prepared for this record yet, or the log buffer is full. Nothing was appended; retry when [CommitLog#whenMayAppend]
/// signals. Thrown on hot paths, so it has no stack trace.
public final class CommitLogBusyException extends CommitLogException {
    CommitLogBusyException(int recordBytes) {
        super(
                "No segment space is preallocated for a record of " + recordBytes + " bytes yet",
                null,
                false);
    }
}
