package io.helenus.engine.query.select;

import io.helenus.engine.query.Recipient;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.selector.RowValues;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ReadLimitException;
import io.helenus.sstable.model.RowKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the rows or groups of a page, and enforces the limits. Reusable; not thread-safe.
final class PageWriter {
    /// Bounds the first page of a query without a `LIMIT`, which would otherwise outlast a driver's timeout on a large heap.
    private static final int UNLIMITED_PAGE_BYTES_MAX = 64 << 20;

    /// A seek costs about as much as stepping over so many rows.
    private static final int ROWS_BEFORE_SEEK = 4;

    private long bytesMax;
    private final SpareBuffers spares;
    private final PagingCipher cipher;
    private @Nullable SelectPlan plan;
    private final ByteWriter rows = new ByteWriter(1024, this::chargeGrowth);

    /// The growth of [#rows] that is charged to the request, because the recipient has not accounted for it yet.
    private long chargedBytes;

    private int rowsAtGrowth;

    private final Slice slice = new Slice();
    private int rowCount;
    private int pageRowsMax;
    private int pageBytesMax;
    private int pageBytesUsual;

    /// The most memory that a first page gets; 0 for other pages, which end early without a warning.
    private int firstPageBytes;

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

    private final ByteWriter lastKey = new ByteWriter(64);
    private int lastKeyIndex;
    private int lastLeftInPartition;

    private final RowGroup group;

    /// The plan's grouping if the reader may skip all but the first row of a group; otherwise null.
    private @Nullable Grouping skipped;

    /// The rows of the current partition that were added to the last group.
    private int groupedRows;

    private int groupKeyIndex;
    private final SortedRows sorted = new SortedRows(rows);
    private boolean isSorted;
    private long sortedBytes;

    PageWriter(Evaluation evaluation, SpareBuffers spares, PagingCipher cipher) {
        this.cipher = cipher;
        group = new RowGroup(evaluation);
        this.spares = spares;
    }

    /// @param bytesLimit of a page, beyond which the read fails
    void start(SelectPlan selectPlan, Request request, int limit, long bytesLimit) {
        bytesMax = bytesLimit;
        plan = selectPlan;
        pageBytesUsual = request.pageBytesMax;
        pageBytesMax = pageBytesUsual;
        recipient = request.recipient;
        roomBytes = Recipient.FREE_BYTES;
        rowsAtGrowth = 0;
        chargedBytes = 0;
        sortedBytes = 0;
        isSorted = selectPlan.sorted();
        int pageSize = isSorted && selectPlan.hasOnePage() ? 0 : request.pageSize;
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
        firstPageBytes = 0;
        skipped = null;
        groupedRows = 0;
        if (!selectPlan.simpleRow() && isPaged() && request.pagingState == null) {
            startFirstPage(limit);
        }
        if (isSorted) {
            long pageBytes = isPaged() ? pageBytesMax : Long.MAX_VALUE / 2;
            long heldBytes = firstPageBytes > pageBytes ? firstPageBytes : Long.MAX_VALUE;
            sorted.start(
                    Math.min(pageRowsMax, limit), pageBytes, Math.min(heldBytes, 2 * pageBytes));
        } else {
            sorted.clear(); // of a read that has failed
        }
        Grouping grouping = selectPlan.grouping();
        if (grouping != null) {
            group.start(selectPlan, grouping);
        }
    }

    private void startFirstPage(int limit) {
        firstPageBytes = recipient.beginFirstPage(pageBytesMax);
        // A sort also holds rows that it drops later.
        int bytes = isSorted ? firstPageBytes / 4 * 3 : firstPageBytes;
        if (bytes > pageBytesUsual) {
            pageBytesMax = limit <= pageRowsMax ? bytes : Math.min(bytes, UNLIMITED_PAGE_BYTES_MAX);
        }
    }

    /// After [#start]: lets the reader skip the rows that do not change the result of their group.
    void skipUnusedRows() {
        Grouping grouping = plan().grouping();
        skipped = grouping != null && grouping.firstRowSuffices() ? grouping : null;
    }

    /// After [#start], for a result whose clients always continue from its last row.
    void useOrdinarySize() {
        pageBytesMax = pageBytesUsual;
        firstPageBytes = 0;
    }

    /// After [#finish]: whether a first page has ended for lack of memory.
    boolean isCutShort() {
        return hasMore && firstPageBytes > 0 && rowsLeft > 0 && rowCount < pageRowsMax;
    }

    /// An unfinished page of an unsorted result.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Saved(
            byte[] rows,
            int rowCount,
            int leftInPartition,
            byte[] lastKey,
            int lastKeyIndex,
            int lastLeftInPartition,
            @Nullable RowGroup group,
            int groupKeyIndex) {}

    Saved save() {
        return new Saved(
                rows.toArray(),
                rowCount,
                leftInPartition,
                lastKey.toArray(),
                lastKeyIndex,
                lastLeftInPartition,
                plan().aggregates() ? group.detach() : null,
                groupKeyIndex);
    }

    /// After [#start] for the same request.
    void restore(Saved saved) {
        rows.writeBytes(saved.rows);
        rowCount = saved.rowCount;
        rowsLeft -= rowCount;
        leftInPartition = saved.leftInPartition;
        lastKey.clear().writeBytes(saved.lastKey);
        lastKeyIndex = saved.lastKeyIndex;
        lastLeftInPartition = saved.lastLeftInPartition;
        groupKeyIndex = saved.groupKeyIndex;
        if (saved.group != null) {
            group.takeOver(saved.group);
        }
    }

    private SelectPlan plan() {
        return Preconditions.present(plan, "Not started");
    }

    void startPartition(int limit) {
        leftInPartition = limit;
        groupedRows = 0;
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
        return leftInPartition == 0
                || groupedRows > 0 && skipped != null && skipped.needsOneRowPerPartition();
    }

    /// Writes the bound behind the open group, if its other rows are not needed and a seek is worth it.
    ///
    /// @return whether it has
    boolean writeGroupEnd(ByteWriter out) {
        if (skipped == null || groupedRows < ROWS_BEFORE_SEEK) {
            return false;
        }
        groupedRows = 0;
        group.writeEnd(out, plan().reversed());
        return true;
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
        if (isSorted) {
            setSortKey(row, key, keyOffset, keyLength, keyIndex);
            if (admitSorted()) {
                int start = rows.length();
                Selector.writeAll(plan().selectors(), row, slice, rows);
                addSorted(start);
            }
            return true;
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
        count();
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
            firstPageBytes = 0; // it ends at its row count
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
        sorted.setKey(position);
    }

    SortedRows sorted() {
        return sorted;
    }

    private void setSortKey(RowValues row, byte[] key, int offset, int length, int keyIndex) {
        ColumnOrdering ordering = plan().ordering();
        if (ordering != null) {
            sorted.setKey(ordering, row, key, offset, length);
        } else if (plan().sortedColumns() > 0) {
            sorted.setKey(plan(), key, offset, length, keyIndex);
        }
    }

    /// Counts a row or group of a sorted result, and returns whether it may belong to this page.
    private boolean admitSorted() {
        leftInPartition--;
        if (!sorted.isAfterPage()) {
            return !sorted.isBeforePage();
        }
        if (plan().sortedColumns() > 0 && !plan().table().isVirtual()) {
            leftInPartition = 0; // its other rows sort later still
        }
        return false;
    }

    private void addSorted(int start) {
        sorted.add(start);
        if (rows.length() > bytesMax) {
            sorted.trim();
        }
        rowCount = sorted.size();
        rowsAtGrowth = rowCount - 1; // the count does not grow with each accepted row
        sortedBytes = sorted.keyBytes();
        boolean _ = fits(false);
    }

    private boolean isPaged() {
        return pageRowsMax != Integer.MAX_VALUE;
    }

    private boolean isFull() {
        return rowCount >= pageRowsMax || isPaged() && rows.length() >= pageBytesMax;
    }

    /// Counts the row that was written last.
    private void count() {
        rowCount++;
        leftInPartition--;
        rowsLeft--;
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
            if (!isSorted && isFull()) {
                hasMore = true;
                group.writeEnd(lastKey, key, keyOffset, keyLength, plan().reversed());
                return false;
            }
            group.open(row, key, keyOffset, keyLength);
            groupedRows = 0;
            if (isSorted) {
                setSortKey(row, key, keyOffset, keyLength, keyIndex);
            }
        }
        group.add(row);
        groupedRows++;
        groupKeyIndex = keyIndex;
        return true;
    }

    /// Adds a row to the open group several times.
    void addToGroup(RowValues row, int times) {
        for (int i = 0; i < times; i++) {
            group.add(row);
        }
    }

    private void closeGroup() {
        int start = rows.length();
        group.close(slice, rows);
        if (!isSorted) {
            boolean _ = fits(false);
            count();
        } else if (admitSorted()) {
            addSorted(start);
        } else {
            rows.setLength(start);
        }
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
        if (!canEnd && firstPageBytes > pageBytesUsual) {
            // A group, sibling or sorted row that crosses the limit must not fail the query.
            bytes = Math.min(bytes, firstPageBytes);
        }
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

    /// Writes the RESULT body.
    void finish(
            ByteWriter body,
            int protocolVersion,
            boolean skipMetadata,
            byte @Nullable [] changedMetadataId,
            int stateVersion,
            long fingerprint) {
        Grouping grouping = plan().grouping();
        if (grouping != null && (group.isOpen() || grouping.isAll())) {
            closeGroup();
        }
        if (isSorted) {
            endSorted();
        } else if (grouping != null && !grouping.isAll() && !hasMore && rowCount == pageRowsMax) {
            full = true;
            group.writeEnd(lastKey, plan().reversed());
        }
        byte[] state = null;
        if ((hasMore || full) && rowsLeft > 0) {
            state =
                    PagingState.encode(
                            stateVersion,
                            fingerprint,
                            rowsLeft,
                            lastLeftInPartition,
                            lastKeyIndex,
                            lastKey.array(),
                            lastKey.length());
            state = cipher.encrypt(state, plan());
        }
        body.writeInt(ResultKind.ROWS);
        plan().metadata().write(body, protocolVersion, skipMetadata, state, changedMetadataId);
        body.writeInt(rowCount);
        if (isSorted) {
            sorted.write(body);
            sorted.clear();
        } else {
            body.writeBytes(rows.array(), 0, rows.length());
        }
        release();
    }

    private void endSorted() {
        sorted.trim();
        rowCount = sorted.size();
        rowsLeft -= rowCount;
        byte[] cutoff = sorted.cutoff();
        if (cutoff != null && rowsLeft > 0) {
            hasMore = true;
            noteLastKey(cutoff, 0, cutoff.length);
            lastKeyIndex = 0;
            lastLeftInPartition = 0;
        }
    }

    int rowCount() {
        return rowCount;
    }

    /// Bytes of the rows that were taken.
    int length() {
        return rows.length();
    }

    long bytes() {
        return rows.array().length + lastKey.array().length + sorted.retainedBytes();
    }

    void discardGroup() {
        group.discard();
    }

    /// Between pages: leaves a large buffer to the next large page, whichever thread writes it.
    void release() {
        wasLarge = rows.length() > Recipient.FREE_BYTES;
        spares.keep(rows);
    }
}
