package io.helenus.test.simulation.cluster.model;

import static io.helenus.test.simulation.machine.World.MILLI;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.Chance;
import java.util.List;
import java.util.Objects;

/// Writes to the same rows through every node at the start, after ring changes and restarts, between the steps of procedures
/// and at the end. A node thus continues what it had begun before it lost a range or its disk.
public final class LongLivedRows implements Part {
    public static final int ROUNDS_MAX = 16;

    static final String NAME = "long-lived-rows";
    static final int PARTITIONS = 4;

    /// The other rounds are reserved for ring changes and procedures.
    private static final int RESTART_ROUNDS_MAX = 3;

    private final Scenario scenario;
    private final Chance chance;
    private int rounds;

    public LongLivedRows(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        chance = plan.chance("revisits");
        plan.feature(NAME, plan.has("procedure") ? 1 : 0.15);
    }

    @Override
    public void begin() {
        if (scenario.plan.has(NAME)) {
            scenario.start(NAME, this::watch);
        }
    }

    private void watch() {
        Object ring = null;
        int serving = 0;
        while (scenario.hasSteps()) {
            ClusterState state = scenario.cluster.state();
            Object current =
                    state == null
                            ? ring
                            : List.of(
                                    List.copyOf(state.ring().members()),
                                    scenario.cluster.isStable());
            boolean hasRestarted =
                    scenario.cluster.serving().size() > serving && rounds < RESTART_ROUNDS_MAX;
            serving = scenario.cluster.serving().size();
            if ((hasRestarted || !Objects.equals(current, ring)) && rounds < ROUNDS_MAX - 1) {
                revisit();
            }
            ring = current;
            scenario.world.sleep(100 * MILLI);
        }
        revisit();
    }

    /// Starts a round of writes, and returns at once.
    public void revisit() {
        if (rounds == ROUNDS_MAX || !scenario.plan.has(NAME)) {
            return;
        }
        int round = rounds++;
        for (Workload workload : scenario.workloads) {
            for (SimulatedNode node : scenario.cluster.serving()) {
                Chance own = chance.split();
                scenario.start(
                        workload.name + " revisit",
                        () -> workload.asClient(() -> workload.revisit(own, node, round)));
            }
        }
    }
}
