package io.helenus.test.simulation.cluster.directed.settings;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.config.LiveSettings;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `ALTER SYSTEM` reaches every node, and no value keeps the cluster from undoing it.
@ExtendWith(Directed.class)
final class AlterSystemTest {
    private static final String TIMEOUT = "read_request_timeout";

    private static void alter(Script script, String change) {
        script.execute(script.node(0), ONE, "ALTER SYSTEM " + change);
    }

    /// The value and the source.
    private static List<Object> shown(Script script, SimulatedNode node, String name) {
        String query = "SELECT value, source FROM system_views.settings WHERE name = ?";
        return script.execute(node, ONE, query, name).getFirst();
    }

    private static long readMillis(Script script, SimulatedNode node) {
        return script.get(node, "/v1/timeouts?type=read").whole("millis");
    }

    private static List<String> differing(Script script) {
        return script.get(script.node(0), "/v1/settings/cluster").objects("settings").stream()
                .filter(setting -> setting.bool("differs"))
                .map(setting -> setting.text("name"))
                .toList();
    }

    @Test
    void nodesThatWereDownOrRestartOrJoinLaterGetTheValue(Script script) {
        script.start(3);
        script.stop(script.node(2));

        alter(script, "SET " + TIMEOUT + " = '7000ms'");

        assertThat(readMillis(script, script.node(1))).isEqualTo(7000);
        Json.Members compared = script.get(script.node(0), "/v1/settings/cluster");
        assertThat(compared.items("unreachable")).hasSize(1);
        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();
        var _ = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        assertThat(script.nodes()).hasSize(4);
        for (SimulatedNode node : script.nodes()) {
            script.await("the value is in force", 30, () -> readMillis(script, node) == 7000);
            assertThat(shown(script, node, TIMEOUT)).containsExactly("7s", "cluster");
        }
    }

    @Test
    void theRequestsOfRepairFollowTheChangedTimeout(Script script) {
        script.start(2);
        script.insert(script.node(0), ConsistencyLevel.ALL, 1);
        alter(script, "SET truncate_request_timeout = '3s'");
        List<Long> sentNanos = new ArrayList<>();
        var _ =
                script.faults.drop(
                        frame -> frame.isRequest(Verb.REPAIR) && sentNanos.add(script.world.now()));

        script.post(
                script.node(0),
                "/v1/repair",
                Json.object().put("keyspace", "ks").put("background", true));

        script.await(
                "the coordinator closes its session",
                120,
                () -> sentNanos.size() > 1 && sentNanos.getLast() - sentNanos.getFirst() > SECOND);
        assertThat(sentNanos.getLast() - sentNanos.getFirst()).isBetween(3 * SECOND, 6 * SECOND);
    }

    @Test
    void anOverrideIsListedUntilTheSettingIsReset(Script script) {
        script.start(3);
        List<Object> configured = shown(script, script.node(1), TIMEOUT);
        assertThat(differing(script)).isEmpty();

        script.post(script.node(1), "/v1/timeouts?type=read&millis=1234");

        assertThat(shown(script, script.node(1), TIMEOUT)).containsExactly("1234ms", "node");
        assertThat(differing(script)).containsExactly(TIMEOUT);
        alter(script, "RESET " + TIMEOUT);
        assertThat(shown(script, script.node(1), TIMEOUT)).isEqualTo(configured);
        assertThat(differing(script)).isEmpty();
    }

    @Test
    void theHarshestValuesCanBeResetAfterARestart(Script script) {
        script.start(3);
        script.insert(script.node(0), ONE, 1);
        script.awaitReplay();
        List<String> changes =
                List.of(
                        TIMEOUT + " = '10ms'",
                        "write_request_timeout = '10ms'",
                        "local_read_size_fail_threshold = '1B'",
                        "coordinator_read_size_fail_threshold = '1B'",
                        "page_size_fail_threshold = 0",
                        "read_consistency_levels_disallowed = 'ONE,LOCAL_ONE'",
                        "write_consistency_levels_disallowed = 'ONE,LOCAL_ONE'");
        changes.forEach(change -> alter(script, "SET " + change));

        script.nodes().forEach(SimulatedNode::kill);
        script.startAll();

        assertThat(script.execute(script.node(0), ONE, "SELECT * FROM system.local")).hasSize(1);
        assertThat(script.execute(script.node(0), ONE, "SELECT * FROM system_schema.tables"))
                .isNotEmpty();
        var _ = script.failure(script.node(0), ONE, Script.SELECT, 0);
        changes.forEach(change -> alter(script, "RESET " + change.split(" ", -1)[0]));
        assertThat(script.finds(script.node(0), ONE, 0)).isTrue();
    }

    @Test
    void aValueOverridesTheSettingsUnlessANodeIgnoresItAndSaysSo(Script script) {
        script.settings.put("write_request_timeout", "2s");
        script.start(3);
        script.node(1).settings.put("write_request_timeout", "1s");
        script.node(2).settings.put("ignore_cluster_settings", "true");
        script.nodes().forEach(SimulatedNode::kill);
        script.startAll();

        alter(script, "SET write_request_timeout = '1500ms'");

        List<Json.Members> nodes =
                script.get(script.node(0), "/v1/settings/cluster?name=write_request_timeout")
                        .objects("settings")
                        .getFirst()
                        .objects("nodes");
        assertThat(nodes)
                .extracting(node -> node.text("value") + " " + (node.get("problem") != null))
                .containsExactlyInAnyOrder("1500ms false", "1500ms false", "2s true");
        script.execute(script.node(2), ONE, "ALTER SYSTEM RESET write_request_timeout");
        assertThat(shown(script, script.node(0), "write_request_timeout")).startsWith("2s");
    }

    @Test
    void aComponentAppliesEverySettingThatCanChange(Script script) {
        script.start(1);
        LiveSettings settings = Objects.requireNonNull(script.node(0).node()).liveSettings();

        List<String> unbound =
                script.inside(
                        script.node(0),
                        () ->
                                settings.statuses().stream()
                                        .filter(LiveSettings.Status::isMutable)
                                        .map(LiveSettings.Status::name)
                                        .filter(name -> !settings.isBound(name))
                                        .toList());

        // The node has no backup location, and reads the other setting when it stops.
        assertThat(unbound)
                .containsExactly(
                        "backup_interval",
                        "backup_retention",
                        "backup_throughput",
                        "stop_permit_timeout");
    }
}
