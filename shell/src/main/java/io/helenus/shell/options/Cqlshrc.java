package io.helenus.shell.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A configuration file of `cqlsh`: sections in brackets, which contain `name = value` or `name: value`. A line that
/// begins with `#` or `;` is a comment, and an indented line continues the previous value. Names are lower case.
/// Immutable.
public final class Cqlshrc {
    public static final Cqlshrc EMPTY = new Cqlshrc(Map.of());

    private final Map<String, Map<String, String>> sections;

    private Cqlshrc(Map<String, Map<String, String>> sections) {
        this.sections = sections;
    }

    /// @throws IOException if it cannot be read, or a line is none; the message names it
    public static Cqlshrc read(Path file) throws IOException {
        Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        Map<String, String> section = null;
        String name = null;
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            String text = line.strip();
            if (text.isEmpty() || text.startsWith("#") || text.startsWith(";")) {
                continue;
            }
            if (Character.isWhitespace(line.charAt(0)) && name != null && section != null) {
                section.merge(name, text, (before, more) -> before + "\n" + more);
                continue;
            }
            int end = text.indexOf(']');
            if (text.startsWith("[") && end > 0) {
                section =
                        sections.computeIfAbsent(
                                text.substring(1, end), _ -> new LinkedHashMap<>());
                name = null;
                continue;
            }
            int equals = text.indexOf('=');
            int colon = text.indexOf(':');
            int at = equals < 0 || colon >= 0 && colon < equals ? colon : equals;
            if (section == null || at <= 0) {
                throw new IOException(
                        "line %s is neither a [section] nor name = value".formatted(number));
            }
            name = text.substring(0, at).strip().toLowerCase(Locale.ROOT);
            section.put(name, text.substring(at + 1).strip());
        }
        return new Cqlshrc(sections);
    }

    /// Null if it is not there, or empty.
    public @Nullable String get(String section, String name) {
        String value = section(section).get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /// Empty if it is not there.
    public Map<String, String> section(String name) {
        return sections.getOrDefault(name, Map.of());
    }
}
