package io.helenus.engine.replication.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.Ballot;
import io.helenus.engine.replication.paxos.ClaimRenewal;
import io.helenus.engine.replication.paxos.OpenBallot;
import io.helenus.engine.replication.paxos.Register;
import io.helenus.engine.replication.paxos.RegisterChange;
import io.helenus.engine.replication.paxos.RegisterRequest;
import io.helenus.engine.replication.paxos.RegisterRequest.Outcome;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.transaction.Holder.CommitRecord;
import io.helenus.engine.replication.transaction.Holder.Lease;
import io.helenus.engine.replication.transaction.Holder.Lock;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.sstable.model.RestartException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One attempt to decide a plan, up to its commit point: locks all partitions but the home, and decides on the home. One
/// thread.
final class TransactionAttempt {
    /// Twice the round trips for which an uncontended attempt with a change feed holds a lock.
    private static final int LEASE_ROUNDS = 12;

    /// How an attempt ends, unless it throws.
    sealed interface End {}

    /// @param record null if there are no locks, or nothing is written
    /// @param writes one for each partition; empty if the outcome needed no proposal
    record Committed(@Nullable CommitRecord record, List<Holder.Write> writes) implements End {}

    /// An earlier request with the same token has committed.
    record Repeated(Receipt receipt) implements End {}

    /// Recovery has aborted the attempt, or one with a higher number.
    record Fenced(long fence) implements End {}

    /// A commit that has been proposed and may be decided.
    ///
    /// @param base the home's register that it replaces
    /// @param ballot in which it was first proposed
    private record Pending(
            Register base, Ballot ballot, RegisterChange change, Committed outcome) {}

    private final TransactionServices services;
    private final RegisterSession session;
    private final AttemptPlan plan;
    private final ConflictWait conflicts;
    private final AttemptId id;
    private int leaseMillis;
    private final ParticipantState home;
    private final List<ParticipantState> others;
    private final AttemptChanges changes;
    private final Decisions decisions;
    private final PromiseChain chain;
    private boolean isBegun;
    private boolean hasNextPromise;
    private @Nullable RuntimeException failureOnLoop;
    private @Nullable Pending pending;
    private @Nullable End end;
    private @Nullable ClaimRenewal claim;

    TransactionAttempt(
            TransactionServices services,
            AttemptPlan plan,
            ConflictWait conflicts,
            AttemptId id,
            int leaseMillis) {
        this.services = services;
        session = plan.session();
        this.plan = plan;
        this.conflicts = conflicts;
        this.id = id;
        this.leaseMillis = leaseMillis;
        List<ParticipantState> members = List.copyOf(plan.members().values());
        home = members.getLast();
        others = members.subList(0, members.size() - 1);
        members.forEach(member -> member.mayBeLocked = false);
        changes = new AttemptChanges(services, plan, newLock(home));
        decisions = new Decisions(true);
        chain = new PromiseChain(services, plan);
        if (plan.respondsEarly()) {
            home.request.awaitOnlyLocalCommits();
        } else if (plan.isPlain()) {
            home.request.commitAt(plan.writeLevel());
        }
    }

    Decisions decisions() {
        return decisions;
    }

    AttemptChanges changes() {
        return changes;
    }

    AttemptId id() {
        return id;
    }

    PartitionAddress home() {
        return home.address;
    }

    /// After an exception: whether the attempt may have committed, or still may.
    boolean isInDoubt() {
        return pending != null;
    }

    /// Whether the decision to commit has yet to reach the commit logs of a quorum.
    boolean isCommitMissing() {
        return home.request.isCommitMissing();
    }

    List<PartitionAddress> locked() {
        return locked(others);
    }

    private static List<PartitionAddress> locked(List<ParticipantState> members) {
        return members.stream()
                .filter(member -> member.mayBeLocked)
                .map(member -> member.address)
                .toList();
    }

    /// After [#advance]: whether a mutation is decided.
    boolean hasWritten() {
        return failureOnLoop == null && home.request.syncedCommit() != null;
    }

    /// Whether the next attempt on the home need not wait for this one's commit.
    boolean hasNextPromise() {
        return hasNextPromise;
    }

    /// Takes the steps of a single partition's first try that are ready, on an event loop.
    ///
    /// @return whether [#run] has to follow now
    /// @throws RestartException if it has to follow on a thread that may block
    boolean advance() {
        try {
            if (!isBegun) {
                OpenBallot standing = chain.take();
                isBegun = true;
                home.request.update(conflicts.priority(), home.command, standing, this::decide);
            }
            if (!home.request.advance()) {
                return false;
            }
        } catch (RestartException e) {
            throw e;
        } catch (RuntimeException e) {
            failureOnLoop = e;
            return true;
        } catch (AssertionError | StackOverflowError e) { // the partition's queue has to go on
            failureOnLoop = new IllegalStateException(e);
            return true;
        }
        if (home.request.outcome() != Outcome.WRITTEN && !(end instanceof Committed)) {
            throw RestartException.REPLICAS;
        }
        return true;
    }

    End run() {
        if (failureOnLoop != null) {
            throw failureOnLoop;
        }
        OpenBallot prepared = null;
        if (isBegun) {
            awaitHome();
        } else {
            conflicts.yieldToPreferredReplica();
            OpenBallot standing = chain.take();
            prepared = others.isEmpty() ? standing : lockOthers();
        }
        while (end == null) {
            conflicts.requireTime();
            claim = prepared != null ? null : conflicts.renewClaim();
            home.request.update(conflicts.priority(), home.command, prepared, this::decide);
            prepared = null;
            awaitHome();
        }
        return end;
    }

    private void cancelClaim() {
        if (claim != null) {
            claim.cancel();
        }
    }

    private void awaitHome() {
        try {
            session.await(List.of(home.request));
        } finally {
            cancelClaim();
        }
        if (end == null) {
            requireNoFailure(home);
        }
        if (home.request.outcome() == Outcome.WRITTEN && pending != null) {
            end = pending.outcome();
            hasNextPromise = chain.decided(pending.outcome().writes().getLast().mutation());
            decisions.add(home.address, home.request);
        } else if (end == null) {
            // A read has no outcome to resolve, and would lose its claim by going ahead of others.
            boolean isLoneRead = others.isEmpty() && !plan.isGroup() && !plan.needsLocks();
            conflicts.await(home, id, pending != null && !isLoneRead);
        } else if (end instanceof Committed && isQuiet()) {
            home.request.withdraw();
        }
    }

    /// Whether the home's last prepare has shown that no earlier proposal can still be decided.
    private boolean isQuiet() {
        return others.isEmpty()
                && !home.request.isResumed()
                && home.request.hasEnded(home.request.promisedBefore());
    }

    /// Tries all partitions at once. To wait for one, it gives up those after it, which excludes deadlock. It then goes on
    /// in order, with twice as many at a time after each success.
    ///
    /// @return the ballot that the home has promised meanwhile; null after a wait, in which others may have preempted it
    private @Nullable OpenBallot lockOthers() {
        if (others.isEmpty()) {
            return null;
        }
        home.request.update(conflicts.priority(), home.command, null, _ -> null);
        boolean hasWaited = false;
        int next = 0;
        int window = ParticipantState.AT_ONCE_MAX;
        while (next < others.size() && end == null) {
            conflicts.requireTime();
            int limit = Math.min(others.size(), next + window);
            tryLocks(others.subList(next, limit));
            while (next < limit && isLocked(others.get(next))) {
                next++;
            }
            window = next == limit ? Math.min(2 * window, ParticipantState.AT_ONCE_MAX) : 1;
            if (next < limit && end == null) {
                List<ParticipantState> later = others.subList(next + 1, limit);
                hasWaited = true;
                new Completion(services, session, decisions).unlock(locked(later), id);
                later.forEach(member -> member.mayBeLocked = false);
                conflicts.await(others.get(next), id, others.get(next).mayBeLocked);
            }
        }
        return hasWaited ? null : home.request.takeOpenBallot();
    }

    private void tryLocks(List<ParticipantState> members) {
        long beginNanos = services.nanoTime();
        for (ParticipantState member : members) {
            member.request.update(
                    conflicts.priority(),
                    member.command,
                    null,
                    register -> {
                        fitLease(services.nanoTime() - beginNanos);
                        return lock(member, register);
                    });
        }
        List<RegisterRequest> requests = new ArrayList<>(ParticipantState.requests(members));
        requests.add(home.request);
        session.await(requests);
        for (ParticipantState member : members) {
            requireNoFailure(member);
            member.rows = member.request.rows();
            if (member.request.outcome() == Outcome.WRITTEN) {
                services.statistics().add(Event.LOCKED);
                decisions.add(member.address, member.request);
            }
        }
    }

    /// Between distant replicas an attempt outlasts the usual lease. Every replica would then begin to recover it, and
    /// they would preempt the coordinator and each other.
    private void fitLease(long roundNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(LEASE_ROUNDS * roundNanos);
        leaseMillis = Math.max(leaseMillis, Math.clamp(millis, 0, Execution.LEASE_MILLIS_MAX));
    }

    private @Nullable RegisterChange lock(ParticipantState member, Register register) {
        PartitionState state = PartitionState.of(register);
        if (isRepeated(member, state) || state.holder() != null) {
            return null;
        }
        if (id.number() <= state.fence() && plan.isTableHome(member)) {
            end = end == null ? new Fenced(state.fence()) : end;
            return null;
        }
        member.mayBeLocked = true;
        if (plan.isGroup() && plan.isToken(member)) {
            member.request.omitCommit(); // only a concurrent retry would look at the lock
        }
        return state.heldBy(newLock(member)).toChange();
    }

    private Lock newLock(ParticipantState member) {
        return new Lock(lease(member), home.address, plan.homes());
    }

    /// Another request may have finished the lock that an earlier try proposed.
    private boolean isLocked(ParticipantState member) {
        Outcome outcome = member.request.outcome();
        return outcome == Outcome.WRITTEN || outcome == Outcome.READ && member.state().isHeldBy(id);
    }

    /// A group, or a statement that was taken back, needs its decision anyway. Its evaluation finds the receipt.
    private boolean isRepeated(ParticipantState member, PartitionState state) {
        if (plan.isGroup() || plan.first().isTakenBack || !plan.isToken(member)) {
            return false;
        }
        Receipt receipt = TokenCheck.receiptIn(state, services.wallMicros());
        if (receipt == null) {
            return false;
        }
        end = new Repeated(receipt);
        return true;
    }

    private Lease lease(ParticipantState member) {
        return new Lease(
                id, member.address.group(), services.calls().epoch(), leaseMillis, plan.region());
    }

    private static void requireNoFailure(ParticipantState member) {
        CqlException failure = member.request.failure();
        if (failure != null) {
            throw failure;
        }
    }

    /// The update of the home's register that commits the transaction.
    private @Nullable RegisterChange decide(Register register) {
        if (end != null) { // found in the value that came with the early promise
            return null;
        }
        PartitionState state = home.state();
        Pending earlier = pending;
        if (earlier != null) {
            // An LWT below feature level 7 has committed without changing the register.
            if (register.version() == earlier.base().version()
                    && !home.request.lastCommitted().isAfter(earlier.ballot())) {
                cancelClaim();
                return earlier.change();
            }
            if (state.hasCommitted(id)
                    || state.history().hasCommitted(services.run(), id.nonce())) {
                end = earlier.outcome();
                return null;
            }
            if (!wouldShow(state, earlier)) {
                throw services.timeout(0);
            }
            pending = null; // another value has replaced the base, so the proposal is void
            plan.statements().forEach(SerialStatement::discardEvaluation);
            if (conflicts.shouldYield()) {
                return null; // a new proposal would duel with the preferred replica's
            }
        }
        if (state.fence() >= id.number()) {
            end = new Fenced(state.fence());
            return null;
        }
        if (isRepeated(home, state) || state.holder() != null) {
            return null;
        }
        plan.requireCurrentTables();
        home.rows = home.request.rows();
        pending = evaluate(register, state);
        cancelClaim(); // the proposal ends it on the acceptors
        return pending == null ? null : pending.change();
    }

    /// Whether a later state of the home would show that a proposal was decided.
    private boolean wouldShow(PartitionState state, Pending earlier) {
        boolean hasOneScope = !plan.isPlain() || !home.table.replicas().spansDatacenters();
        return hasOneScope && state.remembersAllSince(PartitionState.of(earlier.base()))
                || state.history().inScope(plan.scope(), Long.MAX_VALUE).remembers(id.number());
    }

    /// @return null if the attempt has ended without a proposal
    private @Nullable Pending evaluate(Register base, PartitionState state) {
        GroupEvaluation evaluation;
        try (PartitionRows rows = new PartitionRows(services, plan)) {
            boolean isChained = chain.begin(rows);
            evaluation =
                    new GroupEvaluation(services, plan, rows, changes, isChained || plan.isGroup());
            evaluation.run(chain.uncommittedReceipts());

            if (!evaluation.hasEffects() && isQuiet() && rows.areOfOneRound()) {
                end = new Committed(null, List.of());
                return null;
            }
        }
        long now = services.wallMicros();
        long timestamp = evaluation.timestamp();
        List<Holder.Write> writes = evaluation.finish(id);
        Holder.Write own = writes.getLast();
        CommitRecord record =
                others.isEmpty() || !evaluation.hasEffects()
                        ? null
                        : new CommitRecord(
                                lease(home),
                                timestamp,
                                now,
                                writes.subList(0, others.size()),
                                plan.homes());
        PartitionState next = state.committed(id, timestamp, own);
        RegisterChange change =
                (plan.isPlain() ? next.asPlain() : next)
                        .heldBy(record)
                        .toChange(chain.propose(own.mutation(), evaluation.fitsBuffers()));
        plan.requireSize(change.value().length + own.mutation().length);
        conflicts.allowResolution();
        return new Pending(base, home.request.ballot(), change, new Committed(record, writes));
    }
}
