package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import io.helenus.tools.lib.cli.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A user's schema, data set and queries, as the YAML file states them.
///
/// @param columns by the name of a column or bind marker
/// @param load the statements that write one row of the data set
public record Profile(
        List<String> schema,
        long partitions,
        int rowsPerPartition,
        Map<String, ColumnSpec> columns,
        List<Query> load,
        List<Query> queries) {
    static final String LOAD = "load";
    static final String MIXED = "mixed";
    private static final long PARTITIONS_MAX = 1_000_000_000_000L;
    private static final int ROWS_PER_PARTITION_MAX = 1_000_000;
    private static final int SIZE_MAX = 16 << 20;
    private static final long NUMBER_MAX = 999_999_999_999_999_999L;
    private static final int WEIGHT_MAX = 1_000_000;

    /// Both ends are included.
    public record Range(long first, long last) {
        long count() {
            return last - first + 1;
        }
    }

    /// @param size of a text or blob in bytes, or of a collection in elements
    /// @param range of a number
    /// @param values to choose from; empty to generate them
    public record ColumnSpec(@Nullable Range size, @Nullable Range range, List<String> values) {
        static final ColumnSpec DEFAULT = new ColumnSpec(null, null, List.of());
    }

    /// @param consistency null for that of the command line
    public record Query(
            String name,
            String cql,
            int weight,
            @Nullable DefaultConsistencyLevel consistency,
            boolean checks) {}

    /// @throws CommandFailure if the file cannot be read or is invalid
    public static Profile read(Path file) {
        YamlMapping root =
                YamlMapping.read(file)
                        .allowOnly(
                                "schema",
                                "partitions",
                                "rows_per_partition",
                                "columns",
                                LOAD,
                                "queries");
        YamlMapping columns = root.mapping("columns");
        Map<String, ColumnSpec> specs = new LinkedHashMap<>();
        columns.keys().forEach(name -> specs.put(name, column(columns, name)));
        List<String> inserts = root.texts(LOAD);
        List<Query> load = new ArrayList<>();
        for (String cql : inserts) {
            String name = inserts.size() == 1 ? LOAD : LOAD + " " + (load.size() + 1);
            load.add(new Query(name, cql, 1, null, false));
        }
        YamlMapping queries = root.mapping("queries");
        if (load.isEmpty() && queries.keys().isEmpty()) {
            throw root.invalid("queries", "and load are both missing");
        }
        return new Profile(
                root.texts("schema"),
                root.number("partitions", 100_000, 1, PARTITIONS_MAX),
                (int) root.number("rows_per_partition", 1, 1, ROWS_PER_PARTITION_MAX),
                specs,
                load,
                queries.keys().stream().map(name -> query(queries, name)).toList());
    }

    public Profile withPartitions(long count) {
        return new Profile(schema, count, rowsPerPartition, columns, load, queries);
    }

    /// The workloads that this profile offers.
    public List<String> workloads() {
        List<String> names = new ArrayList<>();
        if (!load.isEmpty()) {
            names.add(LOAD);
        }
        if (queries.stream().anyMatch(query -> query.weight() > 0)) {
            names.add(MIXED);
        }
        queries.forEach(query -> names.add(query.name()));
        return names;
    }

    private static ColumnSpec column(YamlMapping columns, String name) {
        YamlMapping column = columns.mapping(name).allowOnly("size", "range", "values");
        ColumnSpec spec =
                new ColumnSpec(
                        column.range("size", 1, SIZE_MAX),
                        column.range("range", -NUMBER_MAX, NUMBER_MAX),
                        column.texts("values").stream().distinct().toList());
        if (column.keys().size() != 1 || spec.equals(ColumnSpec.DEFAULT)) {
            throw columns.invalid(name, "must have exactly one of size, range and values");
        }
        return spec;
    }

    private static Query query(YamlMapping queries, String name) {
        if (name.equals(LOAD) || name.equals(MIXED)) {
            throw queries.invalid(name, "has the name of a built-in workload; rename it");
        }
        YamlMapping query =
                queries.mapping(name).allowOnly("cql", "weight", "consistency", "check");
        return new Query(
                name,
                query.text("cql").orElseThrow(() -> query.invalid("cql", "is missing")),
                (int) query.number("weight", 1, 0, WEIGHT_MAX),
                query.text("consistency").map(level -> consistency(query, level)).orElse(null),
                query.flag("check", true));
    }

    private static DefaultConsistencyLevel consistency(YamlMapping query, String level) {
        List<DefaultConsistencyLevel> levels = List.of(DefaultConsistencyLevel.values());
        return levels.stream()
                .filter(each -> each.name().equalsIgnoreCase(level))
                .findFirst()
                .orElseThrow(() ->
                        query.invalid(
                                "consistency",
                                "is '%s', must be one of %s".formatted(level, levels)));
    }
}
