package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Workload;
import java.util.List;
import java.util.stream.Stream;

/// Gives tables the option `cold_storage`, and moves, rewrites and recalls their SSTables. No query's result may change.
final class ColdTables implements Part {
    private static final String AT_ONCE = "{'after': '0s'}";

    final List<Workload> tables;
    private final Scenario scenario;

    ColdTables(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        boolean isDrawn = plan.feature("cold-storage", plan.has("timewindow") ? 0.5 : 0);
        tables = isDrawn ? scenario.workloads : List.of();
        for (Workload table : tables) {
            table.options.put("cold_storage", AT_ONCE);
            // A stub has the first KiB of its SSTable, so only larger ones are read from the store.
            table.options.put("compression", "{'enabled': false}");
            if (plan.chance("cold windows").happens(0.7)) {
                // Read as nanoseconds, all timestamps are decades old, so no window has to end
                // first.
                table.options.compute(
                        "compaction",
                        (_, usual) ->
                                usual.replace("}", ", 'timestamp_resolution': 'NANOSECONDS'}"));
            }
        }
        plan.action("move-cold", isDrawn ? 0.9 : 0, 4, this::move);
        Stream.of("sizetiered", "leveled", "unified")
                .forEach(strategy -> plan.refuses(strategy, "move-cold"));
    }

    private void move(Step step) {
        onAllNodes("/v1/flush", Json.object());
        step.sleep(SECOND, 5 * SECOND);
        onAllNodes("/v1/repair", Json.object().put("primary", true));
        long bytes =
                onAllNodes("/v1/cold-storage/move", Json.object()).stream()
                        .flatMap(status -> status.objects("tables").stream())
                        .mapToLong(table -> table.whole("cold_bytes"))
                        .sum();
        if (bytes > 0) {
            step.exercised(bytes + " bytes are cold");
            step.sleep(SECOND, 30 * SECOND);
            if (step.chance.happens(0.2)) {
                recall(step, step.chance.pick(tables));
            } else if (step.chance.happens(0.3)) {
                step.log("garbagecollect");
                onAllNodes("/v1/garbagecollect", Json.object());
            }
        }
    }

    private void recall(Step step, Workload workload) {
        workload.definition.lock();
        try {
            step.log("recalls " + workload);
            scenario.cql.define("ALTER TABLE " + workload.table + " WITH cold_storage = {}");
            step.sleep(SECOND, 15 * SECOND);
            scenario.cql.define(
                    "ALTER TABLE " + workload.table + " WITH cold_storage = " + AT_ONCE);
        } finally {
            workload.definition.unlock();
        }
    }

    private List<Json.Members> onAllNodes(String path, Json.Members parameters) {
        return scenario.cluster.serving().stream()
                .map(node -> scenario.admin.post(node, path, parameters).body())
                .toList();
    }
}
