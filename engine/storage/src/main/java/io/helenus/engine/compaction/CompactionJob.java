package io.helenus.engine.compaction;

import io.helenus.engine.compaction.merge.InputSizes;
import io.helenus.engine.compaction.merge.MergeMemory;
import io.helenus.engine.compaction.merge.OversizedMerges;
import io.helenus.engine.compaction.merge.Purge;
import io.helenus.engine.compaction.output.CompactionOutput;
import io.helenus.engine.compaction.output.OutputBoundaries;
import io.helenus.engine.compaction.strategy.TableCompaction;
import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lifecycle.Arrivals;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.engine.util.IoSupplier;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.RowCursor;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One compaction: merges and purges its input SSTables, writes the outputs, and replaces the inputs in one manifest
/// edit. It runs in steps, so that it can be throttled and stopped. Its inputs are reserved, which keeps them open.
///
/// One thread calls [#open]. Then each *lane*, one for each [Subcompaction], calls [#step] until it ends, concurrently with the
/// others. The last lane to [#leave] calls [#finish]. A lane that fails ends the others at their next step.
final class CompactionJob {
    /// A step of a cleanup copies this much at most, and less if steps have few items.
    private static final int COPY_BYTES_PER_STEP = 256 << 10;

    private static final long COPY_BYTES_PER_ITEM = 256;

    enum State {
        RUNNING,
        DONE,
        STOPPED,
        FAILED
    }

    private final Consumer<List<SSTable>> finished;
    private final Function<TableStore, PurgeLimits> purgeLimits;
    private final ColdOffload coldOffload;
    private final OwnedTokens ownership;
    private final List<MergeMemory.Reservation> memory;
    private final OversizedMerges oversized;
    private final List<Predicate<RowCursor>> discarded;
    private final UUID id;
    private final TableStore table;
    private final TableCompaction settings;
    private final CompactionPlan plan;
    private final long startedAtMillis;
    private final long bytesTotal;
    private final long fileBytes;
    private final boolean isAutomatic;
    private final AtomicInteger lanes = new AtomicInteger();
    private final AtomicBoolean isOversized = new AtomicBoolean();
    private final List<Subcompaction> parts = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;
    private volatile long bytesCopied;
    private volatile long bytesNeeded;
    private volatile boolean lacksMemory;

    // Changed under the lock of this.
    private volatile State state = State.RUNNING;
    private volatile @Nullable Exception failure;
    private long bytesPaid;

    // Of the only lane, or of the last.
    private final List<Copy> copies = new ArrayList<>(); // the owned part, then the deferred one
    private int copiesDone;
    private List<SSTable> dropped;
    private boolean isOldData;
    private boolean isCopied;
    private boolean isUnchanged;
    private boolean isDeferred; // the foreign part of a cleanup's file
    private List<SSTable> outputs = List.of();

    /// What is open while a cleanup runs.
    private record Copy(CleanupCopy source, CompactionOutput output) {}

    /// @param memory one for each subcompaction that it may have; the caller releases them after the last step
    CompactionJob(
            TableState of,
            CompactionPlan plan,
            CompactionEnvironment environment,
            List<MergeMemory.Reservation> memory,
            OversizedMerges oversized,
            boolean isAutomatic) {
        this.isAutomatic = isAutomatic;
        fileBytes = of.fileBytes();
        discarded = List.copyOf(of.discarded);
        this.memory = memory;
        this.oversized = oversized;
        finished = written -> of.noteOutputs(plan, written);
        purgeLimits = environment.purgeLimits();
        coldOffload = environment.coldOffload();
        ownership = environment.owned();
        id = environment.uuids().get();
        table = of.store;
        settings = of.settings;
        this.plan = plan;
        dropped = plan.expired();
        startedAtMillis = environment.wallMicros().getAsLong() / 1_000;
        bytesTotal =
                plan.target().moves()
                        ? 0
                        : plan.files().stream().mapToLong(file -> file.file().bytes()).sum();
        bytesNeeded = plan.merges() ? DiskSpaceBudget.outputBytes(plan) : 0;
    }

    UUID id() {
        return id;
    }

    TableStore table() {
        return table;
    }

    boolean discards(RowCursor entry) {
        for (int i = 0; i < discarded.size(); i++) {
            if (discarded.get(i).test(entry)) {
                return true;
            }
        }
        return false;
    }

    TableCompaction settings() {
        return settings;
    }

    CompactionPlan plan() {
        return plan;
    }

    List<MergeMemory.Reservation> memory() {
        return memory;
    }

    List<SSTable> outputs() {
        return outputs;
    }

    /// Whether it has ended only because its blocks are larger than expected.
    boolean lacksMemory() {
        return lacksMemory && !stopped && failure == null;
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
        return lanes.get() == 0;
    }

    private long bytesDone() {
        long merged = parts.stream().mapToLong(Subcompaction::bytesDone).sum();
        return Math.min(bytesCopied + merged, bytesTotal);
    }

    long bytesTotal() {
        return bytesTotal;
    }

    /// The disk space that its output may take. Reads the file of a cleanup.
    long measureOutput() {
        List<TokenRange> owned = plan.owned();
        if (owned != null) {
            try (CleanupCopy source = new CleanupCopy(plan.files().getFirst(), owned, List.of())) {
                bytesNeeded = changes(source) ? source.estimate() : 0;
                if (bytesNeeded > 0 && mustDefer()) {
                    bytesNeeded = bytesTotal;
                }
                SSTable file = plan.files().getFirst();
                bytesNeeded =
                        (long)
                                (bytesNeeded
                                        * ((double)
                                                        DiskSpaceBudget.withIndexes(
                                                                file, file.file().bytes())
                                                / file.file().bytes()));
            } catch (RuntimeException _) {
                bytesNeeded = bytesTotal; // the first step reports the error
            }
        }
        return bytesNeeded;
    }

    private boolean changes(CleanupCopy source) {
        return !plan.cut().tokens().isEmpty() || source.hasForeignData();
    }

    private boolean mustDefer() {
        return Objects.requireNonNull(plan.cleanup()).removable(plan.files()).isEmpty();
    }

    /// Room on the disk that it may still take.
    long bytesAhead() {
        return Math.max(0, bytesNeeded - bytesWritten());
    }

    private long bytesWritten() {
        return bytesCopied + parts.stream().mapToLong(Subcompaction::bytesWritten).sum();
    }

    /// The disk space that its end will return, at least.
    long temporaryBytes() {
        return bytesWritten()
                + parts.stream().mapToLong(Subcompaction::bytesPinned).max().orElse(0);
    }

    boolean isOldData() {
        return isOldData;
    }

    /// Files usually end at the planned tokens. This size is for output that expands, and for windows, which are not cut by token.
    long outputBytesMax() {
        return plan.cut().split() == null ? 2 * fileBytes : fileBytes;
    }

    long bytesOut() {
        return outputs.stream().mapToLong(file -> file.file().bytes()).sum();
    }

    /// What it has written, with indexes.
    long diskBytesOut() {
        return isUnchanged ? 0 : outputs.stream().mapToLong(SSTable::diskBytes).sum();
    }

    private long bytesDropped() {
        return dropped.stream().mapToLong(file -> file.file().bytes()).sum();
    }

    /// After its last step.
    Compactions.Outcome outcome() {
        return switch (state) {
            case DONE -> new Compactions.Outcome(1, 0, bytesTotal + bytesDropped(), bytesOut());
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
                plan.files().size() + plan.expired().size(),
                bytesDone(),
                bytesTotal,
                table.directory().toString(),
                startedAtMillis);
    }

    /// How many rows of the result came from how many of the files.
    Map<Integer, Long> rowsMerged() {
        Map<Integer, Long> rows = new TreeMap<>();
        for (Subcompaction part : parts) {
            for (int files = 1; files <= plan.files().size(); files++) {
                if (part.rowsFrom(files) > 0) {
                    rows.merge(files, part.rowsFrom(files), Long::sum);
                }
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
        if (parts.size() > 1) {
            properties.put("subcompactions", Integer.toString(parts.size()));
        }
        if (!dropped.isEmpty()) {
            properties.put("dropped_sstables", Integer.toString(dropped.size()));
            properties.put("dropped_bytes", Long.toString(bytesDropped()));
        }
        return properties;
    }

    /// Bytes read since this was asked last.
    synchronized long takeUnpaid() {
        long unpaid = bytesDone() - bytesPaid;
        bytesPaid += unpaid;
        return unpaid;
    }

    /// Divides the work.
    ///
    /// @return the number of lanes
    int open(long nowSeconds) {
        boolean _ =
                attempt(() -> {
                    prepare(nowSeconds);
                    return true;
                });
        lanes.set(Math.max(1, parts.size()));
        return lanes.get();
    }

    /// Does some of a lane's work.
    ///
    /// @return whether the lane has more to do
    boolean step(int lane, int itemsPerStep) {
        return attempt(() ->
                !(plan.merges() ? parts.get(lane).step(itemsPerStep) : copyOwned(itemsPerStep)));
    }

    /// Ends a lane.
    ///
    /// @return whether it was the last
    boolean leave() {
        return lanes.decrementAndGet() == 0;
    }

    /// Publishes the result, or deletes it if a lane has failed or was stopped.
    State finish() {
        boolean _ =
                attempt(() -> {
                    commit();
                    end(State.DONE);
                    return true;
                });
        close();
        return state;
    }

    /// Runs work unless the job has ended, and ends the job if it throws.
    ///
    /// @return the work's result; false if there is none
    private boolean attempt(IoSupplier<Boolean> work) {
        try {
            if (stopped || isTableGone()) { // whose files would stay on the disk for as long
                end(State.STOPPED);
            }
            return state == State.RUNNING && work.run();
        } catch (Purge.StoppedException _) {
            end(State.STOPPED);
        } catch (MergeMemory.ExhaustedException _) {
            lacksMemory = true;
            end(State.STOPPED);
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            fail(e);
        } catch (IOException | RuntimeException e) {
            if (isTableGone() || (stopped && staysCold())) {
                end(State.STOPPED); // which also cancels an upload
            } else {
                fail(e);
            }
        } catch (Error e) {
            fail(new IllegalStateException("Compaction met " + e, e));
        }
        return false;
    }

    private boolean isTableGone() {
        return !table.tracker().holds(plan.all());
    }

    private synchronized void end(State result) {
        if (state == State.RUNNING) {
            state = result;
        }
    }

    /// Ends it at its next step, also before the first one.
    synchronized void fail(Exception e) {
        if (state != State.FAILED) {
            failure = e;
            state = State.FAILED;
        }
    }

    private void prepare(long nowSeconds) throws IOException {
        CleanupOrder order = plan.cleanup();
        if (order != null) {
            prepareCleanup(order);
        } else if (plan.merges()) {
            divide(table.verification().expirySeconds(nowSeconds));
        }
    }

    private void prepareCleanup(CleanupOrder order) throws IOException {
        table.verification().forget(CleanupCopy.removed(plan.all(), order.kept()));
        List<TokenRange> owned = plan.owned();
        if (owned == null) {
            dropped = order.removable(plan.expired());
            return;
        }
        SSTable file = plan.files().getFirst();
        CleanupCopy source = beginCopy(owned, plan.cut(), plan.target().level());
        isUnchanged = !changes(source);
        isDeferred = !isUnchanged && mustDefer();
        if (isDeferred && source.hasOwnedData()) {
            var _ = beginCopy(order.foreignData(file).ranges(), OutputBoundaries.NONE, 0);
        } else if (isDeferred) {
            isUnchanged = true;
        }
    }

    private CleanupCopy beginCopy(List<TokenRange> tokens, OutputBoundaries cut, int level) {
        CleanupCopy source = new CleanupCopy(plan.files().getFirst(), tokens, cut.tokens());
        copies.add(
                new Copy(
                        source,
                        new CompactionOutput(
                                table,
                                table.settings().flushed().withRepairedAt(plan.repairedAt()),
                                _ -> BlockLayout.ROWS, // the blocks bring their own
                                cut,
                                Long.MAX_VALUE,
                                level,
                                () -> false)));
        return source;
    }

    private void divide(long nowSeconds) {
        noteIfOversized();
        isOldData = plan.isOldData();
        InputSizes sizes = new InputSizes(plan.files());
        List<Long> shards = plan.cut().tokens().stream().filter(sizes.covered()::contains).toList();
        boolean isBounded =
                plan.cut().split() != null
                        || bytesTotal / (shards.size() + 1) <= fileBytes / 2
                        || (!plan.cut().sizes().isEmpty()
                                && plan.cut().sizes().getFirst() <= fileBytes);
        List<Long> halvings = isBounded ? List.of() : sizes.halvings(fileBytes);
        List<TokenRange> slices =
                sizes.slices(
                        memory.size(),
                        halvings.size() + 1 >= memory.size() && shards.isEmpty()
                                ? halvings
                                : shards);
        memory.subList(slices.size(), memory.size()).forEach(MergeMemory.Reservation::release);
        List<Long> rangeStarts =
                plan.cut().isOneSSTable() && plan.cut().split() == null
                        ? rangeStarts(sizes)
                        : List.of();
        boolean isOneFile =
                slices.size() == 1
                        && halvings.isEmpty()
                        && rangeStarts.isEmpty()
                        && bytesTotal <= fileBytes / 2;
        OutputBoundaries cut =
                (isOneFile ? plan.cut() : plan.cut().asFragmentsOf(new FragmentSet(table)))
                        .alsoAt(halvings)
                        .alsoAt(rangeStarts);
        PurgeLimits limits = purgeLimits.apply(table);
        long cacheBytes = table.engine().blockCache().statistics().bytesMax() / slices.size();
        for (int i = 0; i < slices.size(); i++) {
            parts.add(
                    new Subcompaction(
                            this,
                            slices.get(i),
                            cut,
                            memory.get(i),
                            limits,
                            cacheBytes,
                            nowSeconds));
        }
        CompactionOutput.inheritPageCache(mergeOutputs(), plan.files());
    }

    /// Where the output ends so that streaming and cleanup find whole files.
    private List<Long> rangeStarts(InputSizes sizes) {
        List<Long> starts =
                new ArrayList<>(sizes.rangeStarts(() -> ownership.rangeStarts(table), fileBytes));
        starts.addAll(
                new DepartingRanges(ownership.departing(table), fileBytes)
                        .cuts(sizes.covered(), bytesTotal));
        return starts;
    }

    private List<CompactionOutput> mergeOutputs() {
        return parts.stream().map(Subcompaction::output).toList();
    }

    /// @return whether nothing is left to copy
    private boolean copyOwned(int itemsPerStep) throws IOException {
        if (copies.isEmpty() || isUnchanged) {
            return true;
        }
        Copy open = copies.get(copiesDone);
        int bytes = (int) Math.min(COPY_BYTES_PER_STEP, itemsPerStep * COPY_BYTES_PER_ITEM);
        isCopied = isCopied || open.source().step(open.output(), bytes);
        bytesCopied = copies.stream().mapToLong(copy -> copy.output().bytesWritten()).sum();
        if (isCopied && open.output().finishAndIndex(itemsPerStep)) {
            isCopied = false;
            copiesDone++;
        }
        return copiesDone == copies.size();
    }

    private void commit() throws IOException {
        if (plan.files().isEmpty()) {
            if (!dropped.isEmpty()) {
                table.replace(dropped, List.of());
            }
        } else if (plan.target().moves()) {
            table.setLevel(plan.files(), plan.target().level());
        } else if (isUnchanged) {
            outputs = plan.files();
        } else {
            publish(copies.isEmpty() ? mergeOutputs() : copies.stream().map(Copy::output).toList());
        }
        CleanupOrder order = plan.cleanup();
        if (order != null) {
            order.defer(
                    isDeferred
                            ? List.of(outputs.getLast())
                            : plan.expired().stream().filter(SSTable::isLive).toList());
        }
    }

    private void publish(List<CompactionOutput> written) throws IOException {
        List<SSTable> files = new ArrayList<>();
        for (CompactionOutput output : written) {
            files.addAll(output.finish());
        }
        outputs = List.copyOf(files);
        Arrivals inherited =
                Arrivals.merge(
                        plan.files().stream().map(SSTable::arrivals).toList(),
                        parts.stream()
                                .mapToLong(Subcompaction::earliestUnverifiedSeconds)
                                .min()
                                .orElse(Long.MAX_VALUE));
        assert plan.files().stream()
                        .noneMatch(file ->
                                file.arrivals().hasAnyAfter(inherited.entries().getLast().number()))
                : "a compaction must not make unverified data verified";
        outputs.forEach(file -> file.setArrivals(inherited));
        boolean staysCold = staysCold();
        if (staysCold) {
            for (SSTable file : outputs) {
                coldOffload.offload(file, () -> stopped || isTableGone());
            }
        }
        memory.forEach(each -> each.expectLargeBlocksIn(outputs));
        finished.accept(outputs);
        CompactionOutput.publish(written, plan.all());
        if (staysCold) {
            // Or a crash would make repair download the output.
            synchronized (table.tracker().fileLock()) {
                if (!table.isClosed()) {
                    table.verification().saveIfPossible();
                }
            }
        }
    }

    /// Whether this is the cleanup of a cold SSTable.
    private boolean staysCold() {
        return plan.owned() != null && plan.files().stream().anyMatch(SSTable::isCold);
    }

    /// Only a merge that has all memory to itself can exceed the budget, so it has one lane.
    void noteIfOversized() {
        if (memory.getFirst().isOversized() && isOversized.compareAndSet(false, true)) {
            try {
                oversized.begin(plan.files(), isAutomatic);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void close() {
        if (isOversized.get()) {
            close(() -> oversized.end(plan.files()));
        }
        for (Copy copy : copies) {
            close(copy.source()::close);
            close(copy.output()::close);
        }
        copies.clear();
        parts.forEach(this::close);
    }

    /// Whatever becomes of it, the next part is closed, too.
    private void close(Closeable part) {
        try {
            part.close();
        } catch (IOException | RuntimeException e) {
            Exception known = failure;
            if (known != null) {
                known.addSuppressed(e);
            }
        }
    }
}
