package io.helenus.engine.replication.read;

import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowView;

/// Finds the write timestamp that a write has to exceed to supersede stored rows.
public final class RowTimestamps {
    private RowTimestamps() {}

    /// The latest timestamp of the cells and tombstones of one partition's command, in at most [ReadCommand#rowsMax] rows of
    /// each range; `known` if that is later.
    ///
    /// @param stepsMax see [WatchedCursor]
    public static long latest(ReadCommand command, RowAccess rows, long known, int stepsMax) {
        if (command.kind() == ReadCommand.Kind.ROW) {
            if (!rows.row()) {
                return known;
            }
            RowView row = new RowView().wrap(rows.rowArray(), rows.rowOffset(), rows.rowLength());
            return Math.max(known, WatchedCursor.latestIn(row));
        }
        long latest =
                command.table().hasStatic() ? latest(rows.statics(0), 1, known, stepsMax) : known;
        for (int range = 0; range < command.positions(0).size(); range++) {
            latest = latest(rows.range(0, range), command.rowsMax(), latest, stepsMax);
        }
        return latest;
    }

    private static long latest(RowCursor source, int rowsMax, long known, int stepsMax) {
        try (WatchedCursor cursor = new WatchedCursor(source, known, stepsMax)) {
            int rows = 0;
            while (rows <= rowsMax && cursor.next() != RowCursor.Kind.END) {
                rows += cursor.kind() == RowCursor.Kind.ROW ? 1 : 0;
            }
            return cursor.latest();
        }
    }
}
