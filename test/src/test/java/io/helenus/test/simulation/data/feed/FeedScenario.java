package io.helenus.test.simulation.data.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.QuietReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the scenario of a seed (invariants: see the package).
public final class FeedScenario implements LongConsumer {
    private static final long CALM_NANOS = SECOND;
    private static final long FAULTS_NANOS = 14 * SECOND;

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
        private final QuietReader reader;
        private final PlainWriters plain;
        private final SequenceWriters sequences;
        private final List<FeedConsumer> plainConsumers;
        private final FeedConsumer sequenceConsumer;
        private final List<Clients> clients = new ArrayList<>();
        private final Faults faults;
        private final FeedFaults feedFaults;
        private final @Nullable Operator operator;

        Run(Simulation simulation) {
            this.simulation = simulation;
            SequenceWriters.Kind kind =
                    simulation.seed % 2 == 0
                            ? SequenceWriters.Kind.LWT
                            : SequenceWriters.Kind.TRANSACTION;
            SyncMode mode = simulation.random.nextBoolean() ? SyncMode.PERIODIC : SyncMode.GROUP;
            List<String> tables = List.of(PlainWriters.TABLE, PlainWriters.COPY, kind.definition);
            cluster = new DataCluster(simulation, mode, tables, true);
            reader = new QuietReader(cluster);
            boolean readsLocally = cluster.hasTwoDatacenters() && simulation.seed % 4 >= 2;
            plain = new PlainWriters(cluster, readsLocally ? EACH_QUORUM : QUORUM);
            sequences = new SequenceWriters(cluster, kind);
            plainConsumers = plainConsumers(readsLocally ? LOCAL_QUORUM : QUORUM);
            sequenceConsumer = new FeedConsumer(cluster, sequences.table(), "", QUORUM);
            clients.addAll(List.of(plain, sequences, sequenceConsumer));
            clients.addAll(plainConsumers);
            faults = soundFaults();
            feedFaults = new FeedFaults(cluster);
            operator = simulation.happens(0.4) ? new Operator(cluster) : null;
        }

        /// One for the whole ring, or two that divide it at a random token.
        private List<FeedConsumer> plainConsumers(ConsistencyLevel level) {
            if (simulation.random.nextBoolean()) {
                return List.of(new FeedConsumer(cluster, PlainWriters.NAME, "", level));
            }
            long token = simulation.random.nextLong();
            return List.of(
                    new FeedConsumer(
                            cluster, PlainWriters.NAME, "WHERE token(p) <= " + token, level),
                    new FeedConsumer(
                            cluster, PlainWriters.NAME, "WHERE token(p) > " + token, level));
        }

        /// Without corrupt files, which may lose acknowledged writes.
        private Faults soundFaults() {
            while (true) {
                Faults drawn = new Faults(cluster, false, false);
                if (!drawn.damageFiles()) {
                    return drawn;
                }
            }
        }

        void run() {
            cluster.nodes.forEach(DataNode::start);
            awaitWholeCluster();
            sequences.fill(reader);
            withoutFaults();
            underFaults();
            cluster.await(
                    "no hold is left",
                    30,
                    () -> orders().stream().allMatch(order -> order.holds() == 0));
            checkFeeds();
            plain.checkReplay(plainConsumers, reader);
        }

        private void withoutFaults() {
            beginClients();
            simulation.runFor(CALM_NANOS);
            stopClients();
            checkFeeds();
            if (orders().stream().anyMatch(order -> order.statistics().fencedWrites() > 0)) {
                throw simulation.failure("a write is fenced although all nodes are up");
            }
        }

        private void underFaults() {
            beginClients();
            faults.begin();
            feedFaults.begin();
            if (operator != null) {
                operator.begin();
            }
            simulation.runFor(FAULTS_NANOS);
            feedFaults.end();
            faults.end();
            stopClients();
            if (operator != null) {
                operator.stop();
                cluster.await("nodes have come and gone", 120, operator::isIdle);
            }
            awaitWholeCluster();
        }

        private void checkFeeds() {
            plainConsumers.forEach(consumer -> consumer.checkEnd(reader));
            plain.checkFeed(plainConsumers);
            sequences.checkEnd(reader);
            sequenceConsumer.checkEnd(reader);
            sequences.checkFeed(sequenceConsumer);
        }

        private void beginClients() {
            clients.forEach(each -> each.begin(each instanceof FeedConsumer ? 1 : 2));
        }

        private void stopClients() {
            clients.forEach(Clients::stop);
            cluster.await(
                    "clients have their responses",
                    60,
                    () -> clients.stream().allMatch(Clients::areIdle));
        }

        private void awaitWholeCluster() {
            simulation.runFor(5 * SECOND); // until all have noticed the restarts
            cluster.await("all nodes see each other", 60, cluster::isWhole);
        }

        private List<ChangeOrder> orders() {
            return cluster.nodes.stream()
                    .map(node -> Operator.Script.process(node).coordinator().changeOrder())
                    .toList();
        }
    }
}
