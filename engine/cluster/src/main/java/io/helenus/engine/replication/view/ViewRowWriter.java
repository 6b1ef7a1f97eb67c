package io.helenus.engine.replication.view;

import io.helenus.engine.replication.view.BaseRow.Element;
import io.helenus.engine.schema.view.HiddenCells;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Encodes the rows of a view from the cells of the base table. Reusable; not thread-safe.
final class ViewRowWriter {
    private static final byte[] HERE = {HiddenCells.HERE};
    private static final byte[] LESS = {HiddenCells.HERE - 1};
    private static final byte[] GREATER = {HiddenCells.HERE + 1};
    private static final byte[] NOTHING = {};

    /// Of the copies of the view key in the elements of one mutation.
    private static final int KEY_COPIES_BYTES_MAX = 1 << 20;

    private final ViewMapping mapping;
    private final int decidingColumn;
    private final RowView row = new RowView();
    private final RowWriter writer = new RowWriter();
    private final ElementView element = new ElementView();
    private final ByteWriter value = new ByteWriter(128);
    private final ByteWriter position = new ByteWriter(64);
    private ViewKey key = new ViewKey(NOTHING, NOTHING, null);
    private ViewWrites out = new ViewWrites(0, false);
    private Deletion deletion = Deletion.NONE;
    private @Nullable ViewKeyCell partMarker;
    private boolean arePartsVisible;

    ViewRowWriter(ViewMapping mapping) {
        this.mapping = mapping;
        decidingColumn = HiddenCells.FIRST + mapping.deciding();
    }

    /// Goes to a row.
    ViewRowWriter at(ViewKey place, ViewWrites to) {
        key = place;
        out = to;
        return this;
    }

    /// Sets the marker for [#markPart].
    ///
    /// @param decider null if the view's key has only base key columns
    /// @param isVisible whether the view row is live already, so that its parts must not hide it
    ViewRowWriter inParts(@Nullable ViewKeyCell decider, boolean isVisible) {
        partMarker = decider;
        arePartsVisible = isVisible;
        return this;
    }

    /// Keeps compaction from purging elements that are written without their row's entry (see the package).
    void markPart() {
        ViewKeyCell marker = partMarker;
        if (marker != null) {
            writer.beginRow(value.clear(), marker.cell().timestamp());
            cellLike(marker.cell(), decidingColumn, arePartsVisible ? HERE : LESS);
            writer.end();
            add();
        }
    }

    /// Says what was deleted of it, beside what the next entry says.
    ViewRowWriter deleted(Deletion ofRange) {
        deletion = ofRange;
        return this;
    }

    /// Writes what the view has of a base row's entry.
    ///
    /// @param entry null if there is none
    /// @param decider by which the row is there; null if it is there as long as the base row is
    /// @param isNeeded whether to write it if it says nothing beside that
    void write(byte @Nullable [] entry, @Nullable ViewKeyCell decider, boolean isNeeded) {
        boolean isLive = false;
        long base = decider == null ? 0 : decider.cell().timestamp();
        if (entry != null) {
            row.wrap(entry, 0, entry.length);
            deletion = deletion.or(row.deletionTimestamp(), row.deletionTime());
            isLive = decider == null && row.hasLiveness();
            base = row.timestamp();
        }
        begin(isLive, base);
        if (entry != null) {
            writeCells(entry, decider == null);
        }
        boolean says = isLive || !deletion.isNone() || writer.count() > 0;
        if (decider != null) {
            cellLike(decider.cell(), decidingColumn, HERE);
            byte[] keyValue = decider.value();
            if (keyValue != null && mapping.storesKeyValue()) {
                cellLike(decider.cell(), HiddenCells.KEY_VALUE, keyValue);
            }
        }
        writer.end();
        if (says || isNeeded) {
            add();
        }
    }

    /// Writes a row of a computed view, with the timestamp and expiry of its source cell.
    ///
    /// @param computed null if the row is dead
    /// @param tieMarker null for a plain match marker
    void writeComputed(
            ViewKeyCell source, byte @Nullable [] computed, byte @Nullable [] tieMarker) {
        deletion = Deletion.NONE;
        begin(false, source.cell().timestamp());
        if (computed != null) {
            cellLike(source.cell(), mapping.deciding(), computed);
        }
        cellLike(source.cell(), decidingColumn, tieMarker == null ? HERE : tieMarker);
        writer.end();
        add();
    }

    private void begin(boolean isLive, long base) {
        byte[] spelling = key.spelling();
        writer.begin(
                value.clear(),
                isLive,
                base,
                isLive ? row.livenessTtl() : 0,
                isLive ? row.livenessExpiry() : 0,
                deletion.timestamp(),
                deletion.time(),
                spelling == null ? NOTHING : spelling,
                0,
                spelling == null ? -1 : spelling.length);
    }

    private void add() {
        position.clear().writeBytes(key.position());
        mutation().entry(position, value);
    }

    private MutationWriter mutation() {
        return out.to(mapping.id(), key.partition());
    }

    /// @param hasHidden whether the row is there by columns that the view does not select, too
    private void writeCells(byte[] entry, boolean hasHidden) {
        boolean isAnyHidden = false;
        CellView cell = row.cell();
        while (row.nextCell()) {
            int column = mapping.cell(cell.columnId());
            if (ViewMapping.isHidden(column)) {
                isAnyHidden = true;
            } else if (column >= 0) {
                writer.copy(column, entry, cell);
            }
        }
        if (!isAnyHidden || !hasHidden) {
            return;
        }
        row.wrap(entry, 0, entry.length);
        while (row.nextCell()) {
            int column = mapping.cell(cell.columnId());
            if (ViewMapping.isHidden(column)) {
                if (cell.isTombstone()) {
                    writer.tombstone(column, cell.timestamp(), cell.time());
                } else {
                    cellLike(cell, column, HERE);
                }
            }
        }
    }

    private void cellLike(CellView like, int column, byte[] bytes) {
        int length = bytes.length;
        if (like.expires()) {
            writer.expiringCell(
                    column, like.timestamp(), like.ttl(), like.time(), bytes, 0, length);
        } else {
            writer.cell(column, like.timestamp(), bytes, 0, length);
        }
    }

    /// Tells the row what has replaced the cell that it was there by: so that an older one cannot bring it back, and a
    /// newer one can.
    ///
    /// @param is null if the row was deleted, or a range that it is in
    /// @param after entry of the base row, null if it has none any more
    void leave(
            ViewKeyCell was, @Nullable ViewKeyCell is, byte @Nullable [] after, long nowSeconds) {
        if (is == null) {
            if (after != null) {
                row.wrap(after, 0, after.length);
                deletion = deletion.or(row.deletionTimestamp(), row.deletionTime());
            }
            writer.beginDeletedRow(value.clear(), deletion.timestamp(), deletion.time());
        } else {
            CellView winner = is.cell();
            assert winner.timestamp() >= was.cell().timestamp() : "An older cell has won";
            writer.beginRow(value.clear(), winner.timestamp());
            if (winner.isTombstone()) {
                writer.tombstone(decidingColumn, winner.timestamp(), winner.time());
            } else if (winner.timestamp() > was.cell().timestamp()) {
                writer.tombstone(decidingColumn, winner.timestamp() - 1, (int) nowSeconds);
            } else {
                // Both are as new, and so may be the one that comes next.
                boolean isGreater = Arrays.compareUnsigned(is.value(), was.value()) > 0;
                cellLike(winner, decidingColumn, isGreater ? GREATER : LESS);
            }
        }
        writer.end();
        add();
    }

    /// Writes those that are newer than a deletion.
    void elements(List<Element> elements, Deletion older) {
        if (out.mayDefer()
                && (long) elements.size() * key.position().length > KEY_COPIES_BYTES_MAX) {
            defer(elements.stream().filter(each -> isWanted(each, older)).toList());
            return;
        }
        for (Element each : elements) {
            if (isWanted(each, older)) {
                write(each);
            }
        }
    }

    /// Every element repeats the view's clustering key, so with a long key the view row is far larger than the base row.
    private void defer(List<Element> elements) {
        ViewKey place = key;
        ViewMapping view = mapping;
        ViewKeyCell marker = partMarker;
        boolean isVisible = arePartsVisible;
        int count = Math.max(1, KEY_COPIES_BYTES_MAX / place.position().length);
        for (int from = 0; from < elements.size(); from += count) {
            List<Element> some = elements.subList(from, Math.min(elements.size(), from + count));
            long bytes = 0;
            for (Element each : some) {
                bytes += place.position().length + each.suffix().length + each.value().length;
            }
            out.defer(
                    view.id(),
                    place.partition(),
                    bytes,
                    to -> {
                        ViewRowWriter part = new ViewRowWriter(view).at(place, to);
                        part.inParts(marker, isVisible).markPart();
                        part.elements(some, Deletion.NONE);
                    });
        }
    }

    boolean hasElements(List<Element> elements, Deletion older) {
        for (Element each : elements) {
            if (isWanted(each, older)) {
                return true;
            }
        }
        return false;
    }

    private boolean isWanted(Element each, Deletion older) {
        return each.timestamp(element) > older.timestamp() && column(each) >= 0;
    }

    private int column(Element each) {
        return mapping.cell(each.column());
    }

    private void write(Element each) {
        int column = column(each);
        int pathLength = each.suffix().length - RowKeys.COLUMN_ID_BYTES;
        position.clear().writeBytes(key.position()).writeShort(column);
        position.writeBytes(each.suffix(), RowKeys.COLUMN_ID_BYTES, pathLength);
        CellView cell = element.cell();
        int suffix = element.suffixLength();
        value.clear();
        if (!ViewMapping.isHidden(column) || element.isColumnDeletion() || cell.isTombstone()) {
            value.writeBytes(each.value());
        } else if (cell.expires()) {
            RowWriter.expiringElement(
                    value, suffix, cell.timestamp(), cell.ttl(), cell.time(), HERE, 0, 1);
        } else {
            RowWriter.element(value, suffix, cell.timestamp(), HERE, 0, 1);
        }
        mutation().entry(position, value);
    }

    /// Deletes what the row has kept from an earlier time that it was there, and the base row no longer has. The base table
    /// may have forgotten since that it was deleted.
    void cleanCells(BaseRow stale, byte @Nullable [] entry, int nowSeconds) {
        byte[] old = stale.entry;
        if (old == null) {
            return;
        }
        BitSet has = new BitSet();
        if (entry != null) {
            row.wrap(entry, 0, entry.length);
            while (row.nextCell()) {
                has.set(row.cell().columnId());
            }
        }

        row.wrap(old, 0, old.length);
        writer.beginRow(value.clear(), row.timestamp());
        while (row.nextCell()) {
            CellView cell = row.cell();
            boolean isOwn = !ViewMapping.isHidden(cell.columnId());
            if (isOwn && !cell.isTombstone() && !has.get(cell.columnId())) {
                writer.tombstone(cell.columnId(), cell.timestamp(), nowSeconds);
            }
        }
        if (writer.count() > 0) {
            writer.end();
            add();
        }
    }

    /// Like [#cleanCells], for some of the view row's elements.
    ///
    /// @param before the stored base elements in the same range of paths
    void cleanElements(
            List<Element> left, List<Element> before, List<Element> changed, int nowSeconds) {
        if (left.isEmpty()) {
            return;
        }
        Set<ByteBuffer> known = new HashSet<>();
        before.forEach(each -> known.add(ByteBuffer.wrap(each.suffix())));
        changed.forEach(each -> known.add(ByteBuffer.wrap(each.suffix())));
        for (Element each : left) {
            element.wrap(each.value(), 0, each.value().length);
            if (!element.isColumnDeletion()
                    && !element.cell().isTombstone()
                    && !known.contains(ByteBuffer.wrap(each.suffix()))) {
                position.clear().writeBytes(key.position()).writeBytes(each.suffix());
                RowWriter.elementTombstone(
                        value.clear(),
                        element.suffixLength(),
                        element.cell().timestamp(),
                        nowSeconds);
                mutation().entry(position, value);
            }
        }
    }
}
