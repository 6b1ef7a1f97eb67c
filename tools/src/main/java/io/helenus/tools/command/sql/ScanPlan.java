package io.helenus.tools.command.sql;

import io.helenus.cql.CqlWords;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.duckdb.DuckDb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the [stand-ins][StandIns] of cluster tables in DuckDB's optimized plan. The optimizer has resolved names, folded constants, and
/// moved each filter as far down as joins, windows and limits allow. A filter directly above a scan therefore sees all its rows.
final class ScanPlan {

    /// One scan of a table.
    ///
    /// @param columns the table's column for each index that the filters refer to
    /// @param filters conditions that each row of the scan must meet
    /// @param isLimited whether a LIMIT ends the scan
    record Use(List<Long> columns, List<Json.Members> filters, boolean isLimited) {}

    private record Operator(String type, String json) {
        Json.Members parse() {
            return (Json.Members) Json.parseLenient(json);
        }
    }

    private ScanPlan() {}

    /// The uses by the argument of the table function; empty if DuckDB cannot serialize the plan. Begins the transaction
    /// in which the statement must run, so that `now()` is the same in both.
    static Optional<Map<String, List<Use>>> of(DuckDb database, StandIns standIns, String sql) {
        String plannable = standIns.plannable(sql);
        // The first would turn a long IN list into a join, and the second would rely on the
        // row counts of the stand-ins.
        database.execute("BEGIN; SET disabled_optimizers = 'in_clause, statistics_propagation'");
        Map<String, Operator> operators = new LinkedHashMap<>();
        for (List<@Nullable Object> row : standIns.execute(operatorsQuery(plannable))) {
            operators.put(
                    String.valueOf(row.get(0)),
                    new Operator(String.valueOf(row.get(1)), String.valueOf(row.get(2))));
        }
        database.execute("RESET disabled_optimizers");

        Map<String, List<Use>> uses = new HashMap<>();
        try {
            operators.forEach((path, operator) -> {
                Json.Members scan =
                        operator.type.equals("LOGICAL_GET") ? operator.parse() : Json.object();
                List<Json.Members> arguments = scan.objects("parameters");
                String label = arguments.isEmpty() ? "" : arguments.getLast().text("value");
                if (label.startsWith(StandIns.TABLE_LABEL)) {
                    String table = label.substring(StandIns.TABLE_LABEL.length());
                    uses.computeIfAbsent(table, _ -> new ArrayList<>())
                            .add(use(scan, ancestors(operators, path)));
                }
            });
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // a filter is nested too deeply, or has a NaN
        }
        return operators.isEmpty() ? Optional.empty() : Optional.of(uses);
    }

    /// One row per operator, without its children, because a whole plan can be too deep for the JSON parser.
    private static String operatorsQuery(String sql) {
        return """
        SELECT fullkey, value->>'type', json_merge_patch(value, '{"children": null}')
        FROM json_tree(json_serialize_plan(%s, optimize := true))
        WHERE fullkey SIMILAR TO '[$].plans.[0-9]+.(.children.[0-9]+.)*'
        """
                .formatted(CqlWords.string(sql));
    }

    /// The parent comes first.
    private static List<Operator> ancestors(Map<String, Operator> operators, String path) {
        List<Operator> ancestors = new ArrayList<>();
        for (int end = path.lastIndexOf(".children");
                end > 0;
                end = path.lastIndexOf(".children", end - 1)) {
            ancestors.add(Objects.requireNonNull(operators.get(path.substring(0, end))));
        }
        return ancestors;
    }

    private static Use use(Json.Members scan, List<Operator> ancestors) {
        List<Long> columns =
                scan.objects("column_indexes").stream()
                        .map(column ->
                                column.get("index") instanceof Json.Whole(long index) ? index : -1L)
                        .toList();
        boolean isFiltered =
                !ancestors.isEmpty()
                        && ancestors.getFirst().type.equals("LOGICAL_FILTER")
                        && scan.items("projection_ids").isEmpty();
        String consumer =
                ancestors.stream()
                        .map(Operator::type)
                        .filter(type -> !type.equals("LOGICAL_PROJECTION"))
                        .findFirst()
                        .orElse("");
        return new Use(
                columns,
                isFiltered ? ancestors.getFirst().parse().objects("expressions") : List.of(),
                consumer.equals("LOGICAL_LIMIT"));
    }
}
