package io.helenus.engine.replication.relay;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.changefeed.capture.FeedScope;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.engine.storage.changefeed.RegionTag;
import io.helenus.engine.storage.changefeed.RelayCheckpointRow;
import io.helenus.engine.storage.changefeed.RelayCheckpointRow.Position;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A quarter of the token ring in the feed of one table, which one node of each region relays.
///
/// @param index from 0
public record FeedLane(ReplicatedTable base, ReplicatedTable log, int index) {
    /// As many as a DynamoDB stream has shards.
    static final int COUNT = 4;

    private static final int BUCKETS = ChangeStreams.BUCKETS / COUNT;

    /// By this node's current schema.
    ///
    /// @return null if the table has been dropped, or no longer has this log
    /// @throws RuntimeException if the table or the log is not open
    static @Nullable FeedLane find(TableCatalog tables, UUID table, UUID log, int index) {
        Lookup<ReplicatedTable> found = tables.lookup(table);
        return found.hasEnded() || !found.orElseThrow().changeFeed().history().logId().equals(log)
                ? null
                : new FeedLane(found.orElseThrow(), tables.lookup(log).orElseThrow(), index);
    }

    /// Whether the regions' feeds of a table can differ within their retention. May block.
    public static boolean differsByRegion(
            Coordinator coordinator, ReplicatedTable base, ReplicatedTable log) {
        return base.scope() != DecisionScope.CLUSTER
                || (base.replicas().spansDatacenters()
                        && new FeedLane(base, log, 0)
                                        .readCheckpoint(coordinator, ConsistencyLevel.QUORUM)
                                != null);
    }

    TokenRange tokens() {
        long first =
                index == 0 ? Long.MIN_VALUE : ChangeStreams.endOfBucket(index * BUCKETS - 1) + 1;
        return TokenRange.between(first, ChangeStreams.endOfBucket((index + 1) * BUCKETS - 1));
    }

    /// Not the end of a bucket, whose partition has many changes.
    private long checkpointToken() {
        return tokens().right() - 1;
    }

    /// The checkpoint of this node's region; null if it has none.
    @Nullable RelayCheckpointRow readCheckpoint(Coordinator coordinator, ConsistencyLevel level) {
        return read(coordinator, level, FeedScope.ofReads(base));
    }

    /// The mutations of the log that store the highest write timestamp that a region may have logged before its failover. A failback
    /// restores the region's feed without its registers, so this stands in for them. It expires with the changes before it.
    public static List<ByteWriter> timestampFloor(
            ReplicatedTable base, ReplicatedTable log, String region, long timestamp) {
        RelayCheckpointRow row = floorRow(region, timestamp);
        return IntStream.range(0, COUNT)
                .mapToLong(index -> new FeedLane(base, log, index).checkpointToken())
                .mapToObj(token ->
                        ChangeStreams.mutation(
                                token,
                                base.incarnation(),
                                row.key(token),
                                row.entry(timestamp, base.changeFeed().storedSeconds())))
                .toList();
    }

    /// Raises the [#timestampFloor] of this node's region, which is being added, if the table has been global before. Its feed
    /// then begins with changes that are later than some which it has yet to relay.
    void prepareNewRegion(Coordinator coordinator, long timestamp) {
        String region = base.replicas().localDatacenter();
        Predicate<RelayCheckpointRow> isOfEarlierPeriod =
                row ->
                        row.region() == RegionTag.of(region)
                                || row.sources().values().stream().anyMatch(Position::isFinished);
        if (find(coordinator, ConsistencyLevel.QUORUM, isOfEarlierPeriod) != null) {
            RelayCheckpointRow floor = floorRow(region, timestamp);
            new BookkeepingRows(coordinator, log, checkpointToken(), ConsistencyLevel.QUORUM)
                    .write(
                            base.incarnation(),
                            floor.key(checkpointToken()),
                            floor.entry(timestamp, base.changeFeed().storedSeconds()));
        }
    }

    private static RelayCheckpointRow floorRow(String region, long timestamp) {
        long key = ~RegionTag.of(region);
        return new RelayCheckpointRow(
                key, new TreeMap<>(Map.of(key, new Position(timestamp, Position.FINISHED))));
    }

    /// The [#timestampFloor] of this node's region, if it has one.
    long readTimestampFloor(Coordinator coordinator) {
        RelayCheckpointRow row =
                read(coordinator, ConsistencyLevel.LOCAL_QUORUM, ~FeedScope.ofReads(base));
        return row == null ? Long.MIN_VALUE : row.sources().firstEntry().getValue().nextMicros();
    }

    private @Nullable RelayCheckpointRow read(
            Coordinator coordinator, ConsistencyLevel level, long region) {
        return find(coordinator, level, row -> row.region() == region);
    }

    private @Nullable RelayCheckpointRow find(
            Coordinator coordinator,
            ConsistencyLevel level,
            Predicate<RelayCheckpointRow> isWanted) {
        List<RelayCheckpointRow> found = new ArrayList<>(1);
        new BookkeepingRows(coordinator, log, checkpointToken(), level)
                .read((id, entry, offset, length) -> {
                    RelayCheckpointRow row = RelayCheckpointRow.read(id, entry, offset, length);
                    if (row != null && isWanted.test(row)) {
                        found.add(row);
                    }
                    return found.isEmpty();
                });
        return found.isEmpty() ? null : found.getFirst();
    }

    void writeCheckpoint(Coordinator coordinator, RelayCheckpointRow row) {
        CoordinatorEnvironment environment = coordinator.environment();
        new BookkeepingRows(coordinator, log, checkpointToken(), ConsistencyLevel.LOCAL_QUORUM)
                .write(
                        base.incarnation(), // as an event, it needs no later schema
                        row.key(checkpointToken()),
                        row.entry(environment.clock().micros(), base.changeFeed().storedSeconds()));
    }
}
