package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A coordinator dies in a transaction, and recovery gets no message through until two nodes have replaced two others.
/// Locks, record and request token must have moved with their ranges.
@ExtendWith(SilentNodes.class)
final class RangeMovementTest {
    private static final List<ListRow> ROWS =
            ListRow.all(5).stream().filter(row -> row.c() == 0).toList();

    @ParameterizedTest
    @CsvSource({"1, LOCKED", "1, COMMITTED", "3, COMMITTED"})
    void theNewReplicasEndTheTransaction(int replicationFactor, Event lastStep) {
        run(1, replicationFactor, lastStep);
    }

    @Tag("ci")
    @Test
    void itFailsIfPaxosStateIsNotStreamed() {
        InjectedBug bug =
                new InjectedBug(
                        "registers are not streamed",
                        "replication/sync/PaxosStateFilter.java",
                        "return selected.isEmpty() ? null : selected.finish();",
                        "return null;");

        assertThatThrownBy(() -> BugInjector.run(bug, SingleReplicas.class, 1))
                .hasMessageContaining("rows after recovery");
    }

    public static final class SingleReplicas implements LongConsumer {
        @Override
        public void accept(long seed) {
            run(seed, 1, Event.COMMITTED);
        }
    }

    private static void run(long seed, int replicationFactor, Event lastStep) {
        Operator.Script script =
                new Operator.Script(
                        seed,
                        3,
                        ListRow.CREATE_WIDE + ListRow.FULL,
                        ListRow.CREATE_NARROW + ListRow.FULL);
        DataCluster cluster = script.cluster;
        if (replicationFactor != DataCluster.REPLICAS) {
            script.beginAlter(replicationFactor);
            script.awaitMovement();
        }
        ScriptedTransaction transaction = new ScriptedTransaction(script, ROWS, 7);
        DataNode coordinator = script.node(0);
        TransactionStatistics steps =
                process(coordinator).coordinator().transactions().statistics();
        transaction.send(coordinator);
        assertThat(cluster.simulation.runUntil(() -> steps.count(lastStep) > 0, SECOND)).isTrue();
        cluster.setLostRequests(Verb.PAXOS);
        cluster.network.loseAllFrom(coordinator.index);
        coordinator.kill(false);
        script.startAll();

        for (DataNode old : List.of(script.node(1), coordinator)) {
            script.beginBootstrap();
            script.awaitMovement();
            process(old).leave(old.hostId());
            script.awaitMovement();
        }
        assertThat(transaction.appliedRows(script.node(0))).isLessThan(ROWS.size());
        cluster.setLostRequests(null);
        cluster.simulation.runFor(5 * SECOND);

        assertThat(transaction.appliedRows(script.node(0)))
                .as("rows after recovery")
                .isEqualTo(lastStep == Event.COMMITTED ? ROWS.size() : 0);
        cluster.await(
                "no lock or record is left", 10, () -> TransactionScenario.isRecovered(cluster));
        script.client.read(transaction.query());
        for (ListRow row : ROWS) {
            assertThat(script.client.read(Query.of(QUORUM, row.select())).list(0, 0))
                    .as("%s after a retry", row)
                    .containsExactly(7);
        }
    }
}
