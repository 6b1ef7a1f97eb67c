package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import org.jspecify.annotations.Nullable;

/// A keyspace or table whose replication factor would exceed the number of nodes after one node has left.
///
/// @param factor its replication factor; that of the node's data centre if it has one for each data centre
/// @param nodes the nodes available as replicas before the node leaves
public record ReplicaShortage(ReplicationGroup group, int factor, int nodes) {
    /// The first one that there would be without the node, or null. Keyspaces of the system make do with fewer replicas, and
    /// [AutomaticReplication] lowers a factor as long as a node remains.
    public static @Nullable ReplicaShortage without(ClusterNode leaving, ClusterState state) {
        String dataCenter = leaving.location().dataCenter();
        int all = 0;
        int near = 0;
        for (ClusterNode node : state.nodes().values()) {
            if (node.state() == NodeState.NORMAL || node.equals(leaving)) {
                all++;
                near += node.location().dataCenter().equals(dataCenter) ? 1 : 0;
            }
        }
        for (ReplicationGroup group : state.schema().groups()) {
            if (group.isSystem()) {
                continue;
            }
            ReplicationParams replication = group.replication();
            boolean isSimple = replication.strategy() == ReplicationParams.Strategy.SIMPLE;
            int factor =
                    isSimple
                            ? replication.factor()
                            : replication.factorByDatacenter().getOrDefault(dataCenter, 0);
            int nodes = isSimple ? all : near;
            if (factor >= nodes && !(replication.isAutomatic() && nodes > 1)) {
                return new ReplicaShortage(group, factor, nodes);
            }
        }
        return null;
    }

    /// In the words of Cassandra, which operators search for.
    @Override
    public String toString() {
        return ("Not enough live nodes to maintain replication factor in %s (RF = %s, N = %s)."
                        + " Perform a forceful decommission to ignore.")
                .formatted(group, factor, nodes);
    }
}
