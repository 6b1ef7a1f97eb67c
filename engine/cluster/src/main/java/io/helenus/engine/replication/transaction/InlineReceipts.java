package io.helenus.engine.replication.transaction;

import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The receipts of invocation ids that a partition's register holds below feature level 11, the oldest first. They stay encoded, because every decision
/// copies them and few need one. Times are seconds since 1970. Immutable.
///
/// @param overflowUntil until then, a retry may have a receipt in an overflow register
/// @param untrackedUntil until then, so may a first attempt whose id has no stub here
/// @param entries see the package for their format
@SuppressWarnings("ArrayRecordComponent") // a change makes a new array
record InlineReceipts(long overflowUntil, long untrackedUntil, byte[] entries) {
    static final InlineReceipts NONE = new InlineReceipts(0, 0, new byte[0]);

    static final int RETENTION_SECONDS = 600;

    /// How long after its retry a first attempt is recognized, however many other retries the partition gets.
    static final int OVERTAKEN_SECONDS = 60;

    /// Beyond this, the next write moves the entries to overflow registers.
    static final int BYTES_MAX = 2 << 10;

    static final int STUBS_MAX = 32;

    private static final int EXPIRY_AT = 2 * Long.BYTES;
    private static final int KIND_AT = EXPIRY_AT + Integer.BYTES;
    private static final int LENGTH_AT = KIND_AT + 1;
    private static final int RESULT_AT = LENGTH_AT + Integer.BYTES;

    private static final byte FIRST_ATTEMPT = 0;
    private static final byte RETRY = 1;

    /// The id of a retry whose receipt has overflowed. Its first attempt may still arrive.
    private static final byte STUB = 2;

    /// A receipt with its result.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Entry(InvocationId id, long expirySeconds, byte[] result) {}

    boolean isEmpty() {
        return entries.length == 0 && overflowUntil == 0;
    }

    boolean isFull() {
        return entries.length > BYTES_MAX;
    }

    /// Null unless the register itself has the receipt.
    byte @Nullable [] resultOf(InvocationId id, long now) {
        int at = find(id, now);
        return at < 0 || isStub(at) ? null : Arrays.copyOfRange(entries, at + RESULT_AT, next(at));
    }

    /// For an id without a [#resultOf]: whether its overflow register has to be read.
    boolean mayHaveOverflowed(InvocationId id, long now) {
        return now <= (id.mayBeRetry() ? overflowUntil : untrackedUntil) || find(id, now) >= 0;
    }

    InlineReceipts with(InvocationId id, byte[] result, long now) {
        ByteWriter out = new ByteWriter(entries.length + RESULT_AT + result.length);
        out.writeBytes(entries).writeLong(id.high()).writeLong(id.low());
        out.writeInt((int) (now + RETENTION_SECONDS));
        Binary.writeBytes(out.writeByte(id.mayBeRetry() ? RETRY : FIRST_ATTEMPT), result);
        return new InlineReceipts(overflowUntil, untrackedUntil, out.toArray());
    }

    /// Returns this object if nothing has expired.
    InlineReceipts withoutExpired(long now) {
        int at = 0;
        while (at < entries.length && expiry(at) < now) {
            at = next(at);
        }
        if (at == entries.length && overflowUntil < now) {
            return NONE;
        }
        return at == 0
                ? this
                : new InlineReceipts(
                        overflowUntil,
                        untrackedUntil,
                        Arrays.copyOfRange(entries, at, entries.length));
    }

    /// What has to be in overflow registers before [#overflowed] is proposed.
    List<Entry> live(long now) {
        List<Entry> live = new ArrayList<>();
        for (int at = 0; at < entries.length; at = next(at)) {
            if (expiry(at) >= now && !isStub(at)) {
                byte[] result = Arrays.copyOfRange(entries, at + RESULT_AT, next(at));
                live.add(new Entry(id(at), expiry(at), result));
            }
        }
        return live;
    }

    /// Keeps only stubs for the latest retries.
    InlineReceipts overflowed(long now) {
        long overflow = overflowUntil;
        List<Integer> retries = new ArrayList<>();
        for (int at = 0; at < entries.length; at = next(at)) {
            overflow = Math.max(overflow, expiry(at));
            if (expiry(at) >= now && entries[at + KIND_AT] != FIRST_ATTEMPT) {
                retries.add(at);
            }
        }
        int dropped = Math.max(0, retries.size() - STUBS_MAX);
        long untracked = untrackedUntil;
        for (int at : retries.subList(0, dropped)) {
            untracked = Math.max(untracked, expiry(at) - RETENTION_SECONDS + OVERTAKEN_SECONDS);
        }
        ByteWriter stubs = new ByteWriter();
        for (int at : retries.subList(dropped, retries.size())) {
            stubs.writeBytes(entries, at, KIND_AT).writeByte(STUB).writeInt(0);
        }
        return new InlineReceipts(overflow, untracked, stubs.toArray());
    }

    /// The offset of an id's entry; negative if it has none that is valid.
    private int find(InvocationId id, long now) {
        for (int at = 0; at < entries.length; at = next(at)) {
            if (ByteWriter.getLong(entries, at) == id.high()
                    && ByteWriter.getLong(entries, at + Long.BYTES) == id.low()
                    && expiry(at) >= now) {
                return at;
            }
        }
        return -1;
    }

    private InvocationId id(int at) {
        return new InvocationId(
                ByteWriter.getLong(entries, at),
                ByteWriter.getLong(entries, at + Long.BYTES),
                entries[at + KIND_AT] != FIRST_ATTEMPT);
    }

    private boolean isStub(int at) {
        return entries[at + KIND_AT] == STUB;
    }

    private long expiry(int at) {
        return Integer.toUnsignedLong(ByteWriter.getInt(entries, at + EXPIRY_AT));
    }

    private int next(int at) {
        return at + RESULT_AT + ByteWriter.getInt(entries, at + LENGTH_AT);
    }

    void write(ByteWriter out) {
        Binary.writeBytes(out.writeLong(overflowUntil).writeLong(untrackedUntil), entries);
    }

    /// @throws BufferUnderflowException if it is malformed
    static InlineReceipts read(ByteBuffer in) {
        InlineReceipts read = new InlineReceipts(in.getLong(), in.getLong(), Binary.readBytes(in));
        for (int at = 0; at < read.entries.length; at = read.next(at)) {
            int left = read.entries.length - at - RESULT_AT;
            if (left < 0
                    || Integer.compareUnsigned(
                                    ByteWriter.getInt(read.entries, at + LENGTH_AT), left)
                            > 0) {
                throw new BufferUnderflowException();
            }
        }
        return read.isEmpty() ? NONE : read;
    }
}
