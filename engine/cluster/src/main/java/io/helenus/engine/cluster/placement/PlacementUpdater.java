package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.schema.ReplicationGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Applies the cluster metadata to the replica placement, and tracks the oldest epoch whose requests are served. Any
/// thread.
public final class PlacementUpdater {
    private final ClusterReplicas replicas;
    private final ServedEpochs served = new ServedEpochs();
    private @Nullable ClusterState last; // guarded by this, as the next
    private Map<String, Replication> replications = Map.of();

    /// @param replicas that requests ask
    public PlacementUpdater(ClusterReplicas replicas) {
        this.replicas = replicas;
    }

    /// This node has followed up to a state.
    public synchronized void changed(ClusterState now) {
        served.advance(now);
        replicas.setOutages(outages(now));
        // Most changes of the metadata leave every group as it is.
        if (last == null
                || !last.relocations().equals(now.relocations())
                || !last.schema().hasSameGroups(now.schema())) {
            replications = replications(now);
        }
        last = now;
        replicas.changed(now, beingRemoved(now), replications);
    }

    private static Map<String, Replication> replications(ClusterState now) {
        Map<String, Replication> groups = new HashMap<>(); // asked, never iterated
        for (ReplicationGroup group : now.schema().groups()) {
            groups.put(
                    group.id(),
                    new Replication(
                            now.readBy(group),
                            now.alsoWrittenBy(group),
                            now.readBy(group).equals(group.replication())));
        }
        return Map.copyOf(groups);
    }

    private static Map<String, String> outages(ClusterState state) {
        if (state.operations().failovers().isEmpty()) {
            return Map.of();
        }
        Map<String, String> outages = new HashMap<>();
        for (ReplicationGroup group : state.placedGroups()) {
            String datacenter = state.awaitedDatacenter(group);
            if (datacenter != null) {
                String why =
                        "%1$s is stored only in data centre %2$s, which is failed over. It is unavailable until 'nodetool failback %2$s' has merged its rows"
                                .formatted(group.title(), datacenter);
                group.tables().forEach(table -> outages.put(table.baseId().toString(), why));
            }
        }
        return outages;
    }

    private static Set<UUID> beingRemoved(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node ->
                        node.state() == NodeState.DEPARTED || state.isPartlyHandedOver(node))
                .map(ClusterNode::hostId)
                .filter(hostId -> state.operations().of(hostId) instanceof NodeOperation.Removal)
                .collect(Collectors.toSet());
    }

    /// See [io.helenus.engine.cluster.placement.ClusterEpochs#oldestServed].
    public long oldestServed() {
        return served.oldest();
    }
}
