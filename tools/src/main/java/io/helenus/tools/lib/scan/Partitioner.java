package io.helenus.tools.lib.scan;

import io.helenus.tools.lib.cli.CommandFailure;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/// The partitioners whose token space can be split evenly.
public enum Partitioner {
    MURMUR3(
            "Murmur3Partitioner",
            BigInteger.valueOf(Long.MIN_VALUE),
            BigInteger.valueOf(Long.MAX_VALUE)),
    RANDOM("RandomPartitioner", BigInteger.ONE.negate(), BigInteger.TWO.pow(127));

    /// The number of ranges of a resumable scan.
    public static final int RANGES = 64;

    private final String className;
    private final BigInteger minimum; // no key has it
    private final BigInteger maximum;

    Partitioner(String className, BigInteger minimum, BigInteger maximum) {
        this.className = className;
        this.minimum = minimum;
        this.maximum = maximum;
    }

    /// @param name the class name in `system.local`
    public static Partitioner of(String name) {
        for (Partitioner each : values()) {
            if (name.endsWith("." + each.className)) {
                return each;
            }
        }
        if (name.equals("com.amazonaws.cassandra.DefaultPartitioner")) {
            throw new CommandFailure(
                    "cannot scan by token with the DefaultPartitioner of Amazon Keyspaces; change the account's partitioner to Murmur3Partitioner");
        }
        throw new CommandFailure(
                "cannot split the token ranges of %s; load snapshots with 'helenus bulk load' instead"
                        .formatted(name));
    }

    /// Range `i` has the tokens above `boundary(i)`, up to and including `boundary(i + 1)`.
    public BigInteger boundary(int index) {
        return boundary(minimum, maximum, index, RANGES);
    }

    /// The same for `count` equal ranges of the tokens above `start`, up to and including `end`.
    public static BigInteger boundary(BigInteger start, BigInteger end, int index, int count) {
        return end.subtract(start)
                .multiply(BigInteger.valueOf(index))
                .divide(BigInteger.valueOf(count))
                .add(start);
    }

    /// The bound value: a bigint or a varint.
    public ByteBuffer serialize(BigInteger token) {
        return this == MURMUR3
                ? ByteBuffer.allocate(Long.BYTES).putLong(0, token.longValueExact())
                : ByteBuffer.wrap(token.toByteArray());
    }
}
