package io.helenus.tools.lib.feed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Values of a result row for some of the table's columns.
///
/// @param indexes by column name in the table's order, the index in the row of the value, which may be null
public record ColumnValues(FeedRow row, Map<String, Integer> indexes) {
    static ColumnValues of(FeedRow row, IntPredicate isIncluded) {
        return select(row, i -> isIncluded.test(i) ? i : -1);
    }

    /// The values that are not null; null if there are none.
    ///
    /// @param valueIndex maps the index of a column to that of its value, or to -1
    static @Nullable ColumnValues nonNull(FeedRow row, IntUnaryOperator valueIndex) {
        ColumnValues values = select(row, valueIndex.andThen(index -> row.has(index) ? index : -1));
        return values.indexes.isEmpty() ? null : values;
    }

    private static ColumnValues select(FeedRow row, IntUnaryOperator valueIndex) {
        List<String> columns = row.layout().columns();
        Map<String, Integer> indexes = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            int index = valueIndex.applyAsInt(i);
            if (index >= 0) {
                indexes.put(columns.get(i), index);
            }
        }
        return new ColumnValues(row, indexes);
    }
}
