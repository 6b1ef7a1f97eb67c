package io.helenus.engine.compaction;

import io.helenus.engine.compaction.Compactions.Outcome;
import io.helenus.engine.compaction.output.OutputBoundaries;
import io.helenus.engine.compaction.strategy.TableCompaction;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.window.WindowSplit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A compaction request from an operator, which runs as one compaction or several in sequence. Guarded by the manager's
/// lock.
final class OperatorRequest {
    final Compactions.Kind kind;
    final TableState table;
    final CompletableFuture<Outcome> done = new CompletableFuture<>();

    /// What is still to be started; known once no other compaction of the table runs.
    private final Function<TableState, List<CompactionPlan>> prepare;

    private @Nullable Deque<CompactionPlan> remaining;
    private boolean isCancelled;
    int running;
    Outcome outcome = Outcome.NOTHING;
    @Nullable Exception failure;

    OperatorRequest(
            Compactions.Kind kind,
            TableState table,
            Function<TableState, List<CompactionPlan>> prepare) {
        this.kind = kind;
        this.table = table;
        this.prepare = prepare;
    }

    /// Reports a cleanup to the archive at its start, and again at its end, because a base that was taken in between still
    /// has the removed rows.
    ///
    /// @return completes after the second report, so that rows which are streamed next do not count as removed
    static CompletableFuture<Compactions.Outcome> cleanup(
            TableStore table,
            OwnedTokens kept,
            Supplier<CompletableFuture<Compactions.Outcome>> cleanup) {
        reportCleanup(table, kept);
        return cleanup.get()
                .thenApply(outcome -> {
                    if (outcome.stopped() == 0) {
                        reportCleanup(table, kept);
                    }
                    return outcome;
                });
    }

    private static void reportCleanup(TableStore table, OwnedTokens kept) {
        table.engine().unloggedChanges().cleaning(table, () -> kept.of(table));
    }

    Deque<CompactionPlan> remaining() {
        Deque<CompactionPlan> known = remaining;
        if (known == null) {
            known = new ArrayDeque<>(prepare.apply(table));
            remaining = known;
        }
        return known;
    }

    boolean isPrepared() {
        return remaining != null;
    }

    /// Compactions that are not started; one as long as it is not known how many.
    int waiting() {
        Deque<CompactionPlan> known = remaining;
        return known == null ? 1 : known.size();
    }

    /// Starts nothing more. What was not begun counts as stopped, so that nobody takes it for done.
    void cancel() {
        isCancelled = true;
        outcome = outcome.plus(new Outcome(0, waiting(), 0, 0));
        remaining = new ArrayDeque<>();
    }

    /// The files of a compaction could not be reserved. It counts as stopped unless they have left the table.
    void noteSkipped(CompactionPlan plan) {
        Set<Long> generations = TableState.byGeneration(plan.all()).keySet();
        if (table.store.sstables().stream()
                .anyMatch(file -> generations.contains(file.generation()))) {
            outcome = outcome.plus(new Outcome(0, 1, 0, 0));
        }
        queue(endOfCleanup(plan));
    }

    /// Counts a compaction that has ended, and queues what it has left to do.
    void noteEnd(CompactionJob job, CompactionJob.State state, CompactionPart part) {
        running--;
        outcome = outcome.plus(job.outcome());
        failure = failure == null ? job.failure() : failure;
        List<CompactionPlan> rest =
                job.lacksMemory()
                        ? List.of(part.whole())
                        : state == CompactionJob.State.DONE ? rest(job, part) : List.of();
        queue(rest);
        queue(endOfCleanup(job.plan()));
    }

    private void queue(List<CompactionPlan> plans) {
        if (isCancelled) {
            outcome = outcome.plus(new Outcome(0, plans.size(), 0, 0));
        } else {
            plans.forEach(remaining()::addFirst);
        }
    }

    /// The plan that drops a cleanup's deferred files, if its last compaction has just ended.
    private List<CompactionPlan> endOfCleanup(CompactionPlan ended) {
        CleanupOrder order = ended.cleanup();
        return order != null && isDone()
                ? OperatorPlans.drop(order, order.takeDeferred())
                : List.of();
    }

    private List<CompactionPlan> rest(CompactionJob done, CompactionPart part) {
        CompactionPlan whole = part.whole();
        List<CompactionPlan> splits = new ArrayList<>();
        CompactionPlan rest = part.rest(done.outputs());
        if (rest != null) {
            splits.add(rest);
        }
        WindowSplit split = whole.cut().split();
        if (split == null || !part.isSlice() || table.store.hasTooManySmallFiles()) {
            return splits;
        }
        for (SSTable file : done.outputs()) {
            OutputBoundaries cut =
                    OutputBoundaries.NONE.splitBy(
                            split.windows(),
                            file.file().minTimestamp(),
                            file.file().maxTimestamp());
            if (cut.split() != null) {
                splits.add(
                        CompactionPlan.merge(
                                kind,
                                List.of(file),
                                cut,
                                whole.target(),
                                TableCompaction.Overlapping.NONE));
            }
        }
        return splits;
    }

    boolean isDone() {
        Deque<CompactionPlan> known = remaining;
        return known != null && known.isEmpty() && running == 0;
    }

    /// To be called without the lock.
    void complete() {
        Exception met = failure;
        if (met == null) {
            done.complete(outcome);
        } else {
            done.completeExceptionally(met);
        }
    }
}
