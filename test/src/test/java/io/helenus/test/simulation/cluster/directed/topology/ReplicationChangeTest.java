package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A client reads and writes while the replication factor changes.
@ExtendWith(Directed.class)
final class ReplicationChangeTest {
    private static final int OLD_ROWS = 20;
    private static final int ROWS_MAX = 20_000;

    @Test
    void noReadMissesARow(Script script) {
        script.shortenTimeouts();
        script.start(3);
        script.topology.alter(1);
        script.sleep(15 * SECOND); // for the cleanup, before which a range that returns is guarded
        script.insert(script.node(0), ALL, OLD_ROWS);
        // Leaves time for writes that streaming does not cover.
        script.faults.filter(
                frame -> frame.isRequest(Verb.STREAM_READ) ? 200 * MILLI : MessageFilter.DELIVER);

        script.topology.beginAlter(3);
        int rows = OLD_ROWS;
        for (; !script.cluster.isStable(); rows++) {
            SimulatedNode node = script.node(rows % 3);
            assertThat(script.finds(node, ONE, rows % OLD_ROWS))
                    .as("an old row through %s", node)
                    .isTrue();
            script.execute(node, ALL, Script.INSERT, rows, 0);
            assertThat(rows).isLessThan(ROWS_MAX);
            script.sleep(10 * MILLI);
        }
        script.topology.awaitMovement();

        assertThat(rows).isGreaterThan(2 * OLD_ROWS);
        for (SimulatedNode node : script.nodes()) {
            assertThat(script.value(node, ONE, "SELECT count(*) FROM kv"))
                    .as("rows after the change on %s", node)
                    .isEqualTo((long) rows);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, ONE", "0, ANY", "1, ONE", "1, LOCAL_ONE", "1, LOCAL_QUORUM"})
    void aWriteIsNotAcknowledgedByOutgoingReplicasAlone(
            int nodesInRetiredDatacenter, ConsistencyLevel level, Script script) {
        script.shortenTimeouts();
        script.disableHints();
        script.start(
                nodesInRetiredDatacenter == 0
                        ? Map.of("dc1", 3)
                        : Map.of("dc0", nodesInRetiredDatacenter, "dc1", 2));
        // Leaves time for writes after streaming.
        script.faults.filter(frame ->
                frame.verb() == Verb.WRITE
                        ? script.chance.oneOf(MessageFilter.DROP, MessageFilter.DELIVER)
                        : 100 * MILLI);
        script.topology.beginAlter(1);
        List<CompletableFuture<Response>> writes = new ArrayList<>();
        while (!script.cluster.isStable()) {
            writes.add(script.send(script.node(0), level, Script.INSERT, writes.size(), 0));
            assertThat(writes).hasSizeLessThan(ROWS_MAX);
            script.sleep(20 * MILLI);
        }
        script.topology.awaitMovement();

        List<List<Object>> acknowledged =
                IntStream.range(0, writes.size())
                        .filter(key -> writes.get(key).join().isOk())
                        .mapToObj(key -> List.<Object>of(key))
                        .toList();
        assertThat(acknowledged).isNotEmpty();
        assertThat(script.execute(ALL, "SELECT k FROM kv"))
                .as("acknowledged rows")
                .containsAll(acknowledged);
    }

    /// Streaming may already have read the outgoing replica, and the hint may be the write's only copy.
    @Test
    void aHintForAnOutgoingReplicaAlsoGoesToTheRemainingOne(Script script) {
        script.start(3);
        List<SimulatedNode> replicas = script.topology.replicas(0);
        SimulatedNode coordinator = replicas.get(1);
        script.post(coordinator, "/v1/hints/pause");
        try (var _ = script.faults.rejectWrites(replicas.getLast())) {
            script.insert(coordinator, ONE, 1);
            script.sleep(500 * MILLI);
        }
        script.faults.drop(Verb.STREAM_READ);
        script.topology.beginAlter(1);
        List<Host> targets = new ArrayList<>();
        script.faults.observe(frame -> {
            if (frame.isRequest(Verb.WRITE)) {
                targets.add(frame.to());
            }
        });

        script.post(coordinator, "/v1/hints/resume");
        script.sleep(200 * MILLI);

        assertThat(script.cluster.isStable()).isFalse();
        assertThat(targets).contains(replicas.getFirst().host);
    }

    /// The replica deletes its copy once it is back and the change has finished.
    @Test
    void aDownReplicaThatGivesARangeUpIsWaitedFor(Script script) {
        script.disableHints();
        script.start(3);
        SimulatedNode outgoing = script.topology.replicas(0).getLast();
        script.writeOnlyTo(outgoing, Script.INSERT, 0, 0);
        script.stop(outgoing);

        script.topology.beginAlter(2);
        script.sleep(40 * SECOND);
        script.startAll();
        script.topology.awaitMovement();

        assertThat(script.topology.replicas(0))
                .doesNotContain(outgoing)
                .allMatch(replica -> script.stores(replica, 0), "has the row");
    }

    @Test
    void aWriteIsUnavailableWhileAllNewReplicasAreDown(Script script) {
        script.start(Map.of("dc0", 2, "dc1", 1));
        script.stop(script.node(2));
        script.topology.beginAlter(1);

        assertThat(script.failure(script.node(0), ONE, Script.INSERT, 0, 0).message())
                .contains("new replicas are down");
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "outgoing replicas alone acknowledge a write",
                        0,
                        "",
                        "replication/write/WriteRound.java",
                        "!replicas.isOutgoing(node)",
                        "true"),
                "acknowledged rows",
                getClass(),
                "aWriteIsNotAcknowledgedByOutgoingReplicasAlone",
                0,
                ONE);
        Directed.assertExposes(
                KnownBug.of(
                        "new replicas of a keyspace are read before streaming",
                        0,
                        "",
                        "cluster/ClusterState.java",
                        "underWay == null || underWay.hasMoved() ? group.replication()",
                        "underWay != null || underWay == null ? group.replication()"),
                "an old row",
                getClass(),
                "noReadMissesARow");
        Directed.assertExposes(
                KnownBug.of(
                        "a replication change has no pending replicas",
                        0,
                        "",
                        "cluster/ClusterState.java",
                        "return underWay.hasMoved() ? underWay.before() : group.replication();",
                        "return underWay.hasMoved() ? underWay.before() : null;"),
                "rows after the change",
                getClass(),
                "noReadMissesARow");
        Directed.assertExposes(
                KnownBug.of(
                        "pending replicas of a keyspace get no writes",
                        0,
                        "",
                        "cluster/placement/PlacementUpdater.java",
                        "now.alsoWrittenBy(group)",
                        "null"),
                "rows after the change",
                getClass(),
                "noReadMissesARow");
    }
}
