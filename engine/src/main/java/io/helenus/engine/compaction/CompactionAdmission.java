package io.helenus.engine.compaction;

import io.helenus.engine.compaction.CompactionCandidate.Target;
import io.helenus.engine.compaction.CompactionJob.Plan;
import io.helenus.engine.compaction.TableCompaction.Overlapping;
import io.helenus.engine.compaction.merge.MergeMemory;
import io.helenus.engine.storage.SSTable;
import io.helenus.sstable.window.WindowSplit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reduces compactions to the inputs that fit on the disk and in memory, and reserves their memory. Thread-safe.
record CompactionAdmission(MergeMemory memory, DiskSpaceBudget diskSpace) {

    /// The part of a strategy's candidate that can run; the strategy finds the rest again. Does I/O.
    ///
    /// @return null if no useful part fits
    @Nullable Plan ofCandidate(PendingCompaction wanted) {
        CompactionCandidate pick = wanted.pick();
        Target target = pick.target();
        List<SSTable> files =
                target.moves()
                        ? wanted.files()
                        : diskSpace.fitting(
                                wanted.table().store, wanted.files(), target.needsAll());
        if (files.isEmpty() && wanted.expired().isEmpty()) {
            return null;
        }
        Plan plan =
                new Plan(
                        pick.kind(),
                        files,
                        wanted.expired(),
                        pick.cut(),
                        target,
                        wanted.table().settings.overlapping(),
                        null);
        List<SSTable> fitting = fitting(plan);
        if (fitting.size() == files.size()) {
            return plan;
        }
        if (!target.needsAll()) {
            return plan.withFiles(fitting);
        }
        return pick.kind() == Compactions.Kind.TOMBSTONE ? null : preliminary(plan, fitting);
    }

    /// An operator's compaction, or a merge that reduces the number of its inputs.
    Plan ofRequest(Plan plan) {
        List<SSTable> fitting = fitting(plan);
        return fitting.size() == plan.files().size() ? plan : preliminary(plan, fitting);
    }

    /// Merges some inputs into one SSTable of level 0.
    private static Plan preliminary(Plan plan, List<SSTable> files) {
        return new Plan(
                plan.kind(),
                files,
                List.of(),
                OutputBoundaries.NONE,
                Target.NONE,
                Overlapping.NONE,
                null);
    }

    private List<SSTable> fitting(Plan plan) {
        return plan.target().moves() ? plan.files() : memory.fitting(plan.files(), outputs(plan));
    }

    /// @return null if it has to wait for a running compaction
    MergeMemory.@Nullable Reservation reserve(Plan plan) {
        return memory.reserve(plan.target().moves() ? List.of() : plan.files(), outputs(plan));
    }

    private static int outputs(Plan plan) {
        WindowSplit split = plan.cut().split();
        if (split == null) {
            return 1;
        }
        double windows = (double) split.lastWindow() - (double) split.firstWindow() + 1;
        return (int) Math.min(windows, split.outputsMax());
    }
}
