package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.compaction.OwnedTokens;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenRange;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The token ranges of each table that this node owns in the current cluster state, for cleanup and compaction. Any thread.
public final class TableOwnership implements OwnedTokens {
    private volatile @Nullable ClusterMetadata cluster;

    /// Nothing is thrown away that the node is about to get again: what goes by an earlier state ends.
    public void follow(ClusterMetadata metadata, Compactions compactions) {
        cluster = metadata;
        metadata.addListener((before, after) -> {
            if (before == null || !isSameLayout(before, after)) {
                int _ = compactions.stop(Compactions.Kind.CLEANUP);
            }
        });
    }

    /// Whether every range has the same natural and pending replicas in both states.
    static boolean isSameLayout(ClusterState before, ClusterState after) {
        return before.ring().equals(after.ring())
                && before.ringChanges().equals(after.ringChanges())
                && before.layout().equals(after.layout())
                && before.relocations().equals(after.relocations())
                && (after.epoch() == before.epoch() + 1 || hasSameReplication(before, after));
    }

    /// A snapshot can skip a whole replication change.
    private static boolean hasSameReplication(ClusterState before, ClusterState after) {
        for (ReplicationGroup group : after.placedGroups()) {
            ReplicationGroup old = before.schema().counterpartOf(group);
            if (old != null && !old.replication().hasSamePlacement(group.replication())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<TokenRange> of(TableStore table) {
        ClusterMetadata known = cluster;
        ClusterState state = known == null ? null : known.current();
        String name = table.name().keyspace();
        if (known == null || state == null || SchemaNames.isSystem(name)) {
            return List.of(TokenRange.ALL_UNWRAPPED);
        }
        ReplicationGroup group = state.schema().groupOf(table.name().id());
        if (group == null) {
            return List.of(TokenRange.ALL_UNWRAPPED);
        }
        return OwnedRanges.of(state, group, known.hostId());
    }

    @Override
    public List<Long> rangeStarts(TableStore table) {
        ClusterMetadata known = cluster;
        ClusterState state = known == null ? null : known.current();
        ClusterNode self = known == null || state == null ? null : state.node(known.hostId());
        if (state == null
                || self == null
                || state.nodes().size() == 1
                || SchemaNames.isSystem(table.name().keyspace())) {
            return List.of();
        }
        RangeSet owned = new RangeSet(of(table));
        Ring local = state.ring().inDataCenter(self.location().dataCenter());
        return IntStream.range(0, local.tokenCount())
                .mapToLong(local::token)
                .filter(token -> token < Long.MAX_VALUE && owned.contains(token + 1))
                .mapToObj(token -> token + 1)
                .toList();
    }
}
