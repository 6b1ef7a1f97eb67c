package io.helenus.engine.storage.lifecycle;

import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.Memtable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The memtables and SSTables of a table at one moment, each ordered by newest data first. Immutable. It retains them
/// from its creation until [ViewPins] finds that it has no readers.
public final class View {
    private static final Comparator<TableFile> NEWEST_DATA_FIRST =
            Comparator.comparingLong((TableFile table) -> table.file().maxTimestamp())
                    .reversed()
                    .thenComparing(Comparator.comparingLong(TableFile::generation).reversed());

    /// The active one first.
    public final CountedMemtable[] memtables;

    public final TableFile[] sstables;

    /// The same files by key.
    public final FileRuns runs;

    /// Set by [ViewPins] before it looks for readers.
    volatile boolean isRetired;

    private View(CountedMemtable[] memtables, TableFile[] sstables, FileRuns runs) {
        this.memtables = memtables;
        this.sstables = sstables;
        this.runs = runs;
    }

    private View retained() {
        for (CountedMemtable memtable : memtables) {
            memtable.retain();
        }
        for (TableFile sstable : sstables) {
            sstable.retain();
        }
        return this;
    }

    static View of(List<CountedMemtable> memtables, Collection<? extends TableFile> sstables) {
        return of(memtables, sstables, FileRuns.EMPTY);
    }

    private static View of(
            List<CountedMemtable> memtables,
            Collection<? extends TableFile> sstables,
            FileRuns previous) {
        TableFile[] sorted = sstables.toArray(TableFile[]::new);
        Arrays.sort(sorted, NEWEST_DATA_FIRST);
        return new View(memtables.toArray(CountedMemtable[]::new), sorted, previous.regroup(sorted))
                .retained();
    }

    public Memtable active() {
        return memtables[0].memtable();
    }

    /// A new memtable before all others.
    public View withActive(CountedMemtable fresh) {
        List<CountedMemtable> all = new ArrayList<>(memtables.length + 1);
        all.add(fresh);
        all.addAll(List.of(memtables));
        return new View(all.toArray(CountedMemtable[]::new), sstables, runs).retained();
    }

    /// Some of its SSTables, in their order, with its memtables. Holds nothing: valid while this one is pinned.
    public View restrictedTo(List<? extends TableFile> some) {
        return new View(memtables, some.toArray(TableFile[]::new), FileRuns.of(some));
    }

    public View without(
            Collection<CountedMemtable> goneMemtables,
            Collection<? extends TableFile> goneSSTables,
            Collection<? extends TableFile> added) {
        List<CountedMemtable> keptMemtables = new ArrayList<>(List.of(memtables));
        keptMemtables.removeAll(goneMemtables);
        List<TableFile> keptSSTables = new ArrayList<>(List.of(sstables));
        keptSSTables.removeAll(new HashSet<>(goneSSTables));
        keptSSTables.addAll(added);
        return of(keptMemtables, keptSSTables, runs);
    }

    public boolean holds(CountedMemtable memtable) {
        return List.of(memtables).contains(memtable);
    }

    boolean holdsAll(Collection<? extends TableFile> some) {
        Set<TableFile> missing = new HashSet<>(some);
        for (int i = 0; i < sstables.length && !missing.isEmpty(); i++) {
            missing.remove(sstables[i]);
        }
        return missing.isEmpty();
    }

    /// Lets go of its parts. Once, by [ViewPins].
    void free() {
        for (TableFile sstable : sstables) {
            sstable.release();
        }
        for (CountedMemtable memtable : memtables) {
            memtable.release();
        }
    }

    public long memtableBytes() {
        long sum = 0;
        for (CountedMemtable memtable : memtables) {
            sum += memtable.memtable().bytes();
        }
        return sum;
    }

    public long memtablePartitions() {
        long sum = 0;
        for (CountedMemtable memtable : memtables) {
            sum += memtable.memtable().partitions();
        }
        return sum;
    }
}
