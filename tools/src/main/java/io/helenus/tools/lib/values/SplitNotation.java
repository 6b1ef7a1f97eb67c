package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.util.json.Json;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates a notation that can be split one level at a time to the syntax of [ValueReader]. Stateless.
abstract class SplitNotation {
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d[\\d.eE+-]*");

    /// The texts of the elements, of the components or fields in their declared order, or of keys and values in turn.
    /// Returns null if the text is not in this notation.
    abstract @Nullable List<@Nullable String> split(CqlType type, String text);

    /// Returns null if the text is not in this notation.
    final @Nullable String translate(CqlType type, String text) {
        StringBuilder out = new StringBuilder();
        return append(type, text, out) ? out.toString() : null;
    }

    static boolean isRecord(CqlType type) {
        return type instanceof TupleType || type instanceof UserType;
    }

    /// The text between a prefix and a suffix; null if it lacks one.
    static @Nullable String between(String prefix, String text, String suffix) {
        return text.startsWith(prefix) && text.endsWith(suffix)
                ? text.substring(prefix.length(), text.length() - suffix.length())
                : null;
    }

    private boolean append(CqlType type, @Nullable String text, StringBuilder out) {
        if (text == null || ScalarReader.isNumber(type) && NUMBER.matcher(text).matches()) {
            out.append(text);
            return true;
        }
        if (ScalarReader.isScalar(type)) {
            Json.quote(out, text);
            return true;
        }
        List<@Nullable String> parts = split(type, text);
        List<CqlType> types = type.subTypes();
        if (parts == null || isRecord(type) && parts.size() != types.size()) {
            return false;
        }
        out.append('{');
        for (int i = 0; i < parts.size(); i++) {
            if (i > 0) {
                out.append(type instanceof MapType && i % 2 == 1 ? ": " : ", ");
            }
            if (type instanceof UserType user) {
                Json.quote(out, user.fieldNames().get(i));
                out.append(": ");
            }
            if (!append(types.get(i % types.size()), parts.get(i), out)) {
                return false;
            }
        }
        out.append('}');
        return true;
    }
}
