package io.helenus.sstable.columnar;

/// The latest series of a block that are not constant. A series can be stored as its difference to one of them: a write
/// time to the time in the clustering key, an expiry to the write time, a closing price to the opening price.
final class References {
    static final int INDEX_BITS = 2;
    static final int COUNT = 1 << INDEX_BITS;
    static final int SCALE_BITS = 4;
    static final int SCALES = 12;

    /// The newest first; the last one is being filled.
    private final long[][] series = new long[COUNT + 1][0];

    private final int[] counts = new int[COUNT + 1];
    private int size;

    void clear() {
        size = 0;
    }

    /// The array for the series that [#add] will add.
    long[] next(int count) {
        if (series[COUNT].length < count) {
            series[COUNT] = new long[count + count / 4];
        }
        counts[COUNT] = count;
        return series[COUNT];
    }

    void add() {
        long[] added = series[COUNT];
        int count = counts[COUNT];
        System.arraycopy(series, 0, series, 1, COUNT);
        System.arraycopy(counts, 0, counts, 1, COUNT);
        series[0] = added;
        counts[0] = count;
        size = Math.min(size + 1, COUNT);
    }

    /// Whether that series is as long as the next one.
    boolean isUsable(int index) {
        return index < size && counts[index] == counts[COUNT];
    }

    long[] get(int index) {
        return series[index];
    }

    /// Converts between units of time. An odd scale inverts the value first, as a descending clustering column does.
    static long scale(long value, int scale) {
        long ascending = value ^ -(scale & 1);
        return switch (scale >> 1) {
            case 0 -> ascending;
            case 1 -> ascending * 1_000;
            case 2 -> ascending * 1_000_000;
            case 3 -> ascending / 10;
            case 4 -> ascending / 1_000;
            default -> ascending / 1_000_000;
        };
    }

    /// Adds the scaled values of `reference` to `[from, to)` of `values`.
    static void addScaled(long[] reference, int scale, long[] values, int from, int to) {
        if (scale >> 1 <= 2) { // a loop without a switch is vectorized
            long factor = scale(1, scale & ~1);
            long inversion = -(scale & 1);
            for (int i = from; i < to; i++) {
                values[i] += (reference[i] ^ inversion) * factor;
            }
        } else {
            for (int i = from; i < to; i++) {
                values[i] += scale(reference[i], scale);
            }
        }
    }
}
