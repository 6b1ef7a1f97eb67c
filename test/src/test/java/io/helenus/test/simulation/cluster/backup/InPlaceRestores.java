package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.TableHistory;
import io.helenus.test.simulation.cluster.model.Workload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `backup restore` under a workload's own table name: after `DROP` or `TRUNCATE`, or merged into the live table.
final class InPlaceRestores implements Part {
    private final Scenario scenario;
    private final Backups backups;
    private final Archive archive;
    private final Restorer restorer;

    InPlaceRestores(
            Scenario scenario,
            Location location,
            Backups backups,
            Archive archive,
            Restorer restorer) {
        this.scenario = scenario;
        this.backups = backups;
        this.archive = archive;
        this.restorer = restorer;
        scenario.plan.action("restore", location.exists ? 0.35 : 0, 2, step -> run(step, false));
        scenario.plan.action("merge", location.exists ? 0.3 : 0, 2, step -> run(step, true));
    }

    private @Nullable Source anySource(Step step, Workload workload) {
        return archive.location().hasArchive && step.chance.happens(0.3)
                ? archive.anyMoment(workload, step.chance)
                : backups.any(step);
    }

    private void run(Step step, boolean merges) {
        Workload workload = step.chance.pick(scenario.workloads);
        Source source = anySource(step, workload);
        if (source == null || !restorer.isModelled(workload, source.begin(), source.end())) {
            return;
        }
        workload.definition.lock();
        try {
            if (!merges || !mergeIntoLiveTable(step, workload, source)) {
                replace(step, workload, source, merges);
            }
        } finally {
            workload.definition.unlock();
        }
    }

    /// The table has had all rows of the source, so its clients must notice nothing. Not after corruption: a replica that
    /// misses the merge could not heal the corrupt one.
    private boolean mergeIntoLiveTable(Step step, Workload workload, Source source) {
        if (restorer.table(workload.name).options().isTransactional()
                || scenario.health.had(0, Long.MAX_VALUE, Disturbance.Kind.UNREADABLE)
                || Restorer.overlap(workload.history.wipes, source.begin(), Long.MAX_VALUE)
                || restorer.restore(workload, source, true, step.chance) == null) {
            return false;
        }
        step.exercised(List.of(workload), "has merged into the live table");
        return true;
    }

    /// The clients pause meanwhile, and continue with an empty table. For the model, all of this is one wipe.
    private void replace(Step step, Workload workload, Source source, boolean merges) {
        Disturbance disturbance = scenario.health.begin(Disturbance.Kind.TABLE, workload);
        workload.stopClients();
        TableHistory.Wipe wipe = restorer.beginReplacement(workload);
        // A merge does not bring a dropped column back.
        boolean truncates = merges && restorer.table(workload.name).dropped().isEmpty();
        step.log((truncates ? "truncates " : "drops ") + workload);
        if (truncates) {
            scenario.cql.define("TRUNCATE " + workload.table);
        } else {
            workload.drop();
        }
        Access asOf = restorer.restore(workload, source, merges, step.chance);
        if (asOf != null) {
            awaitSchemaAgreement();
            Restorer.verify(workload, workload.name, asOf);
            step.sleep(SECOND, 30 * SECOND); // for the hints of the old table
            mergeOlderBackup(step, workload, source);
            Restorer.verify(workload, workload.name, asOf);
            step.exercised(List.of(workload), "the restored table equals the model");
        }
        if (truncates) {
            workload.drop();
        } else {
            scenario.cql.define("DROP TABLE IF EXISTS " + workload.table);
        }
        workload.create(null);
        awaitSchemaAgreement();
        wipe.end();
        workload.resumeClients();
        disturbance.end();
    }

    /// This must change nothing.
    private void mergeOlderBackup(Step step, Workload workload, Source restored) {
        backups.complete.stream()
                .filter(backup -> backup.equals(restored) || backup.end() < restored.begin())
                .filter(backup ->
                        !Restorer.overlap(workload.history.wipes, backup.begin(), restored.end()))
                .filter(backup -> restorer.isModelled(workload, backup.begin(), backup.end()))
                .findFirst()
                .ifPresent(backup -> restorer.restore(workload, backup, true, step.chance));
    }

    /// A node that is cut off serves the previous table of that name.
    private void awaitSchemaAgreement() {
        long epoch = scenario.cluster.state().epoch();
        scenario.await(
                "lost metadata",
                () ->
                        scenario.cluster.nodes().stream()
                                .filter(node ->
                                        node.isMember()
                                                && (!node.isServing()
                                                        || node.node().cluster().epoch() < epoch))
                                .findFirst()
                                .orElse(null));
    }
}
