package io.helenus.sstable.selection;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.ForwardingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Seeks past the collection elements that a [RowSelection] excludes, once a live cell has shown that their row exists.
/// It emits all row entries, column deletions and boundaries. Reusable; not thread-safe. Closes its source.
///
/// In reverse, the deletions of a column and a row follow their elements. The cursor then relies on a live element
/// provisionally, and throws [UnknownLivenessException] at the end of a row whose deletions leave no proof.
public final class ElementSkipCursor extends ForwardingCursor {
    private static final int NO_COLUMN = -1;
    private static final int COLUMN_ID_MAX = 0xFFFF;

    private final int elementsKept;
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final ByteWriter rowKey = new ByteWriter(); // empty between rows
    private final ByteWriter target = new ByteWriter();
    private @Nullable RowSelection selection;
    private boolean reversed;
    private boolean hasSkipped;
    private boolean hasSkippedInRow;
    private boolean isRowEntryLive;
    private int column;
    private int unselectedInColumn;

    // The timestamps of the newest live element of the current column, and of the row's other
    // columns.
    private long newestInColumn;
    private long newestInRow;

    /// @param elementsKept unselected elements of a collection that are emitted before the first seek
    public ElementSkipCursor(int elementsKept) {
        this.elementsKept = elementsKept;
    }

    /// @param merged all sources of one node, not yet stepped
    /// @param selected has element bounds
    public ElementSkipCursor open(RowCursor merged, RowSelection selected, boolean backwards) {
        delegate = merged;
        selection = selected;
        reversed = backwards;
        hasSkipped = false;
        resetRow();
        return this;
    }

    /// Whether it has omitted anything since it was opened.
    public boolean hasSkipped() {
        return hasSkipped;
    }

    @Override
    public Kind next() {
        RowCursor source = source();
        RowSelection selected = Objects.requireNonNull(selection);
        while (true) {
            Kind kind = source.next();
            if (kind == Kind.END || kind == Kind.BOUNDARY) {
                endRow();
                return kind;
            }
            if (kind == Kind.ROW) {
                enterRow(source, source.keyLength());
                isRowEntryLive = selected.provesRow(source, row);
                enterColumn(NO_COLUMN);
                newestInRow = surviving(newestInRow, row.deletionTimestamp());
                return kind;
            }
            if (acceptElement(source, selected)) {
                return kind;
            }
        }
    }

    /// @return false if the source has skipped the element
    private boolean acceptElement(RowCursor source, RowSelection selected) {
        element.wrap(source.valueArray(), source.valueOffset(), source.valueLength());
        enterRow(source, source.keyLength() - element.suffixLength());
        int suffix = source.keyOffset() + rowKey.length();
        enterColumn(ByteWriter.getUnsignedShort(source.keyArray(), suffix));
        if (element.isColumnDeletion()) {
            newestInColumn = surviving(newestInColumn, element.timestamp());
            return true;
        }
        int bounds = selected.boundsUpTo(source.keyArray(), suffix, element.suffixLength());
        if (bounds % 2 == 0
                && ++unselectedInColumn > elementsKept
                && isRowLive()
                && column < COLUMN_ID_MAX) {
            seek(Objects.requireNonNull(selected.elementBounds()), reversed ? bounds - 1 : bounds);
            return false;
        }
        if (selected.provesRow(column, element.cell())) {
            newestInColumn = Math.max(newestInColumn, element.cell().timestamp());
        }
        return true;
    }

    /// Seeks to the next selected range of the column, but never past a column deletion.
    private void seek(List<byte[]> bounds, int next) {
        target.clear().writeBytes(rowKey.array(), 0, rowKey.length());
        byte[] bound = next >= 0 && next < bounds.size() ? bounds.get(next) : null;
        if (bound != null
                && bound.length > RowKeys.COLUMN_ID_BYTES
                && ByteWriter.getUnsignedShort(bound, 0) == column) {
            target.writeBytes(bound);
        } else if (reversed) {
            target.writeShort(column).writeByte(0);
        } else {
            target.writeShort(column + 1);
        }
        hasSkipped = true;
        hasSkippedInRow = true;
        source().skipTo(target.array(), 0, target.length());
    }

    private static long surviving(long timestamp, long deletedTo) {
        return timestamp > deletedTo ? timestamp : NO_DELETION;
    }

    private boolean isRowLive() {
        return isRowEntryLive || newestInColumn != NO_DELETION || newestInRow != NO_DELETION;
    }

    private void enterColumn(int id) {
        if (id != column) {
            column = id;
            unselectedInColumn = 0;
            newestInRow = Math.max(newestInRow, newestInColumn);
            newestInColumn = NO_DELETION;
        }
    }

    private void enterRow(RowCursor source, int keyLength) {
        if (RowKeys.compare(source.keyArray(), source.keyOffset(), keyLength, rowKey) != 0) {
            endRow();
            rowKey.writeBytes(source.keyArray(), source.keyOffset(), keyLength);
        }
    }

    private void endRow() {
        if (hasSkippedInRow && !isRowLive()) {
            throw new UnknownLivenessException();
        }
        resetRow();
    }

    private void resetRow() {
        rowKey.clear();
        column = NO_COLUMN;
        hasSkippedInRow = false;
        isRowEntryLive = false;
        newestInColumn = NO_DELETION;
        newestInRow = NO_DELETION;
    }

    /// Drops its references to the read, whose owner closes the source.
    public void release() {
        delegate = null;
        selection = null;
    }
}
