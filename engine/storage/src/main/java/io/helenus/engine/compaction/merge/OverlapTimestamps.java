package io.helenus.engine.compaction.merge;

import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lifecycle.FileRuns;
import io.helenus.engine.storage.lifecycle.TableFile;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.lifecycle.ViewPins;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.engine.storage.write.ReplayableWrites;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTablePoint;
import io.helenus.sstable.model.RowKeys;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Finds, for one compaction, the oldest timestamp that a partition has elsewhere in its table. A tombstone may be
/// purged only if it is older. Each call uses the table's current state, so it includes SSTables and memtables that
/// were added after the compaction began.
///
/// Used by one thread at a time. Nothing stays pinned between calls.
public final class OverlapTimestamps implements AutoCloseable {
    private final TableStore table;
    private final List<TableFile> inside;
    private final ViewPins pins;
    private final ViewPins.Slot slot;
    private final MemtableCursor cursor;
    private final SSTablePoint point = new SSTablePoint();

    /// The View for which `outside` was made. Weakly held, so that its memtables can go.
    private WeakReference<View> seen = new WeakReference<>(null);

    private FileRuns outside = FileRuns.of(List.of());
    private long oldestOutside = Long.MAX_VALUE;

    /// @param inside the files that are compacted, or that a plan has considered
    public OverlapTimestamps(TableStore table, Collection<? extends TableFile> inside) {
        this.table = table;
        this.inside = List.copyOf(inside);
        pins = table.tracker().resources().pins();
        slot = pins.register();
        cursor = new MemtableCursor(table.tracker().resources().readers());
    }

    /// The oldest timestamp of a partition outside; [Long#MAX_VALUE] if there is nothing of it,
    /// [Long#MIN_VALUE] if that is not known.
    ///
    /// @param key begins with token, length and partition key
    public long oldest(byte[] key, int offset) {
        if (table.isPurgingSuspended()) { // asked first: what has arrived since is in the View
            return Long.MIN_VALUE;
        }
        int length = RowKeys.partitionLength(key, offset);
        View view = pins.pin(slot, table.tracker());
        try {
            long min = Long.MAX_VALUE;
            for (CountedMemtable memtable : view.memtables) {
                min = Math.min(min, memtable.memtable().minTimestamp(key, offset, length, cursor));
            }
            FileRuns runs = outside(view);
            for (int run = 0; run < runs.count() && min > Long.MIN_VALUE; run++) {
                int end = runs.end(run);
                int at = runs.seek(runs.begin(run), end, key, offset, length);
                while (at < end && runs.file(at).file().touchesPartition(key, offset, length)) {
                    min = Math.min(min, oldestIn(runs.file(at++), min, key, offset));
                }
            }
            for (ReplayableWrites.InFile each : table.tracker().replayable().files()) {
                if (each.file().minTimestamp() < min
                        && each.file().touchesPartition(key, offset, length)) {
                    min = each.file().minTimestamp();
                }
            }
            return min;
        } finally {
            point.clear();
            pins.unpin(slot);
        }
    }

    private long oldestIn(TableFile file, long known, byte[] key, int offset) {
        if (file.isDamaged()) {
            return Long.MIN_VALUE;
        }
        long oldest = file.file().minTimestamp();
        if (oldest >= known) {
            return known;
        }
        try {
            return point.mayContainPartition(file.reader(), key, offset, ReadMode.FILL)
                    ? oldest
                    : Long.MAX_VALUE;
        } catch (CorruptSSTableException e) {
            file.noteDamage(e);
            return Long.MIN_VALUE;
        }
    }

    private FileRuns outside(View view) {
        if (!seen.refersTo(view)) {
            List<TableFile> others = new ArrayList<>(List.of(view.sstables));
            others.removeAll(Set.copyOf(inside));
            outside = FileRuns.of(others);
            oldestOutside =
                    others.stream()
                            .mapToLong(file -> file.file().minTimestamp())
                            .min()
                            .orElse(Long.MAX_VALUE);
            seen = new WeakReference<>(view);
        }
        return outside;
    }

    /// Whether a memtable has anything in some ranges that is as old as a timestamp, or older.
    public boolean memtablesHoldUpTo(long timestamp, RangeSet tokens) {
        View view = pins.pin(slot, table.tracker());
        try {
            return memtablesHoldUpTo(view, timestamp, tokens);
        } finally {
            pins.unpin(slot);
        }
    }

    private boolean memtablesHoldUpTo(View view, long timestamp, RangeSet tokens) {
        for (TokenRange range : tokens.ranges()) {
            byte[] start = TokenKeys.start(range);
            byte[] end = TokenKeys.end(range);
            for (CountedMemtable memtable : view.memtables) {
                if (memtable.memtable().holdsUpTo(timestamp, start, end, cursor)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Whether a memtable of the table, or what is on its way here, may have anything as old as this,
    /// or older. Looks through all memtables if need be. The SSTables outside count too: a flush or a stream may have
    /// ended since the caller listed its files.
    public boolean memtablesHoldUpTo(long timestamp) {
        if (table.isPurgingSuspended()) {
            return true;
        }
        View view = pins.pin(slot, table.tracker());
        try {
            if (memtablesHoldUpTo(view, timestamp, RangeSet.ALL)) {
                return true;
            }
            FileRuns _ = outside(view);
            if (oldestOutside <= timestamp) {
                return true;
            }
            for (ReplayableWrites.InFile each : table.tracker().replayable().files()) {
                if (each.file().minTimestamp() <= timestamp) {
                    return true;
                }
            }
            return false;
        } finally {
            pins.unpin(slot);
        }
    }

    @Override
    public void close() {
        cursor.unregister();
        pins.unregister(slot);
    }
}
