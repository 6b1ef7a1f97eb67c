package io.helenus.shell.format;

import java.util.HexFormat;

/// Makes text safe to print or log: characters that would start a line, steer a terminal or reorder the
/// displayed text become visible escapes. Tabs and backslashes stay as they are. Stateless.
public final class ControlCharacters {
    private static final char DELETE = 0x7f;

    private ControlCharacters() {}

    /// Whether a character needs an escape.
    public static boolean isUnsafe(int c) {
        return c < ' ' && c != '\t'
                || c >= DELETE && c <= 0x9f
                || c >= 0x2028 && c <= 0x202e // line separators, bidirectional overrides
                || c >= 0x2066 && c <= 0x2069; // bidirectional isolates
    }

    public static boolean hasUnsafe(CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            if (isUnsafe(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /// Returns the text as one line.
    public static String escape(String text) {
        return escape(text, false);
    }

    /// Returns the text with its line feeds. Valid JSON stays valid and keeps its meaning.
    public static String escapeLines(String text) {
        return escape(text, true);
    }

    private static String escape(String text, boolean keepsLineFeeds) {
        if (!hasUnsafe(text)) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isUnsafe(c) || c == '\n' && keepsLineFeeds) {
                out.append(c);
            } else if (c == '\n' || c == '\r') {
                out.append(c == '\n' ? "\\n" : "\\r");
            } else if (c < DELETE) {
                out.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
            } else {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return out.toString();
    }

    /// Returns a CQL statement with the line feeds of its layout and of function bodies, but not those in
    /// quoted names and strings.
    public static String escapeStatement(String cql) {
        StringBuilder out = new StringBuilder(cql.length());
        int at = 0;
        while (at < cql.length()) {
            char c = cql.charAt(at);
            boolean isQuoted = c == '\'' || c == '"';
            String delimiter = isQuoted ? String.valueOf(c) : cql.startsWith("$$", at) ? "$$" : "";
            int close =
                    delimiter.isEmpty() ? at + 1 : cql.indexOf(delimiter, at + delimiter.length());
            int end = close < 0 ? cql.length() : close + delimiter.length();
            out.append(escape(cql.substring(at, end), !isQuoted));
            at = end;
        }
        return out.toString();
    }
}
