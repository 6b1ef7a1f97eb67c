package io.helenus.test.simulation.data.siblings;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import java.util.function.LongConsumer;

/// Runs the scenario of a seed (invariants: see the package).
public final class SiblingScenario implements LongConsumer {
    private static final int CLIENTS = 4;
    private static final int PHASES = 4;
    private static final long GRACE_NANOS = SiblingClients.GRACE_SECONDS * SECOND;

    @Override
    public void accept(long seed) {
        run(new Simulation(seed, false));
    }

    /// The same, with the last lines of the trace in a failure.
    static void explain(long seed) {
        Simulation simulation = new Simulation(seed, true);
        try {
            run(simulation);
        } catch (Simulation.Failure e) {
            throw new AssertionError(simulation.lastLines() + "\n" + e.getMessage(), e);
        }
    }

    private static void run(Simulation simulation) {
        SyncMode mode = simulation.random.nextBoolean() ? SyncMode.PERIODIC : SyncMode.GROUP;
        DataCluster cluster = new DataCluster(simulation, mode, List.of(SiblingClients.TABLE));
        cluster.enableRepair(RepairSettings.DEFAULT);
        SiblingClients clients = new SiblingClients(cluster);
        Faults faults = new Faults(cluster, false, simulation.happens(0.5));
        Operator operator = new Operator(cluster);
        cluster.nodes.forEach(DataNode::start);
        awaitWholeCluster(cluster);

        clients.begin(CLIENTS);
        faults.begin();
        if (!faults.damageFiles() && simulation.happens(0.4)) {
            operator.begin();
        }
        for (int phase = 0; phase < PHASES; phase++) {
            simulation.runFor(GRACE_NANOS * 2 / 3);
            compactAll(cluster);
        }
        faults.end();
        clients.stop();
        operator.stop();
        cluster.await("clients have their responses", 60, clients::areIdle);
        cluster.await("nodes have joined and left", 120, operator::isIdle);
        awaitWholeCluster(cluster);
        faults.giveUpDamaged();

        simulation.runFor(2 * GRACE_NANOS); // hints expire, and repair visits every range
        compactAll(cluster);
        simulation.runFor(SECOND);
        QuietReader reader = new QuietReader(cluster);
        clients.requireEqualReplicas(reader, "after automatic repair");
        clients.checkEnd(reader);
        clients.checkMissedVersionsSurvive(reader);
    }

    private static void awaitWholeCluster(DataCluster cluster) {
        cluster.simulation.runFor(3 * SECOND); // until all have noticed the restarts
        cluster.await("all nodes see each other", 60, cluster::isWhole);
    }

    private static void compactAll(DataCluster cluster) {
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            if (process == null || !node.isServing()) {
                continue;
            }
            for (TableStore table : process.storage().engine().tables()) {
                if (table.name().table().equals(SiblingClients.NAME)) {
                    process.storage().compact(table);
                    var _ = table.flush(); // for the next compaction
                }
            }
        }
    }
}
