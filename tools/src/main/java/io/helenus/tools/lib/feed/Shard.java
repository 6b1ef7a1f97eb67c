package io.helenus.tools.lib.feed;

import java.math.BigInteger;

/// One of `count` equal token ranges, numbered from 1.
public record Shard(int number, int count) {
    public static final Shard WHOLE = new Shard(1, 1);

    /// The WHERE clause with a space before it; empty for the whole table.
    ///
    /// @param token the call of `token` on the partition key
    String restriction(String token) {
        return count == 1
                ? ""
                : " WHERE %s > %s AND %s <= %s"
                        .formatted(token, boundary(number - 1), token, boundary(number));
    }

    /// No key has the lowest token, so the exclusive lower bound loses none.
    private long boundary(int index) {
        BigInteger span = BigInteger.TWO.pow(Long.SIZE).subtract(BigInteger.ONE);
        return Long.MIN_VALUE
                + span.multiply(BigInteger.valueOf(index))
                        .divide(BigInteger.valueOf(count))
                        .longValue();
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
