package io.helenus.engine.compaction;

import io.helenus.engine.compaction.merge.OverlapTimestamps;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableCursor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Orders the removals of one cleanup so that no tombstone leaves the table before the data that it may shadow. A cleanup can end after
/// any manifest edit, by a crash, a full disk or a stop, and the node may then serve the range again without streaming it.
///
/// The *foreign* part of an SSTable is what it has outside the kept ranges. If the SSTable has tombstones or expiring cells, that part
/// leaves only after, or together with, the older foreign data of the same ranges. Otherwise it is *deferred*: it stays as an SSTable of
/// its own, and the cleanup's last edit drops all such SSTables at once. Thread-safe.
final class CleanupOrder {
    private final TableStore table;
    private final List<TokenRange> kept;
    private final RangeSet foreign;
    private final boolean isFlushed;
    private final Set<SSTable> initial;

    /// The foreign ranges in which each SSTable has entries. Never iterated.
    private final Map<SSTable, RangeSet> foreignData = new ConcurrentHashMap<>();

    private final List<SSTable> deferred = new ArrayList<>(); // guarded by this
    private volatile boolean isEnding;

    /// @param kept ascending, and none wraps
    /// @param isFlushed whether the SSTables have all that has to be removed. The last edit then ignores later writes, as if they had
    ///     arrived after it. Otherwise a client that keeps writing old timestamps could prevent it for ever
    CleanupOrder(TableStore table, List<TokenRange> kept, boolean isFlushed) {
        this.table = table;
        this.kept = kept;
        this.isFlushed = isFlushed;
        foreign = new RangeSet(kept).complement();
        initial = new HashSet<>(table.sstables());
    }

    List<TokenRange> kept() {
        return kept;
    }

    static boolean hasDeletions(SSTable file) {
        return !file.isOpen() || file.reader().metadata().minDropTime() != Long.MAX_VALUE;
    }

    /// The chosen SSTables and those that are old enough to hold them up, oldest first. Does no I/O.
    ///
    /// @param mayAdd whether an SSTable can be cleaned up although it is not chosen
    static List<SSTable> withOlderFiles(
            List<SSTable> files, Predicate<SSTable> chosen, Predicate<SSTable> mayAdd) {
        long newestDeletion =
                files.stream()
                        .filter(chosen.and(CleanupOrder::hasDeletions))
                        .mapToLong(file -> file.file().maxTimestamp())
                        .max()
                        .orElse(Long.MIN_VALUE);
        List<SSTable> byAge = new ArrayList<>(files);
        byAge.sort(Comparator.comparingLong(file -> file.file().minTimestamp()));
        List<SSTable> all = new ArrayList<>();
        for (SSTable file : byAge) {
            boolean isOlder = file.file().minTimestamp() <= newestDeletion;
            if (chosen.test(file) || (isOlder && mayAdd.test(file))) {
                all.add(file);
                if (hasDeletions(file)) {
                    newestDeletion = Math.max(newestDeletion, file.file().maxTimestamp());
                }
            }
        }
        return all;
    }

    /// Those of some SSTables whose foreign parts may leave in one edit now. Does I/O.
    List<SSTable> removable(List<SSTable> candidates) {
        if (candidates.stream().noneMatch(CleanupOrder::hasDeletions)) {
            return candidates;
        }
        boolean ignoresLaterWrites = isFlushed && isEnding;
        List<SSTable> leaving = new ArrayList<>(candidates);
        if (!ignoresLaterWrites) { // before the SSTables are listed, as a flush may end in between
            leaving.removeIf(this::mayShadowMemtables);
        }
        List<SSTable> pinned;
        synchronized (table.tracker().viewLock()) {
            pinned = table.retain(table.sstables());
        }
        try {
            List<SSTable> staying = new ArrayList<>(pinned);
            staying.removeAll(new HashSet<>(leaving));
            if (ignoresLaterWrites) {
                staying.retainAll(initial);
            }
            while (!staying.isEmpty()) {
                List<SSTable> others = staying;
                staying = leaving.stream().filter(file -> mayShadowAny(file, others)).toList();
                leaving.removeAll(new HashSet<>(staying));
            }
            return leaving;
        } finally {
            pinned.forEach(SSTable::release);
        }
    }

    private boolean mayShadowMemtables(SSTable file) {
        if (!hasDeletions(file)) {
            return false;
        }
        try (OverlapTimestamps outside = new OverlapTimestamps(table, List.of())) {
            return outside.memtablesHoldUpTo(file.file().maxTimestamp(), foreignData(file));
        }
    }

    private boolean mayShadowAny(SSTable file, List<SSTable> others) {
        return hasDeletions(file) && others.stream().anyMatch(other -> mayShadow(file, other));
    }

    private boolean mayShadow(SSTable file, SSTable other) {
        return other.file().minTimestamp() <= file.file().maxTimestamp()
                && other.firstToken() <= file.lastToken()
                && other.lastToken() >= file.firstToken()
                && !foreignData(other).isEmpty()
                && !foreignData(other).intersect(foreignData(file)).isEmpty();
    }

    /// The foreign ranges in which an open SSTable has entries, or may have them because it is corrupt. Does I/O.
    RangeSet foreignData(SSTable file) {
        RangeSet known = foreignData.get(file);
        if (known == null) {
            RangeSet spanned =
                    foreign.intersect(
                            RangeSet.of(
                                    TokenKeys.range(
                                            file.file().firstKey(), file.file().lastKey())));
            known =
                    new RangeSet(
                            spanned.ranges().stream()
                                    .filter(range -> mayHaveEntry(file, range))
                                    .toList());
            foreignData.put(file, known);
        }
        return known;
    }

    private boolean mayHaveEntry(SSTable file, TokenRange range) {
        if (file.isDamaged()
                || range.contains(file.firstToken())
                || range.contains(file.lastToken())) {
            return true;
        }
        try {
            return SSTableCursor.hasEntry(
                    file.reader(), TokenKeys.start(range), TokenKeys.end(range));
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            return true;
        }
    }

    /// Records SSTables that have only foreign data and had to stay.
    synchronized void defer(Collection<SSTable> files) {
        deferred.addAll(files);
    }

    /// The SSTables for the last edit, once the cleanup's other compactions have ended. Later calls return none.
    synchronized List<SSTable> takeDeferred() {
        List<SSTable> files =
                isEnding ? List.of() : deferred.stream().filter(SSTable::isLive).toList();
        isEnding = true;
        return files;
    }
}
