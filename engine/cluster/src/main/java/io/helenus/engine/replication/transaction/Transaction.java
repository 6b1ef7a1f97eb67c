package io.helenus.engine.replication.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.write.MutationBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement as [Transactions] executes it. One thread at a time, and only until that call returns.
public interface Transaction {
    /// The result of one evaluation.
    ///
    /// @param result for the client; stored if there is a request token
    /// @param writes at most one mutation for each participant, unless each is a change of its own; valid until the next evaluation; null for none
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Evaluation(byte[] result, @Nullable MutationBatch writes) {}

    /// Every partition that may be read or written, in any order. Of duplicates, the first with rows counts.
    List<Participant> participants();

    /// Whether no evaluation writes. Such a transaction takes no locks unless it meets a writer.
    boolean isReadOnly();

    /// The client's level, which writes have to meet unless the `transactional_mode` is `full`.
    default ConsistencyLevel consistency() {
        return ConsistencyLevel.QUORUM;
    }

    /// The client's serial level, which is that of Paxos for a table without a `transactional_mode`.
    default ConsistencyLevel serialConsistency() {
        return ConsistencyLevel.SERIAL;
    }

    /// Statements of one schema epoch can be decided together. Negative for one that has to run on its own thread.
    default long groupEpoch() {
        return -1;
    }

    /// Whether it needs only the timestamps of stored rows.
    default boolean isBlind() {
        return false;
    }

    /// Whether it passes the latest timestamp of all its rows to [PartitionSnapshots#timestamp], which then need not read them.
    default boolean knowsLatestTimestamp() {
        return false;
    }

    /// The statement for a [StatementDecoder] on another node; null if it has to run here.
    default byte @Nullable [] encode() {
        return null;
    }

    /// The result of every evaluation that writes; null if that depends on the rows.
    default byte @Nullable [] resultIfApplied() {
        return null;
    }

    default @Nullable RequestToken token() {
        return null;
    }

    /// Makes the retry of a write safe at less cost than a token. Only for transactional tables. A write to several
    /// tables needs a token as well. [#encode] has to include it.
    default @Nullable InvocationId invocation() {
        return null;
    }

    /// Whether a retry with the same token gets this result. If not, its evaluation has no writes, and the retry is evaluated.
    default boolean isReplayed(byte[] result) {
        return true;
    }

    /// Whether it limits its size by a measure of its own, instead of [Transactions#BYTES_MAX]. It still has to fit the commit log.
    default boolean limitsOwnSize() {
        return false;
    }

    /// Adds a warning to the response, about writes that the evaluation has left without a change mark.
    default void warn(String text) {}

    /// Reads, checks the conditions and encodes the writes, without side effects. It is called again after a conflict,
    /// and may block. An exception aborts the transaction and reaches the caller.
    Evaluation evaluate(PartitionSnapshots snapshot);
}
