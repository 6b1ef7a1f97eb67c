package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.ReplicationChanges;
import io.helenus.test.simulation.data.Reply;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A materialized view converges to its base table, whichever writes the base replicas missed at first.
final class ViewConvergenceTest {
    @Test
    void aViewKeepsACellThatOneBaseReplicaMissed() {
        ViewScenario scenario = new ViewScenario(1, 3_600).start();
        scenario.cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
        scenario.run("UPDATE base SET g = 7 WHERE k = 7");
        scenario.cluster.setLostWrites(1);
        scenario.client.read(
                scenario.cluster.replicas(7).getFirst(),
                Query.of(ONE, "UPDATE base SET x = 1416 WHERE k = 7"));
        scenario.cluster.setLostWrites(0);
        // Read repair copies the cell to all view replicas; two base replicas still lack it.
        assertThat(scenario.run("SELECT x FROM by_g WHERE g = 7")).isEqualTo("[[1416]]");

        scenario.run("UPDATE base SET g = 8 WHERE k = 7");
        scenario.run("UPDATE base SET g = 7 WHERE k = 7");

        assertThat(scenario.run("SELECT x FROM by_g WHERE g = 7")).isEqualTo("[[1416]]");
    }

    /// A pending replica receives view rows before the base rows are streamed to it.
    @Test
    void aViewKeepsItsCellsWhileANodeBootstraps() {
        ViewScenario scenario = new ViewScenario(1, 3_600).start();
        DataCluster cluster = scenario.cluster;
        for (int k = 0; k < ViewScenario.KEYS; k++) {
            scenario.run("UPDATE base SET x = 1416 WHERE k = " + k);
        }
        DataNode joining = cluster.add();
        joining.follow(cluster.agreed.latest());
        joining.start();
        cluster.await(
                "the node is pending", 60, () -> cluster.isWhole() && cluster.agreed.isFollowed());

        for (int k = 0; k < 2 * ViewScenario.KEYS; k++) {
            scenario.client.read(
                    Query.of(
                            ALL,
                            "UPDATE base SET g = ? WHERE k = ?",
                            k / 2 % ViewScenario.GROUPS,
                            k / 2));
        }
        cluster.await("the node has joined", 60, joining::isServing);

        assertThat(scenario.rows("by_g"))
                .hasSize(ViewScenario.KEYS)
                .isEqualTo(scenario.rows("base"));
    }

    /// The bootstrap changes which view replica is paired with which base replica.
    @Test
    void aRepairAfterABootstrapReachesAllViewReplicas() {
        ViewScenario scenario = ViewScenario.first(cluster -> cluster.nodes.size() == 5).start();
        DataCluster cluster = scenario.cluster;
        cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
        int keys = 200;
        for (int k = 0; k < keys; k++) {
            scenario.client.read(Query.of(ALL, "UPDATE base SET g = ? WHERE k = ?", k + keys, k));
        }
        cluster.simulation.runFor(2 * SECOND);
        for (int k = 0; k < keys; k++) {
            List<DataNode> replicas = cluster.replicas(k);
            replicas.forEach(other -> {
                if (replicas.indexOf(other) > 0) {
                    cluster.network.block(replicas.getFirst().index, other.index);
                }
            });
            scenario.client.read(
                    replicas.getFirst(), Query.of(ONE, "UPDATE base SET x = 1 WHERE k = ?", k));
            cluster.network.healAll();
        }
        DataNode joining = cluster.add();
        joining.follow(cluster.agreed.latest());
        joining.start();
        cluster.await("the node has joined", 60, joining::isServing);
        cluster.simulation.runFor(5 * SECOND);

        assertThat(scenario.rows("base")).hasSize(keys); // read repair
        scenario.awaitReplay();

        scenario.client.requireEqualReplicas(
                "SELECT k, x FROM by_g WHERE g = ?", 2 * keys, "after the repair");
    }

    @Test
    void aViewUpdateCrossesDataCentresUnderSimpleStrategy() {
        ViewScenario scenario = ViewScenario.first(DataCluster::hasTwoDatacenters).start();
        scenario.alterToOneReplica();

        for (int k = 0; k < ViewScenario.KEYS; k++) {
            scenario.run("UPDATE base SET g = %d WHERE k = %d".formatted(k + 1, k));
        }

        assertThat(scenario.rows("by_g"))
                .hasSize(ViewScenario.KEYS)
                .isEqualTo(scenario.rows("base"));
    }

    /// Former replicas keep their outdated rows until a cleanup.
    @Test
    void aViewBuildSkipsRowsThatANodeNoLongerReplicates() {
        ViewScenario scenario = ViewScenario.first(cluster -> !cluster.hasTwoDatacenters()).start();
        DataCluster cluster = scenario.cluster;
        scenario.run("UPDATE base SET g = 1 WHERE k IN (1, 2, 3, 4)");
        scenario.alterToOneReplica();
        scenario.run("UPDATE base SET g = 2 WHERE k IN (1, 2, 3, 4)");
        for (DataNode node : cluster.nodes) { // as if the view were new
            var _ = table(node, "by_g").truncate();
        }
        cluster.simulation.runFor(SECOND);
        assertThat(scenario.rows("by_g")).isEmpty();

        for (DataNode node : cluster.nodes) {
            var _ =
                    requireNonNull(node.process())
                            .coordinator()
                            .tellFollower(
                                    table(node, "base"),
                                    table(node, "by_g").name().id(),
                                    new byte[Long.BYTES],
                                    node.schema().epoch());
        }
        cluster.simulation.runFor(SECOND);

        assertThat(scenario.rows("by_g")).hasSize(4).isEqualTo(scenario.rows("base"));
    }

    private static TableStore table(DataNode node, String name) {
        return requireNonNull(node.process()).storage().engine().tables().stream()
                .filter(table -> table.name().table().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aReturningViewRowLosesACellWhoseTombstoneWasPurged() {
        int graceSeconds = 10;
        ViewScenario scenario = new ViewScenario(1, graceSeconds).start();
        scenario.run("UPDATE base SET g = 7, x = 1 WHERE k = 7");
        scenario.run("UPDATE base SET g = 8 WHERE k = 7");
        scenario.run("DELETE x FROM base WHERE k = 7");
        scenario.flush();
        scenario.cluster.simulation.runFor(2L * graceSeconds * SECOND);
        scenario.run("UPDATE base SET g = 9 WHERE k = 7");
        scenario.flush(); // the second file starts a compaction

        scenario.run("UPDATE base SET g = 7 WHERE k = 7");

        assertThat(scenario.run("SELECT x FROM by_g WHERE g = 7"))
                .isEqualTo("[[%d]]".formatted(Answer.NULL));
    }

    static LongStream viewSeeds() {
        long seeds =
                Long.getLong(
                        "helenus.view.seeds", Boolean.getBoolean("helenus.thorough") ? 2_000 : 6);
        long first = Long.getLong("helenus.view.first-seed", 1);
        return LongStream.range(first, first + seeds);
    }

    @ParameterizedTest
    @MethodSource("viewSeeds")
    void aViewConvergesAfterRangesMovedUnderFaults(long seed) {
        new ViewScenario(seed, 3_600).start().moveRangesUnderFaults();
    }

    /// A table whose columns are written by separate statements, and a view keyed by one of them.
    private static final class ViewScenario {
        static final int KEYS = 24;
        static final int GROUPS = 6;

        final DataCluster cluster;
        final QuietReader client;

        ViewScenario(long seed, int graceSeconds) {
            cluster =
                    new DataCluster(
                            new Simulation(seed, false),
                            SyncMode.PERIODIC,
                            List.of(
                                    "CREATE TABLE base (k int PRIMARY KEY, g int, x int, m map<int, int>) WITH gc_grace_seconds = "
                                            + graceSeconds,
                                    "CREATE MATERIALIZED VIEW by_g AS SELECT * FROM base WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)"));
            client = new QuietReader(cluster);
        }

        /// Of the lowest seed whose cluster has some shape.
        static ViewScenario first(Predicate<DataCluster> shape) {
            return LongStream.iterate(1, seed -> seed + 1)
                    .mapToObj(seed -> new ViewScenario(seed, 3_600))
                    .filter(scenario -> shape.test(scenario.cluster))
                    .findFirst()
                    .orElseThrow();
        }

        ViewScenario start() {
            cluster.nodes.forEach(DataNode::start);
            cluster.await("all nodes see each other", 60, cluster::isWhole);
            return this;
        }

        /// Executes a statement at ALL and lets its view updates arrive.
        String run(String statement) {
            Answer answer = client.read(Query.of(ALL, statement));
            cluster.simulation.runFor(SECOND);
            return answer.toString();
        }

        void alterToOneReplica() {
            cluster.schema.apply(
                    "ALTER KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            cluster.await(
                    "the replication has changed",
                    60,
                    () ->
                            cluster.agreed.latest().relocations().isEmpty()
                                    && cluster.agreed.isFollowed());
        }

        void flush() {
            for (DataNode node : cluster.nodes) {
                var _ = requireNonNull(node.process()).storage().engine().flushAll();
            }
            cluster.simulation.runFor(3 * SECOND);
        }

        List<String> rows(String table) {
            return rows(table, _ -> true);
        }

        List<String> rows(String table, LongPredicate keys) {
            return client
                    .read(Query.of(ALL, "SELECT g, k, x, m[0], m[1] FROM " + table))
                    .rows()
                    .stream()
                    .filter(row -> row[0] != Answer.NULL && keys.test(row[1]))
                    .map(Arrays::toString)
                    .sorted()
                    .toList();
        }

        void moveRangesUnderFaults() {
            Faults faults = new Faults(cluster, false, true);
            while (faults.damageFiles()) { // a damaged file is no source for streaming
                faults = new Faults(cluster, false, true);
            }
            Operator operator = new Operator(cluster);
            ReplicationChanges changes = new ReplicationChanges(cluster, operator);
            ViewWriters writers = new ViewWriters(cluster);
            writers.begin(4);
            faults.begin();
            operator.begin();
            if (cluster.simulation.random.nextBoolean()) {
                changes.begin();
            }
            cluster.simulation.runFor(16 * SECOND);
            writers.stop();
            faults.end();
            operator.stop();
            changes.stop();
            cluster.await(
                    "all has ended",
                    180,
                    () -> writers.areIdle() && operator.isIdle() && changes.areDone());
            cluster.simulation.runFor(5 * SECOND);
            cluster.await("all nodes see each other", 60, cluster::isWhole);
            awaitReplay();

            if (faults.spareHints(writers) && !cluster.hasLostRows()) {
                writers.requireEqualReplicas(client, "after hint replay");
                assertThat(rows("by_g")).isEqualTo(rows("base"));
                return;
            }
            // Without hints, a failed write can reach the view and yet vanish from the base table,
            // when the only
            // replica that applied it loses the range. A removed node can take the removal of a
            // view row with it.
            List<String> base = rows("base", writers::isAcknowledged); // repairs the base replicas
            awaitReplay();
            List<String> view = rows("by_g", writers::isAcknowledged);
            assertThat(view).containsAll(base);
            if (!cluster.hasLostRows()) {
                assertThat(view).isEqualTo(base);
            }
        }

        void awaitReplay() {
            for (int i = 0; i < 2; i++) { // hints cause view updates, and the batchlog causes hints
                cluster.simulation.runFor(2 * SECOND);
                new BatchClients(cluster).settle(client);
                cluster.await(
                        "hints are delivered",
                        300,
                        () ->
                                cluster.nodes.stream()
                                        .allMatch(node ->
                                                requireNonNull(node.process()).hasNoHints()));
            }
        }
    }

    private static final class ViewWriters extends Clients {
        private final BitSet doubtful = new BitSet(); // keys with a write of unknown outcome
        private int value;

        ViewWriters(DataCluster cluster) {
            super(cluster);
        }

        @Override
        public void act() {
            Random random = simulation.random;
            // Keys retire over time, so that later writes do not overwrite what went wrong.
            int k = value / 6 + random.nextInt(8);
            value++;
            Query query =
                    switch (random.nextInt(8)) {
                        case 0 -> Query.of(QUORUM, "DELETE FROM base WHERE k = ?", k);
                        case 1, 2 ->
                                Query.of(QUORUM, "UPDATE base SET x = ? WHERE k = ?", value, k);
                        case 3 ->
                                Query.of(
                                        QUORUM,
                                        "UPDATE base SET m[?] = ? WHERE k = ?",
                                        value % 2,
                                        value,
                                        k);
                        case 4 ->
                                Query.of(
                                        QUORUM,
                                        "SELECT x FROM by_g WHERE g = ?",
                                        k % ViewScenario.GROUPS);
                        default ->
                                Query.of(
                                        QUORUM,
                                        "UPDATE base SET g = ? WHERE k = ?",
                                        random.nextInt(ViewScenario.GROUPS),
                                        k);
                    };
            cluster.ask(
                    query,
                    new Reply() {
                        @Override
                        public void answered(Answer answer) {
                            done();
                        }

                        @Override
                        public void failed(CqlException why) {
                            if (why instanceof CqlException.Unavailable) {
                                done();
                            } else {
                                lost();
                            }
                        }

                        @Override
                        public void lost() {
                            doubtful.set(k);
                            done();
                        }
                    });
        }

        boolean isAcknowledged(long key) {
            return !doubtful.get((int) key);
        }

        /// Base replicas send view updates after they have acknowledged the write.
        @Override
        public boolean leadThemselves() {
            return false;
        }

        @Override
        public void requireEqualReplicas(QuietReader reader, String when) {
            reader.requireEqualReplicas(
                    "SELECT k, x, m[0], m[1] FROM by_g WHERE g = ?", ViewScenario.GROUPS, when);
        }

        @Override
        public void checkEnd(QuietReader reader) {
            requireEqualReplicas(reader, "at the end");
        }
    }
}
