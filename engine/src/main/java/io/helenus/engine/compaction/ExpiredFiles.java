package io.helenus.engine.compaction;

import java.util.List;

/// Finds fully expired SSTables, which can be dropped without being read: all their content was deleted or expired
/// before the grace period, and they shadow no data elsewhere. A pure function.
final class ExpiredFiles {
    private ExpiredFiles() {}

    static List<SSTableStats> find(CompactionStrategy.Situation now, boolean ignoreOverlaps) {
        return now.idle().stream()
                .filter(file -> file.maxDropTime() < now.gcBefore())
                .filter(file -> ignoreOverlaps || shadowsNothing(file, now))
                .toList();
    }

    private static boolean shadowsNothing(SSTableStats file, CompactionStrategy.Situation now) {
        for (SSTableStats other : now.whole()) {
            boolean mayLive = other.damaged() || other.maxDropTime() >= now.gcBefore();
            if (mayLive
                    && file.overlaps(other)
                    && (other.damaged() || other.minTimestamp() <= file.maxTimestamp())) {
                return false;
            }
        }
        return !now.memtablesHoldUpTo().test(file.maxTimestamp());
    }
}
