package io.helenus.tools.lib.load;

import io.helenus.engine.util.throttle.Throttle;
import java.util.concurrent.TimeUnit;

/// Measures the progress of a load in bytes of its source files, and limits its rate. Any thread.
public final class LoadProgress {
    private final Throttle throttle;

    // Guarded by this.
    private long startNanos = System.nanoTime();
    private long total;
    private long finished; // bytes of the files before the current one
    private long current;
    private double currentDone;

    LoadProgress(long bytesPerSecond) {
        throttle = Throttle.nonBlocking(bytesPerSecond, System::nanoTime);
    }

    synchronized void beginRound(long bytes) {
        startNanos = System.nanoTime();
        total = bytes;
        finished = 0;
        current = 0;
    }

    synchronized void beginFile(long bytes) {
        finished += current;
        current = bytes;
        currentDone = 0;
    }

    /// Counts a chunk that is about to be sent, and blocks as long as the rate limit requires.
    ///
    /// @param share of the current source file that the chunk stands for
    void send(long bytes, double share) {
        synchronized (this) {
            currentDone = Math.min(1, currentDone + share);
        }
        try {
            TimeUnit.NANOSECONDS.sleep(throttle.reserve(bytes, 0));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public synchronized long done() {
        return finished + (long) (current * currentDone);
    }

    public synchronized long total() {
        return total;
    }

    /// When the current round began, by `System.nanoTime()`.
    public synchronized long startNanos() {
        return startNanos;
    }
}
