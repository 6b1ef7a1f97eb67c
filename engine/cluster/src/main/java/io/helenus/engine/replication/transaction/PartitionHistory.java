package io.helenus.engine.replication.transaction;

import io.helenus.engine.replication.forward.StatementId;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// What a register remembers, so that outcomes can be resolved and expiry does not go back. Immutable.
///
/// @param expiredSeconds the latest expiry time of a cell that a statement has found expired
/// @param scope 0, or the hash of the data centre that has decided last at `LOCAL_SERIAL`
/// @param forgottenMicros attempts and statements with numbers up to this may be missing from `coordinators`
public record PartitionHistory(
        long expiredSeconds,
        int scope,
        long forgottenMicros,
        List<Entry> coordinators,
        InlineReceipts receipts,
        ReceiptFilter filter) {
    static final PartitionHistory NONE =
            new PartitionHistory(0, 0, 0, List.of(), InlineReceipts.NONE, ReceiptFilter.NONE);

    private static final long RETENTION_MICROS = 60_000_000;
    private static final int COORDINATORS_MAX = 128;
    private static final int ENTRY_BYTES = 4 * Long.BYTES + Integer.BYTES;
    private static final int FORWARDED_BYTES = Long.BYTES + 1 + Integer.BYTES;

    /// What one run of a node has done here.
    ///
    /// @param micros the highest number of its attempts and statements
    /// @param nonce of its last attempt that has committed with this home; it has only one at a time
    /// @param floor see [StatementId]
    record Entry(
            long coordinator, long micros, long nonce, long floor, List<Forwarded> statements) {}

    /// @param result null if its coordinator has taken the statement back
    @SuppressWarnings("ArrayRecordComponent") // a changed history differs in its sequences
    record Forwarded(long sequence, byte @Nullable [] result) {}

    /// Data centres that decide independently overwrite each other's registers, so a change of scope leaves a gap.
    PartitionHistory inScope(int own, long nowMicros) {
        if (own == scope) {
            return this;
        }
        long forgotten =
                coordinators.isEmpty() ? forgottenMicros : Math.max(forgottenMicros, nowMicros);
        return new PartitionHistory(expiredSeconds, own, forgotten, coordinators, receipts, filter);
    }

    PartitionHistory withExpired(long seconds) {
        return seconds <= expiredSeconds
                ? this
                : new PartitionHistory(
                        seconds, scope, forgottenMicros, coordinators, receipts, filter);
    }

    @SuppressWarnings("ReferenceEquality") // saves a copy
    PartitionHistory with(InlineReceipts next) {
        return next == receipts
                ? this
                : new PartitionHistory(
                        expiredSeconds, scope, forgottenMicros, coordinators, next, filter);
    }

    @SuppressWarnings("ReferenceEquality") // saves a copy
    PartitionHistory with(ReceiptFilter next) {
        return next == filter
                ? this
                : new PartitionHistory(
                        expiredSeconds, scope, forgottenMicros, coordinators, receipts, next);
    }

    PartitionHistory withoutExpiredReceipts(long nowSeconds) {
        return with(receipts.withoutExpired(nowSeconds)).with(filter.withoutExpired(nowSeconds));
    }

    /// Whether it would show an attempt or a statement with this number, had that been applied.
    boolean remembers(long number) {
        return number > forgottenMicros;
    }

    boolean hasCommitted(long coordinator, long nonce) {
        return entry(coordinator).nonce() == nonce;
    }

    /// The number of a coordinator's last attempt or statement; 0 if there is none.
    long lastMicros(long coordinator) {
        return entry(coordinator).micros();
    }

    /// Whether the preferred replica may apply a forwarded statement.
    boolean admits(StatementId id) {
        return remembers(id.sequence())
                && id.sequence() >= entry(id.coordinator()).floor()
                && find(id) == null;
    }

    /// Null unless the preferred replica has applied the statement.
    byte @Nullable [] resultOf(StatementId id) {
        Forwarded found = find(id);
        return found == null ? null : found.result();
    }

    private @Nullable Forwarded find(StatementId id) {
        for (Forwarded each : entry(id.coordinator()).statements()) {
            if (each.sequence() == id.sequence()) {
                return each;
            }
        }
        return null;
    }

    /// @param result null to only keep the preferred replica from applying the statement
    PartitionHistory with(StatementId id, byte @Nullable [] result) {
        assert resultOf(id) == null : "Statement " + id + " is applied twice";
        Entry old = entry(id.coordinator());
        long floor = Math.max(old.floor(), id.floor());
        List<Forwarded> statements = new ArrayList<>(old.statements());
        statements.removeIf(each -> each.sequence() < floor);
        statements.add(new Forwarded(id.sequence(), result));
        return with(
                new Entry(
                        id.coordinator(),
                        Math.max(old.micros(), id.sequence()),
                        old.nonce(),
                        floor,
                        statements));
    }

    /// @param currentFloor see [StatementId]; the coordinator's statements below it are dropped
    PartitionHistory with(long coordinator, AttemptId attempt, LongSupplier currentFloor) {
        Entry old = entry(coordinator);
        long floor =
                old.statements().isEmpty()
                        ? old.floor()
                        : Math.max(old.floor(), currentFloor.getAsLong());
        return with(
                new Entry(
                        coordinator,
                        Math.max(old.micros(), attempt.number()),
                        attempt.nonce(),
                        floor,
                        floor == old.floor()
                                ? old.statements()
                                : old.statements().stream()
                                        .filter(each -> each.sequence() >= floor)
                                        .toList()));
    }

    /// Puts an entry first, and forgets the old ones.
    private PartitionHistory with(Entry latest) {
        List<Entry> kept = new ArrayList<>(coordinators.size() + 1);
        kept.add(latest);
        long forgotten = forgottenMicros;
        for (Entry each : coordinators) {
            if (each.coordinator() == latest.coordinator()) {
                continue;
            }
            if (kept.size() < COORDINATORS_MAX
                    && latest.micros() - each.micros() < RETENTION_MICROS) {
                kept.add(each);
            } else {
                forgotten = Math.max(forgotten, each.micros());
            }
        }
        return new PartitionHistory(expiredSeconds, scope, forgotten, kept, receipts, filter);
    }

    private Entry entry(long coordinator) {
        for (Entry each : coordinators) {
            if (each.coordinator() == coordinator) {
                return each;
            }
        }
        return new Entry(coordinator, 0, 0, 0, List.of());
    }

    /// The encoded size of its coordinators, at most.
    int bytes() {
        int bytes = ENTRY_BYTES * coordinators.size();
        for (Entry entry : coordinators) {
            for (Forwarded each : entry.statements()) {
                bytes += FORWARDED_BYTES + (each.result() == null ? 0 : each.result().length);
            }
        }
        return bytes;
    }

    void write(ByteWriter out, boolean withReceipts, boolean withFilter) {
        out.writeLong(expiredSeconds)
                .writeInt(scope)
                .writeLong(forgottenMicros)
                .writeInt(coordinators.size());
        for (Entry entry : coordinators) {
            out.writeLong(entry.coordinator()).writeLong(entry.micros()).writeLong(entry.nonce());
            out.writeLong(entry.floor()).writeInt(entry.statements().size());
            for (Forwarded each : entry.statements()) {
                out.writeLong(each.sequence()).writeByte(each.result() == null ? 0 : 1);
                if (each.result() != null) {
                    Binary.writeBytes(out, each.result());
                }
            }
        }
        if (withReceipts) {
            receipts.write(out);
        }
        if (withFilter) {
            filter.write(out);
        }
    }

    /// @throws java.nio.BufferUnderflowException if it is malformed
    static PartitionHistory read(ByteBuffer in, boolean withReceipts, boolean withFilter) {
        return new PartitionHistory(
                in.getLong(),
                in.getInt(),
                in.getLong(),
                list(in, PartitionHistory::readEntry),
                withReceipts ? InlineReceipts.read(in) : InlineReceipts.NONE,
                withFilter ? ReceiptFilter.read(in) : ReceiptFilter.NONE);
    }

    private static Entry readEntry(ByteBuffer in) {
        return new Entry(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                list(
                        in,
                        _ ->
                                new Forwarded(
                                        in.getLong(),
                                        in.get() == 0 ? null : Binary.readBytes(in))));
    }

    private static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> element) {
        List<T> list = new ArrayList<>();
        for (int count = in.getInt(); count > 0; count--) {
            list.add(element.apply(in));
        }
        return list;
    }
}
