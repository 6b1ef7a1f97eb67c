package io.helenus.engine.query.stale;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Refuses each request with missing fields once, for a short time after its connection has prepared a changed
/// statement. Any thread.
public final class StaleValueGuard {
    /// How long a driver's thread may be delayed between encoding a request and sending it.
    static final long WINDOW_MILLIS = 5000;

    /// Bounds the memory, and the extra round trips of a driver that keeps the old definition.
    static final int REFUSALS_MAX = 1024;

    private volatile @Nullable Set<Long> refused; // null outside the window
    private long openedAtMillis;

    /// Starts the window: the client has just received, or is about to fetch, new types for a statement's markers.
    public synchronized void open(long nowMillis) {
        openedAtMillis = nowMillis;
        if (refused == null) {
            refused = new HashSet<>();
        }
    }

    /// False if no request needs a check. Reads no clock.
    public boolean mayBeOpen() {
        return refused != null;
    }

    /// Whether requests need a check now. Frees the memory of a window that has ended.
    public synchronized boolean isOpen(long nowMillis) {
        if (Math.abs(nowMillis - openedAtMillis) >= WINDOW_MILLIS) {
            refused = null;
        }
        return mayBeOpen();
    }

    /// Whether to refuse a request with missing fields.
    ///
    /// @param fingerprint a hash of its statement and values
    public synchronized boolean refuses(long fingerprint) {
        Set<Long> all = refused;
        return all != null && all.size() < REFUSALS_MAX && all.add(fingerprint);
    }
}
