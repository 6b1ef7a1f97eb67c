package io.helenus.engine.cluster.barrier;

import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.util.clock.MonotonicClock;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Waits until the writes that are in flight on this node have ended. It polls, so that the end of a write has nothing to
/// check. One thread at a time; nothing blocks.
final class LocalDrain {
    /// The longest wait for the responses to reads. A replica needs only to have received them.
    static final long DELIVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// A statement begins a write, which begins a round of messages, and each may outlive the one before. So each pass
    /// waits for what the writes of the previous one have begun.
    private static final int PASSES = 3;

    private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long POLL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int POLL_DIVISOR = 8;

    /// The requests that a replica refuses after a switch of its ranges, and that no counted write awaits.
    private static final Set<Verb> UNCOUNTED =
            EnumSet.of(Verb.READ, Verb.READ_DIGEST, Verb.READ_CHANGES, Verb.PAXOS, Verb.TRACED);

    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final WritesInFlight writes;
    private final Timer timer;
    private final MonotonicClock nanoTime;
    private final long begunNanos;
    private final long expiryNanos;
    private final BooleanSupplier areDelivered;
    private int passes = 1;
    private long generation;

    /// @param messenger null if this node has no peers
    LocalDrain(
            WritesInFlight writes,
            NodeTimeouts timeouts,
            @Nullable Messenger messenger,
            Timer timer,
            MonotonicClock nanoTime) {
        this.writes = writes;
        this.timer = timer;
        this.nanoTime = nanoTime;
        begunNanos = nanoTime.getAsLong();
        expiryNanos = begunNanos + timeouts.longest().longestWrite().toNanos();
        areDelivered = messenger == null ? () -> true : messenger.watchPending(UNCOUNTED);
        generation = writes.closeGeneration(expiryNanos);
    }

    void poll() {
        long now = nanoTime.getAsLong();
        long waited = now - begunNanos;
        if (haveWritesEnded(now) && (waited >= DELIVERY_NANOS || areDelivered.getAsBoolean())) {
            boolean _ = ended.complete(null);
        } else {
            timer.after(
                    Math.clamp(waited / POLL_DIVISOR, POLL_NANOS_MIN, POLL_NANOS_MAX), this::poll);
        }
    }

    private boolean haveWritesEnded(long nowNanos) {
        while (writes.hasEnded(generation, nowNanos)) {
            if (passes == PASSES) {
                return true;
            }
            passes++;
            generation = writes.closeGeneration(nowNanos + (expiryNanos - begunNanos));
        }
        return nowNanos - expiryNanos >= 0;
    }
}
