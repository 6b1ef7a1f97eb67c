package io.helenus.engine.storage.read;

import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.PurgeRules;

/// Lets the cells of dropped columns go, and nothing else; and notes whether some stay, as they are newer
/// than the drop: the file that has them says then which columns those are. One thread at a time.
public final class DroppedContent implements PurgeRules {
    private DroppedCells cells;
    private boolean hasRest;

    public DroppedContent(DroppedCells cells) {
        this.cells = cells;
    }

    void open(DroppedCells others) {
        cells = others;
    }

    /// Before anything expires.
    @Override
    public long nowSeconds() {
        return 0;
    }

    @Override
    public boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset) {
        return false;
    }

    @Override
    public boolean isDropped(int columnId, long timestamp) {
        if (cells.isGone(columnId, timestamp)) {
            return true;
        }
        hasRest |= cells.isAbsent(columnId);
        return false;
    }

    @Override
    public boolean hasElements() {
        return true;
    }

    /// Whether there were cells that stay, of columns that the table does not have now.
    public boolean hasRest() {
        return hasRest;
    }
}
