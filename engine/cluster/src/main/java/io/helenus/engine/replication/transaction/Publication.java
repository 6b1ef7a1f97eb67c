package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.CommitRound;
import io.helenus.engine.replication.paxos.MutationList;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.schema.options.DecisionScope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes the mutations of a final commit directly, for reads that ignore locks. Their timestamps are fixed, so writing
/// them again with the apply changes nothing. One thread.
record Publication(TransactionServices services, RegisterSession session) {
    /// @return whether a quorum of this data centre, or of all replicas, has each mutation
    boolean toLocalQuorums(List<Holder.Write> writes) {
        return write(writes, _ -> true, ConsistencyLevel.QUORUM, true) == null;
    }

    /// Meets a client's consistency level in the tables whose reads need not be transactions.
    ///
    /// @param areOnQuorums whether the commits have reached quorums, which meets most levels in one data centre
    /// @return see [#afterCommit]; null if it is met
    @Nullable CqlException atClientLevel(
            List<Holder.Write> writes, ConsistencyLevel level, boolean areOnQuorums) {
        CqlException failure =
                write(writes, table -> isNeeded(table, level, areOnQuorums), level, false);
        return failure == null ? null : afterCommit(services, failure, level);
    }

    /// Whether [#atClientLevel] has to write a table's mutations, and wait for them.
    static boolean isNeeded(ReplicatedTable table, ConsistencyLevel level, boolean areOnQuorums) {
        return (table.hasMixedReads() || !table.isTransactional())
                && !(areOnQuorums && isMetByQuorum(table, level));
    }

    /// The error for writes that are decided but have not met a level. Its write type `SIMPLE` tells the client so.
    static CqlException afterCommit(
            TransactionServices services, CqlException failure, ConsistencyLevel level) {
        return switch (failure) {
            case CqlException.Request e -> e.ofWriteType(WriteType.SIMPLE.name());
            case CqlException.Unavailable e ->
                    services.calls()
                            .failures()
                            .writeTimeout(level, WriteType.SIMPLE, e.alive(), e.required());
            default -> services.unknown(failure);
        };
    }

    /// The error for a statement whose writes are only known to be on a quorum of its Paxos level; null if that meets its level.
    static @Nullable CqlException unconfirmedLevel(
            TransactionServices services, SerialStatement statement) {
        ConsistencyLevel level = statement.writeLevel;
        if (level == null
                || level == ConsistencyLevel.ANY
                || level == ConsistencyLevel.ONE
                || (statement.level.isLocal()
                        ? level.isLocal()
                        : level == ConsistencyLevel.QUORUM)) {
            return null;
        }
        for (ReplicatedTable table : statement.tables.values()) {
            if (!isMetByQuorum(table, level)) {
                return services.calls()
                        .failures()
                        .writeTimeout(level, WriteType.SIMPLE, 0, table.replicas().required(level));
            }
        }
        return null;
    }

    private @Nullable CqlException write(
            List<Holder.Write> writes,
            Predicate<ReplicatedTable> isWanted,
            ConsistencyLevel level,
            boolean isLocalEnough) {
        try {
            List<CommitRound> rounds = new ArrayList<>();
            for (Holder.Write write : writes) {
                PaxosKey key = write.address().key();
                ReplicatedTable table = services.table(key.table());
                if (table != null
                        && isWanted.test(table)
                        && !MutationList.split(write.mutation()).isEmpty()) {
                    rounds.add(
                            CommitRound.ofMutation(session, key, table, write.mutation(), level));
                }
            }
            for (CommitRound round : rounds) {
                CqlException failure = round.await(session, isLocalEnough);
                if (failure != null) {
                    return failure;
                }
            }
            return null;
        } catch (CqlException e) { // the node is shutting down, or a table is not open
            return e;
        }
    }

    private static boolean isMetByQuorum(ReplicatedTable table, ConsistencyLevel level) {
        TableReplicas placement = table.replicas();
        if (table.scope() != DecisionScope.CLUSTER
                && (level.isLocal()
                        || placement.required(level) == 1
                        || level == ConsistencyLevel.QUORUM && !table.scope().isRegional())) {
            return true;
        }
        return !placement.spansDatacenters()
                && placement.required(level) <= placement.required(ConsistencyLevel.QUORUM);
    }
}
