package io.helenus.sstable.window;

/// Divides write timestamps into numbered windows of equal length. Window 0 begins in 1970.
///
/// @param windowMillis the length of a window
/// @param timestampNanos the length of one unit of a timestamp
public record TimeWindows(long windowMillis, long timestampNanos) {
    /// No more files are split once there are this many. Timestamps that are not times would give each row a file.
    public static final int SSTABLES_MAX = 10_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    public TimeWindows {
        if (windowMillis < 1 || timestampNanos < 1) {
            throw new IllegalArgumentException(
                    "window of %s ms, timestamps of %s ns".formatted(windowMillis, timestampNanos));
        }
    }

    /// The number of a timestamp's window. It never decreases as the timestamp grows.
    public long of(long timestamp) {
        long millis =
                timestampNanos <= NANOS_PER_MILLI
                        ? Math.floorDiv(timestamp, NANOS_PER_MILLI / timestampNanos)
                        : saturatedProduct(timestamp, timestampNanos / NANOS_PER_MILLI);
        return Math.floorDiv(millis, windowMillis);
    }

    /// Whether a file with these bounds has more than one window. A file without timestamps has inverted bounds.
    public boolean isMixed(long minTimestamp, long maxTimestamp) {
        return of(minTimestamp) < of(maxTimestamp);
    }

    /// When a window begins, in milliseconds since 1970.
    public long startMillis(long window) {
        return saturatedProduct(window, windowMillis);
    }

    /// The least timestamp in the window of a timestamp.
    long first(long timestamp) {
        return edge(timestamp, Long.MIN_VALUE);
    }

    /// The greatest timestamp in the window of a timestamp.
    long last(long timestamp) {
        return edge(timestamp, Long.MAX_VALUE);
    }

    /// Bisects, so that the result agrees with [#of] for every unit, and also where that saturates.
    private long edge(long timestamp, long limit) {
        long window = of(timestamp);
        if (of(limit) == window) {
            return limit;
        }
        long inside = timestamp;
        long outside = limit;
        while (true) {
            long middle = (inside & outside) + ((inside ^ outside) >> 1);
            if (middle == inside || middle == outside) {
                return inside;
            }
            if (of(middle) == window) {
                inside = middle;
            } else {
                outside = middle;
            }
        }
    }

    private static long saturatedProduct(long value, long positive) {
        long low = value * positive;
        if (Math.multiplyHigh(value, positive) == low >> (Long.SIZE - 1)) {
            return low;
        }
        return value < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
}
