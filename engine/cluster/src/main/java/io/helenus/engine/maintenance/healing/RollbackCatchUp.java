package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.lineage.LostWrites;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Verdict;
import io.helenus.engine.maintenance.streaming.RowPuller;
import io.helenus.engine.maintenance.streaming.SSTableReceiver;
import io.helenus.engine.maintenance.streaming.Transfer;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.SourceRanges;
import io.helenus.engine.replication.sync.SyncSession;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies from the other replicas what this node has lost: rows, and after a rollback of its data directory also Paxos state
/// and change feed holds. [#run] blocks, on one thread at a time; the queries are for any thread.
public final class RollbackCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackCatchUp.class);

    /// @param down a replica that is needed and down; null if the sources overlap every quorum
    /// @param skipsReplicas whether any replica is down
    private record Plan(
            Map<Set<UUID>, RangeSet> bySources, @Nullable Member down, boolean skipsReplicas) {}

    private final Transfers transfers;
    private final RowPuller puller;
    private final ClusterMetadata cluster;
    private final LostWrites lost;
    private final boolean isRollback;
    private final Map<String, Plan> partlyCopied = new HashMap<>(); // by group
    private final Set<UUID> complete = ConcurrentHashMap.newKeySet(); // tables
    private volatile Set<UUID> waiting = Set.of(); // tables
    private volatile @Nullable Set<UUID> affected; // null before the first run
    private volatile String obstacle = "";

    public static RollbackCatchUp afterRollback(Transfers transfers, RowPuller puller) {
        return new RollbackCatchUp(transfers, puller, LostWrites.ALL, true);
    }

    public static RollbackCatchUp afterCrash(
            Transfers transfers, RowPuller puller, LostWrites lost) {
        return new RollbackCatchUp(transfers, puller, lost, false);
    }

    private RollbackCatchUp(
            Transfers transfers, RowPuller puller, LostWrites lost, boolean isRollback) {
        this.lost = lost;
        this.isRollback = isRollback;
        this.transfers = transfers;
        this.puller = puller;
        cluster = transfers.environment().cluster();
    }

    public boolean isRollback() {
        return isRollback;
    }

    /// Completes "catching up after".
    public String event() {
        return isRollback ? "a rollback of its data directory" : "the loss of unsynced writes";
    }

    /// Whether the node again has all that it has acknowledged for a table as part of a quorum.
    public boolean isComplete(UUID table) {
        Set<UUID> known = affected;
        return known != null && (!known.contains(table) || complete.contains(table));
    }

    /// Whether a table cannot catch up because a replica is down.
    public boolean isWaiting(UUID table) {
        return waiting.contains(table);
    }

    /// Why the last run was incomplete; empty before that.
    public String obstacle() {
        return obstacle;
    }

    /// @param hasFoundPeers whether gossip has had the time to find all live replicas
    /// @return false if it has to be called again
    public boolean run(boolean hasFoundPeers) {
        long peerEpoch = highestPeerEpoch();
        if (cluster.epoch() < peerEpoch) {
            // The old directory lacks the tables and ranges that the node has gained since.
            obstacle = "the cluster metadata, which has yet to reach epoch " + peerEpoch;
            return false;
        }
        ClusterState state = cluster.state();
        Map<String, Plan> plans = new TreeMap<>();
        Set<UUID> tables = new HashSet<>();
        Set<UUID> blocked = new HashSet<>();
        for (ReplicationGroup group : state.placedGroups()) {
            if (!lost.includes(group.keyspace().name())) {
                continue;
            }
            Plan plan = plan(state, group, transfers::copyOf);
            if (!plan.bySources().isEmpty()) {
                plans.put(group.id(), plan);
                tables.addAll(ids(group));
            }
            if (plan.down() != null) {
                blocked.addAll(ids(group));
            }
        }
        waiting = blocked;
        affected = tables;
        List<String> errors = new ArrayList<>();
        plans.forEach((id, plan) -> {
            ReplicationGroup group = Objects.requireNonNull(state.schema().group(id));
            String error =
                    complete.containsAll(ids(group))
                            ? null
                            : catchUp(state, group, plan, hasFoundPeers);
            if (error != null) {
                errors.add("%s: %s".formatted(group, error));
            }
        });
        if (!errors.isEmpty() && !errors.getFirst().equals(obstacle)) {
            obstacle = errors.getFirst();
            LOG.info("Catching up after {} is delayed by {}; retrying", event(), obstacle);
        }
        return errors.isEmpty();
    }

    private long highestPeerEpoch() {
        return cluster.state().nodes().values().stream()
                .mapToLong(node -> transfers.messenger().epochOf(node.endpoint()))
                .max()
                .orElse(0);
    }

    private static List<UUID> ids(ReplicationGroup group) {
        return group.storedTables().stream().map(TableSchema::id).toList();
    }

    private Plan plan(ClusterState state, ReplicationGroup group, Function<Member, Copy> copies) {
        UUID self = cluster.hostId();
        ClusterNode node = state.node(self);
        RangeSet owned = new RangeSet(OwnedRanges.of(state, group, self));
        ReplicationParams replication = state.readBy(group);
        Placement placement = state.readPlacement(replication);
        Map<Set<UUID>, RangeSet> bySources = new LinkedHashMap<>();
        Member down = null;
        boolean skipsReplicas = false;
        for (int i = 0; node != null && i < placement.rangeCount(); i++) {
            RangeSet ranges = owned.intersect(RangeSet.of(placement.range(i)));
            List<Member> others =
                    placement.naturalOfRange(i).members().stream()
                            .filter(each ->
                                    !each.hostId().equals(self)
                                            && !state.operations().isWrittenOff(each.hostId()))
                            .toList();
            if (ranges.isEmpty() || others.isEmpty()) {
                continue;
            }
            // All live replicas, because some of them may have been rolled back too.
            List<Member> live =
                    others.stream().filter(each -> transfers.isUp(each.endpoint())).toList();
            skipsReplicas |= live.size() < others.size();
            if (QuorumOverlap.judge(replication, node.location().dataCenter(), others, live, copies)
                    != Verdict.SUFFICIENT) {
                down =
                        others.stream()
                                .filter(each -> !live.contains(each))
                                .findFirst()
                                .orElseThrow();
            }
            bySources.merge(
                    new TreeSet<>(live.stream().map(Member::hostId).toList()),
                    ranges,
                    RangeSet::plus);
        }
        return new Plan(bySources, down, skipsReplicas);
    }

    /// @return the error, or null
    private @Nullable String catchUp(
            ClusterState state, ReplicationGroup group, Plan plan, boolean hasFoundPeers) {
        String lacksSource =
                plan.down() == null
                        ? null
                        : "replica %s is down; start, replace or remove it"
                                .formatted(plan.down().endpoint());
        // After a crash, the live replicas have most of the lost writes, which should not wait with
        // one copy fewer.
        if (lacksSource != null
                && (isRollback || !hasFoundPeers || plan.equals(partlyCopied.get(group.id())))) {
            return lacksSource;
        }
        ReplicaSync sync = transfers.sync();
        Set<UUID> here = Set.of(cluster.hostId());
        try (Transfer transfer = transfers.track("Catch-up of " + group)) {
            ReplicaSync.Pace pace =
                    (_, _) -> {
                        if (transfer.isCancelled()) {
                            throw new CancellationException(transfer + " was cancelled");
                        }
                    };
            if (lacksSource == null
                    && plan.skipsReplicas()
                    && !isConfirmed(group, plan, transfer)) {
                return "a replica is down, and a second one is rolled back or has changed state";
            }
            SyncSession session = sync.begin(here);
            List<TableSchema> tables =
                    group.storedTables().stream()
                            .filter(table -> !complete.contains(table.id()))
                            .toList();
            if (isRollback) {
                // First, so that the rows include every commit and released hold that this state
                // implies.
                copyState(group, tables, plan, pace);
            }
            for (TableSchema table : tables) {
                for (Map.Entry<Set<UUID>, RangeSet> part : plan.bySources().entrySet()) {
                    SourceRanges planned =
                            new SourceRanges(state, group, part.getKey(), part.getValue());
                    planned.requireKept(cluster.state());
                    pull(table, part.getValue().ranges(), part.getKey(), pace);
                    planned.requireKept(cluster.state());
                }
                session.makeDurable();
                if (lacksSource == null) {
                    complete.add(table.id());
                }
            }
            partlyCopied.put(group.id(), plan);
            return lacksSource;
        } catch (ReplicaSyncException | TransferException | CancellationException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void copyState(
            ReplicationGroup group, List<TableSchema> tables, Plan plan, ReplicaSync.Pace pace)
            throws ReplicaSyncException {
        ReplicaSync sync = transfers.sync();
        Set<UUID> here = Set.of(cluster.hostId());
        for (Map.Entry<Set<UUID>, RangeSet> part : plan.bySources().entrySet()) {
            sync.copyPaxosState(
                    tables,
                    part.getValue().ranges(),
                    new ReplicaSync.Nodes(part.getKey(), here, part.getKey()),
                    here,
                    pace);
            if (group.tables().stream().anyMatch(table -> table.changeLog() != null)) {
                sync.copyFeedState(part.getKey());
            }
        }
    }

    /// Whether the plan still holds after each source has reported its state, which gossip may not show yet.
    private boolean isConfirmed(ReplicationGroup group, Plan plan, Transfer transfer)
            throws TransferException {
        Set<UUID> sources = new TreeSet<>();
        plan.bySources().keySet().forEach(sources::addAll);
        Set<UUID> ids = Set.copyOf(ids(group));
        for (TableStore table : transfers.environment().storage().tables()) {
            if (ids.contains(table.name().id())) {
                for (UUID source : sources) {
                    new SSTableReceiver(transfers, transfer, table, source).checkRollback();
                }
            }
        }
        Function<Member, Copy> reported = each -> transfer.rolledBack().copyOf(each.hostId());
        return plan.equals(plan(cluster.state(), group, reported));
    }

    private void pull(
            TableSchema table, List<TokenRange> ranges, Set<UUID> sources, ReplicaSync.Pace pace)
            throws ReplicaSyncException {
        if (sources.isEmpty() || cluster.state().schema().table(table.id()) == null) {
            return;
        }
        try {
            puller.pull(table, ranges, sources, null, pace);
        } catch (ReplicaSyncException e) {
            // Comparing pages also works around corrupt blocks.
            LOG.debug("Cannot compare table {} by Merkle trees", table, e);
            transfers
                    .sync()
                    .copyRows(
                            table.id(),
                            ranges,
                            new ReplicaSync.Nodes(sources, Set.of(cluster.hostId()), sources),
                            pace);
        }
    }
}
