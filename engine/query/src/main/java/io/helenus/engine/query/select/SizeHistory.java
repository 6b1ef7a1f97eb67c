package io.helenus.engine.query.select;

import io.helenus.engine.util.budget.LoopLimits;

/// Predicts from its recent executions whether a read fits an event loop's budget. Any
/// thread: a lost update only moves one execution to another thread, and a steady workload writes nothing.

public final class SizeHistory {
    /// Bounds the share of executions that begin on an event loop in vain.
    private static final int SMALL_READS_AFTER_FAILURE = 16;

    /// After so many large executions in a row, even a plain read no longer begins on an event loop.
    private static final int LARGE_READS_MAX = 16;

    private static final int SMALL_BYTES_MAX = 256 << 10;

    private volatile boolean wasSmall;
    private volatile int smallReadsNeeded;
    private volatile int largeReads; // that have left their loop since the last small one

    boolean isAlwaysLarge() {
        return largeReads >= LARGE_READS_MAX;
    }

    boolean wasSmall() {
        return wasSmall;
    }

    boolean hasLeftLoopLately() {
        return smallReadsNeeded > 0;
    }

    /// An execution had to leave its event loop.
    public void recordLeftLoop() {
        smallReadsNeeded = SMALL_READS_AFTER_FAILURE;
        largeReads = Math.min(LARGE_READS_MAX, largeReads + 1);
    }

    public void recordCompleted(long rowsScanned, long bytesScanned) {
        int needed = smallReadsNeeded;
        boolean isSmall = rowsScanned <= LoopLimits.ROWS && bytesScanned <= SMALL_BYTES_MAX;
        if (wasSmall != isSmall) {
            wasSmall = isSmall;
        }
        if (isSmall && largeReads > 0) {
            largeReads = 0;
        }
        if (needed > 0 && isSmall) {
            smallReadsNeeded = needed - 1;
        }
    }
}
