package io.helenus.cql.advice;

import io.helenus.cql.CqlHighlighter;
import io.helenus.cql.CqlHighlighter.Span;
import io.helenus.cql.advice.Advice.Excerpt;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Cuts the line of an error out of a statement.
final class Excerpts {
    private static final Pattern POSITION = Pattern.compile("line (\\d{1,9}):(\\d{1,9}) ");

    /// The most characters in each of an excerpt's three parts.
    private static final int PART_MAX = 160;

    private Excerpts() {}

    /// The offset that a message gives as `line 2:7`; -1 if it gives none within the statement.
    static int offset(String statement, String message) {
        Matcher position = POSITION.matcher(message);
        if (!position.lookingAt()) {
            return -1;
        }
        int start = 0;
        for (int line = Integer.parseInt(position.group(1)); line > 1; line--) {
            start = statement.indexOf('\n', start) + 1;
            if (start == 0) {
                return -1;
            }
        }
        int column = Integer.parseInt(position.group(2));
        return column > lineEnd(statement, start) - start ? -1 : start + column;
    }

    /// Marks the token at the position that the message gives.
    static @Nullable Excerpt of(String statement, String message) {
        int start = offset(statement, message);
        if (start < 0) {
            return null;
        }
        int limit = Math.min(statement.length(), start + PART_MAX);
        List<Span> rest = CqlHighlighter.highlight(statement.substring(start, limit));
        return of(statement, start, rest.isEmpty() ? start : start + rest.getFirst().end());
    }

    static Excerpt of(String statement, int start, int end) {
        int lineStart = statement.lastIndexOf('\n', start - 1) + 1;
        int lineEnd = lineEnd(statement, start);
        int from = boundary(statement, Math.max(lineStart, start - PART_MAX));
        int markEnd = boundary(statement, Math.min(Math.min(end, lineEnd), start + PART_MAX));
        int to = boundary(statement, Math.min(lineEnd, markEnd + PART_MAX));
        return new Excerpt(
                1 + (int) statement.chars().limit(start).filter(c -> c == '\n').count(),
                start,
                (from > lineStart ? "..." : "") + statement.substring(Math.min(from, start), start),
                statement.substring(start, markEnd),
                statement.substring(markEnd, to).stripTrailing() + (to < lineEnd ? "..." : ""));
    }

    private static int lineEnd(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    /// Moves an offset out of the middle of a surrogate pair.
    private static int boundary(String text, int at) {
        return at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at + 1 : at;
    }
}
