package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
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

/// A table is truncated while a write to it has reached two of three replicas only.
final class TruncationTest {
    /// Of a scenario with all nodes in one data centre.
    private static final long SEED = 1;

    private static final int KEY = 3;

    private final Simulation simulation = new Simulation(SEED, true);
    private final DataCluster cluster =
            new DataCluster(
                    simulation,
                    SyncMode.PERIODIC,
                    List.of("CREATE TABLE s (k int PRIMARY KEY, v int)"));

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
}
