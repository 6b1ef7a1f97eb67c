package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.maintenance.topology.RangeMovements;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.server.transport.ClientInfo;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import io.helenus.sstable.cache.BlockCache;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The node-wide routes: version, info, clients, flush, drain and the native transport.
///
/// @param storageFailures counts corrupt files, failed flushes and the like
/// @param movements null without a storage port
public record NodeRoutes(
        NodeControl node,
        StorageEngine storage,
        TableSelection tables,
        LongSupplier storageFailures,
        @Nullable RangeMovements movements) {
    private static final double MIB = 1 << 20;

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/version",
                        "The Cassandra version that the node reports to drivers.",
                        _ -> version()),
                AdminRoute.get(
                        "/v1/info", "The node's identity, state and resource use.", _ -> info()),
                AdminRoute.get("/v1/clients", "The connected clients.", _ -> clients()),
                AdminRoute.post(
                        "/v1/flush",
                        "Flush memtables to SSTables.",
                        this::flush,
                        "keyspace",
                        "tables"),
                AdminRoute.post(
                        "/v1/drain",
                        "Stop serving clients and accepting writes, and flush all tables.",
                        _ -> drain()),
                AdminRoute.get(
                        "/v1/native-transport",
                        "Whether the node serves CQL clients.",
                        _ -> nativeTransport()),
                AdminRoute.change(
                        "POST",
                        "/v1/native-transport/enable",
                        "Start serving CQL clients.",
                        _ -> enableNativeTransport()),
                AdminRoute.change(
                        "POST",
                        "/v1/native-transport/disable",
                        "Stop serving CQL clients.",
                        _ -> disableNativeTransport()));
    }

    private Json version() {
        return Json.object().put("release_version", node.info().releaseVersion());
    }

    private Json info() {
        NodeInfo info = node.info();
        Runtime runtime = Runtime.getRuntime();
        BlockCache cache = storage.blockCache();
        Json.Members answer =
                Json.object()
                        .put("id", info.hostId().toString())
                        .put("gossip_active", node.isGossiping())
                        .put("native_transport_active", node.isServingClients())
                        .put("mode", node.mode())
                        .put(
                                "bootstrap_state",
                                isIn(NodeState.JOINING) ? "IN_PROGRESS" : "COMPLETED")
                        .put("decommissioning", isIn(NodeState.LEAVING))
                        .put("load_bytes", loadBytes())
                        .put("uncompressed_load_bytes", uncompressedBytes())
                        .put("memtable_bytes", storage.memtableBytes())
                        .put("generation", node.generation())
                        .put("uptime_seconds", node.uptimeMillis() / 1_000)
                        .put("heap_used_mib", (runtime.totalMemory() - runtime.freeMemory()) / MIB)
                        .put("heap_max_mib", runtime.maxMemory() / MIB)
                        .put("off_heap_mib", offHeapBytes() / MIB)
                        .put("data_center", info.datacenter())
                        .put("rack", info.rack())
                        .put("exceptions", storageFailures.getAsLong())
                        .put("percent_repaired", percentRepaired())
                        .putTexts("tokens", info.tokens());
        return answer.put("writes_refused", storage.writeRefusal())
                .put("streaming_error", movements == null ? null : movements.relocationError())
                .put("block_cache", blockCache(cache));
    }

    /// Whether this node is in the state.
    private boolean isIn(NodeState state) {
        ClusterNode self = node.cluster().state().node(node.info().hostId());
        return self != null && self.state().shown() == state;
    }

    private static Json blockCache(BlockCache cache) {
        BlockCache.Statistics statistics = cache.statistics();
        return Json.object()
                .put("entries", statistics.blocks())
                .put("size_bytes", statistics.bytes())
                .put("capacity_bytes", statistics.bytesMax())
                .put("hits", statistics.hits())
                .put("requests", statistics.hits() + statistics.misses());
    }

    private static long offHeapBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    private long loadBytes() {
        return allFiles().stream().mapToLong(SSTable::localBytes).sum();
    }

    private List<SSTable> allFiles() {
        return storage.tables().stream().flatMap(table -> table.sstables().stream()).toList();
    }

    private long uncompressedBytes() {
        return allFiles().stream()
                .filter(SSTable::isOpen)
                .mapToLong(sstable -> sstable.reader().metadata().rawBytes())
                .sum();
    }

    /// By bytes; an empty node has nothing that is not repaired.
    private double percentRepaired() {
        long all = loadBytes();
        long repaired =
                allFiles().stream()
                        .filter(sstable -> sstable.file().repairedAt() > 0)
                        .mapToLong(SSTable::localBytes)
                        .sum();
        return all == 0 ? 100 : 100.0 * repaired / all;
    }

    private CompletionStage<Json> flush(AdminRequest request) {
        List<TableStore> chosen =
                tables.of(request).stream().map(TableSelection.Stored::store).toList();
        CompletableFuture<?>[] flushes =
                chosen.stream()
                        .filter(table -> !table.isClean())
                        .map(TableStore::flush)
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(flushes)
                .thenApply(_ -> Json.object().put("flushed", flushes.length));
    }

    private CompletionStage<Json> drain() {
        return node.drain().thenApply(_ -> Json.object().put("mode", node.mode()));
    }

    /// By address.
    private Json clients() {
        List<Json.Members> clients =
                node.clients().stream()
                        .map(NodeRoutes::client)
                        .sorted(Comparator.comparing(client -> client.text("address")))
                        .toList();
        return Json.object().putItems("clients", clients, client -> client);
    }

    private static Json.Members client(ClientInfo client) {
        Json.Members options = Json.object();
        new TreeMap<>(client.options()).forEach(options::put);
        return Json.object()
                .put("address", String.valueOf(client.address()))
                .put("stage", client.stage())
                .put("protocol_version", client.protocolVersion())
                .put("user", client.role())
                .put("ssl_protocol", client.tlsProtocol())
                .put("ssl_cipher_suite", client.tlsCipherSuite())
                .put("keyspace", client.keyspace())
                .put("requests", client.requests())
                .put("driver_name", client.driverName())
                .put("driver_version", client.driverVersion())
                .put("options", options);
    }

    private Json nativeTransport() {
        return Json.object().put("running", node.isServingClients());
    }

    private Json enableNativeTransport() throws IOException {
        node.serveClients();
        return nativeTransport();
    }

    private Json disableNativeTransport() {
        node.stopServingClients();
        return nativeTransport();
    }
}
