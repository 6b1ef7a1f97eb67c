package io.helenus.test.simulation.cluster.growth;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.Query;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Rows leave their view key, lose a column, and get that key back after the base table has purged the tombstone. With more nodes than
/// replicas, the view's replicas never see that tombstone.
final class ReturningViewKeys implements Part {
    private static final int ROWS = 8;

    private final Scenario scenario;
    private final Resizing resizing;

    ReturningViewKeys(Scenario scenario, Resizing resizing) {
        this.scenario = scenario;
        this.resizing = resizing;
        scenario.plan.procedure("view-key-returns", 0.5, this::run);
    }

    private void run(Step step) {
        step.awaitOthers(Set.of());
        resizing.awaitSettled();
        int factor = step.chance.nextInt(1, Math.max(2, scenario.cluster.nodes().size()));
        int graceSeconds = step.chance.oneOf(1, 2, 10);
        scenario.cql.define(
                "CREATE TABLE IF NOT EXISTS ks.moving (k int PRIMARY KEY, g int, v int) WITH gc_grace_seconds = %d AND replication = %s"
                        .formatted(graceSeconds, GrowthWorkload.replication(factor, 0)));
        scenario.cql.define(
                "CREATE MATERIALIZED VIEW IF NOT EXISTS ks.moving_by_g AS SELECT * FROM ks.moving WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)");
        resizing.awaitSettled();
        for (String statement :
                List.of(
                        "INSERT INTO ks.moving (k, g, v) VALUES (?, 0, 7)",
                        "UPDATE ks.moving SET g = 1 WHERE k = ?",
                        "DELETE v FROM ks.moving WHERE k = ?")) {
            writeAll(statement);
            if (step.chance.nextBoolean()) {
                postAll("/v1/flush");
            }
        }
        scenario.world.sleep((graceSeconds + 2) * SECOND);
        postAll("/v1/flush");
        postAll("/v1/repair?primary=true&keyspace=ks&tables=moving");
        postAll("/v1/compact?keyspace=ks&tables=moving");
        writeAll("UPDATE ks.moving SET g = 0 WHERE k = ?");
        scenario.await(
                "view differs",
                () -> {
                    Set<Object> base = rowsOf("ks.moving");
                    Set<Object> view = rowsOf("ks.moving_by_g");
                    return base.equals(view)
                            ? null
                            : "the table has %s, the view %s".formatted(base, view);
                });
        step.exercised("the view equals its table");
    }

    private void writeAll(String statement) {
        for (int k = 0; k < ROWS; k++) {
            int key = k;
            scenario.cql.insist(() -> new Query(ALL, statement, key));
        }
    }

    private void postAll(String path) {
        scenario.cluster.serving().forEach(node -> scenario.admin.post(node, path));
    }

    private Set<Object> rowsOf(String table) {
        return new HashSet<>(
                scenario.cql.insist(() -> new Query(ALL, "SELECT k, g, v FROM " + table)).rows());
    }
}
