package io.helenus.engine.udf.guard;

import java.util.concurrent.atomic.AtomicLong;

/// What all functions that run at a time and all states of aggregates may take together, beyond the little that each has anyway. Any thread.
public final class MemoryPool {
    private final AtomicLong bytesLeft;

    public MemoryPool(long bytes) {
        bytesLeft = new AtomicLong(bytes);
    }

    /// @return whether there was enough
    public boolean take(long bytes) {
        if (bytesLeft.addAndGet(-bytes) >= 0) {
            return true;
        }
        giveBack(bytes);
        return false;
    }

    public void giveBack(long bytes) {
        bytesLeft.addAndGet(bytes);
    }
}
