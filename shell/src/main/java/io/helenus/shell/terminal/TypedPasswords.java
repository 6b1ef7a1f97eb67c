package io.helenus.shell.terminal;

import io.helenus.cql.PasswordRedaction;
import java.util.regex.Pattern;

/// Recognizes typed text that must stay out of the history file and the editor's file.
public final class TypedPasswords {
    /// SQL's INSERT without column names, which does not show what its strings are.
    private static final Pattern POSITIONAL_INSERT =
            Pattern.compile(
                    "(?i)\\b(?:insert|replace|into)\\s++[^\\s(']++\\s++values?\\s*+\\([^;'\"$‘“]*+['\"$‘“]");

    private TypedPasswords() {}

    public static boolean mayBeIn(String text) {
        return PasswordRedaction.mayHavePassword(text) || POSITIONAL_INSERT.matcher(text).find();
    }
}
