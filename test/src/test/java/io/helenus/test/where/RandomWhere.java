package io.helenus.test.where;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A random WHERE clause: its text, the values of its markers, and what it means, said in the plainest way.
/// Most make sense, many do not: a server may refuse those, but not answer them wrongly.
final class RandomWhere {
    private static final List<String> INEQUALITIES = List.of("<", "<=", ">", ">=");

    private final Random random;
    private final RandomTable table;

    private final List<Relation> relations = new ArrayList<>();
    private final List<Bound> values = new ArrayList<>();
    private boolean unusual;
    private boolean beyondPeer;
    private boolean inequalities;
    private boolean emptyIn;
    private boolean tupleCompared;
    private boolean columnsCompared;
    private boolean clusteringIn;
    private int tokens;

    /// @param values of the markers in its text
    private record Relation(String text, List<Bound> values, Predicate<PlainRows.Values> accepts) {}

    /// Values of the key's columns that relations name.
    private final Map<Column, Set<Object>> named = new HashMap<>();

    private final Set<Column> restricted = new HashSet<>();
    private final Set<Column> given = new HashSet<>();
    private final Set<Column> constants = new HashSet<>();

    /// @param write whether the clause is for a statement that writes: less for a filter then
    /// @param rows whether whole clusterings are meant
    RandomWhere(Random random, RandomTable table, boolean write, boolean rows) {
        this.random = random;
        this.table = table;
        partitions(write);
        clustering(write, rows);
        if (percent(write ? 2 : 25)) {
            for (int i = 1 + random.nextInt(2); i > 0; i--) {
                any(any(table.others));
            }
        }
        if (percent(3)) {
            any(any(table.columns()));
        }
        if (percent(30)) {
            Collections.shuffle(relations, random);
        }
    }

    // ---- what it is

    boolean isEmpty() {
        return relations.isEmpty();
    }

    String text() {
        return relations.stream().map(Relation::text).collect(Collectors.joining(" AND "));
    }

    List<Bound> values() {
        List<Bound> all = new ArrayList<>();
        relations.forEach(relation -> all.addAll(relation.values));
        return all;
    }

    /// Whether it has null or nothing for a value, so that there is no plain meaning.
    boolean isUnusual() {
        return unusual;
    }

    /// Whether it has something that Cassandra is known to answer wrongly. It
    ///
    /// - does not see that a column of descending order is a collection,
    /// - lets NOT CONTAINS match a null collection if that has a tombstone,
    /// - takes null for less than all values of a clustering column, and stops at null within IN,
    /// - takes an empty text in `(columns) IN` for one that is not set,
    /// - goes around the ring from the greater to the lesser token beside the partition's key,
    /// - takes a tuple in one column for several columns beside a relation of several,
    /// - mixes up the ranges after an IN if they have two bounds of different columns.
    boolean isBeyondPeer() {
        return beyondPeer
                || tokens > 1 && restricts(Column.Role.PARTITION)
                || tupleCompared && columnsCompared
                || clusteringIn && columnsCompared;
    }

    /// Whether it may be known to mean no row before any is looked at.
    boolean mayMeanNothing() {
        return inequalities || emptyIn;
    }

    boolean accepts(PlainRows.Values row) {
        return relations.stream().allMatch(relation -> relation.accepts.test(row));
    }

    boolean restricts(Column.Role role) {
        return restricted.stream().anyMatch(column -> column.role() == role);
    }

    /// Whether partitions are given by their keys.
    boolean hasPartitionKeys() {
        return given.containsAll(table.partition);
    }

    /// Whether each of the columns is restricted to a single value.
    boolean areConstant(List<Column> columns) {
        return constants.containsAll(columns);
    }

    private void noteConstants(boolean isEquality, List<Column> columns) {
        if (isEquality) {
            constants.addAll(columns);
        }
    }

    /// The keys that a write can mean: all combinations of the values that are named.
    List<Map<Column, Object>> keys(List<Column> columns) {
        List<Map<Column, Object>> keys = List.of(Map.of());
        for (Column column : columns) {
            List<Map<Column, Object>> longer = new ArrayList<>();
            for (Map<Column, Object> key : keys) {
                for (Object value : named.getOrDefault(column, Set.of())) {
                    Map<Column, Object> more = new HashMap<>(key);
                    more.put(column, value);
                    longer.add(more);
                }
            }
            keys = longer;
        }
        return keys.stream().filter(key -> accepts(key::get)).toList();
    }

    // ---- which columns

    private boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    private <T> T any(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private void partitions(boolean write) {
        int choice = random.nextInt(write ? 72 : 100);
        if (choice < 70) {
            for (Column column : table.partition) {
                if (percent(write ? 95 : 88)) {
                    equal(column);
                } else if (percent(70)) {
                    in(column, false);
                } else if (percent(50)) {
                    any(column);
                }
            }
        } else if (choice < 75) {
            any(any(table.partition));
        }
        if (choice >= 70 && choice < 85 || percent(write ? 1 : 4)) {
            if (percent(15)) {
                between(this::token);
                return;
            }
            for (int i = percent(40) ? 2 : 1; i > 0; i--) {
                token(percent(15) ? "=" : any(INEQUALITIES));
            }
        }
    }

    private void clustering(boolean write, boolean rows) {
        List<Column> columns = table.clustering;
        if (columns.isEmpty() || !rows && percent(25)) {
            return;
        }
        int prefix = rows ? columns.size() : random.nextInt(columns.size() + 1);
        int at = 0;
        while (at < prefix) {
            int count = percent(25) ? 1 + random.nextInt(prefix - at) : 1;
            List<Column> next = columns.subList(at, at + count);
            if (count > 1 || percent(6)) {
                if (percent(50)) {
                    tuple(next, "=");
                } else {
                    tupleIn(next, false);
                }
            } else if (percent(80)) {
                equal(next.getFirst());
            } else {
                in(next.getFirst(), false);
            }
            at += count;
        }
        if (!rows && at < columns.size() && percent(60)) {
            interval(columns.subList(at, columns.size()));
        }
        while (!rows && at < columns.size() && percent(25)) {
            exclusion(columns.subList(at, at + 1 + random.nextInt(columns.size() - at)));
        }
        if (percent(write ? 10 : 20)) {
            for (int i = 1 + random.nextInt(2); i > 0; i--) {
                int first = random.nextInt(columns.size());
                int count = 1 + random.nextInt(columns.size() - first);
                if (count == 1 && percent(80)) {
                    any(columns.get(first));
                } else {
                    List<Column> several = columns.subList(first, first + count);
                    if (percent(20)) {
                        tupleIn(several, percent(20));
                    } else {
                        tuple(several, percent(30) ? "=" : any(INEQUALITIES));
                    }
                }
            }
        }
    }

    private void exclusion(List<Column> columns) {
        boolean isTuple = columns.size() > 1 || columns.getFirst().isKey() && percent(10);
        if (percent(50)) {
            compare(columns, isTuple, "!=");
        } else if (isTuple) {
            tupleIn(columns, true);
        } else {
            in(columns.getFirst(), true);
        }
    }

    /// Joins a lower and an upper bound into one relation.
    private void between(Consumer<String> comparison) {
        comparison.accept(">=");
        Relation lower = relations.removeLast();
        comparison.accept("<=");
        Relation upper = relations.removeLast();
        values.addAll(lower.values);
        values.addAll(upper.values);
        add(
                lower.text.replaceFirst(">=", "BETWEEN") + upper.text.replaceFirst(".*?<=", " AND"),
                List.of(),
                lower.accepts.and(upper.accepts));
    }

    private void interval(List<Column> columns) {
        if (percent(20)) {
            List<Column> some = columns.subList(0, 1 + random.nextInt(columns.size()));
            between(operator -> compare(some, some.size() > 1, operator));
            return;
        }
        for (int i = percent(40) ? 2 : 1; i > 0; i--) {
            List<Column> some =
                    percent(60)
                            ? columns.subList(0, 1)
                            : columns.subList(0, 1 + random.nextInt(columns.size()));
            String operator = INEQUALITIES.get(2 * (i - 1) + random.nextInt(2));
            compare(some, some.size() > 1 || percent(20), operator);
        }
    }

    private static boolean isCollection(Column column) {
        return column.type() instanceof PlainType.Elements
                || column.type() instanceof PlainType.Map;
    }

    private static boolean hasDescendingCollection(List<Column> columns) {
        return columns.stream().anyMatch(column -> column.descending() && isCollection(column));
    }

    private void any(Column column) {
        if (percent(isCollection(column) ? 60 : 3)) {
            contains(column);
            return;
        }
        int choice = random.nextInt(26);
        if (choice < 8) {
            equal(column);
        } else if (choice < 16) {
            compare(column, any(INEQUALITIES));
        } else if (choice < 19) {
            in(column, false);
        } else if (choice < 21) {
            between(operator -> compare(column, operator));
        } else {
            exclusion(List.of(column));
        }
    }

    // ---- relations

    /// Begins a relation, whose text is made next.
    private void add(String text, Collection<Column> columns, Predicate<PlainRows.Values> accepts) {
        relations.add(new Relation(text, noted(), accepts));
        restricted.addAll(columns);
    }

    private List<Bound> noted() {
        List<Bound> noted = List.copyOf(values);
        values.clear();
        return noted;
    }

    private Object value(Column column) {
        Object value = column.random(random);
        named.computeIfAbsent(column, _ -> new TreeSet<>(column.type()::compare)).add(value);
        return value;
    }

    /// The value in the text, or a marker.
    private String term(PlainType type, Object value) {
        if (random.nextInt(150) == 0) {
            unusual = true;
            if (percent(30)) {
                return "null";
            }
            values.add(percent(50) ? Bound.NULL : Bound.UNSET);
            return "?";
        }
        // Cassandra fails at an empty map that is written in place of a key.
        boolean emptyMap = type instanceof PlainType.Map && ((List<?>) value).isEmpty();
        if (!emptyMap && percent(75)) {
            return type.literal(value);
        }
        values.add(Bound.of(type.bytes(value)));
        return "?";
    }

    private static boolean holds(String operator, int order) {
        return switch (operator) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> throw new IllegalArgumentException(operator);
        };
    }

    private void equal(Column column) {
        compare(column, "=");
        given.add(column);
    }

    private void compare(List<Column> columns, boolean isTuple, String operator) {
        if (isTuple) {
            tuple(columns, operator);
        } else {
            compare(columns.getFirst(), operator);
        }
    }

    private void compare(Column column, String operator) {
        Object value = value(column);
        boolean before = unusual;
        String term = term(column.type(), value);
        beyondPeer |= unusual && !before && column.role() == Column.Role.CLUSTERING;
        inequalities |= !operator.equals("=");
        noteConstants(operator.equals("="), List.of(column));
        tupleCompared |= !operator.equals("=") && column.type() instanceof PlainType.Tuple;
        add(
                "%s %s %s".formatted(column.name(), operator, term),
                List.of(column),
                row -> {
                    Object actual = row.get(column);
                    return actual != null && holds(operator, column.type().compare(actual, value));
                });
    }

    private void in(Column column, boolean negated) {
        List<Object> wanted = new ArrayList<>();
        for (int i = random.nextInt(20) == 0 ? 0 : 1 + random.nextInt(3); i > 0; i--) {
            wanted.add(value(column));
        }
        String text;
        if (percent(20)) {
            values.add(Bound.of(new PlainType.Elements(column.type(), false, true).bytes(wanted)));
            text = "?";
        } else {
            boolean before = unusual;
            text =
                    wanted.stream()
                            .map(value -> term(column.type(), value))
                            .collect(Collectors.joining(", ", "(", ")"));
            beyondPeer |= unusual && !before;
        }
        if (!negated) {
            given.add(column);
        }
        inequalities |= negated;
        clusteringIn |= !negated && column.role() == Column.Role.CLUSTERING;
        noteConstants(!negated && wanted.size() == 1 && !text.equals("?"), List.of(column));
        emptyIn |= wanted.isEmpty();
        add(
                column.name() + (negated ? " NOT IN " : " IN ") + text,
                List.of(column),
                row -> {
                    Object actual = row.get(column);
                    return actual != null
                            && negated
                                    != wanted.stream()
                                            .anyMatch(each ->
                                                    column.type().compare(actual, each) == 0);
                });
    }

    private static PlainType.Tuple tupleType(List<Column> columns) {
        return new PlainType.Tuple(columns.stream().map(Column::type).toList());
    }

    private static String names(List<Column> columns) {
        return columns.stream().map(Column::name).collect(Collectors.joining(", ", "(", ")"));
    }

    private String tupleTerm(List<Column> columns, List<Object> tuple) {
        if (percent(15)) {
            values.add(Bound.of(tupleType(columns).bytes(tuple)));
            return "?";
        }
        List<String> terms = new ArrayList<>();
        for (int i = 0; i < tuple.size(); i++) {
            terms.add(term(columns.get(i).type(), tuple.get(i)));
        }
        return "(" + String.join(", ", terms) + ")";
    }

    private static List<Object> tupleOf(List<Column> columns, PlainRows.Values row) {
        return columns.stream()
                .map(column -> Objects.requireNonNull(row.get(column), "a key has all values"))
                .toList();
    }

    private void tuple(List<Column> columns, String operator) {
        beyondPeer |= hasDescendingCollection(columns);
        List<Object> tuple = columns.stream().map(this::value).toList();
        inequalities |= !operator.equals("=");
        noteConstants(operator.equals("="), columns);
        columnsCompared |= !operator.equals("=");
        add(
                "%s %s %s".formatted(names(columns), operator, tupleTerm(columns, tuple)),
                columns,
                row -> holds(operator, tupleType(columns).compare(tupleOf(columns, row), tuple)));
    }

    private void tupleIn(List<Column> columns, boolean negated) {
        beyondPeer |= hasDescendingCollection(columns);
        List<List<Object>> tuples = new ArrayList<>();
        clusteringIn |= !negated;
        inequalities |= negated;
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            List<Object> tuple = columns.stream().map(this::value).toList();
            tuples.add(tuple);
            beyondPeer |= tuple.contains("");
        }
        String text;
        if (percent(20)) {
            values.add(
                    Bound.of(
                            new PlainType.Elements(tupleType(columns), false, true).bytes(tuples)));
            text = "?";
        } else {
            noteConstants(!negated && tuples.size() == 1, columns);
            boolean markers = percent(15);
            List<String> terms = new ArrayList<>();
            for (List<Object> tuple : tuples) {
                if (markers) {
                    values.add(Bound.of(tupleType(columns).bytes(tuple)));
                    terms.add("?");
                } else {
                    List<String> parts = new ArrayList<>();
                    for (int i = 0; i < tuple.size(); i++) {
                        parts.add(term(columns.get(i).type(), tuple.get(i)));
                    }
                    terms.add("(" + String.join(", ", parts) + ")");
                }
            }
            text = "(" + String.join(", ", terms) + ")";
        }
        add(
                names(columns) + (negated ? " NOT IN " : " IN ") + text,
                columns,
                row ->
                        negated
                                != tuples.stream()
                                        .anyMatch(tuple ->
                                                tupleType(columns)
                                                                .compare(
                                                                        tupleOf(columns, row),
                                                                        tuple)
                                                        == 0));
    }

    private void token(String operator) {
        tokens++;
        long token;
        String text;
        if (percent(80)) {
            Map<Column, Object> key = new HashMap<>();
            List<String> terms = new ArrayList<>();
            for (Column column : table.partition) {
                Object value = column.random(random);
                key.put(column, value);
                terms.add(term(column.type(), value));
            }
            token = PlainRows.token(table.partition, key);
            text = "token(" + String.join(", ", terms) + ")";
        } else {
            token = random.nextLong();
            if (percent(50)) {
                text = String.valueOf(token);
            } else {
                values.add(Bound.of(ByteBuffer.allocate(Long.BYTES).putLong(token).array()));
                text = "?";
            }
        }
        String names = names(table.partition);
        long wanted = token;
        add(
                "token%s %s %s".formatted(names, operator, text),
                List.of(),
                row -> {
                    Map<Column, Object> key = new HashMap<>();
                    table.partition.forEach(column -> key.put(column, row.get(column)));
                    return holds(
                            operator, Long.compare(PlainRows.token(table.partition, key), wanted));
                });
    }

    private void contains(Column column) {
        beyondPeer |= column.descending();
        boolean negated = percent(35);
        beyondPeer |= negated && !column.isKey();
        String contains = column.name() + (negated ? " NOT CONTAINS " : " CONTAINS ");
        if (column.type() instanceof PlainType.Map map) {
            Object key = map.key().random(random);
            Object value = map.value().random(random);
            int choice = random.nextInt(3);
            String text =
                    switch (choice) {
                        case 0 ->
                                (negated ? "%s[%s] != %s" : "%s[%s] = %s")
                                        .formatted(
                                                column.name(),
                                                term(map.key(), key),
                                                term(map.value(), value));
                        case 1 -> contains + "KEY " + term(map.key(), key);
                        default -> contains + term(map.value(), value);
                    };
            add(
                    text,
                    List.of(column),
                    row -> {
                        List<?> pairs = (List<?>) row.get(column);
                        if (pairs == null) {
                            return false;
                        }
                        List<?> found =
                                pairs.stream()
                                        .map(pair -> (List<?>) pair)
                                        .filter(pair -> choice == 2 || pair.getFirst().equals(key))
                                        .map(List::getLast)
                                        .toList();
                        boolean matches = choice == 1 ? !found.isEmpty() : found.contains(value);
                        return matches != negated && (choice != 0 || !found.isEmpty());
                    });
            return;
        }
        PlainType type =
                column.type() instanceof PlainType.Elements elements
                        ? elements.element()
                        : column.type();
        Object value = type.random(random);
        add(
                contains + term(type, value),
                List.of(column),
                row -> {
                    Object actual = row.get(column);
                    return actual instanceof List<?> all && all.contains(value) != negated;
                });
    }
}
