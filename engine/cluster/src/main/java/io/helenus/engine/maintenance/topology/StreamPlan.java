package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.RingLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/// The token ranges that change replicas in the current step of a ring change, and the nodes that fetch them. Immutable.
final class StreamPlan {
    private final Map<ReplicationGroup, List<RangeMovement>> movements =
            new TreeMap<>(Comparator.comparing(ReplicationGroup::name));
    private final ClusterState state;
    private final boolean isRemoval;
    private final boolean isDecommission;

    /// @param subject the node that joins, leaves or moves
    StreamPlan(ClusterState state, ClusterNode subject) {
        this.state = state;
        isRemoval = state.operations().of(subject.hostId()) instanceof NodeOperation.Removal;
        isDecommission = subject.state() == NodeState.LEAVING && !isRemoval;
        RingLayout before = state.layout().withoutChanges();
        RingLayout after = state.layoutAfter(subject, tokens(state, subject));
        for (ReplicationGroup group : state.placedGroups()) {
            ReplicationStrategy strategy = state.readBy(group).onRing();
            movements.put(
                    group,
                    RangeMovement.between(
                            Placement.of(before, strategy), Placement.of(after, strategy)));
        }
    }

    private static RangeSet tokens(ClusterState state, ClusterNode subject) {
        Handover handover = state.handoverOf(subject);
        if (handover == null) {
            return RangeSet.ALL;
        }
        Handover.Step step = handover.current();
        return step == null ? RangeSet.EMPTY : step.ranges();
    }

    /// Nodes that need something, by host id.
    SortedMap<UUID, Member> gaining() {
        TreeMap<UUID, Member> gaining = new TreeMap<>();
        for (List<RangeMovement> ofGroup : movements.values()) {
            for (RangeMovement movement : ofGroup) {
                targets(movement).forEach(member -> gaining.put(member.hostId(), member));
            }
        }
        // A lost node gets nothing: its own replacement or removal streams these ranges.
        if (isRemoval) {
            gaining.keySet().removeAll(state.operations().lost());
        }
        return gaining;
    }

    /// The new replicas of a range. If a forced decommission leaves it without one, the remaining replicas fetch it, because the
    /// leaving node may have the only copy of a write. Those of other data centres take part only if its own has none left.
    private List<Member> targets(RangeMovement movement) {
        if (!isDecommission || !movement.gained().isEmpty()) {
            return movement.gained().members();
        }
        String datacenter = movement.lost().get(0).location().dataCenter();
        List<Member> all =
                movement.after().members().stream()
                        .filter(each -> !state.operations().isWrittenOff(each.hostId()))
                        .toList();
        List<Member> local =
                all.stream()
                        .filter(each -> each.location().dataCenter().equals(datacenter))
                        .toList();
        return local.isEmpty() ? all : local;
    }

    /// What a node has to stream, and from where.
    ///
    /// @throws IllegalStateException if a required source cannot stream
    List<Part> of(UUID hostId, SourceHealth health) {
        List<Part> parts = new ArrayList<>();
        movements.forEach((group, ofGroup) -> {
            var request = new RangeFetch.Request(FetchCause.RING_CHANGE, state, group);
            List<RangeMovement> own =
                    ofGroup.stream().filter(each -> isTarget(hostId, each)).toList();
            parts.addAll(new SourcePlanner(request, hostId, health).planMoved(own));
        });
        return parts;
    }

    private boolean isTarget(UUID hostId, RangeMovement movement) {
        return targets(movement).stream().anyMatch(each -> each.hostId().equals(hostId));
    }
}
