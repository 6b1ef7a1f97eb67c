package io.helenus.cql.advice;

import io.helenus.cql.CqlWords;
import io.helenus.cql.advice.Table.Column;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The schema for one call of [Advisor], read on demand from the system tables that Helenus and Cassandra share.
final class Catalog {
    private static final int QUERIES_MAX = 48;
    private static final List<String> SCHEMAS = List.of("system_schema", "system_virtual_schema");

    private final SchemaQuery query;
    private final Map<String, List<List<String>>> results = new HashMap<>();

    Catalog(SchemaQuery query) {
        this.query = query;
    }

    /// Whether a query was skipped, so that an object may wrongly seem to be missing.
    boolean isIncomplete() {
        return results.size() > QUERIES_MAX;
    }

    /// Helenus reports Cassandra's version to drivers, so it is recognized by a table that Cassandra lacks.
    boolean isHelenus() {
        return table("system_views", "hot_partitions") != null;
    }

    /// Assumes the server's default if the setting cannot be read.
    boolean allowsViews() {
        List<String> setting =
                firsts(
                        "value FROM system_views.settings WHERE name = 'materialized_views_enabled'");
        return setting.isEmpty() ? isHelenus() : setting.contains("true");
    }

    static boolean isSystem(String keyspace) {
        return keyspace.equals("system") || keyspace.startsWith("system_");
    }

    List<String> keyspaces() {
        return SCHEMAS.stream()
                .flatMap(schema -> firsts("keyspace_name FROM " + schema + ".keyspaces").stream())
                .sorted()
                .toList();
    }

    /// The names of tables and views, by keyspace.
    Map<String, List<String>> tables() {
        Map<String, List<String>> tables = new TreeMap<>();
        for (String source :
                List.of(
                        "table_name FROM system_schema.tables",
                        "view_name FROM system_schema.views",
                        "table_name FROM system_virtual_schema.tables")) {
            for (List<String> row : rows("keyspace_name, " + source)) {
                tables.computeIfAbsent(row.get(0), _ -> new ArrayList<>()).add(row.get(1));
            }
        }
        return tables;
    }

    /// @param kind `type`, `function`, `aggregate`, `view` or `index`
    List<String> names(String kind, String keyspace) {
        String table = kind.equals("index") ? "indexes" : kind + "s";
        return keyspace.isEmpty()
                ? List.of()
                : firsts(kind + "_name FROM system_schema." + table + where(keyspace));
    }

    @Nullable Table table(String keyspace, String name) {
        for (String schema : keyspace.isEmpty() ? List.<String>of() : SCHEMAS) {
            List<Column> columns =
                    rows(
                                    "column_name, type, kind, CAST(position AS text) FROM "
                                            + schema
                                            + ".columns"
                                            + where(keyspace, name))
                            .stream()
                            .map(row ->
                                    new Column(
                                            row.get(0),
                                            row.get(1),
                                            row.get(2),
                                            Integer.parseInt(row.get(3))))
                            .sorted(
                                    Comparator.comparing((Column each) -> !each.isPartitionKey())
                                            .thenComparing(each -> !each.isKey())
                                            .thenComparingInt(Column::position))
                            .toList();
            if (!columns.isEmpty()) {
                return new Table(keyspace, name, columns);
            }
        }
        return null;
    }

    /// For each index target, such as `price` or `values(tags)`, whether it has a storage-attached index.
    Map<String, Boolean> indexes(Table table) {
        Map<String, Boolean> indexes = new HashMap<>();
        for (List<String> row :
                rows(
                        "options['target'], options['class_name'] FROM system_schema.indexes"
                                + where(table.keyspace(), table.name()))) {
            indexes.merge(
                    row.get(0),
                    row.get(1).matches("(?i)sai|.*StorageAttachedIndex"),
                    Boolean::logicalOr);
        }
        return indexes;
    }

    /// The views that have all columns of a table, and omit only rows with a null in their key.
    List<Table> completeViews(Table base) {
        List<Table> views = new ArrayList<>();
        for (List<String> row :
                rows(
                        "view_name, base_table_name, where_clause FROM system_schema.views"
                                + where(base.keyspace()))) {
            boolean isComplete =
                    row.get(1).equals(base.name())
                            && Tokens.of(row.get(2))
                                            .anywhere(Restriction.COMPARISONS + "|IN|BETWEEN")
                                    < 0;
            Table view = isComplete ? table(base.keyspace(), row.get(0)) : null;
            if (view != null && view.columns().size() == base.columns().size()) {
                views.add(view);
            }
        }
        return views;
    }

    /// The number of nodes in each datacenter.
    Map<String, Integer> datacenters() {
        Map<String, Integer> nodes = new TreeMap<>();
        for (String table : List.of("local", "peers_v2")) {
            firsts("data_center FROM system." + table)
                    .forEach(name -> nodes.merge(name, 1, Integer::sum));
        }
        return nodes;
    }

    private static String where(String keyspace) {
        return " WHERE keyspace_name = " + CqlWords.string(keyspace);
    }

    private static String where(String keyspace, String table) {
        return where(keyspace) + " AND table_name = " + CqlWords.string(table);
    }

    private List<String> firsts(String selection) {
        return rows(selection).stream().map(List::getFirst).toList();
    }

    private List<List<String>> rows(String selection) {
        return results.computeIfAbsent(
                selection,
                _ ->
                        results.size() >= QUERIES_MAX
                                ? List.of()
                                : query.rows("SELECT " + selection).stream()
                                        .map(row -> row.stream().map(Catalog::text).toList())
                                        .toList());
    }

    private static String text(@Nullable ByteBuffer cell) {
        return cell == null ? "" : StandardCharsets.UTF_8.decode(cell.duplicate()).toString();
    }
}
