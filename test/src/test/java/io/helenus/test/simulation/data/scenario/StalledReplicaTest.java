package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.CounterClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A replica is up and responds to gossip, but its disk stalls or is full.
final class StalledReplicaTest {
    private static final int KEY = 3;
    private static final int VALUE_BYTES = 20_000;

    /// The simulation's nodes have the smallest budget for waiting writes, 8 MiB.
    private static final int WRITES_IN_BUDGET = (8 << 20) / VALUE_BYTES;

    private static final String INSERT_LARGE =
            "INSERT INTO t (k, c, b) VALUES (?, ?, 0x%s)".formatted("ab".repeat(VALUE_BYTES));
    private static final String INSERT = "INSERT INTO t (k, c, v) VALUES (?, ?, 1)";
    private static final String INCREMENT = "UPDATE counts SET n = n + 1 WHERE p = ?";

    private Simulation simulation = new Simulation(0, false);
    private final Results results = new Results();

    @SuppressWarnings("NullAway.Init") // each test starts it
    private DataCluster cluster;

    private static final class Results implements Reply {
        final List<CqlException> failures = new ArrayList<>();
        int successes;

        @Override
        public void answered(Answer answer) {
            successes++;
        }

        @Override
        public void failed(CqlException why) {
            failures.add(why);
        }

        @Override
        public void lost() {
            throw new AssertionError("The connection was lost");
        }
    }

    private DataCluster cluster(SyncMode mode) {
        return new DataCluster(
                simulation,
                mode,
                List.of(
                        "CREATE TABLE t (k int, c int, v int, b blob, PRIMARY KEY (k, c))",
                        CounterClients.TABLE));
    }

    /// Takes the first seed that gives one data centre with more nodes than replicas, and hinted handoff.
    private void start(SyncMode mode) {
        long seed = 0;
        do {
            simulation = new Simulation(++seed, false);
            cluster = cluster(mode);
        } while (cluster.hasTwoDatacenters()
                || !cluster.keepsHints()
                || cluster.nodes.size() != DataCluster.REPLICAS + 1);
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
    }

    private DataNode replica(int index) {
        return cluster.replicas(KEY).get(index);
    }

    private static NodeProcess process(DataNode node) {
        return Objects.requireNonNull(node.process());
    }

    /// Fills the prepared commit log segments of a stalled replica, with rows that [#rowsOn] does not count.
    private void stallWrites(DataNode stalled) {
        process(stalled).stallDisk();
        for (int c = -1; process(stalled).storage().engine().mayWrite(); c--) {
            Answer _ = ask(replica(2), Query.of(ONE, INSERT_LARGE, KEY, c));
            simulation.runFor(10 * MILLI);
        }
    }

    private void writeLarge(DataNode coordinator, ConsistencyLevel level, int count) {
        for (int c = 0; c < count; c++) {
            cluster.ask(coordinator, Query.of(level, INSERT_LARGE, KEY, c), results);
        }
    }

    private Answer ask(DataNode coordinator, Query query) {
        return new QuietReader(cluster).read(coordinator, query);
    }

    private CqlException failure(DataNode coordinator, Query query) {
        return new QuietReader(cluster).failure(coordinator, query);
    }

    private int rowsOn(DataNode node) {
        return ask(node, Query.of(ONE, "SELECT c FROM t WHERE k = ? AND c >= 0", KEY))
                .rows()
                .size();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void waitingWritesAreBounded(int coordinator) {
        start(SyncMode.PERIODIC);
        cluster.nodes.forEach(node -> process(node).keepNoHints());
        stallWrites(replica(0));

        writeLarge(replica(coordinator), QUORUM, WRITES_IN_BUDGET + 50);
        simulation.runFor(200 * MILLI);
        assertThat(rowsOn(replica(0))).as("reads are served meanwhile").isZero();
        process(replica(0)).resumeDisk();
        simulation.runFor(2 * SECOND);

        assertThat(results.successes).isEqualTo(WRITES_IN_BUDGET + 50);
        assertThat(rowsOn(replica(0))).isBetween(1, WRITES_IN_BUDGET);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aClientThatNeedsTheOverloadedReplicaIsSlowedDownButNotFailed(int coordinator) {
        start(SyncMode.PERIODIC);
        stallWrites(replica(0));
        // Leaves the budget full of writes that expire soon.
        writeLarge(replica(coordinator), QUORUM, WRITES_IN_BUDGET + 10);
        simulation.runFor(400 * MILLI);

        Results needed = new Results();
        cluster.ask(replica(coordinator), Query.of(ALL, INSERT, KEY, 0), needed);
        simulation.runFor(180 * MILLI);
        assertThat(needed.successes).isZero();
        process(replica(0)).resumeDisk();
        simulation.runFor(SECOND);

        assertThat(needed.failures).isEmpty();
        assertThat(needed.successes).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void expiredWritesAreDroppedAndComeBackAsHints(int coordinator) {
        start(SyncMode.PERIODIC);
        stallWrites(replica(0));
        writeLarge(replica(coordinator), QUORUM, 10);
        simulation.runFor(SECOND);

        process(replica(0)).resumeDisk();
        simulation.runFor(SECOND);
        assertThat(rowsOn(replica(0))).isZero();

        simulation.runFor(15 * SECOND);
        assertThat(results.successes).isEqualTo(10);
        assertThat(rowsOn(replica(0))).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t (k, c, v) VALUES (3, 0, 1)",
                "INSERT INTO t (k, c, v) VALUES (3, 0, 1) IF NOT EXISTS",
                "UPDATE counts SET n = n + 1 WHERE p = 3",
                "BEGIN BATCH INSERT INTO t (k, c) VALUES (3, 0); INSERT INTO t (k, c) VALUES (4, 0); APPLY BATCH"
            })
    void aWriteThatWaitsForTheLocalFsyncTimesOut(String statement) {
        start(SyncMode.BATCH);
        process(replica(0)).stallDisk();

        CqlException failure = failure(replica(0), Query.of(ALL, statement));

        assertThat(failure.code()).isEqualTo(ErrorCode.WRITE_TIMEOUT);
    }

    @Test
    void aPaxosRoundThatWaitsForTheLocalReplicaTimesOut() {
        start(SyncMode.PERIODIC);
        process(replica(0)).stallDisk();
        process(replica(1)).stallDisk();

        CqlException failure =
                failure(replica(0), Query.of(QUORUM, INSERT + " IF NOT EXISTS", KEY, 0));

        assertThat(failure.code()).isEqualTo(ErrorCode.WRITE_TIMEOUT);
    }

    @Test
    void aReadThatWaitsForTheLocalDiskTimesOut() {
        start(SyncMode.PERIODIC);
        Answer _ = ask(replica(0), Query.of(ALL, INSERT, KEY, 0));
        var _ = process(replica(0)).storage().engine().flushAll();
        simulation.runFor(SECOND);
        process(replica(0)).stallDisk();

        CqlException failure =
                failure(replica(0), Query.of(ALL, "SELECT v FROM t WHERE k = ?", KEY));

        assertThat(failure.code()).isEqualTo(ErrorCode.READ_TIMEOUT);
    }

    @Test
    void anIncrementThatTimedOutKeepsItsLockAndThoseBehindItAreDropped() {
        start(SyncMode.BATCH);
        process(replica(0)).stallDisk();
        for (int i = 0; i < 3; i++) {
            cluster.ask(replica(0), Query.of(QUORUM, INCREMENT, KEY), results);
            cluster.ask(replica(0), Query.of(QUORUM, INCREMENT, KEY), results);
            simulation.runFor(SECOND);
        }
        assertThat(results.failures)
                .extracting(CqlException::code)
                .hasSize(6)
                .containsOnly(ErrorCode.WRITE_TIMEOUT);

        process(replica(0)).resumeDisk();
        Answer _ = ask(replica(0), Query.of(ALL, INCREMENT, KEY));

        assertThat(ask(replica(1), Query.of(ALL, "SELECT n FROM counts WHERE p = ?", KEY)))
                .as("the first increment and the last")
                .hasToString("[[2]]");
    }

    @Test
    void aLightweightTransactionReportsFullDisks() {
        start(SyncMode.PERIODIC);
        replica(0).disk.setFull(true);
        replica(1).disk.setFull(true);
        simulation.runFor(2 * SECOND);

        CqlException failure =
                failure(replica(0), Query.of(QUORUM, INSERT + " IF NOT EXISTS", KEY, 0));

        assertThat(failure.code()).isEqualTo(ErrorCode.WRITE_FAILURE);
        assertThat(failure).hasMessageContaining("the disk is full");
        assertThat(((CqlException.Request) failure).failures()).hasSize(2);
        replica(1).disk.setFull(false);
        simulation.runFor(2 * SECOND);
        assertThat(ask(replica(0), Query.of(SERIAL, "SELECT v FROM t WHERE k = ?", KEY)).rows())
                .isEmpty();
    }

    @Test
    void aCounterBatchThatReportsUnavailableHasAppliedNothing() {
        start(SyncMode.PERIODIC);
        // Only one rack has two nodes, so only these are replicas of some keys and not of others.
        List<DataNode> replicas = new ArrayList<>(cluster.replicas(KEY));
        replicas.sort(Comparator.comparing(node -> node.location().rack()));
        DataNode silent = replicas.getFirst();
        DataNode coordinator = replicas.getLast();
        int other =
                IntStream.range(0, 1_000)
                        .filter(key -> !cluster.replicas(key).contains(silent))
                        .findFirst()
                        .orElseThrow();
        String batch = "BEGIN COUNTER BATCH %s; %s; APPLY BATCH".formatted(INCREMENT, INCREMENT);

        // Increments of KEY queue behind one that waits for the silent replica, until that is
        // marked down.
        silent.pause(120 * SECOND);
        int sent = 0;
        for (; process(coordinator).sees(silent); sent++) {
            cluster.ask(coordinator, Query.of(ALL, batch, KEY, other), results);
            simulation.runFor(100 * MILLI);
        }
        simulation.runFor(5 * SECOND);

        long unavailable =
                results.failures.stream()
                        .filter(CqlException.Unavailable.class::isInstance)
                        .count();
        Answer count = ask(coordinator, Query.of(ALL, "SELECT n FROM counts WHERE p = ?", other));
        assertThat(results.failures).hasSize(sent);
        assertThat(count.rows().getFirst()[0]).isEqualTo(sent - unavailable);
    }
}
