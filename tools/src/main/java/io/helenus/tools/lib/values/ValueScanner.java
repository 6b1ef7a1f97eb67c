package io.helenus.tools.lib.values;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/// Splits the text of a composite value or a JSON object into punctuation, quoted strings and unquoted
/// tokens. One thread.
final class ValueScanner {
    static final int END = -1;

    private static final int UNICODE_DIGITS = 4;

    private final String text;
    private int at;

    ValueScanner(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    int position() {
        return at;
    }

    /// Skips white space and returns the next character, or [#END].
    int peek() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return charAt(at);
    }

    private int charAt(int index) {
        return index < text.length() ? text.charAt(index) : END;
    }

    boolean accept(char expected) {
        boolean isThere = peek() == expected;
        at += isThere ? 1 : 0;
        return isThere;
    }

    void expect(char expected) throws BadRowException {
        if (!accept(expected)) {
            throw expected("'" + expected + "'");
        }
    }

    void expectEnd() throws BadRowException {
        if (peek() != END) {
            throw expected("the end");
        }
    }

    BadRowException expected(String what) {
        int c = peek();
        return new BadRowException(
                "%s is expected at character %s, %s"
                        .formatted(
                                what,
                                at + 1,
                                c == END ? "the text ends there" : "there is '" + (char) c + "'"));
    }

    static boolean isOpening(int c) {
        return c == '[' || c == '{' || c == '(';
    }

    private static boolean isClosing(int c) {
        return c == ']' || c == '}' || c == ')';
    }

    private static boolean isQuote(int c) {
        return c == '"' || c == '\'';
    }

    /// Consumes the opening bracket that comes next, and returns the one that closes it.
    char open() {
        return switch (text.charAt(at++)) {
            case '[' -> ']';
            case '{' -> '}';
            default -> ')';
        };
    }

    /// Consumes a comma and returns true, or the closing bracket and returns false.
    boolean next(char close) throws BadRowException {
        if (accept(',')) {
            return true;
        }
        expect(close);
        return false;
    }

    /// As [#next], but a comma directly before the closing bracket ends the value, as in Python's `(1,)`.
    boolean nextElement(char close) throws BadRowException {
        return next(close) && !(charAt(at) == close && accept(close));
    }

    /// Whether a quoted string comes next. Python 2 writes a `u` before it.
    boolean isAtString() {
        int c = peek();
        return isQuote(c) || c == 'u' && isQuote(charAt(at + 1));
    }

    /// Reads a CQL string in single quotes, or a JSON string in double quotes.
    String string() throws BadRowException {
        at += text.charAt(at) == 'u' ? 1 : 0;
        char quote = text.charAt(at++);
        StringBuilder out = null;
        int start = at;
        while (at < text.length()) {
            char c = text.charAt(at++);
            boolean isDoubled = c == '\'' && quote == '\'' && charAt(at) == '\'';
            if (isDoubled || c == '\\' && quote == '"') {
                out = (out == null ? new StringBuilder() : out).append(text, start, at - 1);
                if (isDoubled) {
                    out.append(text.charAt(at++));
                } else {
                    escape(out);
                }
                start = at;
            } else if (c == quote && !isApostrophe(at - 1)) {
                return out == null
                        ? text.substring(start, at - 1)
                        : out.append(text, start, at - 1).toString();
            }
        }
        throw new BadRowException("a string does not end");
    }

    private boolean isApostrophe(int index) {
        return text.charAt(index) == '\''
                && Character.isLetter(charAt(index + 1))
                && Character.isLetter(text.charAt(index - 1));
    }

    private void escape(StringBuilder out) throws BadRowException {
        int c = charAt(at);
        int simple = c == END ? -1 : "\"\\/ntrbf".indexOf(c);
        if (simple >= 0) {
            at++;
            out.append("\"\\/\n\t\r\b\f".charAt(simple));
            return;
        }
        if (c != 'u') {
            throw expected("an escape of JSON");
        }
        at++;
        char first = codeUnit();
        out.append(first);
        if (Character.isSurrogate(first)) {
            // UTF-8 has no encoding for half a pair: it would be stored as a question mark.
            boolean hasSecond = text.startsWith("\\u", at);
            at += hasSecond ? 2 : 0;
            char second = hasSecond ? codeUnit() : 0;
            if (!Character.isSurrogatePair(first, second)) {
                throw new BadRowException("a string has half of a surrogate pair");
            }
            out.append(second);
        }
    }

    private char codeUnit() throws BadRowException {
        for (int i = 0; i < UNICODE_DIGITS; i++) {
            if (!HexFormat.isHexDigit(charAt(at + i))) {
                throw expected("four hexadecimal digits");
            }
        }
        at += UNICODE_DIGITS;
        return (char) HexFormat.fromHexDigits(text, at - UNICODE_DIGITS, at);
    }

    /// Reads an unquoted token, which may be empty. It ends at a comma or the terminator, unless these
    /// are between brackets or quotes that open within the token.
    ///
    /// @param ownsComma whether the comma at an index is part of the token
    String token(char terminator, IntPredicate ownsComma) throws BadRowException {
        int _ = peek();
        int start = at;
        int depth = 0;
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            if (depth == 0 && (c == terminator || c == ',' && !ownsComma.test(at))) {
                break;
            }
            if (isOpening(c)) {
                depth++;
            } else if (isClosing(c) && depth > 0) {
                depth--;
            } else if (isQuote(c) && opensQuote(start)) {
                int close = text.indexOf(c, at + 1);
                if (close < 0) {
                    throw new BadRowException("a string does not end");
                }
                at = close;
            }
        }
        return text.substring(start, at).strip();
    }

    /// It does in `say 'a, b'` and in Python's `b'a,b'`, but not in `it's` or `5" nail`.
    private boolean opensQuote(int tokenStart) {
        return at == tokenStart
                || !Character.isLetterOrDigit(text.charAt(at - 1))
                || at == tokenStart + 1 && text.charAt(tokenStart) == 'b';
    }

    /// Skips the value of a JSON member.
    void skipValue() throws BadRowException {
        int depth = 0;
        do {
            int c = peek();
            if (c == END) {
                throw expected("the end of a value");
            }
            if (isQuote(c)) {
                String _ = string();
            } else if (depth == 0 && !isOpening(c)) {
                if (token('}', _ -> false).isEmpty()) {
                    throw expected("a value");
                }
            } else {
                at++;
                depth += isOpening(c) ? 1 : isClosing(c) ? -1 : 0;
            }
        } while (depth > 0);
    }
}
