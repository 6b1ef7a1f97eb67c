package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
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

/// Two of three replicas are dead, but other nodes of their data centre are up.
final class SloppyQuorumTest {
    private static final int KEY = 3;
    private static final String TABLE = "CREATE TABLE q (k int PRIMARY KEY, v int)";
    private static final Query WRITE =
            Query.of(QUORUM, "INSERT INTO q (k, v) VALUES (?, ?)", KEY, 7);

    private DataCluster cluster = start(List.of(TABLE));

    /// One with five nodes in one data centre.
    private static DataCluster start(List<String> statements) {
        for (long seed = 1; ; seed++) {
            DataCluster made =
                    new DataCluster(new Simulation(seed, true), SyncMode.BATCH, statements);
            boolean isOneDatacenter =
                    made.nodes.stream()
                            .allMatch(node -> node.location().dataCenter().equals("dc0"));
            if (isOneDatacenter && made.nodes.size() == 5) {
                return made;
            }
        }
    }

    /// @return how the write has ended, as text
    private String writeWithoutTwoReplicas() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        List<DataNode> replicas = cluster.replicas(KEY);
        replicas.get(1).kill(false);
        replicas.get(2).kill(false);
        cluster.simulation.runFor(60 * SECOND); // until all know
        List<String> ends = new ArrayList<>();
        cluster.ask(
                replicas.getFirst(),
                WRITE,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        ends.add("written");
                    }

                    @Override
                    public void failed(CqlException why) {
                        ends.add(why.getMessage());
                    }

                    @Override
                    public void lost() {
                        throw new AssertionError("The node has ended");
                    }
                });
        cluster.simulation.runFor(3 * SECOND);
        assertThat(ends).hasSize(1);
        return ends.getFirst();
    }

    @Test
    void otherNodesStandInAndGiveTheDataBack() {
        cluster = start(List.of("ALTER KEYSPACE k WITH sloppy_quorum = true", TABLE));

        assertThat(writeWithoutTwoReplicas()).isEqualTo("written");

        List<DataNode> replicas = cluster.replicas(KEY);
        replicas.getFirst().kill(false); // only those who stood in can have it now
        replicas.get(1).start();
        replicas.get(2).start();
        cluster.simulation.runFor(60 * SECOND);
        QuietReader client = new QuietReader(cluster);
        for (DataNode replica : replicas.subList(1, 3)) {
            Answer found =
                    client.read(replica, Query.of(QUORUM, "SELECT v FROM q WHERE k = ?", KEY));
            assertThat(found).hasToString("[[7]]");
        }
        replicas.getFirst().start();
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        cluster.simulation.runFor(5 * SECOND);
        assertThat(client.read(Query.of(ALL, "SELECT v FROM q WHERE k = ?", KEY)))
                .hasToString("[[7]]");
    }

    @Test
    void withoutTheOptionTooFewAreThere() {
        assertThat(writeWithoutTwoReplicas()).isEqualTo("Cannot achieve consistency level QUORUM");
    }
}
