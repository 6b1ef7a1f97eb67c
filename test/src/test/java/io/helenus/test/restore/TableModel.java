package io.helenus.test.restore;

import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The expected columns and rows of a table whose primary key is `(k int, c int)`.
final class TableModel {
    record PrimaryKey(int k, int c) {
        String where() {
            return "k = %d AND c = %d".formatted(k, c);
        }
    }

    /// A table's content in a form that is compared by value.
    record Snapshot(List<String> columns, List<String> rows) {
        static Snapshot of(ResultSet result) {
            List<String> columns = new ArrayList<>();
            for (ColumnDefinition column : result.getColumnDefinitions()) {
                columns.add(column.getName().asInternal());
            }
            List<Map<String, Object>> rows = new ArrayList<>();
            for (Row row : result) {
                Map<String, Object> values = new TreeMap<>();
                columns.stream()
                        .filter(column -> !row.isNull(column))
                        .forEach(column -> values.put(column, row.getObject(column)));
                rows.add(values);
            }
            return of(columns, rows);
        }

        private static Snapshot of(
                Collection<String> columns, Collection<? extends Map<String, Object>> rows) {
            return new Snapshot(
                    columns.stream().sorted().toList(),
                    rows.stream().map(Object::toString).sorted().toList());
        }
    }

    private final SortedSet<String> columns = new TreeSet<>(Set.of("k", "c"));
    private final SortedMap<PrimaryKey, SortedMap<String, Object>> rows =
            new TreeMap<>(Comparator.comparingInt(PrimaryKey::k).thenComparingInt(PrimaryKey::c));

    TableModel(String... regularColumns) {
        columns.addAll(List.of(regularColumns));
    }

    /// The values of a row, which is created if it does not exist.
    Map<String, Object> row(PrimaryKey key) {
        return rows.computeIfAbsent(key, _ -> new TreeMap<>(Map.of("k", key.k, "c", key.c)));
    }

    boolean has(PrimaryKey key) {
        return rows.containsKey(key);
    }

    void delete(Predicate<PrimaryKey> keys) {
        rows.keySet().removeIf(keys);
    }

    boolean hasColumn(String column) {
        return columns.contains(column);
    }

    void addColumn(String column) {
        columns.add(column);
    }

    void dropColumn(String column) {
        columns.remove(column);
        rows.values().forEach(row -> row.remove(column));
    }

    Snapshot snapshot() {
        return Snapshot.of(columns, rows.values());
    }
}
