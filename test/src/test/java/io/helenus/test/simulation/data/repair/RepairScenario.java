package io.helenus.test.simulation.data.repair;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.maintenance.repair.RepairProgress;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.repair.TableRepairStatus;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the scenario of a seed (invariants: see the package).
public final class RepairScenario implements LongConsumer {
    /// With the default `gc_grace_seconds`, so that only missed writes cause a repair.
    private static final String RARE_TABLE = "CREATE TABLE rare (k int PRIMARY KEY, v int)";

    private static final int RARE_ROWS = 12;
    private static final long GRACE_NANOS = DeletingClients.GRACE_SECONDS * SECOND;
    private static final int CLIENTS = 3;

    @Override
    public void accept(long seed) {
        new Run(new Simulation(seed, false)).run();
    }

    /// The same, with the last lines of the trace in a failure.
    static void explain(long seed) {
        Simulation simulation = new Simulation(seed, true);
        try {
            new Run(simulation).run();
        } catch (Simulation.Failure e) {
            throw new AssertionError(simulation.lastLines() + "\n" + e.getMessage(), e);
        }
    }

    private static final class Run {
        private final Simulation simulation;
        private final DataCluster cluster;
        private final DeletingClients clients;
        private final QuietReader reader;
        private final Faults faults;
        private final @Nullable Operator operator;

        Run(Simulation simulation) {
            this.simulation = simulation;
            SyncMode mode = simulation.random.nextBoolean() ? SyncMode.PERIODIC : SyncMode.GROUP;
            cluster = new DataCluster(simulation, mode, List.of(DeletingClients.TABLE, RARE_TABLE));
            cluster.enableRepair(RepairSettings.DEFAULT);
            cluster.setKeepsHints(simulation.happens(0.2));
            clients = new DeletingClients(cluster);
            reader = new QuietReader(cluster);
            faults = new Faults(cluster, false, simulation.happens(0.5));
            operator =
                    !faults.damageFiles() && simulation.happens(0.3) ? new Operator(cluster) : null;
        }

        void run() {
            cluster.nodes.forEach(DataNode::start);
            awaitWholeCluster();
            clients.fill(reader);
            underFaults();
            outage();
            if (simulation.happens(0.5)) {
                underFaults();
            }
            awaitVerification();
            clients.requireEqualReplicas(reader, "after automatic repair");
            clients.checkEnd(reader);
            requirePurgeAndRest();
            clients.requireEqualReplicas(reader, "after purging");
            clients.checkEnd(reader);
        }

        private void awaitWholeCluster() {
            simulation.runFor(3 * SECOND); // until all have noticed the restarts
            cluster.await("all nodes see each other", 60, cluster::isWhole);
        }

        private void underFaults() {
            clients.begin(CLIENTS);
            faults.begin();
            if (operator != null) {
                operator.begin();
            }
            simulation.runFor(GRACE_NANOS);
            compactAll();
            simulation.runFor(GRACE_NANOS / 2);
            faults.end();
            stopClients();
            if (operator != null) {
                operator.stop();
                cluster.await("nodes have come and gone", 120, operator::isIdle);
            }
            awaitWholeCluster();
            faults.giveUpDamaged();
            if (faults.damageFiles()) {
                awaitVerification();
            }
        }

        private void stopClients() {
            clients.stop();
            cluster.await("clients have their answers", 60, clients::areIdle);
        }

        /// One node misses deletions, and stays down until the others could have purged them by timeout.
        private void outage() {
            DataNode away = cluster.anyNode();
            List<DataNode> others = cluster.nodes.stream().filter(node -> node != away).toList();
            away.kill(false);
            cluster.await(
                    away + " is seen down",
                    60,
                    () -> others.stream().noneMatch(node -> process(node).sees(away)));
            for (int k = 0; k < RARE_ROWS; k++) {
                reader.read(
                        others.getFirst(),
                        Query.of(QUORUM, "INSERT INTO rare (k, v) VALUES (?, ?)", k, k));
            }
            clients.begin(CLIENTS);
            simulation.runFor(2 * SECOND);
            stopClients();
            flushAll();
            simulation.runFor(GRACE_NANOS + 3 * SECOND);
            compactAll();
            simulation.runFor(SECOND);
            compactAll(); // of what the first compaction has made of expired cells
            simulation.runFor(SECOND);
            if (simulation.happens(0.5)) {
                returnAndRead(away);
            } else {
                returnAndLosePower(away);
            }
            awaitWholeCluster();
            simulation.runFor(2 * GRACE_NANOS);
            reader.requireEqualReplicas(
                    "SELECT v FROM rare WHERE k = ?", RARE_ROWS, "after missed writes");
        }

        /// Reads meet the stale replica before repair does.
        private void returnAndRead(DataNode away) {
            away.start();
            cluster.nodes.forEach(node -> process(node).repair().setAutomatic(false));
            awaitWholeCluster();
            clients.readAtQuorum(reader, away);
            cluster.nodes.forEach(node -> process(node).repair().setAutomatic(true));
        }

        /// What the node has recorded as verified must survive.
        private void returnAndLosePower(DataNode away) {
            long returnedAtMillis = away.wallMicros() / 1_000;
            away.start();
            for (int i = 0; i < 2_000 && status(away).verifiedAtMillis() < returnedAtMillis; i++) {
                simulation.runFor(5 * MILLI);
            }
            away.kill(true);
            away.start();
        }

        private static TableRepairStatus status(DataNode node) {
            return process(node).repair().status().stream()
                    .filter(table -> table.table().equals(DeletingClients.NAME))
                    .findFirst()
                    .orElseThrow();
        }

        /// Twice, because a repair that began earlier may still have had rows in flight.
        private void awaitVerification() {
            for (int round = 0; round < 2; round++) {
                simulation.runFor(2 * SECOND);
                long since =
                        cluster.nodes.stream().mapToLong(DataNode::wallMicros).max().orElseThrow()
                                / 1_000;
                cluster.await(
                        "all ranges are verified",
                        60,
                        () ->
                                cluster.nodes.stream()
                                        .map(Run::status)
                                        .allMatch(table ->
                                                !table.isShared()
                                                        || table.verifiedAtMillis() > since));
            }
        }

        private void requirePurgeAndRest() {
            simulation.runFor(GRACE_NANOS + 2 * SECOND);
            flushAll();
            awaitVerification();
            compactAll();
            simulation.runFor(2 * SECOND);
            long read = latestReadingJobs();
            awaitVerification();
            if (latestReadingJobs() != read) {
                throw simulation.failure("repair reads a table that has not changed");
            }
            for (DataNode node : cluster.nodes) {
                for (SSTable file : table(process(node)).sstables()) {
                    if (file.reader().metadata().minDropTime() != Long.MAX_VALUE) {
                        throw simulation.failure(
                                "%s has not purged the tombstones in %s".formatted(node, file));
                    }
                }
            }
        }

        /// The sum of the ids of each node's latest job that has read anything.
        private long latestReadingJobs() {
            return cluster.nodes.stream()
                    .mapToLong(node ->
                            process(node).repair().jobs().stream()
                                    .filter(job ->
                                            job.bytesRead() > 0
                                                    && job.tables()
                                                            .contains("k." + DeletingClients.NAME))
                                    .mapToLong(RepairProgress::id)
                                    .max()
                                    .orElse(0))
                    .sum();
        }

        private static TableStore table(NodeProcess process) {
            return process.storage().engine().tables().stream()
                    .filter(table -> table.name().table().equals(DeletingClients.NAME))
                    .findFirst()
                    .orElseThrow();
        }

        private void flushAll() {
            cluster.nodes.stream()
                    .filter(node -> node.process() != null)
                    .forEach(node -> {
                        var _ = table(process(node)).flush();
                    });
        }

        private void compactAll() {
            cluster.nodes.stream()
                    .filter(node -> node.process() != null)
                    .forEach(node -> process(node).storage().compact(table(process(node))));
        }
    }
}
