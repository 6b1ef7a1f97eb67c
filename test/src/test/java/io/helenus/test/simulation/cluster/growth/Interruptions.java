package io.helenus.test.simulation.cluster.growth;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.fault.ProcessFaults;
import java.util.List;
import java.util.Map;

/// The commands and crashes that meet a [Resizing] at one of its metadata entries.
final class Interruptions implements Part {
    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final GrowthWorkload workload;
    private final Resizing resizing;

    Interruptions(Scenario scenario, GrowthWorkload workload, Resizing resizing) {
        this.scenario = scenario;
        this.workload = workload;
        this.resizing = resizing;
        cluster = scenario.cluster;
        scenario.plan.action("growth-abort", 0.5, 3, this::abort);
        scenario.plan.action("growth-alter", 0.5, 3, this::alter);
        scenario.plan.action("growth-crash", 0.5, 3, this::crash);
    }

    private void abort(Step step) {
        resizing.awaitEntry(step);
        SimulatedNode via = cluster.anyNode(step.chance);
        List<Json.Members> operations =
                scenario.admin.get(via, "/v1/operations").body().objects("operations");
        if (operations.isEmpty()) {
            return;
        }
        Json.Members operation = step.chance.pick(operations);
        Json.Members parameters =
                Json.object()
                        .put(
                                "operation",
                                operation.text("operation").replace("replacement", "bootstrap"))
                        .put("node", operation.text("host_id"));
        // A fixed factor may have been raised for the node that now stays out.
        workload.tables.forEach(KeyedTable::mayLackNodes);
        AdminClient.Reply reply = scenario.admin.post(via, "/v1/operations/abort", parameters);
        report(step, reply.isOk(), parameters + ": " + reply);
    }

    /// Fixes the factor of the keyspace or of the table with its own replication, or makes it automatic.
    private void alter(Step step) {
        resizing.awaitEntry(step);
        KeyedTable table =
                step.chance.pick(
                        workload.tables.stream().filter(CqlTable.class::isInstance).toList());
        int nodes = Math.max(1, SimulatedCluster.total(cluster.ringSizes()));
        int factor = Math.min(nodes, step.chance.oneOf(1, 2, 3, 3, 5));
        boolean isAutomatic = step.chance.happens(0.3);
        String statement;
        if (table.name.equals(GrowthWorkload.OWN_TABLE)) {
            statement =
                    "ALTER TABLE %s WITH replication = %s"
                            .formatted(
                                    table,
                                    GrowthWorkload.replication(
                                            factor, isAutomatic ? Math.max(3, factor) : 0));
        } else {
            statement =
                    "ALTER KEYSPACE "
                            + SimulatedCluster.KEYSPACE
                            + (isAutomatic
                                    ? " WITH auto_replication_factor = 3"
                                    : SimulatedCluster.replicationClause(Map.of("dc1", factor)));
        }
        table.isAutomatic = false;
        Response response = scenario.cql.execute(new Query(ConsistencyLevel.QUORUM, statement));
        report(step, response.isOk(), statement + ": " + response);
    }

    private static void report(Step step, boolean isDone, String what) {
        if (isDone) {
            step.exercised(what);
        } else {
            step.log(what);
        }
    }

    private void crash(Step step) {
        resizing.awaitEntry(step);
        SimulatedNode node = step.chance.pick(cluster.nodes());
        step.exercised(node + " crashes at epoch " + cluster.state().epoch());
        node.hold();
        ProcessFaults.stop(scenario, node, step.chance.nextBoolean());
        scenario.world.sleep(step.chance.spread(100 * MILLI, 40 * SECOND));
        step.log(node + " may start again");
        node.release();
    }
}
