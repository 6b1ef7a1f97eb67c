package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node restarts repeatedly while the stored limit of its change clock is ahead of the wall clock.
@Tag("ci")
@ExtendWith(Directed.class)
final class CrashLoopTest {
    private static final String TABLE =
            "CREATE TABLE fed (k int PRIMARY KEY, v int, l list<int>) WITH cdc = {'enabled': true}";
    private static final String APPEND = "UPDATE fed SET v = ?, l = l + ? WHERE k = 0 IF v != -1";
    private static final int RELEASE_BYTES = 16;

    private static void restart(Script script, SimulatedNode node) {
        node.kill();
        node.start();
        script.awaitMoment("the node serves", node::isServing);
    }

    private static List<Object> changes(Script script) {
        return script.execute(QUORUM, "SELECT v FROM CHANGES OF fed").stream()
                .map(List::getFirst)
                .filter(Objects::nonNull)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "full"})
    void conditionalWritesStayInOrder(String mode, Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(1, TABLE + " AND transactional_mode = '%s'".formatted(mode));
        SimulatedNode node = script.node(0);

        for (int v = 0; v < 45; v += 3) {
            script.execute(node, QUORUM, APPEND, v, List.of(v));
            restart(script, node);
            var interrupted = script.send(node, QUORUM, APPEND, v + 1, List.of(v + 1));
            script.sleep((4_000 + 200 * v) * MICRO);
            restart(script, node);
            interrupted.join();
            script.execute(node, QUORUM, APPEND, v + 2, List.of(v + 2));
            script.sleep(15 * SECOND); // until its holds are resolved
        }

        assertThat(changes(script))
                .isEqualTo(script.value(node, SERIAL, "SELECT l FROM fed WHERE k = 0"));
    }

    /// After an idle period, neither the old limit nor the wall clock is near the time of the interrupted write.
    @ParameterizedTest
    @ValueSource(strings = {"off", "full"})
    void aSingleNodeKeepsTheOrderIfItsClockStepsBack(String mode, Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(1, TABLE + " AND transactional_mode = '%s'".formatted(mode));
        SimulatedNode node = script.node(0);

        for (int v = 0; v < 60; v += 2) {
            script.sleep(90 * SECOND);
            var interrupted = script.send(node, QUORUM, APPEND, v, List.of(v));
            script.sleep(200L * v * MICRO);
            node.kill();
            node.host.setClockError(-3_600 * SECOND);
            script.startAll();
            interrupted.join();
            script.execute(node, QUORUM, APPEND, v + 1, List.of(v + 1));
            node.host.setClockError(0);
        }
        script.sleep(15 * SECOND);

        assertThat(changes(script))
                .isEqualTo(script.value(node, SERIAL, "SELECT l FROM fed WHERE k = 0"));
    }

    /// The node misses the release of many more holds than it resolves at once.
    @Test
    void manyStoredHoldsAreResolvedWithoutPauses(Script script) {
        int writes = 200;
        script.disableHints();
        script.start(3, TABLE);
        SimulatedNode holder = script.node(0);
        try (var _ =
                script.faults.drop(frame ->
                        frame.to().equals(holder.host)
                                && frame.isRequest(Verb.CHANGE_HOLD)
                                && frame.payloadBytes() == RELEASE_BYTES)) {
            String insert = "INSERT INTO fed (k, v) VALUES (?, 0) IF NOT EXISTS";
            IntStream.range(0, writes)
                    .mapToObj(k -> script.send(script.node(1), QUORUM, insert, k))
                    .toList()
                    .forEach(write -> assertThat(write.join().isOk()).isTrue());
            holder.kill();
        }
        script.sleep(5 * SECOND);
        script.startAll();
        script.sleep(70 * SECOND); // past the recovery after the crash

        assertThat(changes(script)).hasSize(writes);
    }

    /// The interrupted write gets its time from a fast clock, whose node does not take part in the next write.
    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 30", "60, 25"})
    void aWriteFollowsACommitThatNoReplicaHasAcknowledged(
            int idleSeconds, int backSeconds, Script script) {
        script.usePeriodicCommitLog();
        script.disableHints();
        script.start(3, TABLE);
        SimulatedNode fast = script.node(0);
        SimulatedNode coordinator = script.node(1);
        SimulatedNode third = script.node(2);

        for (int v = 0; v < 30; v += 3) {
            script.execute(coordinator, QUORUM, APPEND, v, List.of(v));
            script.sleep(idleSeconds * SECOND);
            script.scenario.health.setClockError(fast, 9 * SECOND);
            script.writeOnlyTo(fast, "DELETE FROM fed WHERE k = 1");
            script.scenario.health.setClockError(fast, 0);
            boolean[] commits = {false};
            try (var _ =
                    script.faults.drop(frame -> {
                        commits[0] |= frame.isRequest(Verb.WRITE, Verb.EARLY_COMMIT);
                        return frame.isRequest(Verb.CHANGE_HOLD) && frame.to().equals(third.host);
                    })) {
                var interrupted = script.send(coordinator, QUORUM, APPEND, v + 1, List.of(v + 1));
                script.awaitMoment("the commit", () -> commits[0]);
                script.sleep(25L * v * MICRO);
                script.nodes().forEach(SimulatedNode::kill);
                interrupted.join();
            }
            script.nodes().forEach(node -> node.host.setClockError(-backSeconds * SECOND));
            coordinator.start();
            third.start();
            script.awaitMoment(
                    "a quorum",
                    () ->
                            coordinator.isServing()
                                    && third.isServing()
                                    && script.sees(coordinator, third));
            script.sleep(backSeconds > 0 ? 2 * SECOND : 0); // until the clocks are verified
            script.execute(coordinator, QUORUM, APPEND, v + 2, List.of(v + 2));
            script.nodes().forEach(node -> node.host.setClockError(0));
            script.startAll();
            script.sleep(15 * SECOND);

            assertThat(changes(script))
                    .isEqualTo(script.value(third, SERIAL, "SELECT l FROM fed WHERE k = 0"));
        }
    }

    /// A coordinator that is no replica does not raise its limit, and at `ANY` it reads no other clock.
    @Test
    void aCoordinatorNeverRepeatsAChangeId(Script script) {
        script.start(3, TABLE);
        script.topology.alter(1);
        SimulatedNode coordinator = script.topology.nonReplica(0);
        script.scenario.health.setClockError(coordinator, 9 * SECOND);
        script.execute(coordinator, QUORUM, "SELECT v FROM CHANGES OF fed");
        script.scenario.health.setClockError(coordinator, 0);

        for (int v = 0; v < 2; v++) {
            restart(script, coordinator);
            script.awaitAllUp();
            script.execute(coordinator, ANY, "UPDATE fed SET v = ? WHERE k = 0", v);
        }

        assertThat(changes(script)).containsExactlyInAnyOrder(0, 1);
    }
}
