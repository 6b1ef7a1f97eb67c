package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A partition's register in `system.paxos` is overwritten with bytes that are no transaction state.
@ExtendWith(SilentNodes.class)
final class UndecodableRegisterTest {
    private static final ListRow CORRUPT = new ListRow(ListRow.NARROW, 0, 0);

    private final Operator.Script script =
            new Operator.Script(
                    1, 3, ListRow.CREATE_WIDE + ListRow.FULL, ListRow.CREATE_NARROW + ListRow.FULL);
    private final DataCluster cluster = script.cluster;
    private final UUID table =
            Objects.requireNonNull(
                            cluster.agreed
                                    .latest()
                                    .schema()
                                    .table(DataCluster.KEYSPACE, ListRow.NARROW))
                    .id();

    private void corrupt(List<DataNode> replicas) {
        script.client.read(Query.of(QUORUM, CORRUPT.append(1)));
        cluster.simulation.runFor(300 * MILLI);
        String update =
                "UPDATE system.paxos SET most_recent_commit = 0x01ff WHERE row_key = 0x00000000 AND cf_id = ";
        replicas.forEach(node -> script.client.read(node, Query.of(ONE, update + table)));
    }

    private static TransactionStatistics statistics(DataNode node) {
        return Operator.Script.process(node).coordinator().transactions().statistics();
    }

    @Test
    void itIsReplacedWithAnotherReplicasCopy() {
        corrupt(List.of(script.node(0)));

        cluster.simulation.runFor(5 * SECOND);

        assertThat(statistics(script.node(0)).count(Event.UNDECODABLE)).isOne();
        Query select =
                Query.of(
                        ONE,
                        "SELECT most_recent_commit FROM system.paxos WHERE row_key = 0x00000000");
        assertThat(script.client.read(script.node(0), select).values())
                .containsExactlyElementsOf(script.client.read(script.node(1), select).values());
        script.client.read(script.node(0), Query.of(QUORUM, CORRUPT.append(2)));
        assertThat(ListRow.scan(script.client, script.node(1), ListRow.NARROW))
                .containsExactly(1, 2);
    }

    @Test
    void withoutAnIntactCopyOnlyItsPartitionFails() {
        corrupt(cluster.nodes);
        DataNode coordinator = script.node(0);
        List<ListRow> rows =
                List.of(new ListRow(ListRow.WIDE, 1, 0), new ListRow(ListRow.WIDE, 2, 0));
        new ScriptedTransaction(script, rows, 7).send(coordinator);
        TransactionStatistics steps = statistics(coordinator);
        assertThat(cluster.simulation.runUntil(() -> steps.count(Event.LOCKED) > 0, SECOND))
                .isTrue();
        coordinator.kill(false);

        cluster.await(
                "the other locks are recovered",
                10,
                () -> TransactionScenario.isRecovered(cluster));

        DataNode other = script.node(1);
        assertThat(statistics(other).count(Event.UNDECODABLE)).isOne();
        assertThat(script.client.failure(other, Query.of(QUORUM, CORRUPT.select())))
                .hasMessageContaining("transaction state in system.paxos")
                .hasMessageContaining(ListRow.NARROW);
        String delete = "DELETE FROM system.paxos WHERE row_key = 0x00000000 AND cf_id = " + table;
        script.startAll();
        cluster.nodes.forEach(node -> script.client.read(node, Query.of(ONE, delete)));
        cluster.simulation.runFor(SECOND);
        script.client.read(Query.of(QUORUM, CORRUPT.append(2)));
        assertThat(ListRow.scan(script.client, script.node(1), ListRow.NARROW))
                .containsExactly(1, 2);
    }
}
