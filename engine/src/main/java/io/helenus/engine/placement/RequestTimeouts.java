package io.helenus.engine.placement;

import java.time.Duration;

/// How long a request waits for other nodes, by what it is.
///
/// @param read of partitions that are named
/// @param range of others
/// @param conditional for taking part in the decision on a conditional write
public record RequestTimeouts(
        Duration read,
        Duration range,
        Duration write,
        Duration counterWrite,
        Duration conditional,
        Duration truncate) {
    public static final RequestTimeouts DEFAULT =
            new RequestTimeouts(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(5),
                    Duration.ofMillis(1_800),
                    Duration.ofMinutes(1));
}
