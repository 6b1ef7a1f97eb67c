package io.helenus.test.simulation.cluster.model;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A read or a write in virtual time.
public final class Access {
    public enum Outcome {
        ACKNOWLEDGED,
        /// Certainly without effect.
        REFUSED,
        /// In flight, timed out or failed.
        UNKNOWN
    }

    public final ConsistencyLevel level;

    /// One for each page.
    public final List<SimulatedNode> coordinators = new ArrayList<>(1);

    public boolean needsBatchlog;

    private final Supplier<String> description;
    private long begin = World.current().now();
    private long end = Long.MAX_VALUE;
    private long epoch = Long.MAX_VALUE;
    private Outcome outcome = Outcome.UNKNOWN;

    /// Begins now.
    public Access(ConsistencyLevel level, Supplier<String> description) {
        this.level = level;
        this.description = description;
    }

    /// What stands for a read at some time within a period, such as a backup.
    public static Access during(long begin, long end, ConsistencyLevel level, String description) {
        Access access = new Access(level, () -> description);
        access.begin = begin;
        access.end = end;
        access.outcome = Outcome.ACKNOWLEDGED;
        return access;
    }

    public void sentTo(SimulatedNode node) {
        coordinators.add(node);
        epoch = Math.min(epoch, node.isServing() ? node.node().cluster().epoch() : 0);
    }

    public void finish(Outcome result) {
        end = World.current().now();
        outcome = result;
    }

    public long begin() {
        return begin;
    }

    /// `Long.MAX_VALUE` while it is in flight.
    public long end() {
        return end;
    }

    /// The metadata epoch that its coordinators had applied when it was sent.
    public long epoch() {
        return epoch;
    }

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    public boolean isRefused() {
        return outcome == Outcome.REFUSED;
    }

    public String datacenter() {
        return coordinators.isEmpty() ? "" : coordinators.getFirst().datacenter;
    }

    /// The replicas that have to respond under a replication, in all data centres together.
    int required(Map<String, Integer> factors) {
        return switch (level) {
            case ANY -> 0;
            case ONE, LOCAL_ONE -> 1;
            case TWO -> 2;
            case THREE -> 3;
            case QUORUM, SERIAL -> SimulatedCluster.total(factors) / 2 + 1;
            case LOCAL_QUORUM, LOCAL_SERIAL -> factors.getOrDefault(datacenter(), 0) / 2 + 1;
            case EACH_QUORUM ->
                    factors.values().stream()
                            .mapToInt(factor -> factor == 0 ? 0 : factor / 2 + 1)
                            .sum();
            case ALL -> SimulatedCluster.total(factors);
        };
    }

    @Override
    public String toString() {
        return "%s (%s via %s, %s to %s, %s)"
                .formatted(
                        description.get(),
                        level,
                        coordinators.stream().distinct().toList(),
                        EventLog.time(begin),
                        EventLog.time(end),
                        outcome);
    }
}
