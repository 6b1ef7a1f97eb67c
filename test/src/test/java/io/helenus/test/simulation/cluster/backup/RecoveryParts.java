package io.helenus.test.simulation.cluster.backup;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import java.util.List;

/// The entry point to this package.
public final class RecoveryParts {
    private RecoveryParts() {}

    /// They must be a scenario's last parts, because their checks destroy its tables.
    public static List<Part> all(Scenario scenario) {
        ColdTables cold = new ColdTables(scenario);
        Location location = new Location(scenario, cold.tables);
        Keys keys = new Keys(scenario);
        Backups backups = new Backups(scenario, location);
        Archive archive = new Archive(scenario, location);
        Restorer restorer = new Restorer(scenario, location, keys);
        TableCopies copies = new TableCopies(scenario, archive, restorer);
        return List.of(
                cold,
                location,
                keys,
                backups,
                copies,
                new InPlaceRestores(scenario, location, backups, archive, restorer),
                new ClusterRollback(scenario, archive, copies, !cold.tables.isEmpty()),
                new NodeSnapshots(scenario, restorer),
                new ClusterLoss(scenario, location, backups, restorer),
                new LeftoverObjects(scenario, location, backups));
    }
}
