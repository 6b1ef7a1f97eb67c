package io.helenus.engine.replication.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.ExpiringRegister;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterRequest;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds and creates the receipts of a plan's invocation ids for one evaluation; see "Invocation ids" in the package. One thread.
final class InvocationCheck {
    static final int RETENTION_SECONDS = 600;

    /// What a receipt adds to a commit, apart from its result.
    static final int RECEIPT_BYTES = 160;

    private static final int FINGERPRINT_BYTES = Long.BYTES + 3 * Integer.BYTES;

    private final TransactionServices services;
    private final AttemptPlan plan;
    private final InlineReceiptCheck inline;

    /// By the key of their register. Never iterated.
    private final Map<PaxosKey, Receipt> known = new HashMap<>();

    /// The encoded registers that this evaluation adds, by home. Never iterated.
    private final Map<PaxosKey, List<byte[]>> added = new HashMap<>();

    InvocationCheck(TransactionServices services, AttemptPlan plan) {
        this.services = services;
        this.plan = plan;
        inline = new InlineReceiptCheck(services, plan);
    }

    /// Reads the receipts that the filters do not rule out, concurrently. To be called before the first statement is evaluated,
    /// because it may restart.
    ///
    /// @param histories of the members, which it may replace
    /// @param uncommitted the receipts of earlier decisions that may not be on a quorum yet
    /// @return whether it has replaced a history
    /// @throws RestartException if it needs a round trip on an event loop
    boolean prepare(Map<PaxosKey, PartitionHistory> histories, List<ExpiringRegister> uncommitted) {
        Map<PaxosKey, RegisterRequest> reads = new TreeMap<>();
        for (SerialStatement statement : plan.statements()) {
            InvocationId id = statement.invocation;
            if (id == null) {
                continue;
            }
            ParticipantState home = Objects.requireNonNull(plan.members().get(statement.home()));
            long now = TimeUnit.MICROSECONDS.toSeconds(services.wallMicros());
            if (home.state().history().filter().mayContain(id, now, services.ownReceipts())) {
                reads.computeIfAbsent(keyOf(statement, id), key -> peek(plan, home, key));
            }
        }
        if (!reads.isEmpty()) {
            plan.session().await(List.copyOf(reads.values()));
            reads.forEach((key, read) -> remember(key, receiptOf(services, read)));
        }
        for (ExpiringRegister each : uncommitted) {
            PartitionState state = PartitionStateCodec.decode(each.value());
            remember(each.key(), TokenCheck.receiptIn(state, services.wallMicros()));
        }
        return inline.prepare(histories);
    }

    private void remember(PaxosKey key, @Nullable Receipt receipt) {
        if (receipt != null) {
            known.put(key, receipt);
        }
    }

    /// The result of another attempt of the statement's call, also of an earlier statement of this evaluation; null if there is none.
    byte @Nullable [] resultOf(SerialStatement statement) {
        InvocationId id = statement.invocation;
        if (id == null) {
            return null;
        }
        Receipt receipt = known.isEmpty() ? null : known.get(keyOf(statement, id));
        if (receipt == null) {
            return inline.resultOf(statement);
        }
        ByteBuffer stored = ByteBuffer.wrap(receipt.fingerprint());
        boolean isOfCall =
                stored.getLong() == id.low()
                        && id.attemptOrUnknown().isOfCall(ClientAttempt.read(stored));
        return isOfCall ? receipt.result() : null;
    }

    /// The result of the latest call with the statement's id, whichever attempt has stored it; null if there is none.
    byte @Nullable [] latestResultOf(SerialStatement statement) {
        InvocationId id = statement.invocation;
        Receipt receipt = id == null ? null : known.get(keyOf(statement, id));
        return receipt == null ? null : receipt.result();
    }

    /// Creates the receipt of a statement with an invocation id. It replaces that of an earlier call with the same id.
    ///
    /// @param history of the statement's home
    /// @return its next value
    PartitionHistory add(PartitionHistory history, SerialStatement statement, byte[] result) {
        InvocationId id = Objects.requireNonNull(statement.invocation);
        ClientAttempt attempt = id.attempt();
        if (attempt == null) {
            return inline.add(history, statement, result);
        }
        long micros = services.wallMicros();
        long now = TimeUnit.MICROSECONDS.toSeconds(micros);
        long date = attempt.latestDateOfNumberOne(now);
        services.ownReceipts().add(id, date);
        ReceiptFilter filter =
                history.filter().withoutExpired(now).with(id, date, micros, services.run());

        ByteWriter fingerprint = new ByteWriter(FINGERPRINT_BYTES).writeLong(id.low());
        attempt.write(fingerprint);
        long expiry = now + RETENTION_SECONDS;
        Receipt receipt =
                new Receipt(fingerprint.toArray(), result, TimeUnit.SECONDS.toMicros(expiry));
        PaxosKey key = keyOf(statement, id);
        known.put(key, receipt);
        byte[] value = PartitionStateCodec.encode(PartitionState.of(receipt));
        added.computeIfAbsent(statement.home(), _ -> new ArrayList<>(1))
                .add(
                        new ExpiringRegister(key, value, filter.micros(), expiry, RETENTION_SECONDS)
                                .encode());
        return history.with(filter);
    }

    /// The new receipts of a member, as elements of its [io.helenus.engine.replication.paxos.MutationList].
    List<byte[]> addedTo(PaxosKey member) {
        return added.getOrDefault(member, List.of());
    }

    private static PaxosKey keyOf(SerialStatement statement, InvocationId id) {
        return sibling(statement.home(), id.high());
    }

    /// A partition without rows that has the token of another, and so its replicas, also during a ring change.
    static PaxosKey sibling(PaxosKey of, long variant) {
        byte[] key = Murmur3Token.keyOf(of.token(), variant);
        ByteWriter partition = new ByteWriter(RowKeys.PARTITION_KEY_OFFSET + key.length);
        RowKeys.writePartition(partition, of.token(), key, 0, key.length);
        return new PaxosKey(of.table(), partition.toArray());
    }

    /// Begins the quorum read of a sibling of a member.
    static RegisterRequest peek(AttemptPlan plan, ParticipantState member, PaxosKey key) {
        requireThread(plan);
        RegisterRequest request =
                new RegisterRequest(
                        plan.session(),
                        key,
                        member.table.replicas(),
                        member.table,
                        plan.first().levelOf(member.table));
        request.peek(RegisterRequest.NO_PRIORITY);
        return request;
    }

    /// The valid receipt that a finished [#peek] has found; null if there is none.
    static @Nullable Receipt receiptOf(TransactionServices services, RegisterRequest read) {
        if (read.outcome() != RegisterRequest.Outcome.READ) {
            CqlException failure = read.failure();
            throw failure != null ? failure : services.timeout(0);
        }
        return TokenCheck.receiptIn(PartitionState.of(read.register()), services.wallMicros());
    }

    static void requireThread(AttemptPlan plan) {
        if (!plan.session().waiter().mayBlock()) {
            throw RestartException.REPLICAS;
        }
    }
}
