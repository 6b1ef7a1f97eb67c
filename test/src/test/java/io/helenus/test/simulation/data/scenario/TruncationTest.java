package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.SimulatedNetwork.Weather;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table is truncated while one of three replicas lacks a write to it, or misses the truncation itself.
final class TruncationTest {
    /// Of a scenario with all nodes in one data centre.
    private static final long SEED = 1;

    private static final int KEY = 3;

    private final Simulation simulation = new Simulation(SEED, true);
    private final DataCluster cluster =
            new DataCluster(
                    simulation,
                    SyncMode.PERIODIC,
                    List.of(
                            "CREATE TABLE s (k int PRIMARY KEY, v int)",
                            "CREATE TABLE a (k int PRIMARY KEY, v int) WITH transactional_mode = 'full'"));

    /// Has a request end within some milliseconds.
    private void ask(Query query) {
        List<Answer> answers = new ArrayList<>();
        ask(cluster.replicas(KEY).getFirst(), query, answers);
        simulation.runFor(100 * MILLI);
        assertThat(answers).hasSize(1);
    }

    private void ask(DataNode node, Query query, List<Answer> answers) {
        cluster.ask(
                node,
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        answers.add(answer);
                    }

                    @Override
                    public void failed(CqlException why) {
                        throw why;
                    }

                    @Override
                    public void lost() {
                        throw new AssertionError("The node has ended");
                    }
                });
    }

    /// The replica truncates its table when the hint is on its way.
    @Test
    void noHintComesAfterIt() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode writer = cluster.replicas(KEY).getFirst();
        DataNode silent = cluster.replicas(KEY).getLast();
        cluster.network.block(writer.index, silent.index);
        ask(Query.of(QUORUM, "INSERT INTO s (k, v) VALUES (?, ?)", KEY, 7));
        cluster.await("the hint is kept", 60, () -> !requireNonNull(writer.process()).hasNoHints());
        cluster.network.healAll();
        cluster.network.setWeather(new Weather(0, 0, 200 * MILLI, 201 * MILLI));
        List<Answer> answers = new ArrayList<>();
        cluster.onceSent(writer, 1, () -> ask(silent, Query.of(ALL, "TRUNCATE s"), answers));

        simulation.runFor(60 * SECOND);

        assertThat(answers).hasSize(1);
        assertThat(requireNonNull(writer.process()).hasNoHints()).isTrue();
        Answer found =
                new QuietReader(cluster).read(Query.of(ALL, "SELECT v FROM s WHERE k = ?", KEY));
        assertThat(found).hasToString("[]");
    }

    /// The coordinator notices only after the truncation that the third replica has not answered.
    @Test
    void noHintBringsRowsBack() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode silent = cluster.replicas(KEY).getLast();
        cluster.nodes.forEach(other -> cluster.network.block(silent.index, other.index));
        ask(Query.of(QUORUM, "INSERT INTO s (k, v) VALUES (?, ?)", KEY, 7));
        cluster.network.healAll();
        Answer _ = new QuietReader(cluster).read(Query.of(ALL, "TRUNCATE s"));
        simulation.runFor(60 * SECOND);

        Answer found =
                new QuietReader(cluster).read(Query.of(ALL, "SELECT v FROM s WHERE k = ?", KEY));
        assertThat(found).hasToString("[]");
    }

    /// The replica lacks the commit marker, so a read through it finds the last proposal unfinished.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noPaxosProposalBringsRowsBack(boolean missesTruncation) {
        cluster.setKeepsHints(false);
        DataNode absent = startWithoutLastReplica();
        DataNode writer = cluster.replicas(KEY).getFirst();
        QuietReader client = new QuietReader(cluster);
        client.read(
                writer, Query.of(QUORUM, "INSERT INTO s (k, v) VALUES (?, 1) IF NOT EXISTS", KEY));
        client.read(
                writer,
                Query.of(
                        QUORUM,
                        "BEGIN TRANSACTION INSERT INTO a (k) VALUES (?); INSERT INTO a (k) VALUES (?); COMMIT TRANSACTION",
                        KEY,
                        KEY + 1));
        if (!missesTruncation) {
            startAll();
        }

        client.read(writer, Query.of(ALL, "TRUNCATE s"));
        client.read(writer, Query.of(ALL, "TRUNCATE a"));
        startAll();

        for (String table : List.of("s", "a")) {
            for (int key : List.of(KEY, KEY + 1)) {
                Query read = Query.of(SERIAL, "SELECT k FROM %s WHERE k = ?".formatted(table), key);
                assertThat(client.read(absent, read)).hasToString("[]");
            }
            assertThat(client.read(Query.of(ALL, "SELECT k FROM " + table))).hasToString("[]");
        }
    }

    /// The replica empties the table after both writes, so the time of that cannot tell them apart.
    @Test
    void aReplicaThatWasDownGetsOnlyTheLaterHints() {
        cluster.setKeepsHints(true);
        DataNode absent = startWithoutLastReplica();
        DataNode writer = cluster.replicas(KEY).getFirst();
        QuietReader client = new QuietReader(cluster);
        ask(Query.of(QUORUM, "INSERT INTO s (k, v) VALUES (?, 1)", KEY).at(Long.MAX_VALUE / 2));
        client.read(writer, Query.of(ALL, "TRUNCATE s"));
        ask(Query.of(QUORUM, "INSERT INTO s (k, v) VALUES (?, 2)", KEY));

        startAll();
        cluster.await("hints are replayed", 60, requireNonNull(writer.process())::hasNoHints);

        assertThat(client.read(absent, Query.of(ONE, "SELECT v FROM s WHERE k = ?", KEY)))
                .hasToString("[[2]]");
    }

    /// The replicas would discard the write, so they must not acknowledge it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO s (k, v) VALUES (?, 1)",
                "INSERT INTO s (k, v) VALUES (?, 1) IF NOT EXISTS",
                "INSERT INTO a (k, v) VALUES (?, 1)"
            })
    void aCoordinatorThatHasMissedItFailsItsWrites(String write) {
        startAll();
        DataNode lagging = cluster.replicas(KEY).getLast();
        cluster.agreed.withholdFrom(lagging);
        cluster.nodes.forEach(other -> cluster.network.block(lagging.index, other.index));
        awaitDown(lagging);
        DataNode writer = cluster.replicas(KEY).getFirst();
        QuietReader client = new QuietReader(cluster);
        client.read(writer, Query.of(ALL, "TRUNCATE s"));
        client.read(writer, Query.of(ALL, "TRUNCATE a"));
        cluster.network.healAll();
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        assertThat(client.failure(lagging, Query.of(QUORUM, write, KEY)))
                .hasMessageContaining("was truncated or recreated");
    }

    @Test
    void aNodeThatWasPausedCoordinatesNothingUntilItHasEmptiedTheTable() {
        startAll();
        DataNode paused = cluster.replicas(KEY).getLast();
        QuietReader client = new QuietReader(cluster);
        ask(Query.of(ALL, "INSERT INTO s (k, v) VALUES (?, 1)", KEY));
        long resumesAt = simulation.nowNanos() + 60 * SECOND;
        paused.pause(60 * SECOND);
        cluster.agreed.withholdFrom(paused);
        awaitDown(paused);
        client.read(cluster.replicas(KEY).getFirst(), Query.of(ALL, "TRUNCATE s"));
        simulation.runFor(resumesAt + SECOND - simulation.nowNanos());

        Query read = Query.of(ONE, "SELECT v FROM s WHERE k = ?", KEY);
        assertThat(client.failure(paused, read)).hasMessageContaining("was paused");
        paused.follow(cluster.agreed.latest());
        simulation.runFor(100 * MILLI);
        assertThat(client.read(paused, read)).hasToString("[]");
    }

    private void startAll() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
    }

    private DataNode startWithoutLastReplica() {
        startAll();
        DataNode absent = cluster.replicas(KEY).getLast();
        absent.kill(false);
        awaitDown(absent);
        return absent;
    }

    private void awaitDown(DataNode absent) {
        cluster.await(
                "the node is marked down",
                60,
                () ->
                        cluster.nodes.stream()
                                .allMatch(node ->
                                        node == absent
                                                || !requireNonNull(node.process()).sees(absent)));
    }
}
