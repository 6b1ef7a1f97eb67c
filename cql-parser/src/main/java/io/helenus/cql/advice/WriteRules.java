package io.helenus.cql.advice;

import io.helenus.cql.CqlWords;
import io.helenus.cql.advice.Table.Column;
import io.helenus.cql.advice.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Advises on writes that do not name their rows by the primary key, and on counters.
final class WriteRules {
    static final Rule ALL =
            Rule.firstOf(WriteRules::insert, WriteRules::assignment, WriteRules::where);

    private static final String COUNTERS =
            "A counter cannot be set. This adds to it instead, starting from 0 in a new row.";

    private WriteRules() {}

    static String generator(Column column) {
        return column.type().equals("uuid") ? "uuid()" : "now()";
    }

    private static @Nullable Finding insert(Attempt attempt, Tokens t) {
        int open = t.afterName(2);
        Table table = t.is(0, "INSERT") && t.is(open, "(") ? attempt.table() : null;
        if (table == null || !attempt.maySay("missing", "counter", "unmatched")) {
            return null;
        }
        int row = t.next(open) + 1;
        List<String> names = t.items(open).stream().map(each -> t.name(each.from())).toList();
        List<Range> values = t.items(row);
        if (names.size() != values.size()) {
            return attempt.explain(
                    row,
                    t.next(row),
                    "Each column needs one value (columns: %s, values: %s)."
                            .formatted(names.size(), values.size()));
        }
        for (Column column : writesRow(table, names) ? table.key() : table.partitionKey()) {
            if (!names.contains(column.name())) {
                String note =
                        "An INSERT needs the whole primary key (" + Table.list(table.key()) + ").";
                return column.type().endsWith("uuid")
                        ? attempt.rewrite(
                                open,
                                row - 1,
                                t.replace(
                                        open,
                                        row + 1,
                                        "("
                                                + column.cql()
                                                + ", "
                                                + t.text(open + 1, row + 1)
                                                + generator(column)
                                                + ", "),
                                note + " This generates " + column.cql() + ".")
                        : attempt.explain(
                                open,
                                row - 1,
                                "%s Add a value of the type %s for %s. This shows some existing keys:"
                                        .formatted(note, column.type(), column.cql()),
                                "SELECT %s FROM %s LIMIT 10"
                                        .formatted(Table.list(table.key()), table.cql()));
            }
        }
        if (!table.hasCounters()) {
            return null;
        }
        List<String> additions = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Column column = table.column(names.get(i));
            String name = CqlWords.identifier(names.get(i));
            if (column != null && column.isKey()) {
                keys.add(name + " = " + t.text(values.get(i)));
            } else {
                additions.add(name + " = " + name + " + " + t.text(values.get(i)));
            }
        }
        String update =
                "UPDATE %s SET %s WHERE %s"
                        .formatted(
                                t.text(2, open),
                                String.join(", ", additions),
                                String.join(" AND ", keys));
        return attempt.rewrite(0, 1, t.replace(0, t.size(), update), COUNTERS);
    }

    /// A write of only static columns needs no clustering columns.
    private static boolean writesRow(Table table, List<String> names) {
        List<String> kinds =
                table.columns().stream()
                        .filter(each -> names.contains(each.name()) && !each.isPartitionKey())
                        .map(Column::kind)
                        .distinct()
                        .toList();
        return !kinds.equals(List.of("static"));
    }

    private static List<Range> assignments(Tokens t) {
        return t.split(t.until(0, "SET") + 1, t.find("WHERE"));
    }

    private static @Nullable Finding assignment(Attempt attempt, Tokens t) {
        Table table =
                t.is(0, "UPDATE") && attempt.maySay("set part", "counter") ? attempt.table() : null;
        if (table == null) {
            return null;
        }
        for (Range each : assignments(t)) {
            int at = each.from();
            Column column = table.column(t.name(at));
            if (column != null && column.isKey()) {
                return attempt.explain(
                        at,
                        at + 1,
                        "A row's primary key cannot change. Read the row, insert it with the new key, and delete the old one:",
                        select(t, table, "*"));
            }
            boolean isRelative = t.is(at + 1, "+=|-=") || t.text(at + 2).equals(t.text(at));
            if (column != null
                    && column.isNumber()
                    && !table.hasCounters()
                    && isRelative
                    && t.find("IF") < 0) {
                if (t.find("IN") >= 0) { // IF applies to a single row
                    return attempt.explain(
                            at,
                            each.to(),
                            "A plain write does not read the old value. Update each of these rows separately, with IF:",
                            select(t, table, "*"));
                }
                return attempt.catalog().isHelenus()
                        ? attempt.rewrite(
                                at,
                                each.to(),
                                t.insert(t.size(), " IF EXISTS"),
                                "A plain write does not read the old value. IF makes it a lightweight transaction, which does.")
                        : attempt.explain(
                                at,
                                each.to(),
                                "Only a counter can be added to. Read the value, and write the new one with IF:",
                                select(t, table, column.cql()));
            }
            if (column != null && table.hasCounters() && each.size() == 3 && t.is(at + 1, "=")) {
                return t.is(at + 2, "0|NULL")
                        ? attempt.explain(
                                at,
                                each.to(),
                                "A counter cannot be reset. Read it, and subtract its value:",
                                select(t, table, column.cql()))
                        : attempt.replace(
                                at + 2, at + 3, column.cql() + " + " + t.text(at + 2), COUNTERS);
            }
        }
        return null;
    }

    private static @Nullable Finding where(Attempt attempt, Tokens t) {
        Table table = t.is(0, "UPDATE|DELETE") ? attempt.table() : null;
        if (table == null
                || !attempt.maySay("key", "slice", "select", "filtering", "index", "restrict")) {
            return null;
        }
        List<Restriction> all = Restriction.of(t, table);
        List<Restriction> unserved = Restriction.unserved(all, table);
        boolean needsRow =
                t.is(0, "UPDATE")
                        && writesRow(
                                table,
                                assignments(t).stream().map(each -> t.name(each.from())).toList());
        int or = t.anywhere("OR");
        if (or < 0 && unserved.isEmpty() && (!needsRow || Restriction.fix(all, table.key()))) {
            return null;
        }
        return findKeys(
                attempt,
                table,
                or >= 0 ? or : unserved.isEmpty() ? t.find("WHERE") : unserved.getFirst().at());
    }

    /// Suggests a read, never a write with fewer conditions than the user's.
    static Finding findKeys(Attempt attempt, Table table, int at) {
        Tokens t = attempt.tokens();
        String key = Table.list(table.key());
        return attempt.explain(
                at,
                at + 1,
                "%s finds rows only by their primary key (%s). Look up the keys, then run it for each:"
                        .formatted(t.word(0), key),
                select(t, table, key));
    }

    private static String select(Tokens t, Table table, String selection) {
        boolean filters =
                t.anywhere("OR") >= 0
                        || !Restriction.unserved(Restriction.of(t, table), table).isEmpty();
        return "SELECT %s FROM %s %s%s"
                .formatted(
                        selection,
                        table.cql(),
                        t.text(t.find("WHERE"), Restriction.clauseEnd(t)),
                        filters ? " ALLOW FILTERING" : "");
    }
}
