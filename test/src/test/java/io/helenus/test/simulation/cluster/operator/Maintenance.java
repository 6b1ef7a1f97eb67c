package io.helenus.test.simulation.cluster.operator;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;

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
