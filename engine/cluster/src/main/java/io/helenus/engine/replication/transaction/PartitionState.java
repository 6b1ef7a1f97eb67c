package io.helenus.engine.replication.transaction;

import io.helenus.engine.replication.paxos.Register;
import io.helenus.engine.replication.paxos.RegisterChange;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The value of a partition's Paxos register, with its transitions. Immutable.
///
/// @param timestamp the highest write timestamp of the transactions that have committed here
/// @param fence no attempt with a number up to this may commit with this partition as its home
/// @param commits how many transactions have committed here
/// @param recent the nonces of the last of them, the latest first
/// @param isPlain whether the last commit was of a table without a `transactional_mode`, and so concerns no transaction
public record PartitionState(
        long timestamp,
        long fence,
        long commits,
        List<Long> recent,
        @Nullable Holder holder,
        @Nullable Receipt receipt,
        PartitionHistory history,
        boolean isPlain) {
    static final int RECENT_MAX = 8;
    static final byte[] NO_MUTATION = {};

    private static final PartitionState BLANK =
            new PartitionState(0, 0, 0, List.of(), null, null, PartitionHistory.NONE, false);

    public static PartitionState of(Register register) {
        return register.version() == 0 ? BLANK : PartitionStateCodec.decode(register.value());
    }

    /// The value of an expiring register.
    static PartitionState of(Receipt receipt) {
        return new PartitionState(0, 0, 0, List.of(), null, receipt, PartitionHistory.NONE, false);
    }

    /// Whether a proposed value was computed without the last transaction of a committed one.
    static boolean hasDiverged(byte[] committed, byte[] proposed) {
        try {
            PartitionState base = PartitionStateCodec.decode(committed);
            PartitionState next = PartitionStateCodec.decode(proposed);
            return !base.recent.isEmpty()
                    && next.commits - base.commits < RECENT_MAX
                    && !next.recent.contains(base.recent.getFirst());
        } catch (ReplicaFormatException _) {
            return false; // the request reports it
        }
    }

    /// Whether the rows may be about to change, or have a write whose commit is not known to be final.
    boolean isLocked() {
        return holder instanceof Holder.Lock
                || holder instanceof Holder.CommitRecord record && record.nextHome() != null;
    }

    boolean isHeldBy(AttemptId attempt) {
        return holder != null && holder.attempt().equals(attempt);
    }

    boolean hasCommitted(AttemptId attempt) {
        return recent.contains(attempt.nonce());
    }

    /// For a table home that an attempt has locked: whether recovery may have removed the lock without the write.
    boolean mayHaveAborted(AttemptId attempt) {
        return fence >= attempt.number() && !isHeldBy(attempt) && !hasCommitted(attempt);
    }

    /// Whether [#recent] has every transaction that has committed since an earlier state.
    boolean remembersAllSince(PartitionState earlier) {
        return commits - earlier.commits <= RECENT_MAX;
    }

    /// @param next null to release the partition
    PartitionState heldBy(@Nullable Holder next) {
        return new PartitionState(
                timestamp, fence, commits, recent, next, receipt, history, isPlain && next == null);
    }

    PartitionState fencing(AttemptId attempt) {
        long raised = Math.max(fence, attempt.number());
        return new PartitionState(
                timestamp, raised, commits, recent, holder, receipt, history, isPlain);
    }

    /// The state after a transaction's write, without a holder.
    PartitionState committed(AttemptId attempt, long writeTimestamp, Holder.Write write) {
        assert holder == null || isHeldBy(attempt)
                : "A commit replaces the holder of " + write.address();
        PartitionHistory next = Objects.requireNonNullElse(write.history(), history);
        assert next.expiredSeconds() >= history.expiredSeconds()
                : "Expiry goes back in " + write.address();
        long seconds = TimeUnit.MICROSECONDS.toSeconds(attempt.number());
        List<Long> latest = new ArrayList<>(RECENT_MAX);
        latest.add(attempt.nonce());
        latest.addAll(recent.subList(0, Math.min(recent.size(), RECENT_MAX - 1)));
        return new PartitionState(
                Math.max(timestamp, writeTimestamp),
                fence,
                commits + 1,
                latest,
                null,
                write.receipt() == null ? receipt : write.receipt(),
                next.withoutExpiredReceipts(seconds),
                false);
    }

    PartitionState asPlain() {
        return new PartitionState(
                timestamp, fence, commits, recent, holder, receipt, history, true);
    }

    RegisterChange toChange() {
        return new RegisterChange(
                PartitionStateCodec.encode(this), holder != null, false, isPlain, NO_MUTATION);
    }

    /// Scans and the commit log archive see only what is committed, so a mutation or a commit record is synced.
    RegisterChange toChange(byte[] mutation) {
        boolean isSynced = mutation.length > 0 || holder instanceof Holder.CommitRecord;
        return new RegisterChange(
                PartitionStateCodec.encode(this), holder != null, isSynced, isPlain, mutation);
    }
}
