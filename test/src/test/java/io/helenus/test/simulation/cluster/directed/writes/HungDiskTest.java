package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The disk of node 0 completes no operation for longer than any timeout. Two healthy replicas remain.
@ExtendWith(Directed.class)
final class HungDiskTest {
    private static final int KEYS = 60;

    /// Prepares a statement on every node, which writes to its disk.
    private static void prepare(Script script, String text, Object... values) {
        script.nodes().forEach(node -> script.execute(node, ALL, text, values));
    }

    @ParameterizedTest
    @ValueSource(strings = {"periodic", "batch"})
    void noReadOrWriteFailsThroughAnyCoordinator(String syncMode, Script script) {
        script.settings.put("commitlog_sync", syncMode);
        script.start(3);
        prepare(script, Script.INSERT, -1, -1);
        prepare(script, Script.SELECT, -1);

        try (var _ = script.faults.hangDisk(script.node(0))) {
            for (int key = 0; key < KEYS; key++) {
                long begin = script.world.now();
                script.execute(script.node(key % 3), QUORUM, Script.INSERT, key, key);
                assertThat(script.value(script.node(key / 3 % 3), QUORUM, Script.SELECT, -1))
                        .isEqualTo(-1);
                assertThat(script.world.now() - begin).isLessThan(500 * MILLI);
                script.sleep(200 * MILLI);
            }
        }

        script.awaitReplay();
        for (int key = 0; key < KEYS; key++) {
            assertThat(script.finds(script.node(0), ONE, key)).isTrue();
        }
    }

    @Test
    void theNodeServesCachedRowsButAcknowledgesNoWrite(Script script) {
        script.start(1);
        SimulatedNode node = script.node(0);
        prepare(script, Script.INSERT, 0, 0);
        prepare(script, Script.SELECT, 0);

        var hang = script.faults.hangDisk(node);
        var write = script.send(node, ONE, Script.INSERT, 1, 1);
        script.sleep(SECOND);
        assertThat(script.finds(node, ONE, 0)).isTrue();
        assertThat(script.finds(node, ONE, 1)).as("a write that is not logged").isFalse();
        assertThat(write).isNotDone();

        hang.close();
        assertThat(write.join().failure()).isNull();
        node.kill();
        script.startAll();
        assertThat(script.finds(node, ONE, 1)).isTrue();
    }

    /// The simulation fails if an event loop accesses a disk.
    @Test
    void aStatementThatNoLongerFitsItsTableDoesNotBlockTheLoop(Script script) {
        script.start(3, "CREATE TABLE t (k int PRIMARY KEY, a int, b int)");
        prepare(script, "SELECT a FROM t WHERE k = ?", 0);
        script.define("ALTER TABLE t DROP a");

        assertThat(script.attempt(script.node(0), ONE, "SELECT a FROM t WHERE k = ?", 0).isOk())
                .isFalse();
    }
}
