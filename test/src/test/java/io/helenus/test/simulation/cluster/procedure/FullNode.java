package io.helenus.test.simulation.cluster.procedure;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.cluster.model.Health;
import java.util.List;

/// A disk that stays full until the operator applies a remedy of `troubleshooting.md`. Maintenance goes on meanwhile.
final class FullNode implements Part {

    static final long NEARLY_FULL_BYTES = 200 << 20;
    static final long EMPTY_BYTES = 1L << 40;

    /// As many as the backoff allows in about five minutes.
    private static final int HINT_REPLAYS = 13;

    private enum Remedy {
        CLEAR_SNAPSHOTS,
        ADD_NODE,
        DECOMMISSION,
        REPLACE
    }

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final Operator operator;

    FullNode(Scenario scenario, Operator operator) {
        this.scenario = scenario;
        this.operator = operator;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;

        Remedy remedy =
                plan.chance("remedy")
                        .oneOf(
                                Remedy.CLEAR_SNAPSHOTS,
                                Remedy.ADD_NODE,
                                Remedy.DECOMMISSION,
                                Remedy.DECOMMISSION,
                                Remedy.REPLACE);
        plan.trait("full-node-leaves", remedy == Remedy.DECOMMISSION);
        plan.trait("hints-for-full-node", plan.chance("hint replays").nextBoolean());
        plan.procedure("lasting-full-disk", 0.07, step -> run(step, remedy));
    }

    private void run(Step step, Remedy remedy) {
        operator.begin(step);
        SimulatedNode node = step.chance.pick(cluster.nodes());
        if (remedy == Remedy.CLEAR_SNAPSHOTS) {
            scenario.admin.post(node, "/v1/snapshots?tag=forgotten");
        }
        Disturbance full = scenario.health.begin(Kind.FULL_DISK, node);
        node.disk.setUsableBytes(NEARLY_FULL_BYTES);
        step.log("the disk of " + node + " stays nearly full");
        scenario.world.sleep(Health.RECOVERY_NANOS);
        operator.letClientsWork(step);
        stopAnother(step, node);
        if (scenario.plan.has("hints-for-full-node")) {
            restartAndReplayHints(step, node);
        }
        apply(step, remedy, node);
        node.disk.setUsableBytes(EMPTY_BYTES);
        full.end();
        step.exercised("has ended by " + remedy);
    }

    private void apply(Step step, Remedy remedy, SimulatedNode node) {
        if (remedy == Remedy.CLEAR_SNAPSHOTS) {
            scenario.await(
                    "command fails",
                    () ->
                            scenario.admin
                                    .call(node, "DELETE", "/v1/snapshots?tag=forgotten", "")
                                    .error());
        } else if (remedy == Remedy.REPLACE && operator.mayLoseNode()) {
            operator.destroy(step, node);
            operator.replace(step, node, step.chance.nextBoolean());
        } else {
            boolean leaves = remedy == Remedy.DECOMMISSION && !cluster.lacksNodes();
            operator.addBeside(step, node);
            step.sleep(5 * SECOND, 30 * SECOND); // automatic cleanup begins after 10 s
            if (leaves) {
                operator.decommission(step, node);
            } else {
                operator.insist(node, "/v1/cleanup");
            }
        }
    }

    private void stopAnother(Step step, SimulatedNode full) {
        SimulatedNode node = step.chance.pick(cluster.nodes());
        long begin = scenario.world.now();
        if (node.equals(full)) {
            return;
        }
        Disturbance stopping = scenario.health.begin(Kind.STOPPING, node);
        AdminClient.Reply reply = scenario.admin.post(node, "/v1/safestop?timeout_seconds=3");
        step.log("safestop on %s: %s".formatted(node, reply));
        if (reply.isOk()
                && !scenario.health.had(
                        begin, Long.MAX_VALUE, Kind.NETWORK, Kind.UNRESPONSIVE, Kind.DOWN)) {
            operator.checkPermit(node, List.of(full));
        }
        if (!reply.isConflict()) {
            operator.stop(node);
            node.release();
        }
        stopping.end();
    }

    /// The node rejects the hints of its outage again and again. Some may be the only copy of a write.
    private void restartAndReplayHints(Step step, SimulatedNode node) {
        step.log(node + " restarts");
        operator.stop(node);
        operator.letClientsWork(step);
        operator.letClientsWork(step);
        node.release();
        for (int i = 0; i < HINT_REPLAYS; i++) {
            scenario.world.sleep(2 * SECOND);
            for (SimulatedNode other : cluster.serving()) {
                if (scenario.admin.post(other, "/v1/hints/pause").isOk()) {
                    operator.insist(other, "/v1/hints/resume");
                }
            }
        }
    }
}
