package io.helenus.tools.command.trigger;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// What an instance and the worker of a shard share: how long the worker may send, and how far it has come.
final class Lease {
    private final LongSupplier nanoClock;
    private final long validNanos;
    private long deadlineNanos;
    private Checkpoint checkpoint;

    /// @param requestedNanos when the request that acquired the lease was sent
    Lease(LongSupplier nanoClock, int seconds, long requestedNanos, Checkpoint checkpoint) {
        this.nanoClock = nanoClock;
        // A TTL can end up to a second early. The rest of the margin is for the nodes' clocks.
        validNanos = Duration.ofSeconds(seconds - 1L).toNanos() * 4 / 5;
        deadlineNanos = requestedNanos + validNanos;
        this.checkpoint = checkpoint;
    }

    synchronized void renewed(long requestedNanos) {
        deadlineNanos = requestedNanos + validNanos;
        notifyAll();
    }

    /// Blocks while another instance may own the shard. The instance either renews the lease, or interrupts the worker.
    synchronized void awaitValid() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        while (nanoClock.getAsLong() - deadlineNanos >= 0) {
            TimeUnit.NANOSECONDS.timedWait(this, validNanos);
        }
    }

    synchronized Checkpoint checkpoint() {
        return checkpoint;
    }

    synchronized void advance(Checkpoint reached) {
        checkpoint = reached;
    }
}
