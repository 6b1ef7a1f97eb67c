package io.helenus.engine.cluster;

import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Ring;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The rows of a keyspace follow a change of its replication.
///
/// | rows     | reads ask             | writes go also to     | it goes on when                              |
/// |----------|-----------------------|-----------------------|----------------------------------------------|
/// | are away | those who had them    | those who get them    | all nodes know that, and all who get them    |
/// |          |                       |                       | have them                                    |
/// | moved    | those who got them    | those who had them    | all nodes know that                          |
///
/// It waits for a change of the ring that has begun; see [ReplicationChecks].
public final class RelocationChange implements StagedChange {
    private static final Done DONE = new Done();

    /// What a movement was about.
    private record Layout(Ring ring, ReplicationParams replication, Relocation relocation) {}

    private final String keyspace;
    private volatile @Nullable Layout moved;
    private volatile @Nullable Relocation settled;

    public RelocationChange(String keyspace) {
        this.keyspace = keyspace;
    }

    public String keyspace() {
        return keyspace;
    }

    @Override
    public void moved(ClusterState state) {
        moved = layout(state);
    }

    @Override
    public void settled(ClusterState state) {
        settled = state.relocations().get(keyspace);
    }

    private @Nullable Layout layout(ClusterState state) {
        KeyspaceSchema schema = state.schema().keyspace(keyspace);
        Relocation relocation = state.relocations().get(keyspace);
        return schema == null || relocation == null
                ? null
                : new Layout(state.ring(), schema.replication(), relocation);
    }

    @Override
    public Step next(ClusterState state) {
        Relocation relocation = state.relocations().get(keyspace);
        if (relocation == null) {
            return DONE;
        }
        ClusterNode node = state.nextToMove();
        if (node != null) {
            return new Wait(
                    "The replication change of keyspace %s waits until node %s is no longer %s"
                            .formatted(keyspace, node, node.state()));
        }
        if (relocation.hasMoved()) {
            return relocation.equals(settled) ? advance() : new Settle(state);
        }
        return Objects.equals(moved, layout(state)) ? advance() : new MoveRows(state);
    }

    private Change advance() {
        return new Change(new ClusterTransformation.Relocate(keyspace));
    }
}
