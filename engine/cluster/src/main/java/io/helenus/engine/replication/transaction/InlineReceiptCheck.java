package io.helenus.engine.replication.transaction;

import io.helenus.engine.replication.paxos.CommitRound;
import io.helenus.engine.replication.paxos.ExpiringRegister;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds the [InlineReceipts] of a plan's invocation ids for one evaluation, and moves those of full registers to overflow
/// registers. Only an upgrade from release 2.0 needs it: below feature level 11, and for ten minutes after. One thread.
final class InlineReceiptCheck {
    private record Read(InvocationId id, RegisterRequest request) {}

    private final TransactionServices services;
    private final AttemptPlan plan;
    private final Map<ByteBuffer, byte[]> results = new HashMap<>(); // by id; never iterated

    InlineReceiptCheck(TransactionServices services, AttemptPlan plan) {
        this.services = services;
        this.plan = plan;
    }

    /// To be called before the first statement is evaluated, because it may restart. Its reads and writes run concurrently: the
    /// reads need only what earlier decisions have moved.
    ///
    /// @param histories of the members; those of full registers are replaced
    /// @return whether it has replaced any
    /// @throws io.helenus.sstable.model.RestartException if it needs a round trip on an event loop
    boolean prepare(Map<PaxosKey, PartitionHistory> histories) {
        List<Read> reads = new ArrayList<>();
        for (SerialStatement statement : plan.statements()) {
            if (statement.invocation != null) {
                ParticipantState home =
                        Objects.requireNonNull(plan.members().get(statement.home()));
                if (!home.state().history().receipts().isEmpty()) {
                    find(idOf(statement), home, reads);
                }
            }
        }
        List<CommitRound> writes = new ArrayList<>();
        boolean isChanged = false;
        for (ParticipantState member : plan.members().values()) {
            InlineReceipts inline = member.state().history().receipts();
            if (inline.isFull() && plan.needsLocks()) {
                long now = nowSeconds();
                overflow(member, inline.live(now), writes);
                histories.computeIfPresent(
                        member.key(), (_, history) -> history.with(inline.overflowed(now)));
                isChanged = true;
            }
        }
        if (!reads.isEmpty()) {
            plan.session().await(reads.stream().map(Read::request).toList());
            reads.forEach(this::take);
        }
        for (CommitRound write : writes) {
            if (write.await(plan.session(), false) != null) {
                throw services.timeout(0); // a write's own error would say that it may be applied
            }
        }
        return isChanged;
    }

    private void find(InvocationId id, ParticipantState home, List<Read> reads) {
        InlineReceipts inline = home.state().history().receipts();
        long now = nowSeconds();
        byte[] result = inline.resultOf(id, now);
        if (result != null) {
            results.put(ByteBuffer.wrap(id.bytes()), result);
        } else if (inline.mayHaveOverflowed(id, now)) {
            reads.add(new Read(id, InvocationCheck.peek(plan, home, overflowKey(home, id))));
        }
    }

    private void take(Read read) {
        Receipt receipt = InvocationCheck.receiptOf(services, read.request());
        byte[] id = read.id().bytes();
        if (receipt != null && Arrays.equals(receipt.fingerprint(), id)) {
            results.put(ByteBuffer.wrap(id), receipt.result());
        }
    }

    /// These receipts are decided and never change, so they need no Paxos, and writing them twice does no harm.
    private void overflow(
            ParticipantState member, List<InlineReceipts.Entry> entries, List<CommitRound> writes) {
        if (entries.isEmpty()) {
            return;
        }
        InvocationCheck.requireThread(plan);
        List<ExpiringRegister> registers = new ArrayList<>(entries.size());
        for (InlineReceipts.Entry entry : entries) {
            long expiryMicros = TimeUnit.SECONDS.toMicros(entry.expirySeconds());
            Receipt receipt = new Receipt(entry.id().bytes(), entry.result(), expiryMicros);
            registers.add(
                    new ExpiringRegister(
                            overflowKey(member, entry.id()),
                            PartitionStateCodec.encode(PartitionState.of(receipt)),
                            TimeUnit.SECONDS.toMicros(
                                    entry.expirySeconds() - InlineReceipts.RETENTION_SECONDS),
                            entry.expirySeconds(),
                            InlineReceipts.RETENTION_SECONDS));
        }
        writes.add(ExpiringRegister.write(plan.session(), member.table, registers));
    }

    private static PaxosKey overflowKey(ParticipantState member, InvocationId id) {
        return InvocationCheck.sibling(member.key(), id.high() ^ id.low());
    }

    private static InvocationId idOf(SerialStatement statement) {
        long incarnation = statement.tables.firstEntry().getValue().incarnation();
        return Objects.requireNonNull(statement.invocation).in(incarnation);
    }

    private long nowSeconds() {
        return TimeUnit.MICROSECONDS.toSeconds(services.wallMicros());
    }

    /// The result of another attempt, also of an earlier statement of this evaluation; null if there is none.
    byte @Nullable [] resultOf(SerialStatement statement) {
        return results.isEmpty() ? null : results.get(ByteBuffer.wrap(idOf(statement).bytes()));
    }

    /// @return the history with the new receipt
    PartitionHistory add(PartitionHistory history, SerialStatement statement, byte[] result) {
        InvocationId id = idOf(statement);
        results.put(ByteBuffer.wrap(id.bytes()), result);
        return history.with(history.receipts().with(id, result, nowSeconds()));
    }
}
