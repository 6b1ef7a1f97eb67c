package io.helenus.engine.compaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Time-window compaction (TWCS), for time series. SSTables are grouped by the window of their newest write. The newest
/// window is compacted by size tiers. Each older window is compacted into one SSTable, which is left alone until it has
/// fully expired and is dropped. Late data forms a second SSTable in an old window, and is compacted with the first.
record TimeWindowStrategy(StrategyOptions.TimeWindow options, TableCompaction.Tombstones tombstones)
        implements CompactionStrategy {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final Comparator<SSTableStats> BY_SIZE =
            Comparator.comparingLong(SSTableStats::bytes)
                    .thenComparingLong(SSTableStats::generation);

    @Override
    public List<CompactionCandidate> picks(Situation situation) {
        List<CompactionCandidate> picks = new ArrayList<>();
        Situation left = situation;
        if (situation.checkExpired()) {
            List<SSTableStats> expired = ExpiredFiles.find(situation, options.ignoreOverlaps());
            if (!expired.isEmpty()) {
                picks.add(dropping(expired));
                left = left.without(expired);
            }
        }
        int found = picks.size();
        for (List<SSTableStats> next = next(left); !next.isEmpty(); next = next(left)) {
            picks.add(
                    CompactionCandidate.of(
                            Compactions.Kind.COMPACTION, next, OutputBoundaries.NONE));
            left = left.without(next);
        }
        if (picks.size() == found) {
            TombstoneCompaction.worthwhile(left, tombstones).stream()
                    .min(BY_SIZE)
                    .ifPresent(file -> picks.add(SizeTieredStrategy.single(file)));
        }
        return picks;
    }

    static CompactionCandidate dropping(List<SSTableStats> expired) {
        return new CompactionCandidate(
                Compactions.Kind.COMPACTION,
                List.of(),
                expired,
                OutputBoundaries.NONE,
                Double.MAX_VALUE,
                CompactionCandidate.Target.NONE); // costs nothing and gives room
    }

    private List<SSTableStats> next(Situation situation) {
        NavigableMap<Long, List<SSTableStats>> windows = windows(situation.idle());
        long newest = windows(situation.all()).isEmpty() ? 0 : windows(situation.all()).lastKey();
        StrategyOptions.SizeTiered tiers = options.newest();
        for (var window : windows.descendingMap().entrySet()) {
            List<SSTableStats> files = window.getValue();
            if (window.getKey() >= newest) {
                List<SSTableStats> chosen =
                        files.size() < tiers.minThreshold()
                                ? List.of()
                                : SizeTieredStrategy.interesting(files, tiers);
                if (!chosen.isEmpty()) {
                    return chosen;
                }
            } else if (files.size() >= 2) {
                return files.stream().sorted(BY_SIZE).limit(tiers.maxThreshold()).toList();
            }
        }
        return List.of();
    }

    /// Files by the number of the window of their newest write.
    private NavigableMap<Long, List<SSTableStats>> windows(List<SSTableStats> files) {
        NavigableMap<Long, List<SSTableStats>> windows = new TreeMap<>();
        for (SSTableStats file : files) {
            windows.computeIfAbsent(window(file.maxTimestamp()), _ -> new ArrayList<>()).add(file);
        }
        return windows;
    }

    private long window(long timestamp) {
        long perMilli = NANOS_PER_MILLI / Math.min(NANOS_PER_MILLI, options.timestampNanos());
        long millis =
                options.timestampNanos() <= NANOS_PER_MILLI
                        ? Math.floorDiv(timestamp, perMilli)
                        : saturatedProduct(timestamp, options.timestampNanos() / NANOS_PER_MILLI);
        return Math.floorDiv(millis, options.windowMillis());
    }

    private static long saturatedProduct(long a, long b) {
        long high = Math.multiplyHigh(a, b);
        long low = a * b;
        boolean fits = high == (low >> (Long.SIZE - 1));
        if (fits) {
            return low;
        }
        return a < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    @Override
    public List<CompactionCandidate> major(List<SSTableStats> files, boolean splitOutput) {
        // As in Cassandra, a major compaction makes one file of all windows.
        return new SizeTieredStrategy(options.newest(), tombstones).major(files, splitOutput);
    }

    @Override
    public OutputBoundaries cut(List<SSTableStats> files) {
        return OutputBoundaries.NONE;
    }
}
