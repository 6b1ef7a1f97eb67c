package io.helenus.test.simulation.cluster.directed.disk;

import io.helenus.test.simulation.cluster.bugs.HealthBugs;
import java.io.IOException;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.directed.Directed;
import org.junit.jupiter.api.extension.ExtendWith;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import io.helenus.test.simulation.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import io.helenus.engine.cluster.messaging.Verb;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

/// Stop permits and hints while a replica is up but rejects writes.
@ExtendWith(Directed.class)
final class UnwritableReplicaTest {
    private static ScriptedFaults.Fault fill(SimulatedNode node) {
        node.disk.setUsableBytes(200 << 20);
        return () -> node.disk.setUsableBytes(2L << 30);
    }

    private static AdminClient.Reply safestop(Script script, SimulatedNode node) {
        script.sleep(5 * SECOND); // for gossip
        return script.scenario.admin.post(
                node, "/v1/safestop", Json.object().put("timeout_seconds", 3));
    }

    @Test
    void noOtherReplicaMayStop(Script script) {
        script.start(3);
        try (var _ = fill(script.node(2))) {
            assertThat(safestop(script, script.node(1)).error()).contains("has a full disk");
        }
        try (var _ = script.faults.rejectWrites(script.node(2))) {
            assertThat(safestop(script, script.node(1)).error()).contains("rejects all writes");
        }
        assertThat(safestop(script, script.node(1)).error()).isNull();
        script.insert(script.node(0), QUORUM, 5);
    }

    @Test
    void fullReplicasMayStopOneAtATime(Script script) {
        script.start(3);
        fill(script.node(1));
        fill(script.node(2));
        assertThat(safestop(script, script.node(1)).error()).isNull();
        assertThat(safestop(script, script.node(2)).error()).contains("is restarting");
    }

    /// Leaves the only copy of row 0 in a hint, followed by a deletion, and returns the stopped replica.
    private static SimulatedNode writeToSubstitute(Script script) {
        script.start(
                3,
                "ALTER KEYSPACE ks WITH sloppy_quorum = true",
                "CREATE TABLE other (k int PRIMARY KEY)");
        script.topology.alter(1);
        SimulatedNode replica = script.topology.replicas(0).getFirst();
        script.stop(replica);
        script.insert(script.topology.nonReplica(0), QUORUM, 1);
        script.execute(QUORUM, "DELETE FROM other WHERE k = 0");
        return replica;
    }

    @Test
    void aHintOutlastsAFullDisk(Script script) {
        SimulatedNode replica = writeToSubstitute(script);
        try (var _ = fill(replica)) {
            script.startAll();
            script.sleep(420 * SECOND);
            assertThat(script.finds(replica, ONE, 0)).isFalse();
        }
        script.await("the hint arrives", 10, () -> script.finds(replica, ONE, 0));
    }

    @Test
    void aLeavingNodeHandsItsHintsEvenToANodeThatStoresNoNewOnes(Script script) {
        SimulatedNode replica = writeToSubstitute(script);
        SimulatedNode holder =
                script.cluster.serving().stream()
                        .filter(node -> !script.get(node, "/v1/hints").items("pending").isEmpty())
                        .findFirst()
                        .orElseThrow();
        script.postAll("/v1/hints/disable");
        try (var _ =
                script.faults.fail(
                        frame -> frame.verb() == Verb.WRITE && frame.to().equals(replica.host))) {
            script.startAll();
            var _ = script.topology.beginDecommission(holder);
            script.topology.awaitMovement();
            assertThat(holder.isMember()).isFalse();
        }
        script.awaitReplay();
        assertThat(script.finds(replica, ONE, 0)).isTrue();
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                HealthBugs.named("a stop permit ignores a full replica"),
                "not to be null",
                getClass(),
                "noOtherReplicaMayStop");
        Directed.assertExposes(
                HealthBugs.named("a hint that a full replica rejects is dropped"),
                "the hint arrives",
                getClass(),
                "aHintOutlastsAFullDisk");
    }
}
