package io.helenus.tools.lib.tablecopy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A regular or static row as the target has it or should have it.
///
/// @param cells in column and element order
record TargetRow(
        List<byte[]> sourceKey, List<byte[]> key, boolean isStatic, Marker marker, List<Cell> cells)
        implements SourceRow {
    /// The times of the row itself, which CQL does not show: the oldest cell's write time, so that any later deletion wins, and the
    /// last cell's expiry, but no later than that of the new key.
    ///
    /// @param isAssumed whether the source row has no cell to take them from
    record Marker(long writeTime, long expiry, boolean isAssumed) {}

    long digest() {
        long sum = 0;
        for (Cell cell : cells) {
            sum += cell.hash();
        }
        return sum;
    }

    static Map<Cell.Id, Cell> cellsById(@Nullable TargetRow row) {
        Map<Cell.Id, Cell> cells = new LinkedHashMap<>();
        if (row != null) {
            row.cells.forEach(cell -> cells.put(cell.id(), cell));
        }
        return cells;
    }
}
