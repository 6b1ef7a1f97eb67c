package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A replica has just fallen silent, and nobody knows it yet.
final class SpeculativeRetryTest {
    /// Of a scenario with all nodes in one data centre.
    private static final long SEED = 1;

    private static final String SELECT = "SELECT v FROM s WHERE k = ?";
    private static final int KEY = 3;
    private static final int ON_THE_WAY_MILLIS = 15; // there and back, with the client
    private static final int READ_TIMEOUT_MILLIS = 900;

    private final Simulation simulation = new Simulation(SEED, true);

    /// How a request ended, and after how many milliseconds.
    private record End(@Nullable Answer answer, @Nullable CqlException failure, long millis) {}

    private DataCluster start(String retry) {
        DataCluster cluster =
                new DataCluster(
                        simulation,
                        SyncMode.PERIODIC,
                        List.of(
                                "CREATE TABLE s (k int PRIMARY KEY, v int) WITH speculative_retry = '"
                                        + retry
                                        + "'"));
        assertThat(cluster.nodes)
                .extracting(node -> node.location().dataCenter())
                .containsOnly("dc0");
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        End written = ask(cluster, Query.of(ALL, "INSERT INTO s (k, v) VALUES (?, ?)", KEY, 7));
        assertThat(written.failure).isNull();
        return cluster;
    }

    private End ask(DataCluster cluster, Query query) {
        List<End> ends = new ArrayList<>();
        long begun = simulation.nowNanos();
        cluster.ask(
                cluster.replicas(KEY).getFirst(),
                query,
                new Reply() {
                    private void end(@Nullable Answer answer, @Nullable CqlException failure) {
                        long millis = (simulation.nowNanos() - begun) / MILLI;
                        ends.add(new End(answer, failure, millis));
                    }

                    @Override
                    public void answered(Answer answer) {
                        end(answer, null);
                    }

                    @Override
                    public void failed(CqlException why) {
                        end(null, why);
                    }

                    @Override
                    public void lost() {
                        throw new AssertionError("The node has ended");
                    }
                });
        simulation.runFor(3 * SECOND);
        assertThat(ends).hasSize(1);
        return ends.getFirst();
    }

    private List<End> readsWithoutEach(DataCluster cluster) {
        return withoutEach(cluster, _ -> Query.of(QUORUM, SELECT, KEY));
    }

    /// Silences each of the other replicas in turn, as one of them is asked first.
    ///
    /// @param queries for the replica that is silent
    private List<End> withoutEach(DataCluster cluster, Function<DataNode, Query> queries) {
        List<End> ends = new ArrayList<>();
        for (DataNode silent : cluster.replicas(KEY).subList(1, DataCluster.REPLICAS)) {
            silence(cluster, silent);
            ends.add(ask(cluster, queries.apply(silent)));
            cluster.network.healAll();
            cluster.await("all nodes see each other", 60, cluster::isWhole);
            simulation.runFor(12 * SECOND); // until it counts as fast again
        }
        return ends;
    }

    private static void silence(DataCluster cluster, DataNode node) {
        for (DataNode other : cluster.nodes) {
            cluster.network.block(node.index, other.index);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALWAYS | 0",
                "40ms | 40",
                "MIN(50p,60ms) | 60",
                "MAX(50p,60ms) | 450", // half of the time-out, before anybody has measured
                "99p | 450",
            })
    void anotherReplicaIsAskedInTime(String retry, int afterMillis) {
        List<End> ends = readsWithoutEach(start(retry));

        assertThat(ends)
                .allSatisfy(end -> {
                    assertThat(end.answer).hasToString("[[7]]");
                    assertThat(end.millis).isLessThan(afterMillis + ON_THE_WAY_MILLIS);
                });
        assertThat(ends)
                .anySatisfy(end -> assertThat(end.millis).isGreaterThanOrEqualTo(afterMillis));
    }

    /// Promises, then votes.
    @Test
    void aConditionalWriteAsksAnotherReplicaTwice() {
        String update = "UPDATE s SET v = ? WHERE k = ? IF v > 0";
        List<End> ends =
                withoutEach(
                        start("NEVER"), silent -> Query.of(QUORUM, update, 10 + silent.index, KEY));

        assertThat(ends)
                .allSatisfy(end -> {
                    assertThat(end.answer).hasToString("[[1]]");
                    assertThat(end.millis).isLessThan(2 * 20 + 3 * ON_THE_WAY_MILLIS);
                });
        assertThat(ends).anySatisfy(end -> assertThat(end.millis).isGreaterThanOrEqualTo(2 * 20));
    }

    /// Prepared or as text.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutItTheReadTimesOut(boolean isPrepared) {
        Query query =
                isPrepared
                        ? Query.of(QUORUM, SELECT, KEY)
                        : Query.of(QUORUM, SELECT.replace("?", String.valueOf(KEY)));
        List<End> ends = withoutEach(start("NEVER"), _ -> query);

        assertThat(ends)
                .anySatisfy(end ->
                        assertThat(end.failure)
                                .isInstanceOf(CqlException.class)
                                .hasMessageContaining("received only 1 responses"));
        assertThat(ends)
                .allSatisfy(end ->
                        assertThat(end.millis).isLessThan(READ_TIMEOUT_MILLIS + ON_THE_WAY_MILLIS));
    }

    @Test
    void whoWasLateIsNotAskedFirstNextTime() {
        DataCluster cluster = start("100ms");
        List<Long> second = new ArrayList<>();
        for (DataNode silent : cluster.replicas(KEY).subList(1, DataCluster.REPLICAS)) {
            silence(cluster, silent);
            var _ = ask(cluster, Query.of(QUORUM, SELECT, KEY));
            second.add(ask(cluster, Query.of(QUORUM, SELECT, KEY)).millis);
            cluster.network.healAll();
            simulation.runFor(30 * SECOND);
        }

        assertThat(second).allMatch(millis -> millis < ON_THE_WAY_MILLIS);
    }
}
