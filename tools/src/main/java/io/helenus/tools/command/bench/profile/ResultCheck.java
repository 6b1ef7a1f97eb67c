package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.tools.command.bench.workload.MismatchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Compares the rows that a single-partition `SELECT` returns with the [TableModel].
final class ResultCheck {
    private record CheckedColumn(int index, String name, TableModel.Column expected) {}

    private final String query;
    private final List<CheckedColumn> checked = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private final int[] clusteringIndexes;

    /// Null if the result lacks a clustering column, so that its rows cannot be identified.
    private final @Nullable Map<List<Object>, Integer> rowNumbers;

    /// @param loaded the columns that the profile's `load` writes
    ResultCheck(
            String query, ColumnDefinitions result, TableModel table, Set<CqlIdentifier> loaded) {
        this.query = query;
        clusteringIndexes = table.clustering().stream().mapToInt(result::firstIndexOf).toArray();
        rowNumbers =
                IntStream.of(clusteringIndexes).allMatch(index -> index >= 0)
                        ? table.rowNumbers()
                        : null;
        for (int i = 0; i < result.size(); i++) {
            CqlIdentifier name = result.get(i).getName();
            TableModel.Column column = table.column(name);
            if (column != null
                    && loaded.contains(name)
                    && !result.get(i).getType().equals(DataTypes.COUNTER)
                    && (rowNumbers != null || table.isSameInAllRows(name))) {
                checked.add(new CheckedColumn(i, name.asInternal(), column));
            } else {
                unchecked.add(name.asInternal());
            }
        }
    }

    /// The columns of the result whose values are not compared.
    List<String> unchecked() {
        return unchecked;
    }

    void check(long partition, AsyncResultSet page) {
        if (page.remaining() == 0 && !page.hasMorePages()) {
            throw mismatch(
                    partition,
                    "no rows; run the workload 'load' first, or set 'check: false' if the result may be empty");
        }
        for (Row row : page.currentPage()) {
            int number = rowNumber(partition, row);
            for (CheckedColumn column : checked) {
                if (!column.expected()
                        .value(partition, number)
                        .equals(row.getObject(column.index()))) {
                    throw mismatch(partition, "a wrong value in column " + column.name());
                }
            }
        }
    }

    private int rowNumber(long partition, Row row) {
        if (rowNumbers == null) {
            return 0;
        }
        List<@Nullable Object> key = new ArrayList<>(clusteringIndexes.length);
        for (int index : clusteringIndexes) {
            key.add(row.getObject(index));
        }
        Integer number = rowNumbers.get(key);
        if (number == null) {
            throw mismatch(partition, "a row that is not in the data set: " + key);
        }
        return number;
    }

    private MismatchException mismatch(long partition, String problem) {
        return new MismatchException(
                "query %s of partition number %s returned %s".formatted(query, partition, problem));
    }
}
