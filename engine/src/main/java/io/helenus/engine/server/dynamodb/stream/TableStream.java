package io.helenus.engine.server.dynamodb.stream;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.changefeed.read.TokenSpan;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.server.dynamodb.api.ApiException;
import io.helenus.engine.server.dynamodb.api.Arns;
import io.helenus.engine.server.dynamodb.api.Backend;
import io.helenus.engine.server.dynamodb.table.ItemStream;
import io.helenus.engine.server.dynamodb.table.ItemTable;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The latest stream of a table. A disabled one has no shards.
record TableStream(ItemTable table, String label, String viewType, int shards) {
    /// More than the clocks of a cluster can differ.
    static final long SKEW_MICROS_MAX = TimeUnit.MINUTES.toMicros(2);

    /// Null if the table has never had a stream.
    static @Nullable TableStream of(ItemTable table) {
        ItemStream stream = table.stream();
        return stream == null
                ? null
                : new TableStream(
                        table,
                        stream.label(),
                        stream.viewType(),
                        stream.isEnabled() ? stream.shards() : 0);
    }

    String arn(String region) {
        return Arns.stream(region, table.name(), label);
    }

    ReplicatedTable base(Backend backend) {
        return backend.tables().stored(table.keyspace(), table.schema());
    }

    /// Only of an enabled stream.
    ReplicatedTable log(Backend backend) {
        TableSchema log = Objects.requireNonNull(table.schema().changeLog());
        return backend.tables().stored(table.keyspace(), log);
    }

    ChangeFeedOption feed() {
        return table.schema().options().changeFeed();
    }

    /// In ascending order.
    List<String> shardIds() {
        long millis = feed().enabledMicros() / 1000;
        int log = feed().history().logId().hashCode() << Byte.SIZE;
        return IntStream.range(0, shards)
                .mapToObj(i -> String.format(Locale.ROOT, "shardId-%020d-%08x", millis, log + i))
                .toList();
    }

    void requireShard(int shard) {
        if (shard < 0 || shard >= shards) {
            throw ApiException.notFound("Requested resource not found: Shard does not exist");
        }
    }

    TokenSpan tokens(int shard) {
        long width = Long.divideUnsigned(-1L, shards) + 1;
        long first = Long.MIN_VALUE + shard * width;
        return new TokenSpan(first, shard == shards - 1 ? Long.MAX_VALUE : first + width - 1);
    }

    /// Precedes all records. Shards outlive their records, so as a position it means the oldest retained record.
    SequenceNumber start() {
        return new SequenceNumber(Math.max(0, feed().enabledMicros() - SKEW_MICROS_MAX), 0);
    }

    boolean isStart(SequenceNumber position) {
        return position.micros() == start().micros();
    }

    /// Where a read from a position begins.
    ///
    /// @throws ApiException if records after the position may have been trimmed
    SequenceNumber resolve(SequenceNumber position, long nowMicros) {
        if (isStart(position)) {
            return new SequenceNumber(Math.max(0, feed().startMicros(nowMicros)), 0);
        }
        // Records can precede the start if the stream was enabled while the clocks were ahead.
        boolean isExpired = position.micros() < feed().oldestRetainedMicros(nowMicros);
        if (isExpired && position.isBefore(start())
                || !feed().retains(position.micros(), nowMicros)) {
            throw trimmed();
        }
        return position;
    }

    static ApiException trimmed() {
        return ApiException.of(
                "TrimmedDataAccessException",
                "The data you are trying to access has been trimmed.");
    }
}
