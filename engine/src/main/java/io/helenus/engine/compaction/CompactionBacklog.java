package io.helenus.engine.compaction;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/// Measures how far compaction is behind: the sorted runs that each table has gained while it had work without a break. Runs
/// count rather than files, because they determine the cost of a read with every strategy. Guarded by the manager's lock.
final class CompactionBacklog {
    /// The fewest runs of each busy table since it became busy.
    private Map<UUID, Integer> fewest = Map.of();

    /// @param tables none if no compaction runs
    /// @return the backlogs above 0
    Map<UUID, Integer> update(Collection<TableState> tables) {
        Map<UUID, Integer> next = new HashMap<>();
        Map<UUID, Integer> backlogs = new HashMap<>();
        for (TableState table : tables) {
            if (table.running == 0 && (table.pending <= 0 || !table.isEnabled())) {
                continue;
            }
            UUID id = table.store.name().id();
            int runs = table.store.isClosed() ? 0 : table.store.tracker().view().runs.count();
            int least = Math.min(runs, fewest.getOrDefault(id, runs));
            next.put(id, least);
            if (runs > least) {
                backlogs.put(id, runs - least);
            }
        }
        fewest = next;
        return backlogs;
    }
}
