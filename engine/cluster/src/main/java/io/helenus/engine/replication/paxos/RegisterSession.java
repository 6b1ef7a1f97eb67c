package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.replication.request.ResponseWaiter;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Runs [RegisterRequest]s concurrently until a deadline: on the thread that creates it, which blocks, or on an event
/// loop, where a wait throws [io.helenus.sstable.model.RestartException].
public final class RegisterSession {
    /// Long enough to share its timer with other waits.
    private static final long POLL_NANOS = 40_000_000;

    private final PaxosRequests paxos;

    private final Predicate<byte[]> isDecodable;
    private final BiPredicate<byte[], byte[]> hasDiverged;
    private final RegisterSessions.Waiter waiter;
    private long deadlineNanos;
    private @Nullable RegisterRequest unlimited;

    RegisterSession(
            PaxosRequests paxos,
            Predicate<byte[]> isDecodable,
            BiPredicate<byte[], byte[]> hasDiverged,
            RegisterSessions.Waiter waiter,
            long timeoutNanos) {
        this.isDecodable = isDecodable;
        this.hasDiverged = hasDiverged;
        this.waiter = waiter;
        this.paxos = paxos;
        deadlineNanos = paxos.nanoTime().getAsLong() + timeoutNanos;
    }

    PaxosRequests paxos() {
        return paxos;
    }

    boolean hasDiverged(Register committed, Proposal proposal) {
        try {
            RegisterChange change = RegisterChange.of(proposal);
            return change != null && hasDiverged.test(committed.value(), change.value());
        } catch (IndexOutOfBoundsException _) {
            return false; // see RegisterChoice.isUndecodable
        }
    }

    boolean isDecodable(byte[] value) {
        return isDecodable.test(value);
    }

    public ResponseWaiter waiter() {
        return waiter;
    }

    /// Lets the calling thread continue a session that began on an event loop.
    public void moveToThisThread() {
        waiter.moveToThisThread();
    }

    public void extend(long nanos) {
        deadlineNanos += nanos;
    }

    /// Lets one request at a time receive responses of any size.
    boolean tryUnlimited(RegisterRequest request) {
        if (unlimited == null || !unlimited.isUnlimited()) {
            unlimited = request;
        }
        return unlimited.equals(request);
    }

    public long nanosLeft() {
        return deadlineNanos - paxos.nanoTime().getAsLong();
    }

    /// Returns when all requests have an outcome. An exception of an update function passes through.
    public void await(List<RegisterRequest> requests) {
        WritesInFlight.Ticket ticket = paxos.calls().admission().writesInFlight().begin();
        try {
            advance(requests);
        } finally {
            ticket.end();
        }
    }

    private void advance(List<RegisterRequest> requests) {
        while (true) {
            boolean isOver = true;
            for (RegisterRequest request : requests) {
                isOver &= request.advance();
            }
            if (isOver) {
                return;
            }
            waiter.await(() -> isAnyReady(requests));
        }
    }

    /// As [#await(List)], for a request whose first step also depends on something that wakes no waiter.
    public void awaitPolling(RegisterRequest request) {
        boolean isReady = false;
        while (!isReady && nanosLeft() > 0) {
            isReady = await(request::isReady, POLL_NANOS);
        }
        await(List.of(request));
    }

    private static boolean isAnyReady(List<RegisterRequest> requests) {
        for (RegisterRequest request : requests) {
            if (request.isReady()) {
                return true;
            }
        }
        return false;
    }

    /// Waits for a condition whose change wakes [#waiter], but not beyond the deadline.
    ///
    /// @return whether it holds
    public boolean await(BooleanSupplier condition, long nanosMax) {
        if (!condition.getAsBoolean()) {
            Alarms.Alarm alarm = waiter.alarm(Math.min(nanosMax, nanosLeft()));
            waiter.await(() -> alarm.hasRung() || condition.getAsBoolean());
            alarm.cancel();
        }
        return condition.getAsBoolean();
    }

    /// Sleeps for a random time between half of `nanosMax` and all of it.
    public void backOff(long nanosMax) {
        boolean _ = await(() -> false, paxos.random().nextLong(nanosMax / 2, nanosMax));
    }
}
