package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;

/// Appends bits to a reusable buffer, lowest first.
final class BitWriter {
    private final ByteWriter out = new ByteWriter();
    private long pending;
    private int pendingBits;

    void clear() {
        out.clear();
        pending = 0;
        pendingBits = 0;
    }

    /// @param value has no bits above the `count` lowest
    void write(long value, int count) {
        pending |= value << pendingBits;
        pendingBits += count;
        if (pendingBits >= Long.SIZE) {
            out.writeLong(Long.reverseBytes(pending));
            pendingBits -= Long.SIZE;
            pending = pendingBits == 0 ? 0 : value >>> count - pendingBits;
        }
    }

    void writeFlag(boolean isSet) {
        write(isSet ? 1 : 0, 1);
    }

    void writeNumber(long value) {
        long coded = ColumnFormat.zigzag(value);
        write(ColumnFormat.bitLength(coded), ColumnFormat.LENGTH_BITS);
        write(coded, ColumnFormat.bitLength(coded));
    }

    /// Pads the last byte. Only [#clear] may follow.
    ByteWriter finish() {
        int length = out.length() + Math.ceilDiv(pendingBits, Byte.SIZE);
        return out.writeLong(Long.reverseBytes(pending)).setLength(length);
    }

    /// Keeps the shorter of two encodings that are written one after the other. Reusable.
    static final class Trial {
        private final BitWriter first = new BitWriter();
        private long firstBits;
        private int startLength;
        private long startPending;
        private int startPendingBits;

        /// Before the first encoding.
        void begin(BitWriter to) {
            startLength = to.out.length();
            startPending = to.pending;
            startPendingBits = to.pendingBits;
        }

        /// Of the encoding that was written last.
        long bits(BitWriter to) {
            return (long) Byte.SIZE * (to.out.length() - startLength)
                    + to.pendingBits
                    - startPendingBits;
        }

        /// Between the two encodings.
        void setAside(BitWriter to) {
            firstBits = bits(to);
            first.out
                    .clear()
                    .writeBytes(to.out.array(), startLength, to.out.length() - startLength);
            first.pending = to.pending;
            first.pendingBits = to.pendingBits;
            to.out.setLength(startLength);
            to.pending = startPending;
            to.pendingBits = startPendingBits;
        }

        /// After the second encoding; returns whether the first has replaced it.
        boolean restoreIfSmaller(BitWriter to) {
            if (firstBits >= bits(to)) {
                return false;
            }
            to.out.setLength(startLength).writeBytes(first.out.array(), 0, first.out.length());
            to.pending = first.pending;
            to.pendingBits = first.pendingBits;
            return true;
        }
    }
}
