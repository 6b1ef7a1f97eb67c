package io.helenus.tools.lib.values;

import java.util.Locale;
import java.util.Set;

/// The words for true and false. The default words are unambiguous, so they need no detection for each column.
/// Immutable.
///
/// @param yes in lower case
/// @param no in lower case
public record BooleanWords(Set<String> yes, Set<String> no) {
    private static final String TRUE = "true";
    private static final String FALSE = "false";

    /// Those of CQL, DSBulk, pandas and PostgreSQL, and MySQL's `BIT(1)`.
    public static final BooleanWords USUAL =
            new BooleanWords(
                    Set.of(TRUE, "t", "yes", "y", "on", "1", "1.0", "\1"),
                    Set.of(FALSE, "f", "no", "n", "off", "0", "0.0", "\0"));

    public static BooleanWords of(String yes, String no) {
        return new BooleanWords(
                Set.of(yes.toLowerCase(Locale.ROOT)), Set.of(no.toLowerCase(Locale.ROOT)));
    }

    /// CQL's word; one that is neither stays as it is.
    String literal(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        if (yes.contains(word)) {
            return TRUE;
        }
        return no.contains(word) ? FALSE : text;
    }
}
