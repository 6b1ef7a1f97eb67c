package io.helenus.shell.format;

import java.math.BigDecimal;

/// Floating-point numbers rounded as `cqlsh` rounds them, see [NumberText].

public final class DecimalText {
    /// A number with so many digits is the same in decimal and as a double.
    private static final int EXACT_DIGITS = 15;

    private DecimalText() {}

    /// @param digits after the decimal point, more or less: `cqlsh` counts those before it in part
    public static String of(double value, int digits) {
        String shortest = Double.toString(value);
        return isSame(shortest, digits)
                ? withoutZero(shortest)
                : NumberText.floatingPoint(value, digits);
    }

    /// Rewrites the result of `Float.toString` or `Double.toString` in the notation of `cqlsh`, with all its digits.
    public static String exact(String shortest) {
        return shortest.indexOf('E') < 0
                ? withoutZero(shortest)
                : NumberText.notation(new BigDecimal(shortest), EXACT_DIGITS);
    }

    /// Whether rounding changes nothing: most numbers have fewer digits than are asked for.
    private static boolean isSame(String shortest, int digits) {
        int count = 0;
        int point = -1;
        for (int i = 0; i < shortest.length(); i++) {
            char c = shortest.charAt(i);
            if (c >= '0' && c <= '9') {
                count++;
            } else if (c == '.') {
                point = i;
            } else if (c != '-' || i > 0) {
                return false; // an exponent, or no number
            }
        }
        int before = shortest.charAt(0) == '-' ? point - 1 : point;
        // With more digits than these, those of its binary form would show.
        return count <= digits && before < digits && digits + before <= EXACT_DIGITS;
    }

    private static String withoutZero(String text) {
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
}
