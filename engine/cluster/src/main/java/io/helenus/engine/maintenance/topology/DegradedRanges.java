package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.AutomaticReplication;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/// Finds the token ranges that may have fewer copies than their tables want. No cleanup removes a former replica's rows of these. Stateless.
final class DegradedRanges {
    private DegradedRanges() {}

    /// The ranges with a replica that is down; all while an automatic factor has yet to rise.
    ///
    /// @param down the host ids of the nodes that are down
    static RangeSet of(ClusterState state, ReplicationGroup group, Set<UUID> down) {
        if (AutomaticReplication.lacksReplicas(state, group)) {
            return RangeSet.ALL;
        }
        if (down.isEmpty()) {
            return RangeSet.EMPTY;
        }
        Placement placement = state.readPlacement(state.readBy(group));
        return new RangeSet(
                IntStream.range(0, placement.rangeCount())
                        .filter(i -> down.stream().anyMatch(placement.naturalOfRange(i)::contains))
                        .mapToObj(placement::range)
                        .toList());
    }
}
