package io.helenus.tools.command.migrate;

import io.helenus.tools.lib.output.ProgressReporter;
import io.helenus.tools.lib.output.Report;
import io.helenus.tools.lib.scan.Parallel;
import io.helenus.tools.lib.scan.Partitioner;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// One pass over the token ranges of a table, in parallel and from the checkpoint, with a progress bar.
final class TablePass {
    /// Progress is counted in these parts of a range.
    private static final int STEPS_PER_RANGE = 1000;

    private static final long TOTAL_STEPS = (long) STEPS_PER_RANGE * Partitioner.RANGES;

    private final Checkpoint checkpoint;
    private final String key;
    private final List<Range> ranges = new ArrayList<>();
    private final AtomicLong rows = new AtomicLong();
    private final long startNanos = System.nanoTime();
    private volatile long resumedSteps;
    private volatile boolean isCancelled;

    /// @param key names the pass in the checkpoint
    TablePass(Partitioner partitioner, Checkpoint checkpoint, String key) {
        this.checkpoint = checkpoint;
        this.key = key;
        List<BigInteger> positions =
                checkpoint.begin(
                        key,
                        IntStream.range(0, Partitioner.RANGES)
                                .mapToObj(partitioner::boundary)
                                .toList());
        for (int i = 0; i < Partitioner.RANGES; i++) {
            ranges.add(
                    new Range(
                            i,
                            partitioner.boundary(i),
                            positions.get(i),
                            partitioner.boundary(i + 1)));
        }
        resumedSteps = steps();
    }

    /// Before [#run]: restarts the resumed ranges whose rows the target has lost.
    ///
    /// @return whether there were any
    boolean restartLostRanges(ResumeCheck check, int parallel) throws InterruptedException {
        List<Range> resumed = ranges.stream().filter(Range::hasProgress).toList();
        Parallel.forEach(
                resumed,
                parallel,
                range -> {
                    if (check.hasLostRows(range.boundary, range.position)) {
                        range.advance(range.boundary);
                    }
                });
        resumedSteps = steps();
        return !resumed.stream().allMatch(Range::hasProgress);
    }

    /// @param title for the progress bar
    void run(String title, int parallel, Report report, Parallel.Task<Range> task)
            throws InterruptedException {
        List<Range> pending =
                ranges.stream().filter(range -> range.start().compareTo(range.end()) < 0).toList();
        try (ProgressReporter _ = report.progress(() -> progress(title))) {
            Parallel.forEach(
                    pending,
                    parallel,
                    range -> {
                        try {
                            if (!isCancelled) {
                                task.run(range);
                                range.advance(range.end());
                            }
                        } catch (RuntimeException e) {
                            isCancelled = true; // a range can take hours
                            throw e;
                        }
                    });
        }
    }

    /// Whether a range has reported a difference.
    boolean hasDifferences() {
        return ranges.stream().anyMatch(range -> range.holdsCheckpoint);
    }

    /// The range of one token, which the checkpoint does not record.
    Range rangeOf(BigInteger token) {
        BigInteger before = token.subtract(BigInteger.ONE);
        Range range = new Range(0, before, before, token);
        range.holdCheckpoint();
        return range;
    }

    /// As in `1,200 rows in 0.4 s`.
    String summary() {
        return String.format(
                Locale.ROOT,
                "%s in %.1f s%s",
                Report.count(rows.get(), "row"),
                seconds(),
                resumedSteps == 0 ? "" : ", resumed at " + 100 * resumedSteps / TOTAL_STEPS + " %");
    }

    private double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private long steps() {
        return ranges.stream().mapToLong(Range::steps).sum();
    }

    private String progress(String title) {
        long steps = steps();
        return String.format(
                Locale.ROOT,
                "%s %s, %,.0f rows/s%s",
                title,
                ProgressReporter.bar(steps, TOTAL_STEPS),
                rows.get() / seconds(),
                ProgressReporter.left(
                        steps - resumedSteps, TOTAL_STEPS - resumedSteps, startNanos));
    }

    /// The tokens above [#start], up to and including [#end].
    final class Range {
        private final int index;
        private final BigInteger boundary;
        private final BigInteger end;
        private volatile BigInteger position;
        private volatile boolean holdsCheckpoint;

        private Range(int index, BigInteger boundary, BigInteger position, BigInteger end) {
            this.index = index;
            this.boundary = boundary;
            this.position = position;
            this.end = end;
        }

        /// The highest token that is complete.
        BigInteger start() {
            return position;
        }

        BigInteger end() {
            return end;
        }

        /// The last partition may continue on the next page, so a resumed run repeats it.
        void processed(List<RowImage> page) {
            count(page);
            advance(page.getLast().token().subtract(BigInteger.ONE));
        }

        /// Counts rows without advancing the checkpoint.
        void count(List<RowImage> page) {
            rows.addAndGet(page.stream().filter(row -> !row.isStatic()).count());
        }

        /// Keeps the checkpoint before a difference, so that a resumed run reports it again.
        void holdCheckpoint() {
            holdsCheckpoint = true;
        }

        /// Ends all ranges of the table after their current page.
        void cancelPass() {
            isCancelled = true;
        }

        boolean isCancelled() {
            return isCancelled;
        }

        private boolean hasProgress() {
            return position.compareTo(boundary) > 0;
        }

        private void advance(BigInteger token) {
            if (isCancelled) {
                return; // the task has skipped rows
            }
            assert token.compareTo(end) <= 0 : "token " + token + " is beyond its range";
            position = token;
            if (!holdsCheckpoint) {
                checkpoint.advance(key, index, token);
            }
        }

        private long steps() {
            return position.subtract(boundary)
                    .multiply(BigInteger.valueOf(STEPS_PER_RANGE))
                    .divide(end.subtract(boundary))
                    .longValue();
        }
    }
}
