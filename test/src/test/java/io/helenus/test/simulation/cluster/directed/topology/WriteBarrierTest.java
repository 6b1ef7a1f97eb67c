package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A ring change waits for the writes in flight, whatever their timeouts are, and no longer.
@Tag("ci")
@ExtendWith(Directed.class)
final class WriteBarrierTest {
    private static final int ROWS = 8;
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM kv WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k)";

    /// The other nodes keep the default timeouts.
    private static void raiseTimeouts(Script script, SimulatedNode node) {
        for (String type : List.of("write", "counterwrite", "cascontention")) {
            script.post(node, "/v1/timeouts?millis=60000&type=" + type);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    WRITE     | kv     | INSERT INTO kv (k, v) VALUES (%1$s, 1)
                    BATCH_LOG | kv     | BEGIN BATCH INSERT INTO kv (k, v) VALUES (%1$s, 1); DELETE FROM kv WHERE k = -1; APPLY BATCH
                    PAXOS     | kv     | INSERT INTO kv (k, v) VALUES (%1$s, 1) IF NOT EXISTS
                    WRITE     | counts | UPDATE counts SET n = n + 1 WHERE p = %1$s
                    """)
    void aSlowWriteSucceedsAndReachesTheJoiningNode(
            Verb slow, String table, String statement, Script script) {
        script.disableHints();
        script.start(2, Script.COUNTERS);
        SimulatedNode coordinator = script.node(0);
        raiseTimeouts(script, coordinator);
        List<CompletableFuture<Response>> writes;
        try (var _ =
                script.faults.filter(
                        frame -> frame.isRequest(slow) ? 9 * SECOND : MessageFilter.DELIVER)) {
            writes =
                    IntStream.range(0, ROWS)
                            .mapToObj(k -> script.send(coordinator, ALL, statement.formatted(k)))
                            .toList();
            script.sleep(SECOND / 10);
        }

        script.topology.beginBootstrap();
        script.topology.awaitMovement();

        assertThat(writes).allMatch(write -> write.join().isOk());
        script.stop(script.node(0));
        script.stop(script.node(1));
        SimulatedNode joiner = script.node(2);
        assertThat(
                        IntStream.range(0, ROWS)
                                .filter(k -> script.topology.replicas(k).contains(joiner)))
                .isNotEmpty()
                .allSatisfy(k -> {
                    String key = table.equals("kv") ? "k" : "p";
                    String select = "SELECT * FROM %s WHERE %s = %s".formatted(table, key, k);
                    assertThat(script.execute(joiner, ONE, select)).hasSize(1);
                });
    }

    /// No kind of write stays counted after it has ended, so none makes a barrier wait for its timeout.
    @Test
    void aJoinDoesNotWaitForTheTimeoutsOfWritesThatHaveEnded(Script script) {
        script.start(
                3, Script.COUNTERS, VIEW, "CREATE TABLE lists (k int PRIMARY KEY, l list<int>)");
        script.nodes().forEach(node -> raiseTimeouts(script, node));
        for (SimulatedNode node : script.nodes()) {
            script.insert(node, ONE, ROWS);
            script.execute(node, ONE, "UPDATE counts SET n = n + 1 WHERE p = 0");
            script.execute(node, ONE, "UPDATE kv SET v = 2 WHERE k = 0 IF v = 0");
            script.execute(
                    node,
                    ONE,
                    "BEGIN BATCH DELETE FROM kv WHERE k = 1; DELETE FROM kv WHERE k = 2; APPLY BATCH");
            script.failure(node, ONE, "UPDATE lists SET l[5] = 1 WHERE k = 0");
            try (var _ = script.faults.fail(frame -> frame.isRequest(Verb.WRITE, Verb.BATCH_LOG))) {
                script.failure(node, ALL, Script.INSERT, 3, 3);
                script.failure(
                        node,
                        ALL,
                        "BEGIN BATCH DELETE FROM kv WHERE k = 4; DELETE FROM kv WHERE k = 5; APPLY BATCH");
            }
        }

        SimulatedNode joiner = script.topology.beginBootstrap();

        script.await("the bootstrap", 3, joiner::isServing);
    }

    @Test
    void aNodeOfThePreviousReleaseGetsTheTimeOfItsWrites(Script script) {
        script.version =
                node ->
                        node.equals(script.node(0))
                                ? MessagingVersion.V11
                                : MessagingVersion.CURRENT;
        script.disableHints();
        script.start(2);
        script.faults.observe(frame ->
                assertThat(
                                frame.isRequest(Verb.AWAIT_WRITES)
                                        && frame.to().equals(script.node(0).host))
                        .isFalse());
        var _ =
                script.faults.filter(frame ->
                        frame.isRequest(Verb.WRITE) ? 3 * SECOND / 2 : MessageFilter.DELIVER);

        SimulatedNode joiner = script.topology.beginBootstrap();

        int rows = 0;
        while (script.cluster.state().nodes().size() < 3) {
            script.execute(script.node(0), ALL, Script.INSERT, rows, rows);
            rows++;
        }
        script.topology.awaitMovement();

        assertThat(IntStream.range(0, rows)).allMatch(k -> script.stores(joiner, k));
    }
}
