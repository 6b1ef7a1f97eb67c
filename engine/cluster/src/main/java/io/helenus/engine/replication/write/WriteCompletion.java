package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.storage.mutation.WriteCallback;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The callback of a write that does not finish within the call. Called once, on any thread; it must return quickly.
public abstract class WriteCompletion implements WriteCallback {
    private final ConsistencyLevel consistency;
    private final WriteType type;
    private @Nullable ClientErrors failures; // set before the write begins
    private @Nullable Turn turn; // likewise
    private WritesInFlight.@Nullable Ticket ticket; // likewise
    private volatile @Nullable BooleanSupplier expiry;

    protected WriteCompletion(ConsistencyLevel consistency, WriteType type) {
        this.consistency = consistency;
        this.type = type;
    }

    public WriteCompletion with(ClientErrors answers) {
        failures = answers;
        return this;
    }

    /// @param held ends when the write is visible on this node, or has failed
    public WriteCompletion in(Turn held) {
        turn = held;
        return this;
    }

    /// Starts a write of which this is the completion, and counts it as in flight until it has an outcome.
    ///
    /// @param write returns whether it is done; otherwise it calls this completion later
    /// @return that result
    public final boolean counted(WritesInFlight writes, BooleanSupplier write) {
        if (ticket != null) { // a further step of the same write
            return write.getAsBoolean();
        }
        ticket = writes.begin();
        boolean isDone = true;
        try {
            isDone = write.getAsBoolean();
            return isDone;
        } finally {
            if (isDone) {
                endTicket();
            }
        }
    }

    private void endTicket() {
        WritesInFlight.Ticket held = ticket;
        if (held != null) {
            ticket = null;
            held.end();
        }
    }

    /// Gives the write a deadline. After it, a write that has not begun is dropped, and one that is applied is reported as
    /// a timeout. The partition lock is held until the write has really ended, so the next holder reads its result.
    public WriteCompletion expiresWhen(BooleanSupplier isPast) {
        expiry = isPast;
        return this;
    }

    @Override
    public final boolean isExpired() {
        BooleanSupplier isPast = expiry;
        return isPast != null && isPast.getAsBoolean() || isPastRequestDeadline();
    }

    /// Whether the request has a timeout of its own that has passed. The write then expires, too.
    protected boolean isPastRequestDeadline() {
        return false;
    }

    final void endTurn() {
        if (turn != null) {
            turn.end();
        }
    }

    public ConsistencyLevel consistency() {
        return consistency;
    }

    public WriteType type() {
        return type;
    }

    /// The write is about to be sent to replicas. If it succeeds, [#settled] follows.
    public void replicating() {}

    /// The write to this node as the only replica has to wait until storage has caught up.
    public void heldBack() {}

    /// A replica has acknowledged the write, whether the consistency level counts it or not.
    public void acknowledgedBy(ReplicaNode replica) {}

    /// Every replica has acknowledged or missed the write, perhaps within the call that began it.
    public void settled() {}

    /// This node has refused a counter update that it leads, and no node has applied it. The failure follows.
    public void declined() {}

    /// As many replicas have it as the client wants.
    protected abstract void written();

    protected abstract void notWritten(CqlException failure);

    @Override
    public final void applied() {
        if (isExpired()) {
            failed(RequestDroppedException.expired());
            return;
        }
        endTicket();
        endTurn();
        written();
    }

    @Override
    public final void failed(Throwable failure) {
        endTicket();
        endTurn();
        if (failure instanceof CqlException known) {
            notWritten(known);
            return;
        }
        if (failures == null) {
            throw new IllegalStateException("The write has not begun");
        }
        notWritten(failures.ofWrite(failure, consistency, type));
    }
}
