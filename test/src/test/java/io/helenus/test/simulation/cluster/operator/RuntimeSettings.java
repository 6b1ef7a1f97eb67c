package io.helenus.test.simulation.cluster.operator;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.machine.SimulatedProcess;

/// Changes a setting of a running node for a while, and deletes hints.
public final class RuntimeSettings implements Part {
    /// A request, and the one that undoes it.
    private record Change(String path, String undo) {
        static Change of(String path, long value, long usual) {
            return new Change(path + value, path + usual);
        }

        Change reversedIf(boolean condition) {
            return condition ? new Change(undo, path) : this;
        }
    }

    private final Scenario scenario;

    public RuntimeSettings(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        draw(
                "disable-service",
                0.06,
                Kind.UNRESPONSIVE,
                new Change("/v1/gossip/disable", "/v1/gossip/enable"),
                new Change("/v1/native-transport/disable", "/v1/native-transport/enable"));
        draw(
                "hint-settings",
                0.06,
                Kind.THROTTLED,
                new Change("/v1/hints/disable", "/v1/hints/enable")
                        .reversedIf(plan.has("no-hints")),
                new Change("/v1/hints/pause", "/v1/hints/resume"),
                Change.of("/v1/hints/throttle?kib_per_second=", 1, 1024),
                Change.of(
                        "/v1/hints/window?millis=",
                        1000,
                        plan.has("short-hint-window") ? 5000 : 10_800_000));
        draw(
                "settings",
                0.12,
                Kind.THROTTLED,
                new Change("/v1/repair/enable", "/v1/repair/disable")
                        .reversedIf(plan.has("auto-repair")),
                new Change("/v1/autocompaction/disable", "/v1/autocompaction/enable"),
                new Change("/v1/pacing/disable", "/v1/pacing/enable"),
                new Change("/v1/backup/enable", "/v1/backup/disable"),
                Change.of("/v1/streams/throughput?bytes_per_second=", 2000, 0),
                Change.of("/v1/compactions/throughput?mib_per_second=", 1, 0),
                Change.of("/v1/compactions/concurrency?compactors=", 1, 2),
                Change.of("/v1/timeouts?type=read&millis=", 8000, 5000));
        plan.action("truncate-hints", 0.03, 2, this::truncateHints);
    }

    private void draw(String name, double probability, Kind kind, Change... changes) {
        scenario.plan.action(
                name,
                probability,
                changes.length,
                step -> change(step, kind, step.chance.oneOf(changes)));
    }

    private void change(Step step, Kind kind, Change change) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        Disturbance disturbance = scenario.health.begin(kind, kind == Kind.THROTTLED ? null : node);
        AdminClient.Reply reply = scenario.admin.post(node, change.path());
        SimulatedProcess changed = node.process();
        if (reply.isOk()) {
            step.exercised(change.path() + " on " + node);
            step.sleep(SECOND, 40 * SECOND);
            scenario.await(
                    "setting cannot be reset",
                    () ->
                            changed != null && changed.isAlive()
                                    ? scenario.admin.post(node, change.undo()).error()
                                    : null);
            step.log(change.undo() + " on " + node);
        } else {
            step.log("%s on %s: %s".formatted(change.path(), node, reply));
        }
        disturbance.end();
    }

    private void truncateHints(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        scenario.losses.hints();
        AdminClient.Reply reply = scenario.admin.call(node, "DELETE", "/v1/hints", "");
        scenario.losses.hints();
        if (reply.isOk()) {
            step.exercised("the hints of " + node + " are deleted");
        }
    }
}
