package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.paxos.Proposer.Step;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadRound;
import io.helenus.engine.replication.read.ReplicaReadMerger;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.sstable.model.RestartException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads or updates the register of one partition with one try of Paxos; the caller retries. An operation starts with
/// [#peek], [#read] or [#update], and runs in [RegisterSession#await]. Reused for one operation after another.
public final class RegisterRequest {
    /// For requests that neither yield to waiting requests nor wait themselves.
    public static final long NO_PRIORITY = 0;

    /// For the rows and the accepted value in a response, unless a request has a lower limit.
    public static final int RESPONSE_BYTES_MAX = 8 << 20;

    private static final long ROUND_NANOS_MIN = 1_000_000;

    public enum Outcome {
        /// [#register] was the current value at some moment of the operation, which has changed nothing.
        READ,
        /// The update is decided.
        WRITTEN,
        /// Another request was in the way, or too few replicas responded. An update may be decided nevertheless.
        CONTENDED,
        /// Like `CONTENDED`, but a retry will not help; see [#failure].
        FAILED
    }

    /// Computes the next value of a register.
    @FunctionalInterface
    public interface Update {
        /// @return null to change nothing
        @Nullable RegisterChange apply(Register current);
    }

    private final RegisterSession session;
    private final PaxosRequests paxos;
    private final ReplicaClient calls;
    private final PaxosKey key;
    private final TableReplicas placement;
    private final ConsistencyLevel level;
    private final RegisterRounds rounds;
    private ConsistencyLevel commitLevel;
    private int responseBytesMax = RESPONSE_BYTES_MAX;

    private long priority;
    private boolean seeksOwner;
    private boolean isUnlimited;
    private Ballot nextBallot = Ballot.NONE;
    private boolean isNextPromised;
    private boolean commitsEarly;
    private boolean omitsCommit;
    private boolean defersSync; // the last acceptor fsyncs the proposal with its commit
    private @Nullable EarlyCommit early;
    private int granted;
    private @Nullable ReadCommand wanted;
    private @Nullable Update update;
    private boolean isPeek;
    private boolean isResumed;
    private boolean isLocalCommitEnough;
    private @Nullable ReplicaSet replicas; // null if this node is alone
    private int required;
    private long endNanos;
    private Proposer proposer;
    private BooleanSupplier awaited = () -> true;
    private @Nullable Runnable next;

    private Outcome outcome = Outcome.CONTENDED;
    private Register register = Register.BLANK;
    private boolean hasUnfinished;
    private boolean isCommitMissing;
    private @Nullable RegisterChange change;
    private @Nullable OpenBallot open;
    private @Nullable CommitRound syncedCommit;
    private @Nullable RowAccess rows;
    private @Nullable CqlException failure;

    /// @param table null if it has been dropped
    /// @param level `SERIAL`, `LOCAL_SERIAL`, or `EACH_QUORUM` to overlap with the quorums of both
    public RegisterRequest(
            RegisterSession session,
            PaxosKey key,
            TableReplicas placement,
            @Nullable ReplicatedTable table,
            ConsistencyLevel level) {
        this.level = level;
        rounds = new RegisterRounds(session, key, placement, table, level);
        commitLevel = rounds.quorum();
        this.session = session;
        this.key = key;
        this.placement = placement;
        paxos = session.paxos();
        calls = paxos.calls();
        proposer = new Proposer(PaxosRules.STANDARD, paxos.ballots(), 1);
    }

    /// Polls the register while waiting for it, and claims it against younger requests. The value is only a hint. The
    /// outcome is `CONTENDED` if an older request has claimed it.
    ///
    /// @param priority the lower, the older
    public void peek(long priority) {
        begin(priority, null, null, true, null);
    }

    /// Reads the register without a ballot, so writers are not preempted.
    ///
    /// @param rows of the partition to read along with it; null for none
    public void read(@Nullable ReadCommand rows) {
        begin(NO_PRIORITY, rows, null, false, null);
    }

    /// Finishes any proposal in progress, then applies the function to the register.
    ///
    /// @param ballot saves the prepare, unless the replicas have changed; the function may then get an outdated value first.
    ///     Any mutation that was decided before it must have been committed to a quorum
    public void update(
            long priority,
            @Nullable ReadCommand rows,
            @Nullable OpenBallot ballot,
            Update function) {
        begin(priority, rows, function, false, ballot);
    }

    /// Asks only this node's acceptor. The outcome is `CONTENDED` if it knows of a later ballot, or is slow.
    public void checkLocally(Ballot standing) {
        replicas = null;
        required = 1;
        priority = NO_PRIORITY;
        startTimeout();
        PaxosRound round = send(header().prepare(Ballot.NONE, null), false);
        when(
                () -> round.isOver() || calls.slowReplicas().isLocalReplicaSlow(),
                () -> {
                    List<Promise> local = round.answers();
                    outcome =
                            local.isEmpty() || local.getFirst().state().latest().isAfter(standing)
                                    ? Outcome.CONTENDED
                                    : Outcome.READ;
                });
    }

    /// For the update function: has the acceptors promise a further ballot along with its value.
    public void requestNextPromise() {
        nextBallot = paxos.ballots().after(proposer.ballot());
    }

    /// For the update function: tries an [EarlyCommit] of its value, unless a commit in this data centre is enough.
    public void commitEarly() {
        commitsEarly = required == 2 && !isLocalCommitEnough;
    }

    /// For the update function: sends no commit for an unsynced value that is about to be replaced. That is the same as losing it.
    public void omitCommit() {
        omitsCommit = true;
    }

    /// Whether a quorum has granted [#requestNextPromise]; [#takeOpenBallot] has that ballot then.
    public boolean isNextPromised() {
        return isNextPromised;
    }

    /// After an update that has changed nothing and found [#promisedBefore] ended: saves the next read a ballot.
    public void withdraw() {
        OpenBallot unused = Objects.requireNonNull(takeOpenBallot());
        assert hasEnded(promisedBefore()) : "A withdrawal would hide an open ballot of " + key;
        paxos.withdraw(key, rounds.table(), unused, level, priority);
    }

    /// See [PaxosRound#seekOwner]; for all reads from now on.
    public void seekOwnerOfPromises() {
        seeksOwner = true;
    }

    /// Keeps younger requests from preempting the update that follows, until the result is cancelled.
    public ClaimRenewal renewClaim(long claim) {
        ReplicaSet acceptors = replicas;
        byte[] peek = rounds.peek(claim);
        return ClaimRenewal.start(paxos, () -> paxos.sendToAll(peek, acceptors, level));
    }

    /// From now on, a synced update waits for this level instead of a quorum.
    public void commitAt(ConsistencyLevel consistency) {
        commitLevel = consistency;
    }

    /// Larger rows are read separately, and larger proposals by one request of the session at a time.
    public void limitResponses(int bytes) {
        responseBytesMax = bytes;
    }

    /// Reports whether the [#syncedCommit] has reached a quorum, whatever level it has waited for.
    public void whenCommitIsSettled(Consumer<Boolean> isOnQuorum) {
        if (syncedCommit == null || replicas == null) {
            isOnQuorum.accept(!isCommitMissing);
        } else {
            syncedCommit.whenSettled(level, required, isOnQuorum);
        }
    }

    public Ballot ballot() {
        return proposer.ballot();
    }

    /// Whether the update function has got its value from an [OpenBallot], without a prepare.
    public boolean isResumed() {
        return isResumed;
    }

    /// The latest ballot that the quorum had promised before this operation.
    public Ballot promisedBefore() {
        return proposer.promisedBefore();
    }

    /// Whether the quorum has shown that no further proposal up to a ballot can be decided.
    public boolean hasEnded(Ballot earlier) {
        return proposer.hasEnded(earlier);
    }

    /// It is later than the register's version after an LWT of release 1.0 or earlier, which wrote no register.
    public Ballot lastCommitted() {
        return proposer.lastCommitted();
    }

    /// Of the last operation; null if this node is alone.
    public @Nullable ReplicaSet replicas() {
        return replicas;
    }

    /// The size of a quorum in the last operation.
    public int required() {
        return required;
    }

    /// How many replicas granted the last round.
    public int granted() {
        return granted;
    }

    /// From now on, an update ends when a quorum of this data centre has its [#syncedCommit].
    public void awaitOnlyLocalCommits() {
        isLocalCommitEnough = true;
    }

    /// The commit of the last update, which may still be on its way; null if it needs no fsync.
    public @Nullable CommitRound syncedCommit() {
        return syncedCommit;
    }

    /// The ballot in which the next value can follow the last update, or null. Returns it only once.
    public @Nullable OpenBallot takeOpenBallot() {
        OpenBallot taken = open;
        open = null;
        return taken;
    }

    public Outcome outcome() {
        return outcome;
    }

    /// The value before any update.
    public Register register() {
        return register;
    }

    /// After [#peek], whether a proposal is in progress.
    public boolean hasUnfinished() {
        return hasUnfinished;
    }

    /// Whether a synced update is decided, but too few replicas have acknowledged its commit. The next update repairs that.
    public boolean isCommitMissing() {
        return isCommitMissing;
    }

    /// The rows that came with [#register]; null if they may be stale. A quorum read finds the right ones then.
    public @Nullable RowAccess rows() {
        return rows;
    }

    /// Null unless the outcome is `FAILED`.
    public @Nullable CqlException failure() {
        return failure;
    }

    /// @return the size of a quorum
    /// @throws CqlException if the partition's replicas cannot be reached
    public int requireQuorum() {
        placement.requireRead(level);
        ReplicaSet current = placement.areHereOnly() ? null : placement.of(key.token());
        replicas = current;
        required = current == null ? 1 : placement.requireAliveForPaxos(current, level);
        return required;
    }

    /// Each operation chooses its replicas anew and takes no longer than an LWT.
    @SuppressWarnings("ReferenceEquality") // each ring has its own replica sets
    private void begin(
            long ownPriority,
            @Nullable ReadCommand read,
            @Nullable Update function,
            boolean peeks,
            @Nullable OpenBallot ballot) {
        open = null;
        syncedCommit = null;
        isUnlimited = false;
        nextBallot = Ballot.NONE;
        isNextPromised = false;
        commitsEarly = false;
        omitsCommit = false;
        defersSync = false;
        isResumed = false;
        priority = ownPriority;
        wanted = level.isSerial() ? read : null;
        update = function;
        isPeek = peeks;
        rows = null;
        failure = null;
        isCommitMissing = false;
        startTimeout();
        try {
            int _ = requireQuorum();
        } catch (CqlException e) {
            fail(e);
            return;
        }
        proposer = proposer.next(required);
        if (ballot != null && ballot.replicas() == replicas) {
            isResumed = true;
            register = ballot.register();
            rows = ballot.rows();
            take(proposer.resume(ballot.ballot()));
        } else {
            take(function == null ? Step.PREPARE : proposer.begin());
        }
    }

    private void startTimeout() {
        endNanos =
                paxos.nanoTime().getAsLong()
                        + Math.min(session.nanosLeft(), calls.timeouts().conditional().toNanos());
    }

    /// Whether it is receiving responses of any size, or waits to.
    boolean isUnlimited() {
        return isUnlimited && next != null;
    }

    boolean isReady() {
        return next != null && awaited.getAsBoolean();
    }

    /// Runs the steps that are ready.
    ///
    /// @return whether the operation has ended
    /// @throws RestartException if the update function has thrown it; the next call repeats the function
    public boolean advance() {
        for (Runnable step = next; step != null && awaited.getAsBoolean(); step = next) {
            next = null;
            awaited = () -> true; // releases the responses
            step.run();
        }
        return next == null;
    }

    private void when(BooleanSupplier condition, Runnable step) {
        awaited = condition;
        next = step;
    }

    private long nanosLeft() {
        return endNanos - paxos.nanoTime().getAsLong();
    }

    private void fail(CqlException why) {
        failure = why;
        outcome = Outcome.FAILED;
    }

    private void take(Step step) {
        if (nanosLeft() <= 0 && step != Step.APPLIED) {
            outcome = Outcome.CONTENDED;
            return;
        }
        switch (step) {
            case PREPARE -> prepare();
            case DECIDE -> decide();
            case PROPOSE -> propose();
            case COMMIT -> finishEarlier(proposer.proposal());
            case APPLIED -> commit();
            case BACK_OFF -> outcome = Outcome.CONTENDED;
        }
    }

    private PaxosMessage.Header header() {
        return rounds.header(
                priority, isUnlimited ? Integer.MAX_VALUE : responseBytesMax, nextBallot);
    }

    private PaxosRound send(byte[] request, boolean isProposal) {
        PaxosRound round = rounds.round(request, replicas, required, isProposal);
        if (seeksOwner && update == null && !isPeek) {
            round.seekOwner();
        }
        early = null;
        if (replicas == null && (defersSync || !isProposal)) {
            round.deferSync();
        } else if (replicas != null && isProposal && commitsEarly) {
            early = rounds.earlyCommit(proposer.proposal(), replicas);
        } else if (replicas != null && defersSync && !isLocalCommitEnough) {
            early = rounds.carriedCommit(request, proposer.proposal(), replicas);
        }
        round.commitEarly(early);
        round.begin(replicas, level, required, Math.max(nanosLeft(), ROUND_NANOS_MIN));
        return round;
    }

    private void prepare() {
        ReplicaReadMerger merger =
                wanted == null || replicas == null || isUnlimited
                        ? null
                        : new ReplicaReadMerger(calls, wanted, level, session.waiter());
        ReadRound reader = merger == null ? null : merger.unasked();
        byte[] message =
                header().prepare(
                                proposer.ballot(), reader == null ? null : reader.encodedRequest());
        if (!isPeek) {
            rounds.count(PaxosStatistics.Event.PREPARE);
        }
        PaxosRound round = send(message, false);
        when(round::isOver, () -> promised(round, merger, reader));
    }

    private void promised(
            PaxosRound round, @Nullable ReplicaReadMerger merger, @Nullable ReadRound reader) {
        round.end();
        if (hasFailed(round)) {
            return;
        }
        List<Promise> promises = round.answers();
        Step step = proposer.promised(promises);
        granted = Promise.countGranted(promises);
        RegisterChoice choice = RegisterChoice.of(session, promises, isPeek);
        register = choice.register();
        if (isPeek) {
            hasUnfinished = step == Step.BACK_OFF;
            outcome = granted >= required ? Outcome.READ : Outcome.CONTENDED;
            return;
        }
        boolean finishesEarlier = step == Step.PROPOSE || step == Step.COMMIT;
        if (finishesEarlier && proposer.proposal().lacksValue()) {
            isUnlimited = true;
            when(
                    () -> session.tryUnlimited(this),
                    () -> take(update == null ? Step.PREPARE : proposer.begin()));
            return;
        }
        if (finishesEarlier
                ? RegisterChoice.isUndecodable(session, proposer.proposal())
                : step == Step.DECIDE && !choice.isCurrent()) {
            fail(rounds.corruption());
            return;
        }
        if (merger != null
                && reader != null
                && step == Step.DECIDE
                && proposer.areRowsCurrent()
                && round.giveRows(promises.size(), reader)) {
            merger.begin(reader);
            rows = merger;
        }
        if (step == Step.COMMIT) {
            var remainder = LateCommit.remainder(rounds, proposer.proposal(), round, nanosLeft());
            when(remainder::isDone, () -> finishEarlier(remainder.resultNow().orElse(null)));
        } else {
            take(step);
        }
    }

    private boolean hasFailed(PaxosRound round) {
        CqlException why = rounds.failureOf(round, required, replicas == null);
        if (why != null) {
            fail(why);
        }
        return why != null;
    }

    private void decide() {
        try {
            change = update == null ? null : update.apply(register);
        } catch (RestartException e) {
            next = this::decide;
            throw e;
        }
        if (change != null) {
            assert proposer.ballot().micros() > register.version()
                    : "A ballot is not later than the register of " + key;
            defersSync = change.isSynced() && (replicas == null || rounds.mayCarryCommit(required));
            take(proposer.change(change.encode()));
        } else if (isResumed) {
            // Only an accepted proposal would show that the value is still current.
            isResumed = false;
            rows = null;
            take(proposer.begin());
        } else {
            outcome = Outcome.READ;
            open =
                    update == null
                            ? null
                            : new OpenBallot(proposer.ballot(), register, replicas, rows);
        }
    }

    private void propose() {
        rounds.count(PaxosStatistics.Event.PROPOSE);
        PaxosRound round = send(header().propose(proposer.proposal()), true);
        when(
                round::isOver,
                () -> {
                    round.end();
                    granted = round.granted();
                    if (!hasFailed(round)) {
                        List<Promise> votes = round.answers();
                        isNextPromised = Promise.countStanding(votes, nextBallot) >= required;
                        take(proposer.voted(votes));
                    }
                });
    }

    /// Commits the proposal of an earlier request to a quorum; null gives up.
    private void finishEarlier(@Nullable Proposal earlier) {
        if (earlier == null || nanosLeft() <= 0) {
            outcome = Outcome.CONTENDED;
            return;
        }
        rounds.count(PaxosStatistics.Event.UNFINISHED_COMMIT);
        CommitRound commit = sendCommit(earlier, rounds.quorum());
        when(
                commit::isOver,
                () -> {
                    CqlException why = commit.failure();
                    if (why == null) {
                        take(proposer.committed());
                    } else if (why.code() == ErrorCode.WRITE_TIMEOUT) {
                        outcome = Outcome.CONTENDED;
                    } else {
                        fail(why);
                    }
                });
    }

    /// The update is decided even if the commit fails: the next request or recovery finishes it.
    private void commit() {
        outcome = Outcome.WRITTEN;
        RegisterChange decided = Objects.requireNonNull(change);
        Ballot successor = isNextPromised ? nextBallot : proposer.ballot().successor();
        if (successor != null) {
            open = new OpenBallot(successor, decided.in(proposer.ballot()), replicas, null);
        }
        if (omitsCommit && successor != null) {
            return;
        }
        CommitRound round =
                sendCommit(proposer.proposal(), decided.isSynced() ? commitLevel : rounds.quorum());
        if (decided.isSynced()) {
            syncedCommit = round;
            when(
                    isLocalCommitEnough ? round::isOverLocally : round::isOver,
                    () -> committed(round));
        }
    }

    private void committed(CommitRound round) {
        if (defersSync && replicas == null && round.failure() != null) { // nothing is durable yet
            defersSync = false;
            open = null;
            syncedCommit = null;
            take(Step.PROPOSE);
        } else {
            isCommitMissing = round.failure() != null;
        }
    }

    private CommitRound sendCommit(Proposal decided, ConsistencyLevel consistency) {
        return rounds.commit(decided, early, replicas, consistency, Math.max(0, -nanosLeft()));
    }
}
