package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator.Script;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An operator begins a topology operation right after `ALTER KEYSPACE`, while one data centre has the only copies of
/// some writes. Data centre `dc0` has one node and `dc1` three; there are no hints and no repair.
@ExtendWith(SilentNodes.class)
final class OvertakenReplicationChangeTest {
    private static final int ROWS = 60;

    private final Script script = new Script(withTwoDatacenters());
    private final DataCluster cluster = script.cluster;
    private final DataNode single = script.node(0);

    private static DataCluster withTwoDatacenters() {
        for (long seed = 1; ; seed++) {
            DataCluster made =
                    new DataCluster(
                            new Simulation(seed, false),
                            SyncMode.PERIODIC,
                            List.of(BatchClients.TABLE));
            if (made.hasTwoDatacenters() && made.nodes.size() == 4) {
                made.setKeepsHints(false);
                return made;
            }
        }
    }

    private void alter(int dc0, int dc1) {
        cluster.schema.apply(
                "ALTER KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc0': %d, 'dc1': %d}"
                        .formatted(dc0, dc1));
        cluster.nodes.forEach(node -> node.follow(cluster.agreed.latest()));
    }

    private boolean isRegistered(DataNode node) {
        return cluster.agreed.latest().node(node.hostId()) != null;
    }

    private void assertNoRowIsLostWhen(BooleanSupplier hasEnded) {
        cluster.await("the operation has ended", 120, hasEnded);
        script.awaitMovement();
        cluster.simulation.runFor(15 * SECOND); // automatic cleanup
        assertThat(script.client.read(Query.of(ALL, "SELECT k FROM halves")).rows()).hasSize(ROWS);
    }

    /// With no other replica before, the leaving node has the last one until the change has finished.
    @ParameterizedTest
    @CsvSource({"2", "0"})
    void aDecommissionWaitsUntilItsDatacenterIsRetired(int otherReplicasBefore) {
        if (otherReplicasBefore == 0) {
            alter(1, 0);
            script.awaitMovement();
        }
        cluster.setLostWrites(1);
        script.insert(single, LOCAL_QUORUM, ROWS);
        cluster.setLostWrites(0);

        cluster.setLostRequests(Verb.FETCH_KEYSPACE); // the change is slower than a decommission
        alter(0, 2);
        process(single).leave(single.hostId());
        cluster.simulation.runFor(10 * SECOND);
        cluster.setLostRequests(null);

        assertNoRowIsLostWhen(() -> !isRegistered(single));
    }

    /// The only old replica is down, so the change cannot finish, and only the new replicas get the rows.
    private void addDatacenterAndWriteThere() {
        alter(1, 0);
        script.awaitMovement();
        cluster.simulation.runFor(15 * SECOND); // automatic cleanup
        script.stop(single);
        alter(1, 1);
        script.insert(script.node(1), LOCAL_QUORUM, ROWS);
    }

    @Test
    void aDecommissionWaitsUntilItsDatacenterIsAdded() {
        addDatacenterAndWriteThere();
        DataNode leaving = script.node(2);

        process(leaving).leave(leaving.hostId());
        cluster.simulation.runFor(10 * SECOND);
        single.start();

        assertNoRowIsLostWhen(() -> !isRegistered(leaving));
    }

    @Test
    void aBootstrapWaitsUntilItsDatacenterIsAdded() {
        addDatacenterAndWriteThere();

        DataNode joining = script.beginBootstrap();
        cluster.simulation.runFor(10 * SECOND);
        single.start();

        assertNoRowIsLostWhen(() -> isRegistered(joining));
    }

    @Test
    void aDatacenterCannotBeDroppedUntilItIsAdded() {
        addDatacenterAndWriteThere();

        assertThatThrownBy(() -> alter(1, 0))
                .isInstanceOf(InvalidTransformationException.class)
                .hasMessageContaining("keyspace k is still adding data centre dc1");
        single.start();
        script.awaitMovement();
        alter(1, 0);

        assertNoRowIsLostWhen(() -> true);
    }

    /// The change needs the dead node as a source, so the removal cannot wait for it.
    @Test
    void aDeadDatacenterCanBeRetired() {
        script.insert(single, ALL, ROWS);
        script.stop(single);
        cluster.remove(single);

        alter(0, 2);
        process(script.node(0)).leave(single.hostId());

        assertNoRowIsLostWhen(() -> !isRegistered(single));
    }
}
