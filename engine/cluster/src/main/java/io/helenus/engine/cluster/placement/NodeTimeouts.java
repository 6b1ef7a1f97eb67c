package io.helenus.engine.cluster.placement;

import io.helenus.engine.util.clock.MonotonicClock;

/// A node's request timeouts, which an operator can change while it runs. Any thread.
public final class NodeTimeouts {
    private final MonotonicClock nanoTime;
    private volatile RequestTimeouts current; // written under this
    private RequestTimeouts earlier; // guarded by this, as the next
    private long earlierUntilNanos;

    public NodeTimeouts(RequestTimeouts configured, MonotonicClock nanoTime) {
        this.nanoTime = nanoTime;
        current = configured;
        earlier = configured;
        earlierUntilNanos = nanoTime.getAsLong();
    }

    /// The values in force, after `ALTER SYSTEM` and `nodetool settimeout`.
    public RequestTimeouts current() {
        return current;
    }

    /// The highest values that a write in flight may have begun with.
    public synchronized RequestTimeouts longest() {
        return nanoTime.getAsLong() - earlierUntilNanos < 0 ? current.max(earlier) : current;
    }

    /// Applies to the waits that begin from now on.
    public synchronized void change(RequestTimeouts changed) {
        long now = nanoTime.getAsLong();
        earlier = longest();
        earlierUntilNanos =
                now + Math.max(earlierUntilNanos - now, current.longestWrite().toNanos());
        current = changed;
    }
}
