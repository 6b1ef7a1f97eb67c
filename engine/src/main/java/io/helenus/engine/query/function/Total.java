package io.helenus.engine.query.function;

import io.helenus.engine.query.value.Decimals;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.number.BigNumbers;
import io.helenus.sstable.model.ByteWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// The sum or average of numbers of one type, computed in that type as in Apache Cassandra: integer sums wrap around,
/// integer averages are truncated, and both are 0 without values. A decimal average is rounded after each value, to the
/// number of digits of that value or of the average so far. Not thread-safe.
public abstract class Total {
    final NativeType type;
    final boolean average;
    long count;

    private Total(NativeType type, boolean average) {
        this.type = type;
        this.average = average;
    }

    /// Whether values of the type can be added.
    public static boolean isPossible(CqlType type) {
        return type instanceof NativeType nativeType && Numbers.isNumber(nativeType);
    }

    /// @param average whether it is one, not a sum
    public static Total of(NativeType type, boolean average) {
        return switch (type) {
            case FLOAT, DOUBLE -> new FloatingState(type, average);
            case VARINT -> new VarintState(type, average);
            case DECIMAL -> new DecimalState(type, average);
            default -> new IntegerState(type, average);
        };
    }

    /// Nulls and values without bytes do not count.
    public final void add(Slice value) {
        if (value.length() > 0) {
            count++;
            add(value.array(), value.offset(), value.length());
        }
    }

    abstract void add(byte[] array, int offset, int length);

    public abstract void result(Evaluation evaluation, Slice out);

    /// Begins anew.
    public void reset() {
        count = 0;
    }

    /// A sum of 64 bits, and the exact one for averages.
    private static final class IntegerState extends Total {
        private long sum;
        private BigInteger exact = BigInteger.ZERO;

        IntegerState(NativeType type, boolean average) {
            super(type, average);
        }

        @Override
        public void reset() {
            super.reset();
            sum = 0;
            exact = BigInteger.ZERO;
        }

        @Override
        void add(byte[] array, int offset, int length) {
            long number =
                    switch (length) {
                        case Byte.BYTES -> array[offset];
                        case Short.BYTES -> (short) ByteWriter.getUnsignedShort(array, offset);
                        case Integer.BYTES -> ByteWriter.getInt(array, offset);
                        default -> ByteWriter.getLong(array, offset);
                    };
            if (average && isOverflow(sum, number)) {
                exact = exact.add(BigInteger.valueOf(sum));
                sum = 0;
            }
            sum += number;
        }

        private static boolean isOverflow(long sum, long number) {
            long result = sum + number;
            return ((sum ^ result) & (number ^ result)) < 0;
        }

        @Override
        public void result(Evaluation evaluation, Slice out) {
            long result = sum;
            if (average && count > 0) {
                result =
                        exact.add(BigInteger.valueOf(sum))
                                .divide(BigInteger.valueOf(count))
                                .longValueExact();
            }
            Numbers.write(type, result, evaluation, out);
        }
    }

    /// With Kahan's compensation, unless that is spoiled by infinities. An average is exact from where the sum
    /// becomes too large.
    private static final class FloatingState extends Total {
        private double sum;
        private double lost;
        private double plain;
        private @Nullable BigDecimal exact;

        FloatingState(NativeType type, boolean average) {
            super(type, average);
        }

        @Override
        public void reset() {
            super.reset();
            sum = 0;
            lost = 0;
            plain = 0;
            exact = null;
        }

        @Override
        void add(byte[] array, int offset, int length) {
            double number =
                    length == Float.BYTES
                            ? Float.intBitsToFloat(ByteWriter.getInt(array, offset))
                            : Double.longBitsToDouble(ByteWriter.getLong(array, offset));
            if (exact != null) {
                addExactly(exact, number);
                return;
            }
            plain += number;
            double before = sum;
            double corrected = number - lost;
            double next = sum + corrected;
            lost = next - sum - corrected;
            sum = next;
            if (average && Double.isInfinite(next) && Double.isFinite(before)) {
                addExactly(BigDecimal.valueOf(before), number);
            }
        }

        private void addExactly(BigDecimal before, double number) {
            exact = Double.isFinite(number) ? before.add(BigDecimal.valueOf(number)) : null;
            if (exact == null) {
                plain = number;
                sum = number;
                lost = 0;
            }
        }

        @Override
        public void result(Evaluation evaluation, Slice out) {
            double result = sum + lost; // as Cassandra does it, to the last digit
            if (Double.isNaN(result) && Double.isInfinite(plain)) {
                result = plain;
            }
            if (exact != null) {
                result =
                        exact.divide(BigDecimal.valueOf(count), RoundingMode.HALF_EVEN)
                                .doubleValue();
            } else if (average && count > 0) {
                result /= count;
            }
            if (type == NativeType.FLOAT) {
                Numbers.write((float) result, evaluation, out);
            } else {
                Numbers.write(result, evaluation, out);
            }
        }
    }

    private static final class VarintState extends Total {
        private BigInteger sum = BigInteger.ZERO;

        VarintState(NativeType type, boolean average) {
            super(type, average);
        }

        @Override
        public void reset() {
            super.reset();
            sum = BigInteger.ZERO;
        }

        @Override
        void add(byte[] array, int offset, int length) {
            sum = sum.add(new BigInteger(array, offset, length));
        }

        @Override
        public void result(Evaluation evaluation, Slice out) {
            BigInteger result = average && count > 0 ? sum.divide(BigInteger.valueOf(count)) : sum;
            Numbers.write(result, evaluation, out);
        }
    }

    private static final class DecimalState extends Total {
        /// Or the average.
        private BigDecimal total = BigDecimal.ZERO;

        DecimalState(NativeType type, boolean average) {
            super(type, average);
        }

        @Override
        public void reset() {
            super.reset();
            total = BigDecimal.ZERO;
        }

        @Override
        void add(byte[] array, int offset, int length) {
            BigInteger unscaled =
                    new BigInteger(array, offset + Integer.BYTES, length - Integer.BYTES);
            BigNumbers.chargeBytes(length);
            BigDecimal number = new BigDecimal(unscaled, ByteWriter.getInt(array, offset));
            Decimals.requireNear(total, number, "a sum");
            if (average) {
                BigDecimal difference = number.subtract(total);
                number = difference.divide(BigDecimal.valueOf(count), RoundingMode.HALF_EVEN);
            }
            total = total.add(number);
        }

        @Override
        public void result(Evaluation evaluation, Slice out) {
            Numbers.write(total, evaluation, out);
        }
    }
}
