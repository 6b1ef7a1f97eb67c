package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.data.CqlDuration;
import com.datastax.oss.driver.api.core.data.CqlVector;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.ListType;
import com.datastax.oss.driver.api.core.type.MapType;
import com.datastax.oss.driver.api.core.type.SetType;
import com.datastax.oss.driver.api.core.type.TupleType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import com.datastax.oss.driver.api.core.type.VectorType;
import com.datastax.oss.driver.api.core.type.codec.registry.CodecRegistry;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import io.helenus.tools.command.bench.workload.Hashing;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Maps the numbers from 0 to `cardinality - 1` to distinct values of a CQL type, as the driver's Java objects.
public record ValueGenerator(long cardinality, LongFunction<Object> values) {
    private static final Profile.Range TEXT_SIZE = new Profile.Range(20, 20);
    private static final Profile.Range COLLECTION_SIZE = new Profile.Range(3, 3);
    private static final Instant FIRST_INSTANT = Instant.parse("2020-01-01T00:00:00Z");
    private static final LocalDate FIRST_DATE = LocalDate.of(2020, 1, 1);
    private static final long SECONDS = 1_000_000_000;
    private static final long DAYS = 36_500;
    private static final long MILLIS_PER_DAY = 86_400_000;
    private static final long LARGE = 1L << 62;
    private static final String SIZE_MISAPPLIED =
            "size applies only to text, blobs and collections";

    /// The whole numbers up to these are exact in a `float` and a `double`.
    private static final long FLOAT_MAX = 1L << 24;

    private static final long DOUBLE_MAX = 1L << 53;

    Object value(long number) {
        return values.apply(number);
    }

    /// The value that a hash selects.
    public Object pick(long hash) {
        return value(Math.floorMod(hash, cardinality));
    }

    /// @throws IllegalArgumentException if the specification does not suit the type
    static ValueGenerator of(DataType type, Profile.ColumnSpec spec) {
        if (!spec.values().isEmpty()) {
            List<Object> values = spec.values().stream().map(text -> parse(type, text)).toList();
            return new ValueGenerator(values.size(), number -> values.get((int) number));
        }
        ValueGenerator numbers = numbers(type, spec.range());
        ValueGenerator sized = sized(type, spec.size());
        if (spec.range() != null && numbers == null) {
            throw new IllegalArgumentException("range applies only to numbers");
        }
        if (spec.size() != null && sized == null) {
            throw new IllegalArgumentException(SIZE_MISAPPLIED);
        }
        return numbers != null ? numbers : sized != null ? sized : other(type);
    }

    public static ValueGenerator of(DataType type) {
        return of(type, Profile.ColumnSpec.DEFAULT);
    }

    /// Text or blobs of so many bytes, or collections of so many elements.
    public static ValueGenerator ofSize(DataType type, int size) {
        ValueGenerator sized = sized(type, new Profile.Range(size, size));
        if (sized == null) {
            throw new IllegalArgumentException(SIZE_MISAPPLIED);
        }
        return sized;
    }

    /// Scalars need no quotes in the profile, although their CQL literals may.
    private static Object parse(DataType type, String text) {
        String quoted = "'" + text.replace("'", "''") + "'";
        boolean needsQuotes =
                List.of(
                                DataTypes.TEXT,
                                DataTypes.ASCII,
                                DataTypes.INET,
                                DataTypes.TIMESTAMP,
                                DataTypes.DATE,
                                DataTypes.TIME)
                        .contains(type);
        Object value = CodecRegistry.DEFAULT.codecFor(type).parse(needsQuotes ? quoted : text);
        if (value == null) {
            throw new IllegalArgumentException("values must not be empty or null");
        }
        return value;
    }

    private static @Nullable ValueGenerator numbers(DataType type, Profile.@Nullable Range range) {
        return switch (type.asCql(false, true)) {
            case "tinyint" -> numbers(range, Byte.MAX_VALUE, n -> (byte) n);
            case "smallint" -> numbers(range, Short.MAX_VALUE, n -> (short) n);
            case "int" -> numbers(range, Integer.MAX_VALUE, n -> (int) n);
            case "bigint", "counter" -> numbers(range, LARGE, n -> n);
            case "varint" -> numbers(range, LARGE, BigInteger::valueOf);
            case "decimal" -> numbers(range, LARGE, BigDecimal::valueOf);
            case "float" -> numbers(range, FLOAT_MAX, n -> (float) n);
            case "double" -> numbers(range, DOUBLE_MAX, n -> (double) n);
            default -> null;
        };
    }

    private static ValueGenerator numbers(
            Profile.@Nullable Range given, long maximum, LongFunction<Object> box) {
        Profile.Range range = given == null ? new Profile.Range(0, maximum) : given;
        if (range.first() < -maximum - 1 || range.last() > maximum) {
            throw new IllegalArgumentException(
                    "range must be within %s..%s".formatted(-maximum - 1, maximum));
        }
        return new ValueGenerator(range.count(), n -> box.apply(range.first() + n));
    }

    private static @Nullable ValueGenerator sized(DataType type, Profile.@Nullable Range size) {
        Profile.Range bytes = size == null ? TEXT_SIZE : size;
        Profile.Range count = size == null ? COLLECTION_SIZE : size;
        if (type.equals(DataTypes.TEXT) || type.equals(DataTypes.ASCII)) {
            return digits(bytes, 'a', 26, text -> new String(text, StandardCharsets.US_ASCII));
        }
        if (type.equals(DataTypes.BLOB)) {
            return digits(bytes, 0, 256, ByteBuffer::wrap);
        }
        return switch (type) {
            case ListType list -> elements(of(list.getElementType()), count, values -> values);
            case SetType set -> elements(of(set.getElementType()), count, LinkedHashSet::new);
            case MapType map -> {
                ValueGenerator keys = of(map.getKeyType());
                ValueGenerator values = of(map.getValueType());
                yield new ValueGenerator(
                        keys.cardinality,
                        n -> {
                            Map<Object, Object> entries = new LinkedHashMap<>();
                            for (Object key : keys.sequence(n, count)) {
                                entries.put(key, values.pick(Hashing.hash(n, entries.size())));
                            }
                            return entries;
                        });
            }
            default -> null;
        };
    }

    /// The leading digits spell the number, which makes the values distinct; the others are pseudo-random.
    private static ValueGenerator digits(
            Profile.Range size, int zero, int radix, Function<byte[], Object> box) {
        long cardinality = 1;
        int leading = 0;
        for (; leading < size.first() && cardinality <= LARGE / radix; leading++) {
            cardinality *= radix;
        }
        int spelled = leading;
        return new ValueGenerator(
                cardinality,
                number -> {
                    byte[] bytes = new byte[sizeOf(number, size)];
                    long rest = number;
                    for (int i = spelled - 1; i >= 0; i--, rest /= radix) {
                        bytes[i] = (byte) (zero + rest % radix);
                    }
                    for (int i = spelled; i < bytes.length; i++) {
                        bytes[i] = (byte) (zero + Math.floorMod(Hashing.hash(number, i), radix));
                    }
                    return box.apply(bytes);
                });
    }

    private static ValueGenerator elements(
            ValueGenerator element, Profile.Range count, Function<List<Object>, Object> collect) {
        return new ValueGenerator(
                element.cardinality, n -> collect.apply(element.sequence(n, count)));
    }

    private List<Object> sequence(long number, Profile.Range count) {
        return IntStream.range(0, sizeOf(number, count))
                .mapToObj(i -> i == 0 ? value(number) : pick(Hashing.hash(number, i)))
                .toList();
    }

    private static int sizeOf(long number, Profile.Range size) {
        return (int) (size.first() + Math.floorMod(Hashing.hash(1, number), size.count()));
    }

    private static ValueGenerator other(DataType type) {
        return switch (type) {
            case TupleType tuple -> fields(tuple.getComponentTypes(), tuple::newValue);
            case UserDefinedType user -> fields(user.getFieldTypes(), user::newValue);
            case VectorType vector ->
                    elements(
                            of(vector.getElementType()),
                            new Profile.Range(vector.getDimensions(), vector.getDimensions()),
                            CqlVector::newInstance);
            default -> scalar(type.asCql(false, true));
        };
    }

    private static ValueGenerator fields(List<DataType> types, Function<Object[], Object> collect) {
        List<ValueGenerator> fields = types.stream().map(ValueGenerator::of).toList();
        long cardinality = fields.stream().mapToLong(ValueGenerator::cardinality).max().orElse(1);
        return new ValueGenerator(
                cardinality,
                n -> collect.apply(fields.stream().map(field -> field.pick(n)).toArray()));
    }

    private static ValueGenerator scalar(String type) {
        return switch (type) {
            case "boolean" -> new ValueGenerator(2, n -> n == 1);
            case "uuid" -> new ValueGenerator(LARGE, Hashing::uuid);
            case "timeuuid" ->
                    new ValueGenerator(
                            SECONDS,
                            n -> Uuids.startOf(FIRST_INSTANT.plusSeconds(n).toEpochMilli()));
            case "timestamp" -> new ValueGenerator(SECONDS, FIRST_INSTANT::plusSeconds);
            case "date" -> new ValueGenerator(DAYS, FIRST_DATE::plusDays);
            case "time" ->
                    new ValueGenerator(
                            MILLIS_PER_DAY,
                            n -> LocalTime.ofNanoOfDay(TimeUnit.MILLISECONDS.toNanos(n)));
            case "duration" ->
                    new ValueGenerator(
                            SECONDS,
                            n -> CqlDuration.newInstance(0, 0, TimeUnit.SECONDS.toNanos(n)));
            case "inet" -> new ValueGenerator(1L << Integer.SIZE, ValueGenerator::address);
            default ->
                    throw new IllegalArgumentException("values of this type cannot be generated");
        };
    }

    private static InetAddress address(long number) {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(Integer.BYTES).putInt((int) number).array());
        } catch (UnknownHostException e) {
            throw new AssertionError("Four bytes are an address", e);
        }
    }
}
