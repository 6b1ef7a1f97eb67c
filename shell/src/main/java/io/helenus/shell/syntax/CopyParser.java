package io.helenus.shell.syntax;

import io.helenus.shell.syntax.Command.Copy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads `COPY [keyspace.]table [(column, ...)] FROM | TO 'file' | STDIN | STDOUT
/// [WITH option = value [AND option = value]...]`.
final class CopyParser {
    private static final Pattern WORD =
            Pattern.compile(
                    "--[^\n]*|/\\*.*?\\*/|'(?:[^']|'')*'|\"(?:[^\"]|\"\")*\"|[-+]?\\d[-+\\w.]*|\\w+|\\S",
                    Pattern.DOTALL);
    private static final Pattern NAME = Pattern.compile("\"(?:[^\"]|\"\")*\"|[a-zA-Z_]\\w*");

    private final List<String> words = new ArrayList<>();
    private int at;

    private CopyParser(String text) {
        Matcher matcher = WORD.matcher(text);
        while (matcher.find()) {
            String word = matcher.group();
            if (!word.startsWith("--") && !word.startsWith("/*")) {
                words.add(word);
            }
        }
        if (!words.isEmpty() && words.getLast().equals(";")) {
            words.removeLast();
        }
    }

    static Copy parse(String text) throws CommandException {
        return new CopyParser(text).copy();
    }

    private Copy copy() throws CommandException {
        at = 1; // after COPY
        String keyspace = null;
        String table = name("the name of a table");
        if (accept(".")) {
            keyspace = table;
            table = name("the name of a table");
        }
        List<String> columns = new ArrayList<>();
        if (accept("(")) {
            do {
                columns.add(column());
            } while (accept(","));
            expect(")");
        }
        boolean isImport = accept("FROM");
        if (!isImport) {
            expect("TO");
        }
        String file = file(isImport ? "STDIN" : "STDOUT");
        return new Copy(isImport, keyspace, table, columns, file, options());
    }

    /// A column, or `ttl(column)` or `writetime(column)`.
    private String column() throws CommandException {
        String name = name("the name of a column");
        if ((name.equals("ttl") || name.equals("writetime")) && accept("(")) {
            name += "(" + (accept("*") ? "*" : name("the name of a column")) + ")";
            expect(")");
        }
        return name;
    }

    private @Nullable String file(String standard) throws CommandException {
        if (accept(standard)) {
            return null;
        }
        String word = peek();
        if (!word.startsWith("'")) {
            throw wrong("a file in single quotes or " + standard);
        }
        at++;
        return unquoted(word);
    }

    private Map<String, String> options() throws CommandException {
        Map<String, String> options = new LinkedHashMap<>();
        if (at == words.size()) {
            return options;
        }
        expect("WITH");
        do {
            String name = name("the name of an option").toLowerCase(Locale.ROOT);
            expect("=");
            String value = peek();
            if (value.isEmpty()) {
                throw wrong("a value");
            }
            at++;
            options.put(name, unquoted(value));
        } while (accept("AND"));
        if (at < words.size()) {
            throw wrong("AND or the end");
        }
        return options;
    }

    private String peek() {
        return at < words.size() ? words.get(at) : "";
    }

    private boolean accept(String word) {
        boolean isIt = peek().equalsIgnoreCase(word);
        at += isIt ? 1 : 0;
        return isIt;
    }

    private void expect(String word) throws CommandException {
        if (!accept(word)) {
            throw wrong(word);
        }
    }

    private String name(String what) throws CommandException {
        String word = peek();
        if (!NAME.matcher(word).matches()) {
            throw wrong(what);
        }
        at++;
        return word.startsWith("\"") ? unquoted(word) : word.toLowerCase(Locale.ROOT);
    }

    private static String unquoted(String word) {
        char quote = word.charAt(0);
        if (word.length() < 2 || quote != '\'' && quote != '"') {
            return word;
        }
        String one = String.valueOf(quote);
        return word.substring(1, word.length() - 1).replace(one + one, one);
    }

    private CommandException wrong(String expected) {
        String found = peek();
        return new CommandException(
                "Improper COPY command: %s is expected %s."
                        .formatted(
                                expected,
                                found.isEmpty() ? "at its end" : "where '" + found + "' stands"));
    }
}
