package io.helenus.sstable.model;

import org.jspecify.annotations.Nullable;

/// Validates an entry's value to its last byte, so that later reads of it cannot fail. Used for data that comes from
/// outside the node or was written by another release. Reusable; not thread-safe.
public final class EntryCheck {
    private final RowView row = new RowView();
    private final CellView cell = new CellView();

    private final boolean takesAdditions;

    public EntryCheck() {
        this(false);
    }

    /// @param takesAdditions to counters, which are no values yet
    public EntryCheck(boolean takesAdditions) {
        this.takesAdditions = takesAdditions;
    }

    /// What is wrong with an entry's value; null if nothing is.
    public @Nullable String wrongWith(byte[] array, int offset, int length) {
        if (length == 0) {
            return "it is empty";
        }
        try {
            int end = offset + length;
            int read = array[offset] < 0 ? suffixed(array, offset, end) : row(array, offset, end);
            return read == end ? null : "it has %s bytes and ends at %s".formatted(length, read);
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private int row(byte[] array, int offset, int end) {
        row.wrap(array, offset, end - offset);
        int read = row.at();
        int column = -1;
        while (read > offset && read <= end && row.nextCell()) {
            if (row.cell().columnId <= column || row.cell().valueLength < 0) {
                throw new IllegalArgumentException(
                        "cell of column %s after %s".formatted(row.cell().columnId, column));
            }
            column = row.cell().columnId;
            check(array, row.cell(), true);
            read = row.at();
        }
        return read;
    }

    /// An element or a column header.
    private int suffixed(byte[] array, int offset, int end) {
        int flags = array[offset] & 0xff;
        int next = offset + 1 + Cells.varintLength(array, offset + 1) + Long.BYTES;
        if (flags == Cells.COLUMN_DELETION) {
            return next + Integer.BYTES;
        }
        if (flags != Cells.ELEMENT || next >= end) {
            throw new IllegalArgumentException("flags are 0x%02x".formatted(flags));
        }
        int read = cell.read(array, next, 0);
        if (cell.valueLength < 0) {
            throw new IllegalArgumentException("a value of %s bytes".formatted(cell.valueLength));
        }
        check(array, cell, false);
        if (read < end && !cell.isTombstone()) {
            int length = (int) Cells.varint(array, read);
            if (length <= 0) {
                throw new IllegalArgumentException("a spelling of %s bytes".formatted(length));
            }
            return read + Cells.varintLength(array, read) + length;
        }
        return read;
    }

    private void check(byte[] array, CellView cell, boolean mayBeCounter) {
        if ((cell.flags & ~Cells.CELL_FLAGS) != 0 || cell.isCounter() && !mayBeCounter) {
            throw new IllegalArgumentException(
                    "flags of a cell are 0x%02x".formatted(cell.flags & 0xff));
        }
        String wrong =
                cell.isCounter() ? CounterShards.wrongWith(array, cell, takesAdditions) : null;
        if (wrong != null) {
            throw new IllegalArgumentException(wrong);
        }
    }
}
