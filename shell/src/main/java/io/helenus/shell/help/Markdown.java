package io.helenus.shell.help;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Extracts sections from the manual's pages, and renders them for a terminal. Supports the Markdown that the manual
/// uses: headings, paragraphs, flat lists, tables and fenced code, separated by blank lines.
final class Markdown {
    /// The groups are the label and the target.
    static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]+)]\\(([^)\\s]+)\\)");

    private static final int WIDTH = 80;
    private static final int LAST_COLUMN_WIDTH_MIN = 30;
    private static final String INDENT = "    ";

    private static final Pattern BLOCK =
            Pattern.compile("(?s)```.*?\n```|<!--.*?-->|\\S.*?(?=\n\n|\n?\\z)");
    private static final Pattern CODE_OR_EMPHASIS =
            Pattern.compile("`([^`]+)`|\\*+(?=\\S)|(?<=\\S)\\*+");
    private static final Pattern LIST_MARKER = Pattern.compile("(?:-|\\d+\\.) ");

    private Markdown() {}

    /// The heading with this anchor, and the text up to the next heading of the same or a higher level.
    static String section(String page, String anchor) {
        List<String> section = new ArrayList<>();
        for (String block : blocks(page)) {
            if (section.isEmpty()) {
                if (level(block) > 0 && anchor(block).equals(anchor)) {
                    section.add(block);
                }
            } else if (level(block) > 0 && level(block) <= level(section.getFirst())) {
                break;
            } else {
                section.add(block);
            }
        }
        if (section.isEmpty()) {
            throw new IllegalArgumentException("The page has no heading for #" + anchor);
        }
        return String.join("\n\n", section);
    }

    static String plainText(String markdown) {
        return blocks(markdown).stream()
                .filter(block -> !block.startsWith("<!--"))
                .map(block -> render(block).stripTrailing())
                .collect(Collectors.joining("\n\n"));
    }

    static List<String> blocks(String markdown) {
        return BLOCK.matcher(markdown.replace("\r", "")).results().map(MatchResult::group).toList();
    }

    /// 0 unless the block is a heading.
    private static int level(String block) {
        return block.startsWith("#") ? block.indexOf(' ') : 0;
    }

    private static String title(String heading) {
        return inline(heading.substring(level(heading)));
    }

    private static String anchor(String heading) {
        return title(heading).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static String render(String block) {
        if (level(block) > 0) {
            return title(block) + "\n" + "-".repeat(title(block).length());
        }
        if (block.startsWith("```")) {
            return block.substring(block.indexOf('\n') + 1, block.lastIndexOf("```"))
                    .replaceAll("(?m)^(?=.)", INDENT);
        }
        if (block.startsWith("|")) {
            return table(block);
        }
        return LIST_MARKER.matcher(block).lookingAt() ? list(block) : wrap("", inline(block));
    }

    private static String list(String block) {
        StringBuilder out = new StringBuilder();
        for (String item : block.split("\n(?=" + LIST_MARKER + ")", -1)) {
            int start = item.indexOf(' ') + 1;
            out.append(wrap(item.substring(0, start), inline(item.substring(start))));
        }
        return out.toString();
    }

    /// Aligns the columns and wraps the last one, if that leaves it wide enough.
    private static String table(String block) {
        List<List<String>> rows =
                block.lines()
                        .filter(line -> !line.matches("[-|: ]+"))
                        .map(Markdown::cells)
                        .toList();
        int[] widths = new int[rows.getFirst().size() - 1];
        for (List<String> row : rows) {
            Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length() + 2));
        }
        if (Arrays.stream(widths).sum() > WIDTH - LAST_COLUMN_WIDTH_MIN) {
            return records(rows.getFirst(), rows.subList(1, rows.size()));
        }
        StringBuilder out = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder prefix = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                prefix.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length());
            }
            out.append(wrap(prefix.toString(), row.getLast()));
        }
        return out.toString();
    }

    /// A table with one cell on each line.
    private static String records(List<String> header, List<List<String>> rows) {
        StringBuilder out = new StringBuilder();
        for (List<String> row : rows) {
            out.append(wrap("", row.getFirst()));
            for (int i = 1; i < row.size(); i++) {
                if (!row.get(i).isEmpty()) {
                    out.append(wrap(INDENT, header.get(i) + ": " + row.get(i)));
                }
            }
        }
        return out.toString();
    }

    private static List<String> cells(String row) {
        return Arrays.stream(row.substring(1, row.lastIndexOf('|')).split("(?<!\\\\)\\|", -1))
                .map(cell -> inline(cell.replace("\\|", "|")))
                .toList();
    }

    private static String inline(String text) {
        return CODE_OR_EMPHASIS
                .matcher(LINK.matcher(text).replaceAll("$1"))
                .replaceAll("$1")
                .strip();
    }

    /// Continuation lines are indented by the width of the prefix.
    private static String wrap(String prefix, String text) {
        StringBuilder out = new StringBuilder(prefix);
        int lineStart = 0;
        for (String word : text.split("\\s+", -1)) {
            int column = out.length() - lineStart;
            if (column > prefix.length() && column + word.length() >= WIDTH) {
                lineStart = out.append('\n').length();
                out.repeat(' ', prefix.length());
            } else if (column > prefix.length()) {
                out.append(' ');
            }
            out.append(word);
        }
        return out.toString().stripTrailing() + "\n";
    }
}
