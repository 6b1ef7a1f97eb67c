package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.EndStep;
import io.helenus.engine.cluster.ClusterTransformation.InSteps;
import io.helenus.engine.cluster.ClusterTransformation.OpenStep;
import io.helenus.engine.cluster.ClusterTransformation.PauseHandover;
import io.helenus.engine.cluster.ClusterTransformation.SwitchStep;
import io.helenus.engine.cluster.ClusterTransformation.TakeBack;
import io.helenus.engine.cluster.Handover.Step;
import io.helenus.gossip.ring.RangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The part of a [ClusterEdit] that changes the [Handover]s. Used once, by one thread.
final class HandoverEdit {
    private final ClusterState before;
    private final ClusterEdit edit;
    private final SortedMap<UUID, NodeOperation> inProgress;
    private final SortedMap<UUID, Handover> handovers;
    private final long epoch;

    /// @param inProgress the operations of the next state
    HandoverEdit(ClusterState before, ClusterEdit edit, SortedMap<UUID, NodeOperation> inProgress) {
        this.before = before;
        this.edit = edit;
        this.inProgress = inProgress;
        handovers = new TreeMap<>(before.operations().handovers());
        epoch = before.epoch() + 1;
    }

    SortedMap<UUID, Handover> handovers() {
        return handovers;
    }

    void apply(ClusterTransformation.HandoverChange change) {
        switch (change) {
            case InSteps(ClusterTransformation start) -> start(start);
            case OpenStep(UUID hostId, RangeSet ranges) -> open(hostId, ranges);
            case SwitchStep(UUID hostId) -> switchReads(hostId);
            case EndStep(UUID hostId) -> end(hostId);
            case PauseHandover(UUID hostId, boolean isPaused) -> pause(hostId, isPaused);
            case TakeBack(UUID hostId, boolean isDead) -> takeBack(edit.require(hostId), isDead);
        }
    }

    private void start(ClusterTransformation start) {
        UUID hostId = InSteps.subject(before, start);
        if (hostId == null) {
            throw new InvalidTransformationException(
                    "Only a new bootstrap, replacement, decommission or removal can take steps");
        }
        edit.apply(start);
        handovers.put(key(hostId), Handover.START);
    }

    private void open(UUID hostId, RangeSet ranges) {
        Handover handover = require(hostId);
        if (ranges.isEmpty()
                || !ranges.minus(handover.remaining()).isEmpty()
                || handover.steps().size() == Handover.STEPS_MAX) {
            throw refusal(hostId, "cannot open a step for these token ranges");
        }
        List<Step> steps = new ArrayList<>(handover.steps());
        steps.add(new Step(ranges, epoch, false));
        handovers.put(key(hostId), handover.withSteps(steps));
    }

    /// The last step switches with the node's state instead.
    private void switchReads(UUID hostId) {
        Handover handover = require(hostId);
        Step step = handover.current();
        if (step == null || handover.isSettling() || handover.isLast(step)) {
            throw refusal(hostId, "has no step to switch");
        }
        handovers.put(key(hostId), handover.withSwitched(step));
    }

    private void end(UUID hostId) {
        Handover handover = require(hostId);
        List<Step> steps = handover.steps();
        if (steps.isEmpty()) {
            throw refusal(hostId, "has no step to end");
        }
        handovers.put(key(hostId), handover.withSteps(steps.subList(1, steps.size())));
    }

    private void pause(UUID hostId, boolean isPaused) {
        ClusterNode node = before.require(hostId);
        if (node.state() == NodeState.NORMAL || !before.isStreamingFor(node)) {
            throw refusal(
                    hostId, "has no bootstrap, replacement, decommission or removal that streams");
        }
        Handover whole = Handover.START.withSteps(List.of(new Step(RangeSet.ALL, epoch, false)));
        Handover handover = handovers.getOrDefault(key(hostId), whole);
        // A pause ends the streaming early, which a driver must notice even if it is resumed at
        // once.
        handovers.put(
                key(hostId), new Handover(handover.switched(), restarted(handover), isPaused));
    }

    /// The node leaves its group, if it has one: the others go on joining.
    private void takeBack(ClusterNode node, boolean isDead) {
        UUID hostId = node.hostId();
        if (node.state() != NodeState.JOINING
                || !before.isPartlyHandedOver(node)
                || inProgress.get(hostId) instanceof NodeOperation.Replacement) {
            throw refusal(hostId, "has no bootstrap that has taken token ranges over");
        }
        handovers.put(hostId, require(hostId).reversed());
        inProgress.remove(hostId);
        if (isDead) { // a coordinator that is down leaves the removal to another node
            inProgress.put(hostId, new NodeOperation.Removal(hostId));
        }
        edit.nodes().put(hostId, node.withState(NodeState.LEAVING));
    }

    /// Turns the decommission or removal of a node, or of its group, into a bootstrap of the ranges that it has lost.
    void rejoin(ClusterNode node) {
        Handover reversed = require(node.hostId()).reversed();
        handovers.put(key(node.hostId()), reversed);
        boolean isInGroup = before.operations().isInGroup(node.hostId());
        for (ClusterNode each : isInGroup ? before.group() : List.of(node)) {
            edit.nodes().put(each.hostId(), each.withState(NodeState.JOINING));
        }
        if (!isInGroup) {
            inProgress.remove(node.hostId());
        }
    }

    /// A dead node's removal continues where its decommission, or that of its group, has stopped.
    void onStartRemove(ClusterNode node) {
        Handover handover = before.handoverOf(node);
        if (handover != null && node.state() == NodeState.LEAVING) {
            handovers.put(node.hostId(), handover.withoutStreaming());
        }
    }

    /// Adapts the handovers to what the entry has done to their nodes. Call it last.
    void finish() {
        if (handovers.isEmpty()
                || (edit.nodes().equals(before.nodes())
                        && inProgress.equals(before.operations().inProgress()))) {
            return;
        }
        for (UUID key : List.copyOf(handovers.keySet())) {
            handovers.compute(key, (_, handover) -> adapted(key, Objects.requireNonNull(handover)));
        }
    }

    private @Nullable Handover adapted(UUID key, Handover handover) {
        ClusterNode node = subject(key);
        if (node == null || node.state() == NodeState.NORMAL) {
            return null;
        }
        ClusterNode earlier = before.node(node.hostId());
        boolean hadSwitched = earlier != null && hasSwitched(earlier);
        if (hadSwitched) { // else a node that has arrived begins to leave
            return hasSwitched(node) ? handover : null;
        }
        if (hasSwitched(node)) {
            Step step = handover.current();
            if (step == null || handover.isSettling() || !handover.isLast(step)) {
                throw refusal(node.hostId(), "has token ranges left to hand over");
            }
            return handover.withSwitched(step);
        }
        // Other nodes may be the pending replicas now.
        return handover.withSteps(restarted(handover));
    }

    /// The same steps, for which no earlier streaming counts.
    private List<Step> restarted(Handover handover) {
        return handover.steps().stream()
                .map(step -> step.hasSwitched() ? step : new Step(step.ranges(), epoch, false))
                .toList();
    }

    private static boolean hasSwitched(ClusterNode node) {
        return node.state() == NodeState.ARRIVED || node.state() == NodeState.DEPARTED;
    }

    private @Nullable ClusterNode subject(UUID key) {
        for (Map.Entry<UUID, ClusterNode> each : edit.nodes().entrySet()) {
            if (key(each.getKey()).equals(key)) {
                return each.getValue();
            }
        }
        return null;
    }

    private UUID key(UUID hostId) {
        return TopologyOperations.handoverKey(hostId, inProgress.get(hostId));
    }

    private Handover require(UUID hostId) {
        Handover handover = handovers.get(key(hostId));
        if (handover == null || !before.isStreamingFor(before.require(hostId))) {
            throw refusal(hostId, "has no operation that streams in steps");
        }
        return handover;
    }

    private InvalidTransformationException refusal(UUID hostId, String predicate) {
        return new InvalidTransformationException(
                "Node %s %s".formatted(edit.require(hostId), predicate));
    }
}
