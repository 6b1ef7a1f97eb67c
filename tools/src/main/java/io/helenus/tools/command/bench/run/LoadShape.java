package io.helenus.tools.command.bench.run;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How fast and for how long requests are sent.
///
/// @param concurrency requests in flight; at a fixed rate, their upper limit
/// @param rate requests per second; 0 for a closed loop
/// @param duration null for no time limit
/// @param requests after which a phase ends; [Long#MAX_VALUE] for no limit
public record LoadShape(int concurrency, long rate, @Nullable Duration duration, long requests) {

    LoadShape lasting(Duration time) {
        return new LoadShape(concurrency, rate, time, Long.MAX_VALUE);
    }

    long durationNanos() {
        return duration == null ? Long.MAX_VALUE : duration.toNanos();
    }
}
