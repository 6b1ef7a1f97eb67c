package io.helenus.engine.query;

import io.helenus.engine.coordinator.request.WriteType;
import io.helenus.engine.coordinator.write.WriteCompletion;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.replica.PartitionLocks.Turn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tells the client when a write that could not be finished at once is done.
abstract class WaitingWrite extends WriteCompletion {
    private final Completion later;
    private final List<String> warnings;
    private final @Nullable Turn turn;

    /// @param turn that ends with the write
    WaitingWrite(Completion later, Request request, WriteType type, @Nullable Turn turn) {
        super(request.consistency, type);
        this.later = later;
        this.turn = turn;
        warnings = request.warnings();
    }

    /// Counts the write.
    abstract void measure();

    /// What the client is told when it is done.
    byte[] answer() {
        return Writing.VOID.clone();
    }

    @Override
    protected void written() {
        endTurn();
        measure();
        later.done(answer(), warnings);
    }

    @Override
    protected void notWritten(CqlException failure) {
        endTurn();
        later.failed(failure);
    }

    private void endTurn() {
        if (turn != null) {
            turn.end();
        }
    }
}
