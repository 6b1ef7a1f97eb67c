package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.read.ReadCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// An ordinary read by partition key as a read-only transaction.
///
/// @param command must not be changed or reused
/// @param reader builds the response, anew each time it is called
public record PartitionRead(ReadCommand command, Consumer<Snapshot> reader) implements Transaction {
    /// Scans and vector searches are not isolated, and with `mixed_reads` only serial reads are.
    public static boolean isNeededFor(ReadCommand command, ConsistencyLevel level) {
        ReplicatedTable table = command.table();
        return table.isTransactional()
                && (level.isSerial() || !table.hasMixedReads())
                && command.isByKey();
    }

    @Override
    public List<Participant> participants() {
        int count = command.partitions();
        List<Participant> participants = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            participants.add(
                    new Participant(
                            command.table(), command.partitionOf(i), count == 1 ? command : null));
        }
        return participants;
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public Evaluation evaluate(Snapshot snapshot) {
        reader.accept(snapshot);
        return new Evaluation(new byte[0], null);
    }
}
