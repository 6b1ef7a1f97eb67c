package io.helenus.engine.cluster;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The part of the cluster state that tracks replacements, removals, moves, groups and their aborts. Empty below
/// [FeatureLevel#THREE]. Immutable.
///
/// @param inProgress by the host id of the node that joins, leaves or moves
/// @param abortEpochs by host id, the epoch at which an operation on that node was last aborted; also of the latest
///     joiners that were removed, from [FeatureLevel#SIX] on
/// @param lost the nodes that an operator has declared permanently dead. They stay in this set after their
///     removal, so that one that returns is still recognised.
public record TopologyOperations(
        SortedMap<UUID, NodeOperation> inProgress,
        SortedMap<UUID, Long> abortEpochs,
        SortedSet<UUID> lost) {
    static final TopologyOperations NONE =
            new TopologyOperations(new TreeMap<>(), new TreeMap<>(), new TreeSet<>());

    public TopologyOperations {
        inProgress = Collections.unmodifiableSortedMap(new TreeMap<>(inProgress));
        abortEpochs = Collections.unmodifiableSortedMap(new TreeMap<>(abortEpochs));
        lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
    }

    public @Nullable NodeOperation of(UUID hostId) {
        return inProgress.get(hostId);
    }

    public boolean isInGroup(UUID hostId) {
        return of(hostId) instanceof NodeOperation.InGroup;
    }

    /// The node that is replacing this one; null if there is none.
    public @Nullable UUID replacementOf(UUID hostId) {
        for (Map.Entry<UUID, NodeOperation> each : inProgress.entrySet()) {
            if (each.getValue() instanceof NodeOperation.Replacement(UUID replaced)
                    && replaced.equals(hostId)) {
                return each.getKey();
            }
        }
        return null;
    }

    /// Whether a node is lost or being replaced. It then counts as down even if it runs, and streaming never
    /// waits for it.
    public boolean isWrittenOff(UUID hostId) {
        return lost.contains(hostId) || replacementOf(hostId) != null;
    }

    public boolean isAbortedSince(UUID hostId, long epoch) {
        return abortEpochs.getOrDefault(hostId, 0L) > epoch;
    }
}
