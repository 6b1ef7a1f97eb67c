package io.helenus.tools.lib.values;

import java.time.DateTimeException;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Rewrites the dates and times of people and of other programs as ISO 8601, which [TimeReader] then validates. Text in
/// no known form is returned unchanged. Stateless.
final class OrdinaryDates {
    private static final int HALF_DAY_HOURS = 12;
    private static final String YEAR = "(?<year>\\d{4})";
    private static final String MONTH = "(?<month>[a-z]{3,9})\\.?";
    private static final String DAY = "(?<day>\\d\\d?)(?:st|nd|rd|th)?";
    private static final String TIME = "(?:(?:,? at |,? |[T:])(?<time>\\d.*))?";
    private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6}\\.?,? )?";

    private static final List<Pattern> FORMS =
            List.of(
                    form(YEAR + "([-/.])(?<month>\\d\\d?|[a-z]{3,9})\\2" + DAY + TIME),
                    form(DAY + "\\.?[-/ ]?" + MONTH + ",?[-/ ]?" + YEAR + TIME),
                    form(MONTH + "[-/ ]" + DAY + "(?:, ?|[-/ ])" + YEAR + TIME),
                    // C's asctime, and java.util.Date.
                    form(MONTH + " " + DAY + " (?<time>\\d.*) " + YEAR));
    private static final Pattern YEAR_LAST =
            form("(?<first>\\d\\d?)([-/.])(?<second>\\d\\d?)\\2" + YEAR + TIME);
    private static final Pattern BASIC =
            Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)(\\D.*)?");
    private static final Pattern TWELVE_HOURS =
            Pattern.compile("(?i)(\\d\\d?)(:[\\d:.,]+)?\\h?([ap])\\.?m\\.?((?:[ +-].*)?)");
    private static final Pattern SPACES = Pattern.compile("\\h+");

    /// What follows an offset and adds nothing to it: the zone in Java, JavaScript and Go, and Go's monotonic clock.
    private static final Pattern AFTER_OFFSET =
            Pattern.compile(
                    "(?<=Z|[+-]\\d\\d:?\\d\\d(?::\\d\\d)?)"
                            + "(?:\\[[\\w/:+-]+]| \\([\\w ]+\\)| (?:[A-Za-z]{3,5}|[+-]\\d{2,4})(?: m=[+-][\\d.]+)?)$");

    private static final String BEFORE_COMMON_ERA = " BC";

    private OrdinaryDates() {}

    private static Pattern form(String pattern) {
        return Pattern.compile(WEEKDAY + pattern, Pattern.CASE_INSENSITIVE);
    }

    /// What a value proves about its column.
    static DateOrder order(String text) {
        Matcher date = YEAR_LAST.matcher(text);
        return date.matches()
                ? DateOrder.of(number(date, "first"), number(date, "second"))
                : DateOrder.UNKNOWN;
    }

    /// @param option sets the format, for messages
    /// @throws BadRowException if the order of day and month is not certain
    static String toIso(String given, DateOrder order, String option) throws BadRowException {
        String text = singleSpaced(given);
        boolean isBeforeEra = text.endsWith(BEFORE_COMMON_ERA);
        text = isBeforeEra ? text.substring(0, text.length() - BEFORE_COMMON_ERA.length()) : text;
        for (Pattern form : FORMS) {
            Matcher date = form.matcher(text);
            if (date.matches()) {
                return iso(date, isBeforeEra, month(date.group("month")), number(date, "day"));
            }
        }
        Matcher date = YEAR_LAST.matcher(text);
        if (!date.matches()) {
            Matcher basic = BASIC.matcher(given);
            return basic.matches() ? basic.replaceFirst("$1-$2-$3 $4:$5:$6$7") : given;
        }
        int first = number(date, "first");
        int second = number(date, "second");
        DateOrder proven = DateOrder.of(first, second);
        if (proven == DateOrder.UNKNOWN && order == DateOrder.UNKNOWN && first != second) {
            throw new BadRowException(
                    "'%s' may begin with the day or the month: set the format with %s"
                            .formatted(given, option));
        }
        if (proven != DateOrder.UNKNOWN && order != DateOrder.UNKNOWN && proven != order) {
            throw BadRowException.endingAll(
                    "'%s' has day and month in another order than the first records, so other dates may have been misread: set the format with %s"
                            .formatted(given, option));
        }
        return proven == DateOrder.DAY_FIRST || order == DateOrder.DAY_FIRST
                ? iso(date, isBeforeEra, second, first)
                : iso(date, isBeforeEra, first, second);
    }

    static String singleSpaced(String text) {
        return SPACES.matcher(text).replaceAll(" ");
    }

    private static String iso(Matcher date, boolean isBeforeEra, int month, int day) {
        String year =
                isBeforeEra
                        ? String.format(Locale.ROOT, "%+05d", 1 - number(date, "year"))
                        : date.group("year");
        String time = date.group("time");
        return year
                + "-"
                + month
                + "-"
                + day
                + (time == null
                        ? ""
                        : " " + to24Hours(AFTER_OFFSET.matcher(time).replaceFirst("")));
    }

    /// Rewrites a time of day that has AM or PM.
    static String to24Hours(String text) {
        Matcher time = TWELVE_HOURS.matcher(text);
        if (!time.matches()) {
            return text;
        }
        int hour = Integer.parseInt(time.group(1));
        if (hour < 1 || hour > HALF_DAY_HOURS) {
            throw new DateTimeException("the hours of a 12-hour clock are 1 to 12");
        }
        hour = hour % HALF_DAY_HOURS + (time.group(3).equalsIgnoreCase("p") ? HALF_DAY_HOURS : 0);
        return hour + (time.group(2) == null ? ":00" : time.group(2)) + time.group(4);
    }

    private static int month(String text) {
        if (DigitDates.isDigits(text)) {
            return Integer.parseInt(text);
        }
        for (Month month : Month.values()) {
            if (month.name().regionMatches(true, 0, text, 0, text.length())) {
                return month.getValue();
            }
        }
        throw new DateTimeException(text + " is not the English name of a month");
    }

    private static int number(Matcher matcher, String group) {
        return Integer.parseInt(matcher.group(group));
    }
}
