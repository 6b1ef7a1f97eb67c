package io.helenus.engine.query.select;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.LiteralValues;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.plan.ExtendedWhere;
import io.helenus.engine.query.plan.RowFilter;
import io.helenus.engine.query.plan.RowPredicate;
import io.helenus.engine.query.selector.RowValues;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.selection.CellFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The values of one request, bound to its plan: limits, filters, the query vector and the paging state. Reusable; not
/// thread-safe.
final class SelectValues {
    private final Evaluation evaluation;
    private final PagingCipher cipher;
    private final Slice slice = new Slice();
    private final List<RowFilter.Check> checks = new ArrayList<>();
    private int perPartitionLimit;
    private float[] wantedVector = {};
    private long fingerprint;
    private int stateVersion;
    private @Nullable PagingState resumed;
    private @Nullable PagingState resumedSort;
    private final List<RowFilter.Check> patterns = new ArrayList<>();
    private RowPredicate.@Nullable Matcher matcher;
    private final Operands operands = new Operands();

    /// Evaluates the operands of the plan's predicate on one row.
    private final class Operands implements RowPredicate.Row {
        private List<Selector> selectors = List.of();
        private @Nullable RowValues row;
        private int current; // the operand in `slice`
        private int arenaMark;

        @Override
        public Slice operand(int index) {
            if (index != current) {
                evaluation.arena().setLength(arenaMark);
                selectors.get(index).evaluate(Objects.requireNonNull(row), slice);
                current = index;
            }
            return slice;
        }
    }

    SelectValues(Evaluation evaluation, PagingCipher cipher) {
        this.cipher = cipher;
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
        stateVersion = PagingState.version(false, false);
        resumed = null;
    }

    void bind(SelectPlan plan, Request request, boolean isVirtual) {
        clear();
        stateVersion = PagingState.version(plan.sorted(), isVirtual);
        fingerprint = fingerprint(plan, request);
        perPartitionLimit = limit(plan.perPartitionLimit());
        checks.clear();
        patterns.clear();
        for (RowFilter filter : plan.where().filters()) {
            checks.add(filter.bind(evaluation));
            notePattern(checks.getLast());
        }
        ExtendedWhere extended = plan.where().extended();
        matcher =
                extended == null ? null : extended.predicate().bind(evaluation, this::notePattern);
        operands.selectors = plan.operands();
        AnnOrdering nearest = plan.nearest();
        if (nearest != null) {
            wantedVector = nearest.bind(evaluation, slice);
            checkNearest(limit(plan.limit()), request);
        }
        byte[] plain = cipher.decrypt(request.pagingState, plan);
        PagingState state = PagingState.decode(plain, fingerprint, stateVersion);
        resumed = plan.sorted() ? null : state;
        resumedSort = plan.sorted() ? state : null;
    }

    private void notePattern(RowFilter.Check check) {
        if (check.hasPattern()) {
            patterns.add(check);
        }
    }

    /// After a page: warns once per result of a LIKE pattern that looks like one of SQL.
    void warnOfWildcards(Request request) {
        for (int i = 0; i < patterns.size() && request.pagingState == null; i++) {
            String warning = patterns.get(i).wildcardWarning();
            if (warning != null) {
                request.warn(warning);
                return;
            }
        }
    }

    /// One filter that replicas can apply, preferably an equality; null if there is none.
    @Nullable CellFilter cellFilter(SelectPlan plan) {
        if (plan.fetched().mayHaveElements() || plan.fetched().deciding() != RowReader.ALL) {
            return null;
        }
        CellFilter best = null;
        for (int i = 0; i < checks.size(); i++) {
            CellFilter filter = checks.get(i).asCellFilter();
            if (filter != null && (best == null || filter.order() == 0)) {
                best = filter;
            }
        }
        return best;
    }

    /// The bound filters, in the order of the plan's.
    List<RowFilter.Check> checks() {
        return checks;
    }

    /// Whether a row passes the filters of the WHERE clause.
    boolean accepts(SelectPlan plan, RowValues row) {
        for (int i = 0; i < checks.size(); i++) {
            row.get(plan.filterColumns().get(i), slice);
            if (!checks.get(i).accepts(slice)) {
                return false;
            }
        }
        if (matcher == null) {
            return true;
        }
        operands.row = row;
        operands.current = -1;
        operands.arenaMark = evaluation.arena().length();
        boolean matches = matcher.matches(operands);
        evaluation.arena().setLength(operands.arenaMark);
        return matches;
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
        LiteralValues literals = values.literals();
        long ofText =
                literals == null
                        ? plan.fingerprint()
                        : SelectAnalyzer.fingerprint(plan.table(), literals.text(), false);
        return ofText ^ crc.getValue();
    }

    int perPartitionLimit() {
        return perPartitionLimit;
    }

    float[] wantedVector() {
        return wantedVector;
    }

    int stateVersion() {
        return stateVersion;
    }

    long fingerprint() {
        return fingerprint;
    }

    /// Where the last page of a sorted result ended. Its read starts from the beginning for every page.
    @Nullable PagingState resumedSort() {
        return resumedSort;
    }

    /// Where the read resumes; null in the first page, and in a sorted result.
    @Nullable PagingState resumed() {
        return resumed;
    }
}
