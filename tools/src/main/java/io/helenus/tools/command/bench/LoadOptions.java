package io.helenus.tools.command.bench;

import io.helenus.tools.command.bench.run.LoadShape;
import io.helenus.tools.command.bench.run.Warmup;
import io.helenus.tools.command.bench.workload.Workload;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say how fast and for how long requests are sent.
final class LoadOptions {
    /// Those that do not apply to a workload that ends by itself.
    static final Set<String> TIMED =
            Set.of("--rate", "--duration", "--requests", "--warmup", "--max-warmup");

    private static final int CLOSED_LOOP_CONCURRENCY = 128;
    private static final int FIXED_RATE_CONCURRENCY = 8_192;
    private static final long RATE_MAX = 100_000_000;
    private static final Duration DURATION = Duration.ofSeconds(30);

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description =
                    "Requests in flight (default: 128, and 1 for scans). With --rate, their upper limit (default: 8192).")
    private @Nullable Integer concurrency;

    @Option(
            names = "--rate",
            paramLabel = "N",
            converter = Quantities.Count.class,
            description =
                    "Send N requests per second, and measure latency from each one's scheduled time.")
    private @Nullable Long rate;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = Quantities.Time.class,
            description =
                    "How long to measure each workload (default: 30s, unless --requests is given).")
    private @Nullable Duration duration;

    @Option(
            names = "--requests",
            paramLabel = "N",
            converter = Quantities.Count.class,
            description = "End the measurement after N requests.")
    private @Nullable Long requests;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            converter = Quantities.Time.class,
            description = "How long to run each workload before measuring (default: 10s).")
    private Duration warmup = Duration.ofSeconds(10);

    @Option(
            names = "--max-warmup",
            paramLabel = "TIME",
            converter = Quantities.Time.class,
            description =
                    "Extend the warm-up to at most this time while the JIT compiler of --server-pid is busy.")
    private @Nullable Duration maxWarmup;

    /// @throws IllegalArgumentException if an option is invalid
    void check(boolean hasServerPids) {
        if (maxWarmup != null && (!hasServerPids || maxWarmup.compareTo(warmup) < 0)) {
            throw new IllegalArgumentException(
                    "--max-warmup needs --server-pid, and must not be shorter than --warmup");
        }
        if (concurrency != null) {
            Quantities.checkRange(
                    "--concurrency", concurrency, 1, SessionOptions.REQUESTS_PER_CONNECTION);
        }
        if (rate != null) {
            Quantities.checkRange("--rate", rate, 1, RATE_MAX);
        }
        if (requests != null) {
            Quantities.checkRange("--requests", requests, 1, Long.MAX_VALUE);
        }
        if (duration != null && duration.isZero()) {
            throw new IllegalArgumentException("--duration must be longer than 0");
        }
    }

    LoadShape shape(Workload workload) {
        boolean isFinite = workload.size() > 0;
        long perSecond = isFinite || rate == null ? 0 : rate;
        int usual =
                workload.countsRows()
                        ? 1
                        : perSecond > 0 ? FIXED_RATE_CONCURRENCY : CLOSED_LOOP_CONCURRENCY;
        int inFlight = concurrency == null ? usual : concurrency;
        if (isFinite) {
            return new LoadShape(workload.countsRows() ? 1 : inFlight, 0, null, Long.MAX_VALUE);
        }
        return requests == null
                ? new LoadShape(
                        inFlight,
                        perSecond,
                        Objects.requireNonNullElse(duration, DURATION),
                        Long.MAX_VALUE)
                : new LoadShape(inFlight, perSecond, duration, requests);
    }

    Warmup warmup(Workload workload) {
        return workload.size() > 0
                ? new Warmup(Duration.ZERO, Duration.ZERO)
                : new Warmup(warmup, Objects.requireNonNullElse(maxWarmup, warmup));
    }
}
