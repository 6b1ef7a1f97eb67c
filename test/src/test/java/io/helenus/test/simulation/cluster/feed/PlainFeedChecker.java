package io.helenus.test.simulation.cluster.feed;

import io.helenus.test.simulation.cluster.model.Access;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requires each write in the feed or in the consumer's snapshot.
final class PlainFeedChecker extends FeedChecker {
    private final FeedWorkload.@Nullable Snapshot snapshot;

    PlainFeedChecker(
            FeedWorkload workload,
            List<Integer> partitions,
            FeedWorkload.@Nullable Snapshot snapshot) {
        super(workload, partitions);
        this.snapshot = snapshot;
    }

    @Override
    boolean matches(Write write, Change change) {
        return write.change().equals(change);
    }

    @Override
    long start() {
        return Math.max(super.start(), snapshot == null ? 0 : snapshot.position().end());
    }

    /// With a snapshot, the writes from before the feed count too.
    @Override
    boolean isDue(Access poll, Write write) {
        if (snapshot == null
                || write.access().begin() > snapshot.position().end() && super.isDue(poll, write)) {
            return super.isDue(poll, write);
        }
        return !workload.feeds.mayBeWiped(poll, snapshot.position())
                && workload.history.mustSee(poll, write.access())
                && !isInSnapshot(write.change());
    }

    /// Also if a later write has replaced it.
    private boolean isInSnapshot(Change change) {
        List<Long> timestamps =
                snapshot.rows().stream()
                        .filter(row ->
                                change.p().equals(row.get("p")) && affects(change, row.get("c")))
                        .map(row -> (Long) row.get("written"))
                        .toList();
        if (timestamps.isEmpty() && change.v() != null) {
            return workload.writesOf(change.p()).stream()
                    .filter(write -> write.access().begin() <= snapshot.end())
                    .map(Write::change)
                    .anyMatch(later ->
                            later.v() == null
                                    && affects(later, change.c())
                                    && later.timestamp() > change.timestamp());
        }
        return timestamps.stream().allMatch(timestamp -> timestamp >= change.timestamp());
    }

    private static boolean affects(Change change, @Nullable Object c) {
        return change.c() == null || change.c().equals(c);
    }
}
