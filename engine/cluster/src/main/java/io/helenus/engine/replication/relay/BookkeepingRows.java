package io.helenus.engine.replication.relay;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.FutureCompletion;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;

/// Reads and writes the rows of a change log that are not changes: relay checkpoints, and the quiet periods of DynamoDB streams.
/// Any thread that may block.
///
/// @param token of the partition
public record BookkeepingRows(
        Coordinator coordinator, ReplicatedTable log, long token, ConsistencyLevel level) {
    /// Takes the rows in the order of their ids.
    @FunctionalInterface
    public interface Visitor {
        /// @return false to end the read
        boolean visit(ChangeId id, byte[] entry, int offset, int length);
    }

    /// @throws CqlException if too few replicas respond
    public void read(Visitor visitor) {
        ReadCommand command = new ReadCommand();
        var _ = command.scan(log, null, token, token);
        try (ReadExecutor reads = coordinator.newReads();
                RowAccess access = reads.open(command, level, true);
                RowCursor rows = access.scan()) {
            while (ChangeStreams.nextRow(rows)) {
                ChangeId id = ChangeStreams.id(rows.keyArray(), rows.keyOffset());
                if (id.time() >= 0
                        || !visitor.visit(
                                id, rows.valueArray(), rows.valueOffset(), rows.valueLength())) {
                    return;
                }
            }
        } catch (RuntimeException e) {
            throw coordinator.readFailed(e, level);
        }
    }

    /// @throws CqlException if too few replicas respond
    public void write(long schemaEpoch, byte[] key, byte[] entry) {
        ByteWriter mutation = ChangeStreams.mutation(token, schemaEpoch, key, entry);
        FutureCompletion written = new FutureCompletion(level, WriteType.SIMPLE);
        if (!coordinator.write(log, mutation, written)
                && BlockingWaiter.failureOf(written.result) instanceof CqlException failure) {
            throw failure;
        }
    }
}
