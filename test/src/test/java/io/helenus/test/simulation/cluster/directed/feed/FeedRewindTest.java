package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// All nodes restart with their clocks set back, so that a consumer's position is in the future.
@Tag("ci")
@ExtendWith(Directed.class)
final class FeedRewindTest {
    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (0, ?)";

    /// @return the consumer's position
    private static Object readAndSetBack(Script script, int seconds) {
        return readAndSetBack(script, Map.of("dc1", 4), seconds);
    }

    private static Object readAndSetBack(Script script, Map<String, Integer> sizes, int seconds) {
        script.disableHints();
        script.start(
                sizes, "CREATE TABLE fed (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}");
        script.sleep(seconds * SECOND);
        script.execute(QUORUM, INSERT, 1);
        Object position =
                script.value(script.node(0), QUORUM, "SELECT position() FROM CHANGES OF fed");
        script.nodes().forEach(SimulatedNode::kill);
        script.nodes().forEach(node -> node.host.setClockError(-seconds * SECOND));
        script.startAll();
        return position;
    }

    /// A node checks its change clock only after the first use of a feed.
    private static void useFeed(Script script) {
        script.attempt(script.node(0), QUORUM, "SELECT v FROM CHANGES OF fed");
        script.sleep(3 * SECOND);
    }

    private static List<Object> operationsSince(Script script, Object position) {
        String query = "SELECT operation() FROM CHANGES OF fed SINCE ?";
        return script.execute(script.node(0), LOCAL_QUORUM, query, position).stream()
                .map(List::getFirst)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"50, insert, 1", "80, load, 4", "110, load, 4", "400, load, 4"})
    void aConsumerGetsTheNextWriteOrALoadEvent(
            int seconds, String expected, int count, Script script) {
        Object position = readAndSetBack(script, seconds);
        useFeed(script);
        script.execute(QUORUM, INSERT, 2);
        script.sleep((seconds + 90) * SECOND);
        script.stop(script.node(3));

        assertThat(operationsSince(script, position)).containsOnly(expected).hasSize(count);
    }

    @Test
    void anUnwrittenEventSurvivesARestart(Script script) {
        script.usePeriodicCommitLog();
        Object position = readAndSetBack(script, 200);
        useFeed(script);
        for (int restart = 0; restart < 2; restart++) {
            script.nodes().forEach(SimulatedNode::losePower);
            script.sleep(300 * SECOND);
            script.startAll();
            useFeed(script);
            script.sleep(10 * SECOND);

            assertThat(operationsSince(script, position))
                    .containsOnly("load")
                    .hasSameSizeAs(script.nodes());
        }
    }

    @Test
    void aDecommissionHandsTheEventOver(Script script) {
        Object position = readAndSetBack(script, 200);
        useFeed(script);
        assertThat(script.topology.beginDecommission(script.node(3)).join().error()).isNull();
        script.sleep(20 * SECOND);
        assertThat(
                        script.nodes().subList(0, 3).stream()
                                .flatMap(node ->
                                        script.get(node, "/v1/tasks").objects("owed").stream()))
                .filteredOn(each -> each.text("kind").equals("rewind_event"))
                .extracting(each -> each.text("owed_by"))
                .containsExactly("node", "node", "node", "node");
        script.sleep(300 * SECOND);
        assertThat(operationsSince(script, position)).containsOnly("load");
    }

    @Test
    void aDataCentreGetsTheEventWhileTheOtherIsDown(Script script) {
        Object position = readAndSetBack(script, Map.of("dc1", 3, "dc2", 3), 150);
        useFeed(script);
        String where = "SELECT data_center FROM system.local";
        Object local = script.value(script.node(0), QUORUM, where);
        script.nodes().stream()
                .filter(node -> !script.value(node, QUORUM, where).equals(local))
                .toList()
                .forEach(script::stop);
        script.sleep(300 * SECOND);

        assertThat(operationsSince(script, position)).containsExactly("load", "load", "load");
    }

    @Test
    void restartsAfterTheEventKeepTheOrder(Script script) {
        Object position = readAndSetBack(script, 75);
        for (int v = 0; v < 40; v++) {
            useFeed(script);
            script.node(v % 4).kill();
            script.startAll();
            script.execute(QUORUM, INSERT, v);
        }

        List<Object> operations = operationsSince(script, position);
        assertThat(
                        script
                                .execute(QUORUM, "SELECT v FROM CHANGES OF fed SINCE ?", position)
                                .stream()
                                .skip(operations.lastIndexOf("load") + 1)
                                .map(row -> (Integer) row.getFirst())
                                .toList())
                .hasSizeGreaterThan(20)
                .isSorted()
                .endsWith(39);
    }

    @Test
    void aDelayedEventFollowsTheHorizon(Script script) {
        readAndSetBack(script, 100);
        Object position;
        try (var _ = script.faults.drop(Verb.WRITE)) {
            useFeed(script);
            script.sleep(200 * SECOND);
            position =
                    script.value(
                            script.node(0),
                            QUORUM,
                            "SELECT position() FROM CHANGES OF fed SINCE now() WITH HEARTBEAT");
        }
        script.sleep(150 * SECOND);

        assertThat(operationsSince(script, position)).containsOnly("load");
    }
}
