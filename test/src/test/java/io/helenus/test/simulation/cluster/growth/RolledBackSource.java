package io.helenus.test.simulation.cluster.growth;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.disk.Disk;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Raises a factor from three to five while one node is down and another has returned to an earlier state. These two may be all that
/// have acknowledged a write.
final class RolledBackSource implements Part {
    private static final String TABLE = "ks.raised";
    private static final int NODES = 5;
    private static final int ROWS = 30;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final GrowthWorkload workload;
    private final Resizing resizing;

    RolledBackSource(Scenario scenario, GrowthWorkload workload, Resizing resizing) {
        this.scenario = scenario;
        this.workload = workload;
        this.resizing = resizing;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        // The other tables must survive the rollback, and the copy must be younger than the grace
        // period.
        boolean isPossible =
                plan.has("to-" + NODES)
                        && !plan.hasAny("shrink", "lose-node", "short-grace", "growth-alter")
                        && workload.tables.stream().allMatch(table -> table.isAutomatic);
        plan.procedure("rolled-back-source", isPossible ? 1 : 0, this::run);
    }

    private void run(Step step) {
        step.awaitOthers(Set.of());
        resizing.awaitSettled();
        List<SimulatedNode> nodes = new ArrayList<>(cluster.nodes());
        if (nodes.size() < NODES) {
            return;
        }
        Collections.shuffle(nodes, step.chance);
        SimulatedNode down = nodes.get(0);
        SimulatedNode rolledBack = nodes.get(1);
        KeyedTable table =
                workload.cqlTable(
                        TABLE, false, Map.of("replication", GrowthWorkload.replication(3, 0)));
        table.create();
        resizing.awaitSettled();

        long copied = scenario.world.now();
        Disk.Image image = rolledBack.disk.image();
        writeWithout(nodes.subList(2, NODES), table, down);

        // A rolled-back replica counts towards a read quorum while another one is down.
        workload.tables.forEach(each -> each.excuseQuorumsUntil(Long.MAX_VALUE));
        down.hold();
        down.kill();
        rolledBack.hold();
        rolledBack.kill();
        scenario.losses.anyWriteSince(rolledBack, copied);
        Disturbance stale = scenario.health.begin(Disturbance.Kind.ROLLED_BACK, rolledBack);
        rolledBack.disk.restore(image, false);
        step.log("%s is killed, and %s returns to a copy".formatted(down, rolledBack));
        rolledBack.release();
        scenario.await("node does not start", () -> rolledBack.isServing() ? null : rolledBack);
        scenario.cql.define(
                "ALTER TABLE %s WITH replication = %s"
                        .formatted(TABLE, GrowthWorkload.replication(NODES, 0)));
        scenario.world.sleep(step.chance.nextLong(20 * SECOND, 40 * SECOND));
        down.release();
        resizing.awaitSettled();
        step.exercised("the factor is " + NODES);
        scenario.await(
                "rolled-back node does not catch up",
                () -> {
                    String status = scenario.admin.get(rolledBack, "/v1/status").body().text();
                    return status.contains("catching up after a rollback") ? status : null;
                });
        stale.end();
        workload.tables.forEach(each -> each.excuseQuorumsUntil(-1));
        readWithout(List.of(down, rolledBack), table, step);
        workload.tables.add(table);
    }

    /// The other three nodes are a quorum now.
    private void readWithout(List<SimulatedNode> absent, KeyedTable table, Step step) {
        absent.forEach(SimulatedNode::kill);
        for (int key = 0; key < ROWS; key++) {
            table.read(key, step.chance);
        }
        absent.forEach(SimulatedNode::start);
        resizing.awaitSettled();
    }

    /// The writes that need one of those nodes for their quorum fail.
    private void writeWithout(
            List<SimulatedNode> absent, KeyedTable table, SimulatedNode coordinator) {
        MessageFilter filter =
                frame ->
                        frame.isRequest(Verb.WRITE)
                                        && frame.from().equals(coordinator.host)
                                        && absent.contains(cluster.nodeOf(frame.to()))
                                ? MessageFilter.FAIL
                                : MessageFilter.DELIVER;
        Disturbance lossy = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        scenario.world.network.filters.add(filter);
        for (int row = 0; row < ROWS; row++) {
            table.insertVia(coordinator, ConsistencyLevel.QUORUM);
        }
        scenario.world.sleep(5 * SECOND); // until the peers have seen the later state
        scenario.admin.call(coordinator, "DELETE", "/v1/hints", ""); // which would hide the gap
        scenario.world.network.filters.remove(filter);
        lossy.end();
    }
}
