package io.helenus.sstable.columnar;

import java.util.Arrays;

/// Writes the numbers of a column as a series: it separates partitions, turns decimals into integers and subtracts a related
/// column, where that saves space. A [SequenceEncoder] writes what remains.
final class SeriesEncoder {
    private static final int SEGMENT_COUNT_MIN = 48;
    private static final int SAMPLES = 16;

    /// A series that takes no more bits than this is not worth a second attempt.
    private static final int SMALL_BITS = 160;

    /// Arithmetic on decimals leaves errors of a few units in the last place.
    private static final int CORRECTION_MAX = 8;

    private static final double UNSCALED_DOUBLE_MAX = 1e13;
    private static final double UNSCALED_FLOAT_MAX = 2e6;

    private final BitWriter out;
    private final SequenceEncoder sequences;
    private final References references = new References();
    private final int[] placeCounts = new int[1 << ColumnFormat.SERIES_PLACES_BITS];
    private final BitWriter.Trial wholeTrial = new BitWriter.Trial();
    private final BitWriter.Trial relativeTrial = new BitWriter.Trial();

    /// The items at which a segment may begin, except for the first.
    private int[] cuts = new int[16];

    private int cutCount;
    private long[] integers = {};
    private long[] corrections = {};
    private long[] residuals = {};
    private long[] segmented = {};

    SeriesEncoder(BitWriter out, SequenceEncoder sequences) {
        this.out = out;
        this.sequences = sequences;
    }

    /// Begins a block.
    void clear() {
        references.clear();
        cutCount = 0;
    }

    void beginPartition(int item) {
        int previous = cutCount == 0 ? 0 : cuts[cutCount - 1];
        if (item - previous >= (cutCount == 0 ? 1 : SEGMENT_COUNT_MIN)) {
            if (cutCount == cuts.length) {
                cuts = Arrays.copyOf(cuts, 2 * cutCount);
            }
            cuts[cutCount++] = item;
        }
    }

    /// @param isOnePerItem whether the values line up with the items of [#beginPartition]
    void write(long[] values, int count, boolean isOnePerItem) {
        boolean isConstant = Arrays.equals(values, 0, count - 1, values, 1, count);
        out.writeFlag(isConstant);
        if (isConstant) {
            out.writeNumber(values[0]);
            return;
        }
        if (integers.length < count) {
            integers = new long[count + count / 4];
            corrections = new long[integers.length];
            residuals = new long[integers.length];
            segmented = new long[integers.length];
        }
        long[] reference = references.next(count);
        wholeTrial.begin(out);
        writeSegment(values, 0, count, count, reference);
        if (isOnePerItem && cutCount > 0 && wholeTrial.bits(out) > SMALL_BITS * (cutCount + 1L)) {
            wholeTrial.setAside(out);
            for (int i = 0; i <= cutCount; i++) {
                writeSegment(
                        values,
                        i == 0 ? 0 : cuts[i - 1],
                        i == cutCount ? count : cuts[i],
                        count,
                        segmented);
            }
            if (!wholeTrial.restoreIfSmaller(out)) {
                System.arraycopy(segmented, 0, reference, 0, count);
            }
        }
        references.add();
    }

    private void writeSegment(long[] values, int from, int to, int end, long[] reference) {
        int count = to - from;
        out.writeFlag(to == end);
        if (to != end) {
            out.writeNumber(count);
        }
        boolean isFloat = true;
        for (int i = from; i < to && isFloat; i++) {
            isFloat = values[i] == (int) values[i];
        }
        int places = places(values, from, count, isFloat);
        out.writeFlag(places >= 0);
        boolean hasCorrections = false;
        if (places >= 0) {
            hasCorrections = unscale(values, from, count, places, isFloat);
            out.writeFlag(isFloat);
            out.write(places, ColumnFormat.SERIES_PLACES_BITS);
            out.writeFlag(hasCorrections);
        } else {
            System.arraycopy(values, from, integers, 0, count);
        }
        System.arraycopy(integers, 0, reference, from, count);
        writeIntegers(from, count);
        if (hasCorrections) {
            sequences.write(corrections, count);
        }
    }

    /// The number of decimal places that costs least, judged by a sample; -1 if too few values are decimals.
    private int places(long[] values, int from, int count, boolean isFloat) {
        Arrays.fill(placeCounts, 0);
        int samples = 0;
        int others = 0;
        for (int i = 0; i < count && others <= SAMPLES; i += count / (4 * SAMPLES) | 1) {
            long bits = values[from + i];
            if (bits != 0) {
                samples++;
                int places = 0;
                while (places < placeCounts.length
                        && !isNear(bits, unscaled(bits, places, isFloat), places, isFloat)) {
                    places++;
                }
                if (places < placeCounts.length) {
                    placeCounts[places]++;
                } else {
                    others++;
                }
            }
        }
        // Each place costs every value log2(10) bits, and a value that needs more places is stored
        // whole.
        int best = -1;
        double least = Double.MAX_VALUE;
        int exceptions = samples;
        for (int places = 0; places < placeCounts.length; places++) {
            exceptions -= placeCounts[places];
            double bits =
                    3.32 * places * samples
                            + (double) exceptions * (isFloat ? Float.SIZE : Double.SIZE);
            if (3 * exceptions < samples && bits < least) {
                least = bits;
                best = places;
            }
        }
        return best;
    }

    /// 0 if the value is too large or not a number.
    private static long unscaled(long bits, int places, boolean isFloat) {
        if (!isFloat && bits << 1 >>> 53 == 0) {
            return 0; // small integers look like subnormal doubles, which are slow to multiply
        }
        double value = isFloat ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
        double unscaled = value * ColumnFormat.powerOfTen(places);
        return Math.abs(unscaled) < (isFloat ? UNSCALED_FLOAT_MAX : UNSCALED_DOUBLE_MAX)
                ? Math.round(unscaled)
                : 0;
    }

    private static boolean isNear(long bits, long unscaled, int places, boolean isFloat) {
        return unscaled != 0
                && Math.abs(bits - ColumnFormat.decimal(unscaled, places, isFloat))
                        <= (isFloat ? 0 : CORRECTION_MAX);
    }

    /// Fills [#integers] and [#corrections], and returns whether any correction is needed.
    private boolean unscale(long[] values, int from, int count, int places, boolean isFloat) {
        long any = 0;
        for (int i = 0; i < count; i++) {
            integers[i] = unscaled(values[from + i], places, isFloat);
            corrections[i] = values[from + i] - ColumnFormat.decimal(integers[i], places, isFloat);
            any |= corrections[i];
        }
        return any != 0;
    }

    private void writeIntegers(int from, int count) {
        int choice = count > SAMPLES ? closestReference(from, count) : -1;
        if (choice >= 0) {
            int index = choice / References.SCALES;
            int scale = choice % References.SCALES;
            long[] reference = references.get(index);
            for (int i = 0; i < count; i++) {
                residuals[i] = integers[i] - References.scale(reference[from + i], scale);
            }
            relativeTrial.begin(out);
            out.writeFlag(true);
            out.write(index, References.INDEX_BITS);
            out.write(scale, References.SCALE_BITS);
            sequences.write(residuals, count);
            if (relativeTrial.bits(out) <= SMALL_BITS) {
                return;
            }
            relativeTrial.setAside(out);
        }
        out.writeFlag(false);
        sequences.write(integers, count);
        if (choice >= 0) {
            boolean _ = relativeTrial.restoreIfSmaller(out);
        }
    }

    /// The index · [References#SCALES] + the scale of the series that best explains how [#integers] change between
    /// samples; -1 if none saves a bit for each.
    private int closestReference(int from, int count) {
        int stride = (count - 1) / SAMPLES;
        int least = -SAMPLES;
        for (int i = stride; i <= SAMPLES * stride; i += stride) {
            least +=
                    ColumnFormat.bitLength(ColumnFormat.zigzag(integers[i] - integers[i - stride]));
        }
        int best = -1;
        for (int index = 0; index < References.COUNT; index++) {
            long[] reference = references.get(index);
            for (int scale = 0; scale < References.SCALES && references.isUsable(index); scale++) {
                long previous = integers[0] - References.scale(reference[from], scale);
                int bits = 0;
                for (int i = stride; i <= SAMPLES * stride && bits < least; i += stride) {
                    long residual = integers[i] - References.scale(reference[from + i], scale);
                    bits += ColumnFormat.bitLength(ColumnFormat.zigzag(residual - previous));
                    previous = residual;
                }
                if (bits < least) {
                    least = bits;
                    best = index * References.SCALES + scale;
                }
            }
        }
        return best;
    }
}
