package io.helenus.sstable.model;

/// A cursor that must not do I/O needs a block that is not in memory, or a cursor with a step limit has reached it. The
/// request is restarted on a thread that may block. This is expected control flow, so there is a single instance
/// without a stack trace.
public final class BlockNotCachedException extends RuntimeException {
    // Shared on purpose: it has neither stack trace nor suppressed exceptions.
    @SuppressWarnings("StaticAssignmentOfThrowable")
    public static final BlockNotCachedException INSTANCE = new BlockNotCachedException();

    private BlockNotCachedException() {
        super("block is not cached", null, false, false);
    }
}
