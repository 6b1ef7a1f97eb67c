package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.WriteRound;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds the messages and the commit of one register's requests, and the errors of their rounds.
///
/// @param table null if it has been dropped
record RegisterRounds(
        RegisterSession session,
        PaxosKey key,
        TableReplicas placement,
        @Nullable ReplicatedTable table,
        ConsistencyLevel level) {
    /// The level of a commit that reaches a quorum of the acceptors.
    ConsistencyLevel quorum() {
        return switch (level) {
            case SERIAL -> ConsistencyLevel.QUORUM;
            case LOCAL_SERIAL -> ConsistencyLevel.LOCAL_QUORUM;
            default -> level;
        };
    }

    /// Whether only the replicas of this data centre store the register.
    boolean isRegional() {
        return table != null && table.scope().isRegional();
    }

    /// The metrics of LWTs leave out transactional tables.
    void count(PaxosStatistics.Event event) {
        if (table != null && !table.isTransactional()) {
            session.paxos().statistics().add(event);
        }
    }

    PaxosMessage.Header header(long priority, int responseBytesMax, Ballot next) {
        return new PaxosMessage.Header(
                key,
                PaxosCommit.keptSeconds(table),
                isRegional(),
                table == null ? 0 : table.incarnation(),
                priority,
                responseBytesMax,
                next);
    }

    /// A request for an acceptor's state, without rows or an accepted value.
    byte[] peek(long priority) {
        return header(priority, 0, Ballot.NONE).prepare(Ballot.NONE, null);
    }

    /// @param replicas null if this node is alone
    PaxosRound round(
            byte[] request, @Nullable ReplicaSet replicas, int required, boolean isProposal) {
        PaxosRequests paxos = session.paxos();
        Runnable wake = session.waiter()::wake;
        PaxosRound round =
                new PaxosRound(paxos.calls(), paxos.server(), request, required, isProposal, wake);
        round.findDivergenceWith(this::hasDiverged);
        if (replicas != null) {
            round.limitEpochTo(() -> placement.lastEpochOf(replicas));
        }
        return round;
    }

    /// Data centres that decide at `LOCAL_SERIAL` overwrite each other's registers, so there it takes a wrong clock as well.
    private boolean hasDiverged(Register committed, Proposal proposal) {
        boolean hasOneOrder =
                !placement.spansDatacenters()
                        || isRegional()
                        || level == ConsistencyLevel.SERIAL
                                && (table == null || !table.hasMixedQuorums());
        long nowMicros = session.paxos().calls().nowMillis() * 1_000;
        return (hasOneOrder || StaleProposals.isInFuture(proposal.ballot(), nowMicros))
                && session.hasDiverged(committed, proposal);
    }

    /// Null unless a retry would not help.
    @Nullable CqlException failureOf(PaxosRound round, int required, boolean isAlone) {
        ClientErrors errors = session.paxos().calls().failures();
        Map<ReplicaNode, RuntimeException> failures = round.blockingFailures();
        if (!failures.isEmpty()) {
            return errors.writeFailure(level, WriteType.CAS, round.granted(), required, failures);
        }
        RuntimeException local = isAlone ? round.localFailure() : null;
        return local == null ? null : errors.refused(local, level, WriteType.CAS);
    }

    CqlException corruption() {
        ClientErrors errors = session.paxos().calls().failures();
        return errors.ofWrite(RegisterChoice.corruption(key, table), level, WriteType.CAS);
    }

    EarlyCommit earlyCommit(Proposal proposal, ReplicaSet replicas) {
        return new EarlyCommit(
                session.paxos().calls(),
                () -> placement.lastEpochOf(replicas),
                proposal.ballot(),
                peek(RegisterRequest.NO_PRIORITY),
                PaxosCommit.payload(key, table, proposal, replicas));
    }

    /// Whether a proposal with a synced commit should carry that. Only an uncontended write stays on its event loop, so the
    /// additional fsync in a row delays no other.
    boolean mayCarryCommit(int required) {
        return required == 2
                && level.isSerial()
                && !session.waiter().mayBlock()
                && session.paxos().server().syncsQuickly();
    }

    /// @param request the message of the proposal
    EarlyCommit carriedCommit(byte[] request, Proposal proposal, ReplicaSet replicas) {
        return new EarlyCommit(
                session.paxos().calls(),
                () -> placement.lastEpochOf(replicas),
                Ballot.NONE,
                request,
                PaxosCommit.payload(key, table, proposal, replicas));
    }

    /// The replica that need not fsync a commit, because this node and another one are enough; null if there is none. A backup
    /// records only synced commits, so to it that replica is one whose copy is late. Locks and commit records are synced on all.
    private @Nullable ReplicaNode unneeded(
            Proposal decided, ReplicaSet replicas, ReplicaNode committed, ConsistencyLevel wanted) {
        if (RegisterChange.isHeld(decided)
                || replicas.size() != 3
                || replicas.writes() != 3
                || placement.spansDatacenters()
                || placement.required(wanted) > 2) {
            return null;
        }
        for (int i = 0; i < replicas.writes(); i++) {
            ReplicaNode node = replicas.write(i);
            if (!node.isSelf() && !node.equals(committed)) {
                return node.isUp() ? node : null;
            }
        }
        return null;
    }

    /// Sends a decided proposal to all replicas. Those of another region get only its mutation.
    ///
    /// @param early of that proposal; null if it has none
    /// @param lateNanos taken from the write timeout
    CommitRound commit(
            Proposal decided,
            @Nullable EarlyCommit early,
            @Nullable ReplicaSet replicas,
            ConsistencyLevel consistency,
            long lateNanos) {
        CommitRound round = new CommitRound(session.paxos().calls(), session.waiter());
        byte[] payload =
                early == null ? PaxosCommit.payload(key, table, decided, replicas) : early.commit();
        Consumer<WriteRound> start = early == null ? WriteRound::begin : early::begin;
        ReplicaNode committed = early == null ? null : early.committedOn();
        if (committed != null && replicas != null) {
            ReplicaNode last = unneeded(decided, replicas, committed, consistency);
            start =
                    last == null
                            ? start
                            : write -> round.beginAfter(write, committed, last, payload);
        }
        boolean isSplit = replicas != null && isRegional();
        round.begin(
                payload,
                placement,
                replicas != null && isSplit ? replicas.local() : replicas,
                consistency,
                table == null ? 0 : table.graceSeconds(),
                lateNanos,
                start);
        if (isSplit && table != null && replicas != null) {
            CommitRound.replicate(session.paxos().calls(), table, decided, replicas);
        }
        return round;
    }
}
