package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.awaitRecovery;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAt;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.append;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.scan;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A partition's register in `system.paxos` is overwritten with bytes that are no transaction state.
@ExtendWith(Directed.class)
final class UndecodableRegisterTest {
    private static void startCorrupt(Script script, int replicas) {
        script.start(3, createTable("x") + FULL, createTable("y") + FULL);
        script.execute(QUORUM, append("x", 0, 1));
        script.sleep(300 * MILLI);
        for (int i = 0; i < replicas; i++) {
            onRegister(script, i, "UPDATE system.paxos SET most_recent_commit = 0x01ff");
        }
    }

    private static List<List<Object>> onRegister(Script script, int node, String statement) {
        UUID table = script.table(script.node(node), "x").name().id();
        return script.execute(
                script.node(node),
                ONE,
                statement + " WHERE row_key = 0x00000000 AND cf_id = " + table);
    }

    private static long undecodable(SimulatedNode node) {
        return node.node().transactions().statistics().count(Event.UNDECODABLE);
    }

    @Test
    void itIsReplacedWithAnotherReplicasCopy(Script script) {
        startCorrupt(script, 1);
        script.sleep(5 * SECOND);

        assertThat(undecodable(script.node(0))).isOne();
        String select = "SELECT most_recent_commit FROM system.paxos";
        assertThat(onRegister(script, 0, select)).isEqualTo(onRegister(script, 1, select));
        script.execute(script.node(0), QUORUM, append("x", 0, 2));
        assertThat(scan(script, "x")).containsExactly(1, 2);
    }

    @Test
    void withoutAnIntactCopyOnlyItsPartitionFails(Script script) {
        startCorrupt(script, 3);
        killAt(script, script.node(0), Event.LOCKED, transaction(7, 2, "y")).close();
        awaitRecovery(script, 10);
        assertThat(undecodable(script.node(1))).isOne();
        assertThat(script.failure(script.node(1), QUORUM, "SELECT l FROM x WHERE p = 0").message())
                .contains("transaction state in system.paxos", "ks.x");
        // The log has only the token.
        String byToken =
                "SELECT cf_id FROM system.paxos WHERE token(row_key) = -3485513579396041028";
        assertThat(script.execute(script.node(1), ONE, byToken))
                .contains(onRegister(script, 1, "SELECT cf_id FROM system.paxos").getFirst());

        script.startAll();
        for (int i = 0; i < 3; i++) {
            onRegister(script, i, "DELETE FROM system.paxos");
        }
        script.sleep(SECOND);
        script.execute(QUORUM, append("x", 0, 2));
        assertThat(scan(script, "x")).containsExactly(1, 2);
    }
}
