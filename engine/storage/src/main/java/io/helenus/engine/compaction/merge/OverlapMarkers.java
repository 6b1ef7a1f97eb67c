package io.helenus.engine.compaction.merge;

import io.helenus.engine.storage.Erasure;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowView;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks whether a view row that is dead in the input of a compaction has a newer match marker elsewhere in its table. A base
/// replica sends all cells with such a marker, but a repair sends only those that the replica lacked, so the values in the input may
/// be the only copy.
///
/// Used by one thread at a time. The first lookup pins the table's memtables and SSTables until [#release].
public final class OverlapMarkers {
    private final TableStore table;
    private final Erasure erasure;
    private final boolean isEnabled;
    private final List<SSTable> inside;
    private final RowResult found = new RowResult();
    private final RowView row = new RowView();
    private @Nullable ReadContext context;

    /// Null if an SSTable that may have a marker is cold, corrupt or yet to be streamed.
    private @Nullable ReadView outside;

    /// @param inside the SSTables that are merged
    public OverlapMarkers(TableStore table, List<SSTable> inside) {
        this.table = table;
        this.inside = inside;
        erasure = table.settings().erasure();
        isEnabled = erasure.purgesDeadViewRows();
    }

    /// Whether the values of a dead row may be purged now. Does I/O.
    ///
    /// @param timestamp of its deleted or expired marker
    boolean staysDead(long timestamp, byte[] key, int length) {
        ReadView view = isEnabled ? outside() : null;
        if (view == null) {
            return false;
        }
        if (view.readRow(key, 0, length, new int[] {erasure.deciding()}, ReadMode.FILL, found)) {
            row.wrap(found.array(), found.offset(), found.length());
            while (row.nextCell()) {
                CellView cell = row.cell();
                if (cell.columnId() == erasure.deciding()) {
                    return cell.isTombstone() || cell.timestamp() <= timestamp;
                }
            }
        }
        return true;
    }

    private @Nullable ReadView outside() {
        if (context == null) {
            context = table.engine().newReadContext();
            ReadView view = table.read(context);
            Set<SSTable> merged = Set.copyOf(inside);
            long oldest =
                    inside.stream().mapToLong(file -> file.file().minTimestamp()).min().orElse(0);
            List<SSTable> others =
                    view.sstables().stream()
                            .filter(file -> !merged.contains(file))
                            .filter(file -> file.file().maxTimestamp() > oldest)
                            .toList();
            view.restrictTo(others);
            boolean isKnown =
                    !table.isPurgingSuspended()
                            && others.stream().allMatch(MergeInputs::isReadable);
            outside = isKnown ? view : null;
        }
        return outside;
    }

    /// Unpins the table. Call it before each pause, or flushed memtables would stay in memory.
    public void release() {
        found.clear();
        outside = null;
        if (context != null) {
            context.close();
            context = null;
        }
    }
}
