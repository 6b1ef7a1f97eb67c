package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A consumer takes a position, scans the table and reads the feed, while writes are in flight. It must get every write that
/// is acknowledged.
@Tag("ci")
@ExtendWith(Directed.class)
final class FeedSnapshotTest {
    private static final String TABLE = "CREATE TABLE fed (k int PRIMARY KEY, v int)";
    private static final String ENABLE = "ALTER TABLE fed WITH cdc = {'enabled': true}";
    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (%d, 1)";
    private static final int KEYS = 12;

    enum Write {
        PLAIN(INSERT, false),
        BATCH(
                "BEGIN BATCH " + INSERT + "; INSERT INTO kv (k, v) VALUES (-1, 1); APPLY BATCH",
                false),
        LWT(INSERT + " IF NOT EXISTS", false),
        TRANSACTIONAL(INSERT, true),
        TRANSACTION("BEGIN TRANSACTION " + INSERT + "; COMMIT TRANSACTION", true);

        final String statement;
        final String table;

        Write(String statement, boolean isTransactional) {
            this.statement = statement;
            table = isTransactional ? TABLE + " WITH transactional_mode = 'full'" : TABLE;
        }
    }

    private final Set<Integer> acknowledged = new TreeSet<>();
    private final Set<Integer> consumed = new TreeSet<>();

    @ParameterizedTest
    @EnumSource
    void writesWaitAtAPausedCoordinatorWhileTheFeedIsEnabled(Write write, Script script) {
        script.start(3, write.table);
        Object position = snapshotWithAPausedCoordinator(script, write, 12 * SECOND);
        script.sleep(15 * SECOND);
        send(script, script.node(2), write, KEYS, KEYS);
        assertNothingIsMissed(script, position);
    }

    /// The writes have left their coordinator before the feed was enabled.
    @ParameterizedTest
    @EnumSource
    void writesAreDelayedInTheNetworkWhileTheFeedIsEnabled(Write write, Script script) {
        script.start(4, write.table);
        try (var _ =
                script.faults.filter(
                        frame -> isWrite(frame) ? 800 * MILLI : MessageFilter.DELIVER)) {
            send(script, script.node(3), write, 0, KEYS);
            script.sleep(write == Write.BATCH ? 900 * MILLI : 100 * MILLI);
        }
        script.define(ENABLE);
        Object position = snapshot(script, script.node(0));
        script.sleep(10 * SECOND);
        send(script, script.node(3), write, KEYS, KEYS);
        assertNothingIsMissed(script, position);
    }

    /// One replica has the write before the position is taken, and an unfenced one completes its quorum later.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theConsumerReachesNeitherTheCoordinatorNorOneReplica(int prompt, Script script) {
        script.start(4, TABLE, ENABLE);
        SimulatedNode coordinator = script.topology.nonReplica(0);
        List<SimulatedNode> replicas = script.topology.replicas(0);
        SimulatedNode unfenced = replicas.get(1);
        Object position;
        try (var _ =
                        script.faults.fail(frame ->
                                (frame.to().equals(coordinator.host)
                                                && frame.verb() == Verb.CHANGE_DRAIN)
                                        || (frame.to().equals(unfenced.host)
                                                && frame.verb() == Verb.CHANGE_FENCE));
                var _ =
                        script.faults.filter(frame ->
                                isWrite(frame) && !frame.to().equals(replicas.get(prompt).host)
                                        ? 1_800 * MILLI
                                        : MessageFilter.DELIVER)) {
            send(script, coordinator, Write.PLAIN, 0, 1);
            script.sleep(50 * MILLI);
            position = position(script, replicas.getFirst());
        }
        script.sleep(500 * MILLI); // until the nodes have reconnected
        consume(script, unfenced, "SELECT k FROM fed");
        script.sleep(5 * SECOND);
        send(script, coordinator, Write.PLAIN, KEYS, KEYS);
        assertNothingIsMissed(script, position);
    }

    @Test
    void aRestartedReplicaStillFailsAWriteFromBeforeTheFeed(Script script) {
        script.start(3, TABLE);
        Object position = snapshotWithAPausedCoordinator(script, Write.PLAIN, 15 * SECOND);
        for (int i = 0; i < 2; i++) {
            script.node(i).losePower();
            script.node(i).start();
        }
        script.sleep(20 * SECOND);
        send(script, script.node(2), Write.PLAIN, KEYS, KEYS);
        assertNothingIsMissed(script, position);
    }

    @Test
    void aPositionTakesUnderASecondWithANodeDown(Script script) {
        script.start(3, TABLE, ENABLE);
        script.stop(script.node(2));
        send(script, script.node(0), Write.PLAIN, 0, KEYS);
        script.sleep(100 * MILLI);
        long begun = script.world.now();
        Object position = snapshot(script, script.node(1));
        assertThat(script.world.now() - begun).isLessThan(SECOND);
        assertNothingIsMissed(script, position);
    }

    private Object snapshotWithAPausedCoordinator(Script script, Write write, long pause) {
        SimulatedNode coordinator = script.node(2);
        send(script, coordinator, write, -KEYS, KEYS); // opens the connections
        script.sleep(SECOND);
        long resumption = script.world.now() + pause;
        coordinator.process().pause(pause);
        send(script, coordinator, write, 0, KEYS);
        var _ = script.fork(() -> script.execute(script.node(0), QUORUM, ENABLE));
        script.sleep(2 * SECOND);
        // The first horizon takes longer than a query waits for it.
        script.execute(script.node(0), QUORUM, "SELECT k FROM CHANGES OF fed");
        script.sleep(3 * SECOND);
        Object position = snapshot(script, script.node(0));
        assertThat(script.world.now()).as("the end of the scan").isLessThan(resumption);
        return position;
    }

    private static boolean isWrite(MessageFilter.Frame frame) {
        return frame.verb() == Verb.WRITE && !frame.isResponse();
    }

    private void send(
            Script script, SimulatedNode coordinator, Write write, int firstKey, int keys) {
        for (int i = 0; i < keys; i++) {
            int key = firstKey + i;
            var _ =
                    script.fork(() ->
                            script.attempt(coordinator, QUORUM, write.statement.formatted(key))
                                            .isOk()
                                    && acknowledged.add(key));
        }
    }

    private static Object position(Script script, SimulatedNode node) {
        return script.value(
                node, QUORUM, "SELECT position() FROM CHANGES OF fed SINCE now() WITH HEARTBEAT");
    }

    private Object snapshot(Script script, SimulatedNode node) {
        Object position = position(script, node);
        consume(script, node, "SELECT k FROM fed");
        return position;
    }

    private void consume(Script script, SimulatedNode node, String query, Object... values) {
        script.execute(node, QUORUM, query, values)
                .forEach(row -> consumed.add((Integer) row.getFirst()));
    }

    private void assertNothingIsMissed(Script script, Object position) {
        script.sleep(10 * SECOND);
        consume(script, script.node(0), "SELECT k FROM CHANGES OF fed SINCE ?", position);
        assertThat(acknowledged).anyMatch(key -> key >= 0).isSubsetOf(consumed);
    }
}
