package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Health;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Destroys all nodes after the other checks, and restores a backup or the archive's latest moment into a new cluster.
final class ClusterLoss implements Part {
    static final String NAME = "cluster-loss";

    private final Scenario scenario;
    private final Location location;
    private final Backups backups;
    private final Restorer restorer;
    private final Map<Workload, UUID> firstIds = new HashMap<>();
    private @Nullable Step step;
    private @Nullable Source backup;

    ClusterLoss(Scenario scenario, Location location, Backups backups, Restorer restorer) {
        this.scenario = scenario;
        this.location = location;
        this.backups = backups;
        this.restorer = restorer;
        scenario.plan.action(NAME, location.exists ? 0.35 : 0, 1, this::prepareLoss);
    }

    @Override
    public void begin() {
        scenario.workloads.forEach(each -> firstIds.put(each, restorer.table(each.name).id()));
    }

    private void prepareLoss(Step drawn) {
        step = drawn;
        backup = backups.any(drawn);
    }

    @Override
    public void check() {
        if (step == null || backup == null && !location.hasArchive) {
            return;
        }
        scenario.burst(step.chance);
        step.sleep(SECOND, 20 * SECOND);
        scenario.workloads.forEach(Workload::stopClients);
        long lostAt = scenario.world.now();
        int size = 1 + step.chance.nextInt(3);
        step.log("all nodes are destroyed; the new cluster has " + size);
        scenario.cluster.nodes().forEach(SimulatedNode::retire);
        scenario.cluster.found(Map.of("dc1", size));
        scenario.cql.define(
                "CREATE KEYSPACE "
                        + SimulatedCluster.KEYSPACE
                        + SimulatedCluster.replicationClause(
                                Map.of("dc1", 1 + step.chance.nextInt(size))));
        scenario.world.sleep(Health.RECOVERY_NANOS);
        Source source =
                location.hasArchive && (backup == null || step.chance.happens(0.7))
                        ? latestMoment(lostAt)
                        : backup;
        for (Workload workload : scenario.workloads) {
            if (restorer.isModelled(workload, source.begin(), source.end())) {
                restore(workload, source);
            }
        }
    }

    private Source latestMoment(long lostAt) {
        Json.Members plan =
                scenario.admin
                        .post(
                                scenario.cluster.anyNode(step.chance),
                                "/v1/restores/plan",
                                restorer.withKeys(Json.object().put("at", "latest")))
                        .body();
        if (plan.get("moment") == null) {
            throw new Violation("restore is refused", plan.text());
        }
        Instant moment = Instant.parse(plan.text("moment"));
        // The uploads are scheduled once a second, and one may have been in progress.
        if (World.timeOf(moment) < lostAt - Archive.UPLOAD_INTERVAL_MAX - 2 * SECOND) {
            throw new Violation("archive lags", "its latest moment is " + moment);
        }
        return Source.ofMoment(scenario, plan.text("cluster"), moment);
    }

    private void restore(Workload workload, Source source) {
        Access asOf = restorer.restore(workload, source, false, step.chance);
        if (asOf == null) {
            return;
        }
        // The manual recommends an older backup for what the archive lacks. It must not change the
        // rows.
        if (backup != null
                && backup.end() < source.begin()
                && !Restorer.overlap(workload.renames.wipes, backup.begin(), backup.end())
                && restorer.table(workload.name)
                        .restore()
                        .source()
                        .id()
                        .equals(firstIds.get(workload))) {
            restorer.restore(workload, backup, true, step.chance);
        }
        Restorer.verify(workload, workload.name, asOf);
        step.exercised(List.of(workload), workload + " equals the model");
    }
}
