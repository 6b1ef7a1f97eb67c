package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.EndStep;
import io.helenus.engine.cluster.ClusterTransformation.HandoverChange;
import io.helenus.engine.cluster.ClusterTransformation.InSteps;
import io.helenus.engine.cluster.ClusterTransformation.OpenStep;
import io.helenus.engine.cluster.ClusterTransformation.PauseHandover;
import io.helenus.engine.cluster.ClusterTransformation.SwitchStep;
import io.helenus.engine.cluster.ClusterTransformation.TakeBack;
import io.helenus.gossip.ring.RangeSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.IntFunction;

/// Serialises [Handover]s and their transformations for [ClusterCodec]. Stateless.
final class HandoverCodec {
    /// Also marks the part of a state that has the handovers.
    static final int IN_STEPS = 41;

    private static final int OPEN_STEP = 42;
    private static final int SWITCH_STEP = 43;
    private static final int END_STEP = 44;
    private static final int PAUSE = 45;
    static final int TAKE_BACK = 46;

    private static final Set<Integer> STARTS =
            Set.of(
                    ClusterCodec.REGISTER,
                    ClusterCodec.START_LEAVE,
                    TopologyCodec.START_REPLACE,
                    TopologyCodec.START_REMOVE,
                    TopologyCodec.START_GROUP_JOIN,
                    TopologyCodec.START_GROUP_LEAVE);

    private HandoverCodec() {}

    static ClusterOutput write(ClusterOutput out, HandoverChange change) {
        return switch (change) {
            case InSteps(ClusterTransformation start) ->
                    ClusterCodec.write(out.u8(IN_STEPS), start);
            case OpenStep(UUID hostId, RangeSet ranges) ->
                    out.u8(OPEN_STEP).uuid(hostId).ranges(ranges.ranges());
            case SwitchStep(UUID hostId) -> out.u8(SWITCH_STEP).uuid(hostId);
            case EndStep(UUID hostId) -> out.u8(END_STEP).uuid(hostId);
            case PauseHandover(UUID hostId, boolean isPaused) ->
                    out.u8(PAUSE).uuid(hostId).bool(isPaused);
            case TakeBack(UUID hostId, boolean isDead) ->
                    out.u8(TAKE_BACK).uuid(hostId).bool(isDead);
        };
    }

    /// @param kind which has been read already
    /// @param fields reads the fields of another kind
    static HandoverChange read(
            ClusterInput in, int kind, IntFunction<ClusterTransformation> fields) {
        if (kind == IN_STEPS) {
            int start = in.u8("the kind of an operation");
            if (!STARTS.contains(start)) {
                throw in.wrong("ends kind %s, which cannot take steps".formatted(start));
            }
            return new InSteps(fields.apply(start));
        }
        UUID hostId = in.uuid("a host id");
        return switch (kind) {
            case OPEN_STEP -> new OpenStep(hostId, new RangeSet(in.ranges()));
            case SWITCH_STEP -> new SwitchStep(hostId);
            case END_STEP -> new EndStep(hostId);
            case PAUSE -> new PauseHandover(hostId, in.flag("a pause"));
            default -> new TakeBack(hostId, in.flag("whether the node is dead"));
        };
    }

    /// A part at the end of a state, which is absent without a handover.
    static void write(ClusterOutput out, SortedMap<UUID, Handover> handovers) {
        if (!handovers.isEmpty()) {
            out.u8(IN_STEPS).map(handovers, ClusterOutput::uuid, HandoverCodec::write);
        }
    }

    private static void write(ClusterOutput out, Handover handover) {
        out.ranges(handover.switched().ranges())
                .list(
                        handover.steps(),
                        (to, step) ->
                                to.ranges(step.ranges().ranges())
                                        .i64(step.startEpoch())
                                        .bool(step.hasSwitched()))
                .bool(handover.isPaused());
    }

    static SortedMap<UUID, Handover> readHandovers(ClusterInput in) {
        return in.sortedMap(
                "handovers",
                ClusterCodec.NODES_MAX,
                2 * Long.BYTES,
                () -> in.uuid("a host id"),
                () ->
                        new Handover(
                                new RangeSet(in.ranges()),
                                in.list("steps", Handover.STEPS_MAX, Long.BYTES, () -> step(in)),
                                in.flag("a pause")));
    }

    private static Handover.Step step(ClusterInput in) {
        return new Handover.Step(
                new RangeSet(in.ranges()), in.i64("an epoch"), in.flag("whether it has switched"));
    }
}
