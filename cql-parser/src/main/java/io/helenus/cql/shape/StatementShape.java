package io.helenus.cql.shape;

import io.helenus.cql.CqlParser;
import io.helenus.cql.ast.Term;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement, divided into its literal values and the text around them.
///
/// @param key equal for statements that differ only in their slots
public record StatementShape(String text, String key, List<Slot> slots) {
    /// A constant, `NULL`, a whole collection or user type value, or a whole `IN` list.
    ///
    /// @param value without positions. For an `IN` list, a [Term.ListLiteral] of at least two constants
    /// @param start its offset in the text; for an `IN` list, the offset after the parenthesis
    public record Slot(Term value, boolean isInList, int start, int end) {}

    /// A statement of the same shape in which each slot begins with a [Term.Literal]. A constant stays as it is; empty strings
    /// replace the other values.
    ///
    /// @param offsets of those literals, ascending
    public record Template(String text, List<Integer> offsets) {}

    /// @param onLiteral runs for each literal, also within a collection, and may throw to end the scan
    /// @return null unless the text begins like a `SELECT`, `INSERT`, `UPDATE`, `DELETE` or batch, and is safely within the
    ///     parser's limits
    public static @Nullable StatementShape of(String text, Runnable onLiteral) {
        return text.length() < CqlParser.TOKENS_MAX ? ShapeScanner.scan(text, onLiteral) : null;
    }

    /// An upper bound of the parser's tokens. A run of letters is one, and a constant with its sign two.
    int tokensMax() {
        int tokens = 0;
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            boolean isInRun = i > 0 && isLetter(c) && isLetter(key.charAt(i - 1));
            tokens += isInRun || LiteralReader.isSpace(c) ? 0 : 1;
        }
        for (Slot slot : slots) {
            tokens += slot.value instanceof Term.Literal ? 1 : slot.end - slot.start;
        }
        return tokens;
    }

    private static boolean isLetter(char c) {
        return c < 0x80 && Character.isLetter(c);
    }

    public Template template() {
        StringBuilder out = new StringBuilder();
        List<Integer> offsets = new ArrayList<>(slots.size());
        int copied = 0;
        for (Slot slot : slots) {
            offsets.add(out.append(text, copied, slot.start).length());
            if (slot.value instanceof Term.Literal) {
                out.append(text, slot.start, slot.end);
            } else {
                out.append(slot.isInList ? "'',''" : "''");
            }
            copied = slot.end;
        }
        return new Template(out.append(text, copied, text.length()).toString(), offsets);
    }
}
