package io.helenus.tools.lib.values;

import io.helenus.shell.format.TimePattern;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The options that say how timestamps, dates and times are written. A null format means ISO 8601.
///
/// @param zone of timestamps without a zone or offset
/// @param epochUnit of timestamps that are numbers; null for milliseconds unless the number looks like
///     something else
public record TimeFormats(
        @Nullable DateTimeFormatter timestamp,
        @Nullable DateTimeFormatter date,
        @Nullable DateTimeFormatter time,
        ZoneId zone,
        @Nullable EpochUnit epochUnit) {

    public static final TimeFormats CQL = new TimeFormats(null, null, null, ZoneOffset.UTC, null);

    /// Quoted text, or a two-digit field that no other number touches.
    private static final Pattern PADDED =
            Pattern.compile("('[^']*')|(?<![A-Za-z]\\[?|])([MdHh])\\2(?![\\[\\]]*[A-Za-z])");

    /// Compiles a pattern of Java, or of `strptime` if it has a percent sign. Leading zeros are optional.
    ///
    /// @throws IllegalArgumentException if the pattern is invalid
    public static DateTimeFormatter of(String pattern) {
        if (pattern.replaceAll("'[^']*'", "").contains("%")) {
            return TimePattern.of(pattern, true).parser();
        }
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(
                        PADDED.matcher(OrdinaryDates.singleSpaced(pattern)).replaceAll("$1$2"))
                .toFormatter(Locale.ENGLISH);
    }
}
