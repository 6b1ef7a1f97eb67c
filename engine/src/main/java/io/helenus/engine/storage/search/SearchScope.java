package io.helenus.engine.storage.search;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.index.format.FilePostings;
import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.engine.storage.index.format.IndexedTerms;
import io.helenus.engine.storage.index.format.Postings;
import io.helenus.engine.storage.lifecycle.TableFile;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtablePostings;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.BlockNotCachedException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The view, cost model and work limit that the index searches of one read share. The unit of cost is the decoding of one
/// posting or one small row. Confined to the view's thread.
public final class SearchScope {
    /// Of opening one index file and seeking in it.
    static final int SEEK_COST = 8;

    /// A search may spend this much on its index before it has tried filtering.
    static final int INITIAL_FUNDS = 64;

    /// A scan of more entries reads ahead and bypasses the block cache.
    static final int CACHED_SCAN_MAX = 8_192;

    private static final int ROW_BYTES_PER_COST = 256;
    private static final int LOOP_COST_MAX = 1_024;
    private static final int CHECKPOINT_COST = 16_384;

    final ReadView view;
    final ReadMode mode;
    final boolean usesCosts;
    private final Runnable checkpoint;
    private long left;

    /// @param mayWait for the disk; otherwise searches throw [BlockNotCachedException], also after a small amount of work
    /// @param checkpoint runs periodically during a long search that may wait; may throw
    public SearchScope(ReadView view, boolean mayWait, Runnable checkpoint) {
        this.view = view;
        this.checkpoint = checkpoint;
        mode = mayWait ? ReadMode.FILL : ReadMode.CACHED;
        left = mayWait ? CHECKPOINT_COST : LOOP_COST_MAX;
        usesCosts = view.context().uses(Shortcut.INDEX_COSTS);
    }

    /// Whether every memtable and SSTable has its part of the index.
    ///
    /// @throws RuntimeException if an SSTable is damaged, as a scan would
    public boolean isBuilt(IndexSearch search) {
        view.requireNothingMissing();
        for (CountedMemtable each : view.view().memtables) {
            if (each.memtable().indexOf(search.index()) < 0 && !each.memtable().isEmpty()) {
                return false;
            }
        }
        for (TableFile sstable : view.view().sstables) {
            SSTableReader _ = sstable.reader();
            if (sstable.index(search.index()) == null) {
                RuntimeException damage = sstable.damage();
                if (damage != null) { // a damaged file is not indexed
                    throw damage;
                }
                return false;
            }
        }
        return true;
    }

    /// Null if the index has been dropped.
    @Nullable IndexedTerms index(IndexSearch search) {
        for (IndexedTerms index : view.table().settings().indexes()) {
            if (index.id() == search.index()) {
                return index;
            }
        }
        return null;
    }

    void requireMayWait() {
        if (mode == ReadMode.CACHED) {
            throw BlockNotCachedException.INSTANCE;
        }
    }

    void spend(long cost) {
        left -= cost;
        if (left < 0) {
            requireMayWait();
            left = CHECKPOINT_COST;
            checkpoint.run();
        }
    }

    void countPostings(int count) {
        view.context().work().addEntries(count);
        spend(count);
    }

    /// Of reading one row by its key.
    int lookupCost() {
        return SEEK_COST + view.view().runs.count();
    }

    /// Of stepping over the current item.
    static int stepCost(RowCursor at) {
        return 1 + at.valueLength() / ROW_BYTES_PER_COST;
    }

    /// @param isLong whether the scan has exceeded [#CACHED_SCAN_MAX]
    RowCursor scan(ByteWriter from, byte[] end, boolean isLong) {
        // The end of the ring has 64 KiB, which the cursors need not copy.
        boolean isRingEnd =
                end.length > RowKeys.PARTITION_KEY_OFFSET + RowKeys.PARTITION_KEY_BYTES_MAX
                        && ByteWriter.getLong(end, 0) == -1
                        && end[RowKeys.partitionLength(end, 0)] == -1;
        ReadMode scanMode = isLong && mode == ReadMode.FILL ? ReadMode.SCAN : mode;
        return view.cursor(
                from.array(),
                0,
                from.length(),
                isRingEnd ? null : end,
                0,
                isRingEnd ? 0 : end.length,
                false,
                scanMode);
    }

    /// Opens the parts of an index that may have matches from the partition of one key up to another key.
    ///
    /// @return null if a part has been closed, because the index was dropped or is being rebuilt
    Postings @Nullable [] open(IndexSearch search, ByteWriter from, byte[] end) {
        spend(openingCost(search, from, end));
        List<Postings> parts = new ArrayList<>();
        for (CountedMemtable each : view.view().memtables) {
            int index = each.memtable().indexOf(search.index());
            if (index >= 0) {
                parts.add(new MemtablePostings(each.memtable(), index, search, from, end));
            }
        }
        for (TableFile sstable : view.view().sstables) {
            SSTableReader part = sstable.index(search.index());
            if (part == null || mayMatch(sstable, part, search, from, end)) {
                Postings opened =
                        part == null
                                ? null
                                : FilePostings.open(
                                        part,
                                        view.context().postingCursors(),
                                        search.from(),
                                        search.to(),
                                        mode);
                if (opened == null) {
                    parts.forEach(Postings::close);
                    return null;
                }
                parts.add(opened);
            }
        }
        view.context().work().addCursors(parts.size());
        return parts.toArray(Postings[]::new);
    }

    long openingCost(IndexSearch search, ByteWriter from, byte[] end) {
        long cost = 0;
        for (CountedMemtable each : view.view().memtables) {
            cost += search.isOneTerm() ? 1 : MemtablePostings.stripes(each.memtable(), from, end);
        }
        for (TableFile sstable : view.view().sstables) {
            SSTableReader part = sstable.index(search.index());
            cost += part != null && mayMatch(sstable, part, search, from, end) ? SEEK_COST : 0;
        }
        return cost;
    }

    /// Estimates how many postings a range has at least in the SSTables.
    long estimatePostings(IndexSearch search, ByteWriter from, byte[] end) {
        long count = 0;
        for (TableFile sstable : view.view().sstables) {
            SSTableReader part = sstable.index(search.index());
            if (part != null && mayMatch(sstable, part, search, from, end)) {
                spend(SEEK_COST);
                view.context().work().addCursors(1);
                count += FilePostings.estimate(part, view.context().postingCursors(), search, mode);
            }
        }
        return count;
    }

    /// Compares tokens, because a posting may stand for a whole partition.
    private static boolean mayMatch(
            TableFile sstable,
            SSTableReader part,
            IndexSearch search,
            ByteWriter from,
            byte[] end) {
        byte[] first = sstable.file().firstKey();
        byte[] last = sstable.file().lastKey();
        return RowKeys.compare(
                                last,
                                0,
                                last.length,
                                from.array(),
                                0,
                                Math.min(from.length(), RowKeys.TOKEN_BYTES))
                        >= 0
                && RowKeys.compare(
                                first,
                                0,
                                Math.min(first.length, RowKeys.TOKEN_BYTES),
                                end,
                                0,
                                end.length)
                        < 0
                && FilePostings.reaches(part, search.from());
    }
}
