package io.helenus.cql.advice;

import io.helenus.cql.CqlHighlighter.Kind;
import io.helenus.cql.CqlWords;
import io.helenus.cql.advice.Tokens.Range;
import io.helenus.cql.ast.NativeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Translates SQL's types, column attributes and constraints in CREATE TABLE, CREATE TYPE and ALTER TABLE ADD.
final class SqlTableRules {
    static final Rule ALL = Rule.firstOf(SqlTableRules::definitions, SqlTableRules::table);

    private static final String GENERATED =
            "There are no sequences: use a uuid, and insert uuid() as its value.";
    private static final String FOREIGN =
            "There are no foreign keys: the application keeps references valid.";
    private static final String UNIQUE = "Only the primary key is unique.";
    private static final String ATTRIBUTES = "PRIMARY|NOT|UNIQUE|CHECK|REFERENCES|DEFAULT|STATIC";
    private static final List<String> NATIVE =
            Stream.of(NativeType.values()).map(NativeType::cqlName).toList();

    /// CQL types, with the SQL types that they replace.
    private static final Map<String, String> TYPES =
            Map.of(
                    "text",
                            "CHAR|CHARACTER|NCHAR|NVARCHAR|VARCHAR|VARCHAR2|STRING|CLOB|TINYTEXT|MEDIUMTEXT|LONGTEXT|JSON|JSONB|XML|ENUM",
                    "int", "INTEGER|INT4|MEDIUMINT",
                    "bigint", "LONG|INT8",
                    "decimal", "NUMERIC|NUMBER|MONEY",
                    "double", "REAL|FLOAT8",
                    "boolean", "BOOL|BIT",
                    "timestamp", "DATETIME|DATETIME2|TIMESTAMPTZ",
                    "blob", "BYTEA|BINARY|VARBINARY|LONGBLOB|BYTES",
                    "duration", "INTERVAL",
                    "uuid", "UNIQUEIDENTIFIER|GUID");

    private SqlTableRules() {}

    private static List<Range> elements(Attempt attempt, Tokens t) {
        int at = t.afterName(attempt.skipCondition(2));
        if (t.is(0, "ALTER TABLE|TYPE") && t.is(at, "ADD")) {
            at =
                    attempt.skipCondition(
                            t.is(at + 1, "COLUMN") && at + 3 < t.size() ? at + 2 : at + 1);
            return t.is(at, "(") ? t.items(at) : t.split(at, t.size());
        }
        return t.is(0, "CREATE TABLE|TYPE") && t.is(at, "(") && t.is(t.until(at + 1, ")"), ")")
                ? t.items(at)
                : List.of();
    }

    private static @Nullable Finding definitions(Attempt attempt, Tokens t) {
        if (attempt.errorAt() < 0 && !attempt.maySay("unknown type", "non-frozen")) {
            return null;
        }
        for (Range element : elements(attempt, t)) {
            Finding finding = constraint(attempt, t, element);
            if (finding == null && element.size() > 1 && !t.is(element.from() + 1, "KEY")) {
                finding = type(attempt, t, element);
                finding = finding == null ? attribute(attempt, t, element) : finding;
            }
            if (finding != null) {
                return finding;
            }
        }
        return null;
    }

    private static @Nullable Finding constraint(Attempt attempt, Tokens t, Range element) {
        int at = element.from();
        if (t.is(at, "CONSTRAINT")
                && t.is(at + 2, "PRIMARY|FOREIGN|UNIQUE|CHECK")
                && t.until(at, "(") < element.to()) {
            return attempt.replace(at, at + 3, t.text(at + 2), "Constraints have no names.");
        }
        String note;
        if (t.is(at, "FOREIGN KEY")) {
            note = FOREIGN;
        } else if (t.is(at, "UNIQUE (|KEY|INDEX")) {
            note = UNIQUE;
        } else if (t.is(at, "CHECK (")) {
            for (Range column : elements(attempt, t)) {
                if (column.to() < at && t.name(column.from()).equals(t.name(at + 2))) {
                    String moved =
                            Tokens.of(t.replace(at - 1, element.to(), ""))
                                    .insert(column.to(), " " + t.text(element));
                    return attempt.rewrite(
                            at, element.to(), moved, "A CHECK belongs to one column.");
                }
            }
            note =
                    "The table's CHECK is left out: write it after the type of the one column that it tests.";
        } else if (t.is(at, "KEY|INDEX")
                && (t.is(at + 1, "(") || t.is(at + 2, "(") && t.isName(at + 3))) {
            note = "Add indexes afterwards, with CREATE INDEX.";
        } else {
            return null;
        }
        return t.is(at - 1, ",")
                ? attempt.rewrite(at, element.to(), t.replace(at - 1, element.to(), ""), note)
                : attempt.explain(at, element.to(), note);
    }

    private static @Nullable Finding type(Attempt attempt, Tokens t, Range element) {
        int at = element.from() + 1;
        if (t.is(at, "SERIAL|BIGSERIAL|SMALLSERIAL")) {
            return attempt.replace(at, at + 1, "uuid", GENERATED);
        }
        if (t.is(at + 1, "[ ]")) {
            return attempt.replace(at, at + 3, "list<" + t.text(at) + ">", "An array is a list.");
        }
        int end = t.is(at + 1, "<") ? t.next(at + 1) : at + 1;
        for (int i = at; i < end; i++) {
            Finding finding =
                    t.isName(i) && !t.is(i + 1, "<|.") && !t.is(i - 1, ".")
                            ? typeName(attempt, t, i)
                            : null;
            if (finding != null) {
                return finding;
            }
            if (t.is(i, "FROZEN|TUPLE|VECTOR <")) {
                i = t.is(i + 3, ">") ? i : t.next(i + 1) - 1;
            } else if (i > at
                    && t.isWord(i)
                    && !NATIVE.contains(t.name(i))
                    && !t.is(i - 2, "FROZEN|TUPLE")) {
                int to = t.is(i + 1, "<") ? t.next(i + 1) : t.afterName(i);
                return attempt.replace(
                        i,
                        to,
                        "frozen<" + t.text(i, to) + ">",
                        "A collection or user-defined type inside a collection must be frozen.");
            }
        }
        return null;
    }

    private static @Nullable Finding typeName(Attempt attempt, Tokens t, int at) {
        int end = t.is(at + 1, "VARYING|PRECISION") ? at + 2 : at + 1;
        end = t.is(end, "(") ? t.next(end) : end;
        end += t.is(end, "WITH|WITHOUT TIME ZONE") ? 3 : 0;
        List<String> known = new ArrayList<>(NATIVE);
        known.addAll(attempt.catalog().names("type", attempt.keyspaceAt(attempt.skipCondition(2))));
        if (end == at + 1 && known.contains(t.name(at))) {
            return null;
        }
        String type =
                TYPES.entrySet().stream()
                        .filter(each -> t.is(at, each.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(t.name(at));
        if (t.is(at, "FLOAT|BIT (")
                && t.word(at + 2).matches("\\d{1,9}")
                && Integer.parseInt(t.word(at + 2)) > (t.is(at, "BIT") ? 1 : Float.PRECISION)) {
            type = t.is(at, "BIT") ? "blob" : "double"; // the usual type has too few bits
        }
        if (NATIVE.contains(type)) {
            return attempt.replace(
                    at,
                    end,
                    type,
                    t.is(at + 1, "(") && t.kind(at + 2) == Kind.NUMBER
                            ? "Types have no length or precision."
                            : "Use %s for %s.".formatted(type, t.text(at, end)));
        }
        String meant = Spelling.nearest(type, known);
        if (meant != null && !meant.equals(type)) {
            return attempt.didYouMean(at, at + 1, CqlWords.identifier(meant));
        }
        return attempt.explain(
                at,
                end,
                "The types are %s, list<T>, set<T>, map<K, V>, tuples, vectors and your own:"
                        .formatted(String.join(", ", NATIVE)),
                "DESCRIBE TYPES");
    }

    private static @Nullable Finding attribute(Attempt attempt, Tokens t, Range element) {
        int type = element.from() + 1;
        int wrong = attempt.errorAt();
        int earlier = t.until(type, t.is(wrong, "CHECK") ? "PRIMARY" : "CHECK");
        if (earlier < wrong
                && wrong < element.to()
                && (t.is(wrong, "CHECK") || t.is(wrong, "NOT NULL"))) {
            String moved =
                    t.replace(
                            earlier,
                            element.to(),
                            t.text(wrong, element.to()) + " " + t.text(earlier, wrong));
            return attempt.rewrite(
                    wrong, element.to(), moved, "The order is NOT NULL, CHECK, PRIMARY KEY.");
        }
        for (int i = type + 1;
                i < element.to() && !t.is(i, "MASKED") && (!t.is(i, "CHECK") || t.is(i + 1, "("));
                i = t.next(i)) {
            int end =
                    Math.min(
                            element.to(),
                            t.until(t.is(i + 1, "BY DEFAULT") ? i + 3 : i + 1, ATTRIBUTES));
            if (t.is(i, "AUTO_INCREMENT|AUTOINCREMENT|IDENTITY")
                    || t.is(i, "GENERATED") && t.until(i, "IDENTITY") < end) {
                return attempt.rewrite(
                        i,
                        end,
                        t.replace(type, end, ("uuid " + t.text(type + 1, i)).strip()),
                        GENERATED);
            }
            String note =
                    switch (t.word(i)) {
                        case "DEFAULT" ->
                                "Columns have no defaults: one that was not written is null.";
                        case "REFERENCES" -> FOREIGN;
                        case "UNIQUE" -> UNIQUE;
                        case "UNSIGNED" -> "Numbers are always signed.";
                        case "COLLATE", "CHARACTER" ->
                                "Text is always UTF-8, and sorts by its bytes.";
                        case "COMMENT" -> "Add comments afterwards, with COMMENT ON COLUMN.";
                        case "NULL" -> t.is(i - 1, "NOT") ? "" : "Columns can be null by default.";
                        default -> "";
                    };
            if (!note.isEmpty()) {
                return attempt.replace(i, t.is(i, "UNSIGNED|NULL|UNIQUE") ? i + 1 : end, "", note);
            }
        }
        return null;
    }

    private static @Nullable Finding table(Attempt attempt, Tokens t) {
        List<Range> elements = elements(attempt, t);
        if (!t.is(0, "CREATE TABLE") || elements.isEmpty()) {
            return null;
        }
        Range first = elements.getFirst();
        int after = t.next(first.from() - 1);
        if (t.is(after, "ENGINE|DEFAULT|CHARSET|AUTO_INCREMENT|WITHOUT")) {
            return attempt.replace(after, t.size(), "", "SQL's storage options do not apply.");
        }
        List<Range> keys =
                elements.stream().filter(each -> t.is(each.to() - 2, "PRIMARY KEY")).toList();
        if (keys.size() > 1) {
            String key =
                    keys.stream()
                            .map(each -> t.text(each.from()))
                            .collect(Collectors.joining(", ", ", PRIMARY KEY (", ")"));
            String columns =
                    elements.stream()
                            .map(each ->
                                    t.text(each.from(), each.to() - (keys.contains(each) ? 2 : 0)))
                            .collect(Collectors.joining(", "));
            return attempt.rewrite(
                    keys.get(1).to() - 2,
                    keys.get(1).to(),
                    t.replace(first.from(), after - 1, columns + key),
                    "A table has one primary key. Its first column is the partition key.");
        }
        if (attempt.errorAt() < 0
                && t.anywhere("PRIMARY KEY") < 0
                && attempt.maySay("primary key")) {
            return attempt.rewrite(
                    first.from(),
                    first.to(),
                    t.insert(first.to(), " PRIMARY KEY"),
                    "Every table needs a primary key, which identifies a row and which queries search by. This takes the first column.");
        }
        return null;
    }
}
