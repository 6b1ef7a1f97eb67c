package io.helenus.tools.command.changes;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// One of `count` equal token ranges, numbered from 1.
record Shard(int number, int count) {
    static final Shard WHOLE = new Shard(1, 1);

    private static final Pattern FORM = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

    static final class Converter implements ITypeConverter<Shard> {
        @Override
        public Shard convert(String text) {
            Matcher form = FORM.matcher(text);
            if (form.matches()) {
                Shard shard =
                        new Shard(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
                if (shard.number >= 1 && shard.number <= shard.count) {
                    return shard;
                }
            }
            throw new TypeConversionException(
                    "'%s' is not I/N with 1 <= I <= N <= 9999, such as 2/4".formatted(text));
        }
    }

    /// The WHERE clause with a space before it; empty for the whole table.
    ///
    /// @param token the call of `token` on the partition key
    String restriction(String token) {
        return count == 1
                ? ""
                : " WHERE %s > %d AND %s <= %d"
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
