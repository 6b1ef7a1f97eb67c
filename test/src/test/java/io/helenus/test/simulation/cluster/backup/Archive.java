package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Chooses moments from `system_views.restorable_windows`.
record Archive(Scenario scenario, Location location) {
    /// A node that was killed counts as down since its last upload.
    static final long UPLOAD_INTERVAL_MAX = 15 * SECOND;

    /// Often the first or last moment of a window. Null if there is none, or if the node cannot read the store.
    @Nullable Source anyMoment(Workload workload, Chance chance) {
        var windows =
                scenario.cql
                        .execute(
                                new Query(
                                        ConsistencyLevel.ONE,
                                        "SELECT * FROM system_views.restorable_windows WHERE keyspace_name = ? AND table_name = ?",
                                        SimulatedCluster.KEYSPACE,
                                        workload.name))
                        .rows();
        if (windows.isEmpty()) {
            return null;
        }
        var window = chance.pick(windows);
        long earliest = ((Instant) window.get("earliest")).toEpochMilli();
        long latest = ((Instant) window.get("latest")).toEpochMilli();
        long moment =
                chance.nextBoolean()
                        ? chance.nextLong(earliest, latest + 1)
                        : chance.oneOf(earliest, latest, latest, latest);
        return Source.ofMoment(scenario, window.get("cluster_id"), Instant.ofEpochMilli(moment));
    }

    Source present() {
        return Source.ofMoment(
                scenario,
                scenario.cluster.state().clusterId(),
                Instant.ofEpochMilli(World.instantOf(scenario.world.now()).toEpochMilli()));
    }
}
