package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.SettingOverrides;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.throttle.Throttle;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and changes the request timeouts and the streaming throughput of a running node.
///
/// @param streaming null on a node without a storage port
public record LimitRoutes(
        ReplicaClient replicas, @Nullable Throttle streaming, SettingOverrides settings) {
    /// The highest value of the setting; a higher rate is as good as no limit.
    private static final long RATE_MAX = 1_000_000L << 20;

    private static final long MILLIS_MIN = 10;
    private static final long MILLIS_MAX = Duration.ofDays(1).toMillis();

    /// The timeouts by their names in `nodetool`.
    private enum Type {
        READ(RequestTimeouts::read, "read_request_timeout"),
        RANGE(RequestTimeouts::range, "range_request_timeout"),
        WRITE(RequestTimeouts::write, "write_request_timeout"),
        COUNTERWRITE(RequestTimeouts::counterWrite, "counter_write_request_timeout"),
        CASCONTENTION(RequestTimeouts::conditional, "cas_contention_timeout"),
        TRUNCATE(RequestTimeouts::truncate, "truncate_request_timeout");

        @SuppressWarnings("ImmutableEnumChecker") // an accessor
        private final Function<RequestTimeouts, Duration> value;

        private final String setting;

        Type(Function<RequestTimeouts, Duration> value, String setting) {
            this.value = value;
            this.setting = setting;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/timeouts",
                        "The `read`, `range`, `write`, `counterwrite`, `cascontention` or `truncate` timeout.",
                        request -> timeout(type(request)),
                        "type"),
                AdminRoute.change(
                        "POST",
                        "/v1/timeouts",
                        "Set a request timeout.",
                        this::setTimeout,
                        "type",
                        "millis"),
                AdminRoute.get(
                        "/v1/streams/throughput",
                        "The limit on streaming to this node.",
                        _ -> throughput()),
                AdminRoute.change(
                        "POST",
                        "/v1/streams/throughput",
                        "Limit streaming to this node; 0 sets no limit.",
                        this::setThroughput,
                        "bytes_per_second"));
    }

    private static Type type(AdminRequest request) {
        return request.constant("type", Type.class)
                .orElseThrow(() -> AdminException.missing("type"));
    }

    private Json timeout(Type type) {
        return Json.object()
                .put("type", type.text())
                .put("millis", type.value.apply(replicas.timeouts()).toMillis());
    }

    private Json setTimeout(AdminRequest request) {
        Type type = type(request);
        Duration wanted = Duration.ofMillis(request.whole("millis", MILLIS_MIN, MILLIS_MAX));
        settings.override(type.setting, wanted.toMillis() + "ms");
        return timeout(type);
    }

    private Throttle requireStreaming() {
        if (streaming == null) {
            throw AdminException.conflict("The node does not stream (storage_port is 0)");
        }
        return streaming;
    }

    private Json throughput() {
        return Json.object().put("bytes_per_second", requireStreaming().bytesPerSecond());
    }

    private Json setThroughput(AdminRequest request) {
        Throttle _ = requireStreaming();
        long bytes = Math.min(request.whole("bytes_per_second", 0, Long.MAX_VALUE), RATE_MAX);
        settings.override("stream_throughput_outbound", bytes + "B/s");
        return throughput();
    }
}
