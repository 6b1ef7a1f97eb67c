package io.helenus.tools.lib.values;

import io.helenus.engine.types.LiteralKind;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses timestamps, dates and times. It is stricter than CQL literals, which turn 31 February into the
/// 28th and take any digits for the stored number. One thread.
final class TimeReader {
    private static final long EPOCH_DAY = 1L << 31;
    private static final int SHORTEST_MONTH = 28;
    private static final int NANO_DIGITS = 9;
    private static final int HOURS_PER_DAY = 24;
    private static final int ISO_DATE_CHARS = "2024-05-31".length();

    private static final Pattern ISO =
            Pattern.compile(
                    "([+-]?\\d{4,9})-(\\d\\d?)-(\\d\\d?)"
                            + "(?:\\s*(?:'T'|[Tt])?(\\d\\d?):(\\d\\d?)(?::(\\d\\d?)(?:[.,](\\d{0,9}))?)?)?"
                            + "\\s*([A-Za-z+-].*)?");
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,30}(\\.\\d{1,30})?");

    /// What pandas and other databases write after a date.
    private static final Pattern MIDNIGHT =
            Pattern.compile("[ T]00:00(:00([.]0+)?)?( ?(Z|[+-]\\d\\d:?\\d\\d))?$");

    private static final List<ChronoField> TIME_FIELDS =
            List.of(
                    ChronoField.HOUR_OF_AMPM,
                    ChronoField.AMPM_OF_DAY,
                    ChronoField.MINUTE_OF_HOUR,
                    ChronoField.SECOND_OF_MINUTE);

    private final ValueDialect dialect;
    private final TimeFormats formats;
    private final Matcher iso = ISO.matcher("");

    TimeReader(ValueDialect dialect, TimeFormats formats) {
        this.dialect = dialect;
        this.formats = formats;
    }

    /// Returns milliseconds since 1970.
    long timestamp(String text) throws BadRowException {
        try {
            DateTimeFormatter format = formats.timestamp();
            // The format of COPY may come from the cqlshrc, and cqlsh falls back to ISO 8601.
            if (format != null && (dialect == ValueDialect.BULK || matches(format, text))) {
                return formatted(format, text).toEpochMilli();
            }
            if (iso.reset(text).matches()) {
                return matched().toEpochMilli();
            }
            EpochUnit unit = formats.epochUnit();
            if (unit != null && NUMBER.matcher(text).matches()) {
                return unit.toMillis(text);
            }
            long millis = Long.parseLong(text);
            DigitDates.requireMillis(text, millis, dialect);
            return millis;
        } catch (NumberFormatException _) {
            throw badTimestamp(text, "it is not written as in 2024-05-31 10:15:00");
        } catch (ArithmeticException _) {
            throw new BadRowException("'%s' is out of the range of timestamp".formatted(text));
        } catch (DateTimeParseException e) {
            throw badTimestamp(text, String.valueOf(e.getMessage()));
        } catch (DateTimeException e) {
            throw new BadRowException(
                    "'%s' is not a valid timestamp: %s".formatted(text, e.getMessage()));
        }
    }

    private BadRowException badTimestamp(String text, String reason) {
        return new BadRowException(
                "'%s' is not a valid timestamp: %s (set the format with %s)"
                        .formatted(text, reason, dialect.timestampOption));
    }

    private static boolean matches(DateTimeFormatter format, String text) {
        ParsePosition position = new ParsePosition(0);
        return format.parseUnresolved(text, position) != null
                && position.getIndex() == text.length();
    }

    private Instant formatted(DateTimeFormatter format, String text) {
        TemporalAccessor parsed = format.parse(text);
        LocalDate day = day(format, text, parsed);
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null && TIME_FIELDS.stream().anyMatch(parsed::isSupported)) {
            throw new DateTimeException(
                    "%s does not determine the time of day; a 12-hour clock needs AM or PM"
                            .formatted(dialect.timestampOption));
        }
        ZoneId zone = parsed.query(TemporalQueries.offset());
        if (zone == null) {
            zone = parsed.query(TemporalQueries.zoneId());
            if (zone != null && time != null) {
                return Zones.inParsedZone(day.atTime(time), zone, text, formats.zone());
            }
        }
        zone = zone == null ? formats.zone() : zone;
        return time == null
                ? day.atStartOfDay(zone).toInstant()
                : Zones.instant(day.atTime(time), zone);
    }

    /// The formatter moves a day that a month lacks to the month's last one. Its strict mode would
    /// not, but it rejects patterns with `yyyy` and no era, which is what everybody writes.
    private static LocalDate day(DateTimeFormatter format, String text, TemporalAccessor parsed) {
        LocalDate day = parsed.query(TemporalQueries.localDate());
        if (day == null) {
            throw new DateTimeException("the format does not determine year, month and day");
        }
        if (day.getDayOfMonth() >= SHORTEST_MONTH || day.getDayOfMonth() == 1) {
            TemporalAccessor fields = format.parseUnresolved(text, new ParsePosition(0));
            if (fields != null && fields.isSupported(ChronoField.DAY_OF_MONTH)) {
                boolean isEndOfDay =
                        fields.isSupported(ChronoField.HOUR_OF_DAY)
                                && fields.getLong(ChronoField.HOUR_OF_DAY) == HOURS_PER_DAY;
                var _ =
                        day.minusDays(isEndOfDay ? 1 : 0)
                                .withDayOfMonth((int) fields.getLong(ChronoField.DAY_OF_MONTH));
            }
        }
        return day;
    }

    private Instant matched() {
        LocalDate day = LocalDate.of(group(1), group(2), group(3));
        String zone = iso.group(8);
        if (iso.start(4) < 0 && zone == null) {
            return day.atStartOfDay(formats.zone()).toInstant();
        }
        int nanos = group(7);
        for (int digits = iso.end(7) - iso.start(7); digits < NANO_DIGITS; digits++) {
            nanos *= 10;
        }
        boolean isEndOfDay = group(4) == HOURS_PER_DAY && group(5) + group(6) + nanos == 0;
        LocalDateTime time =
                isEndOfDay
                        ? day.plusDays(1).atStartOfDay()
                        : day.atTime(group(4), group(5), group(6), nanos);
        if (zone == null) {
            return Zones.instant(time, formats.zone());
        }
        if (zone.equals("+0000") || zone.equalsIgnoreCase("Z")) {
            return time.toInstant(ZoneOffset.UTC);
        }
        return Zones.inNamedZone(time, zone, formats.zone());
    }

    private int group(int index) {
        return iso.start(index) == iso.end(index) ? 0 : Integer.parseInt(iso.group(index));
    }

    void date(String text, ByteWriter out) throws BadRowException {
        DateTimeFormatter format = formats.date();
        if (format == null && !DigitDates.isDigits(text)) {
            String day =
                    text.length() > ISO_DATE_CHARS ? MIDNIGHT.matcher(text).replaceFirst("") : text;
            out.writeBytes(NativeType.DATE.parseLiteral(LiteralKind.STRING, day));
            return;
        }
        try {
            LocalDate day =
                    format == null
                            ? DigitDates.date(text, dialect)
                            : day(format, text, format.parse(text));
            out.writeInt((int) (Math.toIntExact(day.toEpochDay()) + EPOCH_DAY));
        } catch (DateTimeException | ArithmeticException e) {
            throw new BadRowException(
                    "'%s' is not a valid date: %s (%s)"
                            .formatted(text, e.getMessage(), dialect.dateAdvice));
        }
    }

    void time(String text, ByteWriter out) throws BadRowException {
        DateTimeFormatter format = formats.time();
        if (format == null) {
            DigitDates.requireNanos(text, dialect);
            out.writeBytes(NativeType.TIME.parseLiteral(LiteralKind.STRING, text));
            return;
        }
        try {
            out.writeLong(LocalTime.parse(text, format).toNanoOfDay());
        } catch (DateTimeException e) {
            throw new BadRowException(
                    "'%s' is not a valid time: %s".formatted(text, e.getMessage()));
        }
    }
}
