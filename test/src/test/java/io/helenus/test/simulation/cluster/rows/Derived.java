package io.helenus.test.simulation.cluster.rows;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The index and the materialized view on column `g` of a [RowWorkload]. Both must converge to their base table.
record Derived(Scenario scenario, Workload base, boolean hasIndex, boolean hasView) {
    static final int GROUPS = 3;

    private String view() {
        return base.table + "_by_g";
    }

    private String columns() {
        return base.features.contains("collections") ? "g, p, c, v, m" : "g, p, c, v";
    }

    void create() {
        if (hasIndex) {
            scenario.cql.define(
                    "CREATE INDEX IF NOT EXISTS %s_g ON %s (g) USING 'sai'"
                            .formatted(base.name, base.table));
        }
        if (hasView) {
            scenario.cql.define(
                    "CREATE MATERIALIZED VIEW IF NOT EXISTS %s AS SELECT %s FROM %s WHERE g IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (g, p, c)"
                            .formatted(view(), columns(), base.table));
        }
    }

    void drop() {
        if (hasIndex) {
            scenario.cql.define("DROP INDEX IF EXISTS " + base.table + "_g");
        }
        if (hasView) {
            scenario.cql.define("DROP MATERIALIZED VIEW IF EXISTS " + view());
        }
    }

    void check() {
        if (hasIndex) {
            for (SimulatedNode node : scenario.cluster.nodes()) {
                String difference = difference(base.table, ConsistencyLevel.ONE, node);
                if (difference != null) {
                    throw new Violation("index differs", difference);
                }
            }
        }
        if (hasView) {
            // The cases that tools/manual/cql/views.md leaves to `viewcheck --repair`.
            if (!scenario.losses.isEmpty()
                    || scenario.health.had(0, Long.MAX_VALUE, Disturbance.Kind.MOVEMENT)
                            && base.hasUnknownOutcomes()) {
                scenario.admin.repairView(base.name + "_by_g");
            }
            scenario.await("view differs", () -> difference(view(), ConsistencyLevel.ALL, null));
        }
    }

    private @Nullable String difference(
            String table, ConsistencyLevel level, @Nullable SimulatedNode node) {
        String select = "SELECT " + columns() + " FROM ";
        var missing =
                new ArrayList<>(
                        scenario.cql
                                .insist(() -> new Query(ConsistencyLevel.ALL, select + base.table))
                                .rows());
        missing.removeIf(row -> row.get("g") == null);
        List<Object> extra = new ArrayList<>();
        for (int group : IntStream.range(0, GROUPS).toArray()) {
            boolean isUnion = table.equals(base.table) && group % 2 == 1;
            String where = isUnion ? " WHERE g = ? OR g < -1 OR p = -1" : " WHERE g = ?";
            for (var row :
                    scenario.cql
                            .insist(() ->
                                    new Query(level, select + table + where, group)
                                            .via(node)
                                            .pageSize(20))
                            .rows()) {
                if (!missing.remove(row)) {
                    extra.add(row);
                }
            }
        }
        return missing.isEmpty() && extra.isEmpty()
                ? null
                : "%s lacks %s and has in excess %s".formatted(table, missing, extra);
    }
}
