package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Creates, resumes, verifies and deletes backups.
final class Backups implements Part {
    private static final String PATH = "/v1/backups";

    /// Those that stay until the last check.
    final List<Source> complete = new ArrayList<>();

    private final Scenario scenario;
    private final Location location;
    private int count;

    Backups(Scenario scenario, Location location) {
        this.scenario = scenario;
        this.location = location;
        scenario.plan.action("backup", location.exists ? 0.5 : 0, 3, this::backUp);
    }

    private void backUp(Step step) {
        Source backup = create(step);
        if (backup == null) {
            return;
        }
        step.exercised("verifies " + backup);
        requireIntact(backup, step.chance);
        if (step.chance.happens(0.3)) {
            step.sleep(MILLI, 10 * SECOND);
            step.log("deletes %s: %s".formatted(backup, delete(backup.toString(), step.chance)));
        } else {
            complete.add(backup);
        }
    }

    /// Takes one if there is none. Null if that fails.
    @Nullable Source any(Step step) {
        if (complete.isEmpty()) {
            Optional.ofNullable(create(step)).ifPresent(complete::add);
            step.sleep(SECOND, 40 * SECOND);
        }
        return complete.isEmpty() ? null : step.chance.pick(complete);
    }

    /// Resumes it once after a failure.
    private @Nullable Source create(Step step) {
        String name = "backup" + ++count;
        long begin = scenario.world.now();
        for (int attempt = 0; attempt < 2; attempt++) {
            AdminClient.Reply reply =
                    scenario.admin.post(
                            scenario.cluster.anyNode(step.chance),
                            PATH,
                            Json.object().put("name", name));
            List<Json.Members> missing = reply.body().objects("missing_nodes");
            String outcome =
                    "%s since %s: %s%s"
                            .formatted(
                                    name,
                                    EventLog.time(begin),
                                    reply,
                                    missing.isEmpty() ? "" : " without " + missing);
            step.log(outcome);
            if ((!reply.isOk() || !missing.isEmpty()) && location.isHealthySince(begin)) {
                throw new Violation("backup fails", outcome);
            }
            if (reply.isOk()) {
                return new Source(
                        Map.of("name", name), begin, scenario.world.now(), missing.size());
            }
            step.sleep(SECOND, 30 * SECOND);
        }
        return null;
    }

    AdminClient.Reply verify(Source backup, Chance chance) {
        return scenario.admin.post(
                scenario.cluster.anyNode(chance), PATH + "/verify", backup.toJson());
    }

    private void requireIntact(Source backup, Chance chance) {
        long begin = scenario.world.now();
        AdminClient.Reply reply = verify(backup, chance);
        if (reply.isOk()
                ? !reply.body().texts("problems").isEmpty()
                : location.isHealthySince(begin)) {
            throw new Violation("damaged backup", reply.body().text());
        }
    }

    AdminClient.Reply delete(String name, Chance chance) {
        return scenario.admin.call(
                scenario.cluster.anyNode(chance), "DELETE", PATH + "?force=true&name=" + name, "");
    }

    @Override
    public void check() {
        complete.forEach(backup -> requireIntact(backup, scenario.plan.chance("verify")));
    }
}
