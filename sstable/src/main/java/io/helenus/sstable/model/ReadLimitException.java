package io.helenus.sstable.model;

/// A read has exceeded one of its limits; [ReadTally] records which. There is a single instance without a stack trace,
/// because the cause is the request and not the code.
public final class ReadLimitException extends RuntimeException {
    // Shared on purpose: it has neither stack trace nor suppressed exceptions.
    @SuppressWarnings("StaticAssignmentOfThrowable")
    public static final ReadLimitException INSTANCE = new ReadLimitException();

    private ReadLimitException() {
        super("the read exceeded its scan limit", null, false, false);
    }
}
