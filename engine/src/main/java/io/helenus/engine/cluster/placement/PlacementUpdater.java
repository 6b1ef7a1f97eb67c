package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.KeyspaceSchema;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Applies the cluster metadata to the replica placement, and tracks the oldest epoch whose requests are served. Any
/// thread.
public final class PlacementUpdater {
    private final ClusterReplicas replicas;
    private @Nullable ClusterState layout; // the first with its layout; guarded by this
    private volatile long oldestServed;

    /// @param replicas that requests ask
    public PlacementUpdater(ClusterReplicas replicas) {
        this.replicas = replicas;
    }

    /// This node has followed up to a state.
    public void changed(ClusterState now) {
        noteLayout(now);
        Map<String, Replication> keyspaces = new HashMap<>(); // asked, never iterated
        for (KeyspaceSchema keyspace : now.schema().keyspaces().values()) {
            keyspaces.put(
                    keyspace.name(),
                    new Replication(
                            now.readBy(keyspace),
                            now.alsoWrittenBy(keyspace),
                            now.readBy(keyspace).equals(keyspace.replication())));
        }
        replicas.changed(now.ring(), now.ringChanges(), keyspaces);
    }

    /// Requests by the layout before this one are right as well, older ones perhaps not: see
    /// [io.helenus.engine.cluster.MembershipChange].
    private synchronized void noteLayout(ClusterState now) {
        ClusterState before = layout;
        if (before != null
                && before.ring().equals(now.ring())
                && before.ringChanges().equals(now.ringChanges())
                && before.relocations().equals(now.relocations())) {
            return;
        }
        layout = now;
        // After a start, the age of the layout is unknown, so no older epoch is safe.
        oldestServed = (before == null ? now : before).epoch();
    }

    /// See [io.helenus.engine.cluster.placement.ClusterEpochs#oldestServed].
    public long oldestServed() {
        return oldestServed;
    }
}
