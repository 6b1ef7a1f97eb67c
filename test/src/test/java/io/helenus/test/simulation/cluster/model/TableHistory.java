package io.helenus.test.simulation.cluster.model;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The visibility rules of `tools/manual/cql/consistency.md` for one table.
public final class TableHistory {
    /// A `TRUNCATE`, or a `DROP` with the next `CREATE`, including their retries.
    public final class Wipe {
        public final long begin = scenario.world.now();
        private long end = Long.MAX_VALUE;
        private long epoch;

        public void end() {
            end = scenario.world.now();
            epoch = scenario.cluster.state().epoch();
        }

        /// A coordinator that may have been isolated from the nodes that know of the wipe serves the old table.
        public boolean isBefore(Access access) {
            return end < access.begin()
                    && (access.epoch() >= epoch
                            || !scenario.health.had(
                                    begin,
                                    access.end(),
                                    Kind.NETWORK,
                                    Kind.UNRESPONSIVE,
                                    Kind.DOWN,
                                    Kind.STOPPING,
                                    Kind.FULL_DISK));
        }

        public boolean isAfter(Access access) {
            return access.end() < begin;
        }
    }

    public final List<Wipe> wipes = new ArrayList<>();
    private final Scenario scenario;
    private long hintsReplayedAt = Long.MAX_VALUE;
    private boolean acceptsSubstitutes = true;

    public TableHistory(Scenario scenario) {
        this.scenario = scenario;
    }

    /// No hint is left and none has expired, so every write at `ANY` has reached a replica.
    void hintsAreReplayed() {
        hintsReplayedAt = scenario.world.now();
    }

    /// For counters and Paxos, which never use a sloppy quorum.
    public void requireReplicas() {
        acceptsSubstitutes = false;
    }

    public Wipe beginWipe() {
        wipes.add(new Wipe());
        return wipes.getLast();
    }

    public boolean maySee(Access read, Access write) {
        return !write.isRefused()
                && write.begin() <= read.end()
                && wipes.stream().noneMatch(wipe -> wipe.isAfter(write) && wipe.isBefore(read));
    }

    /// @param write may also be an earlier read, whose read repair has written what it returned
    public boolean mustSee(Access read, Access write) {
        return write.isAcknowledged()
                && write.end() < read.begin()
                && overlap(read, write)
                && !mayBeWiped(read, write)
                && !scenario.losses.mayLoseAllCopies(write, read.end())
                && (read.level == ConsistencyLevel.ALL
                        || !scenario.losses.mayBreakQuorum(write, read));
    }

    /// Whether a write has been acknowledged by replicas that every read at the level of this one meets.
    public boolean isOnQuorumOf(Access read, Access write) {
        return write.isAcknowledged()
                && write.level != ConsistencyLevel.ANY
                && overlap(read, write)
                && !scenario.losses.mayLoseAllCopies(write, read.end())
                && !scenario.losses.mayBreakQuorum(write, read);
    }

    public boolean mayOverlapWipe(Access write) {
        return wipes.stream().anyMatch(wipe -> !wipe.isBefore(write) && !wipe.isAfter(write));
    }

    /// Whether a wipe may lie between a write and a read.
    public boolean mayBeWiped(Access read, Access write) {
        for (Wipe wipe : wipes) {
            if (!wipe.isBefore(write) && !wipe.isAfter(read)) {
                return true;
            }
        }
        // The read's coordinator may still serve the table from before the write.
        return wipes.stream().anyMatch(wipe -> wipe.isBefore(write) && !wipe.isBefore(read));
    }

    private boolean overlap(Access read, Access write) {
        if (write.level == ConsistencyLevel.ANY
                || acceptsSubstitutes && scenario.health.mayUseSubstitutes(write)) {
            return read.level == ConsistencyLevel.ALL
                    && !scenario.losses.mayLoseHints(write, read.end())
                    && write.end() < hintsReplayedAt
                    && hintsReplayedAt <= read.begin();
        }
        long rolledBack = scenario.health.nodesWith(Kind.ROLLED_BACK, read);
        if (rolledBack > 1 && read.level != ConsistencyLevel.ALL
                || rolledBack > 0
                        && scenario.cluster.replications.stream()
                                .anyMatch(factors -> read.required(factors) == 1)) {
            return false;
        }
        if (read.level == ConsistencyLevel.ALL
                || write.level == ConsistencyLevel.ALL
                || isQuorum(read) && isQuorum(write)) {
            return true;
        }
        if (read.level == ConsistencyLevel.LOCAL_QUORUM
                && (write.level == ConsistencyLevel.EACH_QUORUM
                        || write.level == read.level
                                && write.datacenter().equals(read.datacenter()))) {
            return true;
        }
        List<Map<String, Integer>> replications = scenario.cluster.replications;
        return replications.size() == 1
                && scenario.losses.isEmpty()
                && read.required(replications.getFirst()) + write.required(replications.getFirst())
                        > scenario.cluster.leastReplicas();
    }

    private static boolean isQuorum(Access access) {
        return access.level == ConsistencyLevel.QUORUM
                || access.level == ConsistencyLevel.EACH_QUORUM;
    }
}
