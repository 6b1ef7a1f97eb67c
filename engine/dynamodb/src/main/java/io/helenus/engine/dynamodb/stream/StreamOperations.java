package io.helenus.engine.dynamodb.stream;

import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Arns;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Operations;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.dynamodb.table.ItemTables;
import io.helenus.engine.dynamodb.table.KeyAttribute;
import io.helenus.engine.dynamodb.table.StreamSwitch;
import io.helenus.engine.replication.changefeed.capture.FeedScope;
import io.helenus.engine.storage.changefeed.RegionTag;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// `ListStreams`, `DescribeStream`, `GetShardIterator` and `GetRecords`. Any thread that may block.
public final class StreamOperations {
    private static final int LIST_MAX = 100;
    private static final int RECORDS_MAX = 1000;
    private static final String AT_TIMESTAMP = "AT_TIMESTAMP";

    private final Backend backend;
    private final ItemTables tables;

    private StreamOperations(Backend backend, ItemTables tables) {
        this.backend = backend;
        this.tables = tables;
    }

    /// Also starts the background tasks.
    public static void register(Operations operations, Backend backend, ItemTables tables) {
        RetentionTask retention = new RetentionTask(backend, tables);
        operations.onClose(retention::close);
        retention.start();
        StreamOperations streams = new StreamOperations(backend, tables);
        operations
                .addStreams("ListStreams", streams::list)
                .addStreams("DescribeStream", streams::describe)
                .addStreams("GetShardIterator", streams::iterator)
                .addStreams("GetRecords", streams::records);
        ExpiryTask expiry = new ExpiryTask(backend, tables);
        operations.onClose(expiry::close);
        expiry.start();
    }

    private void list(Call call, Output out) {
        Input in = call.input();
        int limit = Math.min(LIST_MAX, limit(in, Integer.MAX_VALUE));
        String startArn = in.string("ExclusiveStartStreamArn", 37, 1024);
        String name = in.resourceName("TableName");
        in.check();
        Arns.Arn after = startArn == null ? null : parse(startArn);
        Stream<ItemTable> listed =
                name != null
                        ? Stream.of(tables.existing(name))
                        : tables.from(after == null ? "" : after.table());
        List<TableStream> streams =
                listed.flatMap(table -> TableStream.of(table, now()).stream())
                        .filter(stream -> after == null || isListedAfter(stream, after))
                        .limit(limit + 1L)
                        .toList();
        out.beginArray("Streams");
        for (TableStream stream : streams.subList(0, Math.min(limit, streams.size()))) {
            identify(stream, call, out.beginObject()).endObject();
        }
        out.endArray();
        if (streams.size() > limit) {
            out.put("LastEvaluatedStreamArn", streams.get(limit - 1).arn(call.region()));
        }
    }

    /// By table name, and then newest first.
    private static boolean isListedAfter(TableStream stream, Arns.Arn other) {
        int order = stream.table().name().compareTo(other.table());
        return order == 0
                ? stream.label().compareTo(Objects.requireNonNull(other.streamLabel())) < 0
                : order > 0;
    }

    private void describe(Call call, Output out) {
        Input in = call.input();
        int limit = limit(in, Integer.MAX_VALUE);
        String arn = in.requiredString("StreamArn", 37, 1024);
        String after = in.string("ExclusiveStartShardId", 28, 65);
        Input filter = in.object("ShardFilter");
        String filterType = filter == null ? null : filter.oneOf("Type", "CHILD_SHARDS");
        String parent = filter == null ? null : filter.string("ShardId", 28, 65);
        in.check();
        if (filter != null && (filterType == null || parent == null)) {
            throw ApiException.validation("ShardFilter must have a Type and a ShardId");
        }
        TableStream stream = require(arn);
        identify(stream, call, out.beginObject("StreamDescription"))
                .put("StreamStatus", stream.definition().isEnabled() ? "ENABLED" : "DISABLED")
                .put("StreamViewType", stream.viewType())
                .put("CreationRequestDateTime", Instant.parse(stream.label() + 'Z'));
        KeyAttribute.writeKeySchema(stream.table().keys(), 1, out);
        List<String> shards = // no shard has children
                stream.shardIds().stream()
                        .filter(id -> parent == null && (after == null || id.compareTo(after) > 0))
                        .toList();
        out.beginArray("Shards");
        SequenceNumber start = stream.oldestBoundary(now());

        for (String id : shards.subList(0, Math.min(limit, shards.size()))) {
            out.beginObject()
                    .put("ShardId", id)
                    .beginObject("SequenceNumberRange")
                    .put("StartingSequenceNumber", start.toString())
                    .put("EndingSequenceNumber", Objects.toString(stream.end(), null))
                    .endObject()
                    .endObject();
        }
        out.endArray()
                .put("LastEvaluatedShardId", shards.size() > limit ? shards.get(limit - 1) : null)
                .endObject();
    }

    private void iterator(Call call, Output out) {
        Input in = call.input();
        String number = in.string("SequenceNumber", 21, 40);
        String arn = in.requiredString("StreamArn", 37, 1024);
        String shardId = in.requiredString("ShardId", 28, 65);
        String type =
                in.required("ShardIteratorType")
                        .oneOf(
                                "ShardIteratorType",
                                "AFTER_SEQUENCE_NUMBER",
                                "LATEST",
                                "AT_SEQUENCE_NUMBER",
                                "TRIM_HORIZON",
                                AT_TIMESTAMP);
        Instant time = in.time("Timestamp");
        in.check();
        if (AT_TIMESTAMP.equals(type) ? time == null || number != null : time != null) {
            throw ApiException.validation(
                    "AT_TIMESTAMP needs a Timestamp and no SequenceNumber, and the other iterator types take no Timestamp");
        }
        if (Objects.requireNonNull(type).endsWith("SEQUENCE_NUMBER") == (number == null)) {
            throw ApiException.validation(
                    "Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and a SequenceNumber or (2) TRIM_HORIZON or LATEST and no SequenceNumber");
        }
        TableStream stream = require(arn);
        int shard = stream.shardIds().indexOf(shardId);
        admit(call, stream, shard);
        SequenceNumber position;
        if (time != null) {
            position = stream.at(time, now());
        } else if (number == null) {
            position = type.equals("LATEST") ? latest(stream) : stream.start();
        } else {
            SequenceNumber given = SequenceNumber.parse(number);
            if (given == null
                    || !stream.isStart(given)
                            && given.micros() > now() + TableStream.SKEW_MICROS_MAX) {
                throw ApiException.validation("Invalid SequenceNumber for the shard");
            }
            position = type.equals("AT_SEQUENCE_NUMBER") ? given : given.next();
            if (stream.resolve(position, now()) == null) {
                new QuietPeriods(backend, stream, shard).requireResumable(position);
            } else if (!stream.isStart(given)
                    && !given.isBoundary()
                    && (given.micros() < stream.feed().enabledMicros()
                            || stream.differsByRegion(backend))) {
                // The number may be of an earlier feed, or of another region.
                new RecordPage(backend, stream, shard, call.region(), 1, out)
                        .requireChangeAt(given.micros());
            }
        }
        out.put(
                "ShardIterator",
                new ShardIterator(arn, shard, position, now(), 0, stream.iteratorRegion(backend))
                        .encode());
    }

    private SequenceNumber latest(TableStream stream) {
        SequenceNumber end = stream.end();
        if (end != null) {
            return end;
        }
        long horizon = StreamSwitch.presentHorizon(backend, stream.table());
        backend.replication()
                .changeReader
                .fence(stream.base(backend), ConsistencyLevel.QUORUM, horizon);
        return new SequenceNumber(Math.max(horizon, stream.definition().afterMicros()) + 1, 0);
    }

    private void records(Call call, Output out) {
        Input in = call.input();
        int limit = limit(in, RECORDS_MAX);
        String text = in.requiredString("ShardIterator", 1, 2048);
        in.check();
        ShardIterator iterator = ShardIterator.decode(text, now());
        TableStream stream = require(iterator.arn());
        int shard = iterator.shard();
        admit(call, stream, shard);
        if (iterator.region() != RegionTag.NONE
                && iterator.region() != FeedScope.ofReads(stream.base(backend))) {
            throw ApiException.validation(
                    "Invalid ShardIterator: it belongs to the stream of another region");
        }
        out.beginArray("Records");
        ShardIterator next =
                new RecordPage(backend, stream, shard, call.region(), limit, out).fill(iterator);
        out.endArray();
        out.put("NextShardIterator", stream.endsBefore(next.next()) ? null : next.encode());
    }

    private void admit(Call call, TableStream stream, int shard) {
        call.caller().require(Permission.SELECT, stream.table().schema());
        stream.requireShard(shard);
        stream.base(backend).replicas().requireRead(stream.base(backend).quorumLevel());
    }

    private TableStream require(String text) {
        Arns.Arn arn = parse(text);
        ItemTable table = tables.find(arn.table());
        return Stream.ofNullable(table)
                .flatMap(found -> TableStream.of(found, now()).stream())
                .filter(stream -> stream.label().equals(arn.streamLabel()))
                .findFirst()
                .orElseThrow(() ->
                        ApiException.notFound(
                                "Requested resource not found: Stream: " + text + " not found"));
    }

    private static Arns.Arn parse(String text) {
        Arns.Arn arn = Arns.parse(text);
        if (arn == null || arn.streamLabel() == null) {
            throw ApiException.validation("Invalid StreamArn");
        }
        return arn;
    }

    private static Output identify(TableStream stream, Call call, Output out) {
        return out.put("StreamArn", stream.arn(call.region()))
                .put("StreamLabel", stream.label())
                .put("TableName", stream.table().name());
    }

    private static int limit(Input in, int max) {
        return Objects.requireNonNullElse(in.integer("Limit", 1, max), max);
    }

    private long now() {
        return backend.wallMicros().getAsLong();
    }
}
