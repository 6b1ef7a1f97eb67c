package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.SyncSession;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches token ranges of replication groups to this node, with their Paxos state, and retries until that is complete. One thread
/// runs it; any thread may cancel it or read its progress.
public final class RangeFetch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RangeFetch.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// After so many rejected attempts without progress, about 30 s, streaming counts as blocked.
    private static final int REJECTIONS_MAX = 15;

    /// Ranges of all tables of a group that come from the same nodes. This node ends up with everything that any
    /// of them has.
    ///
    /// @param from host ids of the sources; empty if every replica of the ranges is dead
    /// @param fallback host ids of the replicas to read wherever a source has a corrupt SSTable
    /// @param isPending whether this node does not serve reads of the ranges yet
    public record Part(
            ReplicationGroup group,
            List<TokenRange> ranges,
            Set<UUID> from,
            Set<UUID> fallback,
            boolean isPending) {}

    /// Identifies work across attempts.
    private record Key(
            String group, UUID table, List<List<TokenRange>> ranges, List<Set<UUID>> from) {
        static Key of(UUID table, List<Part> parts) {
            return new Key(
                    parts.getFirst().group().id(),
                    table,
                    parts.stream().map(Part::ranges).toList(),
                    parts.stream().map(Part::from).toList());
        }
    }

    private final Transfers transfers;
    private final TransferEnvironment environment;
    private final Transfer transfer;
    private final RolledBackSources rolledBack;
    private final Set<Key> paxosDone = new HashSet<>(); // never iterated
    private final Map<Key, TableFetch> fetches = new LinkedHashMap<>();
    private final Map<Key, TableFetch> completed = new HashMap<>(); // never iterated
    private final Set<UUID> fenced = new HashSet<>(); // sources, in this attempt; never iterated
    private long fenceEpoch; // 0 if no ownership changes

    RangeFetch(Transfers transfers, Transfer transfer) {
        this.transfers = transfers;
        environment = transfers.environment();
        this.transfer = transfer;
        rolledBack = transfer.rolledBack();
    }

    /// Makes each source stop acknowledging writes from before an epoch, before it is read. Call it before [#run].
    public void fenceSourcesAt(long epoch) {
        fenceEpoch = epoch;
    }

    /// Ends the current attempt, and plans again, once the condition is false. It is tested often, on any thread.
    public void replanUnless(BooleanSupplier isPlanCurrent) {
        transfer.setPlanCheck(isPlanCurrent);
    }

    /// Returns when the ranges are durable on this node. May be called again after it has failed.
    ///
    /// @param plan called before each attempt; an [IllegalStateException] from it, such as for a source that is down, is
    ///     retried
    /// @throws TransferException if the fetch is cancelled, or blocked by an error that needs an operator
    public void run(Supplier<List<Part>> plan) throws TransferException {
        try {
            int rejections = 0;
            while (true) {
                transfer.requireWanted();
                long partitions = transfer.partitions();
                TransferException failure = attempt(plan);
                if (failure == null) {
                    return;
                }
                transfer.requireWanted();
                rejections = transfer.partitions() > partitions ? 0 : rejections;
                String why = String.valueOf(failure.getMessage());
                boolean isNew = transfer.setObstacle(why);
                if (failure.reason() == Reason.BLOCKED
                        || failure.reason() == Reason.REJECTED && ++rejections >= REJECTIONS_MAX) {
                    throw new TransferException(Reason.BLOCKED, why, failure);
                }
                if (isNew && rejections <= 1) {
                    LOG.warn("{}: streaming failed: {}; retrying every 2 s", transfer, why);
                }
                transfer.pause(RETRY_NANOS);
            }
        } finally {
            // Purging resumes, so unfinished tables need a new flush on their sources.
            fetches.forEach((key, fetch) -> {
                endReceiving(fetch.table());
                if (fetch.isDone()) {
                    completed.put(key, fetch);
                }
            });
            fetches.clear();
        }
    }

    private void endReceiving(TableStore table) {
        table.coverage().endReceiving();
        transfers.openRuns().release(table);
    }

    /// @return null if it has succeeded
    private @Nullable TransferException attempt(Supplier<List<Part>> plan) {
        try {
            do {
                fetch(rolledBack.widen(plan.get()));
            } while (rolledBack.refresh());
            return null;
        } catch (TransferException | ReplicaSyncException | RuntimeException e) {
            return TransferException.of(e);
        }
    }

    private void fetch(List<Part> planned) throws TransferException, ReplicaSyncException {
        List<Part> parts = new ArrayList<>();
        for (Part part : planned) {
            if (!part.from().isEmpty()) {
                part.from().forEach(this::requireCurrent);
                parts.add(part);
            } else if (environment.cluster().state().awaitedDatacenter(part.group()) == null) {
                // An awaited table has no source either, but the failback merges its rows.
                LOG.error(
                        "Data of {} in {} token ranges is lost: no replica of them remains",
                        part.group(),
                        part.ranges().size());
            }
        }
        fenced.clear();
        SyncSession session = transfers.sync().begin(List.of(environment.cluster().hostId()));
        for (Part part : parts) { // first, so that the rows include every commit that it refers to
            fetchPaxosState(part);
        }
        transfers.sync().copyFeedState(feedSources(parts));
        List<TableFetch> tables = tableFetches(parts);
        fetchTables(tables);
        session.makeDurable();
        recordStreamed(tables);
        if (transfer.hasViewUpdates()) {
            session.makeViewUpdatesDurable();
        }
    }

    /// Lets a replica that heals before the next repair rely on this one.
    private void recordStreamed(List<TableFetch> tables) {
        Map<TableStore, RangeSet> gained = new LinkedHashMap<>();
        tables.forEach(each -> gained.merge(each.table(), each.pending(), RangeSet::plus));
        UUID self = environment.cluster().hostId();
        gained.forEach((table, ranges) -> table.verification().noteStreamed(ranges, self));
    }

    /// Requests to a source that is behind would only time out, without naming the cause.
    private void requireCurrent(UUID hostId) {
        ClusterNode source = environment.cluster().state().node(hostId);
        if (source != null
                && environment.health().obstacle(source.member(), Capability.STREAM)
                        == Impairment.BEHIND) {
            throw new IllegalStateException(Impairment.BEHIND.blocksStreamingFrom(source.member()));
        }
    }

    public boolean canStreamFrom(ClusterNode source) {
        return environment.health().can(source.member(), Capability.STREAM);
    }

    private static Set<UUID> feedSources(List<Part> parts) {
        Set<UUID> sources = new LinkedHashSet<>();
        for (Part part : parts) {
            if (part.group().tables().stream().anyMatch(table -> table.changeLog() != null)) {
                sources.addAll(part.from());
            }
        }
        return sources;
    }

    private void fetchPaxosState(Part part) throws ReplicaSyncException {
        Key key = Key.of(SystemSchema.paxos().id(), List.of(part));
        if (paxosDone.contains(key)) {
            return;
        }
        Set<UUID> here = Set.of(environment.cluster().hostId());
        try (SegmentProgress progress = new SegmentProgress(transfer, 0)) {
            fenceSources(part);
            transfers
                    .sync()
                    .copyPaxosState(
                            part.group().tables(),
                            part.ranges(),
                            new ReplicaSync.Nodes(part.from(), here, part.fallback()),
                            part.isPending() ? here : Set.of(),
                            pace(transfer, progress));
        } catch (ReplicaSyncException e) {
            throw e.in(SystemSchema.paxos());
        }
        paxosDone.add(key);
    }

    private void fenceSources(Part part) throws ReplicaSyncException {
        if (fenceEpoch == 0) {
            return;
        }
        for (ReplicaNode source : transfers.sync().live(part.from())) {
            if (!fenced.add(source.member().hostId())) {
                continue;
            }
            Throwable failure =
                    BlockingWaiter.failureOf(
                            EpochFence.requestOfSource(
                                    transfers.messenger(), source.endpoint(), fenceEpoch));
            if (failure != null) {
                throw new ReplicaSyncException(
                        ReplicaSyncException.Reason.UNREACHABLE,
                        "%s did not respond: %s"
                                .formatted(source, Callbacks.cause(failure).getMessage()));
            }
        }
    }

    static ReplicaSync.Pace pace(Transfer transfer, SegmentProgress progress) {
        return (bytes, partitions) -> {
            transfer.wrote(partitions);
            if (transfer.isCancelled()) {
                throw new CancellationException(transfer + " was cancelled");
            }
            progress.received(bytes);
        };
    }

    private List<TableFetch> tableFetches(List<Part> parts) throws TransferException {
        ClusterState state = environment.cluster().state();
        List<TableFetch> all = new ArrayList<>();
        for (FileSources.Assignment assigned : FileSources.assign(transfers, parts)) {
            for (TableSchema schema : assigned.parts().getFirst().group().storedTables()) {
                if (state.schema().table(schema.id()) != null) {
                    all.add(tableFetch(schema, assigned));
                }
            }
        }
        return all;
    }

    private TableFetch tableFetch(TableSchema schema, FileSources.Assignment assigned)
            throws TransferException {
        Lookup<TableStore> found = environment.storage().lookup(schema.id());
        TableStore table =
                found.orElseThrow(() ->
                        new TransferException(
                                Reason.REJECTED,
                                "This node does not serve table %s".formatted(schema)));
        Key key = Key.of(schema.id(), assigned.parts());
        TableFetch fetch = completed.getOrDefault(key, fetches.get(key));
        if (fetch == null || fetch.table() != table) {
            table.coverage().beginReceiving();
            transfer.continueRuns(table, transfers.openRuns().acquire(table));
            fetch = new TableFetch(transfers, transfer, table, assigned.source(), assigned.parts());
            completed.remove(key);
            TableFetch ofDroppedTable = fetches.put(key, fetch);
            if (ofDroppedTable != null) {
                endReceiving(ofDroppedTable.table());
            }
        }
        return fetch;
    }

    private void fetchTables(List<TableFetch> all) throws TransferException {
        List<TableFetch> left = all.stream().filter(fetch -> !fetch.isDone()).toList();
        if (left.isEmpty()) {
            return;
        }
        Map<TableStore, Integer> open = new HashMap<>(); // guarded by itself; never iterated
        left.forEach(fetch -> open.merge(fetch.table(), 1, Integer::sum));
        transfer.setTablesLeft(open.size());
        bySource(left, fetch -> step(fetch, fetch::prepare));
        long bytesLeft = left.stream().mapToLong(TableFetch::bytesLeft).sum();
        transfer.begin(all.stream().mapToLong(TableFetch::bytesDone).sum(), bytesLeft);
        long needed = left.stream().mapToLong(TableFetch::diskBytesNeeded).sum();
        transfers.requireCapacity(left.getFirst().table(), needed);
        LOG.info(
                "{}: streaming about {} bytes of {} tables to this node",
                transfer,
                bytesLeft,
                open.size());
        bySource(
                left,
                fetch -> {
                    step(fetch, fetch::run);
                    synchronized (open) {
                        open.computeIfPresent(fetch.table(), (_, n) -> n == 1 ? null : n - 1);
                        transfer.setTablesLeft(open.size());
                    }
                });
    }

    /// Runs the fetches of one source in turn, and several sources at a time. A source that fails does not stop the others.
    private void bySource(List<TableFetch> all, ParallelTasks.Action<TableFetch> action)
            throws TransferException {
        Map<UUID, List<TableFetch>> groups = new LinkedHashMap<>();
        all.forEach(
                each -> groups.computeIfAbsent(each.source(), _ -> new ArrayList<>()).add(each));
        ParallelTasks.runAll(
                environment.workers(),
                environment.limits().sources(),
                groups.values(),
                group -> {
                    for (TableFetch fetch : group) {
                        action.run(fetch);
                    }
                });
    }

    @FunctionalInterface
    private interface Step {
        void run() throws TransferException, ReplicaSyncException;
    }

    private void step(TableFetch fetch, Step step) throws TransferException {
        try {
            step.run();
        } catch (TransferException | ReplicaSyncException | RuntimeException e) {
            TableSchema schema =
                    environment.cluster().state().schema().table(fetch.table().name().id());
            if (schema != null) { // else it was dropped
                throw TransferException.of(
                        e instanceof ReplicaSyncException sync ? sync.in(schema) : e);
            }
        }
    }

    /// Null while it makes progress.
    public @Nullable Stall stall() {
        return transfer.stall();
    }

    public TransferProgress progress() {
        return transfer.progress();
    }

    /// How many partitions were written; one that is in several SSTables counts as often.
    public long partitions() {
        return transfer.partitions();
    }

    /// Makes [#run] fail soon. What has been received stays.
    public void cancel() {
        transfer.cancel();
    }

    /// Cancels it and removes it from `netstats`.
    @Override
    public void close() {
        transfer.close();
    }
}
