package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Range movements whose source has a corrupt SSTable.
@Tag("ci")
@ExtendWith(Directed.class)
final class CorruptSourceTest {
    private static final int ROWS = 100;

    private static void corrupt(Script script, SimulatedNode node) {
        CorruptFiles.corrupt(script, List.of(node));
        assertThat(script.failure(node, ALL, CorruptFiles.SCAN).message()).contains("corrupt");
    }

    /// Of four nodes each one is a source of some ranges and receives others.
    @ParameterizedTest
    @ValueSource(strings = {"removenode", "decommission", "bootstrap", "alter"})
    void aRangeMovementStreamsAroundACorruptSSTable(String movement, Script script) {
        script.start(4);
        SimulatedNode corrupt = script.node(1);
        script.insert(corrupt, ALL, ROWS);
        corrupt(script, corrupt);

        switch (movement) {
            case "removenode" ->
                    assertThat(script.topology.beginRemovenode(script.node(3)).join().error())
                            .isNull();
            case "decommission" -> script.post(corrupt, "/v1/decommission");
            case "bootstrap" -> script.topology.beginBootstrap();
            default -> script.topology.beginAlter(4);
        }
        script.topology.awaitMovement();

        for (int k = 0; k < ROWS; k++) {
            for (SimulatedNode replica : script.topology.replicas(k)) {
                if (!replica.equals(corrupt)) {
                    assertThat(script.finds(replica, ONE, k)).as("%d on %s", k, replica).isTrue();
                }
            }
        }
    }

    @Test
    void theSoundBlocksOfACorruptSourceAreStillStreamed(Script script) {
        int rows = CorruptFiles.ROWS_OF_THREE_BLOCKS;
        script.settings.put("hinted_handoff_enabled", "false");
        script.start(3);
        script.stop(script.node(1));
        script.insert(script.node(0), QUORUM, rows);
        script.startAll();
        corrupt(script, script.node(0));

        assertThat(script.topology.beginRemovenode(script.node(2)).join().error()).isNull();
        SimulatedNode joined = script.topology.beginBootstrap();
        script.topology.awaitMovement();

        assertThat(script.execute(joined, ONE, CorruptFiles.SCAN).size())
                .isBetween(rows / 2, rows - 1);
    }

    @Test
    void withoutASoundReplicaDecommissionFailsUntilTheFileIsDiscarded(Script script) {
        script.start(4);
        script.topology.alter(1);
        SimulatedNode corrupt = script.topology.replicas(0).getFirst();
        script.insert(corrupt, ALL, ROWS);
        corrupt(script, corrupt);

        assertThat(script.topology.beginDecommission(corrupt).join().error())
                .contains(
                        "cannot take over",
                        "No replica has a sound copy",
                        ".sst",
                        "ks.kv",
                        corrupt.address());

        CorruptFiles.discard(script, corrupt);
        script.post(corrupt, "/v1/decommission");
        script.topology.awaitMovement();
        assertThat(corrupt.isMember()).isFalse();
    }
}
