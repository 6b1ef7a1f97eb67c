package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Logged batches whose batchlog replicas fail.
@ExtendWith(Directed.class)
final class BatchlogTest {
    private static final String BATCH =
            "BEGIN BATCH INSERT INTO kv (k, v) VALUES (?, 1); INSERT INTO kv (k, v) VALUES (?, 1); APPLY BATCH";
    private static final String SELECT = "SELECT v FROM kv WHERE k IN (?, ?)";
    private static final int MOMENTS = 60;

    @ParameterizedTest
    @CsvSource({"false, TWO 0 of 2", "true, ONE 0 of 1"})
    void aTimeoutCountsTheAwaitedReplicas(
            boolean isOneSlow, String acknowledgements, Script script) {
        script.start(3);
        SimulatedNode coordinator = script.node(0);
        if (isOneSlow) {
            var _ =
                    script.faults.drop(frame ->
                            frame.isRequest(Verb.WRITE) && frame.to().equals(script.node(2).host));
            for (int i = 0; i < 50; i++) {
                script.insert(coordinator, QUORUM, 1);
                script.sleep(10 * MILLI);
            }
        }
        try (var _ = script.faults.drop(Verb.BATCH_LOG)) {
            Response.Failure failure = script.failure(coordinator, ONE, BATCH, 1, 2);
            assertThat(failure.code()).isEqualTo(ErrorCode.WRITE_TIMEOUT);
            assertThat(failure.writeType()).isEqualTo("BATCH_LOG");
            assertThat(failure.acknowledgements()).isEqualTo(acknowledgements);
        }
    }

    /// All nodes reject writes for a while, as with full disks, from a later moment of each batch.
    @Test
    void rejectedWritesLeaveNoEntryAndNoPartialBatch(Script script) {
        script.start(4);
        for (int k = 1; k <= MOMENTS; k++) {
            var _ = script.send(script.node(k % 4), ONE, BATCH, k, -k);
            script.sleep(k * MILLI / 5);
            var faults = script.nodes().stream().map(script.faults::rejectWrites).toList();
            script.sleep(100 * MILLI);
            faults.forEach(ScriptedFaults.Fault::close);
            script.sleep(100 * MILLI);
        }
        script.sleep(30 * SECOND);

        for (SimulatedNode node : script.nodes()) {
            assertThat(script.execute(node, ONE, "SELECT id FROM system.batches"))
                    .as("the batchlog of %s", node)
                    .isEmpty();
        }
        assertThat(
                        IntStream.rangeClosed(1, MOMENTS)
                                .map(k -> script.execute(ONE, SELECT, k, -k).size()))
                .containsOnly(0, 2);
    }

    @Tag("ci")
    @Test
    void aFailedReplayIsRetriedWhileLaterOnesKeepFailing(Script script) {
        script.disableHints();
        script.start(3);
        script.topology.alter(1);
        SimulatedNode full = script.node(0);
        int[] keys = new int[3]; // one of each node
        for (int k = 0; k < 100; k++) {
            keys[script.nodes().indexOf(script.topology.replicas(k).getFirst())] = k;
        }
        try (var _ = script.faults.fail(frame -> frame.verb() == Verb.WRITE)) {
            script.failure(full, ONE, BATCH, keys[1], keys[2]);
            script.sleep(6 * SECOND);
        }
        Object first = script.value(script.node(1), ONE, "SELECT id FROM system.batches");

        try (var _ = script.faults.rejectWrites(full)) {
            for (int i = 0; i < 15; i++) {
                script.failure(full, ONE, BATCH, keys[0], keys[1]);
                script.sleep(2 * SECOND);
            }
            assertThat(script.execute(script.node(1), ONE, "SELECT id FROM system.batches"))
                    .hasSize(15)
                    .noneMatch(row -> row.contains(first));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void batchesSucceedWhileANodeHangs(int nodes, Script script) {
        script.start(nodes);
        script.nodes().getLast().process().pause(15 * SECOND);
        for (int k = 1; k <= 12; k++) {
            script.execute(script.node(k % (nodes - 1)), QUORUM, BATCH, k, -k);
        }
        script.awaitReplay();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void batchesSucceedBeforeAStoppedNodeIsSeenDown(int nodes, Script script) {
        script.start(nodes);
        script.nodes().getLast().kill();
        for (int k = 1; k <= 4 * nodes; k++) {
            SimulatedNode coordinator = script.node(k % (nodes - 1));
            script.execute(coordinator, QUORUM, BATCH, k, -k);
            assertThat(script.execute(coordinator, QUORUM, SELECT, k, -k))
                    .hasToString("[[1], [1]]");
        }
    }
}
