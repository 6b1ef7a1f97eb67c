package io.helenus.cql.advice;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What to show below an error message. The texts contain users' names and values, so the caller escapes them.
///
/// @param excerpt the position of the error, if it is known
/// @param suggestions alternatives, the best first
public record Advice(@Nullable Excerpt excerpt, List<Suggestion> suggestions) {
    /// Nothing to add to the error message.
    public static final Advice NONE = new Advice(null, List.of());

    public Advice {
        suggestions = List.copyOf(suggestions);
    }

    /// One line of the statement, split around the text at fault. A long line is shortened.
    ///
    /// @param line counted from 1
    /// @param offset of `marked` in the statement, in UTF-16 code units
    /// @param marked empty at the end of the statement
    public record Excerpt(int line, int offset, String before, String marked, String after) {}

    /// An explanation, and what to run.
    ///
    /// @param statements CQL to run in this order, each with its semicolon
    /// @param commands lines for a POSIX shell to run in this order
    public record Suggestion(String text, List<String> statements, List<String> commands) {
        public Suggestion {
            statements = List.copyOf(statements);
            commands = List.copyOf(commands);
        }

        static Suggestion of(String text, String... statements) {
            return new Suggestion(text, List.of(statements), List.of());
        }
    }
}
