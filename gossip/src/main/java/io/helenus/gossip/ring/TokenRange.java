package io.helenus.gossip.ring;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The tokens from `left`, exclusive, to `right`, inclusive. If `left` is not less than `right`, the range wraps
/// around; if they are equal, it is the whole ring.
///
/// A range is never empty: a method that may find no tokens returns null or a [RangeSet]. For inclusive bounds, use
/// [#between] and [#first], which convert without loss.
public record TokenRange(long left, long right) {
    /// The whole ring, beginning with the sentinel [Murmur3Token#MIN].
    public static final TokenRange ALL = between(Long.MIN_VALUE, Long.MAX_VALUE);

    /// The whole ring as [#unwrapped] returns it: without the sentinel.
    public static final TokenRange ALL_UNWRAPPED = new TokenRange(Murmur3Token.MIN, Long.MAX_VALUE);

    /// Tokens in the whole ring, the sentinel counted.
    private static final double RING = 0x1p64;

    /// The tokens from `first` to `last`, both inclusive. If `first` is the sentinel, `left` is `Long.MAX_VALUE`.
    public static TokenRange between(long first, long last) {
        assert first <= last : "no tokens from " + first + " to " + last;
        return new TokenRange(first - 1, last);
    }

    /// The lowest token of a range from [#between], or of one that does not wrap.
    public long first() {
        assert left + 1 <= right : this + " must be unwrapped";
        return left + 1;
    }

    /// The common tokens of two ranges that have a [#first] token; null if there are none.
    public @Nullable TokenRange intersect(TokenRange other) {
        long first = Math.max(first(), other.first());
        long last = Math.min(right, other.right);
        return first <= last ? between(first, last) : null;
    }

    public boolean overlaps(TokenRange other) {
        return contains(other.right) || other.contains(right);
    }

    public boolean wraps() {
        return left >= right;
    }

    public boolean contains(long token) {
        if (wraps()) {
            return token > left || token <= right;
        }
        return token > left && token <= right;
    }

    /// The share of the ring that the range covers, over 0 and at most 1.
    public double share() {
        return shareOf(left, right);
    }

    /// The start of a range that does not wrap: about so much of the ring, but at least one token and at most all of the range.
    public TokenRange prefix(double share) {
        if (share >= share()) {
            return this;
        }
        long half = Math.max(1, (long) (share * (RING / 2))); // the width may exceed a long
        boolean isShorter = Long.compareUnsigned(2 * half, right - left) < 0;
        return isShorter ? new TokenRange(left, left + 2 * half) : this;
    }

    static double shareOf(long left, long right) {
        long width = right - left; // unsigned; 0 is all
        return width == 0 ? 1 : unsigned(width) / RING;
    }

    static double unsigned(long value) {
        double low = value & Long.MAX_VALUE;
        return value < 0 ? low + 0x1p63 : low;
    }

    /// The range as one or two that do not go around the end, as row keys need it: the first ends
    /// at `Long.MAX_VALUE`, the second begins at the sentinel [Murmur3Token#MIN], and excludes it.
    /// A range of only the sentinel has no parts.
    public List<TokenRange> unwrapped() {
        if (!wraps()) {
            return List.of(this);
        }
        if (left == Long.MAX_VALUE) {
            return right == Murmur3Token.MIN
                    ? List.of()
                    : List.of(new TokenRange(Murmur3Token.MIN, right));
        }
        TokenRange end = new TokenRange(left, Long.MAX_VALUE);
        if (right == Murmur3Token.MIN) {
            return List.of(end);
        }
        return List.of(end, new TokenRange(Murmur3Token.MIN, right));
    }

    @Override
    public String toString() {
        return "(" + left + "," + right + "]";
    }
}
