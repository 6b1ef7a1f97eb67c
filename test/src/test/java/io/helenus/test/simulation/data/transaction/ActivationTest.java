package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.schema.options.TransactionalMode.ENABLING;
import static io.helenus.engine.schema.options.TransactionalMode.FULL;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Switches `transactional_mode` on a table that has had plain writes, on four nodes with replication factor 3.
@ExtendWith(SilentNodes.class)
final class ActivationTest {
    private static final ListRow ROW = new ListRow(ListRow.NARROW, 1, 0);
    private static final String ON = "ALTER TABLE narrow" + ListRow.FULL;
    private static final String OFF = "ALTER TABLE narrow WITH transactional_mode = 'off'";

    private final Operator.Script script =
            new Operator.Script(1, 4, ListRow.CREATE_WIDE + ListRow.FULL, ListRow.CREATE_NARROW);
    private final DataCluster cluster = script.cluster;
    private final List<DataNode> replicas = cluster.replicas(ROW.p());
    private final DataNode outsider =
            cluster.nodes.stream()
                    .filter(node -> !replicas.contains(node))
                    .findFirst()
                    .orElseThrow();

    private TransactionalMode mode() {
        return ListClients.narrowMode(cluster.agreed.latest().schema());
    }

    private void awaitActivation() {
        assertThat(cluster.simulation.runUntil(() -> mode() == FULL, 120 * SECOND)).isTrue();
    }

    /// No other node receives the write.
    private void appendLocally(DataNode coordinator, ConsistencyLevel level, int value) {
        cluster.setLostWrites(1);
        script.client.read(coordinator, Query.of(level, ROW.append(value)));
        cluster.setLostWrites(0);
    }

    /// A scan at `ONE` reads the coordinator's own copy.
    private void assertOnEveryReplica(Integer... values) {
        Query scan =
                Query.of(
                        ONE,
                        "SELECT l FROM narrow WHERE token(p) >= token(?) AND token(p) <= token(?)",
                        ROW.p(),
                        ROW.p());
        for (DataNode replica : replicas) {
            var answer = script.client.read(replica, scan);
            assertThat(answer.rows()).as("on %s", replica).hasSize(1);
            assertThat(answer.list(0, 0)).as("on %s", replica).containsExactlyInAnyOrder(values);
        }
    }

    @Test
    void aWriteThatOneReplicaHasIsRepairedFirst() {
        script.disableHints();
        appendLocally(replicas.getFirst(), ONE, 1);

        cluster.schema.apply(ON);
        awaitActivation();

        assertOnEveryReplica(1);
    }

    @Test
    void aWriteThatIsOnlyAHintIsReplayedFirst() {
        appendLocally(outsider, ANY, 1);

        cluster.schema.apply(ON);
        awaitActivation();

        assertOnEveryReplica(1);
    }

    @Test
    void aLoggedBatchWhoseCoordinatorDiedIsReplayedFirst() {
        cluster.setLostWrites(1);
        String batch =
                "BEGIN BATCH %s; %s; APPLY BATCH"
                        .formatted(ROW.append(1), "INSERT INTO halves (k, v) VALUES (2, 2)");
        script.disableHints();
        script.client.failure(outsider, Query.of(QUORUM, batch));
        outsider.kill(false);
        outsider.start();
        cluster.setLostWrites(0);

        cluster.schema.apply(ON);
        awaitActivation();

        assertOnEveryReplica(1);
    }

    @Test
    void itWaitsForANodeThatIsDownAndSurvivesRestarts() {
        appendLocally(outsider, ANY, 1);
        cluster.simulation.runFor(SECOND);
        script.stop(outsider);

        cluster.schema.apply(ON);
        cluster.simulation.runFor(30 * SECOND);
        assertThat(mode()).isEqualTo(ENABLING);
        replicas.forEach(node -> node.kill(false));
        cluster.nodes.forEach(DataNode::start);
        awaitActivation();

        assertOnEveryReplica(1);
    }

    /// The write comes after the repair of the first attempt has begun.
    @Test
    void switchingOffAndOnAgainStartsOver() {
        script.disableHints();
        boolean[] isRepairing = {false};
        cluster.observe((_, _, message) -> isRepairing[0] |= message.verb() == Verb.READ_DIGEST);
        cluster.schema.apply(ON);
        assertThat(cluster.simulation.runUntil(() -> isRepairing[0], 30 * SECOND)).isTrue();

        cluster.schema.apply(OFF);
        cluster.schema.apply(ON);
        cluster.simulation.runFor(SECOND);

        assertThat(mode()).isEqualTo(ENABLING);
        awaitActivation();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE narrow SET last = 1 WHERE p = 1",
                "UPDATE narrow SET l = [] WHERE p = 1",
                "DELETE FROM narrow WHERE p = 1"
            })
    void aTransactionSupersedesAFutureTimestamp(String earlier) {
        long future = outsider.wallMicros() + TimeUnit.DAYS.toMicros(400);
        script.client.read(outsider, Query.of(QUORUM, earlier).at(future));
        cluster.schema.apply(ON);
        awaitActivation();
        cluster.await("all have the schema", 10, cluster.agreed::isFollowed);

        script.client.read(new ScriptedTransaction(script, List.of(ROW), 2).query());
        script.client.read(Query.of(QUORUM, ROW.append(3)));

        assertThat(ListRequest.Version.of(script.client.read(Query.of(ONE, ROW.select())), 0, 0))
                .isEqualTo(new ListRequest.Version(List.of(2, 3), 3));
    }

    @Test
    void aCommittedTransactionIsFinishedAfterTheModeIsSwitchedOff() {
        cluster.schema.apply(ON);
        awaitActivation();
        cluster.await("all have the schema", 10, cluster.agreed::isFollowed);
        ScriptedTransaction transaction =
                new ScriptedTransaction(script, List.of(ROW, new ListRow(ListRow.WIDE, 2, 0)), 1);
        TransactionStatistics statistics =
                process(outsider).coordinator().transactions().statistics();
        transaction.send(outsider);
        assertThat(cluster.simulation.runUntil(() -> statistics.count(Event.COMMITTED) > 0, SECOND))
                .isTrue();

        cluster.schema.apply(OFF);
        cluster.schema.apply(OFF.replace(ListRow.NARROW, ListRow.WIDE));
        cluster.nodes.forEach(node -> node.follow(cluster.agreed.latest()));
        cluster.nodes.forEach(node -> node.kill(false));
        script.startAll();
        cluster.simulation.runFor(5 * SECOND);

        assertThat(transaction.appliedRows(replicas.getFirst())).isEqualTo(2);
        cluster.await(
                "no lock or record is left", 10, () -> TransactionScenario.isRecovered(cluster));
    }
}
