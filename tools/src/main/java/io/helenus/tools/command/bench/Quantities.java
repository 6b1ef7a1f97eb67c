package io.helenus.tools.command.bench;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for the counts and durations of the command line.
final class Quantities {
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,13}(?:\\.\\d{1,9})?)([a-z]*)");

    private Quantities() {}

    /// `5000`, `5k`, `1.5m` or `2b`.
    static final class Count implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return parse(
                    text,
                    Map.of("", 1L, "k", 1_000L, "m", 1_000_000L, "b", 1_000_000_000L),
                    "a count such as 5000, 5k or 2m");
        }
    }

    /// `500ms`, `30s`, `5m` or `2h`; a plain number is seconds.
    static final class Time implements ITypeConverter<Duration> {
        private static final Duration LONGEST = Duration.ofDays(365);

        @Override
        public Duration convert(String text) {
            Map<String, Long> millis =
                    Map.of("ms", 1L, "", 1_000L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L);
            Duration duration =
                    Duration.ofMillis(parse(text, millis, "a duration such as 500ms, 30s or 5m"));
            if (duration.compareTo(LONGEST) > 0) {
                throw new TypeConversionException(
                        "'%s' is longer than %s days".formatted(text, LONGEST.toDays()));
            }
            return duration;
        }
    }

    /// @throws IllegalArgumentException if the value is outside the range
    static void checkRange(String option, long value, long minimum, long maximum) {
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(
                    "%s is %s, must be from %s to %s".formatted(option, value, minimum, maximum));
        }
    }

    private static long parse(String text, Map<String, Long> units, String expected) {
        Matcher matcher = QUANTITY.matcher(text.toLowerCase(Locale.ROOT));
        Long unit = matcher.matches() ? units.get(matcher.group(2)) : null;
        if (unit != null) {
            try {
                return new BigDecimal(matcher.group(1))
                        .multiply(BigDecimal.valueOf(unit))
                        .longValueExact();
            } catch (ArithmeticException _) {
                // a fraction, or too large: reported below
            }
        }
        throw new TypeConversionException("'%s' is not %s".formatted(text, expected));
    }
}
