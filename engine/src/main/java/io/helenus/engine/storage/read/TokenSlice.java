package io.helenus.engine.storage.read;

import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The tokens that one thread of a flush or compaction covers. It holds whole partitions, so no deletion crosses its ends.
///
/// @param last inclusive
public record TokenSlice(long first, long last) {
    public static final TokenSlice ALL = new TokenSlice(Long.MIN_VALUE, Long.MAX_VALUE);

    /// A boundary may miss its place by this fraction of a slice's size.
    private static final int TOLERANCE_DIVISOR = 16;

    /// Ends the search for a boundary that falls into a large partition.
    private static final int BISECTIONS_MAX = 24;

    /// The key before all keys of a token.
    public static byte[] keyBefore(long token) {
        return token == Long.MIN_VALUE ? new byte[0] : RowKeys.afterToken(token - 1);
    }

    public byte[] startKey() {
        return keyBefore(first);
    }

    /// Exclusive; null for the end of the ring.
    public byte @Nullable [] endKey() {
        return last == Long.MAX_VALUE ? null : RowKeys.afterToken(last);
    }

    /// The share of its tokens that precede one of them.
    public double shareBefore(long token) {
        return ((double) token - (double) first) / Math.max(1, (double) last - (double) first);
    }

    /// Tokens that divide the data within this slice into about equal parts; fewer if partitions are larger than a part.
    ///
    /// @param bytesBefore estimates the data before a token
    public NavigableSet<Long> boundaries(int parts, long bytes, LongUnaryOperator bytesBefore) {
        NavigableSet<Long> found = new TreeSet<>();
        long partBytes = bytes / parts;
        for (int part = 1; part < parts; part++) {
            long low = first;
            long high = last;
            for (int i = 0; i < BISECTIONS_MAX; i++) {
                long middle = (low & high) + ((low ^ high) >> 1);
                long excess = bytesBefore.applyAsLong(middle) - part * partBytes;
                if (excess < -partBytes / TOLERANCE_DIVISOR) {
                    low = middle;
                    continue;
                }
                high = middle;
                if (excess <= partBytes / TOLERANCE_DIVISOR) {
                    break;
                }
            }
            if (high > first) {
                found.add(high);
            }
        }
        return found;
    }

    /// The whole ring, with a new slice at each boundary.
    public static List<TokenSlice> between(SortedSet<Long> boundaries) {
        List<TokenSlice> slices = new ArrayList<>();
        long from = Long.MIN_VALUE;
        for (long boundary : boundaries.tailSet(Long.MIN_VALUE + 1)) {
            slices.add(new TokenSlice(from, boundary - 1));
            from = boundary;
        }
        slices.add(new TokenSlice(from, Long.MAX_VALUE));
        return slices;
    }
}
