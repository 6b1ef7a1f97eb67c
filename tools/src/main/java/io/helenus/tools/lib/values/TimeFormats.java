package io.helenus.tools.lib.values;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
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

    /// @throws IllegalArgumentException if the pattern is invalid
    public static DateTimeFormatter of(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
    }
}
