package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.forward.StatementId;
import io.helenus.engine.replication.paxos.CommitRound;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.util.budget.RequestAccount;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A [Transaction] on its way through the protocol. Its own thread waits while the thread of a group evaluates it. That thread
/// uses the request's buffers only under this object's lock, so the request can leave at its deadline.
final class SerialStatement {
    sealed interface Outcome {}

    record Done(TransactionResult result) implements Outcome {}

    record Failed(RuntimeException cause) implements Outcome {}

    /// It has not been applied, and queues again or is forwarded.
    record Deferred() implements Outcome {}

    final Transaction transaction;

    /// Of duplicates, the first with rows.
    final SortedMap<PaxosKey, Participant> participants = new TreeMap<>();

    final SortedMap<UUID, ReplicatedTable> tables = new TreeMap<>();

    /// Whether it is an LWT or a serial read of a table without a `transactional_mode`.
    final boolean isPlain;

    final boolean hasChangeFeed;

    /// Whether the decision scope of one of its tables is any other than the cluster.
    final boolean hasScope;

    /// Whether one of its tables is decided by this region alone.
    final boolean isRegional;

    final @Nullable TokenCheck token;
    final @Nullable InvocationId invocation;

    /// Of Paxos: a serial level, or `EACH_QUORUM`. Its tables can differ; see [#levelOf].
    final ConsistencyLevel level;

    /// What its writes have to meet; null if it only reads, or a quorum is enough.
    final @Nullable ConsistencyLevel writeLevel;

    // Set by its own thread, before it joins the queue.
    long deadlineNanos;
    boolean mayOutlastDeadline = true;
    boolean hasQueued;
    @Nullable RequestAccount account;
    Runnable wake = () -> {};

    /// Whether its partition has become contended, and it should be forwarded after all.
    BooleanSupplier shouldForward = () -> false;

    /// Null unless it has been forwarded: to this node, or by this node without a response.
    @Nullable StatementId id;

    /// Whether this node has forwarded it, and the preferred replica may have applied it.
    boolean isTakenBack;

    // Set by the thread that executes it, before the outcome.
    volatile boolean runsAlone;

    /// Whether an evaluation has counted, even a deferral. That resolves a statement that was taken back.
    volatile boolean isDecided;

    volatile @Nullable CommitRound commit;

    private @Nullable Outcome
            evaluated; // guarded by this; counts if the pending proposal is decided
    private volatile @Nullable Outcome outcome; // written under this

    SerialStatement(Transaction transaction) {
        this(transaction, transaction.token());
    }

    SerialStatement(Transaction transaction, @Nullable RequestToken given) {
        this.transaction = transaction;
        boolean plain = true;
        boolean isMixed = false;
        boolean hasFeed = false;
        boolean scoped = false;
        boolean anyRegional = false;
        boolean allRegional = true;
        for (Participant each : transaction.participants()) {
            participants.merge(
                    ParticipantState.keyOf(each),
                    each,
                    (first, next) -> first.rows() == null ? next : first);
            tables.put(each.table().id(), each.table());
            plain &= !each.table().isTransactional();
            isMixed |= each.table().hasMixedReads();
            scoped |= each.table().scope() != DecisionScope.CLUSTER;
            anyRegional |= each.table().scope().isRegional();
            allRegional &= each.table().scope().isRegional();
            hasFeed |=
                    each.table().store().changeLog() != null
                            || each.table().changeFeed().isEnabled();
        }
        isPlain = plain;
        hasChangeFeed = hasFeed;
        hasScope = scoped;
        isRegional = anyRegional;
        level = anyRegional && allRegional ? ConsistencyLevel.LOCAL_SERIAL : paxosLevel();
        writeLevel =
                transaction.isReadOnly() || !plain && !isMixed
                        ? null
                        : switch (transaction.consistency()) {
                            case SERIAL -> ConsistencyLevel.QUORUM;
                            case LOCAL_SERIAL -> ConsistencyLevel.LOCAL_QUORUM;
                            default -> transaction.consistency();
                        };
        token = given == null || tables.isEmpty() ? null : new TokenCheck(given, tables.values());
        invocation = transaction.invocation();
        assert invocation == null || !plain : "An invocation id needs a transactional table";
        runsAlone = transaction.groupEpoch() < 0;
    }

    /// The registers of its request token.
    Set<PaxosKey> tokenKeys() {
        return token == null ? Set.of() : token.participants().keySet();
    }

    /// While a table's mode changes, `LOCAL_SERIAL` has to overlap with the quorums of both modes.
    private ConsistencyLevel paxosLevel() {
        ConsistencyLevel requested = transaction.serialConsistency();
        if (requested.isLocal()
                && !tables.isEmpty()
                && tables.firstEntry().getValue().hasMixedQuorums()
                && (transaction.isReadOnly()
                        || participants.size() == 1 && !transaction.isBlind())) {
            return ConsistencyLevel.EACH_QUORUM;
        }
        return isPlain ? requested : ConsistencyLevel.SERIAL;
    }

    /// The level of Paxos for the partitions of one of its tables.
    ConsistencyLevel levelOf(ReplicatedTable table) {
        return table.scope() == DecisionScope.CLUSTER ? level : table.decisionLevel();
    }

    /// The partition whose history has its outcome if it is forwarded, and whose commit stores the receipt of its invocation id.
    PaxosKey home() {
        return participants.lastKey();
    }

    /// Whether it is still unknown if the preferred replica has applied it.
    boolean isInDoubt() {
        return isTakenBack && !isDecided;
    }

    /// Evaluates it for a proposal, unless its request has left.
    synchronized void evaluate(Supplier<Outcome> evaluation) {
        if (outcome == null) {
            evaluated = account == null ? evaluation.get() : account.run(evaluation);
        }
    }

    /// The proposal for which it was evaluated will never be decided.
    synchronized void discardEvaluation() {
        evaluated = null;
    }

    synchronized boolean hasResult() {
        return evaluated instanceof Done;
    }

    synchronized boolean isReplay() {
        return evaluated instanceof Done(var result) && result.isReplay();
    }

    /// Whether a proposal with its writes or its receipt may be decided.
    synchronized boolean hasPendingEffects() {
        return hasPendingWrites() || token != null && hasResult();
    }

    /// Whether a proposal with its writes may be decided.
    synchronized boolean hasPendingWrites() {
        return evaluated instanceof Done(var result) && result.hasWritten();
    }

    /// The proposal is decided, so the last evaluation counts.
    ///
    /// @param writeFailure why the writes have not met [#writeLevel]; null if they have
    synchronized void decide(@Nullable CqlException writeFailure) {
        if (outcome == null) {
            isDecided = true;
            end(
                    writeFailure != null && hasPendingWrites()
                            ? new Failed(writeFailure)
                            : Objects.requireNonNull(evaluated));
        }
    }

    /// The first outcome counts.
    synchronized void end(Outcome first) {
        if (outcome == null) {
            outcome = first;
            wake.run();
        }
    }

    boolean hasOutcome() {
        return outcome != null;
    }

    /// Stops waiting for its group, unless it has an outcome.
    ///
    /// @param error by whether it may be applied
    synchronized Outcome leave(Function<Boolean, RuntimeException> error) {
        if (outcome == null) {
            outcome = new Failed(error.apply(hasPendingEffects()));
        }
        return outcome;
    }

    /// After [Deferred].
    synchronized void reset() {
        evaluated = null;
        outcome = null;
    }
}
