package io.helenus.engine.query.function;

import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.number.BigNumbers;
import io.helenus.sstable.model.ByteWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/// Reads a number of any type as the type that an operation needs, with Java's conversions, and encodes results.
final class Numbers {
    /// In the order in which messages list them.
    static final List<NativeType> TYPES =
            List.of(
                    NativeType.TINYINT,
                    NativeType.SMALLINT,
                    NativeType.INT,
                    NativeType.BIGINT,
                    NativeType.FLOAT,
                    NativeType.DOUBLE,
                    NativeType.DECIMAL,
                    NativeType.VARINT,
                    NativeType.COUNTER);

    private Numbers() {}

    static boolean isNumber(NativeType type) {
        return TYPES.contains(type);
    }

    static boolean isFloatingPoint(NativeType type) {
        return type == NativeType.FLOAT || type == NativeType.DOUBLE || type == NativeType.DECIMAL;
    }

    static long toLong(NativeType type, Slice value) {
        byte[] array = value.array();
        int at = value.offset();
        return switch (type) {
            case TINYINT -> array[at];
            case SMALLINT -> (short) ByteWriter.getUnsignedShort(array, at);
            case INT -> ByteWriter.getInt(array, at);
            case BIGINT, COUNTER -> ByteWriter.getLong(array, at);
            case FLOAT -> (long) Float.intBitsToFloat(ByteWriter.getInt(array, at));
            case DOUBLE -> (long) Double.longBitsToDouble(ByteWriter.getLong(array, at));
            case VARINT -> new BigInteger(array, at, value.length()).longValue();
            case DECIMAL -> decimal(value).longValue();
            default -> throw notANumber(type);
        };
    }

    static float toFloat(NativeType type, Slice value) {
        return switch (type) {
            case FLOAT -> Float.intBitsToFloat(ByteWriter.getInt(value.array(), value.offset()));
            case DOUBLE -> (float) toDouble(type, value);
            case VARINT -> toBigInteger(type, value).floatValue();
            case DECIMAL -> decimal(value).floatValue();
            default -> toLong(type, value);
        };
    }

    static double toDouble(NativeType type, Slice value) {
        byte[] array = value.array();
        int at = value.offset();
        return switch (type) {
            case FLOAT -> Float.intBitsToFloat(ByteWriter.getInt(array, at));
            case DOUBLE -> Double.longBitsToDouble(ByteWriter.getLong(array, at));
            case VARINT -> new BigInteger(array, at, value.length()).doubleValue();
            case DECIMAL -> decimal(value).doubleValue();
            default -> toLong(type, value);
        };
    }

    static BigInteger toBigInteger(NativeType type, Slice value) {
        BigNumbers.chargeBytes(value.length());
        return type == NativeType.VARINT
                ? new BigInteger(value.array(), value.offset(), value.length())
                : BigInteger.valueOf(toLong(type, value));
    }

    /// Numbers of a fixed width take the way over `double`: 5 becomes 5.0.
    ///
    /// @throws ArithmeticException if it is not finite
    static BigDecimal toBigDecimal(NativeType type, Slice value) {
        if (type == NativeType.DECIMAL) {
            return decimal(value);
        }
        if (type == NativeType.VARINT) {
            return new BigDecimal(toBigInteger(type, value));
        }
        double number = toDouble(type, value);
        if (Double.isNaN(number)) {
            throw new ArithmeticException("A NaN cannot be converted into a decimal");
        }
        if (Double.isInfinite(number)) {
            throw new ArithmeticException("An infinite number cannot be converted into a decimal");
        }
        return BigDecimal.valueOf(number);
    }

    private static BigDecimal decimal(Slice value) {
        BigNumbers.chargeBytes(value.length());
        byte[] array = value.array();
        int at = value.offset();
        return new BigDecimal(
                new BigInteger(array, at + Integer.BYTES, value.length() - Integer.BYTES),
                ByteWriter.getInt(array, at));
    }

    private static IllegalArgumentException notANumber(NativeType type) {
        return new IllegalArgumentException(type.cqlName() + " is no number");
    }

    /// A whole number of at most 8 bytes; what does not fit is cut off.
    static void write(NativeType type, long value, Evaluation evaluation, Slice out) {
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        switch (type) {
            case TINYINT -> arena.writeByte((int) value);
            case SMALLINT -> arena.writeShort((int) value);
            case INT, DATE -> arena.writeInt((int) value);
            case BIGINT, COUNTER, TIMESTAMP, TIME -> arena.writeLong(value);
            default -> throw notANumber(type);
        }
        out.set(arena.array(), at, arena.length() - at);
    }

    static void write(float value, Evaluation evaluation, Slice out) {
        write(NativeType.INT, Float.floatToRawIntBits(value), evaluation, out);
    }

    static void write(double value, Evaluation evaluation, Slice out) {
        write(NativeType.BIGINT, Double.doubleToRawLongBits(value), evaluation, out);
    }

    static void write(BigInteger value, Evaluation evaluation, Slice out) {
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        arena.writeBytes(value.toByteArray());
        out.set(arena.array(), at, arena.length() - at);
    }

    static void write(BigDecimal value, Evaluation evaluation, Slice out) {
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        arena.writeInt(value.scale()).writeBytes(value.unscaledValue().toByteArray());
        out.set(arena.array(), at, arena.length() - at);
    }
}
