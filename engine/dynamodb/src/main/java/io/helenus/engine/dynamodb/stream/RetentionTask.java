package io.helenus.engine.dynamodb.stream;

import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.table.ItemStream;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.dynamodb.table.ItemTables;
import io.helenus.engine.dynamodb.table.StreamSwitch;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.storage.metadatalog.SchemaListener;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// The background task that extends the [QuietPeriods] of shards before their records expire, and switches off the feeds of
/// disabled streams afterwards. Every replica of a shard's periods extends them. It is idle while no stream has shards.
final class RetentionTask implements SchemaListener {
    /// All but one of them may fail.
    private static final int VISITS_PER_RETENTION = 24;

    private static final long INTERVAL_MICROS_MIN = TimeUnit.MILLISECONDS.toMicros(500);

    /// Records expire by the wall clock, which can jump.
    private static final long PAUSE_MICROS_MAX = TimeUnit.MINUTES.toMicros(1);

    private final Backend backend;
    private final ItemTables tables;
    private final BackgroundTask task;
    private Map<UUID, Long> visitedMicros = Map.of(); // by change log; used only by the task
    private volatile boolean isClosed;

    RetentionTask(Backend backend, ItemTables tables) {
        this.backend = backend;
        this.tables = tables;
        task =
                backend.tasks()
                        .define("dynamodb_streams", "Maintaining the retention of DynamoDB streams")
                        .runOn(backend.threads())
                        .retryWith(Backoff.fixed(TimeUnit.MICROSECONDS.toNanos(PAUSE_MICROS_MAX)))
                        .logFailures()
                        .build(this::run);
    }

    void start() {
        backend.schemas().addListener(this);
        if (hasFeed(backend.schemas().current())) {
            task.schedule(TimeUnit.MICROSECONDS.toNanos(INTERVAL_MICROS_MIN));
        }
    }

    @Override
    public void schemaChanged(Schema before, Schema after, List<SchemaChange> changes) {
        // A change of replication can bring a table with a stream into this region.
        if (after.tablesNotIn(before).stream().anyMatch(this::hasFeed)
                || (!after.hasSameGroups(before) && hasFeed(after))) {
            task.wake(); // a shorter retention cannot wait for the scheduled run
        }
    }

    private boolean hasFeed(Schema schema) {
        return schema.tablesWith(TableTrait.CHANGE_FEED).stream().anyMatch(this::hasFeed);
    }

    private boolean hasFeed(TableSchema table) {
        return table.changeLog() != null && table.keyspace().equals(backend.keyspace());
    }

    private Next run() {
        Map<UUID, Long> visited = new HashMap<>();
        long pause = PAUSE_MICROS_MAX;
        for (ItemTable table : tables.all()) {
            ItemStream latest = table.stream();
            if (latest == null || latest.shards() == 0) {
                continue;
            }
            ChangeFeedOption feed = table.schema().options().changeFeed();
            long interval =
                    Math.max(
                            INTERVAL_MICROS_MIN,
                            TimeUnit.SECONDS.toMicros(feed.ttlSeconds()) / VISITS_PER_RETENTION);
            long now = backend.wallMicros().getAsLong();
            long last = visitedMicros.getOrDefault(feed.history().logId(), feed.enabledMicros());
            boolean isVisited =
                    Math.abs(now - last) >= interval && mayVisit() && visit(table, interval, now);
            visited.put(feed.history().logId(), isVisited ? now : last);
            pause = Math.min(pause, interval);
        }
        visitedMicros = visited;
        return visited.isEmpty() ? Next.IDLE : Next.after(TimeUnit.MICROSECONDS.toNanos(pause));
    }

    /// A clock that is ahead would delete unread records.
    private boolean mayVisit() {
        Coordinator coordinator = backend.coordinator();
        return !isClosed
                && (coordinator.environment().clock().isVerified()
                        || !coordinator.replicas().peers().exist());
    }

    /// @return false if the next run has to repeat it
    private boolean visit(ItemTable table, long intervalMicros, long nowMicros) {
        try {
            StreamSwitch.endExpiredFeed(backend, table);
            // All streams of a feed have the same shards.
            TableStream stream = TableStream.of(table, nowMicros).getFirst();
            for (int shard = 0; shard < stream.shards(); shard++) {
                QuietPeriods periods = new QuietPeriods(backend, stream, shard);
                if (periods.isReplica()) {
                    periods.extend(intervalMicros);
                }
            }
            return true;
        } catch (RuntimeException e) {
            task.reportError(table.name() + ": " + e);
            return false;
        }
    }

    void close() {
        isClosed = true;
        task.stop();
    }
}
