package io.helenus.cql.advice;

import io.helenus.cql.advice.Advice.Suggestion;
import io.helenus.cql.advice.Table.Column;
import io.helenus.cql.advice.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Translates the forms of SQL's INSERT.
final class SqlInsertRules {
    static final Rule ALL = Rule.firstOf(SqlInsertRules::conflict, SqlInsertRules::shape);

    private static final String OVERWRITES =
            "INSERT overwrites a row that has the same primary key.";
    private static final String KEEPS =
            "IF NOT EXISTS keeps an existing row, at the cost of a lightweight transaction.";

    private SqlInsertRules() {}

    private static @Nullable Finding conflict(Attempt attempt, Tokens t) {
        if (t.is(0, "REPLACE|UPSERT INTO") || t.is(0, "INSERT OR REPLACE INTO")) {
            return attempt.replace(0, t.find("INTO"), "INSERT", OVERWRITES);
        }
        if (t.is(0, "INSERT IGNORE INTO") || t.is(0, "INSERT OR IGNORE INTO")) {
            return attempt.rewrite(
                    1, t.find("INTO"), t.replace(1, t.find("INTO"), "") + " IF NOT EXISTS", KEEPS);
        }
        int on = t.is(0, "INSERT") ? t.find("ON CONFLICT|DUPLICATE") : -1;
        if (on < 0) {
            return null;
        }
        Table table = t.is(on + 2, "(") ? attempt.table() : null;
        if (table != null
                && !t.items(on + 2).stream()
                        .map(each -> t.name(each.from()))
                        .sorted()
                        .toList()
                        .equals(table.key().stream().map(Column::name).sorted().toList())) {
            return attempt.explain(
                    on,
                    t.next(on + 2),
                    "Rows conflict only by the primary key (%s). To keep other columns unique, make them the key of a second table, and insert into it first with IF NOT EXISTS."
                            .formatted(Table.list(table.key())));
        }
        return t.find("DO NOTHING") > on
                ? attempt.replace(on, t.size(), "IF NOT EXISTS", KEEPS)
                : attempt.replace(
                                on, t.size(), "", OVERWRITES + " It writes all the listed values.")
                        .asGuess();
    }

    private static @Nullable Finding shape(Attempt attempt, Tokens t) {
        if (!t.is(0, "INSERT INTO")) {
            return null;
        }
        int select = t.find("SELECT");
        if (select >= 0) {
            return copy(attempt, t, select);
        }
        int values = t.find("VALUES (");
        if (values == t.afterName(2)) {
            Table table = attempt.table();
            return table == null
                    ? NameRules.table(attempt, 2)
                    : nameColumns(attempt, table, values);
        }
        int comma = t.next(values + 1);
        if (values < 0 || !t.is(comma, ", (")) {
            return null;
        }
        int end = t.until(comma, "IF|USING|RETURNING");
        String clauses = t.is(end, "IF|USING") ? " " + t.text(end, t.size()) : "";
        List<String> inserts =
                t.split(values + 1, end).stream()
                        .map(row -> t.text(0, values + 1) + " " + t.text(row) + clauses)
                        .toList();
        Table table = attempt.table();
        String begin = table != null && table.hasCounters() ? "BEGIN COUNTER BATCH" : "BEGIN BATCH";
        return t.is(end, "IF") // a conditional batch is confined to one partition
                ? attempt.explain(
                        comma, end, "An INSERT writes one row.", inserts.toArray(String[]::new))
                : attempt.rewrite(
                        comma,
                        end,
                        begin + "\n    " + String.join(";\n    ", inserts) + ";\n  APPLY BATCH",
                        "An INSERT writes one row. A batch applies a few together; COPY FROM loads many.");
    }

    private static Finding copy(Attempt attempt, Tokens t, int select) {
        String note =
                "INSERT cannot read from a query. helenus bulk copy fills an empty table from another.";
        boolean isWhole = t.is(select, "SELECT * FROM") && t.afterName(select + 3) == t.size();
        Table from = isWhole ? attempt.table(select + 3) : null;
        Table to = attempt.table();
        if (from == null || to == null) {
            return attempt.explain(select, select + 1, note);
        }
        String command =
                "helenus bulk copy --from %s --to %s"
                        .formatted(
                                AnalyticRules.argument(from.cql()),
                                AnalyticRules.argument(to.cql()));
        return attempt.explain(
                select, select + 1, note, List.of(new Suggestion("", List.of(), List.of(command))));
    }

    /// The schema does not keep the order of CREATE TABLE, so each value gets the first free column that it fits.
    private static Finding nameColumns(Attempt attempt, Table table, int values) {
        Tokens t = attempt.tokens();
        List<Column> named = new ArrayList<>();
        for (Range value : t.items(values + 1)) {
            Column column =
                    table.columns().stream()
                            .filter(each ->
                                    !named.contains(each)
                                            && ValueRules.mayFit(t, value.from(), each))
                            .findFirst()
                            .orElse(null);
            if (column == null) {
                return attempt.explain(
                        values,
                        values + 1,
                        "INSERT needs the names of the columns before VALUES. This shows them:",
                        "DESCRIBE TABLE " + table.cql());
            }
            named.add(column);
        }
        return attempt.rewrite(
                        values,
                        values + 1,
                        t.insert(values, " (" + Table.list(named) + ")"),
                        "INSERT needs the names of the columns, in the order of your values.")
                .asGuess();
    }
}
