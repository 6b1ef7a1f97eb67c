package io.helenus.engine.query.function;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/// `abs`, `exp`, `log`, `log10` and `round`, each of which returns the type of its argument, so integer results are
/// truncated.
final class NumberFunctions {
    private NumberFunctions() {}

    static void addTo(FunctionTable table) {
        for (Kind kind : Kind.values()) {
            for (NativeType type : Numbers.TYPES) {
                table.add(new NumberFunction(kind, type));
            }
        }
    }

    private enum Kind {
        ABS {
            @Override
            long of(long value) {
                return Math.abs(value);
            }

            @Override
            double of(double value) {
                return Math.abs(value);
            }

            @Override
            BigDecimal of(BigDecimal value) {
                return value.abs();
            }
        },
        EXP {
            @Override
            double of(double value) {
                return Math.exp(value);
            }

            @Override
            BigDecimal of(BigDecimal value) {
                return DecimalMath.exp(value);
            }
        },
        LOG {
            @Override
            double of(double value) {
                return Math.log(value);
            }

            @Override
            BigDecimal of(BigDecimal value) {
                return DecimalMath.log(value);
            }
        },
        LOG10 {
            @Override
            double of(double value) {
                return Math.log10(value);
            }

            @Override
            BigDecimal of(BigDecimal value) {
                return DecimalMath.log10(value);
            }
        },
        ROUND {
            @Override
            long of(long value) {
                return value;
            }

            @Override
            double of(double value) {
                return Math.round(value);
            }

            @Override
            float of(float value) {
                return Math.round(value);
            }

            @Override
            BigDecimal of(BigDecimal value) {
                return DecimalMath.round(value);
            }
        };

        long of(long value) {
            return (long) of((double) value);
        }

        abstract double of(double value);

        float of(float value) {
            return (float) of((double) value);
        }

        abstract BigDecimal of(BigDecimal value);
    }

    private record NumberFunction(Kind kind, NativeType type) implements ScalarFunction {
        @Override
        public String name() {
            return kind.name().toLowerCase(Locale.ROOT);
        }

        @Override
        public List<CqlType> argumentTypes() {
            return List.of(type);
        }

        @Override
        public CqlType returnType() {
            return type;
        }

        @Override
        public boolean isPure() {
            return true;
        }

        @Override
        public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
            Slice value = arguments[0];
            if (value.length() <= 0) {
                out.setNull();
                return;
            }
            try {
                switch (type) {
                    case FLOAT ->
                            Numbers.write(kind.of(Numbers.toFloat(type, value)), evaluation, out);
                    case DOUBLE ->
                            Numbers.write(kind.of(Numbers.toDouble(type, value)), evaluation, out);
                    case DECIMAL ->
                            Numbers.write(
                                    kind.of(Numbers.toBigDecimal(type, value)), evaluation, out);
                    case VARINT ->
                            Numbers.write(
                                    DecimalMath.toBigInteger(
                                            kind.of(Numbers.toBigDecimal(type, value))),
                                    evaluation,
                                    out);
                    case BIGINT, COUNTER ->
                            Numbers.write(
                                    type, kind.of(Numbers.toLong(type, value)), evaluation, out);
                    default -> {
                        // What is too large for an int becomes the largest, then loses its upper
                        // bytes.
                        long result = kind.of(Numbers.toLong(type, value));
                        long bounded =
                                kind == Kind.ABS
                                        ? result
                                        : Math.clamp(result, Integer.MIN_VALUE, Integer.MAX_VALUE);
                        Numbers.write(type, bounded, evaluation, out);
                    }
                }
            } catch (ArithmeticException e) {
                throw CqlException.invalid(
                        "In call to function %s: %s".formatted(qualifiedName(), e.getMessage()));
            }
        }
    }
}
