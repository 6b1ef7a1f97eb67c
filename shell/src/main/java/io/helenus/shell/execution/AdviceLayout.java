package io.helenus.shell.execution;

import io.helenus.cql.advice.Advice;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.shell.format.FormattedText;
import io.helenus.shell.format.Paint;
import java.util.ArrayList;
import java.util.List;

/// Lays out [Advice] for a terminal. Explanations are wrapped; statements are not, so that they can be copied.
record AdviceLayout(int width, boolean color) {
    private static final String INDENT = "  ";
    private static final String CUT = "...";
    private static final int WIDTH_MIN = 30;
    private static final int PROSE_WIDTH_MAX = 110;

    AdviceLayout {
        width = width <= 0 ? PROSE_WIDTH_MAX : Math.max(WIDTH_MIN, width);
    }

    /// The lines, with control characters escaped.
    List<String> lines(Advice advice) {
        List<String> lines = new ArrayList<>();
        Advice.Excerpt excerpt = advice.excerpt();
        if (excerpt != null) {
            lines.addAll(marked(excerpt));
        }
        String label = "Hint: ";
        for (Advice.Suggestion suggestion : advice.suggestions()) {
            lines.addAll(wrapped(label + shown(suggestion.text())));
            label = "";
            for (String statement : suggestion.statements()) {
                runnable(statement, lines);
            }
            for (String command : suggestion.commands()) {
                runnable(command, lines);
            }
        }
        return lines;
    }

    /// Indents only the first line, because a later one may be inside a string.
    private void runnable(String text, List<String> lines) {
        ControlCharacters.escapeLines(INDENT + text.replace("\r\n", "\n"))
                .lines()
                .forEach(line -> lines.add(paint(line, Paint.SCALAR)));
    }

    /// Shortens the line to the terminal's width, because the marker of a wrapped line would point at other text.
    private List<String> marked(Advice.Excerpt excerpt) {
        int available = width - INDENT.length() - 1;
        String marked = head(shown(excerpt.marked()), available / 2);
        String after = shown(excerpt.after());
        available -= widthOf(marked);
        String before =
                tail(shown(excerpt.before()), available - Math.min(widthOf(after), available / 3));
        return List.of(
                INDENT
                        + before
                        + paint(marked, Paint.ERROR)
                        + head(after, available - widthOf(before)),
                INDENT
                        + " ".repeat(widthOf(before))
                        + paint("^".repeat(Math.max(1, widthOf(marked))), Paint.ERROR));
    }

    private static String head(String text, int columns) {
        String result = text;
        for (int end = text.length(); end > 0 && widthOf(result) > columns; ) {
            end = text.offsetByCodePoints(end, -1);
            result = text.substring(0, end) + CUT;
        }
        return result;
    }

    private static String tail(String text, int columns) {
        String result = text;
        for (int start = 0; start < text.length() && widthOf(result) > columns; ) {
            start = text.offsetByCodePoints(start, 1);
            result = CUT + text.substring(start);
        }
        return result;
    }

    private List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : text.split(" ", -1)) {
            if (line.isEmpty()) {
                line = word;
            } else if (widthOf(line) + 1 + widthOf(word) < Math.min(width, PROSE_WIDTH_MAX)) {
                line += " " + word;
            } else {
                lines.add(line);
                line = word;
            }
        }
        lines.add(line);
        return lines;
    }

    private static String shown(String text) {
        return ControlCharacters.escape(text).replace('\t', ' ');
    }

    private static int widthOf(String text) {
        return FormattedText.plain(text).width();
    }

    private String paint(String text, Paint paint) {
        return color ? paint.apply(text) : text;
    }
}
