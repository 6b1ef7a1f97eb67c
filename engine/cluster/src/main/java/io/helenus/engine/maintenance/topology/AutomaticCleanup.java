package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.compaction.OwnedTokens;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SSTableSlice;
import io.helenus.engine.maintenance.streaming.TransferEnvironment;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs cleanup after this node has lost token ranges, so that stale rows neither occupy the disk nor reappear when a
/// range comes back. [StaleRanges] carries the obligation over a restart. If a range comes back first, [#dropStaleRows]
/// removes its rows before it is streamed, or healing does if it is not streamed ([RegainedRanges]). If a table has left the data centre, [ReplicaErasure] follows. Any thread.
///
/// A range is lost only when its new replicas have it durably and serve its reads. Cleanup keeps pending ranges, so it
/// runs while nodes join or leave, and [TableOwnership] stops it only when this node gains a range. A node that leaves the
/// cluster keeps all its data. So does a keyspace without replicas, such as one with replication factor 0: its former
/// replicas have the only copies. For the same reason, the [DegradedRanges] are not cleaned up.
///
/// While the node loses ranges in steps, a *partial* cleanup follows each of them, as soon as the writes to them have ended. It flushes
/// nothing, leaves out the files that a later step would rewrite again, and lets the ranges stay stale. The complete cleanup follows
/// the last step.
final class AutomaticCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticCleanup.class);

    /// Lets late writes to a lost range arrive before the complete cleanup, and the reads end that do not notice a switch: those of
    /// repairs.
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// How often a cleanup that waits for a replica checks whether it is up.
    private static final long REPLICA_POLL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final TransferEnvironment environment;
    private final Compactions compactions;
    private final ReplicaErasure erasure;
    private final RegainedRanges regains;
    private final UUID self;
    private final AtomicLong freedBytes = new AtomicLong();
    private final BackgroundTask task;
    private final StaleRanges stale; // guarded by this, as the rest
    private final Set<String> dropping = new HashSet<>(); // group ids; never iterated
    private final List<ReplicationGroup> dropped = new ArrayList<>(); // before their erasure

    /// What this node has lost in each change of its ranges within the quiet period, oldest first.
    private final Deque<Map<String, RangeSet>> recent = new ArrayDeque<>();

    /// Likewise until the writes from before it have ended. A write that reads first, for a view or a counter, still needs these rows.
    private final Deque<Map<String, RangeSet>> written = new ArrayDeque<>();

    /// The groups with stale ranges from a step that was not the last. Never iterated.
    private final Set<String> stepping = new HashSet<>();

    /// The groups with stale ranges that this node serves again, and that a table has yet to record as missing. Never iterated.
    private final Set<String> unmarked = new HashSet<>();

    /// When each group's oldest stale range was lost, in wall-clock microseconds. Unknown after a restart. Never iterated.
    private final Map<String, Long> lostSince = new HashMap<>();

    private long
            layout; // counts the changes of this node's ranges; a cleanup for an earlier one ends
    private boolean isPolling; // for a replica that is down
    private long losses; // counts those that may have taken a range away

    private AutomaticCleanup(
            TransferEnvironment environment,
            Compactions compactions,
            ReplicaErasure erasure,
            MetadataFiles files) {
        this.environment = environment;
        this.compactions = compactions;
        this.erasure = erasure;
        regains = new RegainedRanges(environment);
        self = environment.cluster().hostId();
        stale = new StaleRanges(files);
        BackgroundTasks tasks = environment.tasks();
        task =
                tasks.define(
                                "auto_cleanup",
                                "Removing the rows of token ranges that this node has lost")
                        .runOn(environment.workers())
                        .retryWith(Backoff.fixed(RETRY_NANOS))
                        .build(this::run);
    }

    /// Resumes a cleanup that the last process has not finished.
    static AutomaticCleanup start(
            TransferEnvironment environment,
            Compactions compactions,
            ReplicaErasure erasure,
            MetadataFiles files) {
        AutomaticCleanup cleanup = new AutomaticCleanup(environment, compactions, erasure, files);
        cleanup.resume();
        return cleanup;
    }

    /// Since the node started.
    long freedBytes() {
        return freedBytes.get();
    }

    private synchronized void resume() {
        ClusterState state = environment.cluster().current();
        if (state == null) {
            return;
        }
        Map<String, RangeSet> foreign = new TreeMap<>();
        if (stale.expectsLosses()) {
            for (ReplicationGroup group : state.placedGroups()) {
                if (!isUntouched(state, group)) {
                    foreign.put(group.id(), owned(state, group).complement());
                }
            }
            foreign.values().removeIf(RangeSet::isEmpty);
        }
        healServedRanges(state, state);
        recordLosses(foreign, state);
        beginQuietPeriod(foreign);
    }

    /// Whether a table of other data centres has no rows here, so that it needs no erasure.
    private boolean isUntouched(ClusterState state, ReplicationGroup group) {
        TableSchema owner = group.owner();
        return owner != null
                && state.excludes(owner.id(), self)
                && group.storedTables().stream().allMatch(this::hasNoRows);
    }

    private boolean hasNoRows(TableSchema table) {
        return switch (environment.storage().lookup(table.id())) {
            case Lookup.Open(TableStore store) ->
                    store.sstables().isEmpty() && store.memtableEntries() == 0;
            case Lookup.Ended(_) -> true;
            case Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> false;
        };
    }

    /// To be called with each change of the cluster metadata. May fsync.
    synchronized void changed(ClusterState before, ClusterState after) {
        noteDropped(before, after);
        Map<String, RangeSet> lost = carriedOver(before.schema(), after.schema());
        boolean isCarriedOver = !lost.isEmpty();
        if (!isCarriedOver && TableOwnership.isSameLayout(before, after)) {
            return;
        }
        lostRanges(before, after).forEach((id, ranges) -> lost.merge(id, ranges, RangeSet::plus));
        lost.keySet().stream().filter(id -> losesMore(after, id)).forEach(stepping::add);
        healServedRanges(before, after);
        lostSince.keySet().retainAll(stale.groups());
        // A snapshot may skip a loss of any age, and another group's ranges keep theirs.
        if (after.epoch() == before.epoch() + 1 && !isCarriedOver) {
            lost.keySet().stream()
                    .filter(id -> stale.of(id).isEmpty())
                    .forEach(id -> lostSince.put(id, environment.storage().wallMicros()));
        } else {
            lostSince.clear();
        }
        recordLosses(lost, after);
        if (before.operations().handovers().isEmpty()
                && !after.operations().handovers().isEmpty()) {
            task.runAfter(0); // cuts the files that span many steps
        }
        if (!lost.isEmpty() || after.epoch() != before.epoch() + 1) {
            losses++;
        }
        if (!lost.isEmpty() || TableOwnership.mayHaveGained(before, after, self)) {
            layout++;
            beginQuietPeriod(lost);
        } else if (!stale.isEmpty() || !dropped.isEmpty()) {
            task.runAfter(QUIET_NANOS); // an operation that has held the cleanup up may have ended
        }
    }

    private boolean losesMore(ClusterState state, String id) {
        ReplicationGroup group = state.schema().group(id);
        return group != null && !TableOwnership.departing(state, group, self).isEmpty();
    }

    /// The drop of a table removes its own files, but not its share of the others.
    private void noteDropped(ClusterState before, ClusterState after) {
        if (stale.isEmpty()) {
            return;
        }
        for (TableSchema table : before.schema().tablesNotIn(after.schema())) {
            ReplicationGroup group = before.schema().group(table.id().toString());
            if (group != null
                    && after.schema().table(table.id()) == null
                    && !stale.of(group.id()).isEmpty()
                    && before.excludes(table.id(), self)) {
                dropped.add(group);
                beginQuietPeriod(Map.of());
            }
        }
    }

    private void eraseDropped() throws IOException {
        for (ReplicationGroup group : droppedGroups()) {
            // A restore may have created a table with the same id.
            if (environment.cluster().state().schema().counterpartOf(group) == null) {
                erasure.erase(group, RangeSet.ALL);
                logErased(group);
            }
            synchronized (this) {
                dropped.removeFirst();
            }
        }
    }

    private synchronized List<ReplicationGroup> droppedGroups() {
        return List.copyOf(dropped);
    }

    private static void logErased(ReplicationGroup group) {
        LOG.info(
                "{} has left this data centre, and its data is erased from this node",
                group.title());
    }

    /// The stale ranges that tables bring along when they change their group.
    private Map<String, RangeSet> carriedOver(Schema before, Schema after) {
        Map<String, RangeSet> carried = new TreeMap<>();
        for (TableSchema table :
                stale.isEmpty() ? List.<TableSchema>of() : after.tablesNotIn(before)) {
            ReplicationGroup was = before.groupOf(table.id());
            String id = Objects.requireNonNull(after.groupOf(table.id())).id();
            if (was != null && !was.id().equals(id) && !stale.of(was.id()).isEmpty()) {
                carried.merge(id, stale.of(was.id()), RangeSet::plus);
            }
        }
        return carried;
    }

    /// Hands the stale ranges that this node serves again over to healing, before their record here ends. That precedes the requests of
    /// other nodes, which wait for the listeners of their epoch.
    private synchronized void healServedRanges(ClusterState before, ClusterState after) {
        unmarked.clear();
        for (String id : stale.groups()) {
            ReplicationGroup group = after.schema().group(id);
            ReplicationGroup old = before.schema().group(id);
            // A group without replicas has had no deletions.
            if (group == null
                    || (old != null
                            && !OperationChecks.hasReplicas(before.ring(), before.readBy(old)))) {
                continue;
            }
            RangeSet served = stale.of(id).minus(notServed(after, id, stale.of(id)));
            if (!served.isEmpty() && !regains.requireHealing(group, served)) {
                unmarked.add(id);
            }
        }
    }

    private void recordLosses(Map<String, RangeSet> lost, ClusterState after) {
        try {
            if (!lost.isEmpty()) {
                stale.add(lost);
            }
            stale.retain((id, all) -> unmarked.contains(id) ? all : notServed(after, id, all));
            stale.expectLosses(after.nextToMove() != null || !after.relocations().isEmpty());
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record the token ranges that this node has lost; run nodetool cleanup if it restarts before its cleanup",
                    e);
        }
    }

    private Map<String, RangeSet> lostRanges(ClusterState before, ClusterState after) {
        Map<String, RangeSet> lost = new TreeMap<>();
        for (ReplicationGroup group : after.schema().groups()) {
            ReplicationGroup old = before.schema().counterpartOf(group);
            if (old != null && !group.isSystem() && !group.isEmpty()) {
                RangeSet kept =
                        skipsStartOfStreaming(before, after, group.id())
                                ? new RangeSet(OwnedRanges.natural(after, group, self))
                                : owned(after, group);
                lost.put(group.id(), owned(before, old).minus(kept));
            }
        }
        lost.values().removeIf(RangeSet::isEmpty);
        return lost;
    }

    /// Whether a snapshot leads into another movement, whose pending ranges this node may have lost in between. Rows that
    /// it has streamed for the same movement must stay: it may have reported them as complete.
    private static boolean skipsStartOfStreaming(
            ClusterState before, ClusterState after, String group) {
        if (after.epoch() == before.epoch() + 1) {
            return false;
        }
        ClusterNode subject = after.nextToMove();
        Relocation relocation = after.relocations().get(group);
        if ((subject != null && after.streamsAs(before))
                || (relocation != null && ReplicationStreams.isSameChange(before, after, group))) {
            return false;
        }
        return (subject != null && after.isStreamingFor(subject))
                || (relocation != null && !relocation.hasMoved());
    }

    /// A range can come back without streaming, as after `assassinate`. Its rows may be the last copy then, so cleanup leaves them.
    private RangeSet notServed(ClusterState state, String id, RangeSet ranges) {
        ReplicationGroup group = state.schema().group(id);
        return group == null
                ? RangeSet.EMPTY
                : ranges.minus(new RangeSet(OwnedRanges.natural(state, group, self)));
    }

    /// The stale ranges of which this node is a pending replica again.
    synchronized RangeSet regained(ClusterState state, String id) {
        ReplicationGroup group = state.schema().group(id);
        return group == null || stale.of(id).isEmpty()
                ? RangeSet.EMPTY
                : notServed(state, id, stale.of(id).intersect(owned(state, group)));
    }

    /// Removes the rows of regained ranges that are about to be streamed: the other replicas may have purged the
    /// tombstones that shadow them. Blocks.
    ///
    /// This also removes what the node has received as a pending replica. The sources have those writes once they have
    /// ended, so the ranges stay stale, and streaming waits, for that long. Of [DegradedRanges], the rows stay for which
    /// the sources still have every tombstone, because they may lack the rows.
    ///
    /// @throws IllegalStateException if it has to be tried again
    void dropStaleRows(List<RangeFetch.Part> parts) {
        Map<String, RangeSet> streamed = new TreeMap<>();
        Schema schema = environment.cluster().state().schema();
        for (RangeFetch.Part part : parts) {
            if (part.isPending() && !part.from().isEmpty()) {
                RangeSet ranges = new RangeSet(part.ranges());
                // A table may have taken its stale ranges to another group since the plan was made.
                part.group().tables().stream()
                        .map(table -> schema.groupOf(table.id()))
                        .filter(Objects::nonNull)
                        .map(ReplicationGroup::id)
                        .distinct()
                        .forEach(id -> streamed.merge(id, ranges, RangeSet::plus));
            }
        }
        streamed.forEach(this::dropStaleRows);
    }

    private void dropStaleRows(String id, RangeSet streamed) {
        ClusterState state;
        RangeSet ranges;
        long begun;
        OptionalLong lostMicros;
        synchronized (this) {
            state = environment.cluster().state();
            ranges = regained(state, id).intersect(streamed);
            begun = losses;
            lostMicros =
                    lostSince.containsKey(id)
                            ? OptionalLong.of(lostSince.get(id))
                            : OptionalLong.empty();
            if (ranges.isEmpty()) {
                return;
            }
            if (!dropping.add(id)) {
                throw new IllegalStateException(
                        "the stale rows of %s are being removed"
                                .formatted(state.schema().group(id)));
            }
        }
        try {
            OwnedTokens kept =
                    _ -> notServed(environment.cluster().state(), id, ranges).complement().ranges();
            ReplicationGroup group = Objects.requireNonNull(state.schema().group(id));
            boolean keepsRecent =
                    !regains.degraded(state, group).intersect(ranges).isEmpty()
                            && !hasLeftDatacenter(state, group);
            List<TableSchema> left =
                    cleanUp(
                            group,
                            ranges,
                            () -> hasLostNothingSince(begun),
                            kept,
                            table ->
                                    keepsRecent
                                            ? regains.mayHaveDeletedRows(table, lostMicros)
                                            : _ -> true);
            if (!left.isEmpty()) {
                throw new IOException(
                        "tables %s have a corrupt SSTable or are not open".formatted(left));
            }
            if (hasLeftDatacenter(state, group)) {
                erasure.discardDecisions(group, ranges);
            }
            var _ = TopologyChangeDriver.await(environment.writeBarrier().earlierWrites());
            synchronized (this) {
                if (!hasLostNothingSince(begun)) {
                    throw new IOException("token ranges have moved again");
                }
                stale.retain((each, all) -> each.equals(id) ? all.minus(ranges) : all);
            }
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot remove the stale rows of %s: %s"
                            .formatted(state.schema().group(id), e.getMessage()),
                    e);
        } finally {
            synchronized (this) {
                dropping.remove(id);
            }
        }
    }

    private RangeSet owned(ClusterState state, ReplicationGroup group) {
        return new RangeSet(OwnedRanges.of(state, group, self));
    }

    private synchronized void beginQuietPeriod(Map<String, RangeSet> lost) {
        if (stale.isEmpty() && dropped.isEmpty()) {
            return;
        }
        CompletionStage<Void> writes = environment.writeBarrier().earlierWrites();
        recent.add(lost);
        written.add(lost);
        Callbacks.whenComplete(writes, (_, _) -> release(lost, written));
        environment
                .timer()
                .after(
                        QUIET_NANOS,
                        () -> Callbacks.whenComplete(writes, (_, _) -> release(lost, recent)));
    }

    private synchronized void release(Map<String, RangeSet> lost, Deque<Map<String, RangeSet>> in) {
        in.remove(lost);
        task.runAfter(0);
    }

    private synchronized boolean hasLostNothingSince(long count) {
        return losses == count;
    }

    private synchronized boolean isCurrent(long scheduled) {
        return !stale.isEmpty() && layout == scheduled;
    }

    private Next run() {
        long scheduled;
        boolean isQuiet;
        synchronized (this) {
            scheduled = layout;
            isQuiet = recent.isEmpty();
        }
        ClusterState state = environment.cluster().current();
        ClusterNode node = state == null ? null : state.node(self);
        if (state == null
                || node == null
                || node.state().shown() == NodeState.LEAVING
                || !state.servesReads(node)) {
            return Next.IDLE; // the next step of its own operation schedules it again
        }
        Set<UUID> down = regains.downNodes(state);
        try {
            if (isQuiet) {
                eraseDropped();
            }
            Set<String> incomplete = new HashSet<>();
            List<IOException> failures = new ArrayList<>();
            for (ReplicationGroup group : state.schema().groups()) {
                if (group.isSystem()
                        || !OperationChecks.hasReplicas(state.ring(), group.replication())) {
                    continue;
                }
                RangeSet held = held(state, group);
                if (!held.isEmpty()) {
                    runAgainUnlessStillDown(down);
                }
                if (!isQuiet || !held.isEmpty() || awaitsLastStep(state, group.id())) {
                    failures.addAll(cleanUpPartly(state, group, held));
                    incomplete.add(group.id());
                } else if (!cleanUpCompletely(state, group, scheduled)) {
                    incomplete.add(group.id());
                }
            }
            if (isQuiet) {
                finish(state, scheduled, incomplete);
            }
            if (!failures.isEmpty()) {
                throw failures.getFirst();
            }
        } catch (IOException | RuntimeException e) {
            if (isCurrent(scheduled) || !droppedGroups().isEmpty()) {
                LOG.warn(
                        "Automatic cleanup is incomplete: {}; retrying in a minute",
                        e.getMessage());
                return Next.failed(String.valueOf(e.getMessage()));
            }
        }
        return Next.IDLE;
    }

    private synchronized void runAgainUnlessStillDown(Set<UUID> down) {
        if (!isPolling) {
            isPolling = true;
            environment.timer().after(REPLICA_POLL_NANOS, () -> poll(down));
        }
    }

    /// A run reads the index of every SSTable, so it waits for a node to come or go.
    private synchronized void poll(Set<UUID> down) {
        isPolling = false;
        if (down.isEmpty() || !down.equals(regains.downNodes(environment.cluster().state()))) {
            task.runAfter(0);
        } else if (!stale.isEmpty()) {
            runAgainUnlessStillDown(down);
        }
    }

    /// The stale ranges whose rows stay for now, because a replica that is down may have lost its copy.
    private synchronized RangeSet held(ClusterState state, ReplicationGroup group) {
        RangeSet lost = stale.of(group.id());
        return lost.isEmpty() || hasLeftDatacenter(state, group)
                ? RangeSet.EMPTY
                : lost.minus(owned(state, group)).intersect(regains.degraded(state, group));
    }

    /// A group without stale ranges waits too, or each step would flush its tables.
    private synchronized boolean awaitsLastStep(ClusterState state, String id) {
        return stepping.contains(id)
                ? losesMore(state, id)
                : stale.of(id).isEmpty() && !state.operations().handovers().isEmpty();
    }

    /// The stale ranges that no request needs any more.
    private synchronized RangeSet due(String id) {
        RangeSet due = stale.of(id);
        for (Map<String, RangeSet> lost : stepping.contains(id) ? written : recent) {
            due = due.minus(lost.getOrDefault(id, RangeSet.EMPTY));
        }
        return due;
    }

    /// Keeps what the node loses after this call, and what it regains before a cleanup begins.
    private OwnedTokens allBut(RangeSet foreign) {
        return table -> {
            RangeSet owned =
                    new RangeSet(TableOwnership.of(environment.cluster().state(), table, self));
            return foreign.minus(owned).complement().ranges();
        };
    }

    /// One table's failure does not stop the others, whose cleanup may free the space that it lacks.
    ///
    /// @return the failures
    private List<IOException> cleanUpPartly(
            ClusterState state, ReplicationGroup group, RangeSet held) throws IOException {
        RangeSet due = due(group.id()).minus(held);
        if (due.isEmpty() && !losesMore(state, group.id())) {
            return List.of();
        }
        List<IOException> failures = new ArrayList<>();
        for (TableSchema schema : group.storedTables()) {
            switch (environment.storage().lookup(schema.id())) {
                case Lookup.Open(TableStore table) -> {
                    try {
                        recordRemoved(
                                table,
                                TopologyChangeDriver.await(
                                        compactions.partialCleanup(table, allBut(due))));
                    } catch (IOException e) {
                        if (Thread.currentThread().isInterrupted()) {
                            throw e;
                        }
                        failures.add(e);
                    }
                }
                case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> {}
            }
        }
        return failures;
    }

    /// @return false if a table may still have foreign rows
    private boolean cleanUpCompletely(ClusterState state, ReplicationGroup group, long scheduled)
            throws IOException {
        RangeSet foreign = owned(state, group).complement();
        boolean isComplete =
                cleanUp(group, foreign, () -> isCurrent(scheduled), allBut(foreign), _ -> _ -> true)
                        .isEmpty();
        if (needsErasure(state, group, scheduled)) {
            erasure.erase(group, foreign);
            if (isComplete) {
                logErased(group);
            }
        }
        return isComplete;
    }

    private void recordRemoved(TableStore table, Compactions.Outcome outcome) {
        freedBytes.addAndGet(Math.max(0, outcome.bytesIn() - outcome.bytesOut()));
        logRemoved(table, outcome);
    }

    private static void logRemoved(TableStore table, Compactions.Outcome outcome) {
        if (outcome.bytesIn() > outcome.bytesOut()) {
            LOG.info(
                    "Table {}: cleanup has removed the rows of token ranges that this node has lost, {} bytes",
                    table,
                    outcome.bytesIn() - outcome.bytesOut());
        }
    }

    private synchronized boolean needsErasure(
            ClusterState state, ReplicationGroup group, long scheduled) {
        return isCurrent(scheduled)
                && !stale.of(group.id()).isEmpty()
                && hasLeftDatacenter(state, group)
                && owned(state, group).isEmpty();
    }

    /// Whether the group has its own replication, by which no reads go to this node's data centre.
    private boolean hasLeftDatacenter(ClusterState state, ReplicationGroup group) {
        Map<String, Integer> factors = state.readBy(group).factorByDatacenter();
        String datacenter = Objects.requireNonNull(state.node(self)).location().dataCenter();
        return group.owner() != null
                && !factors.isEmpty()
                && factors.getOrDefault(datacenter, 0) == 0;
    }

    /// @param isWanted once it is false, no further table is cleaned up
    /// @param chosen selects the files of a table
    /// @return the tables that may still have foreign rows, because cleanup could not read them
    private List<TableSchema> cleanUp(
            ReplicationGroup group,
            RangeSet foreign,
            BooleanSupplier isWanted,
            OwnedTokens kept,
            Function<TableSchema, Predicate<SSTable>> chosen)
            throws IOException {
        List<TableSchema> left = new ArrayList<>();
        for (TableSchema schema : group.storedTables()) {
            if (foreign.isEmpty() || !isWanted.getAsBoolean()) {
                break;
            }
            TableStore table;
            switch (environment.storage().lookup(schema.id())) {
                case Lookup.Open(TableStore open) -> table = open;
                case Lookup.Ended(_) -> {
                    continue;
                }
                case Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> {
                    left.add(schema);
                    continue;
                }
            }
            long lapses = table.verification().lapses();
            var _ = TopologyChangeDriver.await(table.flush());
            if (hasDataIn(table, foreign) && isWanted.getAsBoolean()) {
                Compactions.Outcome outcome =
                        TopologyChangeDriver.await(
                                compactions.cleanup(table, kept, chosen.apply(schema)));
                if (outcome.stopped() > 0) {
                    throw new IOException("the cleanup of table %s was stopped".formatted(table));
                }
                recordRemoved(table, outcome);
            }
            // Healing copies the intact blocks of a corrupt SSTable, and then causes a lapse.
            if (hasDamageIn(table, foreign) || table.verification().lapses() != lapses) {
                left.add(schema);
            }
        }
        return left;
    }

    private static boolean hasDamageIn(TableStore table, RangeSet ranges) {
        return table.coverage().obstacle(Purpose.FINISH_CLEANUP, ranges) != null;
    }

    /// Cleanup holds up the other compactions of the table, so it is skipped where it would remove nothing.
    private static boolean hasDataIn(TableStore table, RangeSet ranges) {
        List<SSTable> pinned = SSTableSlice.pinAll(table);
        try {
            return pinned.stream()
                    .anyMatch(file -> file.isDamaged() || new SSTableSlice(file, ranges).hasData());
        } finally {
            pinned.forEach(SSTable::release);
        }
    }

    /// @param incomplete the ids of the groups whose ranges stay stale, for the cleanup after the next restart or change of the ring
    private synchronized void finish(ClusterState state, long scheduled, Set<String> incomplete)
            throws IOException {
        if (isCurrent(scheduled)) {
            healServedRanges(state, state);
            stale.retain((id, all) ->
                    incomplete.contains(id) || unmarked.contains(id) ? all : regained(state, id));
            stepping.retainAll(incomplete);
        }
    }
}
