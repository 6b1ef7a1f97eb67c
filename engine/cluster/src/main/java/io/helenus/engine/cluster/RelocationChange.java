package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Ring;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The steps by which the data of a replication group moves to its new replicas after a replication change.
///
/// | phase | reads go to | writes also go to | the next step waits for |
/// |---|---|---|---|
/// | streaming | the old replicas | the new replicas | all nodes to apply the state, then streaming |
/// | streamed | the new replicas | the old replicas | all nodes to apply the state |
///
/// Streaming covers the writes from before the change. In both phases a later write waits for at least one new replica.
///
/// It waits for a ring change that has already begun; see [ReplicationChecks]. It is reverted if all nodes of the new replication are
/// removed while it streams, because the old replicas have the last copy.
public final class RelocationChange implements StagedChange {
    private static final Done DONE = new Done();

    /// What a movement was about.
    private record Layout(Ring ring, ReplicationParams replication, Relocation relocation) {}

    private final String group;
    private volatile @Nullable Layout moved;
    private volatile @Nullable Relocation completed; // the phase whose work is done

    /// @param group its id
    public RelocationChange(String group) {
        this.group = group;
    }

    @Override
    public void moved(ClusterState state) {
        moved = layout(state);
        completed = state.relocations().get(group);
    }

    @Override
    public void settled(ClusterState state) {
        completed = state.relocations().get(group);
    }

    private @Nullable Layout layout(ClusterState state) {
        ReplicationGroup schema = state.schema().group(group);
        Relocation relocation = state.relocations().get(group);
        return schema == null || relocation == null
                ? null
                : new Layout(state.ring(), schema.replication(), relocation);
    }

    @Override
    public Step next(ClusterState state) {
        Relocation relocation = state.relocations().get(group);
        if (relocation == null) {
            return DONE;
        }
        ClusterNode node = state.nextToMove();
        if (node != null) {
            return new Wait(
                    "The replication change of %s waits until node %s is no longer %s"
                            .formatted(state.schema().group(group), node, node.state()));
        }
        ReplicationGroup subject = Objects.requireNonNull(state.schema().group(group));
        if (!relocation.hasMoved()
                && subject.replication().totalFactor() > 0
                && OperationChecks.hasReplicas(state.ring(), relocation.before())
                && !OperationChecks.hasReplicas(state.ring(), subject.replication())) {
            return new Change(
                    new ClusterTransformation.ChangeSchema(subject.alter(relocation.before())));
        }
        if (!isUnaltered(relocation)) {
            return relocation.hasMoved() ? new Settle(state) : new MoveRows(state);
        }
        if (relocation.hasMoved()) {
            return advance();
        }
        return Objects.equals(moved, layout(state)) ? advance() : new MoveRows(state);
    }

    /// A change that is reverted and repeated has an equal relocation, but its new replicas have missed the writes in between.
    @SuppressWarnings("ReferenceEquality") // states share a relocation until an entry changes it
    private boolean isUnaltered(Relocation relocation) {
        return relocation == completed;
    }

    private Change advance() {
        return new Change(new ClusterTransformation.Relocate(group));
    }
}
