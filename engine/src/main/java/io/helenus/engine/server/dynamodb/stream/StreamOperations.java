package io.helenus.engine.server.dynamodb.stream;

import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.changefeed.read.ChangeReader;
import io.helenus.engine.server.dynamodb.api.ApiException;
import io.helenus.engine.server.dynamodb.api.Arns;
import io.helenus.engine.server.dynamodb.api.Backend;
import io.helenus.engine.server.dynamodb.api.Call;
import io.helenus.engine.server.dynamodb.api.Input;
import io.helenus.engine.server.dynamodb.api.Operations;
import io.helenus.engine.server.dynamodb.api.Output;
import io.helenus.engine.server.dynamodb.table.ItemTable;
import io.helenus.engine.server.dynamodb.table.ItemTables;
import io.helenus.engine.server.dynamodb.table.KeyAttribute;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// `ListStreams`, `DescribeStream`, `GetShardIterator` and `GetRecords`. Any thread that may block.
public final class StreamOperations {
    private static final int LIST_MAX = 100;
    private static final int RECORDS_MAX = 1000;

    /// A round that meets an unfinished write takes 250 ms, and the replicas resolve that write within seconds.
    private static final int HORIZON_ROUNDS_MAX = 16;

    private final Backend backend;
    private final ItemTables tables;

    private StreamOperations(Backend backend, ItemTables tables) {
        this.backend = backend;
        this.tables = tables;
    }

    /// Also starts the expiry task.
    public static void register(Operations operations, Backend backend, ItemTables tables) {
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
        String after = startArn == null ? "" : parse(startArn).table();
        if (name != null && tables.find(name) == null) {
            throw ApiException.notFound(
                    "Requested resource not found: Table: " + name + " not found");
        }
        List<TableStream> streams =
                tables.all().stream()
                        .filter(table -> name == null || table.name().equals(name))
                        .filter(table -> table.name().compareTo(after) > 0)
                        .flatMap(table -> Stream.ofNullable(TableStream.of(table)))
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
                .put("StreamStatus", stream.shards() > 0 ? "ENABLED" : "DISABLED")
                .put("StreamViewType", stream.viewType())
                .put("CreationRequestDateTime", Instant.parse(stream.label() + 'Z'))
                .beginArray("KeySchema");
        List<KeyAttribute> keys = stream.table().keys();
        for (int i = 0; i < keys.size(); i++) {
            out.beginObject()
                    .put("AttributeName", keys.get(i).name())
                    .put("KeyType", i == 0 ? "HASH" : "RANGE")
                    .endObject();
        }
        List<String> shards = // no shard has children
                stream.shardIds().stream()
                        .filter(id -> parent == null && (after == null || id.compareTo(after) > 0))
                        .toList();
        out.endArray().beginArray("Shards");
        Map<String, String> range = Map.of("StartingSequenceNumber", stream.start().toString());
        for (String id : shards.subList(0, Math.min(limit, shards.size()))) {
            out.beginObject().put("ShardId", id).put("SequenceNumberRange", range).endObject();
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
                                "TRIM_HORIZON");
        in.check();
        if (Objects.requireNonNull(type).endsWith("SEQUENCE_NUMBER") == (number == null)) {
            throw ApiException.validation(
                    "Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and a SequenceNumber or (2) TRIM_HORIZON or LATEST and no SequenceNumber");
        }
        TableStream stream = require(arn);
        int shard = stream.shardIds().indexOf(shardId);
        admit(call, stream, shard);
        SequenceNumber position;
        if (number == null) {
            position = type.equals("LATEST") ? latest(stream) : stream.start();
        } else {
            SequenceNumber given = SequenceNumber.parse(number);
            if (given == null
                    || !stream.isStart(given)
                            && given.micros() > now() + TableStream.SKEW_MICROS_MAX) {
                throw ApiException.validation("Invalid SequenceNumber for the shard");
            }
            SequenceNumber _ = stream.resolve(given, now());
            if (given.isBefore(stream.start())) { // usually a number of an earlier stream
                new RecordPage(backend, stream, shard, call.region(), 1, out)
                        .requireChangeAt(given.micros());
            }
            position = type.equals("AT_SEQUENCE_NUMBER") ? given : given.next();
        }
        out.put("ShardIterator", new ShardIterator(arn, shard, position, now(), 0).encode());
    }

    /// An unfinished write holds the horizon back, possibly before writes that have been acknowledged. So this waits
    /// until the horizon has reached the present. One that still advances then follows a slower clock of another node.
    private SequenceNumber latest(TableStream stream) {
        ChangeReader reader = backend.coordinator().changeReader();
        ReplicatedTable table = stream.base(backend);
        long begun = now();
        long previous = ChangeReader.NO_HORIZON;
        long horizon = ChangeReader.NO_HORIZON;
        for (int round = 0; round < HORIZON_ROUNDS_MAX && horizon < begun; round++) {
            previous = horizon;
            horizon = reader.horizon(table, ConsistencyLevel.QUORUM);
        }
        if (horizon == previous) {
            throw ApiException.internal(
                    "The end of the stream of table %s is unknown, because a write is unfinished or replicas do not respond. Retry the request"
                            .formatted(stream.table().name()));
        }
        reader.fence(table, ConsistencyLevel.QUORUM, horizon);
        return new SequenceNumber(horizon + 1, 0);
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
        out.beginArray("Records");
        ShardIterator next =
                new RecordPage(backend, stream, shard, call.region(), limit, out).fill(iterator);
        out.endArray();
        out.put("NextShardIterator", next.encode());
    }

    private void admit(Call call, TableStream stream, int shard) {
        call.caller().require(Permission.SELECT, stream.table().schema());
        stream.requireShard(shard);
        stream.base(backend).replicas().requireRead(ConsistencyLevel.QUORUM);
    }

    private TableStream require(String text) {
        Arns.Arn arn = parse(text);
        ItemTable table = tables.find(arn.table());
        TableStream stream = table == null ? null : TableStream.of(table);
        if (stream == null || !stream.label().equals(arn.streamLabel())) {
            throw ApiException.notFound(
                    "Requested resource not found: Stream: " + text + " not found");
        }
        return stream;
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
