package io.helenus.engine.compaction;

import io.helenus.engine.compaction.merge.CacheWarmer;
import io.helenus.engine.compaction.merge.InputSizes;
import io.helenus.engine.compaction.merge.MergeInputs;
import io.helenus.engine.compaction.merge.MergeMemory;
import io.helenus.engine.compaction.merge.OverlapMarkers;
import io.helenus.engine.compaction.merge.OverlapTimestamps;
import io.helenus.engine.compaction.merge.Purge;
import io.helenus.engine.compaction.output.CompactionOutput;
import io.helenus.engine.compaction.output.OutputBoundaries;
import io.helenus.engine.compaction.output.OutputOptions;
import io.helenus.engine.compaction.strategy.TableCompaction.Overlapping;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.read.RunCursor;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.ShadowedCursor;
import io.helenus.sstable.window.WindowLayouts;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Merges, purges, writes and indexes one token range of a compaction. Its steps are sequential but may run on different
/// threads; any thread may read its progress.
final class Subcompaction implements Closeable {
    /// A step ends after so many bytes at most.
    private static final int BYTES_PER_STEP = 2 << 20;

    private static final int ITEMS_PER_LOOK = 16;

    /// Reading a block into the cache takes as long as merging this many items.
    private static final int ITEMS_PER_WARMED_KEY = 64;

    private final CompactionJob job;
    private final TokenRange slice;
    private final MergeMemory.Reservation memory;
    private final long bytesBefore;
    private final long bytesTotal;
    private final List<RunCursor> sources = new ArrayList<>();
    private final OverlapTimestamps outside;
    private final OverlapMarkers markers;
    private final Purge purge;
    private final CacheWarmer warmer;
    private final CompactionOutput output;
    private final long[] rowsBySources;
    private volatile List<SSTable> shadowing = List.of();
    private @Nullable Cursors cursors;
    private boolean merged;
    private volatile long bytesDone;
    private volatile long bytesWritten;

    private record Cursors(MergeCursor merge, RowCursor top) {}

    /// Does I/O.
    ///
    /// @param cut of the whole compaction
    /// @param cacheBytes its share of the block cache
    Subcompaction(
            CompactionJob job,
            TokenRange slice,
            OutputBoundaries cut,
            MergeMemory.Reservation memory,
            PurgeLimits limits,
            long cacheBytes,
            long nowSeconds) {
        this.job = job;
        this.slice = slice;
        this.memory = memory;
        CompactionPlan plan = job.plan();
        TableStore table = job.table();
        InputSizes sizes = new InputSizes(plan.files());
        bytesBefore = sizes.bytesBefore(slice.first());
        bytesTotal = sizes.bytesIn(slice);
        rowsBySources = new long[plan.files().size() + 1];
        warmer = new CacheWarmer(cacheBytes);
        outside = new OverlapTimestamps(table, plan.all());
        markers = new OverlapMarkers(table, plan.files());
        purge =
                new Purge(
                        job.settings(),
                        nowSeconds,
                        limits.of(plan.files()),
                        outside::oldest,
                        markers,
                        job::isStopped);
        WindowLayouts layouts = table.settings().layouts().get();
        long oldest =
                plan.files().stream()
                        .mapToLong(file -> file.file().maxTimestamp())
                        .min()
                        .orElseThrow();
        output =
                new CompactionOutput(
                        table,
                        plan.target()
                                .withFilter(
                                        layouts.shared(
                                                OutputOptions.of(
                                                        table, plan.files(), job.isOldData())))
                                .withRepairedAt(plan.repairedAt()),
                        timestamp -> layouts.of(cut.split() == null ? oldest : timestamp),
                        slice.equals(TokenRange.ALL) ? cut : cut.forPart(bytesTotal),
                        job.outputBytesMax(),
                        plan.target().level(),
                        purge::keepsDropped);
    }

    CompactionOutput output() {
        return output;
    }

    long earliestUnverifiedSeconds() {
        return purge.earliestUnverifiedSeconds();
    }

    /// How many of its rows came from so many files.
    long rowsFrom(int files) {
        return rowsBySources[files];
    }

    long bytesDone() {
        return bytesDone;
    }

    long bytesWritten() {
        return bytesWritten;
    }

    /// The size of the shadowing files that stay on the disk only because it reads them.
    long bytesPinned() {
        return shadowing.stream().filter(SSTable::isRemoved).mapToLong(SSTable::diskBytes).sum();
    }

    /// @return whether its files are finished
    boolean step(int itemsPerStep) throws IOException {
        if (!merged) {
            Cursors open = cursors == null ? open() : cursors;
            cursors = open;
            try {
                merged = pump(open, itemsPerStep);
            } finally {
                markers.release();
            }
            bytesDone = merged ? bytesTotal : Math.clamp(position(), bytesDone, bytesTotal);
        }
        boolean isIndexed = merged && output.finishAndIndex(itemsPerStep);
        bytesWritten = output.bytesWritten();
        return isIndexed
                && warmer.warm(output.finish(), Math.ceilDiv(itemsPerStep, ITEMS_PER_WARMED_KEY));
    }

    private Cursors open() {
        CompactionPlan plan = job.plan();
        MergeCursor merge =
                MergeInputs.merge(
                        plan.files(),
                        slice,
                        sources,
                        (cursor, run) -> {
                            warmer.watch(cursor);
                            coverLargeBlocks(cursor, run);
                        });
        boolean withOverwrites = plan.overlapping() == Overlapping.CELL;
        if (plan.overlapping() != Overlapping.NONE) {
            shadowing = MergeInputs.shadowing(job.table(), plan.all(), withOverwrites);
            shadowing.forEach(file -> file.setArrivals(file.arrivals().withOlderContent()));
        }
        RowCursor top =
                shadowing.isEmpty()
                        ? merge
                        : new ShadowedCursor(
                                merge,
                                MergeInputs.merge(
                                        shadowing,
                                        slice,
                                        new ArrayList<>(),
                                        (cursor, _) -> coverLargeBlocks(cursor, 0)),
                                withOverwrites,
                                job.settings().deciding());
        return new Cursors(merge, new PurgingCursor(top, purge));
    }

    private void coverLargeBlocks(SSTableCursor cursor, int run) {
        cursor.onLargeBlock((reader, bytes) -> {
            memory.cover(run, reader, bytes);
            job.noteIfOversized();
        });
    }

    /// The input bytes of the slice that have been read.
    private long position() {
        long position = -bytesBefore;
        for (RunCursor source : sources) {
            position += source.filePosition();
        }
        return position;
    }

    private boolean pump(Cursors open, int itemsPerStep) throws IOException {
        RowCursor top = open.top();
        MergeCursor merge = open.merge();
        int bytes = 0;
        long readTo = position() + BYTES_PER_STEP;
        for (int left = itemsPerStep; left > 0 && bytes < BYTES_PER_STEP; left--) {
            if (left % ITEMS_PER_LOOK == 0 && position() > readTo) {
                return false; // most of it is left out
            }
            if (!top.nextWithin(itemsPerStep)) {
                return false; // nothing that stays for a whole step
            }
            Kind kind = top.kind();
            if (kind == Kind.END) {
                return true;
            }
            if (kind != Kind.BOUNDARY && job.discards(top)) {
                continue;
            }
            if (kind == Kind.ROW) {
                rowsBySources[merge.sourcesMerged()]++;
            }
            output.append(kind, top);
            warmer.add(top);
            bytes += top.keyLength() + top.valueLength();
        }
        return false;
    }

    /// Deletes its files unless they were published.
    @Override
    public void close() throws IOException {
        try (output;
                Closeable _ = () -> shadowing.forEach(SSTable::release);
                outside) {
            if (cursors != null) {
                cursors.top().close();
            }
        }
    }
}
