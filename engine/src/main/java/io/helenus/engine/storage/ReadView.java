package io.helenus.engine.storage;

import io.helenus.engine.storage.budget.BlockMemory;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.lifecycle.FileRuns;
import io.helenus.engine.storage.lifecycle.TableFile;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.lifecycle.ViewPins;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.memtable.MemtablePrefetcher;
import io.helenus.engine.storage.memtable.MemtableRow;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.engine.storage.read.RunCursor;
import io.helenus.engine.storage.read.ScanMemory;
import io.helenus.engine.storage.read.UndroppedCursor;
import io.helenus.engine.util.Preconditions;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.DeferredValues;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTablePoint;
import io.helenus.sstable.file.SSTablePrefetcher;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.BlockNotCachedException;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PartitionBatch;
import io.helenus.sstable.model.Projection;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A pinned view of a table for reading. Its set of memtables and SSTables stays the same, and none of them is freed,
/// until it is closed. Concurrent writes to the active memtable may be visible, but cursors that are opened in sequence
/// over parts of one partition all see the partition as the first one did. Obtained from [TableStore#read]; confined to
/// the thread of its [ReadContext], which pools it.
public final class ReadView implements AutoCloseable {
    private static final int[] UNKNOWN = {};

    /// Entries that a cursor on an event loop steps over, shadowed ones included.
    private static final int LOOP_STEPS_MAX = 2_048;

    /// The blocks of a smaller table stay in the CPU's caches.
    private static final int PREFETCHED_FILE_BYTES_MIN = 2 << 20;

    /// The cursors of so many SSTables hold megabytes.
    private static final int MANY_SOURCES = 256;

    private final ReadContext context;
    private final ViewPins pins;
    private final ViewPins.Slot slot;
    private @Nullable View view;
    private @Nullable TableStore table;

    /// Null in all tables but those that have a dropped column again.
    private @Nullable DroppedCells hidden;

    private @Nullable UndroppedCursor undropped;

    /// Null unless the table has discarded a file whose rows have not been restored.
    private @Nullable MissingRanges missing;

    private @Nullable Projection projection;
    private boolean keepsSiblings;

    // One for each source; every walk uses them again, however many a read makes.
    private final List<MemtableCursor> memtableCursors = new ArrayList<>();
    private final List<MemtableCursor> holders = new ArrayList<>();
    private final List<SSTableCursor> sstableCursors = new ArrayList<>();
    private final List<@Nullable TableFile> walked = new ArrayList<>();
    private int sstablesInWalk;
    private int looksAtOpen;
    private int mostLooksOfWalk;
    private @Nullable MergeCursor merge;
    private long scanBytes;

    private final LongConsumer onLargeRow = this::reserve;
    private final DeferredValues deferred = new DeferredValues(onLargeRow);
    private @Nullable Job job;
    private boolean mayWait;
    private BlockMemory.@Nullable Reservation reservation;

    ReadView(ReadContext context, ViewPins pins, ViewPins.Slot slot) {
        this.context = context;
        this.pins = pins;
        this.slot = slot;
    }

    ReadView open(TableStore of) {
        table = of;
        looksAtOpen = context.looks();
        mostLooksOfWalk = 0;
        projection = null;
        job = null;
        // Ranges become missing before their file leaves, and present after its replacements come.
        MissingRanges before = of.missingRanges();
        view = pins.pin(slot, of.tracker());
        MissingRanges after = of.missingRanges();
        missing = after == null ? before : after;
        TableSettings settings = of.settings();
        keepsSiblings = settings.keepsSiblings();
        DroppedCells dropped = settings.dropped();
        hidden = dropped == null || !dropped.hidesFromReads() ? null : dropped;
        return this;
    }

    /// Lets the cursors of this view omit unneeded values before they merge a row from several sources, which would copy
    /// those values.
    ///
    /// @param applied null to omit nothing
    public void project(@Nullable Projection applied) {
        projection = applied;
    }

    /// Attributes the large rows of this view's cursors to a background job.
    ///
    /// @param reader null for a request
    public void readFor(@Nullable Job reader) {
        job = reader;
    }

    /// Whether this view has a part of the budget for large rows, which it keeps until it is closed.
    public boolean holdsBlockMemory() {
        return reservation != null && reservation.isHeld();
    }

    private void reserve(long rowBytes) {
        if (rowBytes >= BlockMemory.LARGE_BYTES) {
            reservation().cover(rowBytes);
        }
    }

    private BlockMemory.Reservation reservation() {
        if (!mayWait) {
            throw BlockNotCachedException.INSTANCE;
        }
        if (reservation == null) {
            reservation = table().engine().blockReservation(job, table());
        }
        return reservation;
    }

    public TableStore table() {
        return Objects.requireNonNull(table, "The view is closed");
    }

    public ReadContext context() {
        return context;
    }

    /// The pinned memtables and SSTables.
    public View view() {
        return Preconditions.present(view, "The view is closed");
    }

    /// A walk over `[start, end)`, keys or bounds of any form, over everything that the table has
    /// there: reconciled, without what deletions shadow. The arrays are borrowed until this view is
    /// closed or asked for its next cursor, and so is the cursor: there is one at a time.
    ///
    /// @param end null to go on to the last key
    /// @throws io.helenus.sstable.model.BlockNotCachedException if the mode is `CACHED` and a block is
    ///     not in memory: here, and from the cursor; also from a cursor that has gone far
    /// @throws CorruptSSTableException if a block is damaged: here, and from the cursor
    public RowCursor cursor(
            byte[] start,
            int startOffset,
            int startLength,
            byte @Nullable [] end,
            int endOffset,
            int endLength,
            boolean reversed,
            ReadMode mode) {
        View from = view();
        endWalk();
        requirePresent(start, startOffset, startLength, end, endOffset, endLength);
        byte[] endArray = end == null ? start : end;
        int endBytes = end == null ? -1 : endLength;
        RowCursor[] sources = context.sources(from.memtables.length + from.sstables.length);
        int count = 0;
        boolean onePartition =
                isOnePartition(start, startOffset, startLength, endArray, endOffset, endBytes);
        for (int i = 0; i < from.memtables.length; i++) {
            Memtable memtable = from.memtables[i].memtable();
            MemtableCursor holder = memtableCursor(holders, i);
            if (onePartition) {
                holder.hold(memtable, start, startOffset, startLength);
            }
            sources[count++] =
                    memtableCursor(memtableCursors, i)
                            .skippingDeleted(keepsSiblings)
                            .heldBy(holder)
                            .open(
                                    memtable,
                                    start,
                                    startOffset,
                                    startLength,
                                    endArray,
                                    endOffset,
                                    endBytes,
                                    reversed);
        }
        FileRuns runs = from.runs;
        for (int run = 0; run < runs.count(); run++) {
            int first = runs.seek(runs.begin(run), runs.end(run), start, startOffset, startLength);
            int last = runs.seekEnd(first, runs.end(run), endArray, endOffset, endBytes);
            if (!onePartition && last - first > 1) {
                sources[count++] =
                        new RunCursor(context.onRead, nextSSTableCursor(null))
                                .open(
                                        runs,
                                        first,
                                        last,
                                        start,
                                        startOffset,
                                        startLength,
                                        end,
                                        endOffset,
                                        endLength,
                                        reversed,
                                        mode);
                continue;
            }
            for (int i = first; i < last; i++) {
                TableFile sstable = runs.file(i);
                if (onePartition
                        && !sstable.mayHoldPositions(
                                start, startOffset, startLength, endArray, endOffset, endBytes)) {
                    continue;
                }
                SSTableCursor cursor =
                        nextSSTableCursor(sstable)
                                .open(
                                        sstable.reader(),
                                        start,
                                        startOffset,
                                        startLength,
                                        end,
                                        endOffset,
                                        endLength,
                                        reversed,
                                        mode);
                if (!onePartition
                        || cursor.defer(context.point)
                        || mayHoldPartition(sstable, start, startOffset, mode)) {
                    sources[count++] = cursor;
                }
            }
        }
        return merge(sources, count, reversed, mode);
    }

    private RowCursor merge(RowCursor[] sources, int count, boolean reversed, ReadMode mode) {
        if (mode == ReadMode.SCAN) {
            readAhead();
        }
        if (projection != null && count > 1) {
            for (int i = 0; i < count; i++) {
                sources[i] = projection.omitValues(sources[i]);
            }
        }
        MergeCursor walk = merge == null ? context.takeMergeCursor() : merge;
        merge = walk;
        mayWait = mode != ReadMode.CACHED;
        deferred.shareAmong(count);
        if (count >= MANY_SOURCES) {
            reservation().coverCursors(ScanMemory.heldBytes(view().sstables, count));
        }
        context.work().addCursors(count);
        walk.onLargeEntry(onLargeRow);
        walk.open(sources, count, reversed);
        RowCursor limited = mode == ReadMode.CACHED ? walk.limitSteps(LOOP_STEPS_MAX) : walk;
        DroppedCells dropped = hidden;
        return dropped == null ? limited : undropped().open(limited, dropped);
    }

    private void requirePresent(
            byte[] start,
            int startOffset,
            int startLength,
            byte @Nullable [] end,
            int endOffset,
            int endLength) {
        if (missing != null) {
            missing.requirePresent(
                    startLength < RowKeys.TOKEN_BYTES
                            ? Long.MIN_VALUE
                            : RowKeys.token(start, startOffset),
                    end != null && endLength >= RowKeys.TOKEN_BYTES
                            ? RowKeys.token(end, endOffset)
                            : Long.MAX_VALUE);
        }
    }

    private UndroppedCursor undropped() {
        UndroppedCursor known = undropped;
        if (known == null) {
            known = new UndroppedCursor();
            undropped = known;
        }
        return known;
    }

    /// Closes what the last walk used; holders hold on, as the next one may be in the same partition.
    private void endWalk() {
        noteLooks();
        MergeCursor last = merge;
        if (last != null) {
            last.close();
        }
        for (int i = 0; i < sstablesInWalk; i++) {
            sstableCursors.get(i).close(); // those, too, that the merge did not get
        }
        sstablesInWalk = 0;
        giveBackScanMemory();
    }

    /// The most SSTables that one cursor has read, or else those of the row lookups. Call it after the last cursor.
    public int sstablesRead() {
        noteLooks();
        return mostLooksOfWalk > 0 ? mostLooksOfWalk : context.looks() - looksAtOpen;
    }

    /// Into how many files a walk has to look turns out on its way.
    private void noteLooks() {
        int before = context.looks();
        for (int i = 0; i < walked.size(); i++) {
            TableFile sstable = walked.get(i);
            if (sstable != null && sstableCursors.get(i).hasLooked()) {
                context.noteLook(sstable);
            }
        }
        walked.clear();
        mostLooksOfWalk = Math.max(mostLooksOfWalk, context.looks() - before);
    }

    private void giveBackScanMemory() {
        if (scanBytes > 0) {
            context.scanMemory.giveBack(scanBytes);
            scanBytes = 0;
        }
    }

    /// Gives the walk's files what there is to read ahead.
    private void readAhead() {
        int readAhead = context.scanMemory.take(sstablesInWalk);
        scanBytes = ScanMemory.bytes(sstablesInWalk, readAhead);
        for (int i = 0; i < sstablesInWalk; i++) {
            SSTableCursor _ = sstableCursors.get(i).readAhead(readAhead);
        }
    }

    private MemtableCursor memtableCursor(List<MemtableCursor> cursors, int memtable) {
        if (memtable == cursors.size()) {
            cursors.add(context.takeMemtableCursor());
        }
        return cursors.get(memtable);
    }

    /// @param sstable that it is for; null if it says itself what it looks into
    private SSTableCursor nextSSTableCursor(@Nullable TableFile sstable) {
        walked.add(sstable);
        if (sstablesInWalk == sstableCursors.size()) {
            sstableCursors.add(context.takeSSTableCursor().deferValues(deferred));
        }
        return sstableCursors.get(sstablesInWalk++);
    }

    private static boolean isOnePartition(
            byte[] start,
            int startOffset,
            int startLength,
            byte[] end,
            int endOffset,
            int endLength) {
        if (startLength <= RowKeys.PARTITION_KEY_OFFSET) {
            return false;
        }
        int prefix = RowKeys.partitionLength(start, startOffset);
        return startLength >= prefix
                && endLength >= prefix
                && RowKeys.startsWith(end, endOffset, endLength, start, startOffset, prefix);
    }

    private boolean mayHoldPartition(TableFile sstable, byte[] key, int offset, ReadMode mode) {
        ReadMode filterMode = mode == ReadMode.SCAN ? ReadMode.FILL : mode;
        try {
            return context.point.mayContainPartition(sstable.reader(), key, offset, filterMode);
        } catch (CorruptSSTableException e) {
            sstable.noteDamage(e);
            throw e;
        }
    }

    /// Pins a partition as a cursor does, unless it is pinned. Within one [#view], each write to it raises the result.
    public long pinPartition(byte[] key, int length) {
        long sequences = 0;
        for (int i = 0; i < view().memtables.length; i++) {
            MemtableCursor holder = memtableCursor(holders, i);
            holder.hold(view().memtables[i].memtable(), key, 0, length);
            sequences += holder.heldSequence();
        }
        return sequences;
    }

    /// For index searches, which look at the whole table.
    public void requireNothingMissing() {
        if (missing != null) {
            missing.requirePresent(Long.MIN_VALUE, Long.MAX_VALUE);
        }
    }

    /// Reads one row, or the static row, with its simple cells: elements of multi-cell columns are
    /// entries of their own and need a cursor. Allocates nothing if memory answers.
    ///
    /// @param key the whole row key
    /// @param wanted ids of the columns that are wanted, ascending, if older values of others and of
    ///     counters do not matter; null if everything does
    /// @param mode `CACHED` or `FILL`
    /// @return whether there is something
    public boolean readRow(
            byte[] key,
            int offset,
            int length,
            int @Nullable [] wanted,
            ReadMode mode,
            RowResult out) {
        View from = view();
        if (missing != null) {
            long token = RowKeys.token(key, offset);
            missing.requirePresent(token, token);
        }
        out.clear();
        context.work().addCursors(from.memtables.length);
        for (int i = 0; i < from.memtables.length; i++) {
            Memtable memtable = from.memtables[i].memtable();
            MemtableRow found = context.memtableRow(i); // the result refers to it
            memtable.readRow(key, offset, length, found, context.pinning());
            if (found.isFound()) {
                context.work().addEntries(1);
                out.add(found.valueArray(), 0, found.valueLength());
            }
            out.addDeletion(found.deletionTimestamp(), found.deletionTime());
        }
        int[] columns = wanted == null ? UNKNOWN : wanted;
        // Those with the newest data first: what settles it for one file does so for the rest.
        if (from.runs.areSingle()) {
            for (TableFile sstable : from.sstables) {
                if (out.isSettled(sstable.file().maxTimestamp(), columns)) {
                    break;
                }
                if (sstable.spans(key, offset, length)) {
                    readRow(sstable, key, offset, length, mode, out);
                }
            }
        } else {
            int[] found = context.found(from.runs.count());
            int count = from.runs.spanning(key, offset, length, found);
            for (int i = 0; i < count; i++) {
                TableFile sstable = from.sstables[found[i]];
                if (out.isSettled(sstable.file().maxTimestamp(), columns)) {
                    break;
                }
                readRow(sstable, key, offset, length, mode, out);
            }
        }
        out.applyDeletion();
        DroppedCells dropped = hidden;
        if (dropped != null) {
            undropped().trim(out, dropped, key, offset, length);
        }
        return out.isFound();
    }

    private void readRow(
            TableFile sstable, byte[] key, int offset, int length, ReadMode mode, RowResult out) {
        if (!sstable.mayHoldPositions(key, offset, length, key, 0, -1)) {
            return;
        }
        SSTablePoint point = context.point;
        context.work().addCursors(1);
        try {
            if (point.seekExact(sstable.reader(), key, offset, length, mode)) {
                context.work().addEntries(1);
                if (point.isTransient()) {
                    out.addCopy(point.valueArray(), point.valueOffset(), point.valueLength());
                } else {
                    out.add(point.valueArray(), point.valueOffset(), point.valueLength());
                }
            }
        } catch (CorruptSSTableException e) {
            sstable.noteDamage(e);
            throw e;
        }
        if (point.hasLooked()) {
            context.noteLook(sstable);
        }
        out.addDeletion(point.deletionTimestamp(), point.deletionTime());
    }

    /// Loads what [#readRow] needs of the memtables for these partitions into the CPU's caches, and adds those that no
    /// memtable has to [ReadContext#filePrefetcher].
    ///
    /// @return whether the table is large enough for that
    public boolean prefetch(PartitionBatch batch) {
        View from = view();
        boolean isWorthwhile = false;
        int inMemtables = 0;
        for (int i = 0; i < from.memtables.length; i++) {
            Memtable memtable = from.memtables[i].memtable();
            if (MemtablePrefetcher.isWorthwhile(memtable, batch)) {
                inMemtables |= context.memtablePrefetcher().prefetch(memtable, batch);
                isWorthwhile = true;
            }
        }
        if (!hasManySmallPartitions(from)) {
            return isWorthwhile;
        }
        SSTablePrefetcher files = context.filePrefetcher();
        int[] found = context.found(from.runs.count());
        for (int i = 0; i < batch.count(); i++) {
            if ((inMemtables & 1 << i) == 0) {
                files.addPartition(batch.array(), batch.offset(i), batch.length(i));
                int count =
                        from.runs.spanning(batch.array(), batch.offset(i), batch.length(i), found);
                for (int j = 0; j < count && from.sstables[found[j]].isOpen(); j++) {
                    files.addFile(from.sstables[found[j]].reader());
                }
            }
        }
        return true;
    }

    /// The prefetcher finds the beginning of a partition, which helps little in a wide one. The oldest file, usually the
    /// largest, represents the table.
    private static boolean hasManySmallPartitions(View from) {
        TableFile oldest =
                from.sstables.length == 0 ? null : from.sstables[from.sstables.length - 1];
        if (oldest == null || !oldest.isOpen()) {
            return false;
        }
        SSTableReader reader = oldest.reader();
        return reader.fileBytes() >= PREFETCHED_FILE_BYTES_MIN
                && reader.metadata().partitions() >= reader.metadata().blocks();
    }

    /// The SSTables in it, those with the newest data first.
    public List<SSTable> sstables() {
        return SSTable.listOf(view());
    }

    /// Hides all SSTables except some of [#sstables] from later reads, which then no longer show the whole table.
    public void restrictTo(List<SSTable> some) {
        view = view().restrictedTo(some);
    }

    /// Lets later reads return what is left of the ranges that await healing, instead of failing.
    public void ignoreMissingRanges() {
        missing = null;
    }

    /// Closes all cursors and unpins. Idempotent until the view is used again.
    @Override
    public void close() {
        if (view == null) {
            return;
        }
        view = null;
        table = null;
        noteLooks();
        context.point.clear();
        giveBackScanMemory();
        sstablesInWalk = 0;
        MergeCursor last = merge;
        merge = null;
        context.giveBack(this, memtableCursors, holders, sstableCursors, last);
        pins.unpin(slot);
        deferred.clear();
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }

    void unregister() {
        close();
        pins.unregister(slot);
    }
}
