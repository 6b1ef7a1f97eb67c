package io.helenus.tools.command.bulk;

import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.values.InvisibleCharacters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Maps input fields to columns, and holds the statement that writes them. Immutable.
final class RowPlan {
    private static final String PASSED_OVER = "-";

    private final TableSchema table;
    private final TimeColumns times;
    private final List<ColumnSchema> columns;
    private final int[] fields;
    private final boolean ignoresOthers;
    private final List<String> passedOver;

    private RowPlan(
            TimeColumns times,
            List<ColumnSchema> columns,
            int[] fields,
            boolean ignoresOthers,
            List<String> passedOver) {
        this.times = times;
        table = times.table();
        this.columns = List.copyOf(columns);
        this.fields = fields;
        this.ignoresOthers = ignoresOthers;
        this.passedOver = List.copyOf(passedOver);
    }

    TableSchema table() {
        return table;
    }

    TimeColumns times() {
        return times;
    }

    /// Those that are read. The stored ones are in the order of the statement's markers.
    List<ColumnSchema> columns() {
        return columns;
    }

    /// Of a record of CSV; 0 for JSON.
    int fieldCount() {
        return fields.length;
    }

    /// The column of a field, as an index into the columns; -1 for none.
    int columnOf(int field) {
        return fields[field];
    }

    /// For JSON: whether members that are no columns are passed over.
    boolean ignoresOthers() {
        return ignoresOthers;
    }

    /// Names in the header of a file that the table does not have.
    List<String> passedOver() {
        return passedOver;
    }

    /// @param names that a file begins with; those that are no columns are passed over
    static RowPlan ofHeader(TimeColumns times, List<String> names) throws BulkFailure {
        List<String> passedOver = new ArrayList<>();
        List<String> known = new ArrayList<>();
        for (String written : names) {
            String name =
                    times.column(written.strip()) == null
                            ? InvisibleCharacters.strip(written)
                            : written;
            boolean isColumn = times.column(name.strip()) != null;
            known.add(isColumn ? name : PASSED_OVER);
            if (!isColumn && !name.strip().equals(PASSED_OVER)) {
                passedOver.add(name.isBlank() ? "(no name)" : name.strip());
            }
        }
        RowPlan plan;
        try {
            plan = ofCsv(times, known);
        } catch (BulkFailure e) {
            throw new BulkFailure(
                    "%s; the file has the columns %s (--columns names them, --delimiter separates them, --skip-lines skips a title above them)"
                            .formatted(
                                    e.getMessage(),
                                    InvisibleCharacters.reveal(
                                            ControlCharacters.escape(names.toString()))),
                    e);
        }
        return new RowPlan(times, plan.columns(), plan.fields, false, passedOver);
    }

    /// @param names of the fields in order
    static RowPlan ofCsv(TimeColumns times, List<String> names) throws BulkFailure {
        TableSchema table = times.table();
        List<ColumnSchema> columns = new ArrayList<>();
        int[] fields = new int[names.size()];
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < fields.length; i++) {
            String name = names.get(i).strip();
            ColumnSchema column = times.column(name);
            if (column == null && name.equals(PASSED_OVER)) {
                fields[i] = -1;
                continue;
            }
            if (column == null) {
                throw new BulkFailure(
                        "field %s is for column '%s', which %s does not have; its columns are %s"
                                .formatted(i + 1, name, table, names(table)));
            }
            if (!seen.add(column.name())) {
                throw new BulkFailure("column %s appears twice".formatted(column.name()));
            }
            fields[i] = columns.size();
            columns.add(column);
        }
        requireKey(table, columns.stream().filter(times::isStored).toList());
        for (ColumnSchema needed : times.all()) {
            if (!columns.contains(needed)) {
                throw new BulkFailure(
                        "the input has no column %s for the write time or TTL"
                                .formatted(needed.name()));
            }
        }
        return new RowPlan(times, columns, fields, false, List.of());
    }

    /// @param chosen names of columns; empty for all of the table
    static RowPlan ofJson(TimeColumns times, List<String> chosen) throws BulkFailure {
        if (chosen.isEmpty()) {
            List<ColumnSchema> all =
                    Stream.concat(copyOrder(times.table()).stream(), times.all().stream())
                            .distinct()
                            .toList();
            return new RowPlan(times, all, new int[0], false, List.of());
        }
        RowPlan plan = ofCsv(times, chosen);
        return new RowPlan(times, plan.columns(), new int[0], true, List.of());
    }

    /// As it is written, or as CQL has it: in double quotes, or in lower case without.
    static @Nullable ColumnSchema column(TableSchema table, String name) {
        ColumnSchema exact = table.column(name);
        return exact != null ? exact : table.column(TableOption.stored(name));
    }

    /// Static columns need the partition key only.
    private static void requireKey(TableSchema table, List<ColumnSchema> given) throws BulkFailure {
        boolean isStatic =
                given.stream().anyMatch(ColumnSchema::isStatic)
                        && given.stream().allMatch(RowPlan::isOfPartition);
        List<String> missing =
                (isStatic ? table.partitionKey() : table.columns())
                        .stream()
                                .filter(ColumnSchema::isPrimaryKey)
                                .filter(column -> !given.contains(column))
                                .map(ColumnSchema::name)
                                .toList();
        if (!missing.isEmpty()) {
            throw new BulkFailure(
                    "the primary key of %s is not complete: %s is missing"
                            .formatted(table, String.join(", ", missing)));
        }
    }

    /// The columns as COPY of Cassandra's cqlsh has them, which goes by position: after the key by their
    /// names, static or not. `SELECT *` has static columns first.
    static List<ColumnSchema> copyOrder(TableSchema table) {
        return Stream.concat(
                        table.selectOrder().stream().filter(ColumnSchema::isPrimaryKey),
                        table.selectOrder().stream()
                                .filter(column -> !column.isPrimaryKey())
                                .sorted(Comparator.comparing(ColumnSchema::name)))
                .toList();
    }

    static String names(TableSchema table) {
        return copyOrder(table).stream().map(ColumnSchema::name).collect(Collectors.joining(", "));
    }

    /// Index of the column with this name, or -1.
    int index(String name) {
        ColumnSchema column = times.column(name);
        return column == null ? -1 : columns.indexOf(column);
    }

    /// Whether a column is one that a partition has without having rows.
    static boolean isOfPartition(ColumnSchema column) {
        return column.isStatic() || column.kind() == ColumnKind.PARTITION_KEY;
    }

    /// Whether a record may also be a partition without rows: then its clustering and regular columns
    /// are null, and [#staticStatement] writes the others.
    boolean hasStaticStatement() {
        return columns.stream().anyMatch(ColumnSchema::isStatic)
                && !columns.stream().filter(times::isStored).allMatch(RowPlan::isOfPartition);
    }

    String statement(OptionalInt ttl) {
        return insert(columns.stream().filter(times::isStored).toList(), ttl);
    }

    String staticStatement(OptionalInt ttl) {
        return insert(columns.stream().filter(RowPlan::isOfPartition).toList(), ttl);
    }

    private String insert(List<ColumnSchema> written, OptionalInt ttl) {
        String names =
                written.stream()
                        .map(column -> quoted(column.name()))
                        .collect(Collectors.joining(", "));
        String markers = written.stream().map(_ -> "?").collect(Collectors.joining(", "));
        String fixedTtl = ttl.isPresent() ? " USING TTL " + ttl.getAsInt() : "";
        return "INSERT INTO %s.%s (%s) VALUES (%s)%s"
                .formatted(
                        quoted(table.keyspace()),
                        quoted(table.name()),
                        names,
                        markers,
                        times.ttl() != null ? " USING TTL ?" : fixedTtl);
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
