package io.helenus.engine.compaction;

import java.util.Comparator;
import java.util.List;

/// Decides whether a single SSTable is worth rewriting to purge its tombstones. As in Cassandra, this depends on its
/// histogram of deletion times, its age, and how much of it no other SSTable overlaps. A pure function.
final class TombstoneCompaction {
    /// A file whose deletions cannot go yet must not be rewritten again and again.
    private static final long AGE_MIN_SECONDS = 60;

    private TombstoneCompaction() {}

    /// Those of the idle files that are.
    static List<SSTableStats> worthwhile(
            CompactionStrategy.Situation now, TableCompaction.Tombstones options) {
        if (!options.wanted()) {
            return List.of();
        }
        return now.idle().stream().filter(file -> isWorthwhile(file, now, options)).toList();
    }

    /// Those that are if nothing overlaps them, the ones with the most to drop first.
    static List<SSTableStats> due(
            CompactionStrategy.Situation now, TableCompaction.Tombstones options) {
        if (!options.wanted()) {
            return List.of();
        }
        return now.idle().stream()
                .filter(file -> isDue(file, now, options))
                .sorted(
                        Comparator.comparingDouble(SSTableStats::droppable)
                                .reversed()
                                .thenComparingLong(SSTableStats::generation))
                .toList();
    }

    private static boolean isDue(
            SSTableStats file,
            CompactionStrategy.Situation now,
            TableCompaction.Tombstones options) {
        long age = Math.max(AGE_MIN_SECONDS, options.intervalSeconds());
        return now.nowSeconds() >= file.writtenAtSeconds() + age
                && file.droppable() > options.threshold();
    }

    private static boolean isWorthwhile(
            SSTableStats file,
            CompactionStrategy.Situation now,
            TableCompaction.Tombstones options) {
        if (!isDue(file, now, options)) {
            return false;
        }
        if (options.unchecked()) {
            return true;
        }
        List<SSTableStats> overlapping =
                now.whole().stream()
                        .filter(other -> !other.equals(file) && other.overlaps(file))
                        .toList();
        return remaining(file, overlapping) * file.droppable() > options.threshold();
    }

    /// Which part of the file's tokens no other file covers.
    private static double remaining(SSTableStats file, List<SSTableStats> others) {
        List<SSTableStats> sorted =
                others.stream()
                        .sorted((a, b) -> Long.compare(a.firstToken(), b.firstToken()))
                        .toList();
        double from = (double) file.firstToken();
        double to = (double) file.lastToken();
        if (from == to) {
            return sorted.isEmpty() ? 1 : 0;
        }
        double free = 0;
        double at = from;
        for (SSTableStats other : sorted) {
            free += Math.max(0, Math.min(to, (double) other.firstToken()) - at);
            at = Math.max(at, (double) other.lastToken());
        }
        free += Math.max(0, to - at);
        return free / (to - from);
    }
}
