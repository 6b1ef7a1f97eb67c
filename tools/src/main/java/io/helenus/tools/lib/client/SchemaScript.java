package io.helenus.tools.lib.client;

import java.util.Arrays;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Searches and edits the output of DESCRIBE and a snapshot's `schema.cql`, without taking the content of a string, a
/// quoted name or a comment for syntax. Stateless.
public final class SchemaScript {
    /// Begins the comment in which servers print a compact table. Not all of them escape the table's texts, so the
    /// comment's content is scanned as CQL.
    private static final String COMPACT_HEAD =
            "/\\*\\s*Warning: Table [^'*]*?reproduce this schema\\)";

    private static final Pattern COMPACT_TABLE =
            Pattern.compile("(?s)" + COMPACT_HEAD + "(.*?)\\n\\*/");
    private static final Pattern ESCAPED_COMMENT_END = Pattern.compile("\\*\\\\(?=\\\\*/)");
    private static final Pattern TEXT =
            Pattern.compile(
                    "(?s)"
                            + COMPACT_HEAD
                            + "|(?<quoted>'[^']*+'|\"[^\"]*+\"|\\$\\$.*?\\$\\$)"
                            + "|(?<comment>(?:--|//)[^\\r\\n]*+|/\\*.*?\\*/)");

    private SchemaScript() {}

    /// A copy with the same offsets, in which quotes enclose only underscores and comments are blank.
    public static String withoutText(String script) {
        char[] syntax = script.toCharArray();
        for (Matcher text = TEXT.matcher(script); text.find(); ) {
            if (text.start("quoted") >= 0) {
                Arrays.fill(syntax, text.start() + 1, text.end() - 1, '_');
            } else if (text.start("comment") >= 0) {
                Arrays.fill(syntax, text.start(), text.end(), ' ');
            }
        }
        return new String(syntax);
    }

    /// Replaces each match of a pattern in [#withoutText].
    public static String replace(
            Pattern pattern, String script, Function<MatchResult, String> replacement) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (Matcher match = pattern.matcher(withoutText(script));
                match.find();
                copied = match.end()) {
            result.append(script, copied, match.start()).append(replacement.apply(match));
        }
        return result.append(script, copied, script.length()).toString();
    }

    /// The original text of a group that has matched in [#withoutText].
    public static String group(String script, MatchResult match, int group) {
        return script.substring(match.start(group), match.end(group));
    }

    /// Turns the comments that define compact tables into statements.
    public static String withCompactTables(String script) {
        return replace(
                COMPACT_TABLE,
                script,
                table -> ESCAPED_COMMENT_END.matcher(group(script, table, 1)).replaceAll("*"));
    }
}
