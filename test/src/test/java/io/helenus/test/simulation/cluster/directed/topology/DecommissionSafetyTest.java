package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.SimulatedCluster.replicationClause;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A decommission loses neither data, nor replicas that it was not forced to give up, nor the metadata majority.
@Tag("ci")
@ExtendWith(Directed.class)
final class DecommissionSafetyTest {
    private static final int ROWS = 20;

    private static CompletableFuture<AdminClient.Reply> force(Script script, SimulatedNode node) {
        return script.fork(() -> script.scenario.admin.post(node, "/v1/decommission?force=true"));
    }

    private static void abort(Script script, SimulatedNode via) {
        script.post(via, "/v1/operations/abort?operation=decommission");
    }

    @Test
    void forcedDecommissionsKeepQuorumWrites(Script script) {
        script.disableHints();
        script.start(3);
        SimulatedNode staying = script.node(0);
        script.stop(staying);
        script.insert(script.node(1), QUORUM, ROWS);
        script.startAll();

        for (SimulatedNode leaving : script.nodes().subList(1, 3)) {
            assertThat(force(script, leaving).join().error()).isNull();
            script.topology.awaitMovement();
        }

        assertThat(script.execute(staying, ONE, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @Test
    void theRemainingNodeReplaysItsHintsAfterARestart(Script script) {
        script.start(
                2,
                "ALTER KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        script.topology.awaitMovement();
        SimulatedNode staying = script.node(0);
        SimulatedNode leaving = script.node(1);
        script.post(staying, "/v1/hints/pause");
        script.stop(leaving);
        script.insert(staying, ANY, ROWS);
        script.startAll();
        assertThat(force(script, leaving).join().error()).isNull();
        script.topology.awaitMovement();
        assertThat(script.execute(staying, ONE, "SELECT k FROM kv")).hasSizeLessThan(ROWS);

        script.stop(staying);
        script.startAll();
        script.awaitReplay();

        assertThat(script.execute(staying, ONE, "SELECT k FROM kv")).hasSize(ROWS);
    }

    /// Node 3 gets hints for node 0, and is itself a replica of most of their rows. No node replays hints.
    private static void startWithHints(Script script) {
        script.start(4);
        script.stop(script.node(0));
        script.post(script.node(3), "/v1/hints/pause");
        script.insert(script.node(3), QUORUM, ROWS);
        script.startAll();
        script.postAll("/v1/hints/pause");
    }

    private static void decommissionHintHolder(Script script) {
        script.sleep(5 * SECOND); // for the disk monitor
        var command = script.topology.beginDecommission(script.node(3));
        script.topology.awaitMovement();
        assertThat(command.join().error()).isNull();
    }

    private static void assertHintsDelivered(Script script) {
        script.stop(script.node(1));
        script.stop(script.node(2));
        assertThat(script.execute(script.node(0), ONE, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy", "full", "rejecting"})
    void aLeavingNodeDeliversItsHintsItself(String condition, Script script) {
        startWithHints(script);
        if (condition.equals("full")) {
            script.node(3).disk.setUsableBytes(200 << 20);
        } else if (condition.equals("rejecting")) {
            var _ = script.faults.rejectWrites(script.node(3));
        }

        decommissionHintHolder(script);

        assertHintsDelivered(script);
    }

    @Test
    void aLeavingNodeHandsOverTheHintsThatALiveReplicaRejects(Script script) {
        startWithHints(script);
        var from = script.node(3).host;
        var to = script.node(0).host;
        try (var _ =
                script.faults.fail(frame ->
                        frame.verb() == Verb.WRITE
                                && frame.from().equals(from)
                                && frame.to().equals(to))) {
            decommissionHintHolder(script);
        }
        script.postAll("/v1/hints/resume");
        script.awaitReplay();

        assertHintsDelivered(script);
    }

    @Test
    void theLastNodeOfADatacenterHandsItsWritesOver(Script script) {
        script.disableHints();
        script.start(Map.of("dc0", 1, "dc1", 2));
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.insert(script.node(0), LOCAL_QUORUM, ROWS);
            script.sleep(5 * SECOND);
        }

        assertThat(force(script, script.node(0)).join().error()).isNull();
        script.topology.awaitMovement();

        assertThat(script.execute(LOCAL_QUORUM, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastReplicaOfANewKeyspaceStays(boolean isGroup, Script script) {
        script.start(
                Map.of("dc0", 1, "dc1", 2),
                "ALTER KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        script.topology.awaitMovement();
        SimulatedNode leaving = script.node(0);
        String path = "/v1/decommission" + (isGroup ? "/group?nodes=" + leaving.address() : "");
        CompletableFuture<AdminClient.Reply> command;
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            command = script.fork(() -> script.scenario.admin.post(leaving, path));
            script.await("the decommission begins", 10, () -> !script.cluster.isStable());
            script.define(
                    "CREATE KEYSPACE late" + replicationClause(Map.of("dc0", 1)),
                    "CREATE TABLE late.t (k int PRIMARY KEY)");
            script.execute(ALL, "INSERT INTO late.t (k) VALUES (1)");
        }
        script.topology.awaitMovement();

        assertThat(script.execute(ALL, "SELECT k FROM late.t")).hasSize(1);
        assertThat(command.join().error()).contains("keyspace late");
    }

    @Test
    void aRestartDoesNotForceADecommission(Script script) {
        script.start(4);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode leaving = script.node(3);
        CompletableFuture<AdminClient.Reply> removal;
        try (var _ = script.faults.drop(Verb.FETCH_ROWS)) {
            var _ = script.topology.beginDecommission(leaving);
            script.sleep(5 * SECOND);
            script.stop(leaving);
            script.startAll();
            script.sleep(10 * SECOND);
            removal = script.topology.beginRemovenode(script.node(2));
            script.sleep(5 * SECOND);
        }
        assertThat(removal.join().error()).isNull();
        script.sleep(60 * SECOND);

        assertThat(script.execute(script.node(0), ALL, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeavingMemberKeepsTheMetadataMajority(boolean isAborted, Script script) {
        script.start(3);
        script.topology.alter(2);
        script.stop(script.node(2));
        var command = force(script, script.node(0));
        script.sleep(20 * SECOND);

        script.define("CREATE TABLE other (k int PRIMARY KEY)");
        if (isAborted) {
            abort(script, script.node(1));
            assertThat(command.join().error()).contains("aborted");
        } else {
            script.node(2).start();
            assertThat(command.join().error()).isNull();
        }
    }

    @Test
    void anAbortDoesNotUndoADrain(Script script) {
        script.start(4);
        SimulatedNode leaving = script.node(3);
        try (var _ = script.faults.drop(Verb.FETCH_ROWS)) {
            var command = script.topology.beginDecommission(leaving);
            script.sleep(5 * SECOND);
            script.post(leaving, "/v1/drain");
            abort(script, script.node(0));
            assertThat(command.join().error()).contains("aborted");
        }

        assertThat(script.get(leaving, "/v1/info").text("mode")).isEqualTo("DRAINED");
    }
}
