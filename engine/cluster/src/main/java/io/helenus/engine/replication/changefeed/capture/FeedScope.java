package io.helenus.engine.replication.changefeed.capture;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.RegionTag;
import java.util.List;
import java.util.Map;

/// What a table's [DecisionScope] means for its change feed; [io.helenus.engine.replication.relay] has the design. Stateless.
public final class FeedScope {
    private FeedScope() {}

    /// Whether requests at a level concern only the nodes of this data centre.
    public static boolean isRegional(ReplicatedTable table, ConsistencyLevel level) {
        return table.scope().isRegional() ? level.isLocal() : isSingleRegion(table);
    }

    /// Whether this is the only data centre of a table whose changes have holds. Its replicas then know of all unfinished
    /// changes, wherever their coordinators are.
    public static boolean isSingleRegion(ReplicatedTable table) {
        TableReplicas placement = table.replicas();
        return table.hasOwnReplication()
                && table.acceptsTransactions()
                && placement.hasReplicasIn(placement.localDatacenter())
                && placement.of(0).remote().writes() == 0;
    }

    /// The [RegionTag] of the changes that this node coordinates.
    public static long ofWrites(ReplicatedTable table) {
        return table.scope().isRegional()
                ? RegionTag.of(table.replicas().localDatacenter())
                : RegionTag.NONE;
    }

    /// The tag of the region whose feed this node serves: its own, or the first one if its own has no replicas.
    public static long ofReads(ReplicatedTable table) {
        List<String> regions = regions(table);
        String local = table.replicas().localDatacenter();
        return RegionTag.of(
                regions.isEmpty() || regions.contains(local) ? local : regions.getFirst());
    }

    /// The data centres with replicas, in the order of their names.
    public static List<String> regions(ReplicatedTable table) {
        return table.replicas().byDatacenter().entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /// The level at which the feed is read. It is never below a quorum, because only a quorum is certain to have a change.
    public static ConsistencyLevel level(ReplicatedTable table, ConsistencyLevel requested) {
        if (table.scope() != DecisionScope.CLUSTER) {
            return table.quorumLevel();
        }
        TableReplicas placement = table.replicas();
        boolean isHere = placement.hasReplicasIn(placement.localDatacenter());
        return switch (requested) {
            case LOCAL_ONE -> isHere ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM;
            case LOCAL_QUORUM, LOCAL_SERIAL ->
                    placement.byDatacenter().isEmpty() ? ConsistencyLevel.QUORUM : requested;
            case ONE, TWO, THREE -> ConsistencyLevel.QUORUM;
            case ANY, QUORUM, EACH_QUORUM, ALL, SERIAL -> requested;
        };
    }
}
