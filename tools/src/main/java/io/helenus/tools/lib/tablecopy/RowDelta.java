package io.helenus.tools.lib.tablecopy;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The cells to remove from a stored row, and those to write, so that it becomes the expected one.
record RowDelta(List<Cell> removed, List<Cell> written) {

    /// @param history a stored cell that is newer than this is the application's, and is left alone
    static RowDelta between(
            @Nullable TargetRow expected,
            @Nullable TargetRow stored,
            RowHistory history,
            IntPredicate isList) {
        Map<Cell.Id, Cell> wanted = TargetRow.cellsById(expected);
        Map<Cell.Id, Cell> present = TargetRow.cellsById(stored);
        // Elements can only be appended, so a list is rewritten unless it is a prefix of the new
        // one.
        BitSet rewritten = new BitSet();
        BitSet foreign = new BitSet();
        present.forEach((id, cell) -> {
            if (isList.test(cell.column())) {
                Cell original = wanted.get(id);
                if (original == null || !original.isCopiedAs(cell)) {
                    rewritten.set(cell.column());
                }
                if (cell.writeTime() > history.highest(cell.column())) {
                    foreign.set(cell.column());
                }
            }
        });
        return new RowDelta(
                present.values().stream()
                        .filter(cell ->
                                !foreign.get(cell.column())
                                        && cell.writeTime() <= history.highest(cell.column()))
                        .filter(cell ->
                                rewritten.get(cell.column()) || !wanted.containsKey(cell.id()))
                        .toList(),
                wanted.values().stream()
                        .filter(cell -> !foreign.get(cell.column()))
                        .filter(cell ->
                                rewritten.get(cell.column())
                                        || !cell.isCopiedAs(present.get(cell.id())))
                        .toList());
    }

    boolean isEmpty() {
        return removed.isEmpty() && written.isEmpty();
    }

    /// The same, with write times that nothing in the history shadows.
    RowDelta above(RowHistory history) {
        return new RowDelta(
                removed,
                written.stream()
                        .map(cell ->
                                cell.withTimes(
                                        Math.max(
                                                cell.writeTime(),
                                                history.highest(cell.column()) + 1),
                                        cell.expiry()))
                        .toList());
    }
}
