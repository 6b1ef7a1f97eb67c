package io.helenus.engine.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.coordinator.read.ReadExecutor;
import io.helenus.engine.coordinator.request.CoordinatorEnvironment;
import io.helenus.engine.coordinator.request.ReplicaClient;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.paxos.PaxosRequests;
import io.helenus.engine.paxos.RegisterSession;
import io.helenus.engine.storage.StorageEngine;
import java.util.Queue;

/// The dependencies that all transactions of a node share. Any thread.
///
/// @param idleReaders for reuse by the next transaction
record TransactionServices(
        StorageEngine storage,
        CoordinatorEnvironment environment,
        PaxosRequests paxos,
        TransactionStatistics statistics,
        Queue<ReadExecutor> idleReaders) {
    /// A transaction makes three Paxos decisions in a row before it responds.
    private static final int LWT_TIMEOUTS = 3;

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
        return LWT_TIMEOUTS * calls().timeouts().conditional().toNanos();
    }

    /// For the calling thread.
    RegisterSession newSession() {
        return new RegisterSession(paxos, timeoutNanos());
    }

    /// The error for a transaction that has not committed and never will.
    CqlException timeout(int conflicts) {
        return calls().failures().contention(ConsistencyLevel.SERIAL, 0, 1, conflicts);
    }
}
