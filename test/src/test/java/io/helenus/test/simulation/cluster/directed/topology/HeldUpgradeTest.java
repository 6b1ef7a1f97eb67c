package io.helenus.test.simulation.cluster.directed.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Upgrades from the previous release, with and without `hold_feature_level`.
@ExtendWith(Directed.class)
final class HeldUpgradeTest {
    private static final int OLD = MessagingVersion.OLDEST_PEER;
    private static final int NEW = MessagingVersion.CURRENT;
    private static final int PREVIOUS_LEVEL = FeatureLevel.OLDEST_SERVED;
    private static final int UNSET = 0;
    private static final String FINALIZE = "/v1/upgrade/finalize";

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aHoldOutlastsItsSettingAndEndsWithTheRollback(int nodes, Script script) {
        startOld(script, nodes);
        restartAll(script, NEW, PREVIOUS_LEVEL);
        script.insert(script.node(0), ConsistencyLevel.ALL, 5);
        restartAll(script, NEW, UNSET);
        assertState(script, "held", PREVIOUS_LEVEL);

        restartAll(script, OLD, UNSET);
        assertThat(script.execute(ConsistencyLevel.ALL, "SELECT k FROM kv")).hasSize(5);

        restartAll(script, NEW, UNSET);
        assertState(script, "finalized", FeatureLevel.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aHigherSettingFinalizes(int nodes, Script script) {
        startOld(script, nodes);
        restartAll(script, NEW, PREVIOUS_LEVEL);
        assertState(script, "held", PREVIOUS_LEVEL);
        restartAll(script, NEW, FeatureLevel.CURRENT);
        assertState(script, "finalized", FeatureLevel.CURRENT);
    }

    @Test
    void finalizingNeedsEveryNodeUpAndUpgraded(Script script) {
        startOld(script, 3);
        SimulatedNode last = script.node(2);
        restart(script, script.node(0), NEW, UNSET);
        restart(script, script.node(1), NEW, UNSET);
        assertState(script, "in_progress", PREVIOUS_LEVEL);
        assertThat(script.scenario.admin.post(script.node(0), FINALIZE).error())
                .contains("409", last.address(), "older release");

        restart(script, last, NEW, PREVIOUS_LEVEL);
        script.stop(last);
        assertThat(script.scenario.admin.post(script.node(0), FINALIZE).error())
                .contains("409", last.address(), "is down");
        script.startAll();
        assertState(script, "held", PREVIOUS_LEVEL);

        script.post(script.node(0), FINALIZE);
        assertState(script, "finalized", FeatureLevel.CURRENT);
        restart(script, last, NEW, PREVIOUS_LEVEL);
        script.post(last, FINALIZE);
        assertState(script, "finalized", FeatureLevel.CURRENT);
    }

    @Test
    void aHoldOutlastsTheOnlyNodeWithTheSetting(Script script) {
        startOld(script, 4);
        SimulatedNode holder = script.node(3);
        restart(script, holder, NEW, PREVIOUS_LEVEL);
        for (int i = 0; i < 3; i++) {
            restart(script, script.node(i), NEW, UNSET);
        }
        var _ = script.topology.beginDecommission(holder);
        script.await("the node has left", 300, () -> script.cluster.state().nodes().size() == 3);
        script.sleep(10 * World.SECOND);
        assertThat(script.get(script.node(0), "/v1/upgrade").text("state")).isEqualTo("held");
    }

    private static void startOld(Script script, int nodes) {
        script.version = _ -> OLD;
        script.start(nodes);
    }

    private static void restartAll(Script script, int version, int hold) {
        script.nodes().forEach(node -> restart(script, node, version, hold));
    }

    private static void restart(Script script, SimulatedNode node, int version, int hold) {
        script.stop(node);
        script.version = _ -> version;
        script.settings.put("hold_feature_level", String.valueOf(hold));
        script.startAll();
    }

    private static void assertState(Script script, String state, int level) {
        for (SimulatedNode node : script.nodes()) {
            Json.Members status = script.get(node, "/v1/upgrade");
            assertThat(status.text("state")).isEqualTo(state);
            assertThat(status.whole("feature_level")).isEqualTo(level);
        }
    }
}
