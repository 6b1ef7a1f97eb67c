package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.MILLI;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// A backup, or a moment of the archive. In the model it is a read at some time between `begin` and `end`.
///
/// @param parameters name it to the admin API
/// @param missingNodes how many nodes were left out of a backup
record Source(Map<String, String> parameters, long begin, long end, int missingNodes) {
    static Source ofMoment(Scenario scenario, Object cluster, Instant moment) {
        long time = World.timeOf(moment);
        long error = scenario.health.clockError();
        return new Source(
                new TreeMap<>(Map.of("cluster", cluster.toString(), "at", moment.toString())),
                time - error,
                time + MILLI + error,
                0);
    }

    boolean isBackup() {
        return parameters.containsKey("name");
    }

    Json.Members toJson() {
        Json.Members json = Json.object();
        parameters.forEach(json::put);
        return json;
    }

    /// @param warnings of the restore, which name the nodes whose archive it lacks
    Access asRead(Scenario scenario, Workload workload, String warnings) {
        long missing =
                missingNodes
                        + Pattern.compile("archive of node (\\S+)")
                                .matcher(warnings)
                                .results()
                                .map(node -> node.group(1))
                                .distinct()
                                .count();
        if (!isBackup()) {
            missing +=
                    scenario.health.nodesDown(
                            begin, end, workload.gracePeriod() - Archive.UPLOAD_INTERVAL_MAX);
        }
        ConsistencyLevel level =
                missing == 0
                        ? ConsistencyLevel.ALL
                        : 2 * missing < scenario.cluster.leastReplicas()
                                        && scenario.losses.isEmpty()
                                ? ConsistencyLevel.QUORUM
                                : ConsistencyLevel.ONE;
        return Access.during(
                isBackup() ? begin : scenario.losses.syncedBefore(begin),
                end,
                level,
                "the restore of " + this + " " + warnings);
    }

    @Override
    public String toString() {
        return isBackup() ? parameters.get("name") : "the archive at " + parameters.get("at");
    }
}
