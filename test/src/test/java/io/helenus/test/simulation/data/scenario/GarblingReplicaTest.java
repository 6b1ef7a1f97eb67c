package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One of three replicas answers in time, with random bytes.
final class GarblingReplicaTest {
    private static final int KEY = 3;
    private static final int TRIES = 100;
    private static final String SELECT = "SELECT v FROM q WHERE k = ?";

    private final DataCluster cluster =
            new DataCluster(
                    new Simulation(1, true),
                    SyncMode.PERIODIC,
                    List.of("CREATE TABLE q (k int PRIMARY KEY, v int)"));
    private final QuietReader client = new QuietReader(cluster);

    /// @return a replica that is sound
    private DataNode start(int garbling) {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        Answer _ = client.read(Query.of(ALL, "INSERT INTO q (k, v) VALUES (?, ?)", KEY, 0));
        cluster.setGarbling(cluster.replicas(KEY).get(garbling));
        return cluster.replicas(KEY).getFirst();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theOtherTwoAreAQuorum(int garbling) {
        DataNode sound = start(garbling);

        for (int i = 1; i <= TRIES; i++) {
            Query change =
                    Query.of(QUORUM, "UPDATE q SET v = ? WHERE k = ? IF v = ?", i, KEY, i - 1);
            assertThat(client.read(sound, change).isApplied()).isTrue();
            assertThat(client.read(sound, Query.of(QUORUM, SELECT, KEY))).hasToString("[[%d]]", i);
            assertThat(client.read(sound, Query.of(SERIAL, SELECT, KEY))).hasToString("[[%d]]", i);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void whoNeedsAllIsToldWhichOneHasFailed(int garbling) {
        DataNode sound = start(garbling);
        String address = cluster.replicas(KEY).get(garbling).endpoint.address().getHostAddress();
        List<CqlException> failures = new ArrayList<>();

        for (int i = 0; i < TRIES; i++) {
            cluster.ask(sound, Query.of(ALL, SELECT, KEY), new Failing(failures));
        }

        cluster.await("all reads fail", 5, () -> failures.size() == TRIES);
        for (CqlException failure : failures) {
            assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
            assertThat(((CqlException.Request) failure).failures()).containsOnlyKeys(address);
        }
    }

    private record Failing(List<CqlException> failures) implements Reply {
        @Override
        public void answered(Answer answer) {
            throw new AssertionError("A read that needs all replicas finds " + answer);
        }

        @Override
        public void failed(CqlException why) {
            failures.add(why);
        }

        @Override
        public void lost() {
            throw new AssertionError("The node has ended");
        }
    }
}
