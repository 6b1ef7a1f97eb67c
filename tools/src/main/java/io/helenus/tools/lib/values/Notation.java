package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How a CSV field writes a collection, tuple or user type. The names are the option values.
public enum Notation {
    /// CQL and JSON; a value that is invalid in these is tried in the notations that it resembles.
    AUTO,
    /// Only CQL and JSON.
    CQL,
    POSTGRESQL,
    PYTHON,
    JAVA,
    GO,
    MYSQL;

    /// The option values.
    public static final List<String> NAMES =
            Arrays.stream(values()).map(each -> each.name().toLowerCase(Locale.ROOT)).toList();

    private static final Pattern SINGLE_QUOTED = Pattern.compile("[\\[{(,:=] *'");
    private static final Pattern QUOTED = Pattern.compile("[\\[{(,:= ]['\"]");

    /// `[100 200]` may be one number with grouped digits.
    private static final Pattern GROUPED =
            Pattern.compile("\\[-?[1-9]\\d{0,2}(?: \\d{3})++(?:\\.\\d+)?]");

    /// Whether [#AUTO] tries this notation. Notations that take quotes literally would accept malformed CQL.
    boolean resembles(String text) {
        return switch (this) {
            case AUTO, CQL, MYSQL -> false;
            case POSTGRESQL -> !SINGLE_QUOTED.matcher(text).find();
            case PYTHON -> !GROUPED.matcher(text).find();
            case JAVA -> text.contains("=") && !QUOTED.matcher(text).find();
            case GO ->
                    !text.contains(",")
                            && !QUOTED.matcher(text).find()
                            && !GROUPED.matcher(text).find();
        };
    }

    /// Translates a value to the syntax of [ValueReader]; null if it is not in this notation.
    @Nullable String translate(CqlType type, String text) {
        return switch (this) {
            case AUTO, CQL -> text;
            case POSTGRESQL -> new PostgresNotation().translate(type, text);
            case PYTHON -> PythonNotation.translate(text);
            case JAVA -> new PrintedNotations.Java().translate(type, text);
            case GO -> new PrintedNotations.Go().translate(type, text);
            case MYSQL ->
                    text.startsWith("[") || text.startsWith("{")
                            ? text
                            : new PrintedNotations.MySqlSet().translate(type, text);
        };
    }
}
