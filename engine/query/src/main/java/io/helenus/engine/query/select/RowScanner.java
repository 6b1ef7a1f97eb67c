package io.helenus.engine.query.select;

import io.helenus.engine.query.Request;
import io.helenus.engine.query.selector.FetchedColumns;
import io.helenus.engine.query.selector.RowValues;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.siblings.SiblingLimit;
import io.helenus.engine.util.Preconditions;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.selection.ElementSkipCursor;
import io.helenus.sstable.selection.RowSelection;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the stored rows of a SELECT from cursors, in any order, and offers those that pass the filters to the page.
/// Tracks the current partition. Reusable; not thread-safe.
final class RowScanner {
    /// Rows of the pages in which aggregates go through a table for clients that do not page.
    private static final int AGGREGATED_PAGE_ROWS = 10_000;

    /// A seek costs about as much as stepping over so many elements.
    private static final int ELEMENTS_BEFORE_SEEK = 4;

    private final ElementSkipCursor skipping = new ElementSkipCursor(ELEMENTS_BEFORE_SEEK);
    private final Evaluation evaluation;
    private final RowReader reader;
    private final SelectValues values;
    private final ReadBudget budget;
    private final ReadGuard guard;
    private final PageWriter page;
    private final RowCopier copier;
    private final RowSkipper skipper;
    private final ByteWriter partition = new ByteWriter(256);
    private @Nullable PartitionCosts costs; // only while the top partitions are sampled
    private final ByteWriter key = new ByteWriter(256);
    private final Slice slice = new Slice();
    private @Nullable StoredRow row;
    private @Nullable SelectPlan plan;
    private @Nullable Request request;
    private @Nullable SiblingCursor siblings; // over the open cursor, if the table has siblings
    private @Nullable RowSelection selection; // null to read all elements
    private boolean hasWarnedOfSiblings;
    private boolean wasRejected; // the row that was offered last
    private int keyIndex;
    private int arenaMark;
    private int aggregatedRows; // of the page that an aggregate is in

    RowScanner(
            Evaluation evaluation,
            RowReader reader,
            SelectValues values,
            ReadBudget budget,
            ReadGuard guard,
            PageWriter page) {
        this.evaluation = evaluation;
        this.reader = reader;
        this.values = values;
        this.budget = budget;
        this.guard = guard;
        this.page = page;
        copier = new RowCopier(reader, budget, page);
        skipper = new RowSkipper(reader, budget);
    }

    /// @param selected null unless the cursors come from this node's storage
    void start(SelectPlan selectPlan, Request asked, @Nullable RowSelection selected) {
        selection = selected == null || selected.elementBounds() == null ? null : selected;
        plan = selectPlan;
        request = asked;
        keyIndex = 0;
        aggregatedRows = 0;
        hasWarnedOfSiblings = false;
        skipper.start(selectPlan, values, evaluation.nowSeconds());
        arenaMark = evaluation.arena().length();
        StoredRow current = row;
        if (current == null) {
            current = new StoredRow(reader, evaluation, selectPlan.fetched());
            row = current;
        }
        current.open(selectPlan.fetched());
    }

    /// Lets go of the request.
    void end() {
        plan = null;
        request = null;
        siblings = null;
        selection = null;
        skipping.release();
    }

    int aggregatedRows() {
        return aggregatedRows;
    }

    void aggregatedRows(int count) {
        aggregatedRows = count;
    }

    SelectPlan plan() {
        return Preconditions.present(plan, "Nothing is being executed");
    }

    private Request request() {
        return Preconditions.present(request, "Nothing is being executed");
    }

    StoredRow row() {
        return Preconditions.present(row, "Nothing is being executed");
    }

    /// Token, length and key of the partition that was entered last; empty before the first.
    ByteWriter partition() {
        return partition;
    }

    void clearPartition() {
        partition.clear();
        costs = null;
    }

    /// Records the cost of each partition, until [#clearPartition].
    void watchPartitions() {
        costs = new PartitionCosts();
    }

    /// If so, a scan must enter every partition.
    boolean watchesPartitions() {
        return costs != null;
    }

    /// Ends the cost of the current partition.
    ///
    /// @param rowsOfNext live rows of the next partition that have been read already
    void endPartitionCost(int rowsOfNext) {
        if (costs != null) {
            costs.endPartition(partition, guard.rows() - rowsOfNext, guard.tombstones());
        }
    }

    /// After the read; empty without [#watchPartitions].
    List<PartitionCosts.Cost> costliestPartitions() {
        endPartitionCost(0);
        return costs == null ? List.of() : costs.costliest();
    }

    /// Takes the partition for the one that rows are of from here on.
    ///
    /// @param limit of its rows
    void enterPartition(byte[] prefix, int offset, int length, int limit) {
        partition.clear().writeBytes(prefix, offset, length);
        row().startPartition();
        page.startPartition(limit);
    }

    /// Which of the keys that the statement gives the partition has.
    void keyIndex(int index) {
        keyIndex = index;
    }

    void open(RowCursor cursor, boolean reversed) {
        SelectPlan selectPlan = plan();
        reader.decidedBy(selectPlan.fetched().deciding());
        siblings =
                selectPlan.table().keepsSiblings()
                        ? new SiblingCursor(
                                cursor,
                                reversed,
                                selectPlan.fetched(),
                                evaluation,
                                reader.tally(),
                                this::isWanted)
                        : null;
        RowCursor selected =
                selection == null ? cursor : skipping.open(cursor, selection, reversed);
        reader.open(
                siblings == null ? selected : siblings,
                reversed,
                selectPlan.fetched().slotOfColumnId(),
                selectPlan.fetched().slots(),
                siblings == null && selectPlan.fetched().mayHaveElements(),
                evaluation.nowSeconds());
        copier.start(selectPlan, evaluation.nowSeconds());
    }

    /// Copies the next rows of the open cursor to the page, as far as the fast path applies; see [RowCopier].
    ///
    /// @return how many
    int copyRun(RowCursor cursor) {
        CopyPlan copyPlan = plan().copyPlan();
        return copyPlan == null ? 0 : copier.copyRun(copyPlan, cursor, row(), keyIndex);
    }

    /// After [#offerRow]: passes the next rows that are rejected or counted like that one; see [RowSkipper].
    ///
    /// @param lastKey if not null, gets the key of each
    void skipRun(RowCursor cursor, @Nullable ByteWriter lastKey) {
        if (skipper.filters() && wasRejected) {
            skipper.run(cursor, Integer.MAX_VALUE, lastKey);
        } else if (skipper.counts()) {
            try {
                skipper.run(cursor, aggregatedPageRows() - aggregatedRows - 1, lastKey);
            } finally { // after a cache miss, the read resumes behind them
                aggregatedRows += skipper.passed();
                page.addToGroup(row(), skipper.passed());
            }
        }
    }

    /// Makes the result of a point lookup the reader's row.
    ///
    /// @return whether it is live
    boolean openRow(ByteWriter rowKey, byte[] value, int offset, int length) {
        FetchedColumns fetched = plan().fetched();
        siblings = null;
        return reader.decidedBy(fetched.deciding())
                .openRow(
                        rowKey.array(),
                        0,
                        rowKey.length(),
                        value,
                        offset,
                        length,
                        fetched.slotOfColumnId(),
                        fetched.slots(),
                        evaluation.nowSeconds());
    }

    /// Takes over the partition's static row, if it is of interest.
    ///
    /// @param cursor over the partition's static entries, which it closes
    /// @return false if it became too much for here
    boolean readStatic(RowCursor cursor) {
        try (cursor) {
            open(cursor, false);
            while (reader.next()) {
                row().takeStatic();
                if (!budget.take()) {
                    return false;
                }
            }
        }
        return true;
    }

    /// [PositionRange#search] for the row that the reader is at.
    int searchRow(List<PositionRange> ranges) {
        int at = reader.keyOffset();
        return PositionRange.search(
                ranges, reader.keyArray(), at + partition.length(), at + reader.keyLength());
    }

    /// Whether the reader's row comes before a position of the current partition, in the direction of reading.
    boolean isBefore(byte[] position) {
        int start = reader.keyOffset() + partition.length();
        int end = reader.keyOffset() + reader.keyLength();
        int order =
                Arrays.compareUnsigned(reader.keyArray(), start, end, position, 0, position.length);
        return plan().reversed() ? order > 0 : order < 0;
    }

    /// Skips the rows before a position of the current partition, or from it on in reverse.
    void skipTo(byte[] position) {
        key.clear().writeBytes(partition.array(), 0, partition.length()).writeBytes(position);
        reader.skipTo(key.array(), 0, key.length());
    }

    /// Offers the row that the reader is at.
    void offerRow() {
        if (siblings != null) {
            offerSiblings(siblings);
            return;
        }
        row().atRow();
        offer(reader.keyArray(), reader.keyOffset(), reader.keyLength());
    }

    /// After [#offerRow]: seeks past the rest of the row's group, if the result does not need it.
    ///
    /// @return whether it has
    boolean skipGroup() {
        boolean skips = page.writeGroupEnd(key);
        if (skips) {
            reader.skipTo(key.array(), 0, key.length());
        }
        return skips;
    }

    private void offerSiblings(SiblingCursor current) {
        if (current.liveVersions() > SiblingLimit.WARN && !hasWarnedOfSiblings) {
            hasWarnedOfSiblings = true;
            guard.warn(SiblingLimit.warning(plan().table().toString(), current.liveVersions()));
        }
        byte[] array = current.keyArray();
        int length = current.keyLength();
        if (plan().aggregates() || plan().sorted()) {
            int limit = plan().aggregates() ? Integer.MAX_VALUE : page.leftInPartition();
            for (Sibling sibling : current.siblings(limit)) {
                if (page.take(sibling, array, 0, length, keyIndex) && plan().readsAllRows()) {
                    countAggregated();
                }
            }
        } else {
            page.takeTogether(current.siblings(page.leftByLimits()), array, length, keyIndex);
        }
        evaluation.arena().setLength(arenaMark);
    }

    /// Offers the partition itself as a row: only its key and static columns have values.
    void offerPartition() {
        key.clear().writeBytes(partition.array(), 0, partition.length());
        key.writeByte(RowKeys.BOUND_AFTER);
        row().atPartitionOnly(key.array(), 0);
        offer(key.array(), 0, key.length());
    }

    private void offer(byte[] array, int offset, int length) {
        wasRejected = !isWanted(row());
        if (!wasRejected
                && isRanked()
                && page.take(row(), array, offset, length, keyIndex)
                && plan().readsAllRows()) {
            countAggregated();
        }
        evaluation.arena().setLength(arenaMark);
    }

    private boolean isWanted(RowValues candidate) {
        return values.accepts(plan(), candidate);
    }

    /// Says how near the row is, if that is asked.
    ///
    /// @return false if it has no vector
    private boolean isRanked() {
        AnnOrdering nearest = plan().nearest();
        if (nearest == null) {
            return true;
        }
        float[] wanted = values.wantedVector();
        row().get(nearest.column(), slice);
        if (slice.length() != wanted.length * Float.BYTES) {
            return false;
        }
        page.rank(nearest.rank(slice, wanted));
        return true;
    }

    /// An aggregate or a sort is held to the limits of a client that reads the same rows page by page.
    private void countAggregated() {
        if (++aggregatedRows == aggregatedPageRows()) {
            aggregatedRows = 0;
            guard.endPage(plan(), request(), partition);
        }
    }

    private int aggregatedPageRows() {
        return request().pageSize > 0 ? request().pageSize : AGGREGATED_PAGE_ROWS;
    }
}
