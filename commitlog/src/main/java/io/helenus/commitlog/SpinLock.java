package io.helenus.commitlog;

import java.util.concurrent.atomic.AtomicInteger;

/// The lock of the log's critical section, which event loops may take. Not reentrant.
final class SpinLock {
    private static final int SPINS_BEFORE_YIELD = 1 << 10;

    /// About a microsecond, in which several small records are copied.
    private static final int SPINS_BEFORE_GIVING_UP = 32;

    private final AtomicInteger state = new AtomicInteger(); // 0 is free

    /// Never parks: the holder unlocks within a copy of one record. Yielding after a
    /// while is for a holder that has lost its core.
    @SuppressWarnings("ThreadPriorityCheck") // progress does not depend on the yield
    void lock() {
        int spins = 0;
        while (!state.compareAndSet(0, 1)) {
            do {
                if (++spins % SPINS_BEFORE_YIELD == 0) {
                    Thread.yield();
                } else {
                    Thread.onSpinWait();
                }
            } while (state.getOpaque() != 0);
        }
    }

    /// @return false if the holder kept the lock during a short spin, or another waiter took it next
    boolean tryLock() {
        if (state.compareAndSet(0, 1)) {
            return true;
        }
        for (int spins = 0; spins < SPINS_BEFORE_GIVING_UP; spins++) {
            Thread.onSpinWait();
            if (state.getOpaque() == 0) {
                return state.compareAndSet(0, 1);
            }
        }
        return false;
    }

    void unlock() {
        state.setRelease(0);
    }
}
