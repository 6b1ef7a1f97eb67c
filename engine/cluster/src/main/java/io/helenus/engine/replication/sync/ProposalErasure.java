package io.helenus.engine.replication.sync;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.paxos.LocalRegisters;
import io.helenus.engine.replication.paxos.LocalRegisters.Committed;
import io.helenus.engine.replication.paxos.PaxosStateRow;
import io.helenus.engine.replication.read.ReplicaDiff.Missing;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.sync.DurabilityBarrier.Scope;
import io.helenus.engine.storage.Erasure;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the committed Paxos proposals of tables with `purge_within_seconds`. Such a proposal has a copy of the partition's last
/// conditional write, and would outlive the row by up to `gc_grace_seconds`.
///
/// A proposer needs it only to complete the commit on a replica that has missed it. So all replicas first get the rows and receipts, and then the commit
/// marker and the register, each durably. Runs in the task of [ProposalRepair]; [#isDue] is for any thread.
final class ProposalErasure {
    private static final Logger LOG = LoggerFactory.getLogger(ProposalErasure.class);

    /// By then the request that made a proposal has ended, and no longer looks for it to learn its outcome.
    private static final long AGE_SECONDS_MIN = 60;

    private static final long CHECK_SECONDS = 30;
    private static final long RETRY_SECONDS = 300;
    private static final int SCANS_PER_LIMIT = 4;
    private static final int BATCH_PROPOSALS = 1_024;

    /// The proposals that can be erased together.
    private record Group(UUID table, Set<UUID> acceptors) {}

    private final StorageEngine storage;
    private final CoordinatorEnvironment environment;
    private final ReplicaSync sync;

    private volatile long checkedSeconds;
    private volatile long intervalSeconds; // 0 if no table has the option
    private volatile long scannedSeconds;
    private volatile boolean hasFailed;

    ProposalErasure(StorageEngine storage, CoordinatorEnvironment environment, ReplicaSync sync) {
        this.storage = storage;
        this.environment = environment;
        this.sync = sync;
    }

    /// The replicas that decide a partition, pending ones included. If only another region has a mutation, it returns like any late
    /// write from there.
    static Set<UUID> acceptors(ReplicatedTable table, long token) {
        ReplicaSet ofToken = table.replicas().of(token);
        ReplicaSet replicas = table.scope().isRegional() ? ofToken.local() : ofToken;
        Set<UUID> all = new LinkedHashSet<>();
        for (int i = 0; i < replicas.writes(); i++) {
            all.add(replicas.write(i).member().hostId());
        }
        return all;
    }

    boolean isDue(long nowSeconds) {
        if (Math.abs(nowSeconds - checkedSeconds) >= CHECK_SECONDS) {
            checkedSeconds = nowSeconds;
            intervalSeconds = Erasure.shortestSeconds(storage.tables()) / SCANS_PER_LIMIT;
        }
        long interval = hasFailed ? Math.min(intervalSeconds, RETRY_SECONDS) : intervalSeconds;
        return interval > 0 && Math.abs(nowSeconds - scannedSeconds) >= interval;
    }

    void runIfDue(LocalRegisters registers, long nowSeconds) {
        if (!isDue(nowSeconds)) {
            return;
        }
        scannedSeconds = nowSeconds;
        hasFailed = false;
        List<Committed> batch = new ArrayList<>();
        registers.forEachCommitted(
                TimeUnit.SECONDS.toMicros(nowSeconds - AGE_SECONDS_MIN),
                proposal -> {
                    if (bounded(proposal.key().table()) != null) {
                        batch.add(proposal);
                    }
                    if (batch.size() == BATCH_PROPOSALS) {
                        erase(batch, nowSeconds);
                        batch.clear();
                    }
                });
        erase(batch, nowSeconds);
    }

    /// Null unless the table has the option. One with a change feed is left out: only the mutation itself writes its entry of the feed.
    private @Nullable ReplicatedTable bounded(UUID id) {
        return switch (environment.tables().lookup(id)) {
            case Lookup.Open(ReplicatedTable table) ->
                    table.store().settings().erasure().isBounded()
                                    && table.store().changeLog() == null
                            ? table
                            : null;
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> null;
        };
    }

    private void erase(List<Committed> batch, long nowSeconds) {
        Map<Group, List<Committed>> groups = new LinkedHashMap<>();
        for (Committed proposal : batch) {
            ReplicatedTable table = bounded(proposal.key().table());
            if (table != null) {
                Set<UUID> acceptors =
                        table.replicas().areHereOnly()
                                ? Set.of(environment.hostId())
                                : acceptors(table, proposal.key().token());
                groups.computeIfAbsent(new Group(table.id(), acceptors), _ -> new ArrayList<>())
                        .add(proposal);
            }
        }
        groups.forEach((group, proposals) -> {
            try {
                erase(group, proposals, nowSeconds);
            } catch (ReplicaSyncException
                    | RuntimeException e) { // the other groups may have all their replicas
                if (!hasFailed) {
                    LOG.warn(
                            "Cannot erase Paxos proposals for purge_within_seconds: {}; retrying",
                            e.getMessage());
                }
                hasFailed = true;
            }
        });
    }

    private void erase(Group group, List<Committed> proposals, long nowSeconds)
            throws ReplicaSyncException {
        ReplicatedTable table = bounded(group.table());
        if (table == null) {
            return;
        }
        table.replicas().requireServed();
        Set<UUID> all = group.acceptors();
        boolean isShared = all.size() > 1 && all.contains(environment.hostId());
        if (isShared) {
            SyncSession session = sync.begin(all);
            List<TokenRange> tokens =
                    proposals.stream()
                            .map(each -> TokenRange.between(each.key().token(), each.key().token()))
                            .distinct()
                            .toList();
            sync.copyRows(
                    table.id(), tokens, new ReplicaSync.Nodes(all, all, Set.of()), (_, _) -> {});
            session.makeDurable(table.store());
            write(
                    all,
                    proposals.stream().flatMap(each -> each.expiringRegisters().stream()).toList());
            write(all, proposals.stream().map(each -> each.marker(table)).toList());
            session.makeDurable(Scope.COMMIT_LOG);
        }
        write(
                isShared ? all : Set.of(environment.hostId()),
                proposals.stream()
                        .map(each -> LocalRegisters.deletion(each.key(), each.ballot(), nowSeconds))
                        .toList());
    }

    private void write(Set<UUID> hosts, List<ByteWriter> mutations) throws ReplicaSyncException {
        List<Missing> writes = new ArrayList<>();
        for (ReplicaNode node : sync.live(hosts)) {
            mutations.forEach(mutation -> writes.add(new Missing(node, mutation)));
        }
        int _ = sync.write(PaxosStateRow.table(), writes, WriteOrigin.REPAIR);
    }
}
