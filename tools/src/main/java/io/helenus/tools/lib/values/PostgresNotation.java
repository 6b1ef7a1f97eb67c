package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.MapType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's arrays (`{a,"b c"}`), rows (`(1,,"a ""b""")`) and hstore (`"a"=>"1", "b"=>"2"`).
final class PostgresNotation extends SplitNotation {
    private static final Pattern BOUNDS = Pattern.compile("^(?:\\[-?\\d+:-?\\d+])++=");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\\s\"\\\\]");

    @Override
    @Nullable List<@Nullable String> split(CqlType type, String text) {
        boolean isRow = isRecord(type);
        boolean isMap = type instanceof MapType;
        String body =
                isMap
                        ? text
                        : isRow
                                ? between("(", text, ")")
                                : between("{", BOUNDS.matcher(text).replaceFirst(""), "}");
        if (body == null) {
            return null;
        }
        List<@Nullable String> parts = new ArrayList<>();
        if (body.isEmpty() && !isRow) {
            return parts;
        }
        int at = 0;
        while (true) {
            String separator = !isMap ? "," : parts.size() % 2 == 0 ? "=>" : ", ";
            int end = end(body, at, separator, !isRow);
            String part = body.substring(at, end);
            if (part.equals(isRow ? "" : "NULL")) {
                parts.add(null);
            } else {
                String value =
                        part.startsWith("\"") ? unquote(part) : isBare(type, part) ? part : null;
                if (value == null) {
                    return null;
                }
                parts.add(value);
            }
            if (end == body.length()) {
                return parts;
            }
            at = end + separator.length();
        }
    }

    /// Whether PostgreSQL would write the part without quotes.
    private static boolean isBare(CqlType type, String part) {
        if (type instanceof MapType || part.isEmpty()) {
            return false;
        }
        if (!isRecord(type) && (part.contains("{") || part.contains("}"))) {
            return !ScalarReader.isScalar(type.subTypes().getFirst());
        }
        return !NEEDS_QUOTES.matcher(part).find()
                && (isRecord(type) || !part.equalsIgnoreCase("null"));
    }

    private static int end(String body, int start, String separator, boolean nests) {
        boolean isQuoted = false;
        int depth = 0;
        for (int at = start; at < body.length(); at += body.charAt(at) == '\\' ? 2 : 1) {
            char c = body.charAt(at);
            isQuoted ^= c == '"';
            if (!isQuoted && depth == 0 && body.startsWith(separator, at)) {
                return at;
            }
            if (!isQuoted && nests) {
                depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            }
        }
        return body.length();
    }

    private static @Nullable String unquote(String part) {
        StringBuilder out = new StringBuilder();
        int at = 1;
        while (at < part.length() - 1) {
            char c = part.charAt(at++);
            if (c == '\\' || c == '"') {
                char escaped = part.charAt(at++);
                if (escaped != c && escaped != '"') {
                    return null;
                }
                c = escaped;
            }
            out.append(c);
        }
        return part.startsWith("\"", at) ? out.toString() : null;
    }
}
