package io.helenus.engine.storage.tombstone;

import io.helenus.engine.storage.tombstone.DeadSpan.Checkpoint;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Omits all but the beginning of each run of dead rows, and of dead elements within a row, from a merge. It either
/// omits purgeable items without a trace, or replaces the other ones by gaps. Reusable; not thread-safe.
///
/// It forwards the accessors itself, because those of a shared base class would be megamorphic calls for each live row.
public final class TombstoneSkipCursor implements RowCursor {
    /// The dead entries of a row are buffered until the whole row has proved dead. A larger row ends the run.
    private static final int ROW_BYTES_MAX = 256 << 10;

    /// More than a read decodes on an event loop.
    private static final int ITEMS_BETWEEN_PAUSES = 16_384;

    /// Of the runs after the first in a local scan. Deleted partitions lie at random tokens, so the first long run predicts
    /// one before each live row.
    private static final int LATER_SHOWN_ROWS = 2;

    private static final byte[] NO_KEY = {};

    private final Supplier<ReadSnapshot> snapshots;
    private DeadItems dead = new DeadItems();
    private boolean hasSeenLargeValue;

    private RowCursor source = new MergeCursor();
    private TombstoneRules rules = TombstoneRules.ofOneReplica(0, RowReader.ALL);
    private boolean reversed;
    private @Nullable ByteWriter digests;
    private Runnable pause = () -> {};
    private long omittedItems;

    /// The source, or the items that precede its current one.
    private RowCursor current = source;

    /// While other items are shown: whether the source's current item is still to follow.
    private boolean isSourceAhead;

    private boolean followsLiveItem;

    // The last dead row or boundary, and how many have followed each other.
    private final ByteWriter row = new ByteWriter(0);
    private boolean isRowHidden;
    private int deadRows;
    private int shownRows;
    private int deadElements; // that have followed each other in that row

    /// @param snapshots called when a run is long enough to be omitted
    public TombstoneSkipCursor(Supplier<ReadSnapshot> snapshots) {
        this.snapshots = snapshots;
    }

    /// Takes over a source that has not been stepped yet.
    ///
    /// @param gapDigests gets the [GapDigests]; null to omit the purgeable items instead
    /// @param onLongRun called now and then while a long run is decoded; may block or throw
    public TombstoneSkipCursor open(
            RowCursor merged,
            boolean inReverse,
            TombstoneRules applied,
            @Nullable ByteWriter gapDigests,
            Runnable onLongRun) {
        source = merged;
        current = merged;
        reversed = inReverse;
        rules = applied;
        shownRows = applied.shownRows();
        digests = gapDigests;
        pause = onLongRun;
        omittedItems = 0;
        followsLiveItem = false;
        endRun();
        return this;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Kind next() {
        if (current != source) {
            return nextBuffered();
        }
        Kind kind = source.next();
        if (kind == Kind.ROW
                ? DeadItems.isPlainRow(source, rules)
                : kind == Kind.ELEMENT
                        && !isRowHidden
                        && ElementView.isLive(
                                source.valueArray(), source.valueOffset(), rules.nowSeconds())) {
            endRun();
            followsLiveItem = true;
            return kind;
        }
        // An inserted collection begins with its deletion. Only gaps must begin at the same item on
        // all replicas.
        boolean isShown = kind == Kind.COLUMN_DELETION && followsLiveItem && digests == null;
        followsLiveItem = false;
        return isShown ? kind : inspect(kind);
    }

    /// The inherited method would make a second megamorphic call.
    @Override
    public boolean nextWithin(int items) {
        next();
        return true;
    }

    private void endRun() {
        deadRows = 0;
        isRowHidden = false;
        row.clear();
    }

    private Kind nextBuffered() {
        if (current.next() != Kind.END) {
            return current.kind();
        }
        current = source;
        return isSourceAhead ? source.kind() : next();
    }

    private Kind inspect(Kind kind) {
        if (!isOmissible()) {
            endRun();
            return kind;
        }
        // The bound at which a gap begins must not have the key of the boundary before it.
        boolean followsBoundary =
                kind != Kind.BOUNDARY
                        && row.length() > 0
                        && row.array()[row.length() - 1] != RowKeys.ROW_END;
        boolean isNewRow = enterRow();
        if (isNewRow || kind != Kind.ELEMENT) {
            deadElements = 0;
        }
        if (kind == Kind.ELEMENT
                && !isRowHidden
                && counts()
                && ++deadElements > rules.shownRows()
                && rules.scope() == TombstoneRules.Scope.ELEMENTS) {
            omitElements();
            return inspect(source.kind());
        }
        if (!isNewRow || !counts() || ++deadRows <= shownRows || followsBoundary) {
            return kind;
        }
        current = omitRun();
        isSourceAhead = true;
        endRun();
        return nextBuffered();
    }

    /// Classifies the source's item.
    private boolean isOmissible() {
        if (source.kind() == Kind.END) {
            return false;
        }
        if (isRowHidden && isInRow()) {
            dead.summary.clear();
            return true;
        }
        hasSeenLargeValue |= source.valueLength() > ROW_BYTES_MAX;
        return dead.isDead(source, rules) && (digests != null || !dead.summary.hasCompared());
    }

    /// Replicas purge at different times, so purgeable items must not influence where a gap or its spans begin.
    private boolean counts() {
        return digests == null || dead.summary.hasCompared();
    }

    private boolean isInRow() {
        return RowKeys.compare(
                        source.keyArray(),
                        source.keyOffset(),
                        ElementView.rowKeyLength(source),
                        row)
                == 0;
    }

    /// @return whether the source's item is a boundary or the first entry of a row
    private boolean enterRow() {
        if (isInRow()) {
            return false;
        }
        row.clear()
                .writeBytes(
                        source.keyArray(), source.keyOffset(), ElementView.rowKeyLength(source));
        isRowHidden = dead.hidesRow;
        return true;
    }

    /// Moves the source to the first item that cannot be omitted.
    ///
    /// @return the items to show before that one
    private BufferedItems omitRun() {
        ReadSnapshot snapshot = snapshots.get();
        if (snapshot.isOfAllStripes() && !rules.isCompared()) {
            shownRows = Math.min(shownRows, LATER_SHOWN_ROWS);
        }
        DeadRun run = newRun(snapshot);
        BufferedItems shown = new BufferedItems(source, reversed);
        byte[] start = boundBeforeSource();
        BufferedItems lastRow = pass(run);
        if (digests != null) {
            describeGap(run, start, shown, digests);
        }
        if (source.kind() != Kind.END && isInRow()) {
            shown.addAll(lastRow);
        }
        return shown;
    }

    private DeadRun newRun(ReadSnapshot snapshot) {
        boolean isGap = digests != null;
        return new DeadRun(
                snapshot, rules, SpanVariant.ofTombstones(rules, reversed, isGap), isGap);
    }

    /// Moves the source to the first item that is not a dead element of the current row.
    private void omitElements() {
        DeadRun run = newRun(snapshots.get());
        ByteWriter key = new ByteWriter(source.keyLength());
        do {
            key.clear().writeBytes(source.keyArray(), source.keyOffset(), source.keyLength());
            step(run, counts() ? run.enter(key, row.length(), dead.summary) : null);
        } while (source.kind() == Kind.ELEMENT && isInRow() && isOmissible());
        if (digests != null) {
            GapDigests.writeElements(run.total().digest, digests);
        }
        deadElements = 0;
    }

    /// Adds the source's item to the run and moves to the next one, or jumps to a checkpoint.
    private void step(DeadRun run, @Nullable Checkpoint target) {
        if (target == null) {
            run.add(dead.summarize(source));
        } else {
            byte[] key = reversed ? target.after : target.key;
            source.skipTo(key, 0, key.length);
        }
        if (++omittedItems % ITEMS_BETWEEN_PAUSES == 0) {
            pause.run();
        }
        source.next();
    }

    /// @return the entries of the last row that was passed
    private BufferedItems pass(DeadRun run) {
        BufferedItems lastRow = new BufferedItems(source, reversed);
        boolean isNewRow = true;
        while (isNewRow || lastRow.bytes() + source.valueLength() <= ROW_BYTES_MAX) {
            if (isNewRow) {
                lastRow.clear();
            }
            Checkpoint target =
                    isNewRow && counts() ? run.enter(row, row.length(), dead.summary) : null;
            if (target == null) {
                lastRow.addEntry(source);
            }
            step(run, target);
            if (!isOmissible()) {
                break;
            }
            isNewRow = enterRow();
        }
        return lastRow;
    }

    /// No deletion is in force in a gap, or read repair would extend it over the omitted boundaries.
    private void describeGap(DeadRun run, byte[] start, BufferedItems shown, ByteWriter out) {
        byte[] end = source.kind() == Kind.END ? NO_KEY : boundBeforeSource();
        long before = shown.beforeTimestamp();
        long after = source.beforeTimestamp();
        if (Arrays.equals(start, end)) {
            if (before != after || shown.beforeDeletionTime() != source.beforeDeletionTime()) {
                shown.addBoundary(end, after, source.beforeDeletionTime());
            }
            return;
        }
        boolean isCompared =
                Integer.toUnsignedLong(shown.beforeDeletionTime()) >= rules.purgeableBefore();
        run.writeDigests(start, end, isCompared ? before : NO_DELETION, reversed, out);
        if (before != NO_DELETION) {
            shown.addBoundary(start, NO_DELETION, 0);
        }
        if (source.kind() == Kind.END) {
            source.close();
            source = new MergeCursor().open(new RowCursor[0], 0, reversed); // ends in no deletion
        } else if (after != NO_DELETION) {
            shown.addBoundary(end, after, source.beforeDeletionTime());
        }
    }

    private byte[] boundBeforeSource() {
        int offset = source.keyOffset();
        return DeadRun.boundBefore(
                Arrays.copyOfRange(
                        source.keyArray(), offset, offset + ElementView.rowKeyLength(source)),
                reversed);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void skipTo(byte[] key, int offset, int length) {
        if (current != source) {
            current.skipTo(key, offset, length);
            if (isSourceAhead && !source.precedes(key, offset, length, reversed)) {
                return;
            }
            isSourceAhead = false;
        }
        source.skipTo(key, offset, length);
    }

    @Override
    public RowCursor innermost() {
        return current;
    }

    @Override
    public Kind kind() {
        return current.kind();
    }

    @Override
    public byte[] keyArray() {
        return current.keyArray();
    }

    @Override
    public int keyOffset() {
        return current.keyOffset();
    }

    @Override
    public int keyLength() {
        return current.keyLength();
    }

    @Override
    public byte[] valueArray() {
        return current.valueArray();
    }

    @Override
    public int valueOffset() {
        return current.valueOffset();
    }

    @Override
    public int valueLength() {
        return current.valueLength();
    }

    @Override
    public long beforeTimestamp() {
        return current.beforeTimestamp();
    }

    @Override
    public int beforeDeletionTime() {
        return current.beforeDeletionTime();
    }

    @Override
    public long afterTimestamp() {
        return current.afterTimestamp();
    }

    @Override
    public int afterDeletionTime() {
        return current.afterDeletionTime();
    }

    @Override
    public void close() {
        source.close();
        current = source;
        if (hasSeenLargeValue) { // which its views still refer to
            hasSeenLargeValue = false;
            dead = new DeadItems();
        }
    }
}
