package io.helenus.sstable.columnar;

import java.util.Arrays;

/// Reads the series of a [SeriesEncoder]. Malformed input throws [IndexOutOfBoundsException].
final class SeriesDecoder {
    private final BitReader in;
    private final SequenceDecoder sequences;
    private final References references = new References();
    private long[] corrections = {};

    SeriesDecoder(BitReader in, SequenceDecoder sequences) {
        this.in = in;
        this.sequences = sequences;
    }

    /// Begins a block.
    void clear() {
        references.clear();
    }

    /// Fills `count` of `values` from `at` on.
    ///
    /// @return whether they are all equal
    boolean read(long[] values, int at, int count) {
        if (in.readFlag()) {
            Arrays.fill(values, at, at + count, in.readNumber());
            return true;
        }
        long[] reference = references.next(count);
        for (int done = 0; done < count; ) {
            int length = in.readFlag() ? count - done : in.readCount(count - done);
            boolean isDecimal = in.readFlag();
            boolean isFloat = isDecimal && in.readFlag();
            int places = isDecimal ? (int) in.read(ColumnFormat.SERIES_PLACES_BITS) : 0;
            boolean hasCorrections = isDecimal && in.readFlag();
            readIntegers(reference, done, length);
            if (isDecimal) {
                ColumnFormat.decimals(reference, done, values, at + done, length, places, isFloat);
            } else {
                System.arraycopy(reference, done, values, at + done, length);
            }
            if (hasCorrections) {
                correct(values, at + done, length);
            }
            done += length;
        }
        references.add();
        return false;
    }

    private void readIntegers(long[] values, int from, int count) {
        if (!in.readFlag()) {
            sequences.read(values, from, from + count);
            return;
        }
        int index = (int) in.read(References.INDEX_BITS);
        int scale = (int) in.read(References.SCALE_BITS);
        if (!references.isUsable(index)) {
            throw new IndexOutOfBoundsException(index);
        }
        sequences.read(values, from, from + count);
        References.addScaled(references.get(index), scale, values, from, from + count);
    }

    private void correct(long[] values, int at, int count) {
        if (corrections.length < count) {
            corrections = new long[count + count / 4];
        }
        sequences.read(corrections, 0, count);
        for (int i = 0; i < count; i++) {
            values[at + i] += corrections[i];
        }
    }
}
