package io.helenus.test.simulation.cluster.model;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that replicas become equal: by hints where these must suffice, otherwise by read repair or by repair. Also checks
/// that every replica has what `repairstatus` calls verified.
public final class Convergence implements Part {
    private final Scenario scenario;

    public Convergence(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void settle() {
        Chance chance = scenario.plan.chance("convergence");
        scenario.workloads.forEach(this::checkRepairStatus);
        scenario.world.sleep(
                12 * SECOND); // until the last writes have timed out, and late messages have
        // expired
        scenario.await("left-over hints or batches", this::pendingWrites);
        if (doHintsSuffice()) {
            scenario.workloads.stream()
                    .filter(Workload::convergesByHints)
                    .forEach(each -> requireEqual(each, "after hint replay"));
        }
        if (chance.happens(0.3)) {
            scenario.workloads.forEach(each -> each.verifyNow(ConsistencyLevel.QUORUM));
        }
        if (chance.happens(0.3)) {
            for (Workload each : scenario.workloads) {
                each.verifyNow(ConsistencyLevel.ALL);
                if (each.convergesByHints()) {
                    requireEqual(each, "after a read at ALL");
                }
            }
        }
        for (SimulatedNode node : scenario.cluster.nodes()) {
            scenario.await(
                    "repair fails",
                    () ->
                            scenario.admin
                                    .post(node, "/v1/repair", Json.object().put("primary", true))
                                    .error());
        }
        scenario.await("left-over hints or batches", this::pendingWrites);
        scenario.workloads.forEach(each -> requireEqual(each, "after repair"));
    }

    private boolean doHintsSuffice() {
        return Stream.of("no-hints", "short-hint-window", "short-grace")
                        .noneMatch(scenario.plan::has)
                && !scenario.health.had(
                        0,
                        Long.MAX_VALUE,
                        Kind.DOWN,
                        Kind.FULL_DISK,
                        Kind.UNREADABLE,
                        Kind.MOVEMENT);
    }

    private @Nullable String pendingWrites() {
        for (SimulatedNode node : scenario.cluster.nodes()) {
            AdminClient.Reply hints = scenario.admin.get(node, "/v1/hints");
            Response batches =
                    scenario.cql.execute(
                            new Query(ConsistencyLevel.ONE, "SELECT id FROM system.batches")
                                    .via(node));
            if (!hints.isOk()
                    || !hints.body().items("pending").isEmpty()
                    || !batches.isOk()
                    || !batches.rows().isEmpty()) {
                return "%s has hints %s and batches %s"
                        .formatted(node, hints.body().text("pending"), batches);
            }
        }
        return null;
    }

    private void checkRepairStatus(Workload workload) {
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
                return;
            }
            verified =
                    Math.min(
                            verified,
                            World.timeOf(
                                    Instant.ofEpochMilli(status.getFirst().whole("verified_at"))));
        }
        for (SimulatedNode node : scenario.cluster.nodes()) {
            Access claim =
                    Access.during(
                            verified - scenario.health.clockError(),
                            Long.MAX_VALUE,
                            ConsistencyLevel.ALL,
                            "what repairstatus calls verified on " + node);
            workload.verify(new Observation(workload.table, ConsistencyLevel.ONE, node, claim));
        }
    }

    /// A node that is a replica serves a read at `ONE` itself.
    private void requireEqual(Workload workload, String when) {
        for (int partition = 0; partition < workload.partitions(); partition++) {
            Map<String, Object> contents = new TreeMap<>();
            for (SimulatedNode node : scenario.cluster.nodes()) {
                contents.put(node.host.name, workload.replicaContent(node, partition));
            }
            if (Set.copyOf(contents.values()).size() > 1) {
                throw new Violation(
                        "replicas differ " + when,
                        "partition %d of %s".formatted(partition, workload)
                                + contents.entrySet().stream()
                                        .map(each -> "\n    " + each)
                                        .collect(Collectors.joining()));
            }
        }
    }
}
