package io.helenus.engine.replication.relay;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.changefeed.capture.FeedScope;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.RegionTag;
import io.helenus.engine.storage.changefeed.RelayCheckpointRow;
import io.helenus.engine.storage.changefeed.RelayCheckpointRow.Position;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Relays the changes of all other regions in one [FeedLane], a page of each at a time, and stores the checkpoint. One thread at a
/// time, which blocks; any thread may ask for its lag.
final class LaneRelay {
    private static final Logger LOG = LoggerFactory.getLogger(LaneRelay.class);

    /// The pause after a page with changes. It doubles with each empty one.
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /// An idle lane stores its checkpoint this often in a retention, and at least once a minute.
    private static final int CHECKPOINTS_PER_RETENTION = 24;

    private static final int MINUTE_SECONDS = 60;

    private final CoordinatorComponents replication;
    private final CoordinatorEnvironment environment;
    private final PageExchange pages;
    private final Executor workers;

    private final SortedMap<Long, Position> positions = new TreeMap<>(); // by the source's tag
    private final Map<Long, PageRelay> unfinished = new TreeMap<>();

    /// How far the local copy of a failed-over region's log has been relayed. The region may have earlier changes that never arrived,
    /// which its failback adds to the log. So its entry in `positions` stays, and the relay continues from there when it is back.
    private final Map<Long, Position> copyPositions = new TreeMap<>();

    private Set<Long> failedOver = Set.of(); // tags; never iterated
    private long timestampFloor;
    private long preparedMicros; // the addition of this region for which the floor was last raised
    private boolean isLoaded;
    private boolean isCheckpointDue;
    private long checkpointNanos;
    private long pauseNanos = PAUSE_NANOS_MIN;
    private int failures; // moves the requests on to another node

    private volatile long owedMicros = Position.FINISHED;

    LaneRelay(CoordinatorComponents replication, PageExchange pages, Executor workers) {
        this.replication = replication;
        this.pages = pages;
        this.workers = workers;
        environment = replication.coordinator.environment();
    }

    /// The earliest time of a change that this region's feed may lack.
    long owedMicros() {
        return owedMicros;
    }

    /// @param lost the data centres that are failed over
    /// @param addedMicros when this region began to serve the table; 0 if this node has not seen that
    /// @return the pause before the next step
    /// @throws RuntimeException if a source has failed; the others have advanced
    long step(FeedLane lane, Set<String> lost, long addedMicros) {
        String local = environment.replicas().datacenter();
        if (!lane.base().replicas().hasReplicasIn(local)) { // it is being streamed
            if (!lost.contains(local)) {
                lane.prepareNewRegion(replication.coordinator, now());
            }
            return PAUSE_NANOS_MAX;
        }
        if (addedMicros > preparedMicros) {
            lane.prepareNewRegion(replication.coordinator, addedMicros);
            preparedMicros = addedMicros;
            isLoaded = false;
        }
        Map<Long, String> regions = updateSources(lane);
        failedOver =
                lost.stream()
                        .map(RegionTag::of)
                        .filter(source -> !regions.containsKey(source))
                        .collect(Collectors.toSet());
        publishLag(); // a request can take seconds
        RuntimeException failure = null;
        pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
        for (long source : List.copyOf(positions.keySet())) {
            try {
                advance(lane, source, regions.get(source));
            } catch (RuntimeException e) {
                failures++;
                failure = e;
            }
        }
        publishLag();
        storeCheckpoint(lane);
        if (failure != null) {
            throw failure;
        }
        return pauseNanos;
    }

    private void publishLag() {
        owedMicros =
                positions.keySet().stream()
                        .map(this::position)
                        .mapToLong(Position::owedMicros)
                        .min()
                        .orElse(Position.FINISHED);
    }

    private Position position(long source) {
        Position confirmed = Objects.requireNonNull(positions.get(source));
        return failedOver.contains(source)
                ? copyPositions.getOrDefault(source, confirmed)
                : confirmed;
    }

    /// @return the names of the table's other regions, by their tags
    private Map<Long, String> updateSources(FeedLane lane) {
        if (!isLoaded) {
            RelayCheckpointRow stored =
                    lane.readCheckpoint(replication.coordinator, ConsistencyLevel.LOCAL_QUORUM);
            positions.putAll(stored == null ? Map.of() : stored.sources());
            timestampFloor = lane.readTimestampFloor(replication.coordinator);
            isLoaded = true;
            checkpointNanos = environment.nanoTime().getAsLong();
        }
        Map<Long, String> regions = new TreeMap<>();
        FeedScope.regions(lane.base()).forEach(name -> regions.put(RegionTag.of(name), name));
        regions.remove(FeedScope.ofReads(lane.base()));
        if (lane.base().scope() != DecisionScope.CLUSTER) {
            for (long source : regions.keySet()) {
                Position known = positions.get(source);
                if (known == null || known.isFinished()) {
                    positions.put(
                            source, new Position(known == null ? 0 : known.nextMicros(), now()));
                    isCheckpointDue = true;
                }
            }
        }
        return regions;
    }

    /// @param region null if it has left the keyspace
    private void advance(FeedLane lane, long source, @Nullable String region) {
        if (region != null && copyPositions.remove(source) != null) {
            unfinished.remove(source);
        }
        Position at = position(source);
        PageRelay relay = at.isFinished() ? null : unfinished.get(source);
        if (relay == null && !at.isFinished()) {
            relay = fetch(lane, source, region, at);
        }
        if (relay == null) {
            return;
        }
        unfinished.put(source, relay);
        if (failedOver.contains(source)) {
            copyPositions.putIfAbsent(source, at);
        }
        relay.run(lane, timestampFloor);
        unfinished.remove(source);
        ChangePage.End end = relay.page.end();
        boolean isFinished =
                region == null
                        ? end == ChangePage.End.AT_PRESENT || end == ChangePage.End.FINISHED
                        : end == ChangePage.End.FINISHED
                                && lane.base().scope() == DecisionScope.CLUSTER;
        (failedOver.contains(source) ? copyPositions : positions)
                .put(
                        source,
                        new Position(
                                relay.page.nextMicros(),
                                isFinished ? Position.FINISHED : at.sinceMicros()));
        isCheckpointDue |= isFinished || relay.hasWork();
        if (end == ChangePage.End.FULL) {
            pauseNanos = 0;
        } else if (relay.hasWork()) {
            pauseNanos = Math.min(pauseNanos, PAUSE_NANOS_MIN);
        }
    }

    /// @return null if the region has no live node
    private @Nullable PageRelay fetch(
            FeedLane lane, long source, @Nullable String region, Position at) {
        long oldest = oldestRelayable(lane.base());
        long from = Math.max(at.nextMicros(), oldest);
        ChangePage page;
        if (region == null) {
            page = pages.readCopy(source, lane, from);
        } else {
            List<ReplicaNode> live =
                    environment.replicas().others().stream()
                            .filter(node -> node.isUp() && node.datacenter().equals(region))
                            .toList();
            if (live.isEmpty()) {
                return null;
            }
            int choice =
                    Math.floorMod(
                            lane.log().id().hashCode() + lane.index() + failures, live.size());
            page = pages.request(live.get(choice), lane, from);
        }
        // The table lacks a failed-over region's missing changes too, unless that region returns.
        boolean isLost = failedOver.contains(source) || copyPositions.containsKey(source);
        boolean hasGap = at.owedMicros() < oldest && !isLost;
        if (hasGap) {
            LOG.warn(
                    "The change feed of table {} may lack {} s of changes from {}, which expired before they were relayed. Its consumers get a load event or TrimmedDataAccessException, and must read the table again",
                    lane.base().store(),
                    TimeUnit.MICROSECONDS.toSeconds(oldest - at.owedMicros()),
                    region == null ? "a former region" : "region " + region);
        }
        return new PageRelay(replication, workers, page, hasGap);
    }

    /// An older change may have expired, or could undo a deletion whose tombstone and register have been purged.
    private long oldestRelayable(ReplicatedTable base) {
        long graceMicros = TimeUnit.SECONDS.toMicros(Math.max(MINUTE_SECONDS, base.graceSeconds()));
        return Math.max(base.changeFeed().startMicros(now()), now() - graceMicros);
    }

    /// It is rewritten during a cut too, so that it does not expire.
    private void storeCheckpoint(FeedLane lane) {
        int seconds =
                Math.clamp(
                        lane.base().changeFeed().ttlSeconds() / CHECKPOINTS_PER_RETENTION,
                        1,
                        MINUTE_SECONDS);
        long nowNanos = environment.nanoTime().getAsLong();
        boolean isOld = nowNanos - checkpointNanos >= TimeUnit.SECONDS.toNanos(seconds);
        if (isCheckpointDue
                || (isOld && !positions.values().stream().allMatch(Position::isFinished))) {
            lane.writeCheckpoint(
                    replication.coordinator,
                    new RelayCheckpointRow(FeedScope.ofReads(lane.base()), positions));
            isCheckpointDue = false;
            checkpointNanos = nowNanos;
        }
    }

    private long now() {
        return environment.clock().micros();
    }
}
