package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.messaging.Route;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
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
import org.junit.jupiter.params.provider.CsvSource;

/// One data centre has one replica, another one three. A replica hangs or stops, and no failure detector knows yet.
final class SilentForwarderTest {
    private static final int KEY = 3;
    private static final int WRITES = 90;
    private static final String UPDATE = "UPDATE q SET v = ? WHERE k = ?";

    enum Fault {
        HANGS,
        /// Its machine refuses connections.
        EXITS,
        /// Half of the messages to it are lost without notice.
        VANISHES
    }

    private final DataCluster cluster = withTwoDatacenters();
    private final List<CqlException> failures = new ArrayList<>();
    private int written;

    private static DataCluster withTwoDatacenters() {
        List<String> statements =
                List.of(
                        "ALTER KEYSPACE k WITH replication ="
                                + " {'class': 'NetworkTopologyStrategy', 'dc0': 1, 'dc1': 3}",
                        "CREATE TABLE q (k int PRIMARY KEY, v int)");
        for (long seed = 1; ; seed++) {
            DataCluster plain =
                    new DataCluster(new Simulation(seed, true), SyncMode.BATCH, List.of());
            if (plain.hasTwoDatacenters() && plain.nodes.size() > 3) {
                return new DataCluster(new Simulation(seed, true), SyncMode.BATCH, statements);
            }
        }
    }

    private List<DataNode> replicasIn(String datacenter) {
        return cluster.replicas(KEY).stream()
                .filter(node -> node.location().dataCenter().equals(datacenter))
                .toList();
    }

    private void start() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
    }

    private void write(DataNode through, ConsistencyLevel level, String statement) {
        int before = written + failures.size();
        for (int i = 0; i < WRITES; i++) {
            cluster.ask(through, Query.of(level, statement, i, KEY), new Counted());
        }
        cluster.await("all writes end", 5, () -> written + failures.size() == before + WRITES);
    }

    private static void strike(DataNode node, Fault fault) {
        if (fault == Fault.HANGS) {
            node.pause(10 * SECOND);
        } else {
            node.refusesConnections = fault == Fault.EXITS;
            node.kill(false);
        }
    }

    @ParameterizedTest
    @CsvSource({"HANGS, QUORUM, 0", "EXITS, QUORUM, 1", "VANISHES, EACH_QUORUM, 2"})
    void noWriteFails(Fault fault, ConsistencyLevel level, int remote) {
        start();
        strike(replicasIn("dc1").get(remote), fault);

        write(replicasIn("dc0").getFirst(), level, UPDATE);

        assertThat(failures).isEmpty();
    }

    @Test
    void noCommitOfALightweightTransactionFails() {
        start();
        strike(replicasIn("dc1").getFirst(), Fault.HANGS);
        QuietReader client = new QuietReader(cluster);

        for (int i = 0; i < 10; i++) {
            Query lwt = Query.of(QUORUM, UPDATE + " IF v != -1", i, KEY);
            assertThat(client.read(replicasIn("dc0").getFirst(), lwt).isApplied()).isTrue();
        }
    }

    /// The client has its response long before, and no hint makes up for a write that is not forwarded.
    @Test
    void remoteReplicasGetLocalWrites() {
        cluster.setKeepsHints(false);
        start();
        strike(replicasIn("dc1").getFirst(), Fault.HANGS);
        QuietReader client = new QuietReader(cluster);

        for (int i = 0; i < 10; i++) {
            client.read(replicasIn("dc0").getFirst(), Query.of(LOCAL_QUORUM, UPDATE, i, KEY));
            cluster.simulation.runFor(SECOND / 2);
            for (DataNode remote : replicasIn("dc1").subList(1, 3)) {
                assertThat(client.read(remote, Query.of(ONE, "SELECT v FROM q WHERE k = ?", KEY)))
                        .hasToString("[[%d]]", i);
            }
        }
    }

    @Test
    void aSlowForwarderIsAvoided() {
        start();
        DataNode coordinator = replicasIn("dc0").getFirst();
        DataNode hanging = replicasIn("dc1").getFirst();
        strike(hanging, Fault.HANGS);
        write(coordinator, QUORUM, UPDATE);
        List<DataNode> forwarders = new ArrayList<>();
        cluster.observe((by, to, message) -> {
            if (message.route() instanceof Route.Onward) {
                forwarders.add(to);
            }
        });

        write(coordinator, QUORUM, UPDATE);

        assertThat(forwarders).hasSize(WRITES).doesNotContain(hanging);
    }

    @Test
    void aTimeOutNeverSaysThatEnoughHaveAnswered() {
        start();
        strike(replicasIn("dc0").getFirst(), Fault.HANGS);

        write(replicasIn("dc1").getFirst(), EACH_QUORUM, UPDATE);

        assertThat(failures)
                .hasSize(WRITES)
                .extracting(Throwable::getMessage)
                .containsOnly("Operation timed out - received only 2 responses.");
    }

    private final class Counted implements Reply {
        @Override
        public void answered(Answer answer) {
            written++;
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
