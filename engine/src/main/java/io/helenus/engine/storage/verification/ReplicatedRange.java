package io.helenus.engine.storage.verification;

import java.util.List;
import java.util.UUID;

/// The tokens after `left` up to and including `right`, with their current replicas. It does not wrap around the ring.
///
/// @param replicas host ids: the natural replicas in ring order, then the pending ones
/// @param isMoving whether there are pending replicas
public record ReplicatedRange(long left, long right, List<UUID> replicas, boolean isMoving) {
    public ReplicatedRange {
        replicas = List.copyOf(replicas);
        if (left >= right) {
            throw new IllegalArgumentException(
                    "The token range (%s,%s] is empty".formatted(left, right));
        }
    }

    /// The same replicas, for a part of the range.
    public ReplicatedRange part(long from, long to) {
        return new ReplicatedRange(from, to, replicas, isMoving);
    }

    /// Its share of the ring.
    public double share() {
        return ((double) (right >> 1) - (double) (left >> 1)) / 0x1p63;
    }
}
