package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation.PauseHandover;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Other features meet a node that has only some of its ranges.
@Tag("ci")
@ExtendWith(Directed.class)
final class StepsAndFeaturesTest {
    private static final int ROWS = 60;

    private static void start(Script script, int nodes, int factor, String... schema) {
        script.settings.put("handover_steps", "3");
        script.shortenTimeouts();
        script.start(nodes, schema);
        script.topology.alter(factor);
        script.insert(script.node(0), QUORUM, ROWS);
    }

    private static void awaitSwitch(Script script) {
        script.awaitMoment(
                "the first switch",
                () -> {
                    ClusterState state = script.cluster.state();
                    return state.nextToMove() != null
                            && state.isPartlyHandedOver(state.nextToMove());
                });
    }

    private static SimulatedNode joinHalfway(Script script) {
        SimulatedNode joiner = script.topology.beginBootstrap();
        awaitSwitch(script);
        var pause = new PauseHandover(script.cluster.state().nextToMove().hostId(), true);
        SimulatedNode via = script.node(0);
        script.inside(via, () -> via.node().cluster().propose(_ -> pause));
        script.sleep(3 * SECOND);
        script.cluster.awaitServing();
        assertThat(joiner.hasJoined()).isFalse();
        return joiner;
    }

    @Test
    void aSwitchDuringABackupLeavesItWithEveryReplica(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        start(script, 3, 2);
        script.topology.beginBootstrap();
        script.awaitMoment(
                "the join", () -> script.node(0).node().cluster().state().nextToMove() != null);
        var delay = script.faults.drop(Verb.BACKUP);
        var backup =
                script.fork(() ->
                        script.post(script.node(0), "/v1/backups", Json.object().put("name", "b")));
        awaitSwitch(script);
        delay.close();

        Json.Members result = backup.join();
        assertThat(result.whole("replicas_min")).as(result.text()).isEqualTo(2);
    }

    @Test
    void theRangesOfAWipedJoinerAreStreamedBackBeforeItJoinsAgain(Script script) {
        start(script, 3, 2);
        SimulatedNode joiner = joinHalfway(script);
        for (int k = ROWS; k < 2 * ROWS; k++) {
            script.execute(script.node(0), ALL, Script.INSERT, k, k);
        }
        script.cluster.forget(joiner);
        SimulatedNode wiped = script.cluster.addReplacement(joiner, true);
        wiped.settings.remove("replace_address");
        wiped.start();
        script.topology.awaitMovement();

        assertThat(joiner.isMember()).isFalse();
        for (int k = 0; k < 2 * ROWS; k++) {
            for (SimulatedNode replica : script.topology.replicas(k)) {
                assertThat(script.stores(replica, k)).as("row %d on %s", k, replica).isTrue();
            }
        }
    }

    @Test
    void aJoinerThatIsAFurtherReplicaGetsItsViewRows(Script script) {
        script.disableHints();
        start(
                script,
                2,
                3,
                "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM kv WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k)");
        SimulatedNode joiner = joinHalfway(script);
        for (int k = ROWS; k < 2 * ROWS; k++) {
            script.execute(script.node(0), QUORUM, Script.INSERT, k, -k);
        }
        script.sleep(3 * SECOND);

        for (int k = ROWS; k < 2 * ROWS; k++) {
            assertThat(script.execute(joiner, ONE, "SELECT k FROM by_v WHERE v = ?", -k))
                    .as("the view row of %d", k)
                    .hasSize(1);
        }
    }
}
