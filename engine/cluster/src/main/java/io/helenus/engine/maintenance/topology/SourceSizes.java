package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.fanout.FanOut;
import io.helenus.engine.cluster.fanout.Responses.Received;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Asks the nodes how much data they would stream, and serves `DATA_SIZE`. Gossip is no substitute: its size can be a minute old,
/// and leaves out the memtables. Any thread.
///
/// The request is empty. The response is an i64: the bytes of the replicated tables' memtables and local SSTables.
public final class SourceSizes {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ClusterMetadata cluster;
    private final StorageEngine storage;
    private final FanOut nodes;

    /// @param workers add up the sizes of all tables
    public SourceSizes(FanOut.Peers peers, StorageEngine storage, Executor workers) {
        cluster = peers.cluster();
        this.storage = storage;
        nodes =
                new FanOut(
                        peers,
                        Verb.DATA_SIZE,
                        MessagingVersion.V12,
                        workers,
                        _ -> CompletableFuture.completedStage(report()));
    }

    /// The bytes of each node that serves reads, by host id. Those that do not respond are left out. Never fails.
    public CompletionStage<Map<UUID, Long>> measure(ClusterState state) {
        List<ClusterNode> sources =
                state.nodes().values().stream().filter(state::servesReads).toList();
        return nodes.request(sources, ByteBuffer.allocate(0), TIMEOUT_NANOS)
                .thenApply(all -> {
                    Map<UUID, Long> bytes = new TreeMap<>();
                    for (Received<ByteBuffer> each : all.received()) {
                        if (each.value().remaining() == Long.BYTES) {
                            bytes.put(each.node().hostId(), each.value().getLong());
                        }
                    }
                    return bytes;
                });
    }

    private ByteBuffer report() {
        long bytes = 0;
        for (ReplicationGroup group : cluster.state().placedGroups()) {
            for (TableSchema table : group.storedTables()) {
                bytes += bytesOf(table);
            }
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(0, bytes);
    }

    private long bytesOf(TableSchema table) {
        return switch (storage.lookup(table.id())) {
            case Lookup.Open(TableStore store) ->
                    store.memtableBytes()
                            + store.sstables().stream().mapToLong(SSTable::localBytes).sum();
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> 0;
        };
    }
}
