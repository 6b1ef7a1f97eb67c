package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.forward.HotPartitions;
import io.helenus.engine.replication.paxos.PaxosRequests;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.paxos.RegisterSessions;
import io.helenus.engine.replication.paxos.StandingPromises;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.transaction.Holder.TableHome;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.util.threads.StripedPool;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The dependencies that all transactions of a node share. Any thread.
///
/// @param idleReaders for reuse by the next transaction
/// @param run random for each run of the node
/// @param locks of the LWTs of a keyspace that has no other replica
record TransactionServices(
        StorageEngine storage,
        CoordinatorEnvironment environment,
        PaxosRequests paxos,
        RegisterSessions sessions,
        TransactionStatistics statistics,
        StripedPool<ReadExecutor> idleReaders,
        long run,
        HotPartitions hot,
        OwnReceipts ownReceipts,
        StandingPromises standing,
        PartitionLocks locks,
        WriteClock writeClock) {
    /// A transaction makes three Paxos decisions in a row before it responds.
    private static final int LWT_TIMEOUTS = 3;

    private static final int GROUP_BYTES_MAX = 256 << 10;

    ReplicaClient calls() {
        return paxos.calls();
    }

    long nanoTime() {
        return environment.nanoTime().getAsLong();
    }

    long wallMicros() {
        return environment.clock().micros();
    }

    long timeoutNanos() {
        return LWT_TIMEOUTS * lwtTimeoutNanos();
    }

    long lwtTimeoutNanos() {
        return calls().timeouts().conditional().toNanos();
    }

    /// Limits each of the parts that a proposal can have beside its first statement: the other statements' writes, the writes of its
    /// predecessors, and the history.
    int groupBytesMax() {
        return Math.min(GROUP_BYTES_MAX, calls().repairBytesMax() / 4);
    }

    /// For the calling thread.
    RegisterSession newSession() {
        return sessions.open(timeoutNanos());
    }

    /// @return null if the table has been dropped
    /// @throws CqlException if this node could not open it, and so has to leave it to other nodes
    @Nullable ReplicatedTable table(UUID id) {
        return switch (environment.tables().lookup(id)) {
            case Lookup.Open(ReplicatedTable table) -> table;
            case Lookup.Ended(_) -> null;
            case Lookup.NotYetKnown(_), Lookup.Unavailable(_) ->
                    throw error(
                            ErrorCode.WRITE_TIMEOUT,
                            0,
                            "Table %s is not open on this node".formatted(id));
        };
    }

    /// Whether this node knows that a table has been dropped, truncated or restored since a transaction began.
    boolean hasEnded(TableHome home) {
        ReplicatedTable table = table(home.table());
        return table == null || table.incarnation() > home.incarnation();
    }

    /// Like [#timeout], after which a client may retry as well.
    CqlException tableEnded(TableHome home) {
        return error(
                ErrorCode.WRITE_TIMEOUT,
                0,
                "The transaction was not applied: its table %s was dropped or truncated meanwhile"
                        .formatted(home.table()));
    }

    /// The error for a transaction that has not committed and never will.
    CqlException timeout(int conflicts) {
        return error(
                ErrorCode.WRITE_TIMEOUT,
                conflicts,
                "The transaction timed out after %s retries: other transactions held its partitions, or too few replicas responded"
                        .formatted(conflicts));
    }

    /// The error for a transaction that may have committed.
    CqlException unknown(RuntimeException cause) {
        return error(
                ErrorCode.CAS_WRITE_UNKNOWN,
                0,
                "It is unknown whether the transaction has committed; a retry is safe only with a request token. "
                        + cause.getMessage());
    }

    /// The errors concern several partitions, so their replica counts only say that something was missing.
    private static CqlException error(ErrorCode code, int conflicts, String message) {
        return new CqlException.Request(
                code,
                ConsistencyLevel.SERIAL.code(),
                0,
                1,
                false,
                WriteType.CAS.name(),
                Map.of(),
                conflicts,
                message);
    }
}
