package io.helenus.test.simulation.cluster.backup;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Health;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `RESTORE TABLE` into new tables, while clients use the source. A copy must equal the model at its moment, at once and
/// after all later faults.
final class TableCopies implements Part {
    private record Copy(Workload workload, String name, Access asOf) {}

    private final Scenario scenario;
    private final Archive archive;
    private final Restorer restorer;
    private final List<Copy> copies = new ArrayList<>();
    private int count;

    TableCopies(Scenario scenario, Archive archive, Restorer restorer) {
        this.scenario = scenario;
        this.archive = archive;
        this.restorer = restorer;
        scenario.plan.action(
                "restore-table",
                archive.location().hasArchive ? 0.6 : 0,
                3,
                step -> {
                    Workload workload = step.chance.pick(scenario.workloads);
                    if (copy(workload, archive.anyMoment(workload, step.chance))) {
                        step.exercised(List.of(workload), "the copy equals the model");
                    }
                });
    }

    /// @return whether a copy was made, and equals the model
    boolean copy(Workload workload, @Nullable Source source) {
        if (source == null || !restorer.isModelled(workload, source.begin(), source.end())) {
            return false;
        }
        String name = "copy" + ++count;
        Access asOf = restorer.copy(workload, source, name);
        if (asOf == null) {
            scenario.cql.define("DROP TABLE IF EXISTS " + SimulatedCluster.KEYSPACE + "." + name);
            return false;
        }
        Restorer.verify(workload, name, asOf);
        copies.add(new Copy(workload, name, asOf));
        return true;
    }

    /// In a healthy cluster, the present is restorable.
    @Override
    public void check() {
        if (archive.location().hasArchive) {
            scenario.world.sleep(Health.RECOVERY_NANOS);
            Chance chance = scenario.plan.chance("last copies");
            Workload workload = chance.pick(scenario.workloads);
            copy(workload, archive.present());
            copy(workload, archive.anyMoment(workload, chance));
        }
        for (Copy copy : copies) {
            for (SimulatedNode node : scenario.cluster.nodes()) {
                copy.workload()
                        .verify(
                                new Observation(
                                        SimulatedCluster.KEYSPACE + "." + copy.name(),
                                        ConsistencyLevel.ONE,
                                        node,
                                        copy.asOf()));
            }
        }
    }
}
