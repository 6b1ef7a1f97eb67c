package io.helenus.cql.advice;

import io.helenus.cql.CqlHighlighter;
import io.helenus.cql.CqlHighlighter.Kind;
import io.helenus.cql.CqlHighlighter.Span;
import io.helenus.cql.CqlWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The tokens of a text that need not parse, without comments and final semicolons. Reading beyond either end gives an
/// empty token, so rules can look ahead and back without checks. Immutable.
final class Tokens {
    /// The tokens from `from` up to but excluding `to`.
    record Range(int from, int to) {
        int size() {
            return to - from;
        }
    }

    private final String source;
    private final List<Span> spans;
    private final List<String> words;

    private Tokens(String source, List<Span> spans) {
        this.source = source;
        this.spans = spans;
        words =
                spans.stream()
                        .map(span ->
                                source.substring(span.start(), span.end()).toUpperCase(Locale.ROOT))
                        .toList();
    }

    static Tokens of(String text) {
        List<Span> spans = new ArrayList<>(CqlHighlighter.highlight(text));
        spans.removeIf(span -> span.kind() == Kind.COMMENT);
        while (!spans.isEmpty() && text.charAt(spans.getLast().start()) == ';') {
            spans.removeLast();
        }
        return new Tokens(text.substring(0, spans.isEmpty() ? 0 : spans.getLast().end()), spans);
    }

    /// A part, such as one statement of a batch. Its offsets and edits still refer to the whole text.
    Tokens part(int from, int to) {
        return new Tokens(source, spans.subList(from, to));
    }

    int size() {
        return spans.size();
    }

    private boolean has(int i) {
        return i >= 0 && i < size();
    }

    int start(int i) {
        return has(i) ? spans.get(i).start() : end(i);
    }

    int end(int i) {
        return i < 0 || spans.isEmpty() ? 0 : spans.get(Math.min(i, size() - 1)).end();
    }

    /// The token at or after an offset.
    int at(int offset) {
        return (int) spans.stream().filter(span -> span.end() <= offset).count();
    }

    Kind kind(int i) {
        return has(i) ? spans.get(i).kind() : Kind.ERROR;
    }

    /// In upper case, with its quotes, so that a string never equals a keyword.
    String word(int i) {
        return has(i) ? words.get(i) : "";
    }

    String text() {
        return text(0, size());
    }

    String text(int i) {
        return text(i, i + 1);
    }

    String text(Range range) {
        return text(range.from(), range.to());
    }

    String text(int from, int to) {
        return has(from) && from < to ? source.substring(start(from), end(to - 1)) : "";
    }

    boolean isWord(int i) {
        return kind(i) == Kind.NAME || kind(i) == Kind.KEYWORD || kind(i) == Kind.TYPE;
    }

    boolean isName(int i) {
        return kind(i) == Kind.QUOTED_NAME || isWord(i) && !CqlWords.isReserved(word(i));
    }

    /// The content of a string or quoted name; any other token in lower case.
    String name(int i) {
        String text = text(i);
        if (kind(i) != Kind.QUOTED_NAME && kind(i) != Kind.STRING) {
            return text.toLowerCase(Locale.ROOT);
        }
        String quote = text.substring(0, 1);
        return quote.equals("$")
                ? text.substring(2, text.length() - 2)
                : text.substring(1, text.length() - 1).replace(quote + quote, quote);
    }

    /// The token after a name that may have a keyspace.
    int afterName(int i) {
        return is(i + 1, ".") ? i + 3 : i + 1;
    }

    /// Whether a phrase begins at a token. Spaces separate its tokens and bars their alternatives: `CREATE|DROP TABLE`.
    boolean is(int i, String phrase) {
        if (!phrase.contains(word(i))) {
            return false; // the usual case, and cheaper than the loop
        }
        int at = i;
        boolean matches = false;
        for (int from = 0, to = 0; to <= phrase.length(); to++) {
            char c = to < phrase.length() ? phrase.charAt(to) : ' ';
            if (c == '|' || c == ' ') {
                matches |= word(at).length() == to - from && phrase.startsWith(word(at), from);
                from = to + 1;
            }
            if (c == ' ') {
                if (!matches) {
                    return false;
                }
                matches = false;
                at++;
            }
        }
        return true;
    }

    /// The first occurrence of a phrase, also within brackets; -1 if there is none.
    int anywhere(String phrase) {
        return IntStream.range(0, size()).filter(i -> is(i, phrase)).findFirst().orElse(-1);
    }

    /// The first occurrence of a phrase outside brackets; -1 if there is none.
    int find(String phrase) {
        int at = until(0, phrase);
        return at < size() ? at : -1;
    }

    /// The next occurrence of a phrase at the same depth of brackets, or else the end of that depth.
    int until(int from, String phrase) {
        int i = from;
        while (i < size() && !is(i, phrase) && !is(i, ")|]|}")) {
            i = next(i);
        }
        return i;
    }

    /// The token after this one or, if this one opens a bracket, after the closing bracket.
    int next(int from) {
        int i = from;
        int depth = 0;
        int angles = 0;
        do {
            depth += is(i, "(|[|{") ? 1 : is(i, ")|]|}") ? -1 : 0;
            if (is(i - 1, "MAP|LIST|SET|TUPLE|VECTOR|FROZEN <") && isWord(i + 1)) {
                angles++;
            } else if (angles > 0 && is(i, ">")) {
                angles--;
            }
            i++;
        } while (i < size() && depth + angles > 0);
        return i;
    }

    /// The comma-separated items within the bracket that a token opens.
    List<Range> items(int open) {
        return split(open + 1, next(open) - 1);
    }

    List<Range> split(int from, int to) {
        List<Range> items = new ArrayList<>();
        for (int i = from; i < to; ) {
            int end = Math.min(to, until(i, ","));
            items.add(new Range(i, end));
            i = end + 1;
        }
        return items;
    }

    /// The whole text with a replacement for some tokens.
    String replace(int from, int to, String replacement) {
        String before = source.substring(0, start(from));
        if (replacement.isEmpty()) {
            boolean joinsWords = isWord(from - 1) && isWord(to) && end(to - 1) == start(to);
            before = source.substring(0, end(from - 1)) + (joinsWords ? " " : "");
        }
        return before + replacement + source.substring(end(to - 1));
    }

    /// The whole text with an addition directly after the token before `at`.
    String insert(int at, String addition) {
        return source.substring(0, end(at - 1)) + addition + source.substring(end(at - 1));
    }

    /// The whole text with an edit of each token; the function returns null to keep a token.
    String map(Function<Integer, @Nullable String> edit) {
        StringBuilder out = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < size(); i++) {
            String replacement = edit.apply(i);
            if (replacement != null) {
                out.append(source, copied, start(i)).append(replacement);
                copied = end(i);
            }
        }
        return out.append(source, copied, source.length()).toString();
    }
}
