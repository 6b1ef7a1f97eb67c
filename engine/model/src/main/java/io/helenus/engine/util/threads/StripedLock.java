package io.helenus.engine.util.threads;

import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Reentrant locks for the [#STRIPES] parts of some state. A set of stripes is a bit mask, and is locked in ascending order, which
/// excludes deadlock. Any thread.
public final class StripedLock {
    public static final int STRIPES = Long.SIZE;
    public static final long ALL = -1;

    private final ReentrantLock[] locks =
            Stream.generate(ReentrantLock::new).limit(STRIPES).toArray(ReentrantLock[]::new);

    /// The caller holds no other stripes.
    @SuppressWarnings("LockNotBeforeTry") // the caller has the try
    public void lock(long stripes) {
        for (long left = stripes; left != 0; left &= left - 1) {
            locks[Long.numberOfTrailingZeros(left)].lock();
        }
    }

    public void unlock(long stripes) {
        for (long left = stripes; left != 0; left &= left - 1) {
            locks[Long.numberOfTrailingZeros(left)].unlock();
        }
    }
}
