package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Arranges the files that one operation adds to a table in sorted runs like those of its sources. Compaction then counts a run
/// as one SSTable, and does not merge files that are already disjoint. Thread-safe.
///
/// Each file joins the first run that has a gap for it, the densest file first. So the largest run of every source continues
/// the first run here, their second largest the second, and so on.
final class IncomingRuns {
    private static final int RUNS_MAX = 32;

    /// @param lastByFirst the tokens of its files
    private record Run(FragmentSet fragments, NavigableMap<Long, Long> lastByFirst) {
        boolean hasGapFor(OfferedFile file) {
            Map.Entry<Long, Long> before = lastByFirst.floorEntry(file.tokens().right());
            return before == null || before.getValue() < file.tokens().first();
        }
    }

    private final TableStore table;
    private final List<Run> runs =
            new ArrayList<>(); // guarded by this, as their content and the rest
    private final List<Long> held = new ArrayList<>();
    private boolean isHolding;

    IncomingRuns(TableStore table) {
        this.table = table;
    }

    /// Keeps the files that arrive from now on from being merged, until [#release].
    synchronized void hold() {
        isHolding = true;
    }

    /// Call it before a file of a run enters the table.
    synchronized void noteReceived(SSTable file) {
        if (isHolding) {
            held.add(file.generation());
            table.ingestion().hold(file.generation());
        }
    }

    synchronized void release() {
        isHolding = false;
        if (!held.isEmpty()) {
            table.ingestion().release(held);
            held.clear();
        }
    }

    synchronized Placement place(List<OfferedFile> files) {
        Placement placement = new Placement(files);
        IntStream.range(0, files.size())
                .boxed()
                .sorted(Comparator.comparingDouble(i -> -files.get(i).density()))
                .forEach(i -> placement.chosen[i] = claim(files.get(i)));
        return placement;
    }

    private @Nullable Run claim(OfferedFile file) {
        Run run = runs.stream().filter(each -> each.hasGapFor(file)).findFirst().orElse(null);
        if (run == null) {
            if (runs.size() == RUNS_MAX) {
                return null;
            }
            run = new Run(new FragmentSet(table), new TreeMap<>());
            runs.add(run);
        }
        run.lastByFirst().put(file.tokens().first(), file.tokens().right());
        return run;
    }

    /// The runs of a segment's files. Closed without [#keep], it frees their tokens for the next attempt.
    final class Placement implements AutoCloseable {
        private final List<OfferedFile> files;
        private final @Nullable Run[] chosen;
        private boolean isKept;

        private Placement(List<OfferedFile> files) {
            this.files = files;
            chosen = new Run[files.size()];
        }

        /// @return null if the file stands alone, as all do of a table that forms no runs
        @Nullable FragmentSet runOf(int file) {
            Run run = file < chosen.length ? chosen[file] : null;
            return run == null ? null : run.fragments();
        }

        void keep() {
            isKept = true;
        }

        @Override
        public void close() {
            synchronized (IncomingRuns.this) {
                for (int i = 0; i < chosen.length && !isKept; i++) {
                    Run run = chosen[i];
                    if (run != null) {
                        run.lastByFirst().remove(files.get(i).tokens().first());
                    }
                }
            }
        }
    }
}
