package io.helenus.shell.format;

import java.time.ZoneId;
import java.time.ZoneOffset;

/// The display settings for values, from the `[ui]` section of the cqlshrc.
///
/// @param zone of timestamps
/// @param floatDigits of a float
/// @param doubleDigits of a double
public record DisplayStyle(TimePattern timestamps, ZoneId zone, int floatDigits, int doubleDigits) {
    public static final int DIGITS = NumberText.PRECISION;

    /// What `cqlsh` does if nobody says something else.
    public static final DisplayStyle USUAL = of(ZoneOffset.UTC);

    public static DisplayStyle of(ZoneId zone) {
        return new DisplayStyle(TimePattern.of(TimePattern.DEFAULT, false), zone, DIGITS, DIGITS);
    }
}
