package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator begins a topology operation right after `ALTER KEYSPACE`, while one data centre has the only copies of
/// some writes. Data centre `dc0` has one node and `dc1` three; there are no hints and no repair.
@ExtendWith(Directed.class)
final class OvertakenReplicationChangeTest {
    private static final int ROWS = 60;

    /// Returns the node of `dc0`.
    private static SimulatedNode start(Script script, int replicasInDc1) {
        script.settings.put("hinted_handoff_enabled", "false");
        script.start(Map.of("dc0", 1, "dc1", 3), alter(1, replicasInDc1));
        script.topology.awaitMovement();
        return script.node(0);
    }

    private static String alter(int dc0, int dc1) {
        return "ALTER KEYSPACE ks"
                + SimulatedCluster.replicationClause(Map.of("dc0", dc0, "dc1", dc1));
    }

    private static void assertNoRowIsLostWhen(Script script, BooleanSupplier hasEnded) {
        script.await("the operation ends", 120, hasEnded);
        script.topology.awaitMovement();
        script.sleep(15 * SECOND); // automatic cleanup
        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(ROWS);
    }

    /// With no other replica before, the leaving node has the last one until the change has finished.
    @ParameterizedTest
    @ValueSource(ints = {2, 0})
    void aDecommissionWaitsUntilItsDatacenterIsRetired(int otherReplicasBefore, Script script) {
        SimulatedNode single = start(script, otherReplicasBefore);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.insert(single, LOCAL_QUORUM, ROWS);
            script.sleep(3 * SECOND); // the coordinator resends writes whose forwarder is silent
        }

        // The change is slower than a decommission.
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            script.define(alter(0, 2));
            var _ = script.topology.beginDecommission(single);
            script.sleep(10 * SECOND);
        }

        assertNoRowIsLostWhen(script, () -> !single.isMember());
    }

    /// The only old replica is down, so the change cannot finish.
    private static void beginAddingDatacenter(Script script) {
        SimulatedNode single = start(script, 0);
        script.sleep(15 * SECOND); // automatic cleanup
        script.insert(single, LOCAL_QUORUM, ROWS);
        script.stop(single);
        script.define(alter(1, 1));
    }

    @Test
    void pendingReplicasAloneDoNotAcknowledgeAWrite(Script script) {
        beginAddingDatacenter(script);
        assertThat(script.failure(script.node(1), LOCAL_QUORUM, Script.INSERT, 0, 0).message())
                .contains("Cannot achieve consistency level LOCAL_QUORUM");
        script.startAll();
        script.topology.awaitMovement();
        script.insert(script.node(1), LOCAL_QUORUM, ROWS);
    }

    @Test
    void aDecommissionWaitsUntilItsDatacenterIsAdded(Script script) {
        beginAddingDatacenter(script);
        SimulatedNode leaving = script.node(2);

        // Without force, the command is refused while a node is down.
        var _ =
                script.fork(() ->
                        script.post(leaving, "/v1/decommission", Json.object().put("force", true)));
        script.sleep(10 * SECOND);
        script.node(0).start();

        assertNoRowIsLostWhen(script, () -> !leaving.isMember());
    }

    @Test
    void aBootstrapWaitsUntilItsDatacenterIsAdded(Script script) {
        beginAddingDatacenter(script);

        SimulatedNode joining = script.topology.beginBootstrap();
        script.sleep(10 * SECOND);
        script.node(0).start();

        assertNoRowIsLostWhen(script, joining::isMember);
    }

    @Test
    void aDatacenterCannotBeDroppedUntilItIsAdded(Script script) {
        beginAddingDatacenter(script);

        assertThat(script.failure(script.node(1), QUORUM, alter(1, 0)).message())
                .contains("keyspace ks is still adding data centre dc1");

        script.startAll();
        script.topology.awaitMovement();
        script.define(alter(1, 0));
        assertNoRowIsLostWhen(script, () -> true);
    }

    /// The change needs the dead node as a source, so the removal cannot wait for it.
    @Test
    void aDeadDatacenterCanBeRetired(Script script) {
        SimulatedNode single = start(script, 2);
        script.insert(single, ALL, ROWS);
        script.stop(single);

        script.define(alter(0, 2));
        assertThat(script.topology.beginRemovenode(single).join().error()).isNull();

        assertNoRowIsLostWhen(script, () -> !single.isMember());
    }

    /// Too rare for the search among random seeds.
    @Tag("ci")
    @Test
    void injectedBugIsFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a decommission overtakes a replication change and loses writes",
                        0,
                        "",
                        "cluster/MembershipChange.java",
                        "wait != null && node.state() == NodeState.NORMAL",
                        "false",
                        // The remaining replicas would otherwise stream those writes.
                        "maintenance/topology/StreamPlan.java",
                        "!isDecommission ||",
                        "true ||"),
                "Expected size",
                getClass(),
                "aDecommissionWaitsUntilItsDatacenterIsRetired",
                2);
    }
}
