package io.helenus.tools.load;

import java.util.concurrent.TimeUnit;

/// Measures the progress of a load in bytes of its source files, and limits its rate. Any thread.
public final class LoadProgress {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long bytesPerSecond;

    // Guarded by this.
    private long startNanos = System.nanoTime();
    private long dueNanos = startNanos; // when the bytes sent so far are paid for
    private long total;
    private long finished; // bytes of the files before the current one
    private long current;
    private double currentDone;

    LoadProgress(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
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
        long waitNanos;
        synchronized (this) {
            currentDone = Math.min(1, currentDone + share);
            if (bytesPerSecond == 0) {
                return;
            }
            long now = System.nanoTime();
            // Idle time earns no credit, or a burst would follow every pause.
            waitNanos =
                    Math.max(0, dueNanos - now)
                            + (long) (bytes * NANOS_PER_SECOND / bytesPerSecond);
            dueNanos = now + waitNanos;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(waitNanos);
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
