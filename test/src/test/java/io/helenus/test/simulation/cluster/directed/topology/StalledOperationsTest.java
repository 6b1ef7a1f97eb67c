package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Ring;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.HealthBugs;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Balancing and automatic replacement that cannot finish.
@ExtendWith(Directed.class)
final class StalledOperationsTest {
    private static final int ROWS = 100;
    private static final String WIDE =
            "CREATE TABLE wide (k int PRIMARY KEY, v text) WITH compression = {'enabled': false}";

    private static void insert(Script script) {
        for (int k = 0; k < ROWS; k++) {
            script.execute(ALL, "INSERT INTO wide (k, v) VALUES (?, ?)", k, "x".repeat(4_000));
        }
    }

    private static String notices(Script script, SimulatedNode node) {
        return script.notices(node).toString();
    }

    /// Returns the fault that stalls it.
    private static ScriptedFaults.Fault beginBalancing(Script script) {
        script.settings.putAll(
                Map.of(
                        "auto_balance",
                        "true",
                        "auto_balance_interval",
                        "1s",
                        "data_disk_usage_max_disk_size",
                        "2MiB"));
        script.start(2, WIDE);
        script.topology.alter(1);
        script.post(
                script.node(0),
                "/v1/guardrails",
                Json.object().put("data_disk_usage_max_disk_size", "8MiB"));
        insert(script);
        script.postAll("/v1/flush");
        ScriptedFaults.Fault fault = script.faults.drop(Verb.STREAM_READ);
        script.await("balancing begins", 60, () -> !script.cluster.state().group().isEmpty());
        return fault;
    }

    @Test
    void aBalancingWithoutProgressBacksOut(Script script) {
        beginBalancing(script);
        Ring before = script.cluster.state().ring();
        script.sleep(100 * SECOND);
        assertThat(script.cluster.state().group()).isNotEmpty();

        script.await(
                "the balancing is aborted", 90, () -> script.cluster.state().group().isEmpty());
        script.sleep(20 * SECOND);
        assertThat(script.cluster.state().group()).isEmpty();
        assertThat(script.cluster.state().ring()).isEqualTo(before);
        assertThat(script.nodes())
                .anyMatch(node -> notices(script, node).contains("Balancing was aborted"));
        assertThat(script.execute(ALL, "SELECT k FROM wide")).hasSize(ROWS);
    }

    @Test
    void aBalancingYieldsToANewNode(Script script) {
        try (var _ = beginBalancing(script)) {
            script.topology.beginBootstrap();
            script.await(
                    "the new node is registered",
                    30,
                    () -> script.cluster.state().nodes().size() == 3);
        }
        script.topology.awaitMovement();
        assertThat(script.execute(ALL, "SELECT k FROM wide")).hasSize(ROWS);
    }

    @Test
    void aBalancingYieldsToSeveralNewNodes(Script script) {
        try (var _ = beginBalancing(script)) {
            script.cluster.add("dc1").start();
            script.cluster.add("dc1").start();
            script.await(
                    "a new node is registered",
                    30,
                    () -> script.cluster.state().nodes().size() > 2);
        }
        script.await("both have joined", 120, () -> script.cluster.serving().size() == 4);
        assertThat(script.execute(ALL, "SELECT k FROM wide")).hasSize(ROWS);
    }

    private static SimulatedNode addSpare(Script script, String diskSize) {
        SimulatedNode spare = script.cluster.add("dc1");
        spare.settings.putAll(
                Map.of(
                        "spare",
                        "true",
                        "auto_replace_after",
                        "5s",
                        "data_disk_usage_max_disk_size",
                        diskSize));
        spare.start();
        return spare;
    }

    @Test
    void aSecondSpareTakesOverFromOneThatDies(Script script) {
        script.start(3, WIDE);
        insert(script);
        SimulatedNode first = addSpare(script, "8MiB");
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            script.cluster.forget(script.node(2));
            script.await(
                    "the replacement begins", 60, () -> script.cluster.state().nodes().size() == 4);
            script.cluster.forget(first);
        }

        SimulatedNode second = addSpare(script, "8MiB");
        script.await("the second spare has taken over", 120, second::isServing);
        assertThat(script.cluster.state().nodes()).hasSize(3);
        assertThat(script.execute(second, ONE, "SELECT k FROM wide")).hasSize(ROWS);
    }

    /// The size of a dead node's memtables is unknown, so the small spare then finds out only by trying.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSpareThatIsTooSmallLeavesTheReplacementToAnother(boolean isFlushed, Script script) {
        script.settings.put("data_disk_usage_max_disk_size", "8MiB");
        script.start(3, WIDE);
        insert(script);
        if (isFlushed) {
            script.postAll("/v1/flush");
        }
        SimulatedNode victim = script.node(2);
        SimulatedNode small = addSpare(script, "200KiB");
        script.sleep(10 * SECOND);
        script.cluster.forget(victim);
        script.sleep(50 * SECOND);
        assertThat(script.cluster.state().nodes()).hasSize(isFlushed ? 3 : 4);
        if (isFlushed) {
            assertThat(notices(script, small)).contains("too little for");
        }

        SimulatedNode large = addSpare(script, "8MiB");
        script.await(
                "the large spare has taken over",
                200,
                () -> large.isServing() && !victim.isMember());
        assertThat(script.execute(large, ONE, "SELECT k FROM wide")).hasSize(ROWS);
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                HealthBugs.named("a stalled balancing never backs out"),
                "the balancing is aborted",
                getClass(),
                "aBalancingWithoutProgressBacksOut");
        Directed.assertExposes(
                HealthBugs.named("a new node waits behind a balancing"),
                "the new node is registered",
                getClass(),
                "aBalancingYieldsToANewNode");
    }

    @Test
    void aNodeWithMoreDataThanDiskIsRelieved(Script script) {
        script.settings.putAll(Map.of("auto_balance", "true", "auto_balance_interval", "1s"));
        script.start(4, WIDE);
        insert(script);
        script.postAll("/v1/flush");
        Ring before = script.cluster.state().ring();
        script.post(script.node(1), "/v1/guardrails?data_disk_usage_max_disk_size=128KiB");
        script.sleep(60 * SECOND);
        assertThat(script.cluster.state().ring())
                .as("%s", script.nodes().stream().map(node -> notices(script, node)).toList())
                .isNotEqualTo(before);
        script.execute(ALL, Script.INSERT, 1, 1);
        assertThat(script.execute(ALL, "SELECT k FROM wide")).hasSize(ROWS);
    }
}
