package io.helenus.kafka;

import io.helenus.tools.lib.feed.ChangeEvent;
import io.helenus.tools.lib.feed.FeedClient;
import io.helenus.tools.lib.feed.FeedCursor;
import io.helenus.tools.lib.feed.Progress;
import io.helenus.tools.lib.feed.ResultLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads one range page by page, and gives its records their topics and offsets.
final class RangeReader {
    private static final Logger LOG = LoggerFactory.getLogger(RangeReader.class);
    private static final Schema HEARTBEAT_KEY =
            SchemaBuilder.struct()
                    .name("io.helenus.kafka.HeartbeatKey")
                    .field("table", Schema.STRING_SCHEMA)
                    .field("range", Schema.STRING_SCHEMA)
                    .build();
    private static final Schema HEARTBEAT =
            SchemaBuilder.struct()
                    .name("io.helenus.kafka.Heartbeat")
                    .field("ts_ms", Schema.INT64_SCHEMA)
                    .field("position", Schema.STRING_SCHEMA)
                    .field("snapshot", Schema.BOOLEAN_SCHEMA)
                    .build();

    /// @param pauseNanos until the next read
    record Batch(List<SourceRecord> records, long pauseNanos) {}

    private final SourceConfig config;
    private final TableRange range;
    private final Map<String, String> partition;
    private final String prefix;
    private @Nullable Progress progress;
    private @Nullable FeedCursor cursor;
    private @Nullable Envelopes envelopes;
    private long nextHeartbeatNanos = System.nanoTime();

    /// @param progress null if Connect has no offset
    RangeReader(SourceConfig config, TableRange range, @Nullable Progress progress) {
        this.config = config;
        this.range = range;
        this.progress = progress;
        partition = range.partition();
        prefix = config.getString(SourceConfig.TOPIC_PREFIX);
    }

    TableRange range() {
        return range;
    }

    /// Makes the next read resume on a new connection.
    void disconnect() {
        cursor = null;
    }

    Batch read(ClusterConnection connection) throws InterruptedException {
        if (cursor == null) {
            FeedClient client = connection.client(range.table(), range.shard());
            cursor =
                    progress == null
                            ? FeedCursor.atEnd(client, config.takesSnapshot())
                            : FeedCursor.resume(client, progress);
            progress = cursor.progress();
            LOG.info(
                    "Reading the {} of {}",
                    cursor.isInSnapshot() ? "snapshot" : "change feed",
                    range);
        }
        Progress before = Objects.requireNonNull(progress);
        Map<String, String> offset = range.offset(before);
        List<SourceRecord> records = new ArrayList<>();
        FeedCursor.Status status =
                cursor.next(
                        event -> add(event, before.position(), offset, records), Long.MAX_VALUE);
        progress = Objects.requireNonNull(cursor.progress());
        if (!records.isEmpty()
                || before.snapshotPage() != null
                || System.nanoTime() - nextHeartbeatNanos >= 0) {
            records.add(heartbeat(progress));
            nextHeartbeatNanos = System.nanoTime() + config.nanos(SourceConfig.HEARTBEAT_INTERVAL);
        }
        return new Batch(
                records,
                status == FeedCursor.Status.MORE_PAGES
                        ? 0
                        : config.nanos(SourceConfig.POLL_INTERVAL));
    }

    /// @param start the position before the page
    private void add(
            ChangeEvent event,
            String start,
            Map<String, String> offset,
            List<SourceRecord> records) {
        int keyLength = config.recordKeyLength(event.table());
        ResultLayout layout = event.last().layout();
        if (envelopes == null || !envelopes.fits(layout)) {
            envelopes = new Envelopes(prefix, range, layout, keyLength);
        }
        String topic = envelopes.topic();
        Struct key = envelopes.key(event);
        Struct value = envelopes.value(event, event.isSnapshot() ? start : event.last().position());
        records.add(
                new SourceRecord(
                        partition, offset, topic, key.schema(), key, value.schema(), value));
        boolean deletesKey =
                event.operation().equals("delete_partition")
                        || (event.operation().equals("delete")
                                && keyLength == event.table().keyLength());
        // A tombstone would compact away the only record of a partition deletion whose rows have
        // other keys.
        if (deletesKey
                && event.row().has(keyLength - 1)
                && config.getBoolean(SourceConfig.TOMBSTONES)) {
            records.add(new SourceRecord(partition, offset, topic, key.schema(), key, null, null));
        }
        if (event.operation().equals("load")) {
            LOG.warn(
                    "Rows were bulk loaded into {} and are not in its change feed. For a new snapshot, {}",
                    range,
                    TableRange.RESET);
        }
    }

    private SourceRecord heartbeat(Progress reached) {
        Struct key =
                new Struct(HEARTBEAT_KEY)
                        .put("table", range.tableName())
                        .put("range", range.shard().toString());
        Struct value =
                new Struct(HEARTBEAT)
                        .put("ts_ms", System.currentTimeMillis())
                        .put("position", reached.position())
                        .put("snapshot", reached.snapshotPage() != null);
        return new SourceRecord(
                partition,
                range.offset(reached),
                "__debezium-heartbeat." + prefix,
                HEARTBEAT_KEY,
                key,
                HEARTBEAT,
                value);
    }
}
