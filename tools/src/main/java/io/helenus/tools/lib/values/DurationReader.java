package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlDuration;
import io.helenus.engine.types.InvalidValueException;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the durations of CQL, ISO 8601, PostgreSQL, MySQL, Python and Go. Stateless.
final class DurationReader {
    private static final String NUMBER = "\\d{1,20}(?:\\.\\d{1,20})?";
    private static final Pattern BARE = Pattern.compile("-?" + NUMBER);
    private static final BigDecimal MONTHS_PER_YEAR = BigDecimal.valueOf(12);
    private static final BigDecimal DAYS_PER_WEEK = BigDecimal.valueOf(7);

    /// A group has the name of its [ChronoUnit]. `minus` negates all units, and `clockMinus` those below a day.
    private static final List<Pattern> FORMS =
            List.of(
                    form(
                            "(?<minus>-)?P(?=.*\\d)<YEARS>Y;<MONTHS>M;<WEEKS>W;<DAYS>D;(?:T<HOURS>H;<MINUTES>M;<SECONDS>S;)?"),
                    form(
                            "(?<minus>-)?(?=[^+-]+$)<HOURS>h;<MINUTES>m;<SECONDS>s;<MILLIS>ms;<MICROS>[uµμ]s;<NANOS>ns;"),
                    form(
                            "<YEARS> years?,? ?;<MONTHS> mon(?:th)?s?,? ?;<WEEKS> weeks?,? ?;<DAYS> days?,? ?;"
                                    + "(?:(?<clockMinus>-)|\\+)?(?<HOURS>\\d{1,10}):(?<MINUTES>[0-5]\\d):(?<SECONDS>[0-5]\\d(?:\\.\\d{1,9})?)"),
                    form(
                            "<YEARS> years?,? ?;<MONTHS> mon(?:th)?s?,? ?;<WEEKS> weeks?,? ?;<DAYS> days?,? ?;"
                                    + "<HOURS> hours?,? ?;<MINUTES> min(?:ute)?s?,? ?;<SECONDS> sec(?:ond)?s?;"));

    private static final List<ChronoUnit> CLOCK_UNITS =
            List.of(
                    ChronoUnit.HOURS,
                    ChronoUnit.MINUTES,
                    ChronoUnit.SECONDS,
                    ChronoUnit.MILLIS,
                    ChronoUnit.MICROS,
                    ChronoUnit.NANOS);

    private DurationReader() {}

    /// In the template, `<UNIT>suffix;` is an optional signed number with that suffix.
    private static Pattern form(String template) {
        return Pattern.compile(
                template.replaceAll(
                        "(?<!\\(\\?)<([A-Z]+)>([^;]*);",
                        "(?:(?<$1>[+-]?" + Matcher.quoteReplacement(NUMBER) + ")$2)?"));
    }

    /// @param unit of a bare number; null if none was given
    static CqlDuration read(String text, @Nullable EpochUnit unit, ValueDialect dialect)
            throws BadRowException {
        try {
            if (BARE.matcher(text).matches()) {
                if (unit == null) {
                    throw new BadRowException(
                            "the duration '%s' has no unit: set it with %s"
                                    .formatted(text, dialect.epochOption));
                }
                return new CqlDuration(0, 0, unit.toNanos(text));
            }
            for (Pattern form : FORMS) {
                Matcher parts = form.matcher(text);
                if (parts.matches()) {
                    return sum(parts);
                }
            }
            return CqlDuration.parse(text);
        } catch (ArithmeticException _) {
            throw new InvalidValueException(
                    "Unable to convert '%s' to a duration: it must have whole months and days of 32 bits, and whole nanoseconds of 64 bits"
                            .formatted(text));
        }
    }

    private static CqlDuration sum(Matcher parts) {
        BigDecimal months =
                amount(parts, ChronoUnit.YEARS)
                        .multiply(MONTHS_PER_YEAR)
                        .add(amount(parts, ChronoUnit.MONTHS));
        BigDecimal days =
                amount(parts, ChronoUnit.WEEKS)
                        .multiply(DAYS_PER_WEEK)
                        .add(amount(parts, ChronoUnit.DAYS));
        BigDecimal nanos = BigDecimal.ZERO;
        for (ChronoUnit unit : CLOCK_UNITS) {
            nanos = nanos.add(amount(parts, unit).multiply(nanos(unit)));
        }
        nanos = group(parts, "clockMinus") == null ? nanos : nanos.negate();
        // Python writes minus one hour as `-1 days +23:00:00`, and CQL allows only one sign.
        if (days.signum() * nanos.signum() < 0) {
            BigDecimal day = nanos(ChronoUnit.DAYS);
            BigDecimal total = days.multiply(day).add(nanos);
            days = total.divideToIntegralValue(day);
            nanos = total.remainder(day);
        }
        return new CqlDuration(
                months.intValueExact(), days.intValueExact(), nanos.longValueExact());
    }

    private static BigDecimal nanos(ChronoUnit unit) {
        return BigDecimal.valueOf(unit.getDuration().toNanos());
    }

    private static BigDecimal amount(Matcher parts, ChronoUnit unit) {
        String text = group(parts, unit.name());
        BigDecimal amount = text == null ? BigDecimal.ZERO : new BigDecimal(text);
        return group(parts, "minus") == null ? amount : amount.negate();
    }

    private static @Nullable String group(Matcher parts, String name) {
        return parts.namedGroups().containsKey(name) ? parts.group(name) : null;
    }
}
