package io.helenus.test.simulation.cluster.feed;

import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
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
    boolean isOrdered(Access poll, Write write) {
        return workload.wasCalm(0) || workload.feeds.isOnQuorumOf(poll, write.access());
    }

    /// A late write that newer ones have partly replaced comes with those.
    @Override
    Write restated(Access poll, Change change) {
        if (workload.wasCalm(0)) {
            throw new Violation("late change", change + " without a fault, in " + poll);
        }
        return workload.writesOf(change.p()).stream()
                .filter(write -> write.change().timestamp().equals(change.timestamp()))
                .filter(write -> change.v() == null || change.v().equals(write.change().v()))
                .findFirst()
                .orElseThrow(() -> new Violation("invented change", change + " in " + poll));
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

    @Override
    void checkCopy(Access poll, List<Map<String, @Nullable Object>> rows) {
        List<Write> copied = copiedWrites(snapshot != null);
        boolean wasDisabled = workload.feeds.wipes.size() > workload.drops.wipes.size();
        if (copied == null
                || wasDisabled
                || !workload.history.wipes.stream()
                        .allMatch(wipe -> workload.promisesEvent(wipe, poll))) {
            return;
        }
        Map<List<Object>, @Nullable Object> table = new HashMap<>();
        rows.forEach(row -> table.put(List.of(row.get("p"), row.get("c")), row.get("v")));
        for (int p : partitions) {
            for (int c = 0; c < PlainFeedWorkload.ROWS; c++) {
                Write last = latest(copied.stream(), p, c);
                Object stored = table.get(List.of(p, c));
                if (!Objects.equals(stored, last == null ? null : last.change().v())
                        && isCertain(poll, p, c)) {
                    throw new Violation(
                            "feed copy differs",
                            "row %s/%s is %s in the table, but the copy has %s after %s"
                                    .formatted(p, c, stored, last, poll));
                }
            }
        }
    }

    /// False if a write of the row was concurrent with a `TRUNCATE`, or a destroyed disk may have had its only copy.
    private boolean isCertain(Access poll, int p, int c) {
        Write last =
                latest(
                        workload.writesOf(p).stream()
                                .filter(write -> !isVoid(poll, write.access())),
                        p,
                        c);
        return last == null
                || workload.history.mustSee(poll, last.access())
                || workload.keepsEveryCopy()
                        && workload.writesOf(p).stream()
                                .filter(write -> affects(write.change(), c))
                                .noneMatch(
                                        write -> workload.history.mayOverlapWipe(write.access()));
    }

    private boolean isVoid(Access poll, Access write) {
        return write.isRefused() || write.isAcknowledged() && !workload.history.maySee(poll, write);
    }

    private static @Nullable Write latest(Stream<Write> writes, int p, int c) {
        return writes.filter(write -> write.change().p() == p && affects(write.change(), c))
                .max(Comparator.comparing(write -> write.change().timestamp()))
                .orElse(null);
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
