package io.helenus.cql.advice;

import io.helenus.cql.advice.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// One condition of a WHERE clause.
///
/// @param at the token that names the column
/// @param operator the token after it, which is `)` for the argument of a function; `KEY` for CONTAINS KEY
record Restriction(int at, Column column, String operator) {
    static final String COMPARISONS = "=|<|>|<=|>=|!=|<>";

    /// The conditions on single columns, whether AND or OR joins them.
    static List<Restriction> of(Tokens t, Table table) {
        List<Restriction> all = new ArrayList<>();
        for (int i = t.until(0, "WHERE"), end = clauseEnd(t); i < end; i++) {
            Column column =
                    t.isName(i) && t.is(i - 1, "WHERE|AND|OR|(") ? table.column(t.name(i)) : null;
            if (column != null && !t.is(i - 2, "TOKEN") && !t.is(i + 1, ",|(")) {
                all.add(
                        new Restriction(
                                i, column, t.word(t.is(i + 1, "CONTAINS KEY") ? i + 2 : i + 1)));
            }
        }
        return all;
    }

    /// The token after the WHERE clause.
    static int clauseEnd(Tokens t) {
        int where = t.until(0, "WHERE");
        return Math.min(
                t.until(where, "GROUP BY"), t.until(where, "ORDER|LIMIT|ALLOW|IF|WITH|USING"));
    }

    /// The conditions that a table's primary key does not serve, if AND joins them.
    static List<Restriction> unserved(List<Restriction> all, Table table) {
        if (!fix(all, table.partitionKey())) {
            return all;
        }
        List<Restriction> rest = new ArrayList<>(all);
        for (Column column : table.key()) {
            rest.removeIf(each -> each.isOn(column) && (each.isEquality() || each.isRange()));
            if (!fix(all, List.of(column))) {
                break;
            }
        }
        return rest;
    }

    /// Whether each of the columns is restricted with = or IN.
    static boolean fix(List<Restriction> all, List<Column> columns) {
        return columns.stream()
                .allMatch(column ->
                        all.stream().anyMatch(each -> each.isOn(column) && each.isEquality()));
    }

    boolean isOn(Column other) {
        return column.name().equals(other.name());
    }

    boolean isEquality() {
        return operator.matches("=|IN");
    }

    boolean isRange() {
        return operator.matches("[<>]=?|BETWEEN");
    }

    /// The target of a storage-attached index that would serve the condition; empty if none would.
    String indexTarget() {
        String type = column.type();
        if (!column.name().matches("\\w+")) {
            return ""; // CREATE INDEX refuses such a column
        }
        if (type.matches("(list|set|map)<.*")) {
            String part = Map.of("CONTAINS", "values", "KEY", "keys", "[", "entries").get(operator);
            return part == null || !part.equals("values") && !type.startsWith("map")
                    ? ""
                    : part + "(" + column.cql() + ")";
        }
        boolean isOrdered = column.isNumber() || type.matches("date|time|timestamp|timeuuid|inet");
        boolean serves =
                operator.equals("=")
                        ? isOrdered || column.isText() || type.matches("uuid|boolean")
                        : isRange() && isOrdered;
        return serves ? column.cql() : "";
    }
}
