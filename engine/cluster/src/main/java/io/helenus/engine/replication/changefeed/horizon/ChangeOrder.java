package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.changefeed.capture.FeedScope;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lookup.Lookup;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The entry point of the package: gives changes their times, and tells readers up to which time a feed is final. Any
/// thread; nothing blocks.
public final class ChangeOrder {
    /// Before every change.
    public static final long NO_HORIZON = 0;

    private static final long LAG_KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// A written partition of a table with a change feed.
    public record Partition(ReplicatedTable table, long token) {}

    private record Feed(
            UUID table, TableReplicas placement, ConsistencyLevel level, boolean isRegional) {
        Feed(ReplicatedTable table, ConsistencyLevel level) {
            this(table.id(), table.replicas(), level, FeedScope.isRegional(table, level));
        }
    }

    private final ReplicaClient calls;
    private final CoordinatorEnvironment environment;
    private final long origin;
    private final HorizonStatistics statistics = new HorizonStatistics();
    private final ChangeClock clock;
    private final RewindEvents rewinds;
    private final Holds holds;
    private final SnapshotFence snapshots;
    private final HorizonReplica local;
    private final HorizonMessages messages;
    private final HorizonFinder.Shared shared;
    private final StampedWrites writes;
    private final AuditCheckpoint checkpoint;
    private final Map<Feed, HorizonFinder> finders = new ConcurrentHashMap<>(); // in any order

    public ChangeOrder(
            StorageEngine storage,
            ReplicaClient calls,
            CoordinatorEnvironment environment,
            StampedWrites.Writer writer) {
        this.calls = calls;
        this.environment = environment;
        UUID host = environment.hostId();
        // One origin per process, because a restarted node may issue the same times again.
        origin =
                host.getMostSignificantBits()
                        ^ Long.reverse(host.getLeastSignificantBits())
                        ^ environment.wallMicros().getAsLong();
        clock = new ChangeClock(environment.wallMicros());
        HorizonRows rows = new HorizonRows(storage, calls.localWrites());
        ClockLimit limit = new ClockLimit(rows);
        checkpoint = new AuditCheckpoint(rows);
        rewinds = new RewindEvents(clock, limit, writer, environment);
        holds = new Holds(rows, environment, statistics);
        snapshots = new SnapshotFence(rows, clock, environment.nanoTime(), origin);
        local =
                new HorizonReplica(
                        clock,
                        limit,
                        new LoggedTimes(storage),
                        rewinds,
                        holds,
                        snapshots,
                        environment);
        messages = new HorizonMessages(local, environment, this::lead);
        ClockRounds clocks = new ClockRounds(clock, messages, calls);
        shared = new HorizonFinder.Shared(clock, local, clocks, messages, environment);
        writes = new StampedWrites(shared, limit, calls.failures(), origin);
        calls.localWrites()
                .fenceWith(
                        new ReplicaFence(clock, limit, local, snapshots, environment, statistics));
    }

    public StampedWrites writes() {
        return writes;
    }

    private CompletionStage<Long> lead(UUID id, ConsistencyLevel level) {
        return switch (environment.tables().lookup(id)) {
            case Lookup.Open(ReplicatedTable table) -> finder(table, level).lead();
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) ->
                    CompletableFuture.completedStage(NO_HORIZON);
        };
    }

    /// Finds a time up to which the table's acknowledged changes are final. While all nodes are up, it covers every
    /// write that was acknowledged before this call. It completes within 0.6 s, if necessary with an earlier horizon or
    /// [#NO_HORIZON], and fails with [CqlException.Unavailable] if a range has too few live replicas.
    public CompletionStage<Long> horizon(ReplicatedTable table, ConsistencyLevel level) {
        return finder(table, level).horizon();
    }

    /// Prepares a scan of the table. Once this has yielded true, every write that is or will be acknowledged is either on the
    /// replicas that acknowledge it, or in the feed after the horizon. It yields false if too few replicas respond.
    public CompletionStage<Boolean> fence(
            ReplicatedTable table, ConsistencyLevel level, long horizon) {
        UUID log = SnapshotFence.logOf(table);
        if (table.replicas().areHereOnly()) {
            snapshots.raiseAlone(log);
            return CompletableFuture.completedStage(true);
        }
        HorizonFinder finder = finder(table, level);
        // Holds protect the changes of a region, and its horizon must not fence the writes of other
        // tables.
        return new FenceRound(messages, environment, finder.wholeRing())
                .begin(
                        finder.peers(),
                        log,
                        FeedScope.isRegional(table, level) ? NO_HORIZON : horizon);
    }

    /// Whether the table has got a feed since a statement was bound to it, so that the statement's write has no change.
    public static boolean predatesFeed(ReplicatedTable bound) {
        return bound.store().changeLog() != null && !bound.changeFeed().isEnabled();
    }

    /// To be called before a write is acknowledged to its client.
    ///
    /// @param begunMicros by the wall clock
    /// @throws CqlException if the write has no change, and a snapshot of the feed may have missed it
    public void requireCaptured(
            ReplicatedTable bound, ConsistencyLevel level, WriteType type, long begunMicros) {
        if (!predatesFeed(bound)) {
            return;
        }
        Lookup<ReplicatedTable> current = environment.tables().lookup(bound.id());
        boolean isSlow =
                TimeUnit.MICROSECONDS.toNanos(environment.wallMicros().getAsLong() - begunMicros)
                        >= FenceRound.GRACE_NANOS;
        boolean mayHaveMissedFence =
                !current.hasEnded()
                        && !bound.replicas().areHereOnly()
                        && (isSlow || type == WriteType.CAS);
        if (snapshots.isFenced(current) || mayHaveMissedFence) {
            FencedWriteException failure = FencedWriteException.withoutChange();
            throw type == WriteType.CAS
                    ? calls.failures()
                            .unknown(
                                    level,
                                    0,
                                    bound.replicas().required(level),
                                    Objects.requireNonNull(failure.getMessage()))
                    : calls.failures().ofWrite(failure, level, type);
        }
    }

    private HorizonFinder finder(ReplicatedTable table, ConsistencyLevel level) {
        Feed feed = new Feed(table, level);
        HorizonFinder finder = finders.get(feed);
        if (finder == null) {
            finders.keySet().removeIf(old -> environment.tables().lookup(old.table()).hasEnded());
            finder =
                    finders.computeIfAbsent(
                            feed,
                            _ ->
                                    new HorizonFinder(
                                            shared,
                                            table.id(),
                                            table.replicas(),
                                            level,
                                            feed.isRegional()));
        }
        return finder;
    }

    /// The latest result of [#horizon] on this node, or [#NO_HORIZON]. Sends no request.
    public long knownHorizon(ReplicatedTable table, ConsistencyLevel level) {
        HorizonFinder finder = finders.get(new Feed(table, level));
        return finder == null ? NO_HORIZON : finder.known();
    }

    /// The latest change time that this node has issued or seen.
    public long seen() {
        return clock.seen();
    }

    /// Whether a position dates from a wrong clock that has been corrected, so that new changes precede it.
    ///
    /// @param horizon found at `QUORUM` after the position was received
    /// @param seenBefore the result of [#seen] before that; a horizon that has not passed it is old or held back
    public boolean isAbandoned(long position, long horizon, long seenBefore) {
        return horizon > seenBefore && rewinds.isAbandoned(position);
    }

    /// The times from which this node's clock was rewound, and after which it owes each feed a `load` event.
    public CompletionStage<List<Long>> rewinds() {
        return local.whenLoaded(() -> CompletableFuture.completedStage(rewinds.abandoned()));
    }

    /// Takes over one of the [#rewinds()] of a node that has left.
    public CompletionStage<Void> adoptRewind(long micros) {
        return local.whenLoaded(() -> rewinds.adopt(micros));
    }

    /// Raises this replica's fence to a horizon. A replica must wait for this before it reads changes up to that horizon.
    ///
    /// @param isRegional whether the horizon is that of this region alone
    public CompletionStage<Void> close(UUID log, long horizon, boolean isRegional) {
        return local.close(log, horizon, isRegional);
    }

    /// Whether [#isLate] may be called.
    public boolean isLoaded() {
        return local.isLoaded();
    }

    /// Completes when [#isLoaded] holds.
    public CompletionStage<Void> loaded() {
        return local.loaded();
    }

    /// Whether a consumer may have read past a change that this replica stores now.
    ///
    /// @param isFenced whether it is a client's write, which is never late if the replica acknowledges it
    public boolean isLate(ReplicatedTable log, long time, boolean isFenced) {
        return (!isFenced || clock.isClosed(time)) && time <= local.served.of(log);
    }

    /// To be called about once a second, for [#isLate].
    public void noteRingChanges() {
        local.served.refresh();
    }

    public AuditCheckpoint checkpoint() {
        return checkpoint;
    }

    /// Reserves a change time that is later than every change of the partitions that a quorum has stored. Call it when
    /// the resolver can already stop the operation, and no other write can be decided before it. The stage fails with a
    /// [CqlException]; the operation must then write nothing.
    ///
    /// @param level of an LWT; each table of a transaction has its own
    /// @param subject names the operation to the resolver of its kind
    public CompletionStage<ChangeHold> hold(
            List<Partition> partitions,
            ConsistencyLevel level,
            ChangeHold.Kind kind,
            byte[] subject,
            long timeoutNanos) {
        return local.whenLoaded(() -> {
            List<UUID> tables =
                    partitions.stream().map(each -> each.table().id()).distinct().toList();
            HoldEntry entry = new HoldEntry(new UUID(clock.issue(), origin), tables, kind, subject);
            if (partitions.stream().allMatch(each -> each.table().replicas().areHereOnly())) {
                return local.hold(entry)
                        .thenApply(_ -> held(entry, level, () -> local.release(entry.id())));
            }
            // The tables of a transaction can have different scopes.
            Map<ConsistencyLevel, Quorums> byLevel = new EnumMap<>(ConsistencyLevel.class);
            for (Partition each : partitions) {
                byLevel.computeIfAbsent(
                                kind == ChangeHold.Kind.LWT ? level : each.table().decisionLevel(),
                                Quorums::new)
                        .add(each.table().replicas(), each.token(), false);
            }
            return holdOn(
                    byLevel.values(),
                    entry,
                    kind == ChangeHold.Kind.LWT ? level : ConsistencyLevel.SERIAL,
                    timeoutNanos);
        });
    }

    private CompletionStage<ChangeHold> holdOn(
            Collection<Quorums> all, HoldEntry entry, ConsistencyLevel level, long timeoutNanos) {
        CompletableFuture<ChangeHold> result = new CompletableFuture<>();
        Map<ReplicaNode, CompletionStage<Long>> requests = new LinkedHashMap<>();
        for (Quorums quorums : all) {
            for (ReplicaNode node : quorums.live()) {
                requests.computeIfAbsent(node, _ -> messages.hold(node, entry, timeoutNanos));
            }
        }
        Runnable release = // after each response, so that it cannot overtake the hold
                () ->
                        requests.forEach((node, request) ->
                                Callbacks.whenComplete(
                                        request, (_, _) -> messages.release(node, entry.id())));
        AtomicInteger unmet = new AtomicInteger(all.size());
        for (Quorums quorums : all) {
            QuorumRound.run(
                    clock,
                    quorums,
                    (node, waiter) ->
                            Callbacks.whenComplete(
                                    Objects.requireNonNull(requests.get(node)),
                                    (time, failure) ->
                                            waiter.ended(failure == null ? time : 0, failure)),
                    isMet -> {
                        if (!isMet) {
                            release.run();
                            result.completeExceptionally(
                                    quorums.timeout(calls.failures(), WriteType.CAS));
                        } else if (unmet.decrementAndGet() == 0) {
                            result.complete(held(entry, level, release));
                        }
                    });
        }
        return result;
    }

    /// @param level at which the tables of the cluster's scope have the hold
    private ChangeHold held(HoldEntry entry, ConsistencyLevel level, Runnable release) {
        return new ChangeHold(
                batch -> writes.stamp(batch, clock.issue(), level),
                release,
                () -> holds.resolve(entry));
    }

    /// Names the resolver of the holds that their coordinators do not release. It runs on a thread that may block.
    public void resolveWith(ChangeHold.Kind kind, ChangeHold.Resolver resolver) {
        holds.resolveWith(kind, resolver);
    }

    /// Adopts the clock and the holds of a node whose ranges this one is about to stream. Completes after an fsync.
    public CompletionStage<Void> inherit(ReplicaNode source) {
        return messages.state(source, calls.timeouts().range().toNanos())
                .thenCompose(local::inherit);
    }

    /// Deletes this node's holds of tables that have left its data centre. They name partition keys, and may be unresolvable here.
    public CompletionStage<Void> discardHolds(Collection<UUID> tables) {
        return local.whenLoaded(() -> holds.discard(tables));
    }

    /// The largest distance from the present of the horizons that this node has lately returned to consumers.
    public long lagMicros() {
        long sinceNanos = environment.nanoTime().getAsLong() - LAG_KEPT_NANOS;
        return finders.values().stream()
                .mapToLong(each -> each.lagMicros(sinceNanos))
                .max()
                .orElse(0);
    }

    /// The number of holds that this node has as a replica.
    public int holds() {
        return holds.count();
    }

    public HorizonStatistics statistics() {
        return statistics;
    }
}
