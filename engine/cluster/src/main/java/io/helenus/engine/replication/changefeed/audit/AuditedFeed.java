package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.changefeed.AuditRow;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.sstable.model.ByteWriter;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A table and its change log, by this node's current schema.
record AuditedFeed(ReplicatedTable base, ReplicatedTable log) {
    /// @return null if the table has been dropped, or no longer has this log
    /// @throws RuntimeException if the table or the log is not open
    static @Nullable AuditedFeed find(TableCatalog tables, UUID log) {
        TableSchema schema = tables.schemaOf(log);
        return schema == null
                ? null
                : new AuditedFeed(
                        tables.lookup(schema.baseId()).orElseThrow(),
                        tables.lookup(log).orElseThrow());
    }

    /// The natural replicas of a stream, in an order that is the same on every node and differs between streams.
    ///
    /// @param self null if this node has left the cluster
    List<ReplicaNode> replicasOf(long stream, @Nullable ReplicaNode self) {
        if (log.replicas().areHereOnly()) {
            return self == null ? List.of() : List.of(self);
        }
        ReplicaSet replicas = log.replicas().of(stream);
        return IntStream.range(0, replicas.size())
                .mapToObj(replicas::get)
                .sorted(
                        Comparator.comparingLong(node ->
                                node.member().hostId().getLeastSignificantBits() * (stream | 1)))
                .toList();
    }

    List<Audience> audiences() {
        return Audience.all(base.replicas());
    }

    /// Whether a write can be repeated: no tombstone that covers it can have been purged.
    boolean canRepeat(ChangeId id, long nowMicros) {
        return ageSeconds(id, nowMicros) < base.graceSeconds();
    }

    static int ageSeconds(ChangeId id, long nowMicros) {
        return (int) TimeUnit.MICROSECONDS.toSeconds(Math.max(0, nowMicros - id.time()));
    }

    /// A mutation of the log.
    ByteWriter mutation(long stream, ChangeId id, byte[] entry) {
        return ChangeStreams.mutation(
                stream, base.incarnation(), ChangeStreams.key(stream, id), entry);
    }

    ByteWriter mutation(long stream, AuditRow row) {
        return mutation(stream, row.id(), row.entry(base.changeFeed().storedSeconds()));
    }
}
