package io.helenus.shell.format;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats timestamps by a pattern in the syntax of `strftime` in C and Python, such as `%Y-%m-%d %H:%M`. Immutable.
public final class TimePattern {
    /// As `cqlsh` shows them.
    public static final String DEFAULT = "%Y-%m-%d %H:%M:%S.%f%z";

    private static final int YEAR_MIN = 1;
    private static final int YEAR_MAX = 9999;
    private static final int CENTURY_BASE = 1969; // of a year with two digits
    private static final int MICRO_DIGITS = 6;
    private static final int MILLI_DIGITS = 3;

    private final String pattern;
    private final int fractionDigits;
    private volatile @Nullable DateTimeFormatter formatter; // made when it is needed first

    private TimePattern(String pattern, int fractionDigits) {
        this.pattern = pattern;
        this.fractionDigits = fractionDigits;
    }

    /// @param millisOnly whether a fraction of a second has three digits, not six
    /// @throws IllegalArgumentException that names what is unknown in the pattern
    public static TimePattern of(String pattern, boolean millisOnly) {
        TimePattern made = new TimePattern(pattern, millisOnly ? MILLI_DIGITS : MICRO_DIGITS);
        if (!made.isDefault()) { // which is known to be right, and often not needed
            var _ = made.formatter();
        }
        return made;
    }

    /// Formats and parses the pattern.
    public DateTimeFormatter formatter() {
        DateTimeFormatter known = formatter;
        if (known == null) {
            known = build();
            formatter = known;
        }
        return known;
    }

    private DateTimeFormatter build() {
        DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at++);
            if (c != '%') {
                builder.appendLiteral(c);
                continue;
            }
            boolean isAfterPoint = at > 1 && pattern.charAt(at - 2) == '.';
            char directive = at < pattern.length() ? pattern.charAt(at++) : 0;
            append(builder, directive, isAfterPoint ? fractionDigits : MICRO_DIGITS);
        }
        return builder.toFormatter(Locale.ENGLISH);
    }

    private static void append(
            DateTimeFormatterBuilder builder, char directive, int fractionDigits) {
        switch (directive) {
            case 'Y' -> builder.appendValue(ChronoField.YEAR, 4);
            case 'y' ->
                    builder.appendValueReduced(
                            ChronoField.YEAR, 2, 2, LocalDate.of(CENTURY_BASE, 1, 1));
            case 'm' -> builder.appendPattern("MM");
            case 'd' -> builder.appendPattern("dd");
            case 'j' -> builder.appendPattern("DDD");
            case 'H' -> builder.appendPattern("HH");
            case 'I' -> builder.appendPattern("hh");
            case 'M' -> builder.appendPattern("mm");
            case 'S' -> builder.appendPattern("ss");
            case 'f' ->
                    // A fraction without its point, from one digit on.
                    builder.appendFraction(ChronoField.NANO_OF_SECOND, fractionDigits, 9, false);
            case 'p' -> builder.appendText(ChronoField.AMPM_OF_DAY, TextStyle.SHORT);
            case 'b' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.SHORT);
            case 'B' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.FULL);
            case 'a' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.SHORT);
            case 'A' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.FULL);
            case 'z' -> builder.appendOffset("+HHMM", "+0000");
            case 'Z' -> builder.appendZoneText(TextStyle.SHORT);
            case '%' -> builder.appendLiteral('%');
            default ->
                    throw new IllegalArgumentException(
                            "unsupported directive %%%s in a time format".formatted(directive));
        }
    }

    /// The bare number where the year has no four digits.
    public String format(long millis, ZoneId zone) {
        ZonedDateTime time = Instant.ofEpochMilli(millis).atZone(zone);
        return time.getYear() < YEAR_MIN || time.getYear() > YEAR_MAX
                ? Long.toString(millis)
                : formatter().format(time);
    }

    /// Whether it is the one that `cqlsh` uses if nobody says another.
    public boolean isDefault() {
        return pattern.equals(DEFAULT);
    }

    /// Appends a timestamp in the default pattern with milliseconds and in UTC, fast.
    public static void appendDefault(long millis, StringBuilder out) {
        LocalDateTime time =
                LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000L), 0, ZoneOffset.UTC);
        if (time.getYear() < YEAR_MIN || time.getYear() > YEAR_MAX) {
            out.append(millis);
            return;
        }
        digits(time.getYear(), 4, out);
        out.append('-');
        digits(time.getMonthValue(), 2, out);
        out.append('-');
        digits(time.getDayOfMonth(), 2, out);
        out.append(' ');
        digits(time.getHour(), 2, out);
        out.append(':');
        digits(time.getMinute(), 2, out);
        out.append(':');
        digits(time.getSecond(), 2, out);
        out.append('.');
        digits((int) Math.floorMod(millis, 1000L), MILLI_DIGITS, out);
        out.append("+0000");
    }

    private static void digits(int number, int count, StringBuilder out) {
        int power = 1;
        for (int i = 1; i < count; i++) {
            power *= 10;
        }
        for (; power > 0; power /= 10) {
            out.append((char) ('0' + number / power % 10));
        }
    }
}
