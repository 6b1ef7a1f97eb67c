package io.helenus.engine.storage.search;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.index.format.FilePostings;
import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.engine.storage.index.format.IndexedTerms;
import io.helenus.engine.storage.index.format.PositionIterator;
import io.helenus.engine.storage.index.format.PositionList;
import io.helenus.engine.storage.index.format.Postings;
import io.helenus.engine.storage.index.format.RangePositions;
import io.helenus.engine.storage.index.format.TermPositions;
import io.helenus.engine.storage.index.format.VectorIndex;
import io.helenus.engine.storage.lifecycle.TableFile;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.memtable.MemtablePostings;
import io.helenus.engine.util.Preconditions;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Searches the index parts of all memtables and SSTables of a [ReadView], on the view's thread.
public final class IndexReads {
    /// Looked through in less than a millisecond.
    private static final int FEW_PLACES = 4_096;

    /// A scan takes some six times as long for a row as a look at a posting, and has found a page of a thousand
    /// rows as soon as those are met among all: so the square of the places is compared with the rows.
    private static final int PLACES_PER_SCAN = 6_000;

    private static final int COMPARED_MIN = 1_000;

    private IndexReads() {}

    /// Where in the table the rows may be that a search means.
    ///
    /// @return null if a part of the table has no part of that index yet; not to be closed after the view
    public static @Nullable PositionIterator places(
            ReadView view, IndexSearch search, ReadMode mode) {
        Postings[] parts = postings(view, search, mode);
        if (parts == null) {
            return null;
        }
        if (search.isOneTerm()) {
            return new TermPositions(search.from(), parts);
        }
        for (Postings part : parts) {
            part.close();
        }
        return new RangePositions(() -> {
            Postings[] again = postings(view, search, mode);
            return Preconditions.present(again, "An index was dropped while it was read");
        });
    }

    /// Where in a range of keys the rows are whose vectors are nearest to another one.
    public static PositionList nearest(
            ReadView view, IndexSearch search, byte[] start, byte[] end) {
        view.requireNothingMissing();
        for (IndexedTerms index : view.table().settings().indexes()) {
            VectorIndex vectors = index.vectors();
            if (vectors != null && index.id() == search.index()) {
                return new PositionList(
                        new NearestRows(view, index, vectors, search, start, end).find());
            }
        }
        throw new IllegalStateException("No vector index has the id " + search.index());
    }

    /// Up to how many rows it is worth to compare all of some with a vector, instead of looking for some of them among
    /// the nearest of the table. Of those that have to be looked at there are the more the fewer are meant.
    public static long countToCompare(ReadView view, int wanted) {
        View from = view.view();
        long rows = 0;
        for (CountedMemtable each : from.memtables) {
            rows += each.memtable().partitions();
        }
        for (TableFile sstable : from.sstables) {
            rows += sstable.isOpen() ? sstable.reader().metadata().rows() : 0;
        }
        return Math.max(COMPARED_MIN, (long) Math.sqrt((double) wanted * rows));
    }

    private static Postings @Nullable [] postings(
            ReadView view, IndexSearch search, ReadMode mode) {
        View from = view.view();
        view.requireNothingMissing();
        List<Postings> parts = new ArrayList<>(from.memtables.length + from.sstables.length);
        for (CountedMemtable each : from.memtables) {
            Memtable memtable = each.memtable();
            int index = memtable.indexOf(search.index());
            if (index >= 0) {
                parts.add(new MemtablePostings(memtable, index, search));
            } else if (!memtable.isEmpty()) {
                return closed(parts);
            }
        }
        for (TableFile sstable : from.sstables) {
            if (!sstable.isOpen()) {
                closed(parts);
                SSTableReader _ = sstable.reader(); // fails, as a scan would
            }
            SSTableReader part = sstable.index(search.index());
            RuntimeException damage = part == null ? sstable.damage() : null;
            if (damage != null) { // it gets no part before that is dealt with
                closed(parts);
                throw damage;
            }
            Postings opened =
                    part == null
                            ? null
                            : FilePostings.open(
                                    part,
                                    view.context().buffer(),
                                    search.from(),
                                    search.to(),
                                    mode);
            if (opened == null) {
                return closed(parts);
            }
            parts.add(opened);
        }
        return parts.toArray(Postings[]::new);
    }

    private static Postings @Nullable [] closed(List<Postings> parts) {
        parts.forEach(Postings::close);
        return null;
    }

    /// Whether so much meets a search of a range that a scan finds a page of it sooner: its places come term by
    /// term, so that all have to be looked through before the first is known.
    public static boolean isWide(ReadView view, IndexSearch search) {
        if (search.isOneTerm()) {
            return false;
        }
        View from = view.view();
        long all = 0;
        long meant = 0;
        for (CountedMemtable each : from.memtables) {
            Memtable memtable = each.memtable();
            int index = memtable.indexOf(search.index());
            all += memtable.partitions();
            meant += index < 0 ? 0 : MemtablePostings.count(memtable, index, search);
        }
        for (TableFile sstable : from.sstables) {
            SSTableReader part = sstable.index(search.index());
            if (part != null && sstable.isOpen()) {
                long rows = sstable.reader().metadata().rows();
                all += rows;
                meant += (long) (rows * FilePostings.share(part, view.context().buffer(), search));
            }
        }
        return meant > FEW_PLACES && (double) meant * meant > (double) PLACES_PER_SCAN * all;
    }
}
