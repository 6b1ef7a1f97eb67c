package io.helenus.sstable.columnar;

import java.util.Arrays;

/// Writes sequences of numbers, each in the encoding that it estimates to be the smallest.
final class SequenceEncoder {
    /// The estimated cost of one more nested sequence.
    private static final int NESTING_BITS = 24;

    private static final int NESTED_COUNT_MIN = 4;
    private static final int HUFFMAN_COUNT_MIN = 32;
    private static final double UNSCALED_DOUBLE_MAX = 1e15;
    private static final double UNSCALED_FLOAT_MAX = 1e7;
    private static final double LOG_2 = StrictMath.log(2);

    private final BitWriter out;
    private final boolean isExtended;
    private final HuffmanCode huffman = new HuffmanCode();

    /// Four arrays for each depth, and a spare one.
    private final long[][] scratch = new long[4 * ColumnFormat.DEPTH_MAX + 1][0];

    private final long[] sample = new long[9];
    private final int[] histogram = new int[Long.SIZE + 1];
    private int[] hashTable = {};

    /// The choice of the last [#planFlat].
    private int flatKind;

    private long flatBase;
    private int flatWidth;
    private long flatBits;
    private long flatMedian;
    private long flatMin;

    SequenceEncoder(BitWriter out, boolean isExtended) {
        this.isExtended = isExtended;
        this.out = out;
    }

    /// @param count at least 1
    void write(long[] values, int count) {
        write(values, count, 0);
    }

    private void write(long[] values, int count, int depth) {
        int runs = countRuns(values, count);
        if (runs == 1) {
            begin(ColumnFormat.CONSTANT, values[0]);
        } else if (depth == ColumnFormat.DEPTH_MAX || count < NESTED_COUNT_MIN) {
            writeFlat(values, count);
        } else if ((isExtended || !tryDecimal(values, count, depth))
                && !tryScaled(values, count, depth)) {
            writeSmallest(values, count, runs, depth);
        }
    }

    private void begin(int kind, long number) {
        out.write(kind, ColumnFormat.kindBits(isExtended));
        out.writeNumber(number);
    }

    private long[] scratch(int index, int count) {
        if (scratch[index].length < count) {
            scratch[index] = new long[count + count / 4];
        }
        return scratch[index];
    }

    private void writeSmallest(long[] values, int count, int runs, int depth) {
        long[] first = scratch(4 * depth, count);
        long[] second = scratch(4 * depth + 1, count);
        if (isExtended && isArithmetic(values, count)) {
            begin(ColumnFormat.DELTA, values[0]);
            begin(ColumnFormat.CONSTANT, values[1] - values[0]);
            return;
        }
        long flat = planFlat(values, count);
        int valueBits =
                flatKind == ColumnFormat.PACKED
                        ? flatWidth
                        : (int) Math.min(Long.SIZE, flat / runs);
        long delta = NESTING_BITS + planFlat(differences(values, count, first), count - 1);
        if (isExtended) {
            delta = Math.min(delta, NESTING_BITS + countRuns(first, count - 1) * (valueBits + 8L));
        }
        long runLength =
                NESTING_BITS + runs * (valueBits + 2L + ColumnFormat.bitLength(count / runs));
        int distinct = index(values, count, first, second);
        long indexed =
                distinct > count - count / 8
                        ? Long.MAX_VALUE
                        : 2 * NESTING_BITS + planFlat(first, distinct) + planFlat(second, count);
        long least = Math.min(Math.min(flat, delta), Math.min(runLength, indexed));
        if (isExtended && distinct <= count / 3 && tryRanked(count, distinct, least, depth)) {
            return;
        }
        if (least == flat) {
            writeFlat(values, count);
        } else if (least == delta) {
            begin(ColumnFormat.DELTA, values[0]);
            write(differences(values, count, first), count - 1, depth + 1);
        } else if (least == indexed) {
            begin(ColumnFormat.INDEXED, distinct);
            write(first, distinct, depth + 1);
            write(second, count, depth + 1);
        } else {
            collectRuns(values, count, first, second);
            begin(ColumnFormat.RUNS, runs);
            write(first, runs, depth + 1);
            write(second, runs, depth + 1);
        }
    }

    private static int countRuns(long[] values, int count) {
        int runs = 1;
        for (int i = 1; i < count; i++) {
            runs += values[i] == values[i - 1] ? 0 : 1;
        }
        return runs;
    }

    private static boolean isArithmetic(long[] values, int count) {
        for (int i = 2; i < count; i++) {
            if (values[i] - values[i - 1] != values[1] - values[0]) {
                return false;
            }
        }
        return true;
    }

    /// Replaces each value by its rank among the distinct ones, if that takes fewer bits than `bitsMax`. This removes the
    /// uneven steps of a reading that was converted from another unit. Uses the result of [#index].
    private boolean tryRanked(int count, int distinct, long bitsMax, int depth) {
        long[] listed = scratch[4 * depth];
        long[] distances = scratch[4 * depth + 1];
        long[] sorted = scratch(4 * depth + 2, count);
        long[] ranks = scratch(4 * depth + 3, count);
        long[] spare = scratch(scratch.length - 1, count);
        System.arraycopy(listed, 0, sorted, 0, distinct);
        Arrays.sort(sorted, 0, distinct);
        if (Long.compareUnsigned(sorted[distinct - 1] - sorted[0], distinct + distinct / 4L) < 0) {
            return false; // the values are their own ranks
        }
        int taken = 0;
        for (int i = 0; i < count; i++) {
            if (distances[i] == 0) {
                spare[taken] = Arrays.binarySearch(sorted, 0, distinct, listed[taken]);
                ranks[i] = spare[taken++];
            } else {
                ranks[i] = spare[taken - (int) distances[i]];
            }
        }
        long bits = 4 * NESTING_BITS + planFlat(differences(sorted, distinct, spare), distinct - 1);
        bits +=
                Math.min(
                        planFlat(ranks, count),
                        planFlat(differences(ranks, count, spare), count - 1));
        if (bits >= bitsMax) {
            return false;
        }
        begin(ColumnFormat.RANKED, distinct);
        write(sorted, distinct, depth + 1);
        write(ranks, count, depth + 1);
        return true;
    }

    private static long[] differences(long[] values, int count, long[] to) {
        for (int i = 1; i < count; i++) {
            to[i - 1] = values[i] - values[i - 1];
        }
        return to;
    }

    private static void collectRuns(long[] values, int count, long[] runValues, long[] lengths) {
        int run = -1;
        for (int i = 0; i < count; i++) {
            if (i == 0 || values[i] != values[i - 1]) {
                run++;
                runValues[run] = values[i];
                lengths[run] = 0;
            }
            lengths[run]++;
        }
    }

    /// Returns the number of distinct values. After a hash collision a value may be listed again.
    private int index(long[] values, int count, long[] distinct, long[] distances) {
        int bits = ColumnFormat.bitLength(count) + 4;
        if (hashTable.length < 1 << bits) {
            hashTable = new int[1 << bits];
        }
        int found = 0;
        for (int i = 0; i < count; i++) {
            int slot = (int) (values[i] * 0x9e3779b97f4a7c15L >>> Long.SIZE - bits);
            int known = hashTable[slot]; // stale entries fail the comparison
            if (known < found && distinct[known] == values[i]) {
                distances[i] = (long) found - known;
            } else {
                distances[i] = 0;
                hashTable[slot] = found;
                distinct[found++] = values[i];
            }
        }
        return found;
    }

    /// Succeeds if all values are floats, or all are doubles, with few decimal places.
    private boolean tryDecimal(long[] values, int count, int depth) {
        long[] unscaled = scratch(4 * depth, count);
        boolean isFloat = true;
        for (int i = 0; i < count && isFloat; i++) {
            isFloat = values[i] == (int) values[i];
        }
        for (int places = 0; places < 1 << ColumnFormat.PLACES_BITS; places++) {
            if (unscale(values, count, places, isFloat, unscaled)) {
                out.write(ColumnFormat.DECIMAL, ColumnFormat.kindBits(isExtended));
                out.write(isFloat ? 1 : 0, 1);
                out.write(places, ColumnFormat.PLACES_BITS);
                write(unscaled, count, depth + 1);
                return true;
            }
        }
        return false;
    }

    private static boolean unscale(
            long[] values, int count, int places, boolean isFloat, long[] to) {
        for (int i = 0; i < count; i++) {
            double value =
                    isFloat
                            ? Float.intBitsToFloat((int) values[i])
                            : Double.longBitsToDouble(values[i]);
            double unscaled = value * ColumnFormat.powerOfTen(places);
            to[i] = Math.round(unscaled);
            if (Math.abs(unscaled) > (isFloat ? UNSCALED_FLOAT_MAX : UNSCALED_DOUBLE_MAX)
                    || ColumnFormat.decimal(to[i], places, isFloat) != values[i]) {
                return false;
            }
        }
        return true;
    }

    /// Succeeds if the differences have a common factor, as timestamps of a coarse clock do.
    private boolean tryScaled(long[] values, int count, int depth) {
        long factor = 0;
        for (int i = 1; i < count; i++) {
            long other = values[i] - values[0];
            while (other != 0) {
                long remainder = factor % other;
                factor = other;
                other = remainder;
            }
            if (factor == 1 || factor == -1) {
                return false;
            }
        }
        long[] multiples = scratch(4 * depth, count);
        for (int i = 0; i < count; i++) {
            multiples[i] = (values[i] - values[0]) / factor;
        }
        begin(ColumnFormat.SCALED, values[0]);
        out.writeNumber(factor);
        write(multiples, count, depth + 1);
        return true;
    }

    /// Chooses between the packed and the Rice encoding, and returns the estimated bits.
    private long planFlat(long[] values, int count) {
        for (int i = 0; i < sample.length; i++) {
            sample[i] = values[i * count / sample.length];
        }
        Arrays.sort(sample);
        long median = sample[sample.length / 2];
        long min = median;
        long max = median;
        Arrays.fill(histogram, 0);
        for (int i = 0; i < count; i++) {
            min = Math.min(min, values[i]);
            max = Math.max(max, values[i]);
            histogram[ColumnFormat.bitLength(ColumnFormat.zigzag(values[i] - median))]++;
        }
        flatKind = ColumnFormat.PACKED;
        flatWidth = ColumnFormat.bitLength(max - min);
        flatBase = flatWidth == Long.SIZE ? 0 : min;
        long least = (long) count * flatWidth;
        int typical = 0;
        for (int seen = histogram[0]; 2 * seen < count; seen += histogram[typical]) {
            typical++;
        }
        for (int k = Math.max(0, typical - 1); k <= Math.min(typical + 1, Long.SIZE - 1); k++) {
            long bits = riceBits(k) + count / 2; // it has to pay for slower decoding
            if (bits < least) {
                least = bits;
                flatKind = ColumnFormat.RICE;
                flatBase = median;
                flatWidth = k;
            }
        }
        flatBits = least;
        flatMedian = median;
        flatMin = min;
        return isExtended && count >= HUFFMAN_COUNT_MIN
                ? Math.min(least, huffmanBits(count))
                : least;
    }

    /// An estimate from the histogram of bit lengths.
    private long huffmanBits(int count) {
        double bits = 2.0 * NESTING_BITS;
        for (int length = 0; length < histogram.length; length++) {
            int values = histogram[length];
            if (values > 0) {
                double codeBits = Math.max(1, StrictMath.log((double) count / values) / LOG_2);
                bits += Byte.SIZE + values * (codeBits + Math.max(0, length - 1));
            }
        }
        return (long) bits;
    }

    /// Follows [#planFlat]. Tries the differences to the median and to the minimum.
    private boolean tryHuffman(long[] values, int count) {
        long fromMin = huffman.plan(values, count, flatMin, false);
        long fromMedian = huffman.plan(values, count, flatMedian, true);
        // Packed values decode faster, and the bits of a Rice code include a penalty.
        if (Math.min(fromMin, fromMedian)
                        + (flatKind == ColumnFormat.PACKED ? count / 4 + flatBits / 32 : count / 2)
                >= flatBits) {
            return false;
        }
        boolean isSigned = fromMedian <= fromMin;
        long base = isSigned ? flatMedian : flatMin;
        if (!isSigned) {
            long _ = huffman.plan(values, count, base, false);
        }
        begin(ColumnFormat.HUFFMAN, base);
        huffman.write(out, values, count, base, isSigned);
        return true;
    }

    private long riceBits(int k) {
        long bits = 0;
        for (int length = 0; length < histogram.length; length++) {
            int quotientBits = Math.max(0, length - k);
            long each =
                    quotientBits >= ColumnFormat.bitLength(ColumnFormat.RICE_ESCAPE)
                            ? ColumnFormat.RICE_ESCAPE + ColumnFormat.LENGTH_BITS + length
                            : k + 1 + (2 << quotientBits) / 3;
            bits += histogram[length] * each;
        }
        return bits;
    }

    private void writeFlat(long[] values, int count) {
        long _ = planFlat(values, count);
        if (isExtended && count >= HUFFMAN_COUNT_MIN && tryHuffman(values, count)) {
            return;
        }
        begin(flatKind, flatBase);
        if (flatKind == ColumnFormat.PACKED) {
            out.write(flatWidth, ColumnFormat.LENGTH_BITS);
            for (int i = 0; i < count; i++) {
                out.write(values[i] - flatBase, flatWidth);
            }
            return;
        }
        out.write(flatWidth, ColumnFormat.WIDTH_BITS);
        for (int i = 0; i < count; i++) {
            long coded = ColumnFormat.zigzag(values[i] - flatBase);
            long quotient = coded >>> flatWidth;
            if (quotient >= 0 && quotient < ColumnFormat.RICE_ESCAPE) {
                out.write(1L << quotient, (int) quotient + 1);
                out.write(coded & (1L << flatWidth) - 1, flatWidth);
            } else {
                out.write(0, ColumnFormat.RICE_ESCAPE);
                out.writeNumber(values[i] - flatBase);
            }
        }
    }
}
