package io.helenus.tools.command.copy;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Limits the requests in flight, and queues those that must be retried. A retry pauses all requests, because what
/// fails one usually fails the others too. Any thread.
final class InFlight<T> {
    private static final long BYTES_MAX = 16 << 20;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final int requestsMax;
    private final Queue<T> again = new ArrayDeque<>(); // guarded by this, as all below
    private int requests;
    private long bytes;
    private long pauseStart;
    private long pauseNanos; // 0 if there is none

    InFlight(int requestsMax) {
        this.requestsMax = requestsMax;
    }

    /// Waits until one more may be sent.
    synchronized void begin(int size) throws InterruptedException {
        while (true) {
            long pause = pauseNanos - (System.nanoTime() - pauseStart);
            if (pauseNanos > 0 && pause > 0) {
                wait(pause / NANOS_PER_MILLI + 1);
            } else if (requests > 0 && (requests >= requestsMax || bytes + size > BYTES_MAX)) {
                wait();
            } else {
                break;
            }
        }
        requests++;
        bytes += size;
    }

    /// Lets nothing be sent for a while.
    ///
    /// @return false if that is so already
    synchronized boolean pause(long millis) {
        long now = System.nanoTime();
        if (pauseNanos > 0 && now - pauseStart < pauseNanos) {
            return false;
        }
        pauseStart = now;
        pauseNanos = millis * NANOS_PER_MILLI;
        return true;
    }

    /// Something to send again; null if there is nothing now.
    synchronized @Nullable T again() {
        return again.poll();
    }

    /// @param failed is to be sent again
    synchronized void end(int size, Collection<T> failed) {
        requests--;
        bytes -= size;
        again.addAll(failed);
        notifyAll();
    }

    /// Waits until nothing is on its way.
    ///
    /// @return something to send again; null if all is done
    synchronized @Nullable T awaitAll() throws InterruptedException {
        while (requests > 0 && again.isEmpty()) {
            wait();
        }
        return again.poll();
    }
}
