package io.helenus.tools.command.bench.result;

import java.util.Locale;

/// Formats numbers for people, whatever the locale.
public final class Numbers {
    private Numbers() {}

    public static String whole(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /// With three significant digits, or all digits before the decimal point.
    public static String rounded(double value) {
        double size = Math.abs(value);
        int decimals = size >= 100 || size == 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
