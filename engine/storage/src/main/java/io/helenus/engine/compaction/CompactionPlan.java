package io.helenus.engine.compaction;

import io.helenus.engine.compaction.merge.InputSizes;
import io.helenus.engine.compaction.output.OutputBoundaries;
import io.helenus.engine.compaction.strategy.CompactionCandidate.Target;
import io.helenus.engine.compaction.strategy.TableCompaction.Overlapping;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The inputs and the form of the output of a compaction, or of a merge that takes several.
///
/// @param files that are read
/// @param expired that are dropped unread
/// @param cleanup the one that it belongs to, which reads one file at most; null for a merge
/// @param keptShare how much of the input the output is expected to have at most
record CompactionPlan(
        Compactions.Kind kind,
        List<SSTable> files,
        List<SSTable> expired,
        OutputBoundaries cut,
        Target target,
        Overlapping overlapping,
        @Nullable CleanupOrder cleanup,
        double keptShare) {
    /// The output of a merge with this share of the data in its token range will stay for long.
    private static final double OLD_DATA_SHARE = 1 / 8.0;

    CompactionPlan {
        files = List.copyOf(files);
        expired = List.copyOf(expired);
    }

    /// A merge that drops no file unread.
    static CompactionPlan merge(
            Compactions.Kind kind,
            List<SSTable> files,
            OutputBoundaries cut,
            Target target,
            Overlapping overlapping) {
        return new CompactionPlan(kind, files, List.of(), cut, target, overlapping, null, 1);
    }

    /// Rewrites files without what the others shadow.
    static CompactionPlan shadowed(Compactions.Kind kind, List<SSTable> files, double keptShare) {
        Target target = files.size() == 1 ? OperatorPlans.sameLevel(files.getFirst()) : Target.NONE;
        return new CompactionPlan(
                kind,
                files,
                List.of(),
                OutputBoundaries.NONE,
                target,
                Overlapping.CELL,
                null,
                keptShare);
    }

    /// For the cleanup of one file, the tokens that are copied; otherwise null.
    @Nullable List<TokenRange> owned() {
        return cleanup == null || files.isEmpty()
                ? null
                : OperatorPlans.keptOf(files.getFirst(), cleanup.kept());
    }

    CompactionPlan withFiles(List<SSTable> others) {
        return new CompactionPlan(
                kind, others, expired, cut, target, overlapping, cleanup, keptShare);
    }

    CompactionPlan withCut(OutputBoundaries other) {
        return new CompactionPlan(
                kind, files, expired, other, target, overlapping, cleanup, keptShare);
    }

    CompactionPlan as(Compactions.Kind other, Overlapping shadowing) {
        return new CompactionPlan(
                other, files, expired, cut, target, shadowing, cleanup, keptShare);
    }

    /// When repair last covered all inputs; 0 if it never did for some.
    long repairedAt() {
        return files.stream().mapToLong(file -> file.file().repairedAt()).min().orElse(0);
    }

    boolean merges() {
        return !files.isEmpty() && !target.moves() && cleanup == null;
    }

    /// Whether the output is likely to stay for long, so that better compression pays.
    boolean isOldData() {
        TableStore table = files.getFirst().table();
        if (table.settings().windows() != null) {
            return false;
        }
        double around =
                new InputSizes(table.sstables()).bytesAround(new InputSizes(files).covered());
        return kind != Compactions.Kind.COMPACTION
                || files.stream().mapToLong(file -> file.file().bytes()).sum()
                        >= OLD_DATA_SHARE * around;
    }

    List<SSTable> all() {
        List<SSTable> all = new ArrayList<>(files);
        all.addAll(expired);
        return all;
    }
}
