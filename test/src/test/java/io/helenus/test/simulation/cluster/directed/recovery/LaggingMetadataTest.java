package io.helenus.test.simulation.cluster.directed.recovery;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.metadatalog.MetadataLog;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.LookupBugs;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults.Fault;
import io.helenus.test.simulation.cluster.fault.MetadataLag;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node's metadata log lacks the schema of a write.
@Tag("ci")
@ExtendWith(Directed.class)
final class LaggingMetadataTest {
    private static final String ADD_COLUMN = "ALTER TABLE kv ADD added int";
    private static final String WRITE = "INSERT INTO kv (k, added) VALUES (1, 7)";
    private static final String READ = "SELECT added FROM kv WHERE k = 1";

    /// Node 0 then coordinates with the new column but the old epoch, and node 2 knows neither.
    private static Fault addColumnWithLag(Script script, long delay) {
        script.start(3, Script.COUNTERS);
        SimulatedNode coordinator = script.node(0);
        long before = script.cluster.state().schema().epoch();
        Fault lag = script.faults.filter(MetadataLag.delayTo(script.node(2), delay));
        Runnable resume = MetadataLag.stallBeforeNewEpoch(script.world, coordinator);
        var _ = script.send(script.node(1), QUORUM, ADD_COLUMN);
        script.awaitMoment(
                "the new schema",
                () -> coordinator.node().cluster().state().schema().epoch() > before);
        script.sleep(100 * MILLI);
        return () -> {
            lag.close();
            resume.run();
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                WRITE,
                WRITE + " IF NOT EXISTS",
                "BEGIN BATCH " + WRITE + "; INSERT INTO kv (k, v) VALUES (2, 2); APPLY BATCH",
                "UPDATE counts SET n = n + 1 WHERE p = 1"
            })
    void aKilledNodeStartsWithoutItsPeers(String write, Script script) {
        var _ = addColumnWithLag(script, MessageFilter.DROP);
        script.execute(script.node(0), QUORUM, write);
        script.sleep(SECOND);
        script.nodes().forEach(SimulatedNode::kill);

        script.node(2).start();

        script.await("the node serves", 60, script.node(2)::isServing);
    }

    @Test
    void withoutTheGateItDoesNot() throws IOException {
        Directed.assertExposes(
                LookupBugs.LATER_SCHEMA,
                "the node serves",
                getClass(),
                "aKilledNodeStartsWithoutItsPeers",
                WRITE);
    }

    @Test
    void aWriteWaitsForItsSchema(Script script) {
        Fault lag = addColumnWithLag(script, SECOND);
        CompletableFuture<Response> write = script.send(script.node(0), ALL, WRITE);
        script.sleep(200 * MILLI);
        assertThat(write).isNotDone();

        assertThat(write.join().isOk()).as("%s", write.join()).isTrue();
        lag.close();
    }

    @Test
    void aWriteWhoseSchemaDoesNotComeIsDeliveredLater(Script script) {
        script.settings.put("write_request_timeout", "10s");
        Fault lag = addColumnWithLag(script, MessageFilter.DROP);
        long begin = script.world.now();
        var _ = script.failure(script.node(0), ALL, WRITE);
        assertThat(script.world.now() - begin).isLessThan(3 * SECOND);

        lag.close();
        script.awaitReplay();

        script.stop(script.node(0));
        script.stop(script.node(1));
        assertThat(script.value(script.node(2), ONE, READ)).isEqualTo(7);
    }

    /// Kills all nodes. Some get back the metadata log from before a write of a new column.
    private static void rollBackMetadata(Script script, List<SimulatedNode> nodes)
            throws IOException {
        List<byte[]> logs = nodes.stream().map(node -> node.disk.contentOf(logOf(node))).toList();
        script.define(ADD_COLUMN);
        script.execute(script.node(0), ALL, WRITE);
        script.nodes().forEach(SimulatedNode::kill);
        for (int i = 0; i < nodes.size(); i++) {
            var _ = script.scenario.health.begin(Disturbance.Kind.FAILING_DISK, nodes.get(i));
            Files.write(logOf(nodes.get(i)), logs.get(i));
        }
    }

    private static Path logOf(SimulatedNode node) {
        return node.dataDirectory().resolve("metadata").resolve(MetadataLog.NAME);
    }

    @Test
    void aLogAheadOfTheMetadataIsReplayedOnceAPeerHasSuppliedIt(Script script) throws IOException {
        script.disableHints();
        script.start(3);
        SimulatedNode behind = script.node(2);
        rollBackMetadata(script, List.of(behind));

        behind.start();
        script.sleep(120 * SECOND);
        assertThat(behind.isServing()).isFalse();
        assertThat(behind.lastExit()).isEmpty();

        script.node(0).start();
        script.await("the node serves", 60, behind::isServing);
        script.stop(script.node(0));
        assertThat(script.value(behind, ONE, READ)).isEqualTo(7);
    }

    @Test
    void aLogThatNoNodeHasTheSchemaOfIsRefused(Script script) throws IOException {
        script.start(3);
        rollBackMetadata(script, script.nodes());

        script.nodes().forEach(SimulatedNode::start);

        script.await(
                "a node refuses to start",
                60,
                () ->
                        script.nodes().stream()
                                .anyMatch(node -> node.lastExit().contains("metadata are older")));
        assertThat(script.cluster.serving()).isEmpty();
    }
}
