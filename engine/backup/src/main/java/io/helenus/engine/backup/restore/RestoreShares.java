package io.helenus.engine.backup.restore;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableRestore.Checkpoint;
import io.helenus.engine.schema.TableRestore.Parallel;
import io.helenus.engine.schema.TableRestore.Share;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the shares of a parallel restore with the token ranges that the nodes have in one cluster state. Immutable.
final class RestoreShares {
    private final ClusterState cluster;
    private final ReplicationGroup group;
    private final Parallel parallel;

    /// @param group one of that state
    RestoreShares(ClusterState cluster, ReplicationGroup group, Parallel parallel) {
        this.cluster = cluster;
        this.group = group;
        this.parallel = parallel;
    }

    /// @param table one that the state has
    static RestoreShares of(ClusterState cluster, TableSchema table, Parallel parallel) {
        KeyspaceSchema keyspace =
                Objects.requireNonNull(cluster.schema().keyspace(table.keyspace()));
        return new RestoreShares(cluster, ReplicationGroup.of(keyspace, table), parallel);
    }

    /// The ranges of which a node is a natural or pending replica.
    RangeSet owned(UUID hostId) {
        return new RangeSet(OwnedRanges.of(cluster, group, hostId));
    }

    private RangeSet natural(UUID hostId) {
        return new RangeSet(OwnedRanges.natural(cluster, group, hostId));
    }

    static UUID hash(RangeSet ranges) {
        ByteWriter tokens = new ByteWriter();
        ranges.ranges().forEach(range -> tokens.writeLong(range.left()).writeLong(range.right()));
        return UUID.nameUUIDFromBytes(tokens.toArray());
    }

    /// A share that was finished before the node's ranges changed does not count.
    boolean isDone(UUID hostId) {
        RangeSet owned = owned(hostId);
        Share share = parallel.shares().get(hostId);
        return owned.isEmpty()
                || share != null && share.isDone() && share.ranges().equals(hash(owned));
    }

    boolean hasReplicas() {
        return cluster.nodes().keySet().stream().anyMatch(hostId -> !owned(hostId).isEmpty());
    }

    /// The nodes that have ranges and are not done with them.
    List<ClusterNode> unfinished() {
        return cluster.nodes().values().stream()
                .filter(node -> node.state() != NodeState.DEPARTED && !isDone(node.hostId()))
                .toList();
    }

    /// Whether the restore waits for a node even if other replicas have all its ranges. A joining node starts its share
    /// only when it serves reads.
    boolean isAwaited(ClusterNode node, Collection<UUID> live) {
        return live.contains(node.hostId())
                && (node.state() != NodeState.JOINING || cluster.servesReads(node))
                && !parallel.plan().ignored().contains(node.hostId());
    }

    /// Those of some absent nodes that could not stream all their rows from the other nodes later.
    List<ClusterNode> indispensable(List<ClusterNode> absent) {
        RangeSet seen = RangeSet.EMPTY;
        RangeSet present = RangeSet.EMPTY;
        boolean isReplicated = false;
        for (ClusterNode node : absent.isEmpty() ? absent : cluster.nodes().values()) {
            RangeSet natural = natural(node.hostId());
            isReplicated |= !seen.intersect(natural).isEmpty();
            seen = seen.plus(natural);
            if (node.state() != NodeState.DEPARTED && !absent.contains(node)) {
                present = present.plus(natural);
            }
        }
        // Healing streams nothing for a keyspace with one replica, not even to a pending one.
        RangeSet available =
                isReplicated ? present.intersect(presentLater(absent)) : RangeSet.EMPTY;
        return absent.stream()
                .filter(node -> !owned(node.hostId()).minus(available).isEmpty())
                .toList();
    }

    /// The ranges that still have another natural replica after the ring and replication changes in progress. These may have
    /// streamed before the rows were restored, so an outgoing replica would take its rows with it.
    private RangeSet presentLater(List<ClusterNode> absent) {
        Set<UUID> hostIds = absent.stream().map(ClusterNode::hostId).collect(Collectors.toSet());
        RangeSet present = RangeSet.ALL;
        if (cluster.relocationOf(group) != null) {
            present =
                    presentIn(Placement.of(cluster.ring(), group.replication().onRing()), hostIds);
        }
        ClusterNode moving = cluster.nextToMove();
        if (moving != null && cluster.isStreamingFor(moving)) {
            Placement after =
                    Placement.of(
                            cluster.layoutAfter(moving, RangeSet.ALL),
                            cluster.readBy(group).onRing());
            present = present.intersect(presentIn(after, hostIds));
        }
        return present;
    }

    private static RangeSet presentIn(Placement placement, Set<UUID> absent) {
        List<TokenRange> present = new ArrayList<>();
        for (int i = 0; i < placement.rangeCount(); i++) {
            if (placement.naturalOfRange(i).members().stream()
                    .anyMatch(member -> !absent.contains(member.hostId()))) {
                present.add(placement.range(i));
            }
        }
        return new RangeSet(present);
    }

    /// Whether the restore can complete, leaving the [#unfinished] nodes behind.
    boolean canComplete(Collection<UUID> live) {
        List<ClusterNode> unfinished = unfinished();
        return unfinished.stream().noneMatch(node -> isAwaited(node, live))
                && indispensable(unfinished).isEmpty();
    }

    /// The mean progress of the nodes that have ranges, from 0 to 1.
    ///
    /// @param own newer than the committed share of that node; null if there is none
    double fraction(UUID self, @Nullable Checkpoint own) {
        return cluster.nodes().keySet().stream()
                .filter(hostId -> !owned(hostId).isEmpty())
                .mapToDouble(hostId -> fractionOf(hostId, hostId.equals(self) ? own : null))
                .average()
                .orElse(0);
    }

    private double fractionOf(UUID hostId, @Nullable Checkpoint newer) {
        if (isDone(hostId)) {
            return 1;
        }
        Share share = parallel.shares().get(hostId);
        Checkpoint at = newer != null || share == null ? newer : share.checkpoint();
        return at == null ? 0 : (double) at.bytes() / Math.max(1, at.totalBytes());
    }
}
