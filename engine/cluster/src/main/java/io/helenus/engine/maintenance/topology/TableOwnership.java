package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.compaction.OwnedTokens;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The token ranges of each table that this node owns in the current cluster state, for cleanup and compaction. Any thread.
public final class TableOwnership implements OwnedTokens {
    private volatile @Nullable MetadataService cluster;

    /// Stops cleanups when the node gains a range, because they were planned to remove it.
    public void follow(MetadataService metadata, Compactions compactions) {
        cluster = metadata;
        metadata.addListener((before, after) -> {
            if (before == null || mayHaveGained(before, after, metadata.hostId())) {
                int _ = compactions.stop(Compactions.Kind.CLEANUP);
            }
        });
    }

    /// Whether a node has become a pending or a natural replica of a range. A snapshot can hide that.
    static boolean mayHaveGained(ClusterState before, ClusterState after, UUID hostId) {
        if (isSameLayout(before, after)) {
            return false;
        }
        if (after.epoch() != before.epoch() + 1) {
            return true;
        }
        for (ReplicationGroup group : after.placedGroups()) {
            ReplicationGroup old = before.schema().counterpartOf(group);
            if (old == null
                    || exceeds(
                            OwnedRanges.of(after, group, hostId),
                            OwnedRanges.of(before, old, hostId))
                    || exceeds(
                            OwnedRanges.natural(after, group, hostId),
                            OwnedRanges.natural(before, old, hostId))) {
                return true;
            }
        }
        return false;
    }

    private static boolean exceeds(List<TokenRange> ranges, List<TokenRange> others) {
        return !new RangeSet(ranges).minus(new RangeSet(others)).isEmpty();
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
        MetadataService known = cluster;
        ClusterState state = known == null ? null : known.current();
        return known == null || state == null
                ? List.of(TokenRange.ALL_UNWRAPPED)
                : of(state, table, known.hostId());
    }

    @Override
    public List<TokenRange> keptByCleanup(TableStore table) {
        MetadataService known = cluster;
        ClusterState state = known == null ? null : known.current();
        ReplicationGroup group = state == null ? null : groupOf(state, table);
        if (known == null || state == null || group == null) {
            return of(table);
        }
        Set<UUID> down =
                state.nodes().values().stream()
                        .filter(node -> !known.isUp(node))
                        .map(ClusterNode::hostId)
                        .collect(Collectors.toSet());
        return new RangeSet(OwnedRanges.of(state, group, known.hostId()))
                .plus(DegradedRanges.of(state, group, down))
                .ranges();
    }

    static List<TokenRange> of(ClusterState state, TableStore table, UUID hostId) {
        ReplicationGroup group = groupOf(state, table);
        return group == null
                ? List.of(TokenRange.ALL_UNWRAPPED)
                : OwnedRanges.of(state, group, hostId);
    }

    /// Null for a system table, and for one that has been dropped.
    private static @Nullable ReplicationGroup groupOf(ClusterState state, TableStore table) {
        return SchemaNames.isSystem(table.name().keyspace())
                ? null
                : state.schema().groupOf(table.name().id());
    }

    /// The ranges that a node has yet to lose in an operation that takes several steps.
    static RangeSet departing(ClusterState state, ReplicationGroup group, UUID hostId) {
        return state.operations().handovers().isEmpty()
                ? RangeSet.EMPTY
                : new RangeSet(OwnedRanges.of(state, group, hostId))
                        .minus(OwnedRanges.eventual(state, group, hostId));
    }

    @Override
    public List<TokenRange> departing(TableStore table) {
        MetadataService known = cluster;
        ClusterState state = known == null ? null : known.current();
        ReplicationGroup group = state == null ? null : groupOf(state, table);
        if (known == null || state == null || group == null) {
            return List.of();
        }
        RangeSet all = departing(state, group, known.hostId());
        if (all.isEmpty()) {
            return List.of();
        }
        NavigableSet<Long> tokens = new TreeSet<>();
        for (Ring ring : List.of(state.ring(), state.eventualRing())) {
            IntStream.range(0, ring.tokenCount()).mapToLong(ring::token).forEach(tokens::add);
        }
        List<TokenRange> pieces = new ArrayList<>();
        for (TokenRange range : all.ranges()) {
            long left = range.left();
            for (long token : tokens.subSet(left, false, range.right(), false)) {
                pieces.add(new TokenRange(left, token));
                left = token;
            }
            pieces.add(new TokenRange(left, range.right()));
        }
        return pieces;
    }

    @Override
    public List<Long> rangeStarts(TableStore table) {
        MetadataService known = cluster;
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
