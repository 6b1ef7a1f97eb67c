package io.helenus.tools.command.copy;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits the requests in flight, and queues those that must be retried. A retry pauses all requests, because what
/// fails one usually fails the others too. Any thread.
///
/// A request holds the keys that it writes until it succeeds or is given up. A later request with one of these keys
/// waits, and so gets a later timestamp from the server.
final class InFlight<T> {
    private static final long BYTES_MAX = 16 << 20;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final int requestsMax;
    private final Queue<T> again = new ArrayDeque<>(); // guarded by this, as all below
    private final Set<ByteBuffer> heldKeys = new HashSet<>();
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

    /// Waits until no request holds one of the keys, and takes them.
    ///
    /// @return null if the keys were taken; otherwise a retry, which the caller sends before it calls again
    synchronized @Nullable T acquire(List<ByteBuffer> keys) throws InterruptedException {
        while (again.isEmpty() && !Collections.disjoint(heldKeys, keys)) {
            wait();
        }
        if (again.isEmpty()) {
            heldKeys.addAll(keys);
        }
        return again.poll();
    }

    /// @param failed is to be sent again, and keeps the keys
    synchronized void end(int size, List<ByteBuffer> keys, Collection<T> failed) {
        if (failed.isEmpty()) {
            keys.forEach(heldKeys::remove);
        }
        requests--;
        bytes -= size;
        assert requests >= 0 && bytes >= 0 : "a request has ended twice";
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
