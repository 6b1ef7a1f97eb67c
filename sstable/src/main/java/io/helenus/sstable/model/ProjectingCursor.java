package io.helenus.sstable.model;

/// Applies a [Projection] to a cursor. A cell whose value is omitted keeps its timestamp and expiry, because a row
/// exists as long as any of its cells is live, selected or not. Tombstones and counters are unchanged.
final class ProjectingCursor extends FilterCursor {
    private static final int COLUMN_ID_MAX = 0xFFFF;
    private static final long NEVER = Long.MAX_VALUE;

    private final Projection projection;
    private final boolean omitsElements;
    private final long nowSeconds;
    private RowView row = new RowView();
    private ElementView element = new ElementView();
    private final RowWriter writer = new RowWriter();

    /// Row key and column id of the unneeded collection that was seen last.
    private final ByteWriter collection = new ByteWriter(0);

    /// How many live elements of that collection were kept, and when the last of them expires.
    private int elementsKept;

    private long latestExpiry;

    ProjectingCursor(
            RowCursor source, Projection projection, boolean omitsElements, long nowSeconds) {
        super(source);
        this.projection = projection;
        this.omitsElements = omitsElements;
        this.nowSeconds = nowSeconds;
    }

    @Override
    public boolean nextWithin(int items) {
        for (int left = items; left > 0; left--) {
            if (!source.nextWithin(left)) {
                return false;
            }
            takeKindAndDeletions();
            if (kind == Kind.END || project()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void nextInto(CursorItem item) {
        if (omitsElements) {
            item.set(next(), this);
            return;
        }
        source.nextInto(item);
        if (item.kind == Kind.ROW
                && !item.isCovered
                && !item.isDeferred
                && item.valueLength <= projection.valueBytesKept) {
            // A merge reads the rest from the item.
            setKind(Kind.ROW);
            setDeletion(NO_DELETION, 0);
            return;
        }
        takeKindAndDeletions();
        if (kind != Kind.END && !item.isDeferred) {
            projectInto(item);
        }
    }

    @Override
    public void loadValueInto(CursorItem item) {
        projectInto(item);
        // Only the item may refer to the large array.
        setValue(NOTHING, 0, 0);
        rewritten.release();
        row = new RowView();
        element = new ElementView();
    }

    private void projectInto(CursorItem item) {
        boolean _ = project();
        item.setValue(valueArray, valueOffset, valueLength);
    }

    /// @return false if the whole item is omitted
    private boolean project() {
        takeValue();
        if (kind == Kind.ROW && valueLength > projection.valueBytesKept) {
            projectRow();
        }
        return kind != Kind.ELEMENT || projectElement();
    }

    private void projectRow() {
        byte[] array = valueArray;
        row.wrap(array, valueOffset, valueLength);
        boolean hasOmissions = false;
        while (!hasOmissions && row.nextCell()) {
            hasOmissions = isOmitted(row.cell().columnId, row.cell());
        }
        if (!hasOmissions) {
            return;
        }
        row.wrap(array, valueOffset, valueLength);
        writer.beginAs(rewritten.clear(), array, row, true, true);
        while (row.nextCell()) {
            CellView cell = row.cell();
            if (!isOmitted(cell.columnId, cell)) {
                writer.copy(array, cell);
                continue;
            }
            projection.countOmitted(cell.valueLength);
            if (cell.expires()) {
                writer.expiringCell(
                        cell.columnId, cell.timestamp, cell.ttl, cell.time, array, 0, 0);
            } else {
                writer.cell(cell.columnId, cell.timestamp, array, 0, 0);
            }
        }
        writer.end();
        takeRewritten();
    }

    private boolean isOmitted(int columnId, CellView cell) {
        return cell.valueLength > projection.valueBytesKept && projection.isUnneeded(columnId);
    }

    /// @return false if the whole element is omitted
    private boolean projectElement() {
        byte[] array = valueArray;
        CellView cell = element.wrap(array, valueOffset, valueLength).cell();
        int rowKeyBytes = source.keyLength() - element.suffixLength();
        int columnId =
                ByteWriter.getUnsignedShort(source.keyArray(), source.keyOffset() + rowKeyBytes);
        if (omitsElements
                && projection.isUnneeded(columnId)
                && cell.isLive(nowSeconds)
                && isRedundant(cell, rowKeyBytes + RowKeys.COLUMN_ID_BYTES)) {
            projection.countOmitted(source.keyLength() + valueLength);
            if (latestExpiry == NEVER && columnId < COLUMN_ID_MAX) {
                collection.setLength(rowKeyBytes).writeShort(columnId + 1);
                source.skipTo(collection.array(), 0, collection.length());
                collection.clear();
            }
            return false;
        }
        if (isOmitted(columnId, cell)) {
            projection.countOmitted(cell.valueLength);
            int suffix = element.suffixLength();
            if (cell.expires()) {
                RowWriter.expiringElement(
                        rewritten.clear(),
                        suffix,
                        cell.timestamp,
                        cell.ttl,
                        cell.time,
                        array,
                        0,
                        0);
            } else {
                RowWriter.element(rewritten.clear(), suffix, cell.timestamp, array, 0, 0);
            }
            takeRewritten();
        }
        return true;
    }

    /// Whether enough elements of this one's collection were kept, and one of them lives at least as long.
    private boolean isRedundant(CellView cell, int collectionKeyBytes) {
        byte[] key = source.keyArray();
        int offset = source.keyOffset();
        if (RowKeys.compare(key, offset, collectionKeyBytes, collection) != 0) {
            collection.clear().writeBytes(key, offset, collectionKeyBytes);
            elementsKept = 0;
            latestExpiry = 0;
        }
        long expiry = cell.expires() ? Integer.toUnsignedLong(cell.time) : NEVER;
        if (elementsKept >= Projection.ELEMENTS_KEPT && expiry <= latestExpiry) {
            return true;
        }
        elementsKept++;
        latestExpiry = Math.max(latestExpiry, expiry);
        return false;
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        source.skipTo(key, offset, length);
    }
}
