package io.helenus.engine.maintenance.streaming;

import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A set of tokens. Immutable.
///
/// @param ranges in any order; the accessor returns them ascending, with none that wrap, overlap or touch
public record RangeSet(List<TokenRange> ranges) {
    public static final RangeSet EMPTY = new RangeSet(List.of());
    public static final RangeSet ALL = of(new TokenRange(Long.MIN_VALUE, Long.MAX_VALUE));

    public RangeSet {
        ranges = normalized(ranges);
    }

    public static RangeSet of(TokenRange range) {
        return new RangeSet(List.of(range));
    }

    /// The tokens from `first` to `last`, both inclusive.
    public static RangeSet between(long first, long last) {
        long left = first == Long.MIN_VALUE ? first : first - 1; // no key has the lowest token
        return left < last ? of(new TokenRange(left, last)) : EMPTY;
    }

    private static List<TokenRange> normalized(Collection<TokenRange> ranges) {
        List<TokenRange> sorted = new ArrayList<>();
        ranges.forEach(range -> sorted.addAll(range.unwrapped()));
        sorted.sort(Comparator.comparingLong(TokenRange::left));
        List<TokenRange> merged = new ArrayList<>();
        for (TokenRange range : sorted) {
            if (merged.isEmpty() || merged.getLast().right() < range.left()) {
                merged.add(range);
            } else {
                TokenRange last = merged.removeLast();
                merged.add(new TokenRange(last.left(), Math.max(last.right(), range.right())));
            }
        }
        return List.copyOf(merged);
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public RangeSet plus(RangeSet other) {
        List<TokenRange> all = new ArrayList<>(ranges);
        all.addAll(other.ranges);
        return new RangeSet(all);
    }

    public RangeSet minus(RangeSet other) {
        return complement().plus(other).complement();
    }

    public RangeSet intersect(RangeSet other) {
        return minus(other.complement());
    }

    public RangeSet complement() {
        List<TokenRange> gaps = new ArrayList<>();
        long left = Long.MIN_VALUE;
        for (TokenRange range : ranges) {
            if (left < range.left()) {
                gaps.add(new TokenRange(left, range.left()));
            }
            left = range.right();
        }
        if (left < Long.MAX_VALUE) {
            gaps.add(new TokenRange(left, Long.MAX_VALUE));
        }
        return new RangeSet(gaps);
    }

    /// The first row key of a range that does not wrap.
    public static byte[] startKey(TokenRange range) {
        return RowKeys.afterToken(range.left());
    }

    /// The first row key after a range that does not wrap; null at the end of the ring.
    public static byte @Nullable [] endKey(TokenRange range) {
        return range.right() == Long.MAX_VALUE ? null : RowKeys.afterToken(range.right());
    }
}
