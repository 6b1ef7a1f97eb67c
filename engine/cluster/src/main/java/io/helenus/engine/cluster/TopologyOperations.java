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
/// @param failovers by data centre, from [FeatureLevel#NINE] on
/// @param handovers by the host id of their node, or zero for the group's; from [FeatureLevel#TEN] on
public record TopologyOperations(
        SortedMap<UUID, NodeOperation> inProgress,
        SortedMap<UUID, Long> abortEpochs,
        SortedSet<UUID> lost,
        SortedMap<String, Failover> failovers,
        SortedMap<UUID, Handover> handovers) {
    private static final UUID GROUP = new UUID(0, 0);

    static final TopologyOperations NONE =
            new TopologyOperations(
                    new TreeMap<>(),
                    new TreeMap<>(),
                    new TreeSet<>(),
                    new TreeMap<>(),
                    new TreeMap<>());

    /// A data centre that was declared lost, until its failback has finished; see [io.helenus.engine.maintenance.failover].
    ///
    /// @param nodes its lost nodes, including those that have been removed since
    /// @param factors by the id of a replication group, the replication factors there that have yet to be restored
    /// @param isReturning whether the failback has begun, so that its nodes may join again
    public record Failover(
            SortedSet<UUID> nodes, SortedMap<String, Integer> factors, boolean isReturning) {
        public static final Failover NONE = new Failover(new TreeSet<>(), new TreeMap<>(), false);

        public Failover {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
            factors = Collections.unmodifiableSortedMap(new TreeMap<>(factors));
        }

        /// @param factor null to forget the group
        Failover withFactor(String group, @Nullable Integer factor) {
            SortedMap<String, Integer> next = new TreeMap<>(factors);
            next.compute(group, (_, _) -> factor);
            return new Failover(nodes, next, isReturning);
        }
    }

    public TopologyOperations {
        inProgress = Collections.unmodifiableSortedMap(new TreeMap<>(inProgress));
        abortEpochs = Collections.unmodifiableSortedMap(new TreeMap<>(abortEpochs));
        lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
        failovers = Collections.unmodifiableSortedMap(new TreeMap<>(failovers));
        handovers = Collections.unmodifiableSortedMap(new TreeMap<>(handovers));
    }

    static UUID handoverKey(UUID hostId, @Nullable NodeOperation operation) {
        return operation instanceof NodeOperation.InGroup ? GROUP : hostId;
    }

    @Nullable Handover handoverOf(UUID hostId) {
        return handovers.get(handoverKey(hostId, of(hostId)));
    }

    TopologyOperations withoutHandoverOf(UUID hostId) {
        SortedMap<UUID, Handover> others = new TreeMap<>(handovers);
        others.remove(handoverKey(hostId, of(hostId)));
        return new TopologyOperations(inProgress, abortEpochs, lost, failovers, others);
    }

    /// Whether a node was lost with a data centre whose failback has not finished.
    public boolean isFailedOver(UUID hostId) {
        return lost.contains(hostId)
                && failovers.values().stream().anyMatch(each -> each.nodes().contains(hostId));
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
