package io.helenus.test.simulation.cluster.feed;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Requires the changes of each partition to form a chain, and those of each transaction to be adjacent.
final class SerialFeedChecker extends FeedChecker {
    private final Scenario scenario;
    private final SerialFeedWorkload writers;
    private final Map<Integer, Write> latest = new HashMap<>();

    /// The partitions that the request of `current` has written, and that have yet to follow.
    private final Set<Integer> remaining = new TreeSet<>();

    private @Nullable Write current;

    SerialFeedChecker(Scenario scenario, SerialFeedWorkload writers, List<Integer> partitions) {
        super(writers, partitions);
        this.scenario = scenario;
        this.writers = writers;
    }

    @Override
    boolean matches(Write write, Change change) {
        return write.change().v().equals(change.v())
                && write.change().operation().equals(change.operation());
    }

    /// The level of the commit does not matter.
    @Override
    boolean isDue(Access poll, Write write) {
        Access access = write.access();
        return access.isAcknowledged()
                && access.end() < poll.begin()
                && !workload.feeds.mayBeWiped(poll, access)
                && !(writers.requests.get(write.change().v()).size() > 1
                        && mayBeCutShort(poll, write))
                && !mayBeLost(write);
    }

    @Override
    void checkNext(Access poll, @Nullable Write write, Change change) {
        if (current != null && (write == null || !write.access().equals(current.access()))) {
            if (!remaining.isEmpty() && !mayBeLost(current) && !mayBeCutShort(poll, current)) {
                throw new Violation(
                        "split transaction",
                        "%s\n    lacks partitions %s before %s in %s"
                                .formatted(current, remaining, change, poll));
            }
            remaining.clear();
            current = null;
        }
        if (write != null) {
            if (current == null) {
                current = write;
                remaining.addAll(writers.requests.get(change.v()));
            }
            remaining.remove(change.p());
            requireLatest(write.access(), change.p(), change.c());
            latest.put(change.p(), write);
        }
    }

    @Override
    void checkComplete(Access poll) {
        super.checkComplete(poll);
        writers.finalValues.forEach((p, value) -> requireLatest(poll, p, value));
    }

    /// Requires the value that a request has found in the table to be that of the partition's latest change.
    private void requireLatest(Access request, int p, @Nullable Object value) {
        Write inTable = writers.writeOf(p, value);
        Write inFeed = latest.get(p);
        boolean isBroken =
                inTable != null && !received.containsKey(inTable)
                        ? !mayBeLost(inTable)
                        : inFeed != null
                                && !inFeed.equals(inTable)
                                && !workload.history.mayBeWiped(request, inFeed.access())
                                && !scenario.losses.mayLoseAllCopies(
                                        commitOf(inFeed), Long.MAX_VALUE);
        if (isBroken) {
            throw new Violation(
                    "broken chain of changes",
                    "the table had %s\n    and the feed %s\n    at %s"
                            .formatted(inTable, inFeed, request));
        }
    }

    /// A wipe discards the writes that a transaction has yet to apply.
    private boolean mayBeCutShort(Access poll, Write write) {
        return workload.history.mayBeWiped(
                write.access().isAcknowledged() ? write.access() : poll, write.access());
    }

    private boolean mayBeLost(Write write) {
        Access commit = commitOf(write);
        return scenario.losses.mayBreakQuorum(commit, Long.MAX_VALUE)
                || scenario.losses.mayLoseAllCopies(commit, Long.MAX_VALUE);
    }

    /// A quorum gets the changes of a decided request in any case, but perhaps long after the response.
    private static Access commitOf(Write write) {
        Access request = write.access();
        boolean isOnQuorum = request.isAcknowledged() && request.level == ConsistencyLevel.QUORUM;
        return isOnQuorum
                ? request
                : Access.during(
                        request.begin(), Long.MAX_VALUE, ConsistencyLevel.QUORUM, "its commit");
    }
}
