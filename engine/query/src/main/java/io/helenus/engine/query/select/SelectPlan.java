package io.helenus.engine.query.select;

import io.helenus.engine.query.Request;
import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.query.result.ResultMetadata;
import io.helenus.engine.query.selector.Aggregate;
import io.helenus.engine.query.selector.FetchedColumns;
import io.helenus.engine.query.selector.SelectedElements;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.schema.TableSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The plan of a SELECT: what it reads and returns. Immutable, except for its [SizeHistory].
///
/// @param wantedColumns ids of the stored columns that are read, ascending. Must not be modified
/// @param copyPlan null unless every live row is returned, in the order of reading, as a list of its columns
/// @param ofRequest the selectors that evaluate the request's values before the read
/// @param filterColumns for each filter of the WHERE clause, the index of its column among the fetched columns
/// @param operands one for each operand of an extended WHERE clause
/// @param allowFiltering whether the statement has ALLOW FILTERING, needed or not
/// @param reversed whether rows are read in reverse clustering order
/// @param sortedColumns the number of clustering columns by which the rows of several partitions are sorted; 0 for no
///     sorting
/// @param ordering the ORDER BY if it does not follow the clustering order, or null
/// @param nearest the ANN ordering, or null
/// @param grouping how rows are grouped, or null if they are not
/// @param simpleRow whether it reads one row by its full key and needs nothing else
/// @param masksKey whether its paging position is a primary key that is masked for the client
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SelectPlan(
        TableSchema table,
        WhereClause where,
        FetchedColumns fetched,
        int[] wantedColumns,
        SelectedElements elements,
        SizeHistory history,
        List<Selector> selectors,
        @Nullable CopyPlan copyPlan,
        List<Selector> ofRequest,
        ResultMetadata metadata,
        List<Integer> filterColumns,
        List<Selector> operands,
        @Nullable ValueTerm limit,
        @Nullable ValueTerm perPartitionLimit,
        boolean distinct,
        boolean allowFiltering,
        boolean reversed,
        int sortedColumns,
        @Nullable ColumnOrdering ordering,
        @Nullable AnnOrdering nearest,
        @Nullable Grouping grouping,
        List<Aggregate> aggregateFunctions,
        boolean simpleRow,
        boolean masksKey,
        long fingerprint) {
    public SelectPlan {
        selectors = List.copyOf(selectors);
        ofRequest = List.copyOf(ofRequest);
        filterColumns = List.copyOf(filterColumns);
        aggregateFunctions = List.copyOf(aggregateFunctions);
    }

    /// Whether several rows may make one of the result.
    public boolean aggregates() {
        return grouping != null;
    }

    /// Whether the rows of the result are sorted when all are known.
    boolean sorted() {
        return sortedColumns > 0 || nearest != null || ordering != null;
    }

    /// Whether a sorted result ignores the page size. A paging state would reveal a masked value, and siblings have to
    /// stay on one page.
    boolean hasOnePage() {
        return nearest != null
                || table.keepsSiblings()
                || ordering != null && ordering.hasMaskedColumn();
    }

    /// Whether a page may consume any number of matching rows.
    boolean readsAllRows() {
        return grouping != null || ordering != null;
    }

    /// Whether a page is likely to read about as many rows as it returns.
    boolean returnsMostRows() {
        return !readsAllRows()
                && where.filters().isEmpty()
                && (where.extended() == null || !where.needsFiltering() && !where.usesIndexes());
    }

    /// Whether it is accepted only with ALLOW FILTERING.
    public boolean needsFiltering() {
        return needsFiltering(where, ordering != null);
    }

    static boolean needsFiltering(WhereClause where, boolean sortsAllRows) {
        return where.needsFiltering()
                || sortsAllRows && !where.partitions().isKeys() && !where.usesIndexes();
    }

    /// Whether an event loop should try a request.
    public boolean startsOnLoop(Request request) {
        return isPlainRead()
                ? !history.isAlwaysLarge()
                : isLikelySmall(request) && !history.hasLeftLoopLately();
    }

    /// Later pages and token ranges are usually parts of a full scan, however small each is.
    boolean isLikelySmall(Request request) {
        boolean isPartOfScan =
                !where.partitions().isKeys()
                        && !where.usesIndexes()
                        && (request.pagingState != null || where.partitions().hasTokenBounds());
        return history.wasSmall() && nearest == null && !isPartOfScan;
    }

    /// Whether it reads partitions by their keys, and returns rows as they come.
    public boolean isPlainRead() {
        return where.partitions().isKeys()
                && !where.needsFiltering()
                && !where.usesIndexes()
                && !aggregates()
                && !sorted();
    }

    /// Whether the static row of a partition has to be looked at.
    boolean needsStatic() {
        return table.hasStatic() && (fetched.hasStatics() || returnsStaticOnly());
    }

    /// Whether a partition with nothing but static content makes a row.
    boolean returnsStaticOnly() {
        return !where.clusteringRestricted() && !where.regularRestricted();
    }
}
