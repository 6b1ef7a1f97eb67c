package io.helenus.engine.coordinator;

import io.helenus.engine.coordinator.PartitionQueues.Turn;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.storage.mutation.WriteCallback;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Hears how a write ended that could not end at once. One call, on any thread, which must be short.
public abstract class WriteEnd implements WriteCallback {
    private final ConsistencyLevel consistency;
    private final WriteType type;
    private @Nullable FailureAnswers failures; // set before the write begins
    private @Nullable Turn turn;
    private volatile @Nullable BooleanSupplier expiry;

    protected WriteEnd(ConsistencyLevel consistency, WriteType type) {
        this.consistency = consistency;
        this.type = type;
    }

    WriteEnd with(FailureAnswers answers) {
        failures = answers;
        return this;
    }

    /// @param held that ends with the write
    WriteEnd in(Turn held) {
        turn = held;
        return this;
    }

    /// Gives the write a deadline. After it, a write that has not begun is dropped, and one that is applied is reported as
    /// a timeout. The partition lock is held until the write has really ended, so the next holder reads its result.
    WriteEnd expiresWhen(BooleanSupplier isPast) {
        expiry = isPast;
        return this;
    }

    @Override
    public final boolean isExpired() {
        BooleanSupplier isPast = expiry;
        return isPast != null && isPast.getAsBoolean();
    }

    private void endTurn() {
        if (turn != null) {
            turn.end();
        }
    }

    ConsistencyLevel consistency() {
        return consistency;
    }

    WriteType type() {
        return type;
    }

    /// As many replicas have it as the client wants.
    protected abstract void written();

    protected abstract void notWritten(CqlException failure);

    @Override
    public final void applied() {
        if (isExpired()) {
            failed(RequestDroppedException.expired());
            return;
        }
        endTurn();
        written();
    }

    @Override
    public final void failed(Throwable failure) {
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
