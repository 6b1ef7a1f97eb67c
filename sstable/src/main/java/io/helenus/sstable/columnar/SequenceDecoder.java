package io.helenus.sstable.columnar;

import java.util.Arrays;
import java.util.Objects;

/// Reads the sequences of a [SequenceEncoder]. Malformed input throws [IndexOutOfBoundsException].
final class SequenceDecoder {
    private final BitReader in;
    private final int kindBits;
    private final HuffmanCode huffman = new HuffmanCode();

    /// One array for each depth.
    private final long[][] scratch = new long[ColumnFormat.DEPTH_MAX + 1][0];

    SequenceDecoder(BitReader in, boolean isExtended) {
        kindBits = ColumnFormat.kindBits(isExtended);
        this.in = in;
    }

    /// Fills `[from, to)` of `values`.
    void read(long[] values, int from, int to) {
        read(values, from, to, 0);
    }

    private void read(long[] values, int from, int to, int depth) {
        Objects.checkIndex(depth, ColumnFormat.DEPTH_MAX + 1);
        Objects.checkIndex(from, to);
        switch ((int) in.read(kindBits)) {
            case ColumnFormat.CONSTANT -> Arrays.fill(values, from, to, in.readNumber());
            case ColumnFormat.PACKED -> readPacked(values, from, to);
            case ColumnFormat.RICE -> readRice(values, from, to);
            case ColumnFormat.DELTA -> readDelta(values, from, to, depth);
            case ColumnFormat.SCALED -> readScaled(values, from, to, depth);
            case ColumnFormat.DECIMAL -> readDecimal(values, from, to, depth);
            case ColumnFormat.INDEXED -> readIndexed(values, from, to, depth);
            case ColumnFormat.RUNS -> readRuns(values, from, to, depth);
            case ColumnFormat.HUFFMAN -> huffman.read(in, values, from, to, in.readNumber());
            case ColumnFormat.RANKED -> readRanked(values, from, to, depth);
            default -> throw new IndexOutOfBoundsException("Unknown kind of sequence");
        }
    }

    private void readPacked(long[] values, int from, int to) {
        long base = in.readNumber();
        int width = (int) in.read(ColumnFormat.LENGTH_BITS);
        in.readPacked(values, from, to, base, width);
    }

    private void readRice(long[] values, int from, int to) {
        long centre = in.readNumber();
        int k = (int) in.read(ColumnFormat.WIDTH_BITS);
        for (int i = from; i < to; i++) {
            int quotient = Long.numberOfTrailingZeros(in.peek());
            if (quotient < ColumnFormat.RICE_ESCAPE) {
                in.skip(quotient + 1);
                values[i] = centre + ColumnFormat.unzigzag((long) quotient << k | in.read(k));
            } else {
                in.skip(ColumnFormat.RICE_ESCAPE);
                values[i] = centre + in.readNumber();
            }
        }
    }

    private void readDelta(long[] values, int from, int to, int depth) {
        long sum = in.readNumber();
        values[from] = sum;
        read(values, from + 1, to, depth + 1);
        for (int i = from + 1; i < to; i++) {
            sum += values[i];
            values[i] = sum;
        }
    }

    private void readScaled(long[] values, int from, int to, int depth) {
        long base = in.readNumber();
        long factor = in.readNumber();
        read(values, from, to, depth + 1);
        for (int i = from; i < to; i++) {
            values[i] = base + factor * values[i];
        }
    }

    private void readDecimal(long[] values, int from, int to, int depth) {
        boolean isFloat = in.read(1) == 1;
        int places = (int) in.read(ColumnFormat.PLACES_BITS);
        read(values, from, to, depth + 1);
        for (int i = from; i < to; i++) {
            values[i] = ColumnFormat.decimal(values[i], places, isFloat);
        }
    }

    private void readIndexed(long[] values, int from, int to, int depth) {
        int count = in.readCount(to - from);
        long[] distinct = scratch(depth, count);
        read(distinct, 0, count, depth + 1);
        read(values, from, to, depth + 1);
        int taken = 0;
        for (int i = from; i < to; i++) {
            int distance = (int) values[i];
            values[i] = distinct[Objects.checkIndex(taken - distance, count)];
            taken += distance - 1 >>> 31; // 1 if the distance is 0, without a branch
        }
    }

    private void readRanked(long[] values, int from, int to, int depth) {
        int count = in.readCount(to - from);
        long[] sorted = scratch(depth, count);
        read(sorted, 0, count, depth + 1);
        read(values, from, to, depth + 1);
        for (int i = from; i < to; i++) {
            values[i] = sorted[Objects.checkIndex((int) values[i], count)];
        }
    }

    private void readRuns(long[] values, int from, int to, int depth) {
        int count = in.readCount(to - from);
        long[] runs = scratch(depth, 2 * count);
        read(runs, 0, count, depth + 1);
        read(runs, count, 2 * count, depth + 1);
        int at = from;
        for (int run = 0; run < count; run++) {
            int length = Objects.checkIndex((int) runs[count + run], to - at + 1);
            Arrays.fill(values, at, at + length, runs[run]);
            at += length;
        }
        if (at != to) {
            throw new IndexOutOfBoundsException(at);
        }
    }

    private long[] scratch(int depth, int count) {
        if (scratch[depth].length < count) {
            scratch[depth] = new long[count + count / 2];
        }
        return scratch[depth];
    }
}
