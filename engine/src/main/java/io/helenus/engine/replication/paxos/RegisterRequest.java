package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.KeyspaceReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.paxos.Proposer.Step;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadRound;
import io.helenus.engine.replication.read.ReplicaReadMerger;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reads or updates the register of one partition with one try of Paxos; the caller retries. An operation starts with
/// [#peek], [#read] or [#update], and runs in [RegisterSession#await]. Reused for one operation after another.
public final class RegisterRequest {
    /// For requests that neither yield to waiting requests nor wait themselves.
    public static final long NO_PRIORITY = 0;

    private static final ConsistencyLevel LEVEL = ConsistencyLevel.SERIAL;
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
    private final KeyspaceReplicas keyspace;
    private final @Nullable ReplicatedTable table;

    private long priority;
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
    public RegisterRequest(
            RegisterSession session,
            PaxosKey key,
            KeyspaceReplicas keyspace,
            @Nullable ReplicatedTable table) {
        this.session = session;
        this.key = key;
        this.keyspace = keyspace;
        this.table = table;
        paxos = session.paxos();
        calls = paxos.calls();
        proposer = new Proposer(PaxosRules.STANDARD, paxos.ballots(), 1, false);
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
        keyspace.requireRead(LEVEL);
        ReplicaSet current = keyspace.areHereOnly() ? null : keyspace.of(key.token());
        replicas = current;
        return current == null ? 1 : keyspace.requireAliveForWrite(current, LEVEL);
    }

    /// Each operation chooses its replicas anew and takes no longer than an LWT, which a topology change waits for.
    @SuppressWarnings("ReferenceEquality") // each ring has its own replica sets
    private void begin(
            long ownPriority,
            @Nullable ReadCommand read,
            @Nullable Update function,
            boolean peeks,
            @Nullable OpenBallot ballot) {
        open = null;
        syncedCommit = null;
        isResumed = false;
        priority = ownPriority;
        wanted = read;
        update = function;
        isPeek = peeks;
        rows = null;
        failure = null;
        isCommitMissing = false;
        endNanos =
                paxos.nanoTime().getAsLong()
                        + Math.min(session.nanosLeft(), calls.timeouts().conditional().toNanos());
        try {
            required = requireQuorum();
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

    boolean isReady() {
        return next != null && awaited.getAsBoolean();
    }

    /// Runs the steps that are ready.
    ///
    /// @return whether the operation has ended
    boolean advance() {
        for (Runnable step = next; step != null && awaited.getAsBoolean(); step = next) {
            next = null;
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
            case COMMIT -> finishEarlier();
            case APPLIED -> commit();
            case BACK_OFF, LEFT, UNKNOWN -> outcome = Outcome.CONTENDED;
        }
    }

    private PaxosRound send(byte[] message, boolean isProposal) {
        PaxosRound round =
                new PaxosRound(
                        calls,
                        paxos.server(),
                        PaxosMessage.withIncarnation(
                                PaxosMessage.ofRegister(message, priority), table),
                        required,
                        isProposal,
                        session.waiter());
        round.begin(replicas, LEVEL, required, Math.max(nanosLeft(), ROUND_NANOS_MIN));
        return round;
    }

    private void prepare() {
        ReplicaReadMerger merger =
                wanted == null || replicas == null
                        ? null
                        : new ReplicaReadMerger(calls, wanted, LEVEL, session.waiter());
        ReadRound reader = merger == null ? null : merger.unasked();
        byte[] message =
                PaxosMessage.encode(
                        key.table(),
                        PaxosCommit.keptSeconds(table),
                        key.partition(),
                        proposer.ballot(),
                        reader == null ? null : reader.question());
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
        int granted = 0;
        for (Promise promise : promises) {
            granted += promise.isGranted() ? 1 : 0;
        }
        boolean isCurrent = chooseRegister(promises);
        if (!isPeek && (step == Step.DECIDE ? !isCurrent : wouldSpreadUndecodable(step))) {
            fail(undecodable());
            return;
        }
        if (isPeek) {
            hasUnfinished = step == Step.BACK_OFF;
            outcome = granted >= required ? Outcome.READ : Outcome.CONTENDED;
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
        take(step);
    }

    /// Takes the latest copy that can be decoded.
    ///
    /// @return false if an undecodable copy may be later
    private boolean chooseRegister(List<Promise> promises) {
        register = Register.BLANK;
        long undecodable = 0;
        for (Promise promise : promises) {
            Register copy = promise.state().register();
            if ((!isPeek && !promise.isGranted()) || copy.version() <= register.version()) {
                continue;
            }
            if (session.isDecodable(copy.value())) {
                register = copy;
            } else {
                // Paxos wrote no value there after the replica's last commit.
                Ballot committed = promise.state().committed();
                long latest =
                        committed.isNone()
                                ? copy.version()
                                : Math.min(copy.version(), committed.micros());
                undecodable = Math.max(undecodable, latest);
            }
        }
        return register.version() >= undecodable;
    }

    /// Finishing an undecodable proposal would replace the intact copies.
    private boolean wouldSpreadUndecodable(Step step) {
        if (step != Step.PROPOSE && step != Step.COMMIT) {
            return false;
        }
        try {
            RegisterChange earlier = RegisterChange.of(proposer.proposal());
            return earlier != null && !session.isDecodable(earlier.value());
        } catch (IndexOutOfBoundsException _) {
            return true;
        }
    }

    private CqlException undecodable() {
        String message =
                "the transaction state in system.paxos of %s%s is corrupt, and no replica of the quorum has an intact copy; see the replicas' logs"
                        .formatted(key, table == null ? "" : " (" + table.store() + ")");
        return calls.failures().ofWrite(new ReplicaFormatException(message), LEVEL, WriteType.CAS);
    }

    private boolean hasFailed(PaxosRound round) {
        Map<ReplicaNode, RuntimeException> errors = round.blockingFailures();
        RuntimeException local = round.localFailure();
        if (!errors.isEmpty()) {
            fail(
                    calls.failures()
                            .writeFailure(LEVEL, WriteType.CAS, round.granted(), required, errors));
        } else if (replicas == null && local != null) {
            fail(calls.failures().refused(local, LEVEL, WriteType.CAS));
        }
        return failure != null;
    }

    private void decide() {
        change = update == null ? null : update.apply(register);
        if (change != null) {
            take(proposer.change(change.encode()));
        } else if (isResumed) { // only an accepted proposal would show that the value is still
            // current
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
        byte[] message =
                PaxosMessage.encode(
                        key.table(),
                        PaxosCommit.keptSeconds(table),
                        key.partition(),
                        proposer.proposal());
        PaxosRound round = send(message, true);
        when(
                round::isOver,
                () -> {
                    round.end();
                    if (!hasFailed(round)) {
                        take(proposer.voted(round.answers(), round.asked()));
                    }
                });
    }

    /// Commits the proposal of an earlier request to a quorum.
    private void finishEarlier() {
        CommitRound commit = sendCommit();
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
        Ballot successor = proposer.ballot().successor();
        if (successor != null) {
            open =
                    new OpenBallot(
                            successor,
                            new Register(
                                    proposer.ballot().micros(), decided.value(), decided.isHeld()),
                            replicas,
                            null);
        }
        CommitRound round = sendCommit();
        if (decided.isSynced()) {
            syncedCommit = round;
            when(
                    isLocalCommitEnough ? round::isOverLocally : round::isOver,
                    () -> isCommitMissing = round.failure() != null);
        }
    }

    /// Sends the decided proposal to all replicas.
    private CommitRound sendCommit() {
        CommitRound round = new CommitRound(session);
        round.begin(
                PaxosCommit.payload(key, table, proposer.proposal(), replicas),
                keyspace,
                replicas,
                ConsistencyLevel.QUORUM,
                table == null ? 0 : table.graceSeconds(),
                Math.max(0, -nanosLeft()));
        return round;
    }
}
