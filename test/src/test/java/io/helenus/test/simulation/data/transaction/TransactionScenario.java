package io.helenus.test.simulation.data.transaction;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.ReplicationChanges;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the scenario of a seed (invariants: see the package).
public final class TransactionScenario implements LongConsumer {
    /// Faults stall most requests. Before them, many requests overlap closely.
    private static final long CALM_NANOS = 2 * SECOND;

    private static final long FAULTS_NANOS = 8 * SECOND;
    private static final int CLIENTS = 5;
    private static final int RECOVERY_SECONDS_MAX = 20;

    @Override
    public void accept(long seed) {
        long _ = new Run(new Simulation(seed, false)).run();
    }

    /// A failure has the last lines of the trace.
    ///
    /// @return how many transactions of several writes have committed
    static long run(long seed) {
        try {
            return new Run(new Simulation(seed, false)).run();
        } catch (Simulation.Failure first) {
            Simulation traced = new Simulation(seed, true);
            try {
                long _ = new Run(traced).run();
            } catch (Simulation.Failure same) {
                throw new AssertionError(traced.lastLines() + "\n" + same.getMessage(), same);
            }
            throw first;
        }
    }

    /// Runs the scenario of a seed in which tables are truncated and dropped.
    ///
    /// @return how many transactions have committed
    static long runWithDdl(long seed) {
        Simulation simulation = new Simulation(seed, false);
        DataCluster cluster = new DataCluster(simulation, SyncMode.PERIODIC, List.of(), true);
        LifecycleClients clients = new LifecycleClients(cluster);
        Faults faults = new Faults(cluster, true, false);
        StepAmbush ambush = new StepAmbush(cluster);
        clients.createTables();
        cluster.nodes.forEach(DataNode::start);
        awaitWhole(cluster);
        clients.begin(2 * CLIENTS);
        simulation.runFor(CALM_NANOS);
        faults.begin();
        ambush.begin();
        simulation.after(simulation.between(0, FAULTS_NANOS), clients::dropKeyspace);
        simulation.runFor(FAULTS_NANOS);
        faults.end();
        ambush.end();
        clients.stop();
        cluster.await("clients have their responses", 120, clients::areIdle);
        awaitWhole(cluster);
        cluster.await(
                "no lock or record is left", RECOVERY_SECONDS_MAX, () -> isRecovered(cluster));
        clients.checkEnd(new QuietReader(cluster));
        return clients.committedTransactions();
    }

    private static void awaitWhole(DataCluster cluster) {
        cluster.simulation.runFor(3 * SECOND); // until all have noticed the restarts
        cluster.await("all nodes see each other", 60, cluster::isWhole);
    }

    /// Whether no running node holds a lock or record.
    static boolean isRecovered(DataCluster cluster) {
        return cluster.nodes.stream()
                .map(DataNode::process)
                .allMatch(process ->
                        process == null
                                || process.coordinator().transactions().watchedPartitions() == 0);
    }

    private static final class Run {
        private final Simulation simulation;
        private final boolean activates;
        private final DataCluster cluster;
        private final ListClients clients;
        private final Faults faults;
        private final @Nullable StepAmbush ambush;
        private final @Nullable Operator operator;
        private final @Nullable ReplicationChanges changes;

        Run(Simulation simulation) {
            this.simulation = simulation;
            activates = simulation.seed % 4 == 0;
            cluster =
                    new DataCluster(
                            simulation,
                            activates ? SyncMode.GROUP : SyncMode.PERIODIC,
                            List.of(
                                    ListRow.CREATE_WIDE + ListRow.FULL,
                                    ListRow.CREATE_NARROW + (activates ? "" : ListRow.FULL)),
                            true);
            clients = new ListClients(cluster, (int) simulation.spread(1, 6));
            faults = new Faults(cluster, true, simulation.happens(activates ? 0.7 : 0.2));
            ambush = simulation.happens(0.7) ? new StepAmbush(cluster) : null;
            operator =
                    cluster.hasOneReplica() || simulation.happens(0.4)
                            ? new Operator(cluster)
                            : null;
            changes = simulation.happens(0.1) ? new ReplicationChanges(cluster, operator) : null;
        }

        long run() {
            cluster.nodes.forEach(DataNode::start);
            awaitWhole(cluster);
            clients.begin(CLIENTS);
            simulation.runFor(CALM_NANOS);
            if (activates) {
                simulation.after(
                        simulation.between(SECOND, FAULTS_NANOS / 2),
                        () -> cluster.schema.apply("ALTER TABLE narrow" + ListRow.FULL));
                underFaults(FAULTS_NANOS / 2);
                cluster.await(
                        "the table accepts transactions",
                        120,
                        () ->
                                ListClients.narrowMode(cluster.agreed.latest().schema())
                                        == TransactionalMode.FULL);
            }
            underFaults(activates ? FAULTS_NANOS / 2 : FAULTS_NANOS);
            clients.stop();
            cluster.await("clients have their responses", 60, clients::areIdle);
            awaitTopology();
            awaitWhole(cluster);
            cluster.await(
                    "no lock or record is left", RECOVERY_SECONDS_MAX, () -> isRecovered(cluster));
            clients.checkEnd(new QuietReader(cluster));
            return clients.committedTransactions();
        }

        private void underFaults(long nanos) {
            faults.begin();
            if (ambush != null) {
                ambush.begin();
            }
            if (operator != null) {
                operator.begin();
            }
            if (changes != null) {
                changes.begin();
            }
            simulation.runFor(nanos);
            faults.end();
            if (ambush != null) {
                ambush.end();
            }
            if (operator != null) {
                operator.stop();
            }
            if (changes != null) {
                changes.stop();
            }
        }

        private void awaitTopology() {
            cluster.await(
                    "all range movements have ended",
                    120,
                    () ->
                            (operator == null || operator.isIdle())
                                    && (changes == null || changes.areDone())
                                    && cluster.agreed.isFollowed());
        }
    }
}
