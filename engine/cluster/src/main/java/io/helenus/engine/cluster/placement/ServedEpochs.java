package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.schema.ReplicationGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tracks the oldest metadata epoch whose requests a replica serves. Any thread.
///
/// A range movement begins with pending replicas, *switches* reads to them, and ends when the former replicas get no more
/// writes. Only two of its steps make older requests unsafe:
///
/// | step | refuses requests from before | because |
/// |---|---|---|
/// | the switch | the last change of pending replicas | their writes bypass the new replicas |
/// | the end | the switch | their reads go to the former replicas |
///
/// The driver of a movement waits for all live nodes before both. Other steps may follow each other at once, and refuse
/// nothing: the start or abort of a movement, and a change of address. The ring and each replication group move independently.
final class ServedEpochs {
    /// The epochs of the last changes to the ring, or to one group's replication.
    private static final class History {
        long switched;
        long changed;
    }

    private final History ring = new History(); // guarded by this, as the next three
    private final Map<String, History> groups = new HashMap<>();
    private @Nullable ClusterState last;
    private long lastSwitch;
    private volatile long oldest;

    long oldest() {
        return oldest;
    }

    synchronized void advance(ClusterState now) {
        ClusterState before = last;
        last = now;
        if (before == null) { // the age of the placement is unknown, so no older epoch is safe
            oldest = now.epoch();
            return;
        }
        // A snapshot may hide a switch among the entries that it skips.
        boolean hasGap = now.epoch() > before.epoch() + 1;
        long ringChanged = ring.changed;
        if (!before.layout().equals(now.layout())) {
            if (hasGap || !before.layout().hasSameOwners(now.layout())) {
                Handover.Step step = before.streamingStep();
                if (step != null && !hasGap) { // the steps before and after it have other ranges
                    ring.changed = step.startEpoch();
                }
                recordSwitch(ring, lastSwitch, now.epoch());
            } else if (!writesToFormerReplicas(now)) {
                refuseBefore(ring.switched);
            }
            ring.changed = now.epoch();
        }
        boolean isRelocating = !before.relocations().isEmpty() || !now.relocations().isEmpty();
        for (ReplicationGroup group :
                isRelocating ? now.schema().groups() : List.<ReplicationGroup>of()) {
            ReplicationGroup old = before.schema().counterpartOf(group);
            if (old == null || !isRelocationStep(before, old, now, group)) {
                continue;
            }
            History history = groups.computeIfAbsent(group.id(), _ -> new History());
            if (hasGap || !before.readBy(old).equals(now.readBy(group))) {
                recordSwitch(history, ringChanged, now.epoch());
            } else {
                refuseBefore(history.switched);
            }
            history.changed = now.epoch();
        }
        groups.keySet().removeIf(id -> now.schema().group(id) == null);
    }

    /// @param dependency the epoch of another change on which the new replicas depend
    private void recordSwitch(History history, long dependency, long epoch) {
        refuseBefore(Math.max(history.changed, dependency));
        history.switched = epoch;
        lastSwitch = epoch;
    }

    private synchronized void refuseBefore(long epoch) {
        oldest = Math.max(oldest, epoch);
    }

    private static boolean isRelocationStep(
            ClusterState before, ReplicationGroup old, ClusterState now, ReplicationGroup group) {
        return !Objects.equals(before.relocationOf(old), now.relocationOf(group))
                || !Objects.equals(before.alsoWrittenBy(old), now.alsoWrittenBy(group));
    }

    private static boolean writesToFormerReplicas(ClusterState state) {
        ClusterNode subject = state.nextToMove();
        return (subject != null && !state.isStreamingFor(subject))
                || state.operations().handovers().values().stream().anyMatch(Handover::isSettling);
    }
}
