package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReplicaReadMerger;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.model.BlockNotCachedException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The dependencies that all Paxos requests of this node share. Any thread.
///
/// @param server this node's acceptor
/// @param random for any thread
/// @param threads continue the requests that have to block, which an event loop must not
public record PaxosRequests(
        ReplicaClient calls,
        PaxosAcceptor server,
        Ballots ballots,
        MonotonicClock nanoTime,
        Timer timer,
        RandomGenerator random,
        Executor threads,
        ChangeOrder changeOrder,
        PaxosStatistics statistics) {
    /// Commits every decided mutation of a command's partitions to a quorum, so that a quorum read sees it. A
    /// scan sees what a quorum has, as in Cassandra.
    ///
    /// @param mayWait for other nodes; else this throws [BlockNotCachedException]
    /// @return the rows of a single partition, if no further round is needed to read them; otherwise null
    public @Nullable ReplicaReadMerger finish(
            ReadCommand command, ConsistencyLevel level, boolean mayWait) {
        if (!mayWait) {
            throw BlockNotCachedException.INSTANCE;
        }
        // A vector search is not a transaction, and must not propose anything next to a register.
        if (command.kind() == ReadCommand.Kind.SCAN || command.table().isTransactional()) {
            return null;
        }
        if (command.partitions() == 1 && command.isByKey()) {
            return new PaxosRequest(
                            this, command.table(), command.partitionOf(0), level, null, null)
                    .read(command.copy());
        }
        for (int i = 0; i < command.partitions(); i++) {
            new PaxosRequest(this, command.table(), command.partitionOf(i), level, null, null)
                    .begin();
        }
        return null;
    }
}
