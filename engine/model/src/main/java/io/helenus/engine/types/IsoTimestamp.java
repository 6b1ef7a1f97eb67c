package io.helenus.engine.types;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/// Reads the timestamps that programs write, `yyyy-MM-ddTHH:mm[:ss[.fraction]][offset]`, at a fraction of a formatter's cost.
/// A space may replace the `T`.
final class IsoTimestamp {
    /// For any other text, and for fields that are out of range.
    static final long NONE = Long.MIN_VALUE;

    private static final int DATE_END = 10;
    private static final int MINUTES_END = 16;
    private static final int SECONDS_END = 19;
    private static final int FRACTION_DIGITS_MAX = 9;
    private static final int NO_OFFSET = Integer.MIN_VALUE;

    private IsoTimestamp() {}

    /// Days since the epoch of a text that is `yyyy-MM-dd`, or [#NONE].
    static long parseDate(String text) {
        return text.length() == DATE_END ? epochDay(text) : NONE;
    }

    private static long epochDay(String text) {
        int century = pair(text, 0, 99);
        int years = pair(text, 2, 99);
        int month = field(text, 4, '-', 12);
        int day = field(text, 7, '-', 31);
        int year = 100 * century + years;
        if ((century | years) < 0
                || month < 1
                || day < 1
                || day > Month.of(month).length(Year.isLeap(year))) {
            return NONE;
        }
        return LocalDate.of(year, month, day).toEpochDay();
    }

    /// Milliseconds since the epoch, or [#NONE].
    static long parse(String text) {
        long day = epochDay(text);
        int hour = field(text, DATE_END, peek(text, DATE_END) == ' ' ? ' ' : 'T', 23);
        int minute = field(text, 13, ':', 59);
        if (day == NONE || (hour | minute) < 0) {
            return NONE;
        }
        int second = field(text, MINUTES_END, ':', 59);
        int at = second < 0 ? MINUTES_END : SECONDS_END;
        int millis = 0;
        if (second >= 0 && peek(text, at) == '.' && isDigit(peek(text, at + 1))) {
            int first = ++at;
            for (int unit = 100;
                    at - first < FRACTION_DIGITS_MAX && isDigit(peek(text, at));
                    unit /= 10) {
                millis += unit * (text.charAt(at++) - '0');
            }
        }
        int offset = offsetMinutes(text, at);
        if (offset == NO_OFFSET) {
            return NONE;
        }
        long minutes = (day * 24 + hour) * 60 + minute - offset;
        return (minutes * 60 + Math.max(0, second)) * 1000 + millis;
    }

    /// Reads the rest of the text: nothing, `Z`, `+hh`, `+hhmm` or `+hh:mm`.
    private static int offsetMinutes(String text, int at) {
        int length = text.length() - at;
        char sign = peek(text, at);
        if (length == 0 || length == 1 && sign == 'Z') {
            return 0;
        }
        int hours = pair(text, at + 1, 17);
        int minutes =
                switch (length) {
                    case 3 -> 0;
                    case 5 -> pair(text, at + 3, 59);
                    case 6 -> field(text, at + 3, ':', 59);
                    default -> -1;
                };
        if (sign != '+' && sign != '-' || hours < 0 || minutes < 0) {
            return NO_OFFSET;
        }
        return (sign == '+' ? 1 : -1) * (60 * hours + minutes);
    }

    /// Two digits after a separator; -1 if they are not there, or exceed `max`.
    private static int field(String text, int at, char separator, int max) {
        return peek(text, at) == separator ? pair(text, at + 1, max) : -1;
    }

    private static int pair(String text, int at, int max) {
        char tens = peek(text, at);
        char ones = peek(text, at + 1);
        int value = 10 * (tens - '0') + ones - '0';
        return isDigit(tens) && isDigit(ones) && value <= max ? value : -1;
    }

    private static char peek(String text, int at) {
        return at < text.length() ? text.charAt(at) : 0;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
