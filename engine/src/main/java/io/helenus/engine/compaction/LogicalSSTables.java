package io.helenus.engine.compaction;

import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.directory.Generations;
import io.helenus.sstable.window.TimeWindows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// A table's SSTables as its strategy sees them: the files of a [FragmentSet] count as the one SSTable that a single thread
/// would have written. Thresholds and write amplification are then independent of the number of threads. Immutable.
final class LogicalSSTables {
    /// What the fragments of one SSTable have in common.
    private record Key(long unit, int state, boolean repaired, boolean isMixed, long window) {}

    private final List<SSTableStats> all = new ArrayList<>();

    /// By the generation of the combined SSTable, which is that of its first fragment.
    private final Map<Long, List<SSTableStats>> fragments = new HashMap<>();

    /// @param windows null if the table is not split by time
    /// @param state files are combined only if it is equal, such as whether they are being compacted
    LogicalSSTables(
            List<SSTableStats> files,
            @Nullable TimeWindows windows,
            ToIntFunction<SSTableStats> state) {
        Map<Key, List<SSTableStats>> sets = new LinkedHashMap<>();
        for (SSTableStats file : files) {
            long unit = Generations.unit(file.generation());
            boolean isAlone = unit == 0 || file.level() > 0 || file.damaged();
            boolean isMixed =
                    windows != null && windows.isMixed(file.minTimestamp(), file.maxTimestamp());
            Key key =
                    new Key(
                            isAlone ? -file.generation() : unit,
                            state.applyAsInt(file),
                            file.repaired(),
                            isMixed,
                            windows == null || isMixed ? 0 : windows.of(file.maxTimestamp()));
            sets.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(file);
        }
        for (List<SSTableStats> set : sets.values()) {
            set.sort(Comparator.comparingLong(SSTableStats::firstToken));
            if (set.size() > 1 && areDisjoint(set)) {
                all.add(set.stream().reduce(SSTableStats::followedBy).orElseThrow());
                fragments.put(set.getFirst().generation(), set);
            } else {
                all.addAll(set);
            }
        }
    }

    private static boolean areDisjoint(List<SSTableStats> sorted) {
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i - 1).overlaps(sorted.get(i))) {
                return false;
            }
        }
        return true;
    }

    List<SSTableStats> all() {
        return all;
    }

    /// The same candidate with the files of which its SSTables consist.
    CompactionCandidate expand(CompactionCandidate candidate) {
        return new CompactionCandidate(
                candidate.kind(),
                files(candidate.files()),
                files(candidate.expired()),
                candidate.cut(),
                candidate.urgency(),
                candidate.target());
    }

    private List<SSTableStats> files(List<SSTableStats> logical) {
        List<SSTableStats> files = new ArrayList<>();
        for (SSTableStats each : logical) {
            files.addAll(fragments.getOrDefault(each.generation(), List.of(each)));
        }
        return files;
    }
}
