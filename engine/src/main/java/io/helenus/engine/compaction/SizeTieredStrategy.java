package io.helenus.engine.compaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Size-tiered compaction (STCS). Compacts SSTables of similar size together, so the number of times that a row is
/// rewritten is logarithmic in the data size. Among the buckets that are large enough, the most read one goes first.
record SizeTieredStrategy(StrategyOptions.SizeTiered options, TableCompaction.Tombstones tombstones)
        implements CompactionStrategy {
    private static final long SPLIT_BYTES_MIN = 50L << 20;

    private static final Comparator<SSTableStats> BY_SIZE =
            Comparator.comparingLong(SSTableStats::bytes)
                    .thenComparingLong(SSTableStats::generation);

    @Override
    public List<CompactionCandidate> picks(Situation situation) {
        List<CompactionCandidate> picks = new ArrayList<>();
        Situation left = situation;
        for (List<SSTableStats> next = interesting(left.idle(), options);
                !next.isEmpty();
                next = interesting(left.idle(), options)) {
            picks.add(
                    CompactionCandidate.of(
                            Compactions.Kind.COMPACTION, next, OutputBoundaries.NONE));
            left = left.without(next);
        }
        if (picks.isEmpty()) {
            // The largest one first: it is the longest until its turn comes in another way.
            TombstoneCompaction.worthwhile(situation, tombstones).stream()
                    .max(BY_SIZE)
                    .ifPresent(file -> picks.add(single(file)));
        }
        return picks;
    }

    static CompactionCandidate single(SSTableStats file) {
        return new CompactionCandidate(
                Compactions.Kind.TOMBSTONE,
                List.of(file),
                List.of(),
                OutputBoundaries.NONE,
                0,
                CompactionCandidate.Target.NONE);
    }

    /// The files to compact next; none if there is no need to.
    static List<SSTableStats> interesting(
            List<SSTableStats> files, StrategyOptions.SizeTiered options) {
        Optional<List<SSTableStats>> hottest =
                buckets(files, options).stream()
                        .map(bucket -> hottest(bucket, options.maxThreshold()))
                        .filter(bucket -> bucket.size() >= options.minThreshold())
                        .max(
                                Comparator.comparingDouble(SizeTieredStrategy::hotness)
                                        .thenComparing(
                                                Comparator.comparingDouble(
                                                                SizeTieredStrategy::averageBytes)
                                                        .reversed()));
        return hottest.orElse(List.of());
    }

    private static double hotness(List<SSTableStats> files) {
        return files.stream().mapToDouble(SSTableStats::hotness).sum();
    }

    private static double averageBytes(List<SSTableStats> files) {
        return (double) CompactionCandidate.bytes(files) / files.size();
    }

    private static List<SSTableStats> hottest(List<SSTableStats> bucket, int countMax) {
        return bucket.stream()
                .sorted(
                        Comparator.comparingDouble(SSTableStats::hotness)
                                .reversed()
                                .thenComparing(BY_SIZE))
                .limit(countMax)
                .toList();
    }

    /// Groups of files of about the same size.
    static List<List<SSTableStats>> buckets(
            List<SSTableStats> files, StrategyOptions.SizeTiered options) {
        List<List<SSTableStats>> buckets = new ArrayList<>();
        List<Double> averages = new ArrayList<>();
        for (SSTableStats file : files.stream().sorted(BY_SIZE).toList()) {
            int at = bucketOf(file, averages, options);
            if (at < 0) {
                buckets.add(new ArrayList<>(List.of(file)));
                averages.add((double) file.bytes());
            } else {
                List<SSTableStats> bucket = buckets.get(at);
                double sum = averages.get(at) * bucket.size() + file.bytes();
                bucket.add(file);
                averages.set(at, sum / bucket.size());
            }
        }
        return buckets;
    }

    private static int bucketOf(
            SSTableStats file, List<Double> averages, StrategyOptions.SizeTiered options) {
        double bytes = file.bytes();
        double small = options.minSSTableBytes();
        for (int i = 0; i < averages.size(); i++) {
            double average = averages.get(i);
            boolean isSimilar =
                    bytes > average * options.bucketLow() && bytes < average * options.bucketHigh();
            if (isSimilar || bytes < small && average < small) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public List<CompactionCandidate> major(List<SSTableStats> files, boolean splitOutput) {
        OutputBoundaries cut =
                splitOutput
                        ? OutputBoundaries.halves(CompactionCandidate.bytes(files), SPLIT_BYTES_MIN)
                        : OutputBoundaries.NONE;
        return files.isEmpty()
                ? List.of()
                : List.of(CompactionCandidate.of(Compactions.Kind.MAJOR, files, cut));
    }

    @Override
    public OutputBoundaries cut(List<SSTableStats> files) {
        return OutputBoundaries.NONE;
    }
}
