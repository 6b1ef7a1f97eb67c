package io.helenus.engine.cluster.placement;

import java.time.Duration;

/// How long each kind of request waits for other nodes.
///
/// @param read for reads by partition key
/// @param range for range scans
/// @param conditional for the Paxos rounds of an LWT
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

    /// How long a write of any kind can take. An LWT is decided before it is written, which takes twice its timeout if it is in
    /// doubt, and an update of a list by index or value is read first.
    public Duration longestWrite() {
        return max(counterWrite, write.plus(max(conditional.multipliedBy(2), read)));
    }

    /// The higher value of each timeout.
    RequestTimeouts max(RequestTimeouts other) {
        return new RequestTimeouts(
                max(read, other.read),
                max(range, other.range),
                max(write, other.write),
                max(counterWrite, other.counterWrite),
                max(conditional, other.conditional),
                max(truncate, other.truncate));
    }

    private static Duration max(Duration first, Duration second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
