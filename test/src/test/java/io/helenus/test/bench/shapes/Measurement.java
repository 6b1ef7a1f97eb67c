package io.helenus.test.bench.shapes;

import io.helenus.test.bench.PipelinedClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// One round of one shape on one server, in which no request failed.
record Measurement(long requests, double seconds, CpuTimes.Usage cpu) {
    /// @throws IOException also if a measured request fails
    static Measurement take(Server server, Shape shape, double warmup, double seconds)
            throws IOException, InterruptedException {
        List<PipelinedClient> connections = new ArrayList<>();
        try {
            shape.setup.run();
            LoadRun.send(server, shape, 0).toCompletableFuture().join(); // prepares on this thread
            for (int i = 0; shape.rate > 0 && i < shape.clients; i++) {
                connections.add(new PipelinedClient(server.hosts.get(i % server.hosts.size())));
            }
            LoadRun.run(server, shape, connections, warmup);
            return measure(server, shape, connections, seconds);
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
            Server server, Shape shape, List<PipelinedClient> connections, double seconds)
            throws IOException, InterruptedException {
        if (shape.includesFlush) {
            server.flush();
        }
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
        return new Measurement(run.successes.get(), seconds, server.cpu().since(before));
    }

    /// Of CPU for each request.
    double micros() {
        return cpu.nanos() / 1e3 / requests;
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
