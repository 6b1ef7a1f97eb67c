package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.lineage.LostWrites;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.FetchHistory;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.RangeSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies from the other replicas what this node has lost: rows, and after a rollback of its data directory also Paxos state
/// and change feed holds. It keeps what it has compared when ranges move. [#run] blocks, on one thread at a time; the queries are for any thread.
public final class RollbackCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackCatchUp.class);

    private final Transfers transfers;
    private final ClusterMetadata cluster;
    private final LostWrites lost;
    private final boolean isRollback;
    private final FetchHistory history;
    private final Set<UUID> complete = ConcurrentHashMap.newKeySet(); // tables
    private volatile Set<UUID> waiting = Set.of(); // tables
    private volatile @Nullable Set<UUID> affected; // null before the first run
    private volatile String obstacle = "";

    public static RollbackCatchUp afterRollback(Transfers transfers) {
        return new RollbackCatchUp(transfers, LostWrites.ALL, true);
    }

    public static RollbackCatchUp afterCrash(Transfers transfers, LostWrites lost) {
        return new RollbackCatchUp(transfers, lost, false);
    }

    private RollbackCatchUp(Transfers transfers, LostWrites lost, boolean isRollback) {
        this.lost = lost;
        this.isRollback = isRollback;
        this.transfers = transfers;
        history = new FetchHistory(transfers.environment());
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
        SourceHealth health = history.sourceHealth();
        Map<String, List<Part>> plans = new TreeMap<>(); // by group
        Set<UUID> tables = new HashSet<>();
        Set<UUID> blocked = new HashSet<>();
        for (ReplicationGroup group : state.placedGroups()) {
            if (!lost.includes(group.keyspace().name())) {
                continue;
            }
            List<Part> plan = plan(state, group, health);
            if (!plan.isEmpty()) {
                plans.put(group.id(), plan);
                tables.addAll(ids(group));
            }
            if (missingSource(plan) != null) {
                blocked.addAll(ids(group));
            }
        }
        waiting = blocked;
        affected = tables;
        List<String> errors = new ArrayList<>();
        plans.forEach((id, plan) -> {
            ReplicationGroup group = Objects.requireNonNull(state.schema().group(id));
            String error =
                    complete.containsAll(ids(group)) ? null : catchUp(group, plan, hasFoundPeers);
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

    /// For the tables that are not complete yet. A range without another replica has no part.
    private List<Part> plan(ClusterState state, ReplicationGroup group, SourceHealth health) {
        List<TableSchema> tables =
                group.storedTables().stream()
                        .filter(table -> !complete.contains(table.id()))
                        .toList();
        FetchCause cause = isRollback ? FetchCause.ROLLBACK : FetchCause.CRASH;
        var request = new RangeFetch.Request(cause, state, group, tables);
        return new SourcePlanner(request, cluster.hostId(), health)
                .planOwned(RangeSet.ALL).stream()
                        .filter(part -> !part.from().isEmpty() || part.sources().obstacle() != null)
                        .toList();
    }

    /// Why the sources of a plan do not overlap every quorum; null if they do.
    private static @Nullable String missingSource(List<Part> plan) {
        return plan.stream()
                .map(part -> part.sources().obstacle())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /// @return the error, or null
    private @Nullable String catchUp(
            ReplicationGroup group, List<Part> plan, boolean hasFoundPeers) {
        String missing = missingSource(plan);
        // After a crash, the live replicas have most of the lost writes, which should not wait with
        // one copy fewer.
        boolean copiesPartly = !isRollback && hasFoundPeers;
        if (missing != null && (!copiesPartly || plan.stream().allMatch(this::isCopied))) {
            return missing;
        }
        GroupCatchUp attempt = new GroupCatchUp(group, copiesPartly);
        try (RangeFetch fetch = transfers.open("Catch-up of " + group, history)) {
            fetch.runOnce(attempt, attempt::fetched);
            return attempt.missing;
        } catch (TransferException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean isCopied(Part part) {
        return part.from().isEmpty() || history.hasRowsOf(part);
    }

    /// One attempt for a group, which plans again if a source turns out to be rolled back.
    private final class GroupCatchUp implements RangeFetch.Plan {
        private final ReplicationGroup group;
        private final boolean copiesPartly;
        @Nullable String missing; // as of the last plan

        GroupCatchUp(ReplicationGroup group, boolean copiesPartly) {
            this.group = group;
            this.copiesPartly = copiesPartly;
        }

        @Override
        public List<Part> parts(SourceHealth health) {
            ClusterState state = cluster.state();
            ReplicationGroup current = state.schema().group(group.id());
            if (current == null) {
                throw new IllegalStateException("it has been dropped or changed meanwhile");
            }
            List<Part> parts = plan(state, current, health);
            missing = missingSource(parts);
            return missing == null || copiesPartly ? parts : List.of();
        }

        void fetched(UUID table) {
            if (missing == null) {
                complete.add(table);
            }
        }
    }
}
