package io.helenus.engine.cluster;

import io.helenus.engine.cluster.NodeOperation.InGroup;
import io.helenus.engine.cluster.NodeOperation.Phase;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The steps of the group that joins, leaves or shifts tokens. They are those of a [MembershipChange], taken for all
/// members at once, so each range moves directly to its final replicas. Any node can drive them.
public final class GroupChange implements StagedChange {
    private static final Step ADVANCE = new Change(new ClusterTransformation.AdvanceGroup());

    private final Predicate<ClusterNode> isUp;
    private volatile @Nullable StreamedLayout streamed;
    private volatile @Nullable StreamedLayout settled;
    private volatile boolean hasYielded;

    public GroupChange(Predicate<ClusterNode> isUp) {
        this.isUp = isUp;
    }

    @Override
    public Step next(ClusterState state) {
        List<ClusterNode> group = state.group();
        ClusterNode first = state.nextToMove();
        if (group.isEmpty() || first == null) {
            return new Done();
        }
        if (!state.isStreamingFor(group.getFirst())) {
            return finish(state, group);
        }
        if (!group.contains(first)) {
            streamed = null; // another operation has ended the streaming early
            hasYielded = true;
            return MembershipChange.waitFor(state, first);
        }
        Set<UUID> hostIds = group.stream().map(ClusterNode::hostId).collect(Collectors.toSet());
        if (first.state() == NodeState.LEAVING
                && (ReplicationChecks.servedOnlyBy(state, hostIds) != null
                        || (hasYielded
                                && ReplicationChecks.shortageWithout(state, hostIds) != null))) {
            return new Change(new ClusterTransformation.Abort(first.hostId()));
        }
        for (ClusterNode node : group) {
            if (node.state() == NodeState.LEAVING && state.members().contains(node.hostId())) {
                return MembershipChange.keepingMajority(
                        state, replaceMetadataMember(state, node), isUp);
            }
        }
        Wait pause = MembershipChange.pauseOf(state, first);
        if (pause != null) {
            return pause;
        }
        StreamedLayout layout = streamed;
        if (layout == null || !layout.isStillOf(state)) {
            return new MoveRows(state);
        }
        // A node may have died since it finished streaming, and the old replicas delete their
        // copies after the switch.
        for (ClusterNode node : state.nodes().values()) {
            if (!isUp.test(node)
                    && (group.getFirst().state() != NodeState.JOINING || group.contains(node))) {
                return new Wait(
                        "The group has streamed, and waits for node %s, which is down"
                                .formatted(node));
            }
        }
        return ADVANCE;
    }

    private static Step replaceMetadataMember(ClusterState state, ClusterNode leaving) {
        UUID successor =
                state.members().size() <= ClusterState.MEMBERS_TARGET
                        ? state.bestCandidate()
                        : null;
        return new Change(
                successor == null
                        ? new ClusterTransformation.RemoveMember(leaving.hostId())
                        : new ClusterTransformation.AddMember(successor));
    }

    private Step finish(ClusterState state, List<ClusterNode> group) {
        for (ClusterNode node : group) {
            if (owesHandover(state, node)) {
                return new Wait(
                        "The decommission waits for node %s to hand over its hints; if it does not come back, remove it with 'helenus node removenode %s'"
                                .formatted(node, node.hostId()));
            }
        }
        StreamedLayout layout = settled;
        return layout != null && layout.isStillOf(state) ? ADVANCE : new Settle(state);
    }

    static boolean owesHandover(ClusterState state, ClusterNode node) {
        return node.state() == NodeState.DEPARTED
                && state.operations().of(node.hostId()) instanceof InGroup member
                && member.phase() == Phase.STREAMED;
    }

    @Override
    public void moved(ClusterState state) {
        streamed = StreamedLayout.of(state);
    }

    @Override
    public void settled(ClusterState state) {
        settled = StreamedLayout.of(state);
    }
}
