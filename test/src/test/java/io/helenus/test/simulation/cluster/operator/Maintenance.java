package io.helenus.test.simulation.cluster.operator;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.fault.DiskFaults;
import java.nio.file.Path;

/// The commands that must change no query's result.
public final class Maintenance implements Part {
    private final Scenario scenario;

    public Maintenance(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        plan.action("flush", 0.4, 10, step -> run(step, "/v1/flush", Json.object()));
        plan.action(
                "compact",
                0.25,
                6,
                step ->
                        run(
                                step,
                                step.chance.oneOf(
                                        "/v1/compact", "/v1/compact", "/v1/garbagecollect"),
                                Json.object()));
        plan.action("cleanup", 0.12, 3, step -> run(step, "/v1/cleanup", Json.object()));
        plan.action(
                "repair",
                0.25,
                3,
                step ->
                        run(
                                step,
                                "/v1/repair",
                                Json.object()
                                        .put("full", step.chance.happens(0.3))
                                        .put("local", step.chance.happens(0.2))));
        plan.action("rebuild", 0.08, 2, this::rebuild);
        plan.action("sstable-commands", 0.1, 6, this::onSSTables);
        plan.action(
                "rebuild-index",
                plan.has("index") ? 0.2 : 0,
                2,
                step ->
                        run(
                                step,
                                "/v1/indexes/rebuild?keyspace=ks&table=plain&indexes=plain_g",
                                Json.object()));
        plan.action("cancel-repair", 0.05, 2, this::cancelRepair);
    }

    private void onSSTables(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        String table = step.chance.pick(scenario.workloads).name;
        Json.Members parameters =
                Json.object().put("keyspace", SimulatedCluster.KEYSPACE).put("tables", table);
        scenario.admin.post(node, "/v1/flush");
        switch (step.chance.nextInt(6)) {
            case 0 -> run(step, node, "/v1/sstables/upgrade", parameters.put("all", true));
            case 1 -> run(step, node, "/v1/sstables/verify", parameters);
            case 2 -> run(step, node, "/v1/compact/range", parameters.put("key", "1"));
            case 3 ->
                    run(
                            step,
                            node,
                            "/v1/compact/files",
                            Json.object()
                                    .putTexts(
                                            "files",
                                            DiskFaults.sstablesOf(node)
                                                    .map(Path::toString)
                                                    .filter(file ->
                                                            file.contains(table + "-")
                                                                    && step.chance.happens(0.7))
                                                    .toList()));
            case 4 -> {
                scenario.start("compact", () -> scenario.admin.post(node, "/v1/compact"));
                step.sleep(MILLI, 20 * MILLI);
                run(
                        step,
                        node,
                        "/v1/compactions/stop",
                        Json.object()
                                .put("kind", step.chance.oneOf("MAJOR", "COMPACTION", "CLEANUP")));
            }
            default -> {
                run(
                        step,
                        node,
                        "/v1/snapshots",
                        Json.object()
                                .put("keyspaces", SimulatedCluster.KEYSPACE)
                                .put("ttl_seconds", 60));
                step.sleep(40 * SECOND, 80 * SECOND);
                run(step, node, "/v1/snapshots/expire", Json.object());
            }
        }
    }

    private void cancelRepair(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        AdminClient.Reply job =
                scenario.admin.post(node, "/v1/repair", Json.object().put("background", true));
        if (job.isOk()) {
            step.sleep(MILLI, SECOND);
            run(step, node, "/v1/repair/cancel", Json.object());
            run(step, node, "/v1/repair/await", Json.object().put("id", job.body().get("id")));
        }
    }

    private void run(Step step, String path, Json.Members parameters) {
        run(step, scenario.cluster.anyNode(step.chance), path, parameters);
    }

    private void run(Step step, SimulatedNode node, String path, Json.Members parameters) {
        if (step.chance.nextBoolean()) {
            scenario.admin.post(node, "/v1/flush");
        }
        long begin = scenario.world.now();
        AdminClient.Reply reply = scenario.admin.post(node, path, parameters);
        String what =
                "%s %s on %s since %s: %s"
                        .formatted(path, parameters, node, EventLog.time(begin), reply);
        if (reply.isOk()) {
            step.exercised(what);
        } else {
            step.log(what);
        }
    }

    private void rebuild(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        if (step.chance.happens(0.3)) {
            scenario.start(
                    "abortrebuild",
                    () -> {
                        step.sleep(MILLI, SECOND);
                        step.log("abortrebuild: " + scenario.admin.post(node, "/v1/rebuild/abort"));
                    });
        }
        run(step, node, "/v1/rebuild", Json.object());
    }
}
