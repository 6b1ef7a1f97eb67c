package io.helenus.sstable.columnar;

import java.util.Objects;

/// Reads the output of a [BitWriter]. A read past the end throws [IndexOutOfBoundsException], or shows in [#isAtEnd].
final class BitReader {
    /// The bits of [#peek] that are always valid.
    static final int PEEK_BITS = 56;

    /// A padded copy, so that every read can load eight bytes.
    private byte[] bytes = {};

    private int length;
    private int position;

    void reset(byte[] source, int offset, int count) {
        if (bytes.length < count + Long.BYTES) {
            bytes = new byte[2 * count + Long.BYTES];
        }
        System.arraycopy(source, offset, bytes, 0, count);
        length = count;
        position = 0;
    }

    boolean isAtEnd() {
        return Math.ceilDiv(position, Byte.SIZE) == length;
    }

    long peek() {
        return (long) ColumnFormat.LITTLE_ENDIAN.get(bytes, position >>> 3) >>> (position & 7);
    }

    void skip(int count) {
        position += count;
    }

    long read(int count) {
        return count <= PEEK_BITS
                ? readFew(count)
                : readFew(Integer.SIZE) | readFew(count - Integer.SIZE) << Integer.SIZE;
    }

    private long readFew(int count) {
        long value = peek() & (1L << count) - 1;
        position += count;
        return value;
    }

    /// Fills `[from, to)` with numbers of one width, each added to a base.
    void readPacked(long[] values, int from, int to, long base, int width) {
        if (width > PEEK_BITS) {
            for (int i = from; i < to; i++) {
                values[i] = base + read(width);
            }
            return;
        }
        byte[] source = bytes;
        long mask = (1L << width) - 1;
        int at = position;
        for (int i = from; i < to; i++) {
            values[i] =
                    base
                            + ((long) ColumnFormat.LITTLE_ENDIAN.get(source, at >>> 3) >>> (at & 7)
                                    & mask);
            at += width;
        }
        position = at;
    }

    boolean readFlag() {
        return readFew(1) == 1;
    }

    long readNumber() {
        return ColumnFormat.unzigzag(read((int) readFew(ColumnFormat.LENGTH_BITS)));
    }

    /// Reads a number that must be from 1 to `max`.
    int readCount(int max) {
        return (int) Objects.checkIndex(readNumber() - 1, max) + 1;
    }
}
