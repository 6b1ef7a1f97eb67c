package io.helenus.engine.replication.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterRequest.Outcome;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.read.ReplicaReadMerger;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Executes a read-only transaction without locks or writes: it reads the registers and rows, evaluates, and reads the
/// registers again. If no partition was locked or written meanwhile, the rows were all current between the two rounds.
/// One thread.
final class OptimisticRead {
    private static final int TRIES_MAX = 3;

    /// About the time that a writer needs to finish.
    private static final long BACK_OFF_NANOS = 2_000_000;

    private final TransactionServices services;
    private final RegisterSession session;
    private final SortedMap<PaxosKey, Member> byKey;
    private final List<Member> members;

    OptimisticRead(
            TransactionServices services,
            RegisterSession session,
            SortedMap<PaxosKey, Member> members) {
        this.services = services;
        this.session = session;
        byKey = members;
        this.members = List.copyOf(members.values());
    }

    /// @return null if writers were in the way
    byte @Nullable [] run(Transaction transaction) {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            if (tries > 0) {
                session.backOff(BACK_OFF_NANOS);
            }
            List<Long> before = readCommitCounts(true);
            if (before == null) {
                continue;
            }
            byte[] result;
            try (TransactionSnapshot snapshot = new TransactionSnapshot(services, session, byKey)) {
                result = transaction.evaluate(snapshot).result();
                if (isAtomic(snapshot)) {
                    return result;
                }
            }
            if (before.equals(readCommitCounts(false))) {
                return result;
            }
        }
        return null;
    }

    /// The package explains why equal responses for one partition need no second round.
    private boolean isAtomic(TransactionSnapshot snapshot) {
        return members.size() == 1
                && services.hasShortcuts()
                && !snapshot.hasReadSeparately()
                && members.getFirst().rows instanceof ReplicaReadMerger rows
                && rows.isUnanimous();
    }

    /// @return null if a partition is locked or being written
    private @Nullable List<Long> readCommitCounts(boolean withRows) {
        for (int from = 0; from < members.size(); from += Member.AT_ONCE_MAX) {
            List<Member> some =
                    members.subList(from, Math.min(members.size(), from + Member.AT_ONCE_MAX));
            some.forEach(member -> member.request.read(withRows ? member.command : null));
            session.await(Member.requests(some));
        }
        Long[] counts = new Long[members.size()];
        for (int i = 0; i < counts.length; i++) {
            Member member = members.get(i);
            CqlException failure = member.request.failure();
            if (failure != null) {
                throw failure;
            }
            PartitionState state = member.state();
            if (member.request.outcome() != Outcome.READ || state.isLocked()) {
                return null;
            }
            counts[i] = state.commits();
            member.rows = member.request.rows();
        }
        return List.of(counts);
    }
}
