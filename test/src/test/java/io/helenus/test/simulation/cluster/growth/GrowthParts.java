package io.helenus.test.simulation.cluster.growth;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.copies.CopyChecker;
import io.helenus.test.simulation.cluster.fault.NetworkFaults;
import io.helenus.test.simulation.cluster.fault.ProcessFaults;
import io.helenus.test.simulation.cluster.model.ExtendedDraws;
import io.helenus.test.simulation.cluster.model.Leftovers;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.cluster.operator.Configuration;
import io.helenus.test.simulation.cluster.operator.Maintenance;
import java.util.List;

/// The entry point to this package.
public final class GrowthParts {
    public static final String NAME = "growth";

    private GrowthParts() {}

    /// Draws whether the scenario is one of these. Call it before all other draws.
    public static boolean draw(Plan plan) {
        if (plan.seed < ExtendedDraws.FIRST_GROWTH_SEED || !plan.feature(NAME, 0.25)) {
            return false;
        }
        plan.exclude("data-centres", "typed-keys", "clock-step");
        plan.trait("synced-commit-log", true); // see Resizing#configure
        return true;
    }

    public static List<Workload> workloads(Scenario scenario) {
        return List.of(new GrowthWorkload(scenario));
    }

    public static List<Part> all(Scenario scenario) {
        GrowthWorkload workload = (GrowthWorkload) scenario.workloads.getFirst();
        Configuration configuration = new Configuration(scenario);
        Resizing resizing = new Resizing(scenario, workload);
        return List.of(
                configuration,
                new ProcessFaults(scenario),
                new NetworkFaults(scenario),
                new Maintenance(scenario),
                new NodeLoss(scenario, workload, resizing),
                new Interruptions(scenario, workload, resizing),
                new ReturningViewKeys(scenario, resizing),
                new RolledBackSource(scenario, workload, resizing),
                new SlowPlainWrites(scenario, resizing),
                resizing,
                workload,
                new Leftovers(scenario),
                new CopyChecker(scenario));
    }
}
