package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.SimulatedCluster.replicationClause;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A write that was routed by the old ring reaches its replica after the range has been streamed.
@Tag("ci")
@ExtendWith(Directed.class)
final class OutdatedCoordinatorTest {
    private static final int ROWS = 10;

    private static String moveTo(SimulatedNode node) {
        return "ALTER KEYSPACE ks" + replicationClause(Map.of(node.datacenter, 1));
    }

    @Test
    void itsAcknowledgedWritesSurvive(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1, "dc3", 1));
        List<SimulatedNode> nodes =
                script.nodes().stream()
                        .sorted(Comparator.comparing(SimulatedNode::hostId))
                        .toList();
        SimulatedNode source = nodes.get(0); // and the driver
        SimulatedNode target = nodes.get(1);
        SimulatedNode outdated = nodes.get(2);
        script.define(moveTo(source));
        script.topology.awaitMovement();
        script.insert(outdated, ALL, 1);
        List<Integer> acknowledged = new ArrayList<>(List.of(0));

        try (var _ = script.faults.drop(frame -> frame.isResponseTo(Verb.FETCH_KEYSPACE));
                var _ = script.faults.stallDisk(outdated)) {
            try (var _ = script.faults.isolate(outdated)) {
                script.execute(source, QUORUM, moveTo(target));
                script.sleep(60 * SECOND);
            }
            script.await("the partition heals", 60, () -> script.sees(outdated, source));
            for (int k = 1; k < ROWS; k++) {
                String insert = Script.INSERT + (k % 2 == 0 ? " IF NOT EXISTS" : "");
                if (script.attempt(outdated, ALL, insert, k, k).isOk()) {
                    acknowledged.add(k);
                }
            }
        }
        script.topology.awaitMovement();

        assertThat(acknowledged).allMatch(k -> script.finds(target, ALL, k));
        script.insert(outdated, ALL, ROWS);
    }

    /// The batch chooses its replicas by the old ring, and its coordinator catches up while the batchlog stores it.
    @Test
    void aWriteDoesNotClaimAnEpochThatItHasMissed(Script script) {
        script.settings.put("write_request_timeout", "5s");
        script.disableHints();
        script.start(Map.of("dc1", 1, "dc2", 1, "dc3", 2));
        SimulatedNode source = nodeIn(script, "dc1");
        SimulatedNode target = nodeIn(script, "dc2");
        SimulatedNode outdated = nodeIn(script, "dc3");
        script.define(moveTo(source));
        script.topology.awaitMovement();
        boolean isAcknowledged;

        try (var _ = script.faults.drop(frame -> frame.isResponseTo(Verb.FETCH_KEYSPACE));
                var _ =
                        script.faults.filter(frame ->
                                frame.isResponseTo(Verb.BATCH_LOG)
                                        ? 3 * SECOND
                                        : MessageFilter.DELIVER)) {
            CompletableFuture<Response> write;
            try (var _ = script.faults.stallDisk(outdated)) {
                try (var _ = script.faults.isolate(outdated)) {
                    script.execute(source, QUORUM, moveTo(target));
                    script.sleep(60 * SECOND);
                }
                script.awaitAllUp();
                String batch = "BEGIN BATCH %1$s; %1$s; APPLY BATCH".formatted(Script.INSERT);
                write = script.send(outdated, ALL, batch, 1, 1, 2, 2);
                script.sleep(SECOND / 10);
            }
            isAcknowledged = write.join().isOk();
        }
        script.topology.awaitMovement();

        assertThat(!isAcknowledged || script.finds(target, ALL, 1))
                .as("the batch survives")
                .isTrue();
    }

    /// Of several, the one with the highest host id, which drives nothing.
    private static SimulatedNode nodeIn(Script script, String datacenter) {
        return script.nodes().stream()
                .filter(node -> node.datacenter.equals(datacenter))
                .max(Comparator.comparing(SimulatedNode::hostId))
                .orElseThrow();
    }

    @Tag("extended")
    @Test
    void aWriteWithTheCurrentEpochIsFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a write carries the epoch in which it is sent",
                        0,
                        "",
                        "replication/write/WriteRound.java",
                        "return placement.lastEpochOf(replicas);",
                        "return Long.MAX_VALUE;"),
                "the batch survives",
                getClass(),
                "aWriteDoesNotClaimAnEpochThatItHasMissed");
    }

    /// The joining node has shorter timeouts than the coordinator.
    @Test
    void aSlowWriteSurvivesABootstrap(Script script) {
        script.settings.put("write_request_timeout", "30s");
        script.start(Map.of("dc0", 1, "dc1", 1));
        script.topology.alter(1);
        script.settings.remove("write_request_timeout");
        script.insert(script.node(0), ALL, 1);
        var _ =
                script.faults.filter(frame ->
                        frame.isRequest(Verb.WRITE) || frame.isResponseTo(Verb.STREAM_OPEN)
                                ? 18 * SECOND
                                : MessageFilter.DELIVER);
        var writes =
                IntStream.range(0, ROWS)
                        .mapToObj(k -> script.send(script.node(0), ALL, Script.INSERT, k, k))
                        .toList();

        SimulatedNode joiner = script.topology.beginBootstrap();
        script.await("the bootstrap", 120, joiner::isServing);

        assertThat(IntStream.range(0, ROWS))
                .allMatch(k -> !writes.get(k).join().isOk() || script.finds(joiner, ALL, k));
    }
}
