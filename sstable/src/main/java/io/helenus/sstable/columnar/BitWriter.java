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
}
