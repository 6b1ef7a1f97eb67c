package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.HealthBugs;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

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
    void aWriteAtAnyWaitsForSpace(Script script) {
        script.start(3);
        script.topology.alter(1);
        SimulatedNode replica = script.topology.replicas(0).getFirst();
        script.stop(replica);
        script.insert(script.topology.nonReplica(0), ANY, 1);
        try (var _ = fill(replica)) {
            script.startAll();
            script.sleep(60 * SECOND);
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

    @Test
    void aFullNodeIsNoSubstitute(Script script) {
        script.start(3, "ALTER KEYSPACE ks WITH sloppy_quorum = true");
        script.topology.alter(1);
        SimulatedNode replica = script.topology.replicas(0).getFirst();
        script.stop(replica);
        fill(script.topology.nonReplica(0));
        script.sleep(5 * SECOND); // for gossip
        for (int k = 0; k < 60; k++) {
            if (script.topology.replicas(k).contains(replica)) {
                script.execute(QUORUM, Script.INSERT, k, k);
            }
        }
        script.startAll();
        script.await("the hint arrives", 10, () -> script.finds(replica, ONE, 0));
    }

    @Test
    void aRebuildSkipsAReplicaThatCannotStoreMetadata(Script script) {
        script.disableHints();
        script.start(3);
        script.writeOnlyTo(script.node(1), Script.INSERT, 0, 0);
        script.faults.fillDisk(script.node(2));
        script.execute(script.node(0), QUORUM, "ALTER TABLE kv ADD a int");
        var rebuild = script.fork(() -> script.post(script.node(0), "/v1/rebuild"));
        script.await("the rebuild ends", 60, rebuild::isDone);
        assertThat(script.finds(script.node(0), ONE, 0)).isTrue();
    }

    /// Streaming from the other replicas instead would lose the writes that only this source has.
    @Test
    void aBootstrapWaitsForASourceThatCannotStoreMetadata(Script script) {
        script.disableHints();
        script.start(3);
        SimulatedNode full = script.node(2);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.insert(full, ONE, 40);
        }
        SimulatedNode joiner;
        try (var _ = script.faults.fillDisk(full)) {
            joiner = script.topology.beginBootstrap();
            script.sleep(60 * SECOND);
            assertThat(script.get(script.node(0), "/v1/streams/cluster").text())
                    .contains("is behind in the cluster metadata and is needed");
        }
        script.topology.awaitMovement();
        assertThat(IntStream.range(0, 40).filter(k -> !script.topology.replicas(k).contains(full)))
                .as("the rows that only the full node had, and has handed over")
                .isNotEmpty()
                .allMatch(k -> script.finds(joiner, ONE, k));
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
