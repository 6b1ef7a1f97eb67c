package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Ring;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Groups, balancing, spares and stop permits.
@ExtendWith(Directed.class)
final class UnattendedOperationsTest {
    private static final int ROWS = 40;

    private static void assertOnAllReplicas(Script script) {
        for (int k = 0; k < ROWS; k++) {
            int key = k;
            assertThat(script.topology.replicas(key))
                    .hasSize(3)
                    .allMatch(node -> script.finds(node, ONE, key));
        }
    }

    private static String notices(Script script, SimulatedNode node) {
        return String.join("\n", script.notices(node));
    }

    @Test
    void aGroupDropsItsDeadJoinerAndLeavesInOneCommand(Script script) {
        script.settings.put("bootstrap_group_window", "4s");
        script.settings.put("bootstrap_group_timeout", "5s");
        script.start(3);
        script.insert(script.node(0), ALL, ROWS);
        for (int i = 0; i < 3; i++) {
            script.topology.beginBootstrap();
            script.sleep(SECOND);
        }
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            script.await(
                    "the group is registered",
                    30,
                    () -> script.cluster.state().group().size() == 3);
            script.cluster.forget(script.node(5));
        }
        script.topology.awaitMovement();
        assertThat(script.cluster.state().nodes()).hasSize(5);
        assertOnAllReplicas(script);

        List<SimulatedNode> leaving = script.nodes().subList(0, 2);
        script.post(
                script.node(0),
                "/v1/decommission/group",
                Json.object()
                        .putTexts("nodes", leaving.stream().map(SimulatedNode::address).toList()));
        script.await(
                "both know that they have left",
                10,
                () ->
                        leaving.stream()
                                .allMatch(node ->
                                        script.get(node, "/v1/info")
                                                .text("mode")
                                                .equals("DECOMMISSIONED")));
        script.topology.awaitMovement();
        assertThat(script.nodes()).hasSize(3);
        assertOnAllReplicas(script);
    }

    @Test
    void autoBalanceFillsALargerDiskUnlessItIsPaused(Script script) {
        script.settings.putAll(
                Map.of(
                        "auto_balance",
                        "true",
                        "auto_balance_interval",
                        "1s",
                        "num_tokens",
                        "16",
                        "data_disk_usage_max_disk_size",
                        "2MiB"));
        script.start(
                5,
                "CREATE TABLE wide (k int PRIMARY KEY, v text) WITH compression = {'enabled': false}");
        script.post(script.node(0), "/v1/automation/pause");
        script.insert(script.node(0), ALL, ROWS);
        for (int k = 0; k < 400; k++) {
            script.execute(ALL, "INSERT INTO wide (k, v) VALUES (?, ?)", k, "x".repeat(2_000));
        }
        script.postAll("/v1/flush");
        for (SimulatedNode node : script.nodes().subList(0, 2)) {
            node.settings.put("data_disk_usage_max_disk_size", "4MiB");
            node.shutDown();
        }
        script.startAll();
        Ring before = script.cluster.state().ring();
        script.sleep(15 * SECOND);
        assertThat(script.cluster.state().ring()).isEqualTo(before);
        assertThat(notices(script, script.node(3))).contains("Automation is paused");

        script.post(script.node(1), "/v1/automation/resume");
        script.await("tokens shift", 60, () -> !script.cluster.state().ring().equals(before));
        script.topology.awaitMovement();
        assertOnAllReplicas(script);
        script.sleep(20 * SECOND); // for cleanup
        List<Long> bytes =
                script.nodes().stream()
                        .map(node -> script.get(node, "/v1/info").whole("load_bytes"))
                        .toList();
        assertThat((double) Collections.min(bytes.subList(0, 2)))
                .isGreaterThan(1.6 * Collections.max(bytes.subList(2, 5)));
    }

    @Test
    void aSpareReplacesADeadNodeButNobodyDuringAPartition(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode victim = script.node(2);
        SimulatedNode spare = script.cluster.add("dc1");
        spare.settings.putAll(Map.of("spare", "true", "auto_replace_after", "10s"));
        spare.start();
        script.await(
                "the spare is listed",
                30,
                () -> notices(script, script.node(0)).contains("is a spare"));
        script.sleep(5 * SECOND);
        long epoch = script.cluster.state().epoch();
        // First the spare has one node on its side. Then only the spare has lost a node.
        Set<Host> side = Set.of(spare.host, victim.host);
        try (var _ =
                script.faults.drop(
                        frame -> side.contains(frame.from()) != side.contains(frame.to()))) {
            script.sleep(45 * SECOND);
            assertThat(notices(script, spare)).contains("several nodes are down");
        }
        try (var _ =
                script.faults.drop(
                        frame -> side.contains(frame.from()) && side.contains(frame.to()))) {
            script.sleep(45 * SECOND);
        }
        assertThat(script.cluster.state().epoch()).isEqualTo(epoch);

        script.cluster.forget(victim);
        script.topology.awaitMovement();
        assertThat(victim.isMember()).isFalse();
        assertOnAllReplicas(script);
    }

    @Test
    void aWipedNodeReplacesItselfOnceTheOthersAreUp(Script script) {
        script.start(4);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode lost = script.node(3);
        script.stop(lost);
        script.cluster.forget(lost);
        script.stop(script.node(2));
        SimulatedNode wiped = script.cluster.addReplacement(lost, true);
        wiped.settings.putAll(Map.of("replace_address", "", "auto_replace_wiped", "true"));
        wiped.start();
        script.sleep(45 * SECOND);
        assertThat(notices(script, wiped)).contains("several nodes are down");

        script.node(2).start();
        script.topology.awaitMovement();
        assertThat(lost.isMember()).isFalse();
        assertOnAllReplicas(script);
    }

    @Test
    void aDryRunOfAStopNamesItsObstacleAndTakesNoPermit(Script script) {
        script.start(3);
        for (SimulatedNode node : script.nodes()) {
            assertThat(script.get(node, "/v1/safestop").bool("safe")).isTrue();
        }
        assertThat(notices(script, script.node(0))).doesNotContain("stop permit");
        script.stop(script.node(2));
        script.sleep(20 * SECOND);

        Json.Members response = script.get(script.node(0), "/v1/safestop");

        assertThat(response.bool("safe")).isFalse();
        assertThat(response.text("reason")).contains("would lose its quorum", "is down");
    }

    @Test
    void theSecondOfTwoStopsWaitsUntilTheFirstNodeHasItsHints(Script script) {
        script.start(3);
        var stops =
                script.nodes().subList(0, 2).stream()
                        .map(node -> script.fork(() -> script.post(node, "/v1/safestop")))
                        .toList();
        script.sleep(20 * SECOND);
        assertThat(stops).filteredOn(CompletableFuture::isDone).hasSize(1);
        int first = stops.getFirst().isDone() ? 0 : 1;
        script.node(first).shutDown();
        script.post(script.node(2), "/v1/hints/pause");
        script.insert(script.node(2), QUORUM, ROWS);
        assertThat(
                        script.scenario
                                .admin
                                .post(
                                        script.node(2),
                                        "/v1/safestop",
                                        Json.object().put("timeout_seconds", 2))
                                .error())
                .contains("has not got a stop permit in time", "would lose its quorum");

        script.node(first).start();
        script.sleep(20 * SECOND);
        assertThat(notices(script, script.node(first))).contains("has hints for it");
        assertThat(stops.get(1 - first)).isNotDone();
        script.post(script.node(2), "/v1/hints/resume");
        stops.get(1 - first).join();
        assertThat(IntStream.range(0, ROWS))
                .allMatch(k -> script.finds(script.node(first), ONE, k));
    }

    @Test
    void sigtermKeepsItsTimeoutWhileASafestopWaits(Script script) {
        script.settings.put("stop_permit_timeout", "5s");
        script.start(3);
        script.stop(script.node(2));
        var _ = script.fork(() -> script.scenario.admin.post(script.node(0), "/v1/safestop"));
        script.sleep(2 * SECOND);
        long begin = script.world.now();

        script.node(0).shutDown();

        assertThat(script.world.now() - begin).isBetween(5 * SECOND, 30 * SECOND);
    }

    @Test
    void statusShowsAReplicationChangeUntilItEnds(Script script) {
        script.start(4);
        script.stop(script.node(3));
        script.topology.beginAlter(4);
        assertThat(notices(script, script.node(0)))
                .contains("Replication change of keyspace ks: streaming is not complete");
        script.startAll();
        script.topology.awaitMovement();
        assertThat(notices(script, script.node(0))).doesNotContain("Replication change");
    }
}
