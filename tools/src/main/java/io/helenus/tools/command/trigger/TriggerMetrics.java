package io.helenus.tools.command.trigger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.helenus.engine.server.monitoring.PrometheusText;
import io.helenus.engine.util.metrics.registry.MetricFamily;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.tools.command.trigger.StateTables.ShardRow;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/// Counts what an instance does, and serves it to Prometheus. The lag is that of all shards, whichever instances hold them, and keeps
/// growing while their checkpoints cannot be read. Any thread.
final class TriggerMetrics implements AutoCloseable {
    /// How a record has ended.
    enum Fate {
        DELIVERED,
        FILTERED,
        DEAD_LETTER
    }

    private final Trigger trigger;
    private final TriggerEnvironment environment;
    private final AtomicLongArray records = new AtomicLongArray(Fate.values().length);
    private final AtomicLongArray requests = new AtomicLongArray(Outcome.Kind.values().length);
    private final @Nullable HttpServer server;
    private volatile long reachedMicros;
    private volatile int shardsHeld;

    /// @param address null for no endpoint
    TriggerMetrics(
            Trigger trigger,
            List<ShardRow> rows,
            TriggerEnvironment environment,
            @Nullable InetSocketAddress address) {
        this.environment = environment;
        this.trigger = trigger;
        reachedMicros = trigger.reachedMicros(rows);
        if (address == null) {
            server = null;
            return;
        }
        try {
            server = HttpServer.create(address, 0, "/metrics", this::respond);
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot serve metrics on %s:%s: %s"
                            .formatted(address.getHostString(), address.getPort(), e.getMessage()),
                    e);
        }
        server.setExecutor(task -> environment.threads().newThread(task).start());
        server.start();
    }

    static double lagSeconds(long reachedMicros, long nowMicros) {
        return Math.max(0, (nowMicros - reachedMicros) / 1000) / 1e3;
    }

    void observe(List<ShardRow> rows, int held) {
        reachedMicros = trigger.reachedMicros(rows);
        shardsHeld = held;
    }

    @SuppressWarnings("EnumOrdinal")
    void count(Fate fate, int number) {
        records.addAndGet(fate.ordinal(), number);
    }

    @SuppressWarnings("EnumOrdinal")
    void count(Outcome.Kind request) {
        requests.incrementAndGet(request.ordinal());
    }

    private void respond(HttpExchange exchange) throws IOException {
        MetricSnapshot out = new MetricSnapshot();
        String name = trigger.name();
        out.gauge(
                        "helenus_trigger_lag_seconds",
                        "Age of the trigger's oldest checkpoint.",
                        "trigger")
                .add(lagSeconds(reachedMicros, environment.micros()), name);
        out.gauge(
                        "helenus_trigger_checkpoint_timestamp_seconds",
                        "Time of the trigger's oldest checkpoint.",
                        "trigger")
                .add(reachedMicros / 1e6, name);
        out.gauge("helenus_trigger_shards", "Shards that this instance holds.", "trigger")
                .add(shardsHeld, name);
        add(
                out.counter(
                        "helenus_trigger_records_total",
                        "Records by outcome.",
                        "trigger",
                        "outcome"),
                Fate.values(),
                records);
        add(
                out.counter(
                        "helenus_trigger_requests_total",
                        "Requests to the endpoint by outcome.",
                        "trigger",
                        "outcome"),
                Outcome.Kind.values(),
                requests);
        try (exchange) {
            exchange.getResponseHeaders()
                    .set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(200, 0);
            PrometheusText.write(out, exchange.getResponseBody());
        }
    }

    private void add(MetricFamily family, Enum<?>[] outcomes, AtomicLongArray counts) {
        for (int i = 0; i < outcomes.length; i++) {
            family.add(counts.get(i), trigger.name(), outcomes[i].name().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.stop(0);
        }
    }
}
