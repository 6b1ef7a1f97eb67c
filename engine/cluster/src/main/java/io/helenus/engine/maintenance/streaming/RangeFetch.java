package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.SyncSession;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.Schema;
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
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the plans of [SourcePlanner]: fetches token ranges to this node, with their Paxos state if the cause needs that. One thread
/// runs it; any thread may cancel it or read its progress.
public final class RangeFetch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RangeFetch.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// After so many rejected attempts without progress, about 30 s, streaming counts as blocked.
    private static final int REJECTIONS_MAX = 15;

    /// What a node fetches, and why.
    ///
    /// @param state in which the sources are chosen
    /// @param tables of the group
    public record Request(
            FetchCause cause,
            ClusterState state,
            ReplicationGroup group,
            List<TableSchema> tables) {
        /// For all tables of the group.
        public Request(FetchCause cause, ClusterState state, ReplicationGroup group) {
            this(cause, state, group, group.storedTables());
        }
    }

    /// The ranges of a request that come from the same nodes. This node ends up with everything that any of them has.
    ///
    /// @param isPending whether this node is a new replica, which does not serve reads of the ranges yet
    public record Part(
            Request request, List<TokenRange> ranges, Sources sources, boolean isPending) {
        public ReplicationGroup group() {
            return request.group();
        }

        public Set<UUID> from() {
            return sources.from();
        }

        public boolean isOfRemains() {
            return sources.completeness() == Sources.Completeness.REMAINS;
        }

        Set<UUID> fallback() {
            return sources.fallback();
        }

        FetchCause cause() {
            return request.cause();
        }

        List<TableSchema> tables() {
            return request.tables();
        }

        Part only(UUID source) {
            return new Part(request, ranges, sources.only(source), isPending);
        }
    }

    /// Makes the parts of an attempt, all of one cause.
    @FunctionalInterface
    public interface Plan {
        /// @throws IllegalStateException if it may succeed later, as when a source is down
        List<Part> parts(SourceHealth health) throws TransferException;
    }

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
    private final FetchHistory history;
    private final Map<Key, TableFetch> fetches = new LinkedHashMap<>();
    private final List<TableStore> heldRuns = new ArrayList<>();
    private final Set<UUID> fenced = new HashSet<>(); // sources, in this attempt; never iterated
    private long earlierBytes; // of the fetches that have ended
    private long fenceEpoch; // 0 if no ownership changes

    RangeFetch(Transfers transfers, Transfer transfer) {
        this.transfers = transfers;
        environment = transfers.environment();
        this.transfer = transfer;
        history = transfer.history();
    }

    /// Makes each source stop acknowledging writes from before an epoch, before it is read. Call it before [#run].
    public void fenceSourcesAt(long epoch) {
        fenceEpoch = epoch;
    }

    /// Ends the current attempt, and plans again, once the condition is false. It is tested often, on any thread.
    public void replanUnless(BooleanSupplier isPlanCurrent) {
        transfer.setPlanCheck(isPlanCurrent);
    }

    /// Retries until the ranges are durable on this node. May be called again after it has failed.
    ///
    /// @param plan called before each attempt
    /// @throws TransferException if the fetch is cancelled, or blocked by an error that needs an operator
    public void run(Plan plan) throws TransferException {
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
            endFetches();
        }
    }

    /// Makes one attempt, table by table, for a caller that schedules the retries.
    ///
    /// @param onFetched gets the id of each table as soon as its ranges are durable on this node
    public void runOnce(Plan plan, Consumer<UUID> onFetched) throws TransferException {
        try {
            boolean isDone = false;
            while (!isDone) {
                isDone = fetchByTable(plan.parts(history.sourceHealth()), onFetched);
            }
        } catch (ReplicaSyncException | RuntimeException e) {
            throw TransferException.of(e);
        } finally {
            endFetches();
        }
    }

    /// Purging resumes, so unfinished tables need a new flush on their sources.
    private void endFetches() {
        fetches.values().forEach(this::end);
        fetches.clear();
        heldRuns.forEach(transfers.openRuns()::release);
        heldRuns.clear();
    }

    private void end(TableFetch fetch) {
        fetch.table().coverage().endReceiving();
        earlierBytes += fetch.bytesDone();
    }

    /// @return null if it has succeeded
    private @Nullable TransferException attempt(Plan plan) {
        try {
            do {
                List<Part> parts = withSources(plan.parts(history.sourceHealth()));
                if (begin(parts)) {
                    fetch(tableFetches(FileSources.assign(transfers, parts), _ -> true), parts);
                }
            } while (history.isPlanOutdated());
            return null;
        } catch (TransferException | ReplicaSyncException | RuntimeException e) {
            return TransferException.of(e);
        }
    }

    /// @return false if the ranges have to be planned again
    private boolean fetchByTable(List<Part> planned, Consumer<UUID> onFetched)
            throws TransferException, ReplicaSyncException {
        List<Part> parts = withSources(planned);
        if (!begin(parts)) {
            return false;
        }
        List<FileSources.Assignment> assignments = FileSources.assign(transfers, parts);
        for (UUID table : tableIds(planned)) {
            fetch(tableFetches(assignments, table::equals), parts);
            if (history.isPlanOutdated()) {
                return false;
            }
            onFetched.accept(table);
        }
        return true;
    }

    private static List<UUID> tableIds(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> part.tables().stream())
                .map(TableSchema::id)
                .distinct()
                .toList();
    }

    private List<Part> withSources(List<Part> planned) {
        for (Part part : planned) {
            // An awaited table has no source either, but the failback merges its rows.
            if (part.from().isEmpty()
                    && part.isPending()
                    && environment.cluster().state().awaitedDatacenter(part.group()) == null) {
                LOG.error(
                        "Data of {} in {} token ranges is lost: no replica of them remains",
                        part.group(),
                        part.ranges().size());
            }
        }
        return planned.stream().filter(part -> !part.from().isEmpty()).toList();
    }

    /// Does all that precedes the rows.
    ///
    /// @return false if the ranges have to be planned again
    private boolean begin(List<Part> parts) throws TransferException, ReplicaSyncException {
        checkRollbacks(parts);
        if (history.isPlanOutdated()) {
            return false;
        }
        fenced.clear();
        List<Part> withState = parts.stream().filter(part -> part.cause().copiesState()).toList();
        for (Part part : withState) { // so that the rows include every commit that it refers to
            fetchPaxosState(part);
        }
        transfers.sync().copyFeedState(feedSources(withState));
        return true;
    }

    /// Where a replica is left out, the sources have to be complete, and gossip may not show a rollback yet.
    private void checkRollbacks(List<Part> parts) throws TransferException {
        Map<UUID, Set<UUID>> sourcesByTable = new LinkedHashMap<>();
        for (Part part : parts.stream().filter(each -> each.sources().skipsReplicas()).toList()) {
            for (TableSchema table : existing(part.tables())) {
                sourcesByTable
                        .computeIfAbsent(table.id(), _ -> new TreeSet<>())
                        .addAll(part.from());
            }
        }
        for (TableStore table : environment.storage().tables()) {
            for (UUID source : sourcesByTable.getOrDefault(table.name().id(), Set.of())) {
                new SSTableReceiver(transfers, transfer, table, source).checkRollback();
            }
        }
    }

    private List<TableSchema> existing(List<TableSchema> tables) {
        Schema schema = environment.cluster().state().schema();
        return tables.stream().filter(table -> schema.table(table.id()) != null).toList();
    }

    private void fetch(List<TableFetch> tables, List<Part> parts)
            throws TransferException, ReplicaSyncException {
        FetchCause.Method method =
                parts.isEmpty() ? FetchCause.Method.ROWS : parts.getFirst().cause().method();
        if (method == FetchCause.Method.FILES) { // each segment is durable when it is added
            fetchTables(tables, method);
            return;
        }
        SyncSession session = transfers.sync().begin(List.of(environment.cluster().hostId()));
        fetchTables(tables, method);
        session.makeDurable();
        recordStreamed(tables);
        if (transfer.takeViewUpdates()) {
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
        fenceSources(part);
        RangeSet left = history.paxosLeft(part);
        if (left.isEmpty()) {
            return;
        }
        Set<UUID> here = Set.of(environment.cluster().hostId());
        // A rolled-back node abstains from Paxos until it has caught up, as a pending replica does.
        boolean abstains = part.isPending() || part.cause() == FetchCause.ROLLBACK;
        try (SegmentProgress progress = new SegmentProgress(transfer, 0)) {
            transfers
                    .sync()
                    .copyPaxosState(
                            part.tables(),
                            left.ranges(),
                            new ReplicaSync.Nodes(part.from(), here, part.fallback()),
                            abstains ? here : Set.of(),
                            pace(transfer, progress));
        } catch (ReplicaSyncException e) {
            throw e.in(SystemSchema.paxos());
        }
        history.notePaxosCopied(part, left);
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

    private List<TableFetch> tableFetches(
            List<FileSources.Assignment> assignments, Predicate<UUID> isWanted)
            throws TransferException {
        Schema current = environment.cluster().state().schema();
        List<TableFetch> all = new ArrayList<>();
        for (FileSources.Assignment assigned : assignments) {
            for (TableSchema schema : assigned.parts().getFirst().tables()) {
                if (isWanted.test(schema.id()) && current.table(schema.id()) != null) {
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
        TableFetch fetch = fetches.get(key);
        if (fetch == null || fetch.table() != table) {
            table.coverage().beginReceiving();
            if (assigned.parts().getFirst().cause().method() == FetchCause.Method.FILES_AND_ROWS) {
                transfer.continueRuns(table, transfers.openRuns().acquire(table));
                heldRuns.add(table);
            }
            fetch = new TableFetch(transfers, transfer, table, assigned.source(), assigned.parts());
            TableFetch ofDroppedTable = fetches.put(key, fetch);
            if (ofDroppedTable != null) {
                end(ofDroppedTable);
            }
        }
        return fetch;
    }

    private void fetchTables(List<TableFetch> all, FetchCause.Method method)
            throws TransferException {
        List<TableFetch> left = all.stream().filter(fetch -> !fetch.isDone()).toList();
        if (left.isEmpty()) {
            return;
        }
        Map<TableStore, Integer> open = new HashMap<>(); // guarded by itself; never iterated
        left.forEach(fetch -> open.merge(fetch.table(), 1, Integer::sum));
        transfer.setTablesLeft(open.size());
        // Sources that send the same ranges take turns, so that each sees the disk space that is
        // left.
        int threads = method == FetchCause.Method.FILES ? 1 : environment.limits().sources();
        bySource(left, threads, fetch -> step(fetch, fetch::prepare));
        long bytesLeft = left.stream().mapToLong(TableFetch::bytesLeft).sum();
        long bytesDone = fetches.values().stream().mapToLong(TableFetch::bytesDone).sum();
        transfer.begin(earlierBytes + bytesDone, bytesLeft);
        if (method == FetchCause.Method.FILES_AND_ROWS) {
            long needed = left.stream().mapToLong(TableFetch::diskBytesNeeded).sum();
            transfers.requireCapacity(left.getFirst().table(), needed);
            LOG.info(
                    "{}: streaming about {} bytes of {} tables to this node",
                    transfer,
                    bytesLeft,
                    open.size());
        }
        bySource(
                left,
                threads,
                fetch -> {
                    step(fetch, fetch::run);
                    synchronized (open) {
                        open.computeIfPresent(fetch.table(), (_, n) -> n == 1 ? null : n - 1);
                        transfer.setTablesLeft(open.size());
                    }
                });
    }

    /// Runs the fetches of one source in turn, and several sources at a time. A source that fails does not stop the others.
    private void bySource(
            List<TableFetch> all, int threads, ParallelTasks.Action<TableFetch> action)
            throws TransferException {
        Map<UUID, List<TableFetch>> groups = new LinkedHashMap<>();
        all.forEach(
                each -> groups.computeIfAbsent(each.source(), _ -> new ArrayList<>()).add(each));
        ParallelTasks.runAll(
                environment.workers(),
                threads,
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

    public Transfer transfer() {
        return transfer;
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
