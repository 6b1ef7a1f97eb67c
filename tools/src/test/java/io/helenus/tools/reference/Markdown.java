package io.helenus.tools.reference;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds the generated part of a page.
public final class Markdown {
    /// The longest run of whole words that fits a line, or one longer word.
    private static final Pattern LINE = Pattern.compile("\\S.{0,127}(?= |$)|\\S+");

    /// A page of the manual (group 1), or else quoted code, an option or a name with an underscore.
    private static final Pattern LITERAL =
            Pattern.compile(
                    "manual/([\\w/-]+\\.md)|`[^`]+`|(?<![\\w-])--?[a-zA-Z][\\w-]*|\\$?\\w+_\\w+");

    private final StringBuilder text = new StringBuilder();

    /// Converts a plain help text.
    public static String prose(String plain) {
        return LITERAL.matcher(plain.replace("<", "&lt;").replace("*", "\\*"))
                .replaceAll(match -> Matcher.quoteReplacement(literal(match)));
    }

    private static String literal(MatchResult match) {
        return match.group(1) == null
                ? code(match.group().replace("`", ""))
                : "[%1$s](../%1$s)".formatted(match.group(1));
    }

    public static String code(String name) {
        return "`" + name + "`";
    }

    static String codes(List<String> names) {
        return names.stream().map(Markdown::code).collect(Collectors.joining(", "));
    }

    public void heading(int level, String title) {
        block("#".repeat(level) + " " + title);
    }

    public void paragraph(String words) {
        block(wrapped(words, "\n"));
    }

    public void list(List<String> items) {
        block(
                items.stream()
                        .map(item -> "- " + wrapped(item, "\n  "))
                        .collect(Collectors.joining("\n")));
    }

    void table(String... columns) {
        text.append('\n');
        row(columns);
        text.append("|---".repeat(columns.length)).append("|\n");
    }

    void row(String... cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    /// Appends lines as they are, after a blank one.
    public void block(String lines) {
        if (!lines.isEmpty()) {
            text.append('\n').append(lines).append('\n');
        }
    }

    private static String wrapped(String words, String lineBreak) {
        return LINE.matcher(words.strip().replaceAll("\\s+", " "))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(lineBreak));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
