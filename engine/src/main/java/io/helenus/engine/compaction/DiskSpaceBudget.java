package io.helenus.engine.compaction;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.window.WindowLayouts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Keeps compactions within the free disk space. Each may need as much space as its input takes, and running
/// compactions still need the part that they have not written yet. Called on any thread, without the manager's lock.
final class DiskSpaceBudget {
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier bytesAhead;
    private final CompactionListener listener;
    private final MonotonicClock nanoTime;
    private long nextReportNanos; // of the planning thread

    /// @param bytesAhead what those that run may still write
    DiskSpaceBudget(LongSupplier bytesAhead, CompactionEnvironment environment) {
        this.bytesAhead = bytesAhead;
        listener = environment.listener();
        nanoTime = environment.nanoClock();
        nextReportNanos = nanoTime.getAsLong();
    }

    private long usable(TableStore table) throws IOException {
        return table.usableBytes() - bytesAhead.getAsLong();
    }

    /// What a compaction of a table may take now; all that there is, if nobody can say.
    long bytes(TableStore table) {
        try {
            return usable(table);
        } catch (IOException e) {
            return Long.MAX_VALUE; // the next write says more
        }
    }

    /// The size that a merge's output may have. Columns expand if the table no longer uses them, or if a longer window
    /// has made them part of the open one.
    static long outputBytes(TableStore table, List<SSTable> inputs) {
        WindowLayouts layouts = table.settings().layouts().get();
        long bytes = 0;
        for (SSTable input : inputs) {
            boolean keepsColumns = layouts.of(input.file().maxTimestamp()) == BlockLayout.COLUMNS;
            bytes += keepsColumns ? input.file().bytes() : input.bytesAsRows();
        }
        return bytes;
    }

    /// Leaves the largest files out as long as there is too little room.
    ///
    /// @param needsAll whether it is all or nothing
    /// @return those that fit; none if these are not worth it
    List<SSTable> fitting(TableStore table, List<SSTable> wanted, boolean needsAll) {
        List<SSTable> files = new ArrayList<>(wanted);
        files.sort(Comparator.comparingLong((SSTable file) -> file.file().bytes()).reversed());
        try {
            while (!files.isEmpty()) {
                long needed = outputBytes(table, files);
                long usable = usable(table);
                if (needed <= usable) {
                    return files;
                }
                files.removeFirst();
                if (needsAll || files.size() < 2) {
                    report(table, needed, usable);
                    return List.of();
                }
            }
        } catch (IOException e) {
            return List.of(); // the next write says more
        }
        return files;
    }

    /// A candidate that does not fit comes up again after every flush.
    private void report(TableStore table, long needed, long usable) {
        long now = nanoTime.getAsLong();
        if (now - nextReportNanos >= 0) {
            nextReportNanos = now + REPORT_NANOS;
            listener.onNoRoom(table, needed, usable);
        }
    }

    /// Refuses one that is among those that run, but has not begun, if there is too little room for it.
    void refuseWithout(CompactionJob job) {
        long needed = job.measureOutput();
        long usable;
        try {
            usable = usable(job.table()) + job.bytesAhead(); // which is its own need
        } catch (IOException e) {
            return; // the next write says more
        }
        if (needed > Math.max(0, usable)) {
            listener.onNoRoom(job.table(), needed, usable);
            job.refuse(
                    new IOException(
                            ("Not enough space for compaction of %s: it may need %s bytes of"
                                            + " disk, and %s are free")
                                    .formatted(job.table(), needed, usable)));
        }
    }
}
