package io.helenus.engine.compaction;

import io.helenus.engine.compaction.strategy.StrategyOptions;
import io.helenus.engine.compaction.strategy.TableCompaction.Overlapping;
import io.helenus.engine.storage.Erasure;
import io.helenus.engine.storage.SSTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Plans the automatic merge of all files of a table, which purges what no smaller compaction can. Planning's thread.
final class FullMerge {
    private FullMerge() {}

    /// Replaces the strategy's merges by one of all files.
    ///
    /// @return false if it has to wait for one that has begun
    static boolean begin(TableState table) {
        if (table.isMergingAll()) {
            return false;
        }
        table.merges.clear();
        table.space.mergesForSpace = false;
        for (CompactionPlan plan : plans(table)) {
            table.merges.add(
                    new SlicedMerge(plan.as(Compactions.Kind.TOMBSTONE, Overlapping.CELL), 2));
        }
        table.dead.forgetMergeable();
        return true;
    }

    /// A time-window table that cannot split its output, such as a view, merges each window by itself. That is not enough to erase a dead
    /// view row, whose values and deciding tombstone may be in different windows.
    private static List<CompactionPlan> plans(TableState table) {
        Erasure erasure = table.store.settings().erasure();
        if (!(table.settings.strategy() instanceof StrategyOptions.TimeWindow options)
                || options.splits()
                || erasure.isBounded() && erasure.purgesDeadViewRows()) {
            return OperatorPlans.major(table, false);
        }
        Map<Long, List<SSTable>> windows = new TreeMap<>();
        for (SSTable file : table.readable()) {
            windows.computeIfAbsent(
                            options.windows().of(file.file().maxTimestamp()),
                            _ -> new ArrayList<>())
                    .add(file);
        }
        return windows.values().stream()
                .map(files -> CompactionPlan.shadowed(Compactions.Kind.TOMBSTONE, files, 1))
                .toList();
    }
}
