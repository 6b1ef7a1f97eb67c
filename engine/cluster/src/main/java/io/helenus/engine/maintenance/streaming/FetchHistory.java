package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.RangeSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// What the attempts of one fetch have copied, and what they have learned about the sources. Thread-safe.
public final class FetchHistory {
    /// A source heals itself too, so it counts as corrupt only after it has reported corruption this often.
    private static final int CORRUPT_REPORTS_MAX = 3;

    /// @param store a table that is dropped and restored keeps its id, but not its rows
    private record Rows(TableStore store, FetchedRanges ranges) {}

    private final TransferEnvironment environment;

    // Never iterated.
    private final Map<UUID, Rows> rows = new ConcurrentHashMap<>(); // by table
    private final Map<UUID, FetchedRanges> paxos = new ConcurrentHashMap<>(); // by table
    private final Map<UUID, Integer> corruptReports = new ConcurrentHashMap<>(); // by source

    /// Never shrinks: what a node has sent stays incomplete after it has caught up.
    private final Set<UUID> rolledBack = ConcurrentHashMap.newKeySet();

    private int plannedRollbacks; // of the planning thread

    public FetchHistory(TransferEnvironment environment) {
        this.environment = environment;
    }

    /// The state of the replicas for the next plan.
    public SourceHealth sourceHealth() {
        noteGossipedRollbacks();
        plannedRollbacks = rolledBack.size();
        return new SourceHealth(
                replica -> environment.health().obstacle(replica, Capability.STREAM), this::copyOf);
    }

    /// Whether gossip or a source has reported a rollback that the last plan does not know.
    boolean isPlanOutdated() {
        noteGossipedRollbacks();
        return rolledBack.size() > plannedRollbacks;
    }

    private void noteGossipedRollbacks() {
        for (ClusterNode node : environment.cluster().state().nodes().values()) {
            if (environment.health().has(node.member(), Impairment.ROLLED_BACK)) {
                noteRollback(node.hostId());
            }
        }
    }

    /// A source's response can arrive before its gossip.
    void noteRollback(UUID source) {
        rolledBack.add(source);
    }

    void noteCorruption(UUID source) {
        corruptReports.merge(source, 1, Integer::sum);
    }

    /// Makes the next plan try the replicas that have reported corruption, which may have healed by then.
    public void retryCorruptSources() {
        corruptReports.clear();
    }

    private Copy copyOf(Member replica) {
        if (corruptReports.getOrDefault(replica.hostId(), 0) >= CORRUPT_REPORTS_MAX) {
            return Copy.CORRUPT;
        }
        return rolledBack.contains(replica.hostId()) ? Copy.ROLLED_BACK : Copy.COMPLETE;
    }

    @SuppressWarnings("ReferenceEquality") // each incarnation of a table has its own store
    public FetchedRanges rowsOf(TableStore table) {
        return rows.compute(
                        table.name().id(),
                        (_, known) ->
                                known != null && known.store() == table
                                        ? known
                                        : new Rows(table, new FetchedRanges(rolledBack::contains)))
                .ranges();
    }

    /// Whether the sources of a part have nothing left to send.
    public boolean hasRowsOf(Part part) {
        return part.tables().stream()
                .map(table -> rows.get(table.id()))
                .allMatch(known -> known != null && known.ranges().left(part).isEmpty());
    }

    /// The ranges of a part whose Paxos state has yet to be copied for some table.
    RangeSet paxosLeft(Part part) {
        return part.tables().stream()
                .map(table -> paxosOf(table).left(part))
                .reduce(RangeSet.EMPTY, RangeSet::plus);
    }

    /// The rows of these ranges are then fetched anew, so that they include every commit that the state refers to.
    void notePaxosCopied(Part part, RangeSet ranges) {
        for (TableSchema table : part.tables()) {
            paxosOf(table).add(part, ranges);
            Rows known = rows.get(table.id());
            if (known != null) {
                known.ranges().forget(ranges);
            }
        }
    }

    private FetchedRanges paxosOf(TableSchema table) {
        return paxos.computeIfAbsent(table.id(), _ -> new FetchedRanges(rolledBack::contains));
    }
}
