package io.helenus.engine.node.maintenance;

import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.config.Feature;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.ValueKind;
import io.helenus.engine.node.service.ClientService;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeService;
import io.helenus.engine.server.admin.AdminCommands;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.throttle.LatencyCounts;
import io.helenus.engine.util.throttle.LatencyPacer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes the latencies of the node's clients to its [LatencyPacer] every second, and shows the result to operators.
public final class NodePacing implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(NodePacing.class);
    private static final String PATH = "/v1/pacing";
    private static final long SECOND_MICROS = 1_000_000;
    private static final long SECOND_NANOS = 1_000_000_000;

    /// The setting and the commands.
    public static final class Declarations implements Feature {
        private static final Setting<Boolean> ENABLED =
                Setting.ofFeature("pacing_enabled", ValueKind.booleans(), true);

        @Override
        public List<Setting<?>> settings() {
            return List.of(ENABLED);
        }

        @Override
        public void addCommands(AdminCommands commands) {
            commands.post(
                    "enablepacing",
                    PATH + "/enable",
                    "Slow streaming and repair while they delay clients.");
            commands.post(
                    "disablepacing",
                    PATH + "/disable",
                    "Run streaming and repair regardless of client latency.");
            commands.get("statuspacing", PATH, "Print the current pace of streaming and repair.")
                    .printsLine("%s", "description");
        }
    }

    private final NodeContext node;
    private final LatencyPacer pacer;
    private final Supplier<@Nullable ClientService> clients;
    private final LogLimiter logged;
    private long[] counted = new long[LatencyCounts.BUCKETS]; // of the tick thread

    /// @param clients returns null without a native protocol server
    public NodePacing(
            NodeContext node, Supplier<@Nullable ClientService> clients, LatencyPacer pacer) {
        this.node = node;
        this.clients = clients;
        logged = new LogLimiter(node.nanoTime());
        this.pacer = pacer;
        pacer.setEnabled(node.settings().get(Declarations.ENABLED));
        node.messenger().onStart(this::schedule);
    }

    /// A node that is alone neither streams nor repairs.
    private void schedule() {
        node.tasks()
                .define("pacing", "Adapting streaming and repair to client latency")
                .retryWith(Backoff.fixed(SECOND_NANOS))
                .build(this::tick)
                .schedule(SECOND_NANOS);
    }

    private Next tick() {
        long micros = node.wallMicros().getAsLong();
        long second = Math.floorDiv(micros + SECOND_MICROS / 2, SECOND_MICROS);
        long before = pacer.status().limitBytesPerSecond();
        pacer.tick(second, newLatencies());
        LatencyPacer.Status status = pacer.status();
        if (status.limitBytesPerSecond() > 0
                && status.limitBytesPerSecond() < before
                && logged.permits(PATH)) {
            LOG.info("{}. Logged at most once a minute", status.describe());
        }
        return Next.after(TimeUnit.MICROSECONDS.toNanos((second + 1) * SECOND_MICROS - micros));
    }

    private long[] newLatencies() {
        ClientService service = clients.get();
        NativeServer server = service == null ? null : service.server();
        long[] totals = server == null ? new long[LatencyCounts.BUCKETS] : server.latencies();
        long[] added = new long[totals.length];
        // The totals start again when the port is reopened.
        Arrays.setAll(added, i -> Math.max(0, totals[i] - counted[i]));
        counted = totals;
        return added;
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return List.of(
                AdminRoute.get(
                        PATH, "The state of the pacing of streaming and repair.", _ -> json()),
                AdminRoute.change(
                        "POST", PATH + "/enable", "Turn pacing on.", _ -> setEnabled(true)),
                AdminRoute.change(
                        "POST", PATH + "/disable", "Turn pacing off.", _ -> setEnabled(false)));
    }

    private Json setEnabled(boolean wanted) {
        pacer.setEnabled(wanted);
        return json();
    }

    private Json json() {
        LatencyPacer.Status status = pacer.status();
        return Json.object()
                .put("enabled", status.isEnabled())
                .put("limit_bytes_per_second", status.limitBytesPerSecond())
                .put("bytes_per_second", status.bytesPerSecond())
                .put("target_micros", status.targetMicros())
                .put("description", status.describe());
    }

    @Override
    public void collect(MetricSnapshot out) {
        LatencyPacer.Status status = pacer.status();
        out.gauge(
                        "helenus_pacing_limit_bytes_per_second",
                        "The rate of streaming and repair that client latency allows; 0 for no limit.")
                .add(status.limitBytesPerSecond());
        out.gauge("helenus_pacing_target_seconds", "The client p99 latency that pacing aims at.")
                .add(status.targetMicros() / 1e6);
        out.counter(
                        "helenus_pacing_delay_seconds_total",
                        "Time that streaming and repair have waited for pacing.")
                .add(status.delayedNanos() / 1e9);
    }
}
