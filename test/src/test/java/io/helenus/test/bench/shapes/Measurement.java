package io.helenus.test.bench.shapes;

import io.helenus.test.bench.PipelinedClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// One round of one shape on one server, in which no request failed.
///
/// @param waits null unless a device was watched
record Measurement(long requests, double seconds, CpuTimes.Usage cpu, @Nullable Waits waits) {
    /// What the requests waited for.
    ///
    /// @param latencies in nanoseconds
    /// @param syncNanos the device's own time for a sync, right after the round
    record Waits(Histogram latencies, Device.Writes writes, long syncNanos) {}

    Measurement(long requests, double seconds, CpuTimes.Usage cpu) {
        this(requests, seconds, cpu, null);
    }

    /// @throws IOException also if a measured request fails
    static Measurement take(
            Server server, Shape shape, double warmup, double seconds, @Nullable Device device)
            throws IOException, InterruptedException {
        List<PipelinedClient> connections = new ArrayList<>();
        try {
            shape.setup.run();
            LoadRun.send(server, shape, 0).toCompletableFuture().join(); // prepares on this thread
            for (int i = 0; i < shape.connections(); i++) {
                connections.add(new PipelinedClient(server.hosts.get(i % server.hosts.size())));
            }
            LoadRun.run(server, shape, connections, warmup);
            return measure(server, shape, connections, seconds, device);
        } finally {
            for (PipelinedClient connection : connections) {
                connection.close();
            }
            if (shape.table.load() == null) {
                server.truncate(shape.table); // or the next shape would pay for its compactions
            }
        }
    }

    /// Measures a shape that is prepared and warm.
    static Measurement measure(
            Server server,
            Shape shape,
            List<PipelinedClient> connections,
            double seconds,
            @Nullable Device device)
            throws IOException, InterruptedException {
        if (shape.includesFlush) {
            server.flush();
        }
        Device.Writes written = device == null ? null : device.writes();
        CpuTimes before = server.cpu();
        LoadRun run = LoadRun.run(server, shape, connections, seconds);
        if (shape.includesFlush) {
            server.flush();
        }
        if (run.errors.get() > 0 || run.successes.get() == 0) {
            throw new IOException(
                    "%s requests succeeded and %s failed: %s"
                            .formatted(run.successes, run.errors, run.lastError));
        }
        CpuTimes.Usage cpu = server.cpu().since(before);
        Waits waits =
                device == null || written == null
                        ? null
                        : new Waits(
                                run.latencies, device.writes().since(written), device.syncNanos());
        return new Measurement(run.successes.get(), seconds, cpu, waits);
    }

    /// Of CPU for each request.
    double micros() {
        return cpu.nanos() / 1e3 / requests;
    }

    /// The members of a JSON object. Counts are for each request.
    String jsonMembers() {
        Waits waited = Objects.requireNonNull(waits);
        return String.format(
                Locale.ROOT,
                "\"micros\": %.2f, \"rate\": %.0f, \"jit_percent\": %.0f, \"syncs\": %.4f, \"bytes\": %.0f,"
                        + " \"p50_ms\": %.3f, \"p99_ms\": %.3f, \"sync_ms\": %.3f",
                micros(),
                requests / seconds,
                cpu.jitPercent(),
                (double) waited.writes().syncs() / requests,
                (double) waited.writes().bytes() / requests,
                waited.latencies().getValueAtPercentile(50) / 1e6,
                waited.latencies().getValueAtPercentile(99) / 1e6,
                waited.syncNanos() / 1e6);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%10.1f us %7.0f/s  JIT %2.0f%%  %s",
                micros(),
                requests / seconds,
                cpu.jitPercent(),
                cpu.busiest());
    }
}
