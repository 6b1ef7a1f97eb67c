package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.UserType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The notations without quotes or escapes, in which a string cannot contain the separator.
final class PrintedNotations {
    private PrintedNotations() {}

    /// `toString()` of collections and records: `[a, b]`, `{a=1, b=2}`, `Point[x=1, y=2]`.
    static final class Java extends SplitNotation {
        private static final Pattern BRACKETS = Pattern.compile("(?s)\\w*[\\[{(](.*)[\\]})]");
        private static final Pattern SEPARATOR = Pattern.compile(", ");
        private static final Pattern ASSIGNMENT = Pattern.compile("=");

        @Override
        @Nullable List<@Nullable String> split(CqlType type, String text) {
            Matcher brackets = BRACKETS.matcher(text);
            if (!brackets.matches()) {
                return null;
            }
            List<String> parts = cut(brackets.group(1), SEPARATOR, Integer.MAX_VALUE);
            if (parts != null && (type instanceof MapType || type instanceof UserType)) {
                parts = entries(parts, ASSIGNMENT);
            }
            if (parts != null && type instanceof UserType user) {
                parts = inDeclaredOrder(user, parts);
            }
            return withNulls(parts, "null");
        }

        private static @Nullable List<String> inDeclaredOrder(UserType user, List<String> entries) {
            NameMatcher names = new NameMatcher(user.fieldNames());
            List<String> fields =
                    new ArrayList<>(Collections.nCopies(user.fieldNames().size(), "null"));
            for (int i = 0; i < entries.size(); i += 2) {
                int index = names.index(entries.get(i));
                if (index < 0 || !fields.set(index, entries.get(i + 1)).equals("null")) {
                    return null;
                }
            }
            return fields;
        }
    }

    /// `fmt.Print` of slices, maps and structs: `[1 2]`, `map[a:1 b:2]`, `{a 1}`.
    static final class Go extends SplitNotation {
        /// A space, except the ones in `2024-01-05 10:15:00 +0100 CET`.
        private static final Pattern SEPARATOR =
                Pattern.compile(
                        "(?<! [+-]\\d{4}(?= [A-Z+])) (?!\\d\\d:\\d\\d:[\\d.]+ [+-]\\d{4}|[+-]\\d{4} [A-Z+]|m=[+-])");

        private static final Pattern COLON = Pattern.compile(":");

        /// CQL's and `%+v`'s, which must not become part of a value.
        private static final Pattern FIELD_NAME = Pattern.compile("\\{\\s*\\p{L}[\\w ]*[:=]");

        @Override
        @Nullable List<@Nullable String> split(CqlType type, String text) {
            boolean isMap = type instanceof MapType;
            String body =
                    isRecord(type)
                            ? between("{", text, "}")
                            : between(isMap ? "map[" : "[", text, "]");
            if (body == null || FIELD_NAME.matcher(text).lookingAt()) {
                return null;
            }
            List<String> parts = cut(body, SEPARATOR, Integer.MAX_VALUE);
            // `[null]` and `[[a]]` are mistakes in a list of text, and no Go.
            if (parts == null
                    || !isMap
                            && type.subTypes().stream().allMatch(ScalarReader::isText)
                            && parts.stream().anyMatch(Go::isCql)) {
                return null;
            }
            return withNulls(isMap ? entries(parts, COLON) : parts, "<nil>");
        }

        private static boolean isCql(String part) {
            return part.equalsIgnoreCase("null")
                    || part.equals("None")
                    || part.startsWith("[")
                    || part.startsWith("{");
        }
    }

    /// MySQL's `SET`: `a,b`.
    static final class MySqlSet extends SplitNotation {
        @Override
        @Nullable List<@Nullable String> split(CqlType type, String text) {
            return type instanceof MapType
                    ? null
                    : new ArrayList<@Nullable String>(Arrays.asList(text.split(",", -1)));
        }
    }

    /// Splits at the separators outside brackets; null if the brackets are unbalanced.
    private static @Nullable List<String> cut(String text, Pattern separator, int partsMax) {
        List<String> parts = new ArrayList<>();
        Matcher matcher = separator.matcher(text).useTransparentBounds(true);
        int depth = 0;
        int start = 0;
        for (int at = 0; at < text.length() && depth >= 0; at++) {
            char c = text.charAt(at);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if (depth == 0
                    && parts.size() + 1 < partsMax
                    && matcher.region(at, text.length()).lookingAt()) {
                parts.add(text.substring(start, at));
                start = matcher.end();
            }
        }
        if (!text.isEmpty()) {
            parts.add(text.substring(start));
        }
        return depth == 0 ? parts : null;
    }

    private static @Nullable List<String> entries(List<String> parts, Pattern separator) {
        List<String> entries = new ArrayList<>();
        for (String part : parts) {
            List<String> entry = cut(part, separator, 2);
            if (entry == null || entry.size() != 2) {
                return null;
            }
            entries.addAll(entry);
        }
        return entries;
    }

    private static @Nullable List<@Nullable String> withNulls(
            @Nullable List<String> parts, String word) {
        if (parts == null) {
            return null;
        }
        List<@Nullable String> values = new ArrayList<>();
        for (String part : parts) {
            values.add(part.equals(word) ? null : part);
        }
        return values;
    }
}
