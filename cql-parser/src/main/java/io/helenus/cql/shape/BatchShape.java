package io.helenus.cql.shape;

import static io.helenus.cql.shape.LiteralReader.spacesEnd;

import io.helenus.cql.CqlParser;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A batch, divided into its statements. It is valid syntax if the outline and each statement are.
///
/// @param outline the same batch without its statements
public record BatchShape(StatementShape outline, List<StatementShape> statements) {
    /// A longer batch within the parser's limits consists of long literals, and gains nothing from its shape.
    private static final int CHARS_MAX = 4 * CqlParser.TOKENS_MAX;

    /// @param onLiteral as for [StatementShape#of]
    /// @return null unless the text is a batch without bind markers, and each of its parts has a shape
    public static @Nullable BatchShape of(String text, Runnable onLiteral) {
        if (text.length() >= CHARS_MAX || !hasWord(text, spacesEnd(text, 0), "BEGIN")) {
            return null;
        }
        StatementShape header = ShapeScanner.scanInBatch(text, 0, onLiteral);
        if (header == null) {
            return null;
        }
        List<StatementShape> statements = new ArrayList<>();
        int at = header.text().length();
        while (!hasWord(text, at, "APPLY")) {
            StatementShape statement = ShapeScanner.scanInBatch(text, at, onLiteral);
            if (statement == null
                    || statement.text().isEmpty()
                    || statement.text().length() >= CqlParser.TOKENS_MAX) {
                return null;
            }
            statements.add(statement);
            at += statement.text().length();
            at = spacesEnd(text, text.startsWith(";", at) ? at + 1 : at);
        }
        StatementShape outline = StatementShape.of(header.text() + text.substring(at), onLiteral);
        if (outline == null) {
            return null;
        }
        BatchShape batch = new BatchShape(outline, statements);
        return text.length() < CqlParser.TOKENS_MAX || batch.tokensMax() < CqlParser.TOKENS_MAX
                ? batch
                : null;
    }

    /// With a semicolon after each statement.
    private int tokensMax() {
        return outline.tokensMax() + statements.stream().mapToInt(it -> it.tokensMax() + 1).sum();
    }

    private static boolean hasWord(String text, int at, String word) {
        return text.regionMatches(true, at, word, 0, word.length());
    }
}
