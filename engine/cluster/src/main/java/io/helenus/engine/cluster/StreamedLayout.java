package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The placement for which a round of streaming ran. Ownership changes only if the placement is still the same.
/// A keyspace that is created later has nothing to stream.
public final class StreamedLayout {
    /// What decides the ranges, sources and targets of streaming.
    ///
    /// @param operations streaming ends early when another operation overtakes it, and aborting that operation
    ///     restores the placement. The epoch of the abort tells the two apart.
    /// @param step null if the operation takes a single step. Its other steps do not concern these ranges.
    record Movement(
            Ring ring,
            List<RingChange> changes,
            TopologyOperations operations,
            Handover.@Nullable Step step) {
        static Movement of(ClusterState state) {
            Handover.Step step = state.streamingStep();
            ClusterNode subject = state.nextToMove();
            TopologyOperations operations = state.operations();
            return new Movement(
                    state.ring(),
                    state.ringChanges(),
                    subject == null || step == null
                            ? operations
                            : operations.withoutHandoverOf(subject.hostId()),
                    step);
        }
    }

    private final Movement movement;
    private final Map<String, ReplicationParams> groups = new HashMap<>(); // never iterated

    private StreamedLayout(ClusterState state) {
        movement = Movement.of(state);
        state.schema().groups().forEach(group -> groups.put(group.id(), state.readBy(group)));
    }

    public static StreamedLayout of(ClusterState state) {
        return new StreamedLayout(state);
    }

    public boolean isStillOf(ClusterState state) {
        for (ReplicationGroup group : state.schema().groups()) {
            ReplicationParams before = groups.get(group.id());
            if (before != null && !before.equals(state.readBy(group))) {
                return false;
            }
        }
        return movement.equals(Movement.of(state));
    }
}
