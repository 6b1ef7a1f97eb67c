package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A slow join takes steps although the gossip of its sources does not show their data yet.
@Tag("ci")
@ExtendWith(Directed.class)
final class StepSizingTest {
    private static final int ROWS = 100;
    private static final int ROW_BYTES = 10_000;

    @Test
    void aSlowJoinOfRecentRowsServesReadsEarly(Script script) {
        script.settings.put("stream_throughput_outbound", "16KiB/s");
        script.start(3, "CREATE TABLE blobs (k int PRIMARY KEY, v blob)");
        script.insert(script.node(0), ALL, 1); // the first SSTable renews the gossip
        script.postAll("/v1/flush");
        script.sleep(5 * SECOND);
        Random random = new Random(1);
        for (int k = 0; k < ROWS; k++) {
            byte[] value = new byte[ROW_BYTES];
            random.nextBytes(value);
            script.execute(
                    ALL,
                    "INSERT INTO blobs (k, v) VALUES (%s, 0x%s)"
                            .formatted(k, HexFormat.of().formatHex(value)));
        }

        SimulatedNode joiner = script.topology.beginBootstrap();

        script.await("the node serves", 120, joiner::isServing);
        ClusterState state = script.cluster.state();
        assertThat(state.isPartlyHandedOver(state.node(joiner.hostId())))
                .as("it serves before it has all its ranges")
                .isTrue();
        script.topology.awaitMovement();
        assertThat(script.execute(joiner, ALL, "SELECT k FROM blobs")).hasSize(ROWS);
    }

    @Tag("extended")
    @Test
    void sizesFromGossipAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "steps go by the sizes in gossip",
                        0,
                        "",
                        "maintenance/topology/SourceSizes.java",
                        "each.value().remaining() == Long.BYTES",
                        "each.value().remaining() < 0"),
                "it serves before it has all its ranges",
                getClass(),
                "aSlowJoinOfRecentRowsServesReadsEarly");
    }
}
