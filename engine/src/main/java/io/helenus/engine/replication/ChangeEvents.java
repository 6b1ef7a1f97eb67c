package io.helenus.engine.replication;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.changefeed.capture.ChangeCapture;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.storage.changefeed.ChangeKind;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Records in a table's change feed what bypasses the write path: a truncation or a load. The caller records an event
/// after the table has changed, and reports success only after that, so a consumer that reads the table because of the
/// event finds the result. A table without a feed records nothing. Any thread.
public final class ChangeEvents {
    private final Coordinator coordinator;

    public ChangeEvents(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    /// Records the truncation of a table once it has succeeded. Does not block.
    public CompletionStage<Void> recordTruncation(
            ReplicatedTable table, CompletionStage<?> truncation) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        Callbacks.whenComplete(
                truncation,
                (_, failure) -> {
                    if (failure == null) {
                        record(table.id(), ChangeKind.TRUNCATE, result);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    /// Records that rows were loaded into a table. Blocks until a quorum of every token range has the event.
    public void recordLoad(UUID tableId) throws IOException {
        CompletableFuture<Void> result = new CompletableFuture<>();
        record(tableId, ChangeKind.LOAD, result);
        Throwable failure = BlockingWaiter.failureOf(result);
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private void record(UUID tableId, ChangeKind kind, CompletableFuture<Void> result) {
        ReplicatedTable table = coordinator.environment().tables().apply(tableId);
        if (table == null || !table.changeFeed().isEnabled()) {
            result.complete(null);
            return;
        }
        Written written = new Written(table, result);
        try {
            if (coordinator.write(ChangeCapture.event(table, kind), written)) {
                written.written();
            }
        } catch (RuntimeException e) {
            written.fail(e);
        }
    }

    private static final class Written extends WriteCompletion {
        private final ReplicatedTable table;
        private final CompletableFuture<Void> result;

        Written(ReplicatedTable table, CompletableFuture<Void> result) {
            super(ConsistencyLevel.QUORUM, WriteType.UNLOGGED_BATCH);
            this.table = table;
            this.result = result;
        }

        @Override
        protected void written() {
            result.complete(null);
        }

        @Override
        protected void notWritten(CqlException failure) {
            fail(failure);
        }

        void fail(RuntimeException cause) {
            result.completeExceptionally(
                    new IllegalStateException(
                            "Table %s was changed, but its change feed may lack the event (%s); repeat the operation"
                                    .formatted(table.store(), cause.getMessage()),
                            cause));
        }
    }
}
