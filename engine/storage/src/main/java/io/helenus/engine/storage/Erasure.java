package io.helenus.engine.storage;

import io.helenus.engine.storage.read.DeadViewRows;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowReader;
import java.util.Collection;

/// Which deleted data of a table leaves the disk early: all of it within the option `purge_within_seconds`, and the values of dead view
/// rows at the next compaction.
///
/// @param withinSeconds 0 for no bound
/// @param deciding see [io.helenus.sstable.model.PurgeRules#deciding]
public record Erasure(long withinSeconds, int deciding) {
    public static final Erasure NONE = new Erasure(0, RowReader.ALL);

    /// The bound of the files that these tables share; 0 if none of them has one.
    public static long shortestSeconds(Collection<TableStore> tables) {
        return tables.stream()
                .mapToLong(table -> table.settings().erasure().withinSeconds())
                .filter(seconds -> seconds > 0)
                .min()
                .orElse(0);
    }

    public boolean isBounded() {
        return withinSeconds > 0;
    }

    /// Whether the table is a view whose dead rows lose their values without a grace period.
    public boolean purgesDeadViewRows() {
        return deciding != RowReader.ALL;
    }

    /// Applies [DeadViewRows] for repair. Replicas that compact at different times would otherwise restore each other's values.
    public RowCursor withoutDeadViewRows(RowCursor rows) {
        return purgesDeadViewRows() ? new PurgingCursor(rows, new DeadViewRows(deciding)) : rows;
    }
}
