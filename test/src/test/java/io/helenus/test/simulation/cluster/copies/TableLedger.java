package io.helenus.test.simulation.cluster.copies;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// How many copies each version of one incarnation of a table must keep.
final class TableLedger {
    /// @param time at which they were counted
    private record Count(int copies, long time) {}

    /// Every version that any node was seen to store.
    final Contents known = new Contents();

    private final Scenario scenario;
    private final Map<Version, Count> counts = new HashMap<>();

    /// [Replication#leastReplicas] from each time on.
    private final NavigableMap<Long, Integer> replicas = new TreeMap<>();

    private TableSchema schema;
    private long leastGrace = Long.MAX_VALUE;

    TableLedger(Scenario scenario, TableSchema schema) {
        this.scenario = scenario;
        this.schema = schema;
    }

    TableSchema schema() {
        return schema;
    }

    /// Call it with each metadata entry.
    void update(TableSchema changed, Replication replication) {
        schema = changed;
        leastGrace = Math.min(leastGrace, changed.options().gcGraceSeconds() * SECOND);
        replicas.put(scenario.world.now(), replication.leastReplicas());
        // Copies that a table no longer wants do not come back when its factor rises again.
        counts.replaceAll((version, count) ->
                new Count(
                        Math.min(count.copies(), replication.wanted(version.token())),
                        count.time()));
    }

    /// From now on the version must keep so many copies, unless it needs more already.
    void require(Version version, int copies) {
        if (copies >= counted(version)) {
            counts.put(version, new Count(copies, scenario.world.now()));
        }
    }

    /// 0 for a version that compaction may remove.
    int required(Version version, Replication replication) {
        return isCurrent(version)
                ? Math.max(counted(version), acknowledged(version, replication))
                : 0;
    }

    private int counted(Version version) {
        Count count = counts.get(version);
        return count == null ? 0 : count.copies() - scenario.losses.nodesSince(count.time());
    }

    /// The copies that the consistency level of its write has promised under the lowest factor since then. A quorum write also needs a
    /// copy in every quorum of the present replicas.
    private int acknowledged(Version version, Replication replication) {
        Access write = scenario.cql.acknowledgedWrite(version.timestamp());
        if (write == null || scenario.health.mayUseSubstitutes(write)) {
            return 0;
        }
        long since = Objects.requireNonNullElse(replicas.floorKey(write.begin()), 0L);
        int lowestFactor = Collections.min(replicas.tailMap(since).values());
        int promised =
                switch (write.level) {
                    case ANY -> 0;
                    case ONE, LOCAL_ONE, LOCAL_QUORUM, LOCAL_SERIAL -> Math.min(1, lowestFactor);
                    case TWO -> Math.min(2, lowestFactor);
                    case THREE -> Math.min(3, lowestFactor);
                    case QUORUM, EACH_QUORUM, SERIAL ->
                            Math.max(
                                    Math.min(lowestFactor / 2 + 1, lowestFactor),
                                    replication.overlap(version.token()));
                    case ALL -> lowestFactor;
                };
        return promised - scenario.losses.nodesSince(write.begin());
    }

    private boolean isCurrent(Version version) {
        return !known.supersedes(version)
                && !isDropped(version)
                && !hasExpired(version)
                && !isPurgeable(version);
    }

    boolean isDropped(Version version) {
        if (version.column() == Version.NO_COLUMN) {
            return false;
        }
        ColumnSchema column = schema.columnById(version.column());
        return column == null || schema.dropped().containsKey(column.name());
    }

    boolean hasExpired(Version version) {
        return version.expiry() != 0
                && World.timeOf(Instant.ofEpochSecond(version.expiry())) <= latestClock();
    }

    boolean isPurgeable(Version version) {
        return version.isDeletion() && version.time() + leastGrace <= latestClock();
    }

    /// Deletion times are whole seconds.
    private long latestClock() {
        return scenario.world.now() + 2 * SECOND + 2 * scenario.health.clockError();
    }
}
