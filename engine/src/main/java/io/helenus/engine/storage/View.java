package io.helenus.engine.storage;

import io.helenus.engine.storage.flush.CountedMemtable;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.read.FileRuns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The memtables and SSTables of a table at one moment, each ordered by newest data first. Immutable. It retains them
/// from its creation until [ViewPins] finds that it has no readers.
public final class View {
    private static final Comparator<SSTable> NEWEST_DATA_FIRST =
            Comparator.comparingLong((SSTable table) -> table.file().maxTimestamp())
                    .reversed()
                    .thenComparing(Comparator.comparingLong(SSTable::generation).reversed());

    /// The active one first.
    public final CountedMemtable[] memtables;

    public final SSTable[] sstables;

    /// The same files by key.
    final FileRuns runs;

    private View(CountedMemtable[] memtables, SSTable[] sstables, FileRuns runs) {
        this.memtables = memtables;
        this.sstables = sstables;
        this.runs = runs;
    }

    private View retained() {
        for (CountedMemtable memtable : memtables) {
            memtable.retain();
        }
        for (SSTable sstable : sstables) {
            sstable.retain();
        }
        return this;
    }

    static View of(List<CountedMemtable> memtables, Collection<SSTable> sstables) {
        SSTable[] sorted = sstables.toArray(SSTable[]::new);
        Arrays.sort(sorted, NEWEST_DATA_FIRST);
        return new View(
                        memtables.toArray(CountedMemtable[]::new),
                        sorted,
                        FileRuns.of(List.of(sorted)))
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
    View restrictedTo(List<SSTable> some) {
        return new View(memtables, some.toArray(SSTable[]::new), FileRuns.of(some));
    }

    public View without(
            Collection<CountedMemtable> goneMemtables,
            Collection<SSTable> goneSSTables,
            Collection<SSTable> added) {
        List<CountedMemtable> keptMemtables = new ArrayList<>(List.of(memtables));
        keptMemtables.removeAll(goneMemtables);
        List<SSTable> keptSSTables = new ArrayList<>(List.of(sstables));
        keptSSTables.removeAll(goneSSTables);
        keptSSTables.addAll(added);
        return of(keptMemtables, keptSSTables);
    }

    public boolean holds(CountedMemtable memtable) {
        return List.of(memtables).contains(memtable);
    }

    /// Lets go of its parts. Once, by [ViewPins].
    void free() {
        for (SSTable sstable : sstables) {
            sstable.release();
        }
        for (CountedMemtable memtable : memtables) {
            memtable.release();
        }
    }
}
