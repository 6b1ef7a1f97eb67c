package io.helenus.engine.query.select;

import io.helenus.engine.query.Recipient;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.selector.RowValues;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ReadLimitException;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the rows or groups of a page, and enforces the limits. Reusable; not thread-safe.
final class PageWriter {
    /// What a [SortedRow] takes beside its position.
    private static final int SORTED_ROW_BYTES = 64;

    private static final byte[] NOTHING = {};
    private static final int FAR_ROWS_MIN = 100;

    /// A row and what it is sorted by, for ORDER BY over several partitions.
    private static final class SortedRow {
        final byte[] position;
        final int start;
        final int end;

        SortedRow(byte[] position, int start, int end) {
            this.position = position;
            this.start = start;
            this.end = end;
        }
    }

    private final long bytesMax;
    private final SpareBuffers spares;
    private @Nullable SelectPlan plan;
    private final ByteWriter rows = new ByteWriter(1024, this::chargeGrowth);

    /// The growth of [#rows] that is charged to the request, because the recipient has not accounted for it yet.
    private long chargedBytes;

    private int rowsAtGrowth;

    private final Slice slice = new Slice();
    private int rowCount;
    private int pageRowsMax;
    private int pageBytesMax;
    private int rowsLeft;
    private int leftInPartition;
    private boolean hasMore;

    /// Whether the page ended with a row that was taken. As in Cassandra the client then asks for another page, though
    /// it may be empty: applications take a full page for a sign of more.
    private boolean full;

    private Recipient recipient = Recipient.ANY;
    private long roomBytes;

    /// The last page was large, so the next one takes a pooled buffer at once rather than grow a new one.
    private boolean wasLarge;

    private long sortedBytes;
    private byte[] rank = NOTHING;

    private final ByteWriter lastKey = new ByteWriter(64);
    private int lastKeyIndex;
    private int lastLeftInPartition;

    private final RowGroup group;

    /// Of the group's first row, if groups are sorted.
    private byte[] groupPosition = {};

    private int groupKeyIndex;
    private final List<SortedRow> sorted = new ArrayList<>();

    /// @param limit of a page's bytes, beyond which the read fails
    PageWriter(Evaluation evaluation, long limit, SpareBuffers spares) {
        group = new RowGroup(evaluation);
        bytesMax = limit;
        this.spares = spares;
    }

    void start(SelectPlan selectPlan, Request request, int limit) {
        plan = selectPlan;
        pageBytesMax = request.pageBytesMax;
        recipient = request.recipient;
        roomBytes = Recipient.FREE_BYTES;
        rowsAtGrowth = 0;
        chargedBytes = 0;
        sortedBytes = 0;
        int pageSize = selectPlan.nearest() == null ? request.pageSize : 0; // it has one page
        rows.clear();
        if (wasLarge) {
            spares.enlarge(rows);
        }
        rowCount = 0;
        pageRowsMax = pageSize > 0 ? pageSize : Integer.MAX_VALUE;
        rowsLeft = limit;
        leftInPartition = Integer.MAX_VALUE;
        hasMore = false;
        full = false;
        sorted.clear();
        Grouping grouping = selectPlan.grouping();
        if (grouping != null) {
            group.start(selectPlan, grouping);
        }
    }

    private SelectPlan plan() {
        return Preconditions.present(plan, "Not started");
    }

    void startPartition(int limit) {
        leftInPartition = limit;
    }

    /// No group goes on in another partition.
    void endPartition() {
        Grouping grouping = plan().grouping();
        if (grouping != null && !grouping.isAll() && group.isOpen()) {
            closeGroup();
        }
    }

    /// No partition comes after the one that was entered last: if it has no more rows, either, nor does the result.
    void endPartitions() {
        if (leftInPartition == 0
                || plan().table().clustering().isEmpty()
                || lastKey.length() > 0
                        && lastKey.array()[lastKey.length() - 1] == RowKeys.BOUND_AFTER) {
            endResult();
        }
    }

    /// Nothing can come after the row that was taken last.
    void endResult() {
        full = false;
    }

    /// Rows that end the page; of groups, one more ends the last.
    int rowsWanted() {
        int rows = Math.min(pageRowsMax, rowsLeft);
        return rows == Integer.MAX_VALUE || plan().grouping() == null ? rows : rows + 1;
    }

    /// Whether no further row can be taken.
    boolean isDone() {
        return hasMore || full || rowsLeft == 0;
    }

    boolean isPartitionDone() {
        return leftInPartition == 0;
    }

    /// Takes the row into the result or into its group, or notes that there is more than fits the page.
    ///
    /// @param key identifies the row for the next page
    /// @return whether it was taken
    boolean take(RowValues row, byte[] key, int keyOffset, int keyLength, int keyIndex) {
        if (plan().grouping() != null) {
            return takeIntoGroup(row, key, keyOffset, keyLength, keyIndex);
        }
        if (rowsLeft == 0 || leftInPartition == 0) {
            return false;
        }
        if (isFull()) {
            hasMore = true;
            return false;
        }
        int start = rows.length();
        Selector.writeAll(plan().selectors(), row, slice, rows);
        if (!fits(isPaged() && rowCount > 0)) {
            rows.setLength(start);
            hasMore = true;
            return false;
        }
        if (plan().nearest() != null) {
            count(start, rank);
            dropFar();
            return true;
        }
        if (plan().sorted()) {
            count(start, orderedPart(plan(), key, keyOffset, keyLength));
            return true;
        }
        count(start, NOTHING);
        noteLastKey(key, keyOffset, keyLength);
        notePosition(keyIndex);
        return true;
    }

    /// Takes the siblings of one row into one page: this page if they fit or it is empty, else the next. For results that
    /// are neither grouped nor sorted.
    ///
    /// @param siblings at most [#leftByLimits]
    void takeTogether(List<? extends RowValues> siblings, byte[] key, int keyLength, int keyIndex) {
        if (siblings.isEmpty()) {
            return;
        }
        if (rowCount > 0 && siblings.size() > pageRowsMax - rowCount) {
            hasMore = true;
        } else if (take(siblings.getFirst(), key, 0, keyLength, keyIndex)) {
            for (RowValues sibling : siblings.subList(1, siblings.size())) {
                Selector.writeAll(plan().selectors(), sibling, slice, rows);
                boolean _ = fits(false);
                countAppended(1, keyIndex);
            }
        }
    }

    /// The rows that `LIMIT` and `PER PARTITION LIMIT` still allow.
    int leftByLimits() {
        return Math.min(rowsLeft, leftInPartition);
    }

    int leftInPartition() {
        return leftInPartition;
    }

    /// Remembers the key of the row that was written last, at which the next page would resume.
    void noteLastKey(byte[] key, int offset, int length) {
        lastKey.clear().writeBytes(key, offset, length);
    }

    /// Remembers the rest of the paging state, as it is after the row that was written last.
    void notePosition(int keyIndex) {
        lastKeyIndex = keyIndex;
        lastLeftInPartition = leftInPartition;
        full = isPaged() && rowCount >= pageRowsMax;
    }

    ByteWriter lastKey() {
        return lastKey;
    }

    /// The rows so far. A [RowCopier] appends up to [#rowsFree] rows and up to a length of [#lengthFree] itself.
    ByteWriter rows() {
        return rows;
    }

    int rowsFree() {
        return Math.min(pageRowsMax - rowCount, Math.min(rowsLeft, leftInPartition));
    }

    /// The length up to which rows reach no limit and need no more memory.
    long lengthFree() {
        return Math.min(pageBytesMax, Math.min(roomBytes, bytesMax));
    }

    /// Counts one or more rows that were appended to [#rows].
    void countAppended(int count, int keyIndex) {
        rowCount += count;
        rowsLeft -= count;
        leftInPartition -= count;
        notePosition(keyIndex);
    }

    /// Says where the row belongs that is taken next.
    void rank(byte[] position) {
        rank = position;
    }

    /// Keeps no more than twice as many rows as are wanted.
    private void dropFar() {
        if (sorted.size() < 2 * rowsLeft + FAR_ROWS_MIN) {
            return;
        }
        sorted.sort((a, b) -> Arrays.compareUnsigned(a.position, b.position));
        ByteWriter kept = new ByteWriter(rows.length());
        List<SortedRow> near = new ArrayList<>(rowsLeft);
        for (SortedRow row : sorted.subList(0, rowsLeft)) {
            int start = kept.length();
            kept.writeBytes(rows.array(), row.start, row.end - row.start);
            near.add(new SortedRow(row.position, start, kept.length()));
        }
        rows.clear().writeBytes(kept.array(), 0, kept.length());
        sorted.clear();
        sorted.addAll(near);
        sortedBytes = 0;
        for (SortedRow row : near) {
            sortedBytes += row.position.length + SORTED_ROW_BYTES;
        }
        rowCount = near.size();
    }

    private boolean isPaged() {
        return pageRowsMax != Integer.MAX_VALUE;
    }

    private boolean isFull() {
        return rowCount >= pageRowsMax || isPaged() && rows.length() >= pageBytesMax;
    }

    /// Counts the row that was written last.
    ///
    /// @param position by which it is sorted, if rows are
    private void count(int start, byte[] position) {
        rowCount++;
        leftInPartition--;
        if (plan().sorted()) {
            sorted.add(new SortedRow(position, start, rows.length()));
            sortedBytes += position.length + SORTED_ROW_BYTES;
        } else {
            rowsLeft--;
        }
    }

    private boolean takeIntoGroup(
            RowValues row, byte[] key, int keyOffset, int keyLength, int keyIndex) {
        if (group.isOpen() && !group.has(row, key, keyOffset, keyLength)) {
            closeGroup();
        }
        if (!group.isOpen()) {
            if (rowsLeft == 0 || leftInPartition == 0) {
                return false;
            }
            if (isFull()) {
                hasMore = true;
                group.writeEnd(lastKey, key, keyOffset, keyLength, plan().reversed());
                return false;
            }
            group.open(row, key, keyOffset, keyLength);
            if (plan().sorted()) {
                groupPosition = orderedPart(plan(), key, keyOffset, keyLength);
            }
        }
        group.add(row);
        groupKeyIndex = keyIndex;
        return true;
    }

    private void closeGroup() {
        int start = rows.length();
        group.close(slice, rows);
        boolean _ = fits(false);
        count(start, groupPosition);
        lastKeyIndex = groupKeyIndex;
        lastLeftInPartition = leftInPartition;
    }

    /// Whether the client may have the row that was written last.
    ///
    /// @param canEnd whether the page may end before it
    private boolean fits(boolean canEnd) {
        if (rows.length() > bytesMax) {
            throw ReadLimitException.INSTANCE;
        }
        return rows.length() + sortedBytes <= roomBytes || findRoom(canEnd);
    }

    /// Asks whether the client may have so much.
    ///
    /// @return false if the page ends before the row that was written last
    private boolean findRoom(boolean canEnd) {
        long bytes = rows.length() + sortedBytes;
        roomBytes = recipient.room(bytes, rowCount + 1, canEnd);
        spares.enlarge(rows);
        return bytes <= roomBytes;
    }

    /// Rows that the recipient has accepted count against its limits. The row that is being written can have any size.
    private void chargeGrowth(int bytes) {
        if (rowCount > rowsAtGrowth) {
            rowsAtGrowth = rowCount;
            Charge.refund(chargedBytes);
            chargedBytes = 0;
        }
        Charge.memory(bytes, "a row of the result");
        chargedBytes += bytes;
    }

    /// The part of a row's position that ORDER BY names; nothing for a partition without rows, which
    /// comes before all.
    private static byte[] orderedPart(SelectPlan plan, byte[] key, int keyOffset, int keyLength) {
        int start = keyOffset + RowKeys.partitionLength(key, keyOffset);
        if (key[keyOffset + keyLength - 1] != RowKeys.ROW_END) {
            return new byte[0];
        }
        int at = start;
        for (int i = 0; i < plan.sortedColumns(); i++) {
            ColumnSchema column = plan.table().clustering().get(i);
            at = column.type().skipKey(key, at, column.descending());
        }
        return Arrays.copyOfRange(key, start, at);
    }

    /// Writes the RESULT body.
    void finish(
            ByteWriter body,
            int protocolVersion,
            boolean skipMetadata,
            byte @Nullable [] changedMetadataId,
            long fingerprint) {
        Grouping grouping = plan().grouping();
        if (grouping != null && (group.isOpen() || grouping.isAll())) {
            closeGroup();
        }
        if (grouping != null && !grouping.isAll() && !hasMore && rowCount == pageRowsMax) {
            full = true;
            group.writeEnd(lastKey, plan().reversed());
        }
        byte[] state = null;
        if ((hasMore || full) && rowsLeft > 0) {
            state =
                    PagingState.encode(
                            fingerprint,
                            rowsLeft,
                            lastLeftInPartition,
                            lastKeyIndex,
                            lastKey.array(),
                            lastKey.length());
        }
        if (plan().sorted()) {
            rowCount = Math.min(rowsLeft, rowCount);
        }
        body.writeInt(ResultKind.ROWS);
        plan().metadata().write(body, protocolVersion, skipMetadata, state, changedMetadataId);
        body.writeInt(rowCount);
        if (plan().sorted()) {
            writeSorted(body);
        } else {
            body.writeBytes(rows.array(), 0, rows.length());
        }
        release();
    }

    int rowCount() {
        return rowCount;
    }

    /// Bytes of the rows that were taken.
    int length() {
        return rows.length();
    }

    long bytes() {
        return rows.array().length;
    }

    void discardGroup() {
        group.discard();
    }

    /// Between pages: leaves a large buffer to the next large page, whichever thread writes it.
    void release() {
        wasLarge = rows.length() > Recipient.FREE_BYTES;
        spares.keep(rows);
    }

    private void writeSorted(ByteWriter body) {
        boolean reversed = plan().reversed();
        sorted.sort((a, b) -> {
            int order = Arrays.compareUnsigned(a.position, b.position);
            return reversed ? -order : order;
        });
        for (int i = 0; i < rowCount; i++) {
            SortedRow row = sorted.get(i);
            body.writeBytes(rows.array(), row.start, row.end - row.start);
        }
    }
}
