package io.helenus.engine.storage;

import io.helenus.engine.storage.lifecycle.Tracker;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.manifest.ManifestEdit;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Switches a table's memtable and flushes the switched-out memtables to SSTables, in order.
///
/// A switch puts a new memtable into the View and closes the write group of the old one. Any thread may do that,
/// without I/O. The log position is taken *before* the new memtable accepts writes, so all its writes have higher
/// positions, and everything that the flush releases and replay skips is in the old memtable. (Writes of the old group
/// may have higher positions too. They are replayed although they were flushed, which is harmless.)
///
/// A step is ready when its write group has drained. One executor thread at a time runs the steps, oldest first, so
/// replay positions only increase. The exception is a truncation without a snapshot, which runs before the flushes of
/// the data that it removes: they are unnecessary, and would fail on a full disk. A failed step stays queued and is
/// retried on the next tick. A failed truncation is not retried, because its caller has received the failure; the
/// memtables that it would have discarded are flushed instead.
public final class TableFlusher {
    private final TableStore table;
    private final Tracker tracker;
    private final StorageEngine engine;
    private final Deque<Step> steps = new ArrayDeque<>(); // guarded by the viewLock
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean failed;
    private volatile boolean isDropped;

    /// Something to be done in order.
    private abstract class Step {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        private boolean isWritten;
        private List<SSTable> written = List.of();
        private boolean isAnnounced;

        /// Writes the memtables' SSTables, but not again if a run before this one did and then failed: a
        /// disk that takes files and not the manifest would soon be full of them.
        ///
        /// @return empty if there is nothing in them
        final List<SSTable> writeOnce(List<CountedMemtable> memtables) throws IOException {
            if (!isWritten) {
                written = ParallelFlush.write(table, memtables);
                isWritten = true;
            }
            return written;
        }

        /// Closes what was written, as the table is closed, and deletes it: unless the manifest was once
        /// told of it, and may name it after all when it is read again.
        final void giveUpWritten() {
            List<SSTable> unwanted = written;
            written = List.of();
            if (isAnnounced) {
                unwanted.forEach(SSTable::closeUnused);
            } else {
                table.giveUp(unwanted);
            }
        }

        void swap(
                List<CountedMemtable> goneMemtables,
                Collection<SSTable> gone,
                List<SSTable> added) {
            tracker.swap(goneMemtables, gone, added);
        }

        /// Exchanges memtables and files for what was written.
        ///
        /// @return false if the table is closed: then the log has to keep what it has of it
        final boolean publish(
                List<CountedMemtable> goneMemtables, Collection<SSTable> gone, ManifestEdit edit)
                throws IOException {
            List<SSTable> fresh = written;
            synchronized (tracker.fileLock()) {
                if (table.isClosed()) {
                    giveUpWritten();
                    return false;
                }
                gone.forEach(sstable -> edit.remove(sstable.generation()));
                fresh.forEach(sstable -> edit.add(sstable.file()));
                isAnnounced = true;
                if (fresh.isEmpty()) {
                    tracker.manifest().append(edit);
                } else {
                    tracker.appendNewRows(edit);
                }
                gone.forEach(SSTable::remove);
                swap(goneMemtables, gone, fresh);
                written = List.of(); // the View's now
                tracker.replayable().release(tracker.manifest().replayPosition());
            }
            engine.filesChanged(table);
            return true;
        }

        /// Whether the memtables that it is about are at rest.
        abstract boolean isDue();

        /// @return false if it has to wait for something more
        abstract boolean run() throws IOException;

        /// Adds the flushes of all memtables that were switched away for this.
        abstract void addFlushes(List<Flush> to);
    }

    public TableFlusher(TableStore table) {
        this.table = table;
        tracker = table.tracker();
        engine = table.engine();
    }

    public CompletableFuture<Void> flush() {
        return engine.flushScheduler().hurry(flushForMemory());
    }

    /// As [#flush], but it may be paced.
    CompletableFuture<Void> flushForMemory() {
        Flush step;
        synchronized (tracker.viewLock()) {
            if (table.isClosed()) {
                return CompletableFuture.completedFuture(null);
            }
            tracker.view().active().group().closeSoon();
            long position = engine.logPosition();
            step = new Flush(switchMemtable(), position);
            steps.add(step);
        }
        closeGroup(step.memtable);
        return step.done;
    }

    /// @param others that are to be truncated, too
    public CompletableFuture<Void> truncate(List<UUID> others) {
        return truncate(others, null);
    }

    /// Truncates the table for a new incarnation. The cluster has committed that already, so it goes before all
    /// flushes. If its snapshot fails, the rows stay.
    ///
    /// @param emptied runs under the file lock, once the old rows are gone
    public CompletableFuture<Void> beginIncarnation(long schemaEpoch, Runnable emptied) {
        return truncate(List.of(), new NextIncarnation(schemaEpoch, emptied));
    }

    private record NextIncarnation(long schemaEpoch, Runnable emptied) {}

    private CompletableFuture<Void> truncate(
            List<UUID> others, @Nullable NextIncarnation incarnation) {
        Truncate step;
        synchronized (tracker.viewLock()) {
            if (table.isClosed()) {
                throw new IllegalStateException("Table " + table + " is closed");
            }
            tracker.view().active().group().closeSoon();
            long position = engine.logPosition();
            step = new Truncate(switchMemtable(), position, others, incarnation);
            steps.add(step);
        }
        closeGroup(step.before);
        return engine.flushScheduler().hurry(step.done);
    }

    /// Whether a memtable that has data was created at least so long ago.
    public boolean hasMemtableOlderThan(long nanos) {
        long now = engine.nanoTime();
        for (CountedMemtable each : tracker.view().memtables) {
            if (!each.memtable().isEmpty() && now - each.madeAtNanos() >= nanos) {
                return true;
            }
        }
        return false;
    }

    /// Whether a flush could add rows of some token ranges to the SSTables.
    public boolean mayHaveUnflushed(RangeSet ranges) {
        MemtableCursor cursor = new MemtableCursor(engine.resources().readers());
        try (ReadContext context = engine.newReadContext();
                ReadView pinned = table.read(context)) {
            for (CountedMemtable each : pinned.view().memtables) {
                Memtable memtable = each.memtable();
                if (!memtable.group().isIdle()
                        || ranges.ranges().stream()
                                .anyMatch(range -> hasItem(memtable, range, cursor))) {
                    return true;
                }
            }
            return false;
        } finally {
            cursor.unregister();
        }
    }

    private static boolean hasItem(Memtable memtable, TokenRange range, MemtableCursor cursor) {
        byte[] start = TokenKeys.start(range);
        byte[] end = TokenKeys.end(range);
        try (RowCursor items =
                cursor.open(
                        memtable,
                        start,
                        0,
                        start.length,
                        end == null ? start : end,
                        0,
                        end == null ? -1 : end.length,
                        false)) {
            return items.next() != RowCursor.Kind.END;
        }
    }

    public boolean isTruncating() {
        synchronized (tracker.viewLock()) {
            return steps.stream().anyMatch(Truncate.class::isInstance);
        }
    }

    /// Under the view lock, for a table that is not closed.
    ///
    /// @return the one that was active
    private CountedMemtable switchMemtable() {
        View view = tracker.view();
        tracker.setView(view.withActive(table.createMemtable()));
        view.memtables[0].markFlushing();
        return view.memtables[0];
    }

    private void closeGroup(CountedMemtable memtable) {
        memtable.memtable()
                .group()
                .close(() -> {
                    memtable.markAtRest();
                    engine.executor().execute(this::runDue);
                });
    }

    /// Tries again what failed.
    void retry() {
        if (failed) {
            failed = false;
            engine.executor().execute(this::runDue);
        }
    }

    /// The table is closed and its data is no longer needed. No tick retries its steps any more, so this ends them.
    void tableDropped() {
        isDropped = true;
        retry();
    }

    /// Waits for a drop in progress, which deletes the file that a flush is writing.
    private boolean wasDropped() {
        synchronized (tracker.fileLock()) {
            return isDropped;
        }
    }

    private void complete(Step step) {
        synchronized (tracker.viewLock()) {
            steps.remove(step);
        }
        engine.flushScheduler().noteEnd(null);
        step.done.complete(null);
    }

    private void runDue() {
        while (isDue() && running.compareAndSet(false, true)) {
            Step step = next();
            try {
                if (step != null && step.isDue() && step.run()) {
                    complete(step);
                }
            } catch (IOException | RuntimeException e) {
                if (step != null && wasDropped()) {
                    complete(step);
                } else {
                    fail(step, e);
                }
            } catch (Error e) {
                fail(step, new IllegalStateException("Flushing met " + e, e));
            } finally {
                running.set(false);
            }
        }
    }

    /// What is to be done first: the oldest truncation that need not wait for flushes, else the oldest step.
    private @Nullable Step next() {
        synchronized (tracker.viewLock()) {
            for (Step step : steps) {
                if (step instanceof Truncate truncate
                        && (truncate.incarnation != null || !keepsSnapshots())) {
                    return step;
                }
            }
            return steps.peek();
        }
    }

    private boolean keepsSnapshots() {
        return table.settings().backup().snapshotBeforeRemoval();
    }

    /// The step stays where it is, for [#retry], and so do those that wait behind it, but truncations;
    /// and who asked for any of them is told, as nobody knows when the disk is well again.
    private void fail(@Nullable Step of, Exception met) {
        IOException failure =
                new IOException(
                        "Table %s cannot be written to %s: %s"
                                .formatted(table, table.directory(), met.getMessage()),
                        met);
        if (of instanceof Flush && next() instanceof Truncate) {
            of.done.completeExceptionally(failure); // and nothing of it is needed any more
        } else {
            failed = true;
            engine.flushScheduler().watch(table);
            for (Step step : takeTruncationsBack()) {
                step.done.completeExceptionally(failure);
            }
        }
        engine.flushScheduler().noteEnd(met);
        engine.listener().onFlushFailure(table, met);
    }

    /// Puts flushes of what they have switched away in the place of all truncations that wait. Should
    /// one of them be in the manifest after all, the next edit rewrites that without it.
    ///
    /// @return all that have waited
    private List<Step> takeTruncationsBack() {
        List<Step> waiting;
        synchronized (tracker.viewLock()) {
            waiting = List.copyOf(steps);
            if (waiting.stream().noneMatch(Truncate.class::isInstance)) {
                return waiting;
            }
            List<Flush> flushes = new ArrayList<>();
            for (Step step : waiting) {
                step.addFlushes(flushes);
            }
            // Oldest first: a flush says that all before it is in files.
            List<CountedMemtable> newestFirst = List.of(tracker.view().memtables);
            flushes.sort(
                    Comparator.comparingInt((Flush flush) -> newestFirst.indexOf(flush.memtable))
                            .reversed());
            steps.clear();
            steps.addAll(flushes);
        }
        for (Step step : waiting) {
            if (step instanceof Truncate) {
                step.giveUpWritten();
            }
        }
        return waiting;
    }

    private boolean isDue() {
        Step step = next();
        return step != null && (!failed || isDropped) && step.isDue();
    }

    private final class Flush extends Step {
        final CountedMemtable memtable;
        final long position;

        Flush(CountedMemtable memtable, long position) {
            this.memtable = memtable;
            this.position = position;
        }

        @Override
        boolean isDue() {
            return memtable.isAtRest();
        }

        @Override
        void swap(
                List<CountedMemtable> goneMemtables,
                Collection<SSTable> gone,
                List<SSTable> added) {
            tracker.swapFlushed(memtable, added);
        }

        @Override
        boolean run() throws IOException {
            if (!tracker.view().holds(memtable)) {
                giveUpWritten();
                return true; // a truncation or the table's end took it along
            }
            List<CountedMemtable> flushed = List.of(memtable);
            List<SSTable> added = writeOnce(flushed);
            noteReplayable(added, memtable, position);
            boolean published = true;
            if (added.isEmpty()) {
                if (!tracker.replayable().isEmpty()) {
                    tracker.setReplayPosition(position);
                }
                // Else all that the log has of this table is in files, so no edit has to say so.
                swap(flushed, List.of(), List.of());
            } else {
                ManifestEdit edit = new ManifestEdit().replayPosition(position);
                published = publish(flushed, List.of(), edit);
                if (published) {
                    for (SSTable file : added) {
                        engine.listener().onFlushed(table, file);
                        table.snapshotWriter().backUp(file);
                    }
                }
            }
            if (published) {
                engine.markClean(table.name().id(), position);
            }
            return true;
        }

        @Override
        void addFlushes(List<Flush> to) {
            to.add(this);
        }
    }

    /// Everything up to a first switch goes. What was written between that and a second one, and may
    /// have lower log positions than what goes, becomes an SSTable in the same manifest edit; so the
    /// replay position can be that of the second switch, behind everything that was truncated.
    private final class Truncate extends Step {
        final CountedMemtable before;
        final long positionBefore; // log position of the first switch
        private final List<UUID> others;
        private final @Nullable NextIncarnation incarnation;
        @Nullable CountedMemtable last;
        long position; // of the second
        boolean kept; // by a snapshot

        Truncate(
                CountedMemtable before,
                long positionBefore,
                List<UUID> others,
                @Nullable NextIncarnation incarnation) {
            this.incarnation = incarnation;
            this.before = before;
            this.positionBefore = positionBefore;
            this.others = others;
        }

        @Override
        boolean isDue() {
            CountedMemtable until = last;
            return unwanted().stream().allMatch(CountedMemtable::isAtRest)
                    && (until == null
                            || between(until).stream().allMatch(CountedMemtable::isAtRest));
        }

        /// What it takes away: the memtable before the first switch, and what was to be flushed before.
        private List<CountedMemtable> unwanted() {
            List<CountedMemtable> all = List.of(tracker.view().memtables);
            int from = all.indexOf(before);
            return from < 0 ? List.of() : all.subList(from, all.size());
        }

        /// The memtables between the two switches, newest first.
        private List<CountedMemtable> between(CountedMemtable until) {
            List<CountedMemtable> all = List.of(tracker.view().memtables);
            int from = all.indexOf(until);
            int to = all.indexOf(before);
            return from < 0 || to < 0 ? List.of() : all.subList(from, to);
        }

        @Override
        boolean run() throws IOException {
            if (!tracker.view().holds(before)) {
                giveUpWritten();
                return true; // the table is closed
            }
            CountedMemtable until = last;
            if (until == null) {
                synchronized (tracker.viewLock()) {
                    if (table.isClosed()) {
                        return true;
                    }
                    tracker.view().active().group().closeSoon();
                    position = engine.logPosition();
                    until = switchMemtable();
                    last = until;
                }
                closeGroup(until);
                return false;
            }
            List<CountedMemtable> flushed = between(until);
            List<SSTable> added = writeOnce(flushed);
            noteReplayable(added, until, position);
            List<CountedMemtable> unwanted = unwanted();
            List<CountedMemtable> goneMemtables = new ArrayList<>(flushed);
            goneMemtables.addAll(unwanted);
            boolean keep = !kept && keepsSnapshots();
            List<SSTable> parting = keep ? ParallelFlush.write(table, unwanted) : List.of();
            synchronized (tracker.fileLock()) {
                List<SSTable> gone = table.sstables();
                if (keep) {
                    try {
                        snapshot(gone, parting);
                    } catch (IOException | UncheckedIOException e) {
                        if (incarnation == null) {
                            throw e;
                        }
                        // Not an I/O error of the table, to which the disk failure policy applies.
                        throw new IllegalStateException("its snapshot failed: " + e, e);
                    }
                    kept = true;
                }
                ManifestEdit edit =
                        new ManifestEdit()
                                .truncated(engine.wallMicros(), position)
                                .replayPosition(position);
                if (incarnation == null) {
                    table.recordTruncationTime();
                } else {
                    edit.incarnation(incarnation.schemaEpoch());
                }
                if (!others.isEmpty()) {
                    edit.truncationsToFollow(others);
                }
                if (publish(goneMemtables, gone, edit)) {
                    if (incarnation != null) {
                        incarnation.emptied().run();
                    }
                    engine.unloggedChanges().reset(table);
                    added.forEach(table.snapshotWriter()::backUp);
                    engine.markClean(table.name().id(), position);
                }
            }
            return true;
        }

        @Override
        void addFlushes(List<Flush> to) {
            to.add(new Flush(before, positionBefore));
            CountedMemtable until = last;
            if (until != null) {
                to.add(new Flush(until, position));
            }
        }
    }

    /// @param from the last memtable in the file, at rest
    /// @param released log position that its flush releases
    private void noteReplayable(List<SSTable> flushed, CountedMemtable from, long released) {
        tracker.replayable()
                .note(
                        flushed.stream().map(SSTable::file).toList(),
                        from.memtable().group().lateTo(),
                        released);
        engine.flushScheduler().watch(table);
    }

    /// Under the file lock: keeps what a truncation takes away.
    ///
    /// @param parting what was not flushed yet; it is not needed any more
    private void snapshot(List<SSTable> gone, List<SSTable> parting) throws IOException {
        List<SSTable> kept = new ArrayList<>(gone);
        kept.addAll(parting);
        try {
            if (!kept.isEmpty()) {
                table.snapshotWriter().beforeRemoval("truncated", kept);
            }
        } finally {
            table.giveUp(parting);
        }
    }
}
