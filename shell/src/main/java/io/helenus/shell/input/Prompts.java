package io.helenus.shell.input;

import org.jspecify.annotations.Nullable;

/// The shell's prompts.
///
/// @param own `$CQLSH_PROMPT`, on a line of its own before the usual prompt; empty for none
public record Prompts(String own) {
    private static final String SHELL = "cqlsh";

    /// As `alice@cqlsh:ks> `.
    String first(@Nullable String user, @Nullable String keyspace) {
        return (user == null ? "" : user + "@")
                + (own.isEmpty() ? "" : own + "\n")
                + SHELL
                + (keyspace == null ? "" : ":" + keyspace)
                + "> ";
    }

    /// Of a statement's further lines.
    public static String continuation(@Nullable String keyspace) {
        return keyspace == null ? "   ... " : " ".repeat(keyspace.length()) + "    ... ";
    }
}
