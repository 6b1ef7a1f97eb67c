package io.helenus.cql.advice;

import io.helenus.cql.advice.Advice.Suggestion;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The input of a rule: the rejected statement, or a correction of it that no server has seen.
///
/// @param message the server's error; null for a correction, which the rules judge by the schema alone
/// @param errorAt the token of the syntax error, or -1
/// @param keyspace the current one, or empty
record Attempt(
        Tokens tokens, @Nullable String message, int errorAt, String keyspace, Catalog catalog) {
    /// Whether the server's error contains one of these lower-case phrases.
    boolean says(String... phrases) {
        return message != null
                && Stream.of(phrases).anyMatch(message.toLowerCase(Locale.ROOT)::contains);
    }

    /// As [#says], but true for a correction. It keeps a rule from explaining an error that the server did not report.
    boolean maySay(String... phrases) {
        return message == null || says(phrases);
    }

    /// Whether the error can be about the name or value at a token.
    boolean mayConcern(int i) {
        return errorAt >= 0
                || maySay(
                        tokens.name(i).toLowerCase(Locale.ROOT),
                        tokens.text(i).toLowerCase(Locale.ROOT));
    }

    /// The token that names the existing table of the statement, or -1.
    int tableAt() {
        int before =
                switch (tokens.word(0)) {
                    case "SELECT", "DELETE" -> tokens.find("FROM");
                    case "INSERT" -> 1;
                    case "UPDATE" -> 0;
                    case "TRUNCATE" -> tokens.is(1, "TABLE") ? 1 : 0;
                    case "CREATE" -> tokens.find(tokens.is(1, "TABLE") ? "LIKE" : "ON|FROM");
                    case "ALTER", "DROP" -> tokens.is(1, "TABLE") ? 1 : tokens.find("VIEW");
                    case "DESCRIBE", "DESC" ->
                            says("not found") && tokens.afterName(1) == tokens.size()
                                    ? 0
                                    : tokens.find("TABLE|VIEW");
                    default -> -1;
                };
        return before < 0
                ? -1
                : skipCondition(before + (tokens.is(before + 1, "CHANGES OF") ? 3 : 1));
    }

    /// Skips `IF EXISTS` or `IF NOT EXISTS`.
    int skipCondition(int i) {
        return i + (tokens.is(i, "IF EXISTS") ? 2 : tokens.is(i, "IF NOT EXISTS") ? 3 : 0);
    }

    /// The keyspace of the name that begins at a token, or empty.
    String keyspaceAt(int i) {
        return tokens.is(i + 1, ".") ? tokens.name(i) : keyspace;
    }

    @Nullable Table table() {
        return table(tableAt());
    }

    @Nullable Table table(int at) {
        return tokens.isName(at)
                ? catalog.table(keyspaceAt(at), tokens.name(tokens.afterName(at) - 1))
                : null;
    }

    /// Marks some tokens and replaces them.
    Finding replace(int from, int to, String replacement, String note) {
        return rewrite(from, to, tokens.replace(from, to, replacement), note);
    }

    /// Marks some tokens and replaces the whole statement.
    Finding rewrite(int from, int to, String statement, String note) {
        return new Finding(
                tokens.start(from),
                tokens.end(to - 1),
                note,
                statement,
                Finding.Kind.PLAIN,
                List.of());
    }

    Finding didYouMean(int from, int to, String replacement) {
        return replace(from, to, replacement, "Did you mean " + replacement + "?").asGuess();
    }

    /// Marks some tokens and ends the advice.
    Finding explain(int from, int to, String text, String... statements) {
        return explain(from, to, "", List.of(Suggestion.of(text, statements)));
    }

    Finding explain(int from, int to, String note, List<Suggestion> suggestions) {
        return new Finding(
                tokens.start(from),
                tokens.end(to - 1),
                note,
                null,
                Finding.Kind.PLAIN,
                suggestions);
    }
}
