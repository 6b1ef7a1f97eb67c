package io.helenus.engine.schema.system;

import static io.helenus.engine.types.NativeType.BIGINT;
import static io.helenus.engine.types.NativeType.BOOLEAN;
import static io.helenus.engine.types.NativeType.DOUBLE;
import static io.helenus.engine.types.NativeType.INET;
import static io.helenus.engine.types.NativeType.INT;
import static io.helenus.engine.types.NativeType.TEXT;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.value.Wire;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// `clients`, `settings`, `caches` and `thread_pools` of `system_views`, with Cassandra's columns. Values that Helenus
/// does not measure are null.
public final class NodeViews {
    /// A row of `clients`.
    ///
    /// @param stage of the connection: `established`, `authenticating` or `ready`
    public record ClientRow(
            InetAddress address,
            int port,
            String stage,
            int protocolVersion,
            Map<String, String> options,
            @Nullable String driverName,
            @Nullable String driverVersion,
            @Nullable String keyspace,
            long requests,
            @Nullable String role,
            @Nullable String tlsProtocol,
            @Nullable String tlsCipherSuite) {}

    /// A row of `settings`. Cassandra has no `source`.
    ///
    /// @param value as it could stand in the file
    public record SettingRow(String name, String value, String source) {}

    /// A row of `caches`.
    public record CacheRow(
            String name, long bytesMax, long bytes, long entries, long requests, long hits) {}

    /// A row of `thread_pools`.
    public record PoolRow(String name, int active, int activeMax, int pending, long completed) {}

    /// What the rows are made of, as it is at the moment.
    public interface Source {
        List<ClientRow> clients();

        List<SettingRow> settings();

        List<CacheRow> caches();

        List<PoolRow> pools();
    }

    /// Cassandra's name for a client that has not logged in.
    private static final String ANONYMOUS = "anonymous";

    private static final TableSchema CLIENTS =
            SystemSchema.view("clients", "currently connected clients")
                    .partitionKey("address", INET)
                    .clustering("port", INT)
                    .regular("client_options", new MapType(TEXT, TEXT, true))
                    .regular("connection_stage", TEXT)
                    .regular("driver_name", TEXT)
                    .regular("driver_version", TEXT)
                    .regular("hostname", TEXT)
                    .regular("keyspace_name", TEXT)
                    .regular("protocol_version", INT)
                    .regular("request_count", BIGINT)
                    .regular("ssl_cipher_suite", TEXT)
                    .regular("ssl_enabled", BOOLEAN)
                    .regular("ssl_protocol", TEXT)
                    .regular("username", TEXT)
                    .build();

    private static final TableSchema SETTINGS =
            SystemSchema.view("settings", "current settings")
                    .partitionKey("name", TEXT)
                    .regular("source", TEXT)
                    .regular("value", TEXT)
                    .build();

    private static final TableSchema CACHES =
            SystemSchema.view("caches", "system caches")
                    .partitionKey("name", TEXT)
                    .regular("capacity_bytes", BIGINT)
                    .regular("entry_count", INT)
                    .regular("hit_count", BIGINT)
                    .regular("hit_ratio", DOUBLE)
                    .regular("recent_hit_rate_per_second", BIGINT)
                    .regular("recent_request_rate_per_second", BIGINT)
                    .regular("request_count", BIGINT)
                    .regular("size_bytes", BIGINT)
                    .build();

    private static final TableSchema THREAD_POOLS =
            SystemSchema.view("thread_pools", "")
                    .partitionKey("name", TEXT)
                    .regular("active_tasks", INT)
                    .regular("active_tasks_limit", INT)
                    .regular("blocked_tasks", BIGINT)
                    .regular("blocked_tasks_all_time", BIGINT)
                    .regular("completed_tasks", BIGINT)
                    .regular("pending_tasks", INT)
                    .build();

    private NodeViews() {}

    public static List<TableSchema> definitions() {
        return List.of(CLIENTS, SETTINGS, CACHES, THREAD_POOLS);
    }

    public static List<VirtualTable> tables(Source source) {
        return List.of(
                ComputedTable.of(CLIENTS, source::clients, NodeViews::client).blocking(),
                ComputedTable.of(
                        SETTINGS, () -> SettingRows.of(source.settings()), NodeViews::setting),
                ComputedTable.of(CACHES, source::caches, NodeViews::cache),
                ComputedTable.of(THREAD_POOLS, source::pools, NodeViews::pool));
    }

    private static void client(ClientRow client, VirtualRow out) {
        out.set("address", Wire.inet(client.address()))
                .set("port", Wire.int32(client.port()))
                .set("client_options", Wire.textMap(new TreeMap<>(client.options())))
                .text("connection_stage", client.stage())
                .text("driver_name", client.driverName())
                .text("driver_version", client.driverVersion())
                .text("hostname", client.address().getHostAddress())
                .text("keyspace_name", client.keyspace())
                .set("protocol_version", Wire.int32(client.protocolVersion()))
                .set("request_count", Wire.int64(client.requests()))
                .text("ssl_cipher_suite", client.tlsCipherSuite())
                .set("ssl_enabled", Wire.bool(client.tlsProtocol() != null))
                .text("ssl_protocol", client.tlsProtocol())
                .text("username", Objects.requireNonNullElse(client.role(), ANONYMOUS));
    }

    private static void setting(SettingRow setting, VirtualRow out) {
        out.text("name", setting.name())
                .text("source", setting.source())
                .text("value", setting.value());
    }

    private static void cache(CacheRow cache, VirtualRow out) {
        double ratio =
                (double) cache.hits() / cache.requests(); // of none it is NaN, as in Cassandra
        out.text("name", cache.name())
                .set("capacity_bytes", Wire.int64(cache.bytesMax()))
                .set("entry_count", Wire.int32(Math.clamp(cache.entries(), 0, Integer.MAX_VALUE)))
                .set("hit_count", Wire.int64(cache.hits()))
                .set("hit_ratio", Wire.float64(ratio))
                .set("request_count", Wire.int64(cache.requests()))
                .set("size_bytes", Wire.int64(cache.bytes()));
    }

    private static void pool(PoolRow pool, VirtualRow out) {
        out.text("name", pool.name())
                .set("active_tasks", Wire.int32(pool.active()))
                .set("active_tasks_limit", Wire.int32(pool.activeMax()))
                .set("completed_tasks", Wire.int64(pool.completed()))
                .set("pending_tasks", Wire.int32(pool.pending()));
    }
}
