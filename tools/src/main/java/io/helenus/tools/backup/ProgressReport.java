package io.helenus.tools.backup;

import io.helenus.engine.json.Json;
import io.helenus.tools.bulk.ByteSize;
import io.helenus.tools.bulk.Progress;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shows the progress of an operation on standard error: as a bar on a terminal, otherwise as a line every ten seconds.
final class ProgressReport implements AutoCloseable {
    private static final long LINE_SECONDS = 10;

    private final long startNanos = System.nanoTime();
    private final Supplier<Json.Members> source;
    private final Progress bar;
    private final ScheduledExecutorService lines =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    /// @param source gives `done_bytes`, `total_bytes`, and perhaps the `state` of all `nodes`
    ProgressReport(PrintWriter err, Supplier<Json.Members> source) {
        this.source = source;
        bar = new Progress(err, Progress.isTerminal(), this::text);
        if (!Progress.isTerminal()) {
            var _ =
                    lines.scheduleWithFixedDelay(
                            () -> {
                                err.println(text());
                                err.flush();
                            },
                            LINE_SECONDS,
                            LINE_SECONDS,
                            TimeUnit.SECONDS);
        }
    }

    private String text() {
        Json.Members progress = source.get();
        long done = progress.whole("done_bytes");
        long total = progress.whole("total_bytes");
        List<Json.Members> nodes = progress.objects("nodes");
        long running = nodes.stream().filter(node -> node.text("state").equals("running")).count();
        return "%s of %s%s%s"
                .formatted(
                        Progress.bar(Math.min(done, total), total),
                        ByteSize.text(total),
                        nodes.isEmpty()
                                ? ""
                                : ", %d of %d nodes running".formatted(running, nodes.size()),
                        Progress.left(done, total, startNanos));
    }

    @Override
    public void close() {
        var _ = lines.shutdownNow();
        bar.close();
    }
}
