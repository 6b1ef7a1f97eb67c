package io.helenus.engine.cluster;

import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingChange;
import io.helenus.gossip.ring.RingLayout;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Derives from a cluster state what each node's operation does to the ring, and which operation goes first.
///
/// An operation has two phases. While it streams, its ring change leads from the old ring to the new one. Afterwards
/// the ring is the new one and the change leads back, so that the old replicas still receive writes.
final class RingTransitions {
    private RingTransitions() {}

    /// All changes in progress. The group has a single one, which comes last.
    static List<RingChange> changes(ClusterState state) {
        List<RingChange> changes = new ArrayList<>();
        for (ClusterNode node : state.nodes().values()) {
            RingChange change =
                    state.operations().isInGroup(node.hostId()) ? null : change(state, node);
            if (change != null) {
                changes.add(change);
            }
        }
        if (!state.group().isEmpty()) {
            changes.add(groupChange(state));
        }
        return List.copyOf(changes);
    }

    /// The changes that take a single step apply to all tokens, and the others to the tokens that their handover has reached.
    static RingLayout layout(ClusterState state) {
        if (state.operations().handovers().isEmpty()) {
            return RingLayout.of(state.ring(), state.ringChanges());
        }
        Map<RingChange, ClusterNode> inSteps = new LinkedHashMap<>();
        for (ClusterNode node : state.nodes().values()) {
            RingChange change = state.handoverOf(node) == null ? null : change(state, node);
            if (change != null) {
                inSteps.putIfAbsent(change, node);
            }
        }
        List<RingChange> whole = new ArrayList<>(state.ringChanges());
        whole.removeAll(inSteps.keySet());
        RingLayout layout = RingLayout.of(state.ring(), whole);
        for (Map.Entry<RingChange, ClusterNode> each : inSteps.entrySet()) {
            Handover handover = Objects.requireNonNull(state.handoverOf(each.getValue()));
            // After the last switch, the state's ring is the new one for all tokens.
            RangeSet switched =
                    isStreaming(state, each.getValue()) ? handover.switched() : RangeSet.EMPTY;
            layout = layout.with(each.getKey(), switched, handover.pending());
        }
        return layout;
    }

    private static RingChange groupChange(ClusterState state) {
        Set<UUID> removed = new TreeSet<>();
        Ring.Builder added = Ring.builder();
        for (ClusterNode node : state.group()) {
            if (node.state().ownsRanges()) {
                removed.add(node.hostId());
            } else {
                added.add(node.member(), node.tokenArray());
            }
            if (node.state() == NodeState.NORMAL
                    && state.operations().of(node.hostId())
                            instanceof NodeOperation.InGroup shift) {
                added.add(node.member(), node.withTokens(shift.otherTokens()).tokenArray());
            }
        }
        return new RingChange.Group(removed, added.build());
    }

    /// Null if the node has no operation of its own.
    static @Nullable RingChange change(ClusterState state, ClusterNode node) {
        NodeOperation operation = state.operations().of(node.hostId());
        if (operation instanceof NodeOperation.InGroup) {
            return state.ringChanges().getLast();
        }
        if (operation instanceof NodeOperation.Replacement(UUID dead)) {
            return node.state() == NodeState.JOINING
                    ? new RingChange.Replace(dead, node.member())
                    : new RingChange.Replace(node.hostId(), state.require(dead).member());
        }
        if (operation instanceof NodeOperation.Move move) {
            return new RingChange.Move(node.hostId(), new long[] {move.otherToken()});
        }
        if (state.operations().replacementOf(node.hostId()) != null) {
            return null;
        }
        return switch (node.state()) {
            case JOINING, DEPARTED -> new RingChange.Join(node.member(), node.tokenArray());
            case LEAVING, ARRIVED -> new RingChange.Leave(node.hostId());
            case NORMAL -> null;
        };
    }

    static boolean isStreaming(ClusterState state, ClusterNode node) {
        if (state.operations().of(node.hostId()) instanceof NodeOperation.InGroup member) {
            return member.phase() == NodeOperation.Phase.STREAMING;
        }
        return node.state() == NodeState.JOINING
                || node.state() == NodeState.LEAVING
                || (state.operations().of(node.hostId()) instanceof NodeOperation.Move move
                        && !move.hasStreamed());
    }

    static @Nullable ClusterNode next(ClusterState state) {
        ClusterNode next = null;
        int highest = 0;
        for (ClusterNode node : state.nodes().values()) {
            int priority = priority(state, node);
            if (priority > highest) {
                next = node;
                highest = priority;
            }
        }
        return next;
    }

    private static int priority(ClusterState state, ClusterNode node) {
        if (change(state, node) == null) {
            return 0;
        }
        if (!isStreaming(state, node)) {
            return 5;
        }
        // Operations on dead nodes go first, because the others may be waiting for those nodes.
        return switch (Objects.requireNonNull(OperationKind.of(state, node))) {
            case REMOVAL, REPLACEMENT -> 4;
            case MOVE, BALANCING -> 3;
            // One that takes a single step has pending replicas until it ends.
            case DECOMMISSION -> state.handoverOf(node) == null ? 3 : 2;
            case BOOTSTRAP -> 1;
        };
    }

    /// @throws IllegalArgumentException if tokens or addresses collide, or an operation does not fit the ring
    static void requireConsistent(ClusterState state) {
        var _ = state.ringOfAll();
        for (UUID hostId : state.operations().inProgress().keySet()) {
            RingChange change = change(state, state.require(hostId));
            if (change != null && !state.operations().isInGroup(hostId)) {
                var _ = change.applyTo(state.ring());
            }
        }
        var _ = groupChange(state).applyTo(state.ring());
        var _ = state.layout();
    }
}
