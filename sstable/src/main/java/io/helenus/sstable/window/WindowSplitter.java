package io.helenus.sstable.window;

import static io.helenus.sstable.model.RowCursor.NO_DELETION;

import io.helenus.sstable.file.SSTableWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Distributes items in key order over outputs by the time windows of their timestamps. An entry that lies in the same
/// window as the previous one costs one pass over its cell headers, and is not copied. Allocates nothing per item.
/// Not thread-safe.
public final class WindowSplitter {
    /// After a larger entry a writer gives up its buffers, which all open writers together could not keep.
    private static final int LARGE_VALUE_BYTES = 256 << 10;

    /// A sequence of SSTables. The splitter's caller finishes or deletes them.
    public interface Output {
        /// The writer for the next item. It may be a new one only where the token changes.
        SSTableWriter writerFor(byte[] key, int keyOffset) throws IOException;
    }

    /// An output and its place in the current row.
    private static final class Lane {
        final Output output;

        /// The number of the last row of which it has an entry.
        long rowNumber;

        Lane(Output output) {
            this.output = output;
        }
    }

    /// The timestamps of a window, inclusive, and where they go.
    private record Single(long first, long last, Lane lane) {}

    private final @Nullable WindowSplit split;
    private final LongFunction<? extends Output> outputs;

    /// In the order of their windows, whose numbers are in [#singleWindows].
    private final List<Single> singles = new ArrayList<>();

    private final long[] singleWindows;
    private final @Nullable Lane[] shared;
    private int laneCount;

    // The lane of the last lookup, and timestamps that are known to go there.
    private @Nullable Lane current;
    private long currentFirst = Long.MAX_VALUE;
    private long currentLast = Long.MIN_VALUE;

    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final RowWriter rowWriter = new RowWriter();
    private final ByteWriter part = new ByteWriter(0);
    private final List<Lane> rowLanes = new ArrayList<>();
    private long rowNumber;

    /// The key of the last row if it has a clustering spelling, and an entry with only that. Otherwise empty.
    private final ByteWriter spelledKey = new ByteWriter(0);

    private final ByteWriter spelledValue = new ByteWriter(0);

    /// @param split null to write everything to one output
    /// @param outputs creates an output when its first item arrives, from that item's timestamp; without a split, from
    ///     [Long#MAX_VALUE]
    public WindowSplitter(@Nullable WindowSplit split, LongFunction<? extends Output> outputs) {
        this.split = split;
        this.outputs = outputs;
        singleWindows = new long[split == null ? 0 : split.singlesMax()];
        shared = new Lane[split == null ? 1 : split.sharedMax()];
    }

    /// Gives the window of a timestamp an output of its own, even if it occurs last. To be called before the first item.
    public void reserve(long timestamp) {
        Lane _ = laneOf(timestamp);
        current = null;
    }

    /// Appends the item that a forward cursor is at.
    public void append(Kind kind, RowCursor from) throws IOException {
        if (kind == Kind.BOUNDARY) {
            appendBoundary(from);
            return;
        }
        append(
                kind,
                from.keyArray(),
                from.keyOffset(),
                from.keyLength(),
                from.valueArray(),
                from.valueOffset(),
                from.valueLength());
    }

    /// Appends an entry; its key must be greater than all before.
    public void append(
            Kind kind,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength)
            throws IOException {
        Lane lane;
        if (split == null) {
            lane = shared(0, Long.MAX_VALUE);
        } else if (kind == Kind.ROW) {
            rowNumber++;
            spelledKey.clear();
            row.wrap(value, valueOffset, valueLength);
            lane = current;
            if (lane == null || row.hasSpelling() || !isRowInCurrentWindow()) {
                splitRow(key, keyOffset, keyLength, value, valueOffset, valueLength);
                return;
            }
        } else {
            lane = laneOf(element.wrap(value, valueOffset, valueLength).timestamp());
            repeatSpelling(lane, key, keyOffset, keyLength);
        }
        write(lane, kind, key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    private boolean isRowInCurrentWindow() {
        if ((row.hasLiveness() && !isCurrent(row.timestamp()))
                || (row.hasDeletion() && !isCurrent(row.deletionTimestamp()))) {
            return false;
        }
        while (row.nextCell()) {
            if (!isCurrent(row.cell().timestamp())) {
                return false;
            }
        }
        return true;
    }

    private boolean isCurrent(long timestamp) {
        return timestamp >= currentFirst && timestamp <= currentLast;
    }

    private void splitRow(
            byte[] key, int keyOffset, int keyLength, byte[] value, int offset, int length)
            throws IOException {
        row.wrap(value, offset, length);
        if (row.hasSpelling()) {
            spelledKey.writeBytes(key, keyOffset, keyLength);
            rowWriter.beginAs(spelledValue.clear(), value, row, false, false).end();
        }
        rowLanes.clear();
        Lane ofLiveness = row.hasLiveness() ? enlist(row.timestamp()) : null;
        Lane ofDeletion = row.hasDeletion() ? enlist(row.deletionTimestamp()) : null;
        while (row.nextCell()) {
            Lane _ = enlist(row.cell().timestamp());
        }
        if (rowLanes.isEmpty()) {
            Lane _ = enlist(row.timestamp()); // only a spelling, for the elements that follow
        }
        if (rowLanes.size() == 1) {
            write(rowLanes.getFirst(), Kind.ROW, key, keyOffset, keyLength, value, offset, length);
            return;
        }
        for (int i = 0; i < rowLanes.size(); i++) {
            Lane lane = rowLanes.get(i);
            row.wrap(value, offset, length);
            rowWriter.beginAs(part.clear(), value, row, lane == ofLiveness, lane == ofDeletion);
            while (row.nextCell()) {
                if (laneOf(row.cell().timestamp()) == lane) {
                    rowWriter.copy(value, row.cell());
                }
            }
            rowWriter.end();
            write(lane, Kind.ROW, key, keyOffset, keyLength, part.array(), 0, part.length());
        }
    }

    /// Notes that the current row has something for the lane of a timestamp.
    private Lane enlist(long timestamp) {
        Lane lane = laneOf(timestamp);
        if (lane.rowNumber != rowNumber) {
            lane.rowNumber = rowNumber;
            rowLanes.add(lane);
        }
        return lane;
    }

    /// An element needs its row's spelling in its own file, because the other windows may expire first.
    private void repeatSpelling(Lane lane, byte[] key, int keyOffset, int keyLength)
            throws IOException {
        if (spelledKey.length() > 0
                && lane.rowNumber != rowNumber
                && RowKeys.startsWith(key, keyOffset, keyLength, spelledKey)) {
            lane.rowNumber = rowNumber;
            write(
                    lane,
                    Kind.ROW,
                    spelledKey.array(),
                    0,
                    spelledKey.length(),
                    spelledValue.array(),
                    0,
                    spelledValue.length());
        }
    }

    private void write(
            Lane lane,
            Kind kind,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength)
            throws IOException {
        SSTableWriter writer = lane.output.writerFor(key, keyOffset);
        writer.append(kind, key, keyOffset, keyLength, value, valueOffset, valueLength);
        if (valueLength > LARGE_VALUE_BYTES && laneCount > 1) {
            writer.releaseBuffers();
        }
    }

    /// Where a deletion of one window follows that of another, the first ends in its file and the second begins in its own.
    private void appendBoundary(RowCursor at) throws IOException {
        Lane ending = at.beforeTimestamp() == NO_DELETION ? null : laneOf(at.beforeTimestamp());
        Lane beginning = at.afterTimestamp() == NO_DELETION ? null : laneOf(at.afterTimestamp());
        if (ending != null) {
            writeBoundary(ending, at, true, beginning == ending);
        }
        if (beginning != null && beginning != ending) {
            writeBoundary(beginning, at, false, true);
        }
    }

    private static void writeBoundary(Lane lane, RowCursor at, boolean ends, boolean begins)
            throws IOException {
        lane.output
                .writerFor(at.keyArray(), at.keyOffset())
                .appendBoundary(
                        at.keyArray(),
                        at.keyOffset(),
                        at.keyLength(),
                        ends ? at.beforeTimestamp() : NO_DELETION,
                        ends ? at.beforeDeletionTime() : 0,
                        begins ? at.afterTimestamp() : NO_DELETION,
                        begins ? at.afterDeletionTime() : 0);
    }

    /// A window keeps the lane that it got first.
    private Lane laneOf(long timestamp) {
        Lane known = current;
        if (known != null && isCurrent(timestamp)) {
            return known;
        }
        if (split == null) {
            return shared(0, Long.MAX_VALUE);
        }
        TimeWindows windows = split.windows();
        long window = windows.of(timestamp);
        int at = Arrays.binarySearch(singleWindows, 0, singles.size(), window);
        if (at < 0 && singles.size() == singleWindows.length) {
            return select(shared(split.shared(window), timestamp), timestamp, timestamp);
        }
        if (at < 0) {
            at = -at - 1;
            System.arraycopy(singleWindows, at, singleWindows, at + 1, singles.size() - at);
            singleWindows[at] = window;
            singles.add(
                    at,
                    new Single(
                            windows.first(timestamp), windows.last(timestamp), newLane(timestamp)));
        }
        Single single = singles.get(at);
        return select(single.lane(), single.first(), single.last());
    }

    private Lane select(Lane lane, long first, long last) {
        current = lane;
        currentFirst = first;
        currentLast = last;
        return lane;
    }

    private Lane shared(int index, long timestamp) {
        Lane lane = shared[index];
        if (lane == null) {
            lane = newLane(timestamp);
            shared[index] = lane;
        }
        return lane;
    }

    private Lane newLane(long timestamp) {
        laneCount++;
        return new Lane(outputs.apply(timestamp));
    }
}
