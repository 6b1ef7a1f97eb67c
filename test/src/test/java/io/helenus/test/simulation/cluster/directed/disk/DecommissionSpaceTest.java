package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A decommission begins only if its data fits the remaining nodes.
@ExtendWith(Directed.class)
final class DecommissionSpaceTest {
    private static final String GROUP = "/v1/decommission/group";
    private static final String REFUSAL =
            "node %s would receive about [0-9.]+ [KM]iB, but its limit is [0-9.]+ [KM]iB";
    private static final int ROWS = 800;
    private static final int ROW_BYTES = 1_024;

    private static void load(Script script, int nodes) {
        script.settings.put("num_tokens", "2"); // so that each measured slice has rows
        script.start(nodes, "CREATE TABLE t (k int PRIMARY KEY, v blob)");
        Random random = new Random(1);
        byte[] value = new byte[ROW_BYTES];
        for (int k = 0; k < ROWS; k++) {
            random.nextBytes(value);
            script.execute(
                    ALL,
                    "INSERT INTO t (k, v) VALUES (%s, 0x%s)"
                            .formatted(k, HexFormat.of().formatHex(value)));
        }
        script.postAll("/v1/flush");
    }

    /// Sizes the disks so that one copy of all rows takes a percentage of each.
    private static void resize(Script script, List<SimulatedNode> nodes, int percent) {
        long copy =
                script.nodes().stream()
                                .mapToLong(node -> script.get(node, "/v1/info").whole("load_bytes"))
                                .sum()
                        / 3;
        for (SimulatedNode node : nodes) {
            script.post(
                    node,
                    "/v1/guardrails",
                    Json.object().put("data_disk_usage_max_disk_size", copy * 100 / percent + "B"));
        }
        script.sleep(5 * SECOND);
    }

    @Test
    void sixNodesBecomeThreeAt85PercentButNotAt95(Script script) {
        load(script, 6);
        Json.Members group =
                Json.object()
                        .putTexts(
                                "nodes",
                                script.nodes().stream()
                                        .skip(3)
                                        .map(SimulatedNode::address)
                                        .toList());
        resize(script, List.of(script.node(1)), 95);
        long epoch = script.cluster.state().epoch();
        assertThat(script.scenario.admin.post(script.node(0), GROUP, group).error())
                .containsPattern(REFUSAL.formatted(script.node(1).address()))
                .containsOnlyOnce("would receive");
        assertThat(script.cluster.state().epoch()).isEqualTo(epoch);

        resize(script, script.nodes(), 85);
        script.post(script.node(0), GROUP, group);
        script.topology.awaitMovement();
        assertThat(script.nodes()).hasSize(3);
        assertThat(script.execute(ALL, "SELECT k FROM t")).hasSize(ROWS);
    }

    @Test
    void forceSkipsTheEstimateButNotTheReceiversLimit(Script script) {
        load(script, 4);
        SimulatedNode leaving = script.node(3);
        resize(script, List.of(script.node(1)), 100);
        assertThat(script.topology.beginDecommission(leaving).join().error())
                .containsPattern(REFUSAL.formatted(script.node(1).address()));
        script.insert(leaving, ALL, 1);

        assertThat(
                        script.scenario
                                .admin
                                .post(leaving, "/v1/decommission", Json.object().put("force", true))
                                .error())
                .contains("Not enough disk space for streaming");

        resize(script, List.of(script.node(1)), 50);
        script.await("the decommission is resumed, and ends", 60, () -> !leaving.isMember());
    }
}
