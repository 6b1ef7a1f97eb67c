package io.helenus.test.simulation.cluster.model;

import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The events in which a replica may lose acknowledged writes, and the writes that they excuse.
public final class Losses {
    /// When the cluster restores the replica.
    private enum Recovery {
        BEFORE_READS,
        /// As soon as it is undisturbed. Until then the replica serves the reads that need it.
        WHEN_CALM,
        BY_REPAIR
    }

    /// @param since the oldest acknowledgement that it affects
    private record Loss(SimulatedNode node, long since, long time, Recovery recovery) {
        boolean isNoticed() {
            return recovery == Recovery.BEFORE_READS;
        }
    }

    private final Scenario scenario;
    private final List<Loss> losses = new ArrayList<>();
    private long hintsLostAt = -1;

    public Losses(Scenario scenario) {
        this.scenario = scenario;
    }

    /// The node is gone for good, or has a corrupt file.
    public void anyWrite(SimulatedNode node) {
        losses.add(new Loss(node, 0, scenario.world.now(), Recovery.BEFORE_READS));
    }

    /// The same for a node whose earlier writes are safe: a repair has copied them, or it returns to a copy that has them.
    public void anyWriteSince(SimulatedNode node, long time) {
        losses.add(new Loss(node, time, scenario.world.now(), Recovery.BEFORE_READS));
    }

    /// A node's hints are deleted, or lost with the node.
    public void hints() {
        hintsLostAt = scenario.world.now();
    }

    /// Whether a write that only hints may have held can be lost before a time.
    public boolean mayLoseHints(Access write, long time) {
        return write.begin() <= hintsLostAt || of(write, time).findAny().isPresent();
    }

    /// A power loss with a periodic commit log, or a crash without a commit log. The node notices it at its next start.
    public void unsyncedSince(SimulatedNode node, long time) {
        losses.add(new Loss(node, time, scenario.world.now(), Recovery.WHEN_CALM));
    }

    /// A loss after which the replica, or its successor, serves reads: skipped commit log records, or a removal without
    /// streaming.
    public void writesSince(SimulatedNode node, long time) {
        losses.add(new Loss(node, time, scenario.world.now(), Recovery.BY_REPAIR));
    }

    /// The given time, or the earlier one from which a later power loss may have erased the commit log.
    public long syncedBefore(long time) {
        return losses.stream()
                .filter(loss -> !loss.isNoticed() && loss.time() >= time)
                .mapToLong(Loss::since)
                .reduce(time, Math::min);
    }

    /// How many nodes may have lost a write that they had at a time, or that began then.
    public int nodesSince(long time) {
        return (int)
                losses.stream()
                        .filter(loss -> loss.time() >= time)
                        .map(Loss::node)
                        .distinct()
                        .count();
    }

    public boolean isEmpty() {
        return losses.isEmpty() && hintsLostAt < 0;
    }

    /// Whether a replica may have lost a write before a time, so that quorums need no longer overlap in it.
    public boolean mayBreakQuorum(Access write, long time) {
        return !isEmpty() && of(write, time).anyMatch(loss -> !loss.isNoticed());
    }

    /// The same for one read, which has to see what a replica has had the time to copy after a crash.
    public boolean mayBreakQuorum(Access write, Access read) {
        return !isEmpty()
                && of(write, read.end())
                        .anyMatch(loss ->
                                switch (loss.recovery()) {
                                    case BEFORE_READS -> false;
                                    case WHEN_CALM ->
                                            !scenario.health.wasCalmBetween(
                                                    loss.time(), read.begin());
                                    case BY_REPAIR -> true;
                                });
    }

    /// Whether every replica that acknowledged a write may have lost it before a time.
    public boolean mayLoseAllCopies(Access write, long time) {
        long lost = isEmpty() ? 0 : of(write, time).map(Loss::node).distinct().count();
        return lost > 0
                && scenario.cluster.replications.stream()
                        .anyMatch(factors ->
                                lost + droppedCopies(write, factors)
                                        >= Math.min(
                                                write.required(factors),
                                                SimulatedCluster.total(factors)));
    }

    /// During a replication change, replicas that are about to give the range up still acknowledge writes.
    private int droppedCopies(Access write, Map<String, Integer> factors) {
        if (!scenario.health.had(write.begin(), write.end(), Disturbance.Kind.MOVEMENT)) {
            return 0;
        }
        List<Map<String, Integer>> all = scenario.cluster.replications;
        return all.subList(all.indexOf(factors), all.size()).stream()
                .mapToInt(later -> SimulatedCluster.total(factors) - SimulatedCluster.total(later))
                .max()
                .orElseThrow();
    }

    private Stream<Loss> of(Access write, long time) {
        return losses.stream()
                .filter(loss ->
                        loss.since() <= write.end()
                                && write.begin() <= loss.time()
                                && loss.time() <= time);
    }
}
