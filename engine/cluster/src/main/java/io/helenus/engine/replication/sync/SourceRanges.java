package io.helenus.engine.replication.sync;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.replication.sync.ReplicaSyncException.Reason;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.RangeSet;
import java.util.Collection;
import java.util.UUID;

/// The token ranges that a repair or a catch-up has planned to read from some replicas. Immutable.
///
/// A source that loses a range deletes its files one by one, so it may return too few rows, or rows without their tombstones. It
/// begins only after this node has applied the switch, so what was read before a successful check is complete.
public record SourceRanges(
        ClusterState planned, ReplicationGroup group, Collection<UUID> sources, RangeSet ranges) {

    /// @throws ReplicaSyncException if a source no longer serves the reads of all that it served in the plan
    public void requireKept(ClusterState now) throws ReplicaSyncException {
        ReplicationGroup current = now.schema().counterpartOf(group);
        if (now.epoch() == planned.epoch() || current == null) {
            return;
        }
        for (UUID source : sources) {
            RangeSet served = new RangeSet(OwnedRanges.natural(planned, group, source));
            RangeSet kept = new RangeSet(OwnedRanges.natural(now, current, source));
            if (!served.intersect(ranges).minus(kept).isEmpty()) {
                throw new ReplicaSyncException(
                        Reason.UNREACHABLE,
                        "Node %s has handed over token ranges that were read from it"
                                .formatted(source));
            }
        }
    }
}
