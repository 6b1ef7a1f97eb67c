package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/// Computes the token ranges of which a node is a natural or pending replica. Stateless.
public final class OwnedRanges {

    private OwnedRanges() {}

    /// Those of one group, ascending, none next to another one and none around the end of the ring; all while rows are
    /// not where the ring says.
    public static List<TokenRange> of(ClusterState state, ReplicationGroup group, UUID hostId) {
        return ranges(state, group, hostId, true);
    }

    /// The same without the pending ranges: those whose reads the node serves.
    public static List<TokenRange> natural(
            ClusterState state, ReplicationGroup group, UUID hostId) {
        return ranges(state, group, hostId, false);
    }

    /// The ranges that the node will have once the operations in progress have ended.
    public static RangeSet eventual(ClusterState state, ReplicationGroup group, UUID hostId) {
        if (hasAll(state, group)) {
            return RangeSet.ALL;
        }
        Placement placement = Placement.of(state.eventualRing(), group.replication().onRing());
        return new RangeSet(
                IntStream.range(0, placement.rangeCount())
                        .filter(i -> placement.naturalOfRange(i).contains(hostId))
                        .mapToObj(placement::range)
                        .toList());
    }

    /// The natural ranges of which the node has the rows. There are none while the group waits for a failback to merge them.
    public static RangeSet complete(ClusterState state, ReplicationGroup group, UUID hostId) {
        return state.awaitedDatacenter(group) == null
                ? new RangeSet(natural(state, group, hostId))
                : RangeSet.EMPTY;
    }

    private static List<TokenRange> ranges(
            ClusterState state, ReplicationGroup group, UUID hostId, boolean withPending) {
        if (hasAll(state, group)) {
            return List.of(TokenRange.ALL_UNWRAPPED);
        }
        Placement placement = state.placement(state.readBy(group));
        ReplicationParams others = state.alsoWrittenBy(group);
        Placement more = others == null ? placement : state.placement(others);
        List<TokenRange> own = new ArrayList<>();
        for (int i = 0; i < placement.rangeCount(); i++) {
            TokenRange range = placement.range(i);
            long last = range.right();
            boolean isOwn =
                    withPending
                            ? placement.writes(last).contains(hostId)
                                    || more.writes(last).contains(hostId)
                            : placement.natural(last).contains(hostId);
            if (isOwn) {
                own.add(range);
            }
        }
        return new RangeSet(own).ranges();
    }

    private static boolean hasAll(ClusterState state, ReplicationGroup group) {
        boolean isLocal = group.replication().strategy() == ReplicationParams.Strategy.LOCAL;
        return isLocal || !state.hasRowsPlaced() || isOnOnlyNode(state, group);
    }

    /// The last node after a failover has none of the tables that existed only in the lost data centre.
    private static boolean isOnOnlyNode(ClusterState state, ReplicationGroup group) {
        if (state.nodes().size() != 1) {
            return false;
        }
        String datacenter = state.nodes().values().iterator().next().location().dataCenter();
        return group.owner() == null || group.replication().factorIn(datacenter) > 0;
    }
}
