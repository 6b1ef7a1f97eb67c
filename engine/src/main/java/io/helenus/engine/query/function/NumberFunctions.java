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
        ABS,
        EXP,
        LOG,
        LOG10,
        ROUND;

        long of(long value) {
            return switch (this) {
                case ABS -> Math.abs(value);
                case ROUND -> value;
                default -> (long) of((double) value);
            };
        }

        double of(double value) {
            return switch (this) {
                case ABS -> Math.abs(value);
                case EXP -> Math.exp(value);
                case LOG -> Math.log(value);
                case LOG10 -> Math.log10(value);
                case ROUND -> (double) Math.round(value);
            };
        }

        float of(float value) {
            return this == ROUND ? (float) Math.round(value) : (float) of((double) value);
        }

        BigDecimal of(BigDecimal value) {
            return switch (this) {
                case ABS -> value.abs();
                case EXP -> DecimalMath.exp(value);
                case LOG -> DecimalMath.log(value);
                case LOG10 -> DecimalMath.log10(value);
                case ROUND -> DecimalMath.round(value);
            };
        }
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
