package io.helenus.test.simulation.cluster.rows;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.TableHistory;
import io.helenus.test.simulation.cluster.model.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The writes of one cell. The highest timestamp wins.
public final class CellHistory {
    /// @param value null for a deletion
    /// @param ttl in nanoseconds; 0 for none
    /// @param witnesses the write, and then the reads that have returned it
    private record Version(
            long timestamp, @Nullable Integer value, long ttl, List<Access> witnesses) {
        Access write() {
            return witnesses.getFirst();
        }
    }

    private static final int WITNESSES_MAX = 3;

    private final Scenario scenario;
    private final Workload workload;
    private final TableHistory column;
    private final TreeMap<Long, Version> versions = new TreeMap<>(Comparator.reverseOrder());

    /// @param column has the drops of the cell's column
    public CellHistory(Scenario scenario, Workload workload, TableHistory column) {
        this.scenario = scenario;
        this.workload = workload;
        this.column = column;
    }

    public void add(Access write, long timestamp, @Nullable Integer value, long ttl) {
        versions.put(
                timestamp, new Version(timestamp, value, ttl, new ArrayList<>(List.of(write))));
    }

    /// Accepts the newest version that the read must see, and any newer one that it may see.
    public void check(Object cell, Access read, @Nullable Object found) {
        Version returned =
                found == null
                        ? null
                        : versions.values().stream()
                                .filter(each -> found.equals(each.value()))
                                .findFirst()
                                .orElseThrow(() ->
                                        new Violation(
                                                "invented value",
                                                "%s is %s in %s".formatted(cell, found, read)));
        if (returned != null && (!maySee(read, returned) || hasExpired(returned, read))) {
            throw new Violation(
                    "forbidden value",
                    "%s is %s in %s\n    but this was refused, wiped, expired or later: %s"
                            .formatted(cell, found, read, returned.write()));
        }
        for (Version version : versions.values()) {
            if (version.equals(returned)) {
                if (read.level == ConsistencyLevel.QUORUM
                        && workload.repairsReads()
                        && !read.coordinators.isEmpty()
                        && version.witnesses().size() < WITNESSES_MAX) {
                    version.witnesses().add(read);
                }
                return;
            }
            if (found == null
                    && (version.value() == null || mayHaveExpired(version, read))
                    && workload.history.maySee(read, version.write())) {
                return;
            }
            if (mustSee(read, version)
                    && (returned == null || !mayBePurgedBefore(version, returned))) {
                throw new Violation(
                        version.value() == null ? "deleted data returns" : "lost write",
                        "%s is %s in %s\n    despite %s%s"
                                .formatted(
                                        cell,
                                        found,
                                        read,
                                        version.witnesses(),
                                        returned == null
                                                ? ""
                                                : "\n    which is newer than " + returned.write()));
            }
        }
    }

    private boolean maySee(Access read, Version version) {
        return workload.history.maySee(read, version.write())
                && column.maySee(read, version.write());
    }

    private boolean mustSee(Access read, Version version) {
        return !column.mayBeWiped(read, version.write())
                && !workload.history.mayBeWiped(read, version.write())
                && version.witnesses().stream()
                        .anyMatch(witness ->
                                workload.history.mustSee(read, witness)
                                        && (witness.equals(version.write())
                                                || !scenario.health.had(
                                                        witness.begin(),
                                                        witness.end(),
                                                        Disturbance.Kind.MOVEMENT)));
    }

    /// A write that is delayed by more than the grace period may arrive after the tombstone that shadows it is gone.
    private boolean mayBePurgedBefore(Version tombstone, Version late) {
        return (tombstone.value() == null || tombstone.ttl() > 0)
                && late.write().end()
                        > tombstone.write().begin() + workload.gracePeriod() - slack();
    }

    /// Also in a restored table, what counts is the time of the actual read.
    private boolean mayHaveExpired(Version version, Access read) {
        return version.ttl() > 0
                && version.write().begin() + version.ttl()
                        < Math.max(read.begin(), scenario.world.now()) + slack();
    }

    private boolean hasExpired(Version version, Access read) {
        return version.ttl() > 0 && version.write().end() < read.begin() - version.ttl() - slack();
    }

    private long slack() {
        return SECOND + 2 * scenario.health.clockError();
    }
}
