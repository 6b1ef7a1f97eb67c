package io.helenus.tools.lib.scan;

import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.throttle.Throttle;
import java.util.concurrent.TimeUnit;

/// Limits a cluster's scans by rows and by bytes. The size of a page is known only afterwards, so each page delays the
/// next one. Any thread.
public final class ScanThrottle {
    private static final long SECOND = 1_000_000_000;

    private final double nanosPerRow;
    private final double nanosPerByte;
    private final Throttle throttle; // counts the nanoseconds that pages cost at the stricter rate

    /// A rate of 0 is unlimited.
    public ScanThrottle(long rowsPerSecond, double bytesPerSecond, MonotonicClock nanoTime) {
        nanosPerRow = rowsPerSecond == 0 ? 0 : (double) SECOND / rowsPerSecond;
        nanosPerByte = bytesPerSecond == 0 ? 0 : SECOND / bytesPerSecond;
        throttle = Throttle.nonBlocking(SECOND, nanoTime);
    }

    /// @param elapsedNanos since the page was requested
    public void charge(int rows, long bytes, long elapsedNanos) {
        long cost = (long) Math.max(rows * nanosPerRow, bytes * nanosPerByte);
        long _ = throttle.reserve(cost, elapsedNanos);
    }

    public long delayNanos() {
        return throttle.delayNanos();
    }

    /// Waits until the next page may be read.
    public void await() throws InterruptedException {
        for (long delay = delayNanos(); delay > 0; delay = delayNanos()) {
            TimeUnit.NANOSECONDS.sleep(delay);
        }
    }
}
