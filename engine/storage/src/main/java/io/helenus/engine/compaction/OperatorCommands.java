package io.helenus.engine.compaction;

import io.helenus.engine.compaction.space.DeadBytes;
import io.helenus.engine.compaction.strategy.TableCompaction.Overlapping;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Translates each command of an operator into a request for the [CompactionManager], or into a report. Thread-safe.
abstract sealed class OperatorCommands implements Compactions permits CompactionManager {
    final CompactionRecords records;
    private final OwnedTokens owned;

    OperatorCommands(CompactionEnvironment environment, StorageFiles files, Path dataDirectory) {
        Path history = dataDirectory.resolveSibling(CompactionHistory.FILE_NAME);
        records = new CompactionRecords(environment, new CompactionHistory(files, history));
        owned = environment.owned();
    }

    abstract @Nullable TableState find(TableStore store);

    /// @param prepare plans the request when no other compaction of the table runs
    abstract CompletableFuture<Outcome> request(
            Kind kind, TableStore store, Function<TableState, List<CompactionPlan>> prepare);

    @Override
    public CompletableFuture<Outcome> major(TableStore table, boolean splitOutput) {
        return request(Kind.MAJOR, table, state -> OperatorPlans.major(state, splitOutput));
    }

    @Override
    public CompletableFuture<Outcome> userDefined(TableStore table, Collection<SSTable> files) {
        List<SSTable> wanted = List.copyOf(files);
        OperatorPlans.requireIntact(table, wanted);
        return request(Kind.USER_DEFINED, table, state -> OperatorPlans.userDefined(state, wanted));
    }

    @Override
    public CompletableFuture<Outcome> compact(TableStore table, Predicate<SSTable> chosen) {
        return request(Kind.USER_DEFINED, table, state -> OperatorPlans.matching(state, chosen));
    }

    @Override
    public CompletableFuture<Outcome> rewrite(TableStore table, Predicate<SSTable> chosen) {
        return request(
                Kind.UPGRADE_SSTABLES,
                table,
                state ->
                        OperatorPlans.oneByOne(
                                state, Kind.UPGRADE_SSTABLES, Overlapping.NONE, chosen));
    }

    @Override
    public CompletableFuture<Outcome> garbageCollect(TableStore table, Garbage garbage) {
        Overlapping overlapping =
                switch (garbage) {
                    case ROW -> Overlapping.ROW;
                    case CELL -> Overlapping.CELL;
                };
        return request(
                Kind.GARBAGE_COLLECT,
                table,
                state ->
                        OperatorPlans.oneByOne(
                                state, Kind.GARBAGE_COLLECT, overlapping, _ -> true));
    }

    @Override
    public CompletableFuture<Outcome> cleanup(TableStore table) {
        return cleanup(table, owned::keptByCleanup, false, _ -> true, _ -> true);
    }

    @Override
    public CompletableFuture<Outcome> cleanup(
            TableStore table, OwnedTokens kept, Predicate<SSTable> chosen) {
        return cleanup(table, kept, true, chosen, _ -> true);
    }

    @Override
    public CompletableFuture<Outcome> partialCleanup(TableStore table, OwnedTokens kept) {
        TableState state = find(table);
        Set<SSTable> due =
                state == null
                        ? Set.of()
                        : OperatorPlans.dueForCleanup(state, kept.of(table), departing(state));
        if (state == null || due.isEmpty()) {
            // A request would hold up the table's other compactions.
            return CompletableFuture.completedFuture(Outcome.NOTHING);
        }
        Set<SSTable> early = OperatorPlans.rewritableEarly(state);
        return cleanup(table, kept, false, due::contains, early::contains);
    }

    private DepartingRanges departing(TableState table) {
        return new DepartingRanges(owned.departing(table.store), table.fileBytes());
    }

    private CompletableFuture<Outcome> cleanup(
            TableStore table,
            OwnedTokens kept,
            boolean isFlushed,
            Predicate<SSTable> chosen,
            Predicate<SSTable> mayAdd) {
        Function<TableState, List<CompactionPlan>> plans =
                state -> {
                    CleanupOrder order = new CleanupOrder(table, kept.of(table), isFlushed);
                    return OperatorPlans.cleanup(state, order, departing(state), chosen, mayAdd);
                };
        return OperatorRequest.cleanup(table, kept, () -> request(Kind.CLEANUP, table, plans));
    }

    @Override
    public CompletableFuture<Outcome> purge(TableStore table, Predicate<RowCursor> discarded) {
        TableState state = find(table);
        if (state == null) {
            throw new IllegalStateException("Table " + table + " is not compacted");
        }
        state.discarded.add(discarded);
        return major(table, false)
                .whenComplete((_, _) -> state.discarded.remove(discarded))
                .thenApply(outcome -> {
                    try {
                        PurgeDeadline.rewriteManifest(
                                table, table.tracker().manifest().purgedAtSeconds());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return outcome;
                });
    }

    @Override
    public List<Window> windows(TableStore store) {
        TableState table = find(store);
        return table == null ? List.of() : CompactionPlanner.windows(table, isEnabled(store));
    }

    @Override
    public Space space(TableStore store) {
        TableState table = find(store);
        DeadBytes.Totals bytes =
                (table == null ? new DeadBytes() : table.dead).totals(store.sstables());
        long dead = bytes.dead() + bytes.mergeable();
        return isEnabled(store)
                ? new Space(
                        bytes.all() - dead,
                        dead,
                        bytes.reclaimable() + bytes.mergeable(),
                        bytes.unsurveyed() + bytes.samplingError())
                : new Space(bytes.all() - dead, dead, 0, 0);
    }

    @Override
    public List<Completed> history() {
        return records.history();
    }

    @Override
    public Map<Kind, Long> bytesWritten() {
        return records.bytesWritten();
    }

    @Override
    public Totals totals() {
        return records.totals();
    }
}
