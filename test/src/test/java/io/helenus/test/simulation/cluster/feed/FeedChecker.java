package io.helenus.test.simulation.cluster.feed;

import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.TableHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks that one consumer receives the writes of one feed completely, once and in order.
abstract class FeedChecker {
    /// The part of a request that concerns one partition.
    record Write(Access access, Change change) {}

    final FeedWorkload workload;

    /// The index of each received write.
    final Map<Write, Integer> received = new LinkedHashMap<>();

    final List<Integer> partitions;

    /// What a copy has applied since the last `truncate` event, including repetitions.
    private final List<Write> applied = new ArrayList<>();

    private boolean isWithinChange;

    /// For each `truncate` event, the number of writes before it.
    private final List<Integer> truncations = new ArrayList<>();

    /// The number of `truncate` events before the last `load` event, at which the consumer scans the table again.
    private int rescannedAfter = -1;

    /// @param partitions those in the consumer's token range
    FeedChecker(FeedWorkload workload, List<Integer> partitions) {
        this.workload = workload;
        this.partitions = partitions;
    }

    /// Whether a change is that of a write to its partition.
    abstract boolean matches(Write write, Change change);

    /// Called for each write, and with null for each event and each new horizon.
    void checkNext(Access poll, @Nullable Write write, Change change) {}

    /// Whether the feed must have a write that precedes a poll.
    boolean isDue(Access poll, Write write) {
        return workload.feeds.mustSee(poll, write.access());
    }

    /// Whether a write has to appear once, and after the earlier writes of its partition. Any other may be delivered late.
    boolean isOrdered(Access poll, Write write) {
        return true;
    }

    /// The write that a row of a change with several rows repeats; null unless such changes are late ones.
    @Nullable Write restated(Access poll, Change change) {
        return null;
    }

    /// The time from which the feed must have all events.
    long start() {
        return workload.enabledAt();
    }

    final void accept(Access poll, Change change, boolean isLastInChange) {
        boolean hasOtherRows = isWithinChange || !isLastInChange;
        isWithinChange = !isLastInChange;
        if (change.p() == null) {
            acceptEvent(poll, change);
            checkNext(poll, null, change);
            return;
        }
        Write restated = hasOtherRows ? restated(poll, change) : null;
        if (restated != null) {
            applied.add(restated);
            return;
        }
        List<Write> writes =
                partitions.contains(change.p()) ? workload.writesOf(change.p()) : List.of();
        Write write =
                writes.stream()
                        .filter(each -> matches(each, change))
                        .findFirst()
                        .orElseThrow(
                                () -> new Violation("invented change", change + " in " + poll));
        if (!workload.drops.maySee(poll, write.access())) {
            throw new Violation(
                    "forbidden change",
                    "%s\n    was refused or is of a dropped table, but is in %s"
                            .formatted(write, poll));
        }
        applied.add(write);
        if (!isOrdered(poll, write)) {
            received.putIfAbsent(write, received.size());
            return;
        }
        if (received.put(write, received.size()) != null) {
            throw new Violation("repeated change", write + "\n    in " + poll);
        }
        for (Write earlier : writes) {
            if (earlier.access().end() < write.access().begin() && isMissing(poll, earlier)) {
                throw new Violation(
                        "skipped change",
                        "%s\n    does not precede %s\n    in %s"
                                .formatted(earlier, write.access(), poll));
            }
        }
        checkNext(poll, write, change);
    }

    private void acceptEvent(Access poll, Change event) {
        if (event.operation().equals("truncate") && !workload.history.wipes.isEmpty()) {
            truncations.add(received.size());
            applied.clear();

        } else if (event.operation().equals("load") && workload.mayHaveLoads()) {
            rescannedAfter = truncations.size();
        } else if (!event.isHeartbeat()) {
            throw new Violation("invented change", event + " in " + poll);
        }
    }

    /// Compares the consumer's copy with the rows of the table, once the consumer has caught up.
    void checkCopy(Access poll, List<Map<String, @Nullable Object>> rows) {}

    /// The writes that make up the consumer's copy; null if it also has rows of a scan.
    final @Nullable List<Write> copiedWrites(boolean beganWithScan) {
        return rescannedAfter == truncations.size() || beganWithScan && truncations.isEmpty()
                ? null
                : applied;
    }

    private boolean isMissing(Access poll, Write write) {
        return !received.containsKey(write) && isDue(poll, write);
    }

    /// For a poll that must have reached the present.
    void checkComplete(Access poll) {
        for (int p : partitions) {
            for (Write write : workload.writesOf(p)) {
                if (isMissing(poll, write)) {
                    throw new Violation("lost change", write + "\n    is missing after " + poll);
                }
            }
        }
        for (TableHistory.Wipe wipe : workload.history.wipes) {
            boolean isSuperseded =
                    workload.interrupted.contains(wipe)
                            && !wipe.equals(workload.history.wipes.getLast());
            if (wipe.begin >= start()
                    && !isSuperseded
                    && wipe.isBefore(poll)
                    && workload.promisesEvent(wipe, poll)
                    && IntStream.range(0, truncations.size())
                            .noneMatch(event -> separates(event, wipe))) {
                throw new Violation(
                        "misplaced truncate event",
                        "none of those after %s writes fits the TRUNCATE at %s, in %s"
                                .formatted(truncations, EventLog.time(wipe.begin), poll));
            }
        }
    }

    /// An event may be late if a `load` follows it.
    private boolean separates(int event, TableHistory.Wipe wipe) {
        int index = truncations.get(event);
        return received.entrySet().stream()
                .noneMatch(each -> {
                    Access write = each.getKey().access();
                    return each.getValue() < index
                            ? wipe.isBefore(write) && event >= rescannedAfter
                            : write.isAcknowledged() && wipe.isAfter(write);
                });
    }
}
