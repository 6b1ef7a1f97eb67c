package io.helenus.tools.command.copy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.types.NativeType;
import io.helenus.shell.copy.CopyRequest;
import io.helenus.tools.command.copy.CopyColumn.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The statements that write imported rows: an INSERT, another for a partition with only static columns, or an UPDATE
/// that increments counters. Any thread.
final class ImportStatements {
    private final List<CopyColumn> columns;
    private final boolean[] skipped;
    private final Set<String> constrained;
    private final PreparedStatement row;
    private final int[] rowMarkers;
    private final @Nullable PreparedStatement partition;
    private final int[] partitionMarkers;
    private final boolean hasCounters;

    /// @throws CopyFailure if the columns do not have the whole key
    ImportStatements(
            CopyRequest request, CopyOptions options, CopyTable table, List<CopyColumn> columns)
            throws CopyFailure {
        this.columns = List.copyOf(columns);
        skipped = new boolean[columns.size()];
        for (int i = 0; i < skipped.length; i++) {
            skipped[i] = options.columnsSkipped.contains(columns.get(i).name());
        }
        requireKey(table);
        constrained = table.constrainedColumns(request.session());
        hasCounters = columns.stream().anyMatch(column -> column.type() == NativeType.COUNTER);
        if (hasCounters) {
            if (options.ttl >= 0) {
                throw new CopyFailure(
                        "TTL is %s, and counters do not expire".formatted(options.ttl));
            }
            int[] counters = indexes(i -> !columns.get(i).isPrimaryKey());
            int[] keys = indexes(i -> columns.get(i).isPrimaryKey());
            rowMarkers = IntStream.concat(IntStream.of(counters), IntStream.of(keys)).toArray();
            row = prepare(request, options, update(table, counters, keys));
            int[] statics = indexes(i -> columns.get(i).kind() == Kind.STATIC);
            int[] partitionKeys = indexes(i -> columns.get(i).kind() == Kind.PARTITION_KEY);
            partitionMarkers =
                    IntStream.concat(IntStream.of(statics), IntStream.of(partitionKeys)).toArray();
            partition =
                    statics.length == 0
                            ? null
                            : prepare(request, options, update(table, statics, partitionKeys));
            return;
        }
        rowMarkers = indexes(_ -> true);
        row = prepare(request, options, insert(table, rowMarkers, options.ttl));
        partitionMarkers =
                indexes(i ->
                        columns.get(i).kind() == Kind.PARTITION_KEY
                                || columns.get(i).kind() == Kind.STATIC);
        boolean mayBeStatic =
                hasClustering() && columns.stream().anyMatch(each -> each.kind() == Kind.STATIC);
        partition =
                mayBeStatic
                        ? prepare(request, options, insert(table, partitionMarkers, options.ttl))
                        : null;
    }

    private void requireKey(CopyTable table) throws CopyFailure {
        if (indexes(_ -> true).length == 0) {
            throw new CopyFailure("No valid column specified");
        }
        for (CopyColumn column : table.columns()) {
            int index = columns.indexOf(column);
            if (column.isPrimaryKey() && (index < 0 || skipped[index])) {
                throw new CopyFailure(
                        "Primary key column '%s' missing or skipped".formatted(column.name()));
            }
        }
    }

    private int[] indexes(IntPredicate condition) {
        return IntStream.range(0, columns.size())
                .filter(i -> !skipped[i])
                .filter(condition)
                .toArray();
    }

    private String names(int[] chosen, String after, String between) {
        return IntStream.of(chosen)
                .mapToObj(i -> after.replace("$", CopyTable.quoted(columns.get(i).name())))
                .collect(Collectors.joining(between));
    }

    private String insert(CopyTable table, int[] markers, int ttl) {
        return "INSERT INTO %s (%s) VALUES (%s)%s"
                .formatted(
                        table.cqlName(),
                        names(markers, "$", ", "),
                        names(markers, "?", ", "),
                        ttl >= 0 ? " USING TTL " + ttl : "");
    }

    private String update(CopyTable table, int[] counters, int[] keys) {
        return "UPDATE %s SET %s WHERE %s"
                .formatted(
                        table.cqlName(),
                        names(counters, "$ = $ + ?", ", "),
                        names(keys, "$ = ?", " AND "));
    }

    private static PreparedStatement prepare(
            CopyRequest request, CopyOptions options, String query) {
        CqlSession session = request.session();
        return session.prepare(
                SimpleStatement.newInstance(query)
                        .setConsistencyLevel(request.consistency())
                        .setTimeout(Duration.ofSeconds(options.requestSeconds)));
    }

    List<CopyColumn> columns() {
        return columns;
    }

    boolean isSkipped(int column) {
        return skipped[column];
    }

    /// A constraint rejects an explicit null, so such a column is left unset instead.
    boolean acceptsNull(int column) {
        return !constrained.contains(columns.get(column).name());
    }

    boolean hasCounters() {
        return hasCounters;
    }

    /// Whether there are static counters, to which all records of a partition add.
    boolean addsOften() {
        return hasCounters && partition != null;
    }

    boolean hasClustering() {
        return columns.stream().anyMatch(column -> column.kind() == Kind.CLUSTERING);
    }

    /// @param isStatic whether the record has static columns and no row
    PreparedStatement prepared(boolean isStatic) {
        PreparedStatement other = partition;
        return isStatic && other != null ? other : row;
    }

    /// The column of each marker of a statement.
    int[] markers(boolean isStatic) {
        return isStatic ? partitionMarkers : rowMarkers;
    }
}
