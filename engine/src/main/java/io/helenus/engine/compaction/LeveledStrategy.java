package io.helenus.engine.compaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Leveled compaction (LCS). SSTables of one size are arranged in levels. Each level holds ten times as much as the one
/// below, and has each partition in at most one SSTable. Nine tenths of the data are then in the highest level, and
/// most reads touch one SSTable. Flushed SSTables are in level 0, where they may overlap. [LeveledPlan] selects the
/// compactions, and [LevelSizes] sets the sizes of the levels.
record LeveledStrategy(StrategyOptions.Leveled options, TableCompaction.Tombstones tombstones)
        implements CompactionStrategy {
    @Override
    public List<Pick> picks(Situation situation) {
        List<Pick> picks = new ArrayList<>();
        Situation left = situation;
        if (situation.checkExpired()) {
            List<FileFacts> expired = ExpiredFiles.find(situation, false);
            if (!expired.isEmpty()) {
                picks.add(TimeWindowStrategy.dropping(expired));
                left = left.without(expired);
            }
        }
        picks.addAll(new LeveledPlan(this, left).make());
        return picks;
    }

    /// All of it goes into the lowest level that holds it.
    @Override
    public List<Pick> major(List<FileFacts> files, boolean splitOutput) {
        if (files.isEmpty()) {
            return List.of();
        }
        return List.of(
                new Pick(
                        Compactions.Kind.MAJOR,
                        files,
                        List.of(),
                        cut(files),
                        files.size(),
                        new Pick.Target(options.levelFor(Pick.bytes(files)), false, true, 1)));
    }

    /// Into equal parts, none larger than the option says: without a small one at the end.
    @Override
    public OutputCut cut(List<FileFacts> files) {
        long bytes = Math.max(1, Pick.bytes(files));
        long parts = Math.ceilDiv(bytes, options.fileBytes());
        return new OutputCut(List.of(), List.of(Math.ceilDiv(bytes, parts)));
    }

    /// A compaction into a level.
    ///
    /// @param filterShare see [Pick.Target]
    Pick into(int level, List<FileFacts> files, double urgency, double filterShare) {
        boolean moves = files.size() == 1 && options.moves();
        return new Pick(
                Compactions.Kind.COMPACTION,
                files,
                List.of(),
                moves ? OutputCut.NONE : cut(files),
                urgency,
                new Pick.Target(level, moves, true, filterShare));
    }

    /// The one with the most to drop; it stays in its level.
    List<Pick> forTombstones(Situation situation) {
        return TombstoneCompaction.worthwhile(situation, tombstones).stream()
                .max(
                        Comparator.comparingDouble(FileFacts::droppable)
                                .thenComparingLong(FileFacts::generation))
                .map(file ->
                        List.of(
                                new Pick(
                                        Compactions.Kind.TOMBSTONE,
                                        List.of(file),
                                        List.of(),
                                        OutputCut.NONE,
                                        0,
                                        Pick.Target.sameLevel(file.level()))))
                .orElse(List.of());
    }
}
