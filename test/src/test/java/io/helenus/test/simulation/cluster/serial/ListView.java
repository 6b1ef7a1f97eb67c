package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Workload;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// A materialized view on a table of lists.
record ListView(Scenario scenario, Workload base) {
    private static final String SUFFIX = "_by_last";

    void create() {
        scenario.cql.define(
                "CREATE MATERIALIZED VIEW IF NOT EXISTS %s AS SELECT last, p, c FROM %s WHERE last IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (last, p, c)"
                        .formatted(base.table + SUFFIX, base.table));
    }

    void drop() {
        scenario.cql.define("DROP MATERIALIZED VIEW IF EXISTS " + base.table + SUFFIX);
    }

    /// The base table has been checked against the history, so an equal view has no aborted write.
    void check() {
        if (!scenario.losses.isEmpty()) {
            scenario.admin.repairView(base.name + SUFFIX);
        }

        scenario.await(
                "view differs",
                () -> {
                    var rows = lastValues(base.table);
                    var view = lastValues(base.table + SUFFIX);
                    return rows.equals(view) ? null : view + " for " + rows;
                });
    }

    private Set<Object> lastValues(String of) {
        return scenario
                .cql
                .insist(() -> new Query(ConsistencyLevel.ALL, "SELECT last, p, c FROM " + of))
                .rows()
                .stream()
                .filter(row -> row.get("last") != null)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
