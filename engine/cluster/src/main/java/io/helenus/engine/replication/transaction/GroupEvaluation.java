package io.helenus.engine.replication.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.forward.StatementId;
import io.helenus.engine.replication.paxos.ExpiringRegister;
import io.helenus.engine.replication.paxos.MutationList;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.transaction.SerialStatement.Deferred;
import io.helenus.engine.replication.transaction.SerialStatement.Done;
import io.helenus.engine.replication.transaction.SerialStatement.Failed;
import io.helenus.engine.replication.transaction.SerialStatement.Outcome;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.sstable.model.RestartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Evaluates the statements of a plan for one proposal: in order, each over the writes of those before it. One thread.
final class GroupEvaluation {
    /// The history keeps the result of a forwarded statement, so a larger one is left to its coordinator.
    private static final int RESULT_BYTES_MAX = 512;

    /// After this fraction of an LWT's timeout, the statements that need a read of their own wait for the next group.
    private static final int READ_TIME_DIVISOR = 8;

    private record Writes(MutationBatch batch, List<PaxosKey> keys) {}

    private final TransactionServices services;
    private final AttemptPlan plan;
    private final PartitionRows rows;
    private final AttemptChanges changes;
    private final InvocationCheck invocations;
    private final boolean isBuffered;
    private final Map<PaxosKey, PartitionHistory> histories = new TreeMap<>();
    private final List<Writes> writes = new ArrayList<>();
    private final Map<PaxosKey, Receipt> receipts = new TreeMap<>();
    private long earlier;
    private long timestamp;
    private long bytes;
    private boolean isHistoryChanged;

    /// @param isBuffered whether later statements, of this proposal or the next, read the writes from the buffers
    GroupEvaluation(
            TransactionServices services,
            AttemptPlan plan,
            PartitionRows rows,
            AttemptChanges changes,
            boolean isBuffered) {
        this.services = services;
        this.plan = plan;
        this.rows = rows;
        this.changes = changes;
        this.isBuffered = isBuffered;
        invocations = new InvocationCheck(services, plan);
    }

    /// Leaves the outcome of each statement with it, until the proposal is decided.
    ///
    /// @param uncommitted see [InvocationCheck#prepare]
    void run(List<ExpiringRegister> uncommitted) {
        // An LWT below feature level 7 has written at its ballot's time, without the register.
        earlier = plan.isPlain() ? plan.home().request.ballot().micros() : 0;
        for (ParticipantState member : plan.members().values()) {
            earlier = Math.max(earlier, member.state().timestamp());
            histories.put(
                    member.key(),
                    member.state().history().inScope(plan.scope(), services.wallMicros()));
            if (isBuffered && !plan.isToken(member)) {
                var _ = rows.buffer(member);
            }
        }
        isHistoryChanged = invocations.prepare(histories, uncommitted);
        long readsEndNanos = services.nanoTime() + services.lwtTimeoutNanos() / READ_TIME_DIVISOR;
        for (SerialStatement statement : plan.statements()) {
            statement.evaluate(() -> outcomeOf(statement));
            if (plan.isGroup() && services.nanoTime() - readsEndNanos > 0) {
                rows.refuseQuorumReads();
            }
        }
    }

    private Outcome outcomeOf(SerialStatement statement) {
        StatementId id = statement.id;
        if (id != null && statement.isTakenBack) {
            PartitionHistory history = history(statement.home());
            byte[] result = history.resultOf(id);
            if (result != null) {
                return appliedElsewhere(statement, result);
            }
            if (!history.remembers(id.sequence())) {
                return new Failed(services.unknown(services.timeout(0)));
            }
            setHistory(statement, history.with(id, null));
        } else if (id != null && !history(statement.home()).admits(id)) {
            return new Failed(services.timeout(0));
        }
        try {
            if (statement.deadlineNanos - services.nanoTime() <= 0) {
                throw services.timeout(0);
            }
            Receipt receipt = storedReceipt(statement, services.wallMicros());
            if (receipt != null) {
                return new Done(Objects.requireNonNull(statement.token).replay(receipt));
            }
            byte[] earlierResult = invocations.resultOf(statement);
            if (earlierResult != null) {
                return new Done(new TransactionResult(earlierResult, true));
            }
            return bytes >= services.groupBytesMax() ? new Deferred() : evaluate(statement);
        } catch (RuntimeException e) {
            if (e instanceof RestartException) {
                if (plan.isGroup()) {
                    return new Deferred();
                }
                throw e;
            }
            // An error can depend on writes that are not decided, or on outdated rows.
            if (isBuffered || statement.isTakenBack) {
                return new Failed(e);
            }
            throw e;
        }
    }

    /// Null unless the statement has a token whose receipt is valid at a time.
    private @Nullable Receipt storedReceipt(SerialStatement statement, long micros) {
        for (PaxosKey key : statement.tokenKeys()) {
            Receipt receipt =
                    TokenCheck.receiptIn(
                            Objects.requireNonNull(plan.members().get(key)).state(), micros);
            if (receipt != null) {
                return receipt;
            }
        }
        return null;
    }

    private Outcome appliedElsewhere(SerialStatement statement, byte[] stored) {
        CqlException failure = Publication.unconfirmedLevel(services, statement);
        byte[] result = Objects.requireNonNullElse(statement.transaction.resultIfApplied(), stored);
        if (statement.token != null) {
            Receipt receipt = storedReceipt(statement, Long.MIN_VALUE);
            if (receipt == null) { // the table has been truncated
                return new Failed(services.unknown(services.timeout(0)));
            }
            result = receipt.result();
        } else if (result.length == 0
                && statement.transaction.resultIfApplied() == null
                && hasExpiringReceipt(statement)) {
            result = invocations.latestResultOf(statement);
            if (result == null) {
                return new Failed(services.unknown(services.timeout(0)));
            }
        }
        return failure == null
                ? new Done(new TransactionResult(result, false, true, List.of()))
                : new Failed(failure);
    }

    private Outcome evaluate(SerialStatement statement) {
        Transaction transaction = statement.transaction;
        TransactionSnapshot snapshot =
                new TransactionSnapshot(
                        plan, statement, rows, histories, services.wallMicros(), earlier);
        Transaction.Evaluation evaluation = transaction.evaluate(snapshot);
        isHistoryChanged |= snapshot.hasFoundExpired();
        byte[] result = evaluation.result();
        Receipt receipt =
                statement.token != null && transaction.isReplayed(result)
                        ? statement.token.receipt(result, services.wallMicros())
                        : null;
        long size = receipt == null ? 0 : (long) result.length * statement.tokenKeys().size();
        MutationBatch batch = evaluation.writes();
        boolean hasWrites = batch != null && batch.count() > 0;
        // An attempt without writes needs a receipt too, or a late one could write after the
        // response. With several tables, the home is written before the commit is final, so only
        // the token may record a success.
        boolean needsReceipt =
                statement.invocation != null && (receipt == null || statement.tables.size() == 1);
        size += needsReceipt ? InvocationCheck.RECEIPT_BYTES + result.length : 0;
        if (batch == null || !hasWrites) {
            if (exceedsGroup(size)) {
                return defer(statement, size);
            }
            add(statement, receipt, size);
            addReceipt(statement, needsReceipt, result);
            return new Done(new TransactionResult(result, false));
        }
        changes.mark(batch, snapshot, writes.size(), transaction::warn);
        List<PaxosKey> keys = AttemptPlan.keysOf(statement, batch);
        size += batch.writes().bytes();
        if (exceedsGroup(size)) {
            return defer(statement, size);
        }
        if (statement.id != null && !statement.isTakenBack) {
            boolean isResultKnown =
                    receipt != null
                            || hasExpiringReceipt(statement)
                            || transaction.resultIfApplied() != null;
            remember(statement, statement.id, isResultKnown ? new byte[0] : result);
        }
        assert snapshot.highestTimestamp() > earlier || snapshot.keepsTimestamp()
                : "Write timestamps do not increase in " + keys;
        timestamp = snapshot.highestTimestamp();
        earlier = timestamp;
        add(statement, receipt, size);
        addReceipt(statement, needsReceipt, result);
        for (int i = 0; isBuffered && fitsBuffers() && i < keys.size(); i++) {
            rows.buffer(Objects.requireNonNull(plan.members().get(keys.get(i))))
                    .apply(batch.mutation(i));
        }
        writes.add(new Writes(plan.isGroup() ? batch.copy() : batch, keys));
        return new Done(new TransactionResult(result, false, true, List.of()));
    }

    private boolean exceedsGroup(long size) {
        return plan.isGroup() && bytes + size > services.groupBytesMax();
    }

    private Outcome defer(SerialStatement statement, long size) {
        statement.runsAlone = size > services.groupBytesMax();
        return new Deferred();
    }

    private void add(SerialStatement statement, @Nullable Receipt receipt, long size) {
        bytes += size;
        if (receipt != null) {
            statement.tokenKeys().forEach(key -> receipts.put(key, receipt));
        }
    }

    private void addReceipt(SerialStatement statement, boolean isNeeded, byte[] result) {
        if (isNeeded) {
            setHistory(statement, invocations.add(history(statement.home()), statement, result));
        }
    }

    private static boolean hasExpiringReceipt(SerialStatement statement) {
        return statement.invocation != null && statement.invocation.attempt() != null;
    }

    private void remember(SerialStatement statement, StatementId id, byte[] result) {
        PartitionHistory next = history(statement.home()).with(id, result);
        if (result.length > RESULT_BYTES_MAX || next.bytes() > services.groupBytesMax()) {
            throw services.timeout(0);
        }
        setHistory(statement, next);
    }

    private PartitionHistory history(PaxosKey key) {
        return Objects.requireNonNull(histories.get(key));
    }

    private void setHistory(SerialStatement statement, PartitionHistory next) {
        histories.put(statement.home(), next);
        isHistoryChanged = true;
    }

    /// False if the only statement has written too much to keep in the buffers.
    boolean fitsBuffers() {
        return bytes <= services.groupBytesMax();
    }

    /// Whether the registers have to change.
    boolean hasEffects() {
        return !writes.isEmpty() || isHistoryChanged || !receipts.isEmpty();
    }

    /// The highest write timestamp; 0 if nothing is written.
    long timestamp() {
        return timestamp;
    }

    /// Gives the writes their times in the change feeds.
    ///
    /// @return what the statements do to each member, in their order
    List<Holder.Write> finish(AttemptId attempt) {
        boolean hasChanges = plan.first().hasChangeFeed;
        if (hasChanges) {
            changes.stamp(writes.stream().map(Writes::batch).toList());
        }
        Map<PaxosKey, List<byte[]>> mutations = new TreeMap<>();
        for (Writes each : writes) {
            for (int i = 0; i < each.keys().size(); i++) {
                mutations
                        .computeIfAbsent(each.keys().get(i), _ -> new ArrayList<>())
                        .add(each.batch().mutation(i).toArray());
            }
        }
        histories.computeIfPresent(
                plan.home().key(),
                (key, history) ->
                        history.with(services.run(), attempt, () -> services.hot().floor(key)));
        List<Holder.Write> all = new ArrayList<>(plan.members().size());
        for (ParticipantState member : plan.members().values()) {
            List<byte[]> own = mutations.getOrDefault(member.key(), List.of());
            List<byte[]> elements =
                    new ArrayList<>(
                            hasChanges || own.size() < 2 ? own : List.of(MutationList.merged(own)));
            elements.addAll(invocations.addedTo(member.key()));
            PartitionHistory history = history(member.key());
            all.add(
                    new Holder.Write(
                            member.address,
                            MutationList.of(elements),
                            receipts.get(member.key()),
                            history.equals(member.state().history()) ? null : history));
        }
        return all;
    }
}
