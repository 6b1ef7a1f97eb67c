package io.helenus.sstable.selection;

import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The collection elements, and the number of rows of each partition, that a read needs. Immutable.
///
/// @param elementBounds the start and the exclusive end of each selected range, ascending. A bound is a column id,
///     optionally followed by a path. Null selects all elements
/// @param rowsPerPartition how many live rows suffice; 0 for all
/// @param livenessColumns ids of the columns whose live cells prove that their row exists; dropped ones are not among them
/// @param nowSeconds a cell that has expired by then proves nothing
/// @param isBulk whether the read has proved so large that small unneeded values are worth omitting too
/// @param filter of a bulk read; null for all rows
public record RowSelection(
        @Nullable List<byte[]> elementBounds,
        int rowsPerPartition,
        BitSet livenessColumns,
        long nowSeconds,
        boolean isBulk,
        @Nullable CellFilter filter) {
    /// @param selection null for all elements and rows
    public static RowSelection bulk(@Nullable RowSelection selection, @Nullable CellFilter filter) {
        return selection == null
                ? new RowSelection(null, 0, new BitSet(0), 0, true, filter)
                : new RowSelection(
                        selection.elementBounds,
                        selection.rowsPerPartition,
                        selection.livenessColumns,
                        selection.nowSeconds,
                        true,
                        filter);
    }

    /// The same selection, with a time that is not earlier than the given one.
    public RowSelection notBefore(long seconds) {
        return seconds <= nowSeconds
                ? this
                : new RowSelection(
                        elementBounds, rowsPerPartition, livenessColumns, seconds, isBulk, filter);
    }

    /// Whether entries that were read with this selection suffice for another one.
    public boolean covers(@Nullable RowSelection other) {
        return other != null
                && rowsPerPartition == other.rowsPerPartition
                && nowSeconds >= other.nowSeconds
                && livenessColumns.equals(other.livenessColumns)
                && (elementBounds == null
                        || other.elementBounds != null
                                && Arrays.deepEquals(
                                        elementBounds.toArray(), other.elementBounds.toArray()));
    }

    /// How many bounds are not after an element's column id and path. It is odd if the element is selected.
    int boundsUpTo(byte[] key, int offset, int length) {
        List<byte[]> bounds = Objects.requireNonNull(elementBounds);
        int low = 0;
        int high = bounds.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            byte[] bound = bounds.get(middle);
            if (RowKeys.compare(bound, 0, bound.length, key, offset, length) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Whether the cursor's row entry alone proves that the row exists.
    ///
    /// @param row is wrapped around the entry
    boolean provesRow(RowCursor cursor, RowView row) {
        row.wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        boolean isLive = row.isLivenessLive(nowSeconds);
        while (!isLive && row.nextCell()) {
            isLive = provesRow(row.cell().columnId(), row.cell());
        }
        return isLive;
    }

    boolean provesRow(int columnId, CellView cell) {
        return cell.isLive(nowSeconds) && livenessColumns.get(columnId);
    }
}
