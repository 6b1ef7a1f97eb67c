package io.helenus.kafka;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;

/// Maps the name of a column or of a user-defined type's field to that of a Connect field. The result never depends on other
/// columns, so `ALTER TABLE` cannot give a field another meaning.
enum FieldNames {
    NONE,

    /// An underscore replaces each character that Avro forbids, as in Debezium.
    AVRO,

    /// The character's code replaces it, so that different names stay different.
    ESCAPE;

    private static final Pattern FORBIDDEN = Pattern.compile("\\W|^(?=\\d)");
    private static final Pattern ESCAPED = Pattern.compile("\\W|^\\d|_(?=u[0-9a-f]{4})");

    /// Avro's Java library accepts the letters and digits of every script in the Basic Multilingual Plane.
    private static final Pattern KEPT =
            Pattern.compile("(?!\\p{Nd}|.*_u[0-9a-f]{4})[\\p{L}\\p{Nd}_&&[\\x00-\\x{ffff}]]+");

    static FieldNames parse(String mode) {
        return valueOf(mode.toUpperCase(Locale.ROOT));
    }

    String mode() {
        return name().toLowerCase(Locale.ROOT);
    }

    String adjust(String name) {
        return switch (this) {
            case NONE -> name;
            case AVRO -> FORBIDDEN.matcher(name).replaceAll("_");
            case ESCAPE ->
                    KEPT.matcher(name).matches()
                            ? name
                            : ESCAPED.matcher(name).replaceAll(match -> escape(match.group()));
        };
    }

    /// @param struct names their owner in an error
    /// @throws ConnectException if two names become the same
    List<String> adjust(List<String> names, String struct) {
        Map<String, String> originals = new HashMap<>();
        for (String name : names) {
            String other = originals.put(adjust(name), name);
            if (other != null) {
                throw new ConnectException(
                        "\"%s\" and \"%s\" of %s both become the field %s; set %s to escape"
                                .formatted(
                                        other,
                                        name,
                                        struct,
                                        adjust(name),
                                        SourceConfig.FIELD_NAMES));
            }
        }
        return names.stream().map(this::adjust).toList();
    }

    private static String escape(String character) {
        return character
                .chars()
                .mapToObj(unit -> "_u" + HexFormat.of().toHexDigits((char) unit))
                .collect(Collectors.joining());
    }
}
