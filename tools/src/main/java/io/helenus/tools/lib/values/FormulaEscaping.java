package io.helenus.tools.lib.values;

/// Keeps spreadsheets from evaluating exported text: a field that would start a formula gets a leading
/// apostrophe. Text that already has apostrophes before such a start gets one more, so that the escaping
/// can be undone. Stateless.
public final class FormulaEscaping {
    /// The last four are the full-width forms, which East Asian spreadsheets accept.
    private static final String STARTS = "=+-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20";

    private FormulaEscaping() {}

    /// Escapes the field that extends from an index to the end of the builder.
    public static void escape(StringBuilder out, int start) {
        if (startsFormula(out, start)) {
            out.insert(start, '\'');
        }
    }

    /// Undoes [#escape].
    public static String unescape(String field) {
        return field.startsWith("'") && startsFormula(field, 1) ? field.substring(1) : field;
    }

    /// Whether a character makes a field need quotes: a spreadsheet may split at it whatever the
    /// delimiter is, and the rest of the field could start a formula.
    public static boolean isSeparator(char c) {
        return c == ',' || c == ';' || c == '\t';
    }

    private static boolean startsFormula(CharSequence text, int start) {
        int at = start;
        while (at < text.length() && (text.charAt(at) == '\'' || text.charAt(at) == ' ')) {
            at++;
        }
        return at < text.length() && STARTS.indexOf(text.charAt(at)) >= 0;
    }
}
