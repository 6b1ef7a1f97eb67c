package io.helenus.tools.lib.values;

import io.helenus.engine.util.json.Json;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates Python's `repr`, which pandas writes for a collection, to the syntax of [ValueReader]: strings with
/// backslash escapes, `set()`, constructors such as `Decimal('1.5')`, and NumPy's arrays without commas. Stateless.
final class PythonNotation {
    private static final String STRING = "(?:'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\")";
    private static final String WORD = "(?:[+-]?(?:\\d[\\d.eE+-]*+|inf)|nan|True|False|None)";
    private static final Pattern TOKEN =
            Pattern.compile(
                    "\\G(?<space>\\s*+)(?:"
                            + String.join(
                                    "|",
                                    "(?<mark>[\\[\\]{}(),:])",
                                    "(?<empty>set\\(\\))",
                                    "(?<plain>b?" + STRING + "|" + WORD + ")",
                                    "(?:Decimal|UUID|IPv[46]Address|Timestamp|Timedelta|np\\.\\w+)\\((?<wrapped>"
                                            + STRING
                                            + "|"
                                            + WORD
                                            + ")(?:, tz='[^']*')?\\)",
                                    "np\\.(?<truth>True|False)_",
                                    "datetime\\.(?<kind>date|time|datetime)\\((?<numbers>\\d{1,6}(?:, \\d{1,6}){1,6})(?<utc>, tzinfo=datetime\\.timezone\\.utc)?\\)")
                            + ")");
    private static final Pattern ESCAPE =
            Pattern.compile(
                    "\\\\(?:x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}|.)");
    private static final int DATETIME_NUMBERS = 7;

    private PythonNotation() {}

    /// Returns null if the text is not in this notation.
    static @Nullable String translate(String text) {
        StringBuilder out = new StringBuilder();
        Matcher token = TOKEN.matcher(text);
        boolean isAfterValue = false;
        boolean hasCommas = false;
        boolean omitsCommas = false;
        int end = 0;
        while (token.find()) {
            String mark = token.group("mark");
            String translated = mark == null ? value(token) : mark;
            boolean lacksComma =
                    isAfterValue && (mark == null || ValueScanner.isOpening(mark.charAt(0)));
            if (translated == null || lacksComma && token.group("space").isEmpty()) {
                return null;
            }
            omitsCommas |= lacksComma;
            hasCommas |= translated.equals(",");
            out.append(lacksComma ? "," : "").append(token.group("space")).append(translated);
            isAfterValue = mark == null || "]})".contains(mark);
            end = token.end();
        }
        return end < text.length() || omitsCommas && (hasCommas || !text.startsWith("["))
                ? null
                : out.toString();
    }

    private static @Nullable String value(Matcher token) {
        if (token.group("empty") != null) {
            return "{}";
        }
        if (token.group("truth") != null) {
            return token.group("truth");
        }
        if (token.group("kind") != null) {
            return quoted(time(token));
        }
        String text = token.group(token.group("plain") == null ? "wrapped" : "plain");
        return switch (text.charAt(0)) {
            case 'b' -> quoted(text);
            case '\'', '"' -> string(text.substring(1, text.length() - 1));
            default -> text;
        };
    }

    private static String time(Matcher token) {
        int[] given =
                Arrays.stream(token.group("numbers").split(", ", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray();
        Object[] numbers = Arrays.stream(Arrays.copyOf(given, DATETIME_NUMBERS)).boxed().toArray();
        String text =
                token.group("kind").equals("time")
                        ? String.format(Locale.ROOT, "%02d:%02d:%02d.%06d", numbers)
                        : String.format(Locale.ROOT, "%04d-%02d-%02d %02d:%02d:%02d.%06d", numbers);
        return token.group("utc") == null ? text : text + "Z";
    }

    private static @Nullable String string(String body) {
        StringBuilder out = new StringBuilder();
        Matcher escape = ESCAPE.matcher(body);
        while (escape.find()) {
            String text = escape.group();
            int simple = "\\'\"nrt".indexOf(text.charAt(1));
            if (simple < 0 && text.length() < "\\x00".length()) {
                return null;
            }
            int c =
                    simple < 0
                            ? HexFormat.fromHexDigits(text, 2, text.length())
                            : "\\'\"\n\r\t".charAt(simple);
            if (Character.getType(c) == Character.SURROGATE) {
                return null;
            }
            escape.appendReplacement(out, "");
            out.appendCodePoint(c);
        }
        return quoted(escape.appendTail(out).toString());
    }

    private static String quoted(String text) {
        StringBuilder out = new StringBuilder();
        Json.quote(out, text);
        return out.toString();
    }
}
