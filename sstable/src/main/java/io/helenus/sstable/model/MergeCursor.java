package io.helenus.sstable.model;

import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Merges several cursors that run in the same direction. Entries with the same key are reconciled, and entries
/// shadowed by the merged range deletions are omitted. A forward merge also omits elements shadowed by a row or column
/// deletion, even one from another source.
///
/// The sources are kept in an array sorted by their current key, so a run of items from one source costs one comparison
/// each, and none once the others are exhausted. [#open] resets the cursor for reuse, and nothing is allocated once the
/// buffers have grown. Owns its sources and closes them. Not thread-safe.
///
/// # Example
///
/// Three sources hold rows of one partition, with their timestamps after the `@`. Source B deletes the range from before
/// row 2 to after row 3:
///
/// ```
/// A:  1@10       2@10
/// B:        [@20                 ]@20
/// C:             2@15  3@30            4@5
/// ```
///
/// Each step moves the sources that had the last item, and sorts them back into the queue:
///
/// | step | queue          | `emittedCount` | `covered` | result                                                 |
/// |-----:|----------------|---------------:|-----------|--------------------------------------------------------|
/// |    1 | A:1, B:[, C:2  |              1 |           | row 1@10                                               |
/// |    2 | B:[, A:2, C:2  |              1 |           | a boundary from no deletion to @20                     |
/// |    3 | A:2, C:2, B:]  |              2 | B         | nothing: reconciled to 2@15, which @20 shadows         |
/// |    4 | C:3, B:]       |              1 | B         | row 3@30, which is newer than the deletion             |
/// |    5 | B:], C:4       |              1 | B         | a boundary from @20 to no deletion                     |
/// |    6 | C:4            |              1 |           | row 4@5                                                |
///
/// B waits at its closing bound from step 3 on. Its deletion applies meanwhile because `covered` has every source with a
/// deletion in force *before* its current item. [#isConsistent] states the invariants.
public final class MergeCursor extends AbstractCursor {
    /// Sources that are opened when the merge reaches their first key.
    public interface LazySources {
        boolean isEmpty();

        /// Opens a source that may have an item at or before a key, in the direction of travel. It may reuse a cursor of the
        /// merge that has ended outside a deletion. The caller of the merge closes the cursors.
        ///
        /// @param key null for any key
        /// @return null if there is none
        @Nullable RowCursor openNext(byte @Nullable [] key, int offset, int length);

        /// Applies [RowCursor#skipTo] to the sources that have not been opened.
        void skipTo(byte[] key, int offset, int length);
    }

    /// Knows the sources well enough to tell how far a deletion shadows all of them.
    public interface ShadowedRunFinder {
        /// @param merge at an item that it omits
        /// @param timestamp of the deletion
        /// @param scopeBytes the prefix of the item's key outside which the deletion does not apply
        /// @return a key to skip to, or null
        @Nullable ByteWriter findEnd(
                RowCursor merge, boolean reversed, long timestamp, int scopeBytes);
    }

    /// A source and its current item.
    private static final class Source extends CursorItem {
        @Nullable RowCursor cursor;

        /// The first eight bytes of the key after the common prefix, which decide most comparisons.
        long leading;

        /// Whether the next source in the queue has the same key.
        boolean isTied;

        /// Its position in `covered`, while it is there.
        int coveredAt;

        /// Within [MergeCursor#deletionInForce]: the deletion after its item counts.
        boolean isPassed;

        RowCursor cursor() {
            RowCursor open = cursor;
            if (open == null) {
                throw new IllegalStateException("The cursor is closed");
            }
            return open;
        }
    }

    /// A closed cursor keeps no buffer of this size.
    private static final int LARGE_BYTES = 128 << 10;

    private static final int SHIFTED_SINGLY_MAX = 16;

    /// A seek costs about as much as so many steps.
    private static final int SHADOWED_BEFORE_SEEK = 6;

    /// Assertions check the order of so many sources, or merges of thousands would be quadratic in tests.
    private static final int ASSERTED_SOURCES_MAX = 8;

    private @Nullable LazySources unopened;
    private @Nullable ShadowedRunFinder shadowedRuns;

    private Source[] sources = {};
    private int sourceCount;
    private boolean reversed;
    private int commonBytes;

    /// The sources that are not at their end, in the order of their keys, from `head` to `sourceCount`.
    private Source[] queue = {};

    private int head;

    /// The first sources of the queue, whose item was emitted last: they move on with the next step.
    private int emittedCount;

    /// Sources with a deletion in force.
    private Source[] covered = {};

    private int coveredCount;

    private boolean started;

    /// The item of the first emitted source, whose value is replaced if it is reconciled or shadowed in part.
    private CursorItem current = new CursorItem();

    /// The deletion of the row that the walk is in, and of the column in it (forward only).
    private final ByteWriter deletedRow = new ByteWriter();

    private long rowDeletedTo = NO_DELETION;
    private final ByteWriter deletedColumn = new ByteWriter();
    private long columnDeletedTo = NO_DELETION;

    private long steps;
    private long stepsMax;

    private @Nullable LongConsumer largeEntryListener;
    private boolean hasSeenLargeEntry;

    private final ShadowedSpelling spelling = new ShadowedSpelling();
    private RowReconciler reconciler = new RowReconciler();
    private RowView row = new RowView();
    private ByteWriter merged = new ByteWriter(256);
    private ByteWriter scratch = new ByteWriter(256);

    /// Takes over `count` sources, which have not been stepped yet.
    public MergeCursor open(RowCursor[] from, int count, boolean reversed) {
        if (sources.length < count) {
            grow(count);
        }
        for (int i = 0; i < count; i++) {
            sources[i].cursor = from[i];
            sources[i].isCovered = false;
            queue[i] = sources[i];
        }
        coveredCount = 0;
        sourceCount = count;
        this.reversed = reversed;
        head = 0;
        emittedCount = 0;
        started = false;
        kind = Kind.END;
        beforeTimestamp = NO_DELETION;
        afterTimestamp = NO_DELETION;
        rowDeletedTo = NO_DELETION;
        columnDeletedTo = NO_DELETION;
        stepsMax = Long.MAX_VALUE;
        unopened = null;
        shadowedRuns = null;
        commonBytes = 0;
        spelling.reset();
        return this;
    }

    private void grow(int count) {
        int known = sources.length;
        sources = Arrays.copyOf(sources, count);
        for (int i = known; i < count; i++) {
            sources[i] = new Source();
        }
        queue = Arrays.copyOf(queue, count);
        covered = Arrays.copyOf(covered, count);
    }

    /// Declares that all keys are in one partition. Call it between [#open] and the first step.
    ///
    /// @param prefixBytes of their keys before the position; 0 for several partitions
    public void confineToPartition(int prefixBytes) {
        commonBytes = prefixBytes;
    }

    /// Adds sources. Call it between [#open] and the first step.
    public void include(LazySources more) {
        unopened = more.isEmpty() ? null : more;
    }

    /// Lets this walk seek past shadowed entries. It then also passes older range deletions, so their deletion times may
    /// be missing from the one that it reports.
    public void seekPastShadowed(ShadowedRunFinder finder) {
        shadowedRuns = finder;
    }

    /// @param listener gets the size of a large entry before that is assembled from several sources; may block or throw
    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    public void onLargeEntry(LongConsumer listener) {
        if (largeEntryListener != listener) {
            largeEntryListener = listener;
        }
    }

    /// Makes the walk end with a [RestartException] after so many steps of its sources, those
    /// over shadowed entries included: for threads that have to be free again soon.
    public MergeCursor limitSteps(long more) {
        stepsMax = steps + more;
        return this;
    }

    /// The steps of its sources since the last call. Call it between walks.
    public long takeSteps() {
        long taken = steps;
        steps = 0;
        return taken;
    }

    @Override
    public Kind next() {
        boolean there = nextWithin(Integer.MAX_VALUE);
        while (!there) {
            there = nextWithin(Integer.MAX_VALUE);
        }
        return kind;
    }

    @Override
    public boolean nextWithin(int items) {
        int left = items;
        long seekAt = SHADOWED_BEFORE_SEEK;
        while (advance()) {
            assert isConsistent();
            if (emit()) {
                return true;
            }
            if (--left <= 0) {
                return false;
            }
            if (items - left == seekAt) {
                seekAt += seekPastShadowed() ? SHADOWED_BEFORE_SEEK : seekAt;
            }
        }
        kind = Kind.END;
        deletionInForce(false); // a merge may be the source of another
        carryDeletion();
        return true;
    }

    /// Asserts what holds when a step has found its item.
    private boolean isConsistent() {
        assert emittedCount >= 1 && head + emittedCount <= sourceCount : "no source has the item";
        for (int i = head; i < Math.min(sourceCount, head + ASSERTED_SOURCES_MAX); i++) {
            Source source = queue[i];
            int order = compareWithNext(source, i);
            assert source.kind != Kind.END : "a source in the queue has ended";
            assert order <= 0 : "the queue is out of order";
            assert source.isTied == (order == 0) : "isTied contradicts the keys";
            assert i - head >= emittedCount || source.isTied == (i - head < emittedCount - 1)
                    : "the emitted sources are not those with the first key";
            assert source.isCovered
                            == (source.coveredAt < coveredCount
                                    && covered[source.coveredAt] == source)
                    : "covered must have exactly the sources with a deletion in force";
        }
        for (int i = 0; i < Math.min(coveredCount, ASSERTED_SOURCES_MAX); i++) {
            assert covered[i].isCovered && covered[i].coveredAt == i : "covered has a stale source";
        }
        return true;
    }

    /// Call it after an item has been omitted.
    ///
    /// @return whether the sources have moved
    private boolean seekPastShadowed() {
        ShadowedRunFinder finder = shadowedRuns;
        long timestamp = Math.max(afterTimestamp, deletionOfRowAndColumn());
        if (finder == null || timestamp == NO_DELETION) {
            return false;
        }
        int scopeBytes = RowKeys.partitionLength(current.keyArray, current.keyOffset);
        if (timestamp > afterTimestamp) {
            boolean isOfRow = timestamp == rowDeletedTo && isUnder(deletedRow);
            scopeBytes = isOfRow ? deletedRow.length() : deletedColumn.length();
        }
        ByteWriter end = finder.findEnd(this, reversed, timestamp, scopeBytes);
        if (end != null) {
            seek(end.array(), 0, end.length());
        }
        return end != null;
    }

    /// Opens the sources that may have an item before the first of the queue.
    private void openReached(LazySources more) {
        while (!more.isEmpty()) {
            Source first = head == sourceCount ? null : queue[head];
            RowCursor cursor =
                    first == null
                            ? more.openNext(null, 0, 0)
                            : more.openNext(first.keyArray, first.keyOffset, first.keyLength);
            if (cursor == null) {
                return;
            }
            Source source = spareSource();
            source.cursor = cursor;
            queue[--head] = source;
            stepFirst(1);
        }
        unopened = null;
    }

    /// An unused source, with a free place for it before the queue.
    private Source spareSource() {
        for (int i = sourceCount - 1; head > 0 && i >= 0; i--) {
            if (sources[i].kind == Kind.END && !sources[i].isCovered) {
                return sources[i];
            }
        }
        if (sourceCount == sources.length) {
            grow(2 * sourceCount + 1);
        }
        System.arraycopy(queue, head, queue, head + 1, sourceCount - head);
        head++;
        sources[sourceCount].isCovered = false;
        return sources[sourceCount++];
    }

    /// Moves the sources on whose item was the last, and finds those that have the next.
    ///
    /// @return false at the end
    private boolean advance() {
        if (unopened != null) {
            stepFirst(started ? emittedCount : sourceCount);
            openReached(unopened);
        } else if (emittedCount != 1) {
            stepFirst(started ? emittedCount : sourceCount);
        } else if (stepLeader()) {
            return true;
        }
        if (head == sourceCount) {
            emittedCount = 0;
            return false;
        }
        int last = head;
        while (queue[last].isTied) {
            last++;
        }
        emittedCount = last + 1 - head;
        return true;
    }

    /// [#stepFirst] for one source, which is the usual case.
    ///
    /// @return whether that source alone has the next item
    private boolean stepLeader() {
        int position = head;
        Source leader = queue[position];
        if (!move(leader)) {
            head++;
            return false;
        }
        int order = compareWithNext(leader, position);
        if (order >= 0) {
            sink(leader, position, order);
        }
        return order < 0;
    }

    /// Moves the first sources of the queue on, the last of them first: the rest of the queue is then always sorted.
    private void stepFirst(int count) {
        started = true;
        emittedCount = 0;
        int position = head + count - 1;
        for (int left = count; left > 0; left--) {
            Source source = queue[position];
            if (move(source)) {
                sink(source, position, compareWithNext(source, position));
                position--;
            } else {
                System.arraycopy(queue, head, queue, head + 1, position - head);
                head++;
            }
        }
    }

    /// @return whether the source has come to another item
    private boolean move(Source source) {
        if (++steps > stepsMax) {
            throw RestartException.WORK;
        }
        boolean wasCovered = source.isCovered;
        source.cursor().nextInto(source);
        if (source.isCovered != wasCovered) {
            updateCovered(source);
        }
        if (source.kind == Kind.END) {
            return false;
        }
        // A shorter remainder is read from the key's end, and padded with zeros.
        int at = Math.min(commonBytes, source.keyLength - Long.BYTES);
        source.leading =
                at < 0
                        ? 0
                        : ByteWriter.getLong(source.keyArray, source.keyOffset + at)
                                << Byte.SIZE * (commonBytes - at);
        return true;
    }

    private void updateCovered(Source source) {
        if (source.isCovered) {
            source.coveredAt = coveredCount;
            covered[coveredCount++] = source;
        } else {
            Source last = covered[--coveredCount];
            last.coveredAt = source.coveredAt;
            covered[last.coveredAt] = last;
        }
    }

    /// Moves a source back in the queue, to before the first one whose key does not precede its own.
    ///
    /// @param firstOrder from [#compareWithNext]
    private void sink(Source source, int position, int firstOrder) {
        int low = position + (firstOrder > 0 ? 2 : 1);
        int high = firstOrder > 0 ? sourceCount : low;
        boolean isTied = firstOrder == 0;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(source, queue[middle]);
            if (order > 0) {
                low = middle + 1;
            } else {
                high = middle;
                isTied = order == 0;
            }
        }
        source.isTied = isTied;
        if (low - position > SHIFTED_SINGLY_MAX) {
            System.arraycopy(queue, position + 1, queue, position, low - position - 1);
        } else {
            for (int i = position + 1; i < low; i++) {
                queue[i - 1] = queue[i];
            }
        }
        queue[low - 1] = source;
    }

    private int compareWithNext(Source source, int position) {
        return position + 1 == sourceCount ? -1 : compare(source, queue[position + 1]);
    }

    /// In the direction of travel.
    private int compare(Source a, Source b) {
        int order = Long.compareUnsigned(a.leading, b.leading);
        if (order == 0) {
            order =
                    RowKeys.compare(
                            a.keyArray,
                            a.keyOffset,
                            a.keyLength,
                            b.keyArray,
                            b.keyOffset,
                            b.keyLength);
        }
        return reversed ? -order : order;
    }

    private boolean emit() {
        if (current != queue[head]) {
            current = queue[head];
        }
        setKind(current.kind);
        return kind == Kind.BOUNDARY ? emitBoundary() : emitEntry();
    }

    private boolean emitBoundary() {
        spelling.reset();
        deletionInForce(false);
        long timestamp = afterTimestamp;
        int time = afterTime;
        deletionInForce(true);
        beforeTimestamp = timestamp;
        beforeTime = time;
        return beforeTimestamp != afterTimestamp || beforeTime != afterTime;
    }

    private boolean emitEntry() {
        if (current.isDeferred) {
            loadValue(queue[head]);
        }
        for (int i = 1; i < emittedCount; i++) {
            Source other = queue[head + i];
            if (other.isDeferred) {
                loadValue(other);
                reconcile(other);
                other.clearValue();
            } else {
                reconcile(other);
            }
        }
        if (coveredCount == 0
                && kind == Kind.ROW
                && (current.valueArray[current.valueOffset] & Cells.ROW_DELETION) == 0) {
            beforeTimestamp = NO_DELETION;
            afterTimestamp = NO_DELETION;
            rowDeletedTo = NO_DELETION;
            return true;
        }
        return applyDeletions();
    }

    private void loadValue(Source source) {
        hasSeenLargeEntry = true;
        source.cursor().loadValueInto(source);
    }

    /// @return whether anything remains of the current entry
    private boolean applyDeletions() {
        if (coveredCount > 0) {
            deletionInForce(false);
        } else {
            afterTimestamp = NO_DELETION;
        }
        carryDeletion();
        long deletedTo = afterTimestamp;
        if (!reversed && kind != Kind.ROW && !isNewerThanRowAndColumn()) {
            deletedTo = Math.max(deletedTo, deletionOfRowAndColumn());
        }
        if (deletedTo != NO_DELETION) {
            scratch.clear();
            switch (reconciler.dropShadowed(
                    current.valueArray,
                    current.valueOffset,
                    current.valueLength,
                    deletedTo,
                    scratch)) {
                case ALL -> {}
                case SOME -> takeScratch();
                case NONE -> {
                    if (kind != Kind.ROW || !spelling.replaces(this, reversed, row)) {
                        return false;
                    }
                    current = spelling;
                }
            }
            if (kind != Kind.ROW && spelling.precedes(this, reversed)) {
                current = spelling;
                kind = Kind.ROW;
                emittedCount = 0; // the next step merges the element again
            }
        }
        if (!reversed) {
            noteDeletion();
        }
        return true;
    }

    private void reconcile(CursorItem other) {
        byte[] array = other.valueArray;
        int offset = other.valueOffset;
        int length = other.valueLength;
        int order =
                reconciler.superseding(
                        array,
                        offset,
                        length,
                        current.valueArray,
                        current.valueOffset,
                        current.valueLength);
        if (order > 0) {
            current.setValue(array, offset, length);
        } else if (order == 0) {
            if (length > LARGE_BYTES - current.valueLength) {
                beforeLargeEntry(Math.addExact(length, current.valueLength));
            }
            reconciler.merge(
                    current.valueArray,
                    current.valueOffset,
                    current.valueLength,
                    array,
                    offset,
                    length,
                    scratch.clear());
            takeScratch();
        }
    }

    private void beforeLargeEntry(int bytes) {
        hasSeenLargeEntry = true;
        if (largeEntryListener != null) {
            largeEntryListener.accept(bytes);
        }
        if (scratch.array().length < bytes) {
            scratch.release(); // or it would be copied, and double
            scratch.ensure(bytes);
        }
    }

    private void takeScratch() {
        ByteWriter written = scratch;
        scratch = merged;
        merged = written;
        current.setValue(written.array(), 0, written.length());
    }

    /// Sets the "after" fields to the newest deletion over all sources at the emitted key. A source
    /// that is at its end still says what deletion its range ends in.
    private void deletionInForce(boolean afterEmitted) {
        afterTimestamp = NO_DELETION;
        afterTime = 0;
        int passed = afterEmitted ? emittedCount : 0;
        for (int i = 0; i < passed; i++) {
            Source source = queue[head + i];
            source.isPassed = true;
            take(source.cursor().afterTimestamp(), source.cursor().afterDeletionTime());
        }
        for (int i = 0; i < coveredCount; i++) {
            if (!covered[i].isPassed) {
                RowCursor source = covered[i].cursor();
                take(source.beforeTimestamp(), source.beforeDeletionTime());
            }
        }
        for (int i = 0; i < passed; i++) {
            queue[head + i].isPassed = false;
        }
    }

    private void take(long timestamp, int time) {
        if (timestamp == NO_DELETION) {
            return;
        }
        afterTime = afterTimestamp == NO_DELETION ? time : Cells.later(time, afterTime);
        afterTimestamp = Math.max(timestamp, afterTimestamp);
    }

    private void noteDeletion() {
        switch (kind) {
            case ROW -> {
                rowDeletedTo = NO_DELETION;
                if ((current.valueArray[current.valueOffset] & Cells.ROW_DELETION) != 0) {
                    row.wrap(current.valueArray, current.valueOffset, current.valueLength);
                    rowDeletedTo = row.deletionTimestamp();
                    deletedRow
                            .clear()
                            .writeBytes(current.keyArray, current.keyOffset, current.keyLength);
                }
            }
            case COLUMN_DELETION -> {
                columnDeletedTo =
                        ByteWriter.getLong(
                                current.valueArray,
                                current.valueOffset + 2); // flags, suffix length
                deletedColumn
                        .clear()
                        .writeBytes(current.keyArray, current.keyOffset, current.keyLength);
            }
            case ELEMENT, BOUNDARY, END -> {}
        }
    }

    /// An inserted collection is newer than its own column deletion, so its elements need no comparison of keys.
    private boolean isNewerThanRowAndColumn() {
        return ElementView.timestamp(current.valueArray, current.valueOffset)
                > Math.max(rowDeletedTo, columnDeletedTo);
    }

    private long deletionOfRowAndColumn() {
        long deletedTo = NO_DELETION;
        if (rowDeletedTo != NO_DELETION && isUnder(deletedRow)) {
            deletedTo = rowDeletedTo;
        }
        if (columnDeletedTo != NO_DELETION && kind == Kind.ELEMENT && isUnder(deletedColumn)) {
            deletedTo = Math.max(deletedTo, columnDeletedTo);
        }
        return deletedTo;
    }

    private boolean isUnder(ByteWriter prefix) {
        return RowKeys.startsWith(current.keyArray, current.keyOffset, current.keyLength, prefix);
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        if (!reversed) {
            spelling.reset();
        }
        seek(key, offset, length);
    }

    private void seek(byte[] key, int offset, int length) {
        if (unopened != null) {
            unopened.skipTo(key, offset, length);
        }
        int count = started ? emittedCount : sourceCount;
        while (head + count < sourceCount && precedes(queue[head + count], key, offset, length)) {
            count++;
        }
        for (int i = 0; i < count; i++) {
            queue[head + i].cursor().skipTo(key, offset, length);
        }
        stepFirst(count);
    }

    /// Whether a skip to the key passes over the source's current item.
    private boolean precedes(Source source, byte[] key, int offset, int length) {
        int order =
                RowKeys.compare(
                        source.keyArray, source.keyOffset, source.keyLength, key, offset, length);
        return reversed ? order >= 0 : order < 0;
    }

    /// How many sources had the current item.
    public int sourcesMerged() {
        return Math.max(1, emittedCount);
    }

    @Override
    public byte[] keyArray() {
        return current.keyArray;
    }

    @Override
    public int keyOffset() {
        return current.keyOffset;
    }

    @Override
    public int keyLength() {
        return current.keyLength;
    }

    @Override
    public byte[] valueArray() {
        return current.valueArray;
    }

    @Override
    public int valueOffset() {
        return current.valueOffset;
    }

    @Override
    public int valueLength() {
        return current.valueLength;
    }

    @Override
    public int beforeDeletionTime() {
        return beforeTimestamp == NO_DELETION ? 0 : beforeTime;
    }

    @Override
    public int afterDeletionTime() {
        return afterTimestamp == NO_DELETION ? 0 : afterTime;
    }

    @Override
    public void close() {
        for (int i = 0; i < sourceCount; i++) {
            sources[i].cursor().close();
            sources[i].cursor = null;
            sources[i].clear();
        }
        if (hasSeenLargeEntry) {
            hasSeenLargeEntry = false;
            merged.release();
            scratch.release();
            reconciler = new RowReconciler();
            row = new RowView();
        }
        unopened = null;
        coveredCount = 0;
        sourceCount = 0;
        head = 0;
        emittedCount = 0;
        kind = Kind.END;
    }
}
