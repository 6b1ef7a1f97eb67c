package io.helenus.engine.replication.transaction;

import io.helenus.sstable.model.ByteWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/// A register's summary of its partition's receipts. It proves that a first attempt has none, which saves a quorum read. Like a
/// Bloom filter, it has false positives and no false negatives. Immutable.
///
/// A receipt's *date* is [ClientAttempt#latestDateOfNumberOne], in seconds since 1970. Clients' clocks affect only how often the
/// filter saves the read.
///
/// @param micros the timestamp of the latest receipt
/// @param writer the run of the node that has stored it
/// @param othersDate the latest date of the receipts before that node's unbroken series
/// @param evictedDate the latest date of the receipts that are not in `recent`
/// @param recent the latest receipts, the oldest first: 32 bits of the id, and the date
@SuppressWarnings("ArrayRecordComponent") // a change makes a new array
record ReceiptFilter(long micros, long writer, long othersDate, long evictedDate, long[] recent) {
    static final ReceiptFilter NONE = new ReceiptFilter(0, 0, 0, 0, new long[0]);

    private static final int RECENT_MAX = 32;

    boolean isEmpty() {
        return micros == 0;
    }

    ReceiptFilter withoutExpired(long nowSeconds) {
        return hasExpired(nowSeconds) ? NONE : this;
    }

    private boolean hasExpired(long nowSeconds) {
        return TimeUnit.MICROSECONDS.toSeconds(micros) + InvocationCheck.RETENTION_SECONDS
                < nowSeconds;
    }

    /// Whether an attempt has to read the register of its receipt.
    ///
    /// @param own the receipts that this run of the node has stored
    boolean mayContain(InvocationId id, long nowSeconds, OwnReceipts own) {
        if (isEmpty() || hasExpired(nowSeconds)) {
            return false;
        }
        ClientAttempt attempt = id.attemptOrUnknown();
        if (attempt.number() != 1) {
            return true;
        }
        for (long entry : recent) {
            if ((int) (entry >>> Integer.SIZE) == (int) id.low()) {
                return true;
            }
        }
        long date = attempt.signedSeconds();
        return date <= evictedDate
                && (writer != own.run() || date <= othersDate || own.mayContain(id, date));
    }

    /// Adds a receipt, whose timestamp is the result's [#micros]. Evicts those that are over a second older, because later first
    /// attempts will exceed their dates.
    ReceiptFilter with(InvocationId id, long date, long nowMicros, long run) {
        long others = othersDate;
        if (run != writer) {
            others = evictedDate;
            for (long entry : recent) {
                others = Math.max(others, dateOf(entry));
            }
        }
        long evicted = evictedDate;
        int from = 0;
        while (from < recent.length
                && (recent.length - from >= RECENT_MAX || dateOf(recent[from]) < date - 1)) {
            evicted = Math.max(evicted, dateOf(recent[from++]));
        }
        long[] next = Arrays.copyOfRange(recent, from, recent.length + 1);
        next[next.length - 1] = id.low() << Integer.SIZE | dateOf(date);
        return new ReceiptFilter(Math.max(nowMicros, micros + 1), run, others, evicted, next);
    }

    private static long dateOf(long entry) {
        return Integer.toUnsignedLong((int) entry);
    }

    void write(ByteWriter out) {
        out.writeLong(micros).writeLong(writer);
        out.writeInt((int) othersDate).writeInt((int) evictedDate).writeByte(recent.length);
        for (long entry : recent) {
            out.writeLong(entry);
        }
    }

    /// @throws BufferUnderflowException if it is malformed
    static ReceiptFilter read(ByteBuffer in) {
        long micros = in.getLong();
        long writer = in.getLong();
        long others = dateOf(in.getInt());
        long evicted = dateOf(in.getInt());
        long[] recent = new long[Byte.toUnsignedInt(in.get())];
        for (int i = 0; i < recent.length; i++) {
            recent[i] = in.getLong();
        }
        return micros == 0 ? NONE : new ReceiptFilter(micros, writer, others, evicted, recent);
    }
}
