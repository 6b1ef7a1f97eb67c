package io.helenus.engine.query.select;

import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.query.selector.Aggregate;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines which rows are grouped into one result row. The rows of a group are always adjacent, because groups follow
/// the primary key.
///
/// @param clusteringColumns how many leading clustering columns all rows of a group share, in addition to the
///     partition; negative if all rows form one group
/// @param function a function of the next clustering column whose value they also share; or null
/// @param firstRowSuffices whether the result ignores all but the first row that a group has in a partition
public record Grouping(
        int clusteringColumns, @Nullable Selector function, boolean firstRowSuffices) {
    /// `SELECT count(*)` and the like, without GROUP BY.
    static final Grouping ALL = new Grouping(-1, null);

    Grouping(int clusteringColumns, @Nullable Selector function) {
        this(clusteringColumns, function, false);
    }

    public boolean isAll() {
        return clusteringColumns < 0;
    }

    /// Whether the result needs only the first matching row of each partition.
    boolean needsOneRowPerPartition() {
        return firstRowSuffices && clusteringColumns <= 0;
    }

    /// Sets [#firstRowSuffices]. It is false where a read could not skip anything: a group is one row, or ends where a function's
    /// value changes.
    ///
    /// @param reversed whether rows are read in reverse clustering order
    Grouping computing(
            List<Aggregate> aggregates, TableSchema table, WhereClause where, boolean reversed) {
        ColumnSchema leading =
                table.clustering().stream()
                        .skip(Math.max(0, clusteringColumns))
                        .filter(column -> !where.constants().contains(column))
                        .findFirst()
                        .orElse(null);
        if (leading == null || function != null || table.keepsSiblings()) {
            return this;
        }
        Aggregate.RowOrder order =
                new Aggregate.RowOrder(
                        // In a compact table, the first row may have no value for it.
                        table.isCompact() ? null : leading,
                        leading.descending() != reversed,
                        !isAll() || where.partitions().isAtMostOneKey());
        return new Grouping(
                clusteringColumns,
                null,
                aggregates.stream().allMatch(each -> each.needsOnlyFirstRow(order)));
    }
}
