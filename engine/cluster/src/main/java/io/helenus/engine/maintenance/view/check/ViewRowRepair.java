package io.helenus.engine.maintenance.view.check;

import io.helenus.engine.replication.view.BaseRow;
import io.helenus.engine.replication.view.BaseRow.Element;
import io.helenus.engine.replication.view.Deletion;
import io.helenus.engine.schema.view.HiddenCells;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/// Builds the mutation that makes a view row match its base row. It overrides view data that is newer than the base
/// row, so a repaired cell may have a later timestamp than in the base table. One thread.
final class ViewRowRepair {
    /// A cell with the bytes that it is read from.
    @SuppressWarnings("ArrayRecordComponent") // compared by [#isSame] only
    private record Cell(byte[] array, CellView view) {
        boolean isLive(long nowSeconds) {
            return view.isLive(nowSeconds);
        }

        boolean isSame(Cell other) {
            return view.timestamp() == other.view.timestamp()
                    && view.time() == other.view.time()
                    && Arrays.equals(
                            array,
                            view.valueOffset(),
                            view.valueOffset() + view.valueLength(),
                            other.array,
                            other.view.valueOffset(),
                            other.view.valueOffset() + other.view.valueLength());
        }
    }

    private final int decider;
    private final int nowSeconds;
    private final RowWriter writer = new RowWriter();
    private final ByteWriter value = new ByteWriter(128);
    private final ByteWriter position = new ByteWriter(64);

    ViewRowRepair(int decider, long nowSeconds) {
        this.decider = decider;
        this.nowSeconds = (int) nowSeconds;
    }

    /// @param expected has nothing if there should be no row
    /// @param actual what there is
    void write(BaseRow expected, BaseRow actual, MutationWriter out) {
        boolean isGone = expected.entry == null && expected.elements.isEmpty();
        if (isGone && decider != HiddenCells.NONE) {
            leave(actual, out);
            return;
        }
        RowView is = view(actual);
        RowView wanted = view(expected);
        Deletion deletion = actual.deletion.or(is.deletionTimestamp(), is.deletionTime());
        boolean hasNothingToStay = is.hasLiveness() && !wanted.hasLiveness();
        if (isGone) {
            deletion = new Deletion(actual.newestTimestamp(), nowSeconds);
        } else if (hasNothingToStay) {
            deletion = deletion.or(is.timestamp(), nowSeconds);
        }
        long floor = deletion.timestamp();
        boolean hasOtherExpiry = is.hasLiveness() && is.livenessExpiry() != wanted.livenessExpiry();
        long timestamp =
                newer(wanted.timestamp(), hasOtherExpiry ? Math.max(floor, is.timestamp()) : floor);
        writer.begin(
                value.clear(),
                wanted.hasLiveness(),
                timestamp,
                wanted.livenessTtl(),
                wanted.livenessExpiry(),
                floor,
                deletion.time(),
                wanted.array(),
                wanted.spellingOffset(),
                wanted.spellingLength());
        writeCells(cells(expected), cells(actual), floor);
        writer.end();
        position.clear().writeBytes(actual.position);
        out.entry(position, value);
        writeElements(expected, actual, floor, out);
    }

    /// Deletes only the marker: the base row may come back with the same cells, which a row deletion would shadow.
    private void leave(BaseRow actual, MutationWriter out) {
        Cell last = cells(actual).get(decider);
        if (last != null) {
            long timestamp = last.view().timestamp();
            writer.beginRow(value.clear(), timestamp)
                    .tombstone(decider, timestamp, nowSeconds)
                    .end();
            position.clear().writeBytes(actual.position);
            out.entry(position, value);
        }
    }

    private static RowView view(BaseRow row) {
        byte[] entry = row.entry;
        if (entry == null) {
            ByteWriter nothing = new ByteWriter(16);
            new RowWriter().beginRow(nothing, 0).end();
            entry = nothing.toArray();
        }
        return new RowView().wrap(entry, 0, entry.length);
    }

    /// Its own, or one that wins over what is there.
    private static long newer(long timestamp, long floor) {
        return floor == RowCursor.NO_DELETION || timestamp > floor ? timestamp : floor + 1;
    }

    private static Map<Integer, Cell> cells(BaseRow row) {
        Map<Integer, Cell> cells = new TreeMap<>();
        RowView view = view(row);
        while (view.nextCell()) {
            cells.put(view.cell().columnId(), new Cell(view.array(), view.cell().copy()));
        }
        return cells;
    }

    private void writeCells(Map<Integer, Cell> expected, Map<Integer, Cell> actual, long floor) {
        Map<Integer, Cell> all = new TreeMap<>(actual);
        all.putAll(expected);
        all.keySet()
                .forEach(column -> {
                    Cell wanted = expected.get(column);
                    Cell is = actual.get(column);
                    long under = is == null ? floor : Math.max(floor, is.view().timestamp());
                    if (wanted != null && wanted.isLive(nowSeconds)) {
                        if (is != null && is.isSame(wanted)) {
                            writer.copy(column, wanted.array(), wanted.view());
                        } else {
                            writeCell(column, wanted, newer(wanted.view().timestamp(), under));
                        }
                    } else if (is != null && is.isLive(nowSeconds)) {
                        writer.tombstone(column, under, nowSeconds);
                    }
                });
    }

    private void writeCell(int column, Cell wanted, long timestamp) {
        CellView cell = wanted.view();
        int from = cell.valueOffset();
        int length = cell.valueLength();
        if (cell.expires()) {
            writer.expiringCell(
                    column, timestamp, cell.ttl(), cell.time(), wanted.array(), from, length);
        } else {
            writer.cell(column, timestamp, wanted.array(), from, length);
        }
    }

    private void writeElements(BaseRow expected, BaseRow actual, long floor, MutationWriter out) {
        Map<ByteBuffer, Cell> wanted = elements(expected);
        wanted.values().removeIf(cell -> !cell.isLive(nowSeconds));
        Map<ByteBuffer, Cell> is = elements(actual);
        Map<Integer, Long> deleted = actual.deletedColumns();
        // Any view replica may have purged the elements of a dead row.
        Cell marker = cells(actual).get(decider);
        boolean isRevived = marker != null && !marker.isLive(nowSeconds);
        wanted.forEach((suffix, cell) -> {
            Cell known = is.remove(suffix);
            if (known == null || !known.isLive(nowSeconds) || !known.isSame(cell)) {
                int column = Short.toUnsignedInt(suffix.getShort(0));
                long deletedTo = deleted.getOrDefault(column, RowCursor.NO_DELETION);
                long under = Math.max(floor, deletedTo);
                under = known == null ? under : Math.max(under, known.view().timestamp());
                writeElement(suffix, cell, newer(cell.view().timestamp(), under), out);
            } else if (isRevived) {
                writeElement(suffix, cell, cell.view().timestamp(), out);
            }
        });
        is.values().removeIf(cell -> !cell.isLive(nowSeconds));
        is.forEach((suffix, cell) -> {
            RowWriter.elementTombstone(
                    value.clear(), suffix.remaining(), cell.view().timestamp(), nowSeconds);
            add(suffix, out);
        });
    }

    /// Including tombstones, by what their keys have after the row's position.
    private static Map<ByteBuffer, Cell> elements(BaseRow row) {
        Map<ByteBuffer, Cell> elements = new TreeMap<>();
        Map<Integer, Long> deleted = row.deletedColumns();
        for (Element each : row.elements) {
            ElementView element = new ElementView().wrap(each.value(), 0, each.value().length);
            if (!element.isColumnDeletion()
                    && element.cell().timestamp()
                            > deleted.getOrDefault(each.column(), RowCursor.NO_DELETION)) {
                elements.put(
                        ByteBuffer.wrap(each.suffix()), new Cell(each.value(), element.cell()));
            }
        }
        return elements;
    }

    private void writeElement(ByteBuffer suffix, Cell wanted, long timestamp, MutationWriter out) {
        CellView cell = wanted.view();
        int from = cell.valueOffset();
        int length = cell.valueLength();
        byte[] array = wanted.array();
        if (cell.expires()) {
            RowWriter.expiringElement(
                    value.clear(),
                    suffix.remaining(),
                    timestamp,
                    cell.ttl(),
                    cell.time(),
                    array,
                    from,
                    length);
        } else {
            RowWriter.element(value.clear(), suffix.remaining(), timestamp, array, from, length);
        }
        ElementView element = new ElementView().wrap(array, 0, array.length);
        if (element.spellingLength() > 0) {
            RowWriter.elementSpelling(
                    value, array, element.spellingOffset(), element.spellingLength());
        }
        add(suffix, out);
    }

    /// Adds what `value` has.
    private void add(ByteBuffer suffix, MutationWriter out) {
        int row = position.length();
        for (int i = 0; i < suffix.remaining(); i++) {
            position.writeByte(suffix.get(i));
        }
        out.entry(position, value);
        position.setLength(row);
    }
}
