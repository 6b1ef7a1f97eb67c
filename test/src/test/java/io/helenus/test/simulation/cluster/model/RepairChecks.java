package io.helenus.test.simulation.cluster.model;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/// Checks the promises of `tools/manual/operate/repair.md` once the faults have stopped.
record RepairChecks(Scenario scenario, Replicas replicas) {
    /// Well below the five minutes after which the schedule repairs a new table anyway.
    private static final long PROMPT_NANOS = 60 * SECOND;

    private static final int OUTAGE_REQUESTS = 20;

    /// Every replica has what `repairstatus` calls verified.
    void checkStatus(Workload workload) {
        OptionalLong verified = replicas.verifiedAt(workload);
        if (verified.isEmpty()) {
            return;
        }
        for (SimulatedNode node : scenario.cluster.nodes()) {
            Access claim =
                    Access.during(
                            verified.getAsLong() - scenario.health.clockError(),
                            Long.MAX_VALUE,
                            ConsistencyLevel.ALL,
                            "what repairstatus calls verified on " + node);
            workload.verify(new Observation(workload.table, ConsistencyLevel.ONE, node, claim));
        }
    }

    /// Scheduled repair alone makes the replicas equal.
    void checkSchedule(Workload workload) {
        // Twice, because an earlier repair may still have had rows in flight.
        for (int round = 0; round < 2; round++) {
            long since = scenario.world.now();
            scenario.await(
                    "no automatic repair",
                    () -> {
                        scenario.world.sleep(3 * SECOND);
                        return replicas.verifiedAt(workload).orElse(since) > since
                                ? null
                                : workload;
                    });
        }
        replicas.requireEqual(workload, "after automatic repair");
    }

    /// A node that has missed writes without hints is repaired when it returns, even if the table is not due for days.
    /// This needs an outage of its own: a coordinator that restarts forgets which nodes have missed writes.
    void checkMissedWrites(Workload workload) throws Exception {
        Chance chance = scenario.plan.chance("missed writes");
        SimulatedNode node = scenario.cluster.anyNode(chance);
        scenario.events.add(node + " is killed, misses writes and starts again");
        node.kill();
        for (int i = 0; i < OUTAGE_REQUESTS; i++) {
            workload.act(chance);
        }
        workload.settle();
        node.start();
        scenario.cluster.awaitServing();
        long deadline = scenario.world.now() + PROMPT_NANOS;
        do {
            scenario.world.sleep(PROMPT_NANOS / 4);
        } while (scenario.world.now() < deadline && replicas.difference(workload) != null);
        replicas.requireEqual(workload, "after missed writes");
    }

    /// Once equal replicas are verified, compaction purges every tombstone, and the next repair reads nothing.
    void checkPurge(Workload workload) {
        long quietSinceSeconds =
                World.instantOf(scenario.world.now() + scenario.health.clockError())
                        .getEpochSecond();
        scenario.world.sleep(workload.gracePeriod() + scenario.health.clockError() + 2 * SECOND);
        Json.Members table =
                Json.object()
                        .put("keyspace", SimulatedCluster.KEYSPACE)
                        .putTexts("tables", List.of(workload.name));
        scenario.events.add("all nodes flush, clean up, repair and compact " + workload);
        for (String command : List.of("flush", "cleanup", "repair", "compact")) {
            replicas.run(command, table);
        }
        UUID id =
                scenario.cluster
                        .state()
                        .schema()
                        .table(SimulatedCluster.KEYSPACE, workload.name)
                        .id();
        for (SimulatedNode node : scenario.cluster.nodes()) {
            for (var file : node.node().storage().table(id).sstables()) {
                if (file.reader().metadata().minDropTime() <= quietSinceSeconds) {
                    throw new Violation("tombstones are not purged", file + " on " + node);
                }
            }
            AdminClient.Reply repair = scenario.admin.post(node, "/v1/repair", table);
            if (!repair.isOk() || repair.body().whole("bytes_read") > 0) {
                throw new Violation("repair reads an unchanged table", node + ": " + repair.body());
            }
        }
        replicas.requireEqual(workload, "after purging");
    }
}
