package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.FetchHistory;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.maintenance.streaming.Sources;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.maintenance.streaming.VerificationCheck.Result;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.gossip.ring.RangeSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Fetches the token ranges that one table has lost, and tells how far their sources can be relied on. A call after a failure resumes.
/// Blocks; one thread at a time.
final class ReplicaRefetch {
    private final Transfers transfers;
    private final RangeFetch fetch;
    private final FetchHistory history;
    private final TableStore table;
    private RangeSet withoutQuorum = RangeSet.EMPTY;

    ReplicaRefetch(Transfers transfers, RangeFetch fetch, TableStore table) {
        this.transfers = transfers;
        this.fetch = fetch;
        this.table = table;
        history = fetch.transfer().history();
    }

    /// Fetches those of the ranges that this node replicates.
    ///
    /// @param isLossAccepted whether the operator has discarded the files, so that the remains of other replicas will do
    ///     if none of them is complete
    void fetch(ClusterState state, ReplicationGroup group, RangeSet lost, boolean isLossAccepted)
            throws TransferException {
        List<TableSchema> tables =
                group.storedTables().stream()
                        .filter(each -> each.id().equals(table.name().id()))
                        .toList();
        var request = new RangeFetch.Request(FetchCause.CORRUPTION, state, group, tables);
        fetch.runOnce(health -> plan(request, health, lost, isLossAccepted), _ -> {});
    }

    private List<RangeFetch.Part> plan(
            RangeFetch.Request request, SourceHealth health, RangeSet lost, boolean isLossAccepted)
            throws TransferException {
        UUID self = transfers.environment().cluster().hostId();
        List<RangeFetch.Part> parts = new SourcePlanner(request, self, health).planOwned(lost);
        if (!isLossAccepted && parts.stream().anyMatch(RangeFetch.Part::isOfRemains)) {
            history.retryCorruptSources();
            throw new TransferException(
                    Reason.BLOCKED,
                    "No replica has a sound copy of some rows. Restore the SSTable from a backup, or keep a copy and discard it on each replica");
        }
        withoutQuorum = withoutQuorum.minus(lost);
        for (RangeFetch.Part part : parts) {
            if (part.sources().completeness() != Sources.Completeness.COMPLETE
                    && !part.from().isEmpty()) {
                withoutQuorum = withoutQuorum.plus(new RangeSet(part.ranges()));
            }
        }
        return parts;
    }

    /// Makes the next fetch stream some tokens again.
    void forget(RangeSet tokens) {
        history.rowsOf(table).forget(tokens);
    }

    /// The tokens whose last fetch may have missed quorum writes, because it skipped corrupt replicas.
    RangeSet withoutQuorum() {
        return withoutQuorum;
    }

    /// Makes the next fetch try the replicas that have reported corruption, which may have healed by then.
    void retryCorruptSources() {
        history.retryCorruptSources();
    }

    /// Divides tokens by the best record that a complete source of theirs has. Tokens without such a source are left out.
    ///
    /// @throws TransferException if that depends on a source that is unreachable
    Map<Result, RangeSet> bySourceRecord(VerifiedRange own, RangeSet tokens)
            throws TransferException {
        ClusterState state = transfers.environment().cluster().state();
        Map<Result, RangeSet> found = new EnumMap<>(Result.class);
        RangeSet left = tokens;
        ReplicaSyncException failure = null;
        for (Map.Entry<UUID, RangeSet> each : history.rowsOf(table).byCompleteSource().entrySet()) {
            UUID source = each.getKey();
            RangeSet sent = left.intersect(each.getValue());
            if (sent.isEmpty() || state.operations().isWrittenOff(source)) {
                continue;
            }
            try {
                Result result = transfers.verification().compare(table.name().id(), own, source);
                found.merge(result, sent, RangeSet::plus);
                left = result == Result.SAME_REPAIR ? left.minus(sent) : left;
            } catch (ReplicaSyncException e) {
                failure = e;
            }
        }
        if (failure != null && !left.isEmpty()) {
            throw new TransferException(
                    Reason.TRANSIENT, String.valueOf(failure.getMessage()), failure);
        }
        RangeSet better = RangeSet.EMPTY;
        for (Map.Entry<Result, RangeSet> each : found.entrySet()) {
            better = better.plus(each.setValue(each.getValue().minus(better)));
        }
        return found;
    }
}
