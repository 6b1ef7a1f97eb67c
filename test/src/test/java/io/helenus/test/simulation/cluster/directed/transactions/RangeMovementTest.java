package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.awaitRecovery;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAt;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.scan;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A coordinator dies in a transaction, and recovery gets no message through until two nodes have replaced two others.
/// Locks, record and request token must have moved with their ranges.
@ExtendWith(Directed.class)
final class RangeMovementTest {
    /// So many that no node has them all and can recover without a message.
    private static final int ROWS = 32;

    private static final String TRANSACTION = transaction(7, ROWS / 2, "x", "y");

    @ParameterizedTest
    @CsvSource({"1, LOCKED", "1, COMMITTED", "3, COMMITTED"})
    void theNewReplicasEndTheTransaction(int factor, Event lastStep, Script script) {
        script.shortenTimeouts();
        script.start(3);
        script.topology.alter(factor);
        script.define(createTable("x") + FULL, createTable("y") + FULL);
        // The only replica of the home could commit without a message.
        SimulatedNode home = script.topology.replicas(homePartition()).getFirst();
        SimulatedNode coordinator = script.node(home.equals(script.node(0)) ? 1 : 0);
        try (var _ = killAt(script, coordinator, lastStep, TRANSACTION)) {
            script.startAll();
            for (SimulatedNode old : List.of(home, coordinator)) {
                script.topology.beginBootstrap();
                script.topology.awaitMovement();
                assertThat(script.topology.beginDecommission(old).join().error()).isNull();
                script.topology.awaitMovement();
            }
            assertThat(scan(script, "x", "y")).hasSizeLessThan(ROWS);
        }
        script.sleep(5 * SECOND);

        assertThat(scan(script, "x", "y"))
                .as("rows after recovery")
                .hasSize(lastStep == Event.COMMITTED ? ROWS : 0);
        awaitRecovery(script, 10);
        script.execute(QUORUM, TRANSACTION);
        for (int p = 0; p < ROWS / 2; p++) {
            for (String table : List.of("x", "y")) {
                assertThat(script.execute(QUORUM, "SELECT l FROM " + table + " WHERE p = ?", p))
                        .as("after a retry")
                        .hasToString("[[[7]]]");
            }
        }
    }

    private static int homePartition() {
        return IntStream.range(0, ROWS / 2)
                .boxed()
                .max(Comparator.comparingLong(RangeMovementTest::token))
                .orElseThrow();
    }

    private static long token(int partition) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(partition).array();
        return Murmur3Token.of(key, 0, key.length);
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "registers are not streamed",
                        0,
                        "",
                        "replication/sync/PaxosStateFilter.java",
                        "return selected.isEmpty() ? null : selected.finish();",
                        "return null;"),
                "rows after recovery",
                getClass(),
                "theNewReplicasEndTheTransaction",
                1,
                Event.COMMITTED);
    }
}
