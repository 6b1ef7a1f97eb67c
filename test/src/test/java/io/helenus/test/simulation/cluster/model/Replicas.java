package io.helenus.test.simulation.cluster.model;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the replicas of a table without causing read repair, and runs commands on all of them.
record Replicas(Scenario scenario) {
    void requireEqual(Workload workload, String when) {
        String difference = difference(workload);
        if (difference != null) {
            throw new Violation("replicas differ " + when, difference);
        }
    }

    /// A node that is a replica serves a read at `ONE` itself.
    @Nullable String difference(Workload workload) {
        for (int partition = 0; partition < workload.partitions(); partition++) {
            Map<String, Object> contents = new TreeMap<>();
            for (SimulatedNode node : scenario.cluster.nodes()) {
                contents.put(node.host.name, workload.replicaContent(node, partition));
            }
            if (Set.copyOf(contents.values()).size() > 1) {
                return "partition %d of %s".formatted(partition, workload)
                        + contents.entrySet().stream()
                                .map(each -> "\n    " + each)
                                .collect(Collectors.joining());
            }
        }
        return null;
    }

    void repair() {
        run("repair", Json.object().put("primary", true));
    }

    void run(String command, Json.Members parameters) {
        for (SimulatedNode node : scenario.cluster.nodes()) {
            scenario.await(
                    command + " fails",
                    () -> scenario.admin.post(node, "/v1/" + command, parameters).error());
        }
    }

    /// The time of the oldest verification in `repairstatus`; empty if a range is not verified.
    OptionalLong verifiedAt(Workload workload) {
        long verified = scenario.world.now();
        for (SimulatedNode node : scenario.cluster.nodes()) {
            List<Json.Members> status =
                    scenario.admin
                            .get(
                                    node,
                                    "/v1/repair?keyspace=%s&tables=%s"
                                            .formatted(SimulatedCluster.KEYSPACE, workload.name))
                            .body()
                            .objects("tables");
            if (status.isEmpty() || status.getFirst().real("verified_fraction") < 1) {
                return OptionalLong.empty();
            }
            if (status.getFirst().bool("has_other_replicas")) {
                verified =
                        Math.min(
                                verified,
                                World.timeOf(
                                        Instant.ofEpochMilli(
                                                status.getFirst().whole("verified_at"))));
            }
        }
        return OptionalLong.of(verified);
    }
}
