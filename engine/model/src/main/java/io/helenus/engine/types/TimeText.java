package io.helenus.engine.types;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Timestamps, dates and times as text. Text without a time zone is UTC.
public final class TimeText {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long NANOS_PER_DAY = 24L * 3600 * NANOS_PER_SECOND;
    private static final long MILLIS_PER_DAY = 24L * 3600 * 1000;
    private static final int NANO_DIGITS = 9;

    /// Dates count days from here, so that their bytes sort.
    private static final long EPOCH_DAY = 1L << 31;

    private static final long DAYS_MAX = (1L << 32) - 1;

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ISO_LOCAL_DATE.withResolverStyle(ResolverStyle.STRICT);

    private static final List<DateTimeFormatter> TIMESTAMPS = timestampFormats();

    private TimeText() {}

    /// Offsets and zone names, each with or without a space before it where Cassandra takes both.
    private static List<DateTimeFormatter> timestampFormats() {
        List<String> zones =
                List.of("", "X", "XX", "XXX", " X", " XX", " XXX", " z", " zzzz", " VV");
        List<DateTimeFormatter> formats = new ArrayList<>();
        for (String zone : zones) {
            for (String separator : List.of("'T'", " ")) {
                formats.add(
                        zoned(
                                new DateTimeFormatterBuilder()
                                        .parseLenient()
                                        .appendPattern("uuuu-MM-dd" + separator + "HH:mm[:ss]")
                                        .appendFraction(
                                                ChronoField.NANO_OF_SECOND, 0, NANO_DIGITS, true)
                                        .parseStrict(),
                                zone));
            }
            formats.add(
                    zoned(
                            new DateTimeFormatterBuilder()
                                    .appendPattern("uuuu-MM-dd")
                                    .parseDefaulting(ChronoField.NANO_OF_DAY, 0),
                            zone));
        }
        formats.add(
                new DateTimeFormatterBuilder()
                        .parseCaseInsensitive()
                        .appendPattern("uuuu-MM-dd")
                        .appendOffsetId()
                        .parseDefaulting(ChronoField.NANO_OF_DAY, 0)
                        .toFormatter(Locale.ENGLISH));
        return List.copyOf(formats);
    }

    private static DateTimeFormatter zoned(DateTimeFormatterBuilder builder, String zone) {
        DateTimeFormatter format = builder.appendPattern(zone).toFormatter(Locale.ENGLISH);
        return zone.isEmpty() ? format.withZone(ZoneOffset.UTC) : format;
    }

    /// Milliseconds since the epoch.
    /// @param clockMillis what `now` means
    static long parseTimestamp(String text, LongSupplier clockMillis) {
        if (text.equalsIgnoreCase("now")) {
            return clockMillis.getAsLong();
        }
        if (isInteger(text)) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw new InvalidValueException(
                        "Unable to make long (for date) from: '" + text + "'", e);
            }
        }
        long millis = IsoTimestamp.parse(text);
        if (millis != IsoTimestamp.NONE) {
            return millis;
        }
        for (DateTimeFormatter format : TIMESTAMPS) {
            TemporalAccessor fields = fields(format, text);
            if (fields == null) {
                continue;
            }
            try {
                ZonedDateTime time = format.parse(text, ZonedDateTime::from);
                requireDayOfMonth(fields, text);
                return time.toInstant().toEpochMilli();
            } catch (DateTimeParseException _) {
                // a field is out of range
            } catch (DateTimeException | ArithmeticException e) {
                throw new InvalidValueException(
                        "Unable to parse a date/time from '" + text + "'", e);
            }
        }
        throw new InvalidValueException("Unable to parse a date/time from '" + text + "'");
    }

    /// The fields as they are written; null unless the whole text has the format's syntax. A mismatch costs no exception.
    private static @Nullable TemporalAccessor fields(DateTimeFormatter format, String text) {
        ParsePosition position = new ParsePosition(0);
        try {
            TemporalAccessor fields = format.parseUnresolved(text, position);
            return position.getIndex() == text.length() ? fields : null;
        } catch (RuntimeException _) { // an offset is out of range
            return null;
        }
    }

    /// The formats turn 31 February into the 28th. A strict format would not, but would also refuse the hour `24:00`.
    private static void requireDayOfMonth(TemporalAccessor fields, String text) {
        YearMonth month =
                YearMonth.of(
                        (int) fields.getLong(ChronoField.YEAR),
                        (int) fields.getLong(ChronoField.MONTH_OF_YEAR));
        if (fields.getLong(ChronoField.DAY_OF_MONTH) > month.lengthOfMonth()) {
            throw new InvalidValueException(
                    "Unable to parse a date/time from '%s': %s has %s days"
                            .formatted(text, month, month.lengthOfMonth()));
        }
    }

    public static void formatTimestamp(StringBuilder out, long millis) {
        int inDay = (int) Math.floorMod(millis, MILLIS_PER_DAY);
        out.append(LocalDate.ofEpochDay(Math.floorDiv(millis, MILLIS_PER_DAY))).append('T');
        formatClock(out, inDay / 1000, inDay % 1000, 1000);
        out.append('Z');
    }

    /// Days, as the wire has them.
    static int parseDate(String text) {
        if (isInteger(text)) {
            return (int) parseBetween(text, DAYS_MAX, "Unable to make unsigned int (for date)");
        }
        long day = IsoTimestamp.parseDate(text);
        try {
            if (day == IsoTimestamp.NONE) {
                day = LocalDate.parse(text, DATE).toEpochDay();
            }
        } catch (DateTimeException e) {
            throw new InvalidValueException(
                    "Unable to coerce '" + text + "' to a formatted date (long)", e);
        }
        if (day < -EPOCH_DAY) {
            throw new InvalidValueException(
                    "Input date %s is less than min supported date %sT00:00Z"
                            .formatted(text, LocalDate.ofEpochDay(-EPOCH_DAY)));
        }
        if (day >= EPOCH_DAY) {
            throw new InvalidValueException(
                    "Input date %s is greater than max supported date %sT00:00Z"
                            .formatted(text, LocalDate.ofEpochDay(EPOCH_DAY - 1)));
        }
        return (int) (day + EPOCH_DAY);
    }

    public static void formatDate(StringBuilder out, int days) {
        out.append(LocalDate.ofEpochDay(Integer.toUnsignedLong(days) - EPOCH_DAY));
    }

    /// Nanoseconds since midnight.
    static long parseTime(String text) {
        if (isInteger(text)) {
            return parseBetween(text, NANOS_PER_DAY - 1, "Unable to make long (for time)");
        }
        String trimmed = text.trim();
        int minuteAt = trimmed.indexOf(':') + 1;
        int secondAt = trimmed.indexOf(':', minuteAt) + 1;
        if (minuteAt < 2 || secondAt <= minuteAt) {
            throw badTime(text);
        }
        int fractionAt = trimmed.indexOf('.', secondAt) + 1;
        int secondEnd = fractionAt > 0 ? fractionAt - 1 : trimmed.length();
        try {
            long hour = field(trimmed, 0, minuteAt - 1, 24);
            long minute = field(trimmed, minuteAt, secondAt - 1, 60);
            long second = field(trimmed, secondAt, secondEnd, 60);
            long nanos = fractionAt > 0 ? fraction(trimmed.substring(fractionAt)) : 0;
            return ((hour * 60 + minute) * 60 + second) * NANOS_PER_SECOND + nanos;
        } catch (NumberFormatException e) {
            throw badTime(text);
        }
    }

    private static InvalidValueException badTime(String text) {
        return new InvalidValueException(
                "(TimeType) Unable to coerce '" + text + "' to a formatted time (long)");
    }

    private static long field(String text, int from, int to, int limit) {
        int value = Integer.parseInt(text, from, to, 10);
        if (value < 0 || value >= limit) {
            throw new NumberFormatException(text);
        }
        return value;
    }

    private static long fraction(String digits) {
        if (digits.length() > NANO_DIGITS || !isDigits(digits, 0)) {
            throw new NumberFormatException(digits);
        }
        return Long.parseLong(digits + "0".repeat(NANO_DIGITS - digits.length()));
    }

    public static void formatTime(StringBuilder out, long nanos) {
        long inDay = Math.floorMod(nanos, NANOS_PER_DAY);
        formatClock(
                out,
                (int) (inDay / NANOS_PER_SECOND),
                (int) (inDay % NANOS_PER_SECOND),
                (int) NANOS_PER_SECOND);
    }

    /// `HH:mm:ss.fraction`.
    private static void formatClock(StringBuilder out, int seconds, int fraction, int perSecond) {
        twoDigits(out, seconds / 3600).append(':');
        twoDigits(out, seconds / 60 % 60).append(':');
        twoDigits(out, seconds % 60);
        int point = out.length();
        out.append(perSecond + fraction).setCharAt(point, '.'); // the leading 1 keeps the zeros
    }

    private static StringBuilder twoDigits(StringBuilder out, int value) {
        return out.append((char) ('0' + value / 10)).append((char) ('0' + value % 10));
    }

    private static long parseBetween(String text, long max, String message) {
        try {
            long value = Long.parseLong(text);
            if (value >= 0 && value <= max) {
                return value;
            }
        } catch (NumberFormatException _) {
            // too large: the same answer
        }
        throw new InvalidValueException(message + " from: '" + text + "'");
    }

    private static boolean isInteger(String text) {
        return isDigits(text, text.startsWith("-") ? 1 : 0);
    }

    private static boolean isDigits(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return text.length() > from;
    }
}
