package io.helenus.tools.lib.values;

import java.util.regex.Pattern;

/// Classifies a number by what its points and commas imply about its decimal mark.
enum NumberShape {
    /// There are none, or it is no number.
    PLAIN,
    /// `1.5`, `12.0`, `1,234.50`, `1,234,567`: it is a point.
    POINT,
    /// `1,5`, `0,125`, `1.234,50`, `1.234.567`: it is a comma.
    COMMA,
    /// `1.234`, which is more than a thousand where the decimal mark is a comma.
    EITHER_WITH_POINT,
    /// `1,234`, which is little more than one there.
    EITHER_WITH_COMMA;

    private static final String FORM =
            "[+-]?(?:[1-9][0-9]{0,2}(?:GROUP[0-9]{3})+|[0-9]*)(?:MARK[0-9]*)?(?:[eE][+-]?[0-9]+)?";
    private static final Pattern WITH_POINT =
            Pattern.compile(FORM.replace("GROUP", ",").replace("MARK", "\\."));
    private static final Pattern WITH_COMMA =
            Pattern.compile(FORM.replace("GROUP", "\\.").replace("MARK", ","));

    /// @param text without spaces between digits
    static NumberShape of(String text) {
        boolean hasComma = text.indexOf(',') >= 0;
        if (!hasComma && text.indexOf('.') < 0) {
            return PLAIN;
        }
        boolean mayBePoint = WITH_POINT.matcher(text).matches();
        boolean mayBeComma = WITH_COMMA.matcher(text).matches();
        if (mayBePoint && mayBeComma) {
            return hasComma ? EITHER_WITH_COMMA : EITHER_WITH_POINT;
        }
        if (mayBePoint) {
            return POINT;
        }
        return mayBeComma ? COMMA : PLAIN;
    }
}
