package io.helenus.sstable.selection;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.ForwardingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;

/// Omits the rest of a partition after [RowSelection#rowsPerPartition] rows that are certainly live. Static rows do
/// not count. Not thread-safe. Closes its source.
public final class PartitionLimitCursor extends ForwardingCursor {
    private final RowSelection selection;
    private final byte[] end;
    private final boolean reversed;
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final ByteWriter countedRow = new ByteWriter(); // the key of the last live row
    private final ByteWriter bound = new ByteWriter();
    private Kind kind = Kind.END;
    private int rows;
    private boolean hasSkipped;

    /// Whether the current item replaces the rest of the partition: the end, or a boundary that closes a deletion.
    private boolean isAtLimit;

    /// @param merged all sources of one node; within one partition if it is reversed
    /// @param end of its range
    public PartitionLimitCursor(
            RowCursor merged, RowSelection selection, byte[] end, boolean reversed) {
        delegate = merged;
        this.selection = selection;
        this.end = end;
        this.reversed = reversed;
    }

    public boolean hasSkipped() {
        return hasSkipped;
    }

    @Override
    public Kind next() {
        if (isAtLimit && kind == Kind.END) {
            return kind;
        }
        RowCursor source = source();
        while (true) {
            if (isAtLimit) {
                isAtLimit = false;
                bound.setByte(bound.length() - 1, RowKeys.BOUND_AFTER + 1);
                source.skipTo(bound.array(), 0, bound.length());
            }
            kind = source.next();
            if (kind == Kind.END || accept(source)) {
                return kind;
            }
            hasSkipped = true;
            isAtLimit = true;
            bound.clear()
                    .writeBytes(
                            countedRow.array(), 0, RowKeys.partitionLength(countedRow.array(), 0));
            kind =
                    reversed || RowKeys.startsWith(end, 0, end.length, bound)
                            ? Kind.END
                            : Kind.BOUNDARY;
            bound.writeByte(RowKeys.BOUND_AFTER);
            if (kind == Kind.END || source.beforeTimestamp() != NO_DELETION) {
                return kind;
            }
        }
    }

    /// @return false if the source's item is beyond the limit
    private boolean accept(RowCursor source) {
        byte[] key = source.keyArray();
        int offset = source.keyOffset();
        int length = source.keyLength();
        if (rows > 0 && RowKeys.startsWith(key, offset, length, countedRow)) {
            return true;
        }
        if (rows > 0 && !RowKeys.samePartition(key, offset, countedRow.array(), 0)) {
            rows = 0;
        }
        if (rows == selection.rowsPerPartition()) {
            return false;
        }
        boolean isLive = kind == Kind.ROW && selection.provesRow(source, row);
        if (kind == Kind.ELEMENT && !reversed) { // in reverse, its deletion may still follow
            element.wrap(source.valueArray(), source.valueOffset(), source.valueLength());
            length -= element.suffixLength();
            isLive =
                    selection.provesRow(
                            ByteWriter.getUnsignedShort(key, offset + length), element.cell());
        }
        if (isLive && key[offset + length - 1] == RowKeys.ROW_END) {
            rows++;
            countedRow.clear().writeBytes(key, offset, length);
        }
        return true;
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        throw new UnsupportedOperationException("rows are counted from the start of the range");
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public byte[] keyArray() {
        return isAtLimit ? bound.array() : super.keyArray();
    }

    @Override
    public int keyOffset() {
        return isAtLimit ? 0 : super.keyOffset();
    }

    @Override
    public int keyLength() {
        return isAtLimit ? bound.length() : super.keyLength();
    }

    @Override
    public long afterTimestamp() {
        if (!isAtLimit) {
            return super.afterTimestamp();
        }
        return kind == Kind.END ? beforeTimestamp() : NO_DELETION;
    }

    @Override
    public int afterDeletionTime() {
        if (!isAtLimit) {
            return super.afterDeletionTime();
        }
        return kind == Kind.END ? beforeDeletionTime() : 0;
    }
}
