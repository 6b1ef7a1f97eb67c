package io.helenus.engine.transaction;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an unfinished transaction keeps in a partition's register. No other transaction writes the partition meanwhile.
public sealed interface Holder {
    /// The part that all holders have.
    ///
    /// @param keyspace of the partition that is held
    /// @param epoch the metadata epoch of the coordinator; a node that is behind it cannot tell which tables exist
    /// @param millis how long others leave the attempt alone, counted on their own clocks from when they see it
    record Lease(AttemptId attempt, String keyspace, long epoch, int millis) {}

    Lease lease();

    default AttemptId attempt() {
        return lease().attempt();
    }

    /// The partition may be about to change, so it cannot be read either. The home knows the outcome.
    record Lock(Lease lease, PartitionAddress home) implements Holder {}

    /// The transaction has committed, and this partition, its home, has been written.
    ///
    /// @param timestamp the highest write timestamp of the transaction
    /// @param committedMicros by the coordinator's wall clock; compared with the time of a truncation
    /// @param writes one for each locked partition
    record CommitRecord(Lease lease, long timestamp, long committedMicros, List<Write> writes)
            implements Holder {}

    /// What a committed transaction does to one partition.
    ///
    /// @param mutation empty if it only reads the partition
    /// @param receipt null unless the partition stands for a request token
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Write(PartitionAddress address, byte[] mutation, @Nullable Receipt receipt) {
        boolean isEmpty() {
            return mutation.length == 0 && receipt == null;
        }
    }
}
