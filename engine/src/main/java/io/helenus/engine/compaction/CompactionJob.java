package io.helenus.engine.compaction;

import io.helenus.engine.compaction.TableCompaction.Overlapping;
import io.helenus.engine.compaction.merge.CacheWarmer;
import io.helenus.engine.compaction.merge.MergeInputs;
import io.helenus.engine.compaction.merge.MergeMemory;
import io.helenus.engine.compaction.merge.OversizedMerges;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lifecycle.Arrivals;
import io.helenus.engine.storage.read.RunCursor;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.ShadowedCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One compaction: merges and purges its input SSTables, writes the outputs, and replaces the inputs in one manifest
/// edit. It runs in steps, so that it can be throttled and stopped; the steps are sequential but may run on different
/// threads. Its inputs are reserved, which keeps them open.
final class CompactionJob {
    /// A step ends after so many bytes at most.
    private static final int BYTES_PER_STEP = 2 << 20;

    /// A step of a cleanup copies this much at most, and less if steps have few items.
    private static final int COPY_BYTES_PER_STEP = 256 << 10;

    private static final long COPY_BYTES_PER_ITEM = 256;

    private static final int ITEMS_PER_LOOK = 16;

    /// Reading a block into the cache takes as long as merging this many items.
    private static final int ITEMS_PER_WARMED_KEY = 64;

    /// What is to be done.
    ///
    /// @param files that are read
    /// @param expired that are not
    /// @param owned for a cleanup, the tokens of its one file that are copied; null for a merge
    record Plan(
            Compactions.Kind kind,
            List<SSTable> files,
            List<SSTable> expired,
            OutputBoundaries cut,
            CompactionCandidate.Target target,
            Overlapping overlapping,
            @Nullable List<OwnedTokens.Range> owned) {
        Plan {
            files = List.copyOf(files);
            expired = List.copyOf(expired);
        }

        Plan withFiles(List<SSTable> others) {
            return new Plan(kind, others, expired, cut, target, overlapping, owned);
        }

        List<SSTable> all() {
            List<SSTable> all = new ArrayList<>(files);
            all.addAll(expired);
            return all;
        }
    }

    enum State {
        RUNNING,
        DONE,
        STOPPED,
        FAILED
    }

    private final Consumer<List<SSTable>> finished;
    private final Function<TableStore, PurgeLimits> purgeLimits;
    private final ColdOffload coldOffload;
    private final MergeMemory.Reservation memory;
    private final OversizedMerges oversized;
    private final UUID id;
    private final TableStore table;
    private final TableCompaction settings;
    private final Plan plan;
    private final long startedAtMillis;
    private final long bytesTotal;
    private final AtomicBoolean paused = new AtomicBoolean();
    private volatile boolean stopped;
    private volatile long bytesDone;
    private volatile long bytesWritten;
    private volatile long bytesNeeded;

    // Of the thread that runs a step.
    private State state = State.RUNNING;
    private @Nullable Exception failure;
    private @Nullable Work work;
    private @Nullable Copy copy;
    private boolean merged;
    private boolean isOversized;
    private boolean lacksMemory;
    private List<SSTable> outputs = List.of();
    private long bytesPaid;
    private final long[] rowsBySources;

    /// What is open while it runs.
    private record Work(
            List<RunCursor> sources,
            MergeCursor merge,
            RowCursor top,
            OverlapTimestamps outside,
            Purge purge,
            List<SSTable> shadowing,
            CacheWarmer warmer,
            CompactionOutput output) {}

    /// The same for a cleanup.
    private record Copy(CleanupCopy source, CompactionOutput output) {}

    /// @param memory the caller releases it after the last step
    CompactionJob(
            TableState of,
            Plan plan,
            CompactionEnvironment environment,
            MergeMemory.Reservation memory,
            OversizedMerges oversized) {
        this.memory = memory;
        this.oversized = oversized;
        finished = of::noteOutputs;
        purgeLimits = environment.purgeLimits();
        coldOffload = environment.coldOffload();
        id = environment.uuids().get();
        table = of.store;
        settings = of.settings;
        this.plan = plan;
        startedAtMillis = environment.wallMicros().getAsLong() / 1_000;
        bytesTotal =
                plan.target().moves()
                        ? 0
                        : plan.files().stream().mapToLong(file -> file.file().bytes()).sum();
        bytesNeeded = plan.owned() == null ? bytesTotal : 0;
        rowsBySources = new long[plan.files().size() + 1];
    }

    UUID id() {
        return id;
    }

    TableStore table() {
        return table;
    }

    TableCompaction settings() {
        return settings;
    }

    Plan plan() {
        return plan;
    }

    MergeMemory.Reservation memory() {
        return memory;
    }

    List<SSTable> outputs() {
        return outputs;
    }

    /// Whether it has ended only because its blocks are larger than expected.
    boolean lacksMemory() {
        return lacksMemory && !stopped;
    }

    /// Has the next step end it.
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    /// Whether it has not done anything yet.
    boolean isNew() {
        return work == null && copy == null && state == State.RUNNING;
    }

    /// Has the first step fail.
    void refuse(Exception reason) {
        failure = reason;
    }

    /// Whether it waits for the throttle; who sets it to false lets it go on.
    AtomicBoolean paused() {
        return paused;
    }

    long bytesTotal() {
        return bytesTotal;
    }

    /// The disk space that its output may take. Reads the file of a cleanup.
    long measureOutput() {
        List<OwnedTokens.Range> owned = plan.owned();
        if (owned != null) {
            try (CleanupCopy source = new CleanupCopy(plan.files().getFirst(), owned)) {
                bytesNeeded = source.hasForeignData() ? source.estimate() : 0;
            } catch (RuntimeException _) {
                bytesNeeded = bytesTotal; // the first step reports the error
            }
        }
        return bytesNeeded;
    }

    /// Room on the disk that it may still take.
    long bytesAhead() {
        return Math.max(0, bytesNeeded - bytesWritten);
    }

    long bytesOut() {
        return outputs.stream().mapToLong(file -> file.file().bytes()).sum();
    }

    /// After its last step.
    Compactions.Outcome outcome() {
        return switch (state) {
            case DONE -> new Compactions.Outcome(1, 0, bytesTotal, bytesOut());
            case STOPPED -> new Compactions.Outcome(0, lacksMemory() ? 0 : 1, 0, 0);
            case RUNNING, FAILED -> Compactions.Outcome.NOTHING;
        };
    }

    @Nullable Exception failure() {
        return failure;
    }

    Compactions.Task task() {
        return new Compactions.Task(
                id,
                plan.kind(),
                table.name().keyspace(),
                table.name().table(),
                table.name().id(),
                plan.files().size() + plan.expired().size(),
                bytesDone,
                bytesTotal,
                table.directory().toString(),
                startedAtMillis);
    }

    /// How many rows of the result came from how many of the files.
    Map<Integer, Long> rowsMerged() {
        Map<Integer, Long> rows = new TreeMap<>();
        for (int i = 1; i < rowsBySources.length; i++) {
            if (rowsBySources[i] > 0) {
                rows.put(i, rowsBySources[i]);
            }
        }
        return rows;
    }

    /// What its history says of it beside the numbers.
    Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>();
        properties.put("compaction_type", plan.kind().text());
        if (plan.target().level() > 0) {
            properties.put("level", Integer.toString(plan.target().level()));
        }
        if (!plan.expired().isEmpty()) {
            long bytes = plan.expired().stream().mapToLong(file -> file.file().bytes()).sum();
            properties.put("dropped_sstables", Integer.toString(plan.expired().size()));
            properties.put("dropped_bytes", Long.toString(bytes));
        }
        return properties;
    }

    /// Bytes read since this was asked last.
    long takeUnpaid() {
        long unpaid = bytesDone - bytesPaid;
        bytesPaid = bytesDone;
        return unpaid;
    }

    /// Does a part of the work.
    State step(long nowSeconds, int itemsPerStep) {
        try {
            if (failure != null) {
                state = State.FAILED;
            } else if (stopped || isTableGone()) { // whose files would stay on the disk for as long
                state = State.STOPPED;
            } else if (advance(nowSeconds, itemsPerStep)) {
                state = State.DONE;
            }
        } catch (Purge.StoppedException _) {
            state = State.STOPPED;
        } catch (MergeMemory.ExhaustedException _) {
            lacksMemory = true;
            state = State.STOPPED;
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            fail(e);
        } catch (IOException | RuntimeException e) {
            if (isTableGone() || (stopped && staysCold())) {
                state = State.STOPPED; // which also cancels an upload
            } else {
                fail(e);
            }
        } catch (Error e) {
            fail(new IllegalStateException("Compaction met " + e, e));
        }
        if (state != State.RUNNING) {
            close();
        }
        return state;
    }

    private boolean isTableGone() {
        return !table.tracker().holds(plan.all());
    }

    private void fail(Exception e) {
        state = State.FAILED;
        failure = e;
    }

    /// @return whether all is done
    private boolean advance(long nowSeconds, int itemsPerStep) throws IOException {
        if (plan.kind() == Compactions.Kind.CLEANUP && copy == null) {
            table.verification()
                    .forget(
                            CleanupCopy.removed(
                                    plan.all().getFirst(),
                                    Objects.requireNonNullElse(plan.owned(), List.of())));
        }
        if (plan.files().isEmpty()) {
            table.replace(plan.expired(), List.of());
            return true;
        }
        if (plan.target().moves()) {
            table.setLevel(plan.files(), plan.target().level());
            return true;
        }
        List<OwnedTokens.Range> owned = plan.owned();
        if (owned != null) {
            return copyOwned(owned, itemsPerStep);
        }
        Work open = work;
        if (open == null) {
            open = open(nowSeconds);
            work = open;
        }
        merged = merged || pump(open, itemsPerStep);
        bytesDone = Math.min(position(open), bytesTotal);
        bytesWritten = open.output().bytesWritten();
        if (!merged) {
            return false;
        }
        bytesDone = bytesTotal;
        return open.output().finishAndIndex(itemsPerStep)
                && open.warmer()
                        .warm(
                                open.output().finish(),
                                Math.ceilDiv(itemsPerStep, ITEMS_PER_WARMED_KEY))
                && publish(open.output(), open.purge().earliestUnverifiedSeconds());
    }

    private boolean copyOwned(List<OwnedTokens.Range> owned, int itemsPerStep) throws IOException {
        Copy open = copy;
        if (open == null) {
            open =
                    new Copy(
                            new CleanupCopy(plan.files().getFirst(), owned),
                            new CompactionOutput(
                                    table,
                                    table.settings().flushed().withRepairedAt(repairedAt()),
                                    plan.cut(),
                                    plan.target().level(),
                                    () -> false));
            copy = open;
            if (!open.source().hasForeignData()) {
                outputs = plan.files();
                return true;
            }
        }
        int bytes = (int) Math.min(COPY_BYTES_PER_STEP, itemsPerStep * COPY_BYTES_PER_ITEM);
        merged = merged || open.source().step(open.output(), bytes);
        bytesWritten = open.output().bytesWritten();
        bytesDone = Math.min(bytesWritten, bytesTotal);
        return merged
                && open.output().finishAndIndex(itemsPerStep)
                && publish(open.output(), Long.MAX_VALUE);
    }

    /// @return true
    private boolean publish(CompactionOutput output, long earliestUnverifiedSeconds)
            throws IOException {
        outputs = output.finish();
        Arrivals inherited =
                Arrivals.merge(
                        plan.files().stream().map(SSTable::arrivals).toList(),
                        earliestUnverifiedSeconds);
        outputs.forEach(file -> file.setArrivals(inherited));
        boolean staysCold = staysCold();
        if (staysCold) {
            for (SSTable file : outputs) {
                coldOffload.offload(file, () -> stopped || isTableGone());
            }
        }
        memory.expectLargeBlocksIn(outputs);
        finished.accept(outputs);
        output.publish(plan.all());
        if (staysCold) {
            // Or a crash would make repair download the output.
            synchronized (table.tracker().fileLock()) {
                if (!table.isClosed()) {
                    table.verification().saveIfPossible();
                }
            }
        }
        return true;
    }

    /// Whether this is the cleanup of a cold SSTable.
    private boolean staysCold() {
        return plan.owned() != null && plan.files().stream().anyMatch(SSTable::isCold);
    }

    private static long position(Work open) {
        long position = 0;
        for (RunCursor source : open.sources()) {
            position += source.filePosition();
        }
        return position;
    }

    private boolean pump(Work open, int itemsPerStep) throws IOException {
        RowCursor top = open.top();
        MergeCursor merge = open.merge();
        CompactionOutput output = open.output();
        int bytes = 0;
        long readTo = position(open) + BYTES_PER_STEP;
        for (int left = itemsPerStep; left > 0 && bytes < BYTES_PER_STEP; left--) {
            if (left % ITEMS_PER_LOOK == 0 && position(open) > readTo) {
                return false; // most of it is left out
            }
            if (!top.nextWithin(itemsPerStep)) {
                return false; // nothing that stays for a whole step
            }
            Kind kind = top.kind();
            if (kind == Kind.END) {
                return true;
            }
            if (kind == Kind.ROW) {
                rowsBySources[merge.sourcesMerged()]++;
            }
            output.append(kind, top);
            open.warmer().add(top);
            bytes += top.keyLength() + top.valueLength();
        }
        return false;
    }

    private Work open(long nowSeconds) {
        List<RunCursor> sources = new ArrayList<>();
        CacheWarmer warmer = new CacheWarmer(table.engine().blockCache().statistics().bytesMax());
        noteIfOversized();
        MergeCursor merge =
                MergeInputs.merge(
                        plan.files(),
                        sources,
                        (cursor, run) -> {
                            warmer.watch(cursor);
                            cursor.onLargeBlock((reader, bytes) -> {
                                memory.cover(run, reader, bytes);
                                noteIfOversized();
                            });
                        });
        OverlapTimestamps outside = new OverlapTimestamps(table, plan.all());
        boolean repaired = repairedAt() > 0;
        Purge purge =
                new Purge(
                        settings,
                        nowSeconds,
                        repaired || !settings.onlyPurgeRepaired(),
                        purgeLimits.apply(table).of(plan.files()),
                        outside,
                        () -> stopped);
        RowCursor top = merge;
        List<SSTable> shadowing =
                plan.overlapping() == Overlapping.NONE
                        ? List.of()
                        : MergeInputs.shadowing(
                                table, plan.all(), plan.overlapping() == Overlapping.CELL);
        if (!shadowing.isEmpty()) {
            top =
                    new ShadowedCursor(
                            top,
                            MergeInputs.merge(shadowing, new ArrayList<>(), (_, _) -> {}),
                            plan.overlapping() == Overlapping.CELL);
        }
        CompactionOutput output =
                new CompactionOutput(
                        table,
                        plan.target()
                                .withFilter(table.settings().sstable())
                                .withRepairedAt(repairedAt()),
                        plan.cut(),
                        plan.target().level(),
                        purge::keepsDropped);
        output.inheritPageCache(plan.files());
        return new Work(
                sources,
                merge,
                new PurgingCursor(top, purge),
                outside,
                purge,
                shadowing,
                warmer,
                output);
    }

    /// When repair vouched for all of it; 0 if it never did for some.
    private long repairedAt() {
        return plan.files().stream().mapToLong(file -> file.file().repairedAt()).min().orElse(0);
    }

    private void noteIfOversized() {
        if (!isOversized && memory.isOversized()) {
            isOversized = true;
            try {
                boolean isAutomatic =
                        plan.kind() == Compactions.Kind.COMPACTION
                                || plan.kind() == Compactions.Kind.TOMBSTONE;
                oversized.begin(plan.files(), isAutomatic);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void close() {
        if (isOversized) {
            close(() -> oversized.end(plan.files()));
        }
        Copy copying = copy;
        copy = null;
        if (copying != null) {
            close(copying.source()::close);
            close(copying.output()::close);
        }
        Work open = work;
        work = null;
        if (open == null) {
            return;
        }
        close(open.top()::close);
        close(open.outside()::close);
        close(() -> open.shadowing().forEach(SSTable::release));
        close(open.output()::close);
    }

    private interface Closing {
        void run() throws IOException;
    }

    /// Whatever becomes of it, the next part is closed, too.
    private void close(Closing part) {
        try {
            part.run();
        } catch (IOException | RuntimeException e) {
            Exception known = failure;
            if (known != null) {
                known.addSuppressed(e);
            } else if (state == State.FAILED) {
                failure = e;
            }
        }
    }
}
