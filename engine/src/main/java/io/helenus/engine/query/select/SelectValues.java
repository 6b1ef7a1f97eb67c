package io.helenus.engine.query.select;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.plan.RowFilter;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The values of one request, bound to its plan: limits, filters, the query vector and the paging state. Reusable; not
/// thread-safe.
final class SelectValues {
    private final Evaluation evaluation;
    private final Slice slice = new Slice();
    private final List<RowFilter.Check> checks = new ArrayList<>();
    private int perPartitionLimit;
    private float[] wantedVector = {};
    private long fingerprint;
    private @Nullable PagingState resumed;

    SelectValues(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    /// Refuses values that the select list cannot take.
    void check(SelectPlan plan) {
        List<Selector> ofRequest = plan.ofRequest();
        for (int i = 0; i < ofRequest.size(); i++) {
            ofRequest.get(i).checkValues(evaluation, slice);
        }
    }

    /// For a plan of a single row, which needs none of them.
    void clear() {
        fingerprint = 0;
        resumed = null;
    }

    void bind(SelectPlan plan, Request request) {
        clear();
        fingerprint = fingerprint(plan, request);
        if (plan.sortedColumns() > 0 && request.pageSize > 0) {
            throw CqlException.invalid(
                    "Cannot page queries with both ORDER BY and a IN restriction on the partition key; you must either remove the ORDER BY or the IN and sort client side, or disable paging for this query");
        }
        perPartitionLimit = limit(plan.perPartitionLimit());
        checks.clear();
        for (RowFilter filter : plan.where().filters()) {
            checks.add(filter.bind(evaluation));
        }
        AnnOrdering nearest = plan.nearest();
        if (nearest != null) {
            wantedVector = nearest.bind(evaluation, slice);
            checkNearest(limit(plan.limit()), request);
        }
        resumed = PagingState.decode(request.pagingState, fingerprint);
    }

    /// @param term of LIMIT or PER PARTITION LIMIT
    int limit(@Nullable ValueTerm term) {
        if (term == null) {
            return Integer.MAX_VALUE;
        }
        term.evaluate(evaluation, slice);
        if (slice.isUnset()) {
            return Integer.MAX_VALUE;
        }
        if (slice.length() != Integer.BYTES) {
            throw CqlException.invalid(
                    slice.isNull() ? "Invalid null value of limit" : "Invalid limit value");
        }
        int limit = ByteWriter.getInt(slice.array(), slice.offset());
        if (limit <= 0) {
            throw CqlException.invalid("LIMIT must be strictly positive");
        }
        return limit;
    }

    private static void checkNearest(int limit, Request request) {
        if (limit > AnnOrdering.ROWS_MAX) {
            throw CqlException.invalid(
                    "Use of ANN OF in an ORDER BY clause requires a LIMIT that is not greater than %s. LIMIT was %s"
                            .formatted(
                                    AnnOrdering.ROWS_MAX,
                                    limit == Integer.MAX_VALUE ? "NO LIMIT" : limit));
        }
        if (request.pageSize > 0 && request.pageSize < limit) {
            request.warn(
                    "Top-K queries do not support paging and the page size is set to %s, which is less than LIMIT %s. The page size has been set to %s to match the LIMIT."
                            .formatted(request.pageSize, limit, limit));
        }
    }

    /// Of the statement and its values: a paging state is good for no others.
    private long fingerprint(SelectPlan plan, Request request) {
        boolean paged = request.pageSize > 0 || request.pagingState != null;
        if (!paged) {
            return 0;
        }
        BoundValues values = evaluation.values();
        CRC32C crc = new CRC32C();
        for (int i = 0; i < values.count(); i++) {
            crc.update(values.length(i));
            if (values.length(i) > 0) {
                crc.update(values.array(), values.offset(i), values.length(i));
            }
        }
        return plan.fingerprint() ^ crc.getValue();
    }

    /// One for each filter of the plan.
    List<RowFilter.Check> checks() {
        return checks;
    }

    int perPartitionLimit() {
        return perPartitionLimit;
    }

    float[] wantedVector() {
        return wantedVector;
    }

    long fingerprint() {
        return fingerprint;
    }

    /// Where the last page ended; null in the first.
    @Nullable PagingState resumed() {
        return resumed;
    }
}
