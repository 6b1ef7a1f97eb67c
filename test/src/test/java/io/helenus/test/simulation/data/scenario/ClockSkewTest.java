package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.data.CounterClients;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes whose wall clock is wrong must not push write timestamps or Paxos ballots into the future.
final class ClockSkewTest {
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final String CREATE = "INSERT INTO halves (k, v) VALUES (?, 0) IF NOT EXISTS";
    private static final String INCREMENT = "UPDATE counts SET n = n + 1 WHERE p = ?";

    private int lastKey = 1_000;

    @ParameterizedTest
    @ValueSource(longs = {DAY_MICROS, -DAY_MICROS, DAY_MICROS / 1_440})
    void onlyTheNodeWithAWrongClockRefusesToCoordinate(long skewMicros) {
        Operator.Script script = new Operator.Script(1, 3, CounterClients.TABLE);
        DataNode skewed = script.node(1);

        skewed.setClock(skewMicros);
        assertRefuses(script, skewed);
        script.cluster.simulation.runFor(60 * SECOND);
        assertWritesInThePresent(script, List.of(script.node(0), script.node(2)));
        skewed.kill(false);
        script.startAll();
        assertRefuses(script, skewed);
        script.stop(script.node(2)); // one against one, and the skewed node is in every quorum
        assertRefuses(script, skewed);
        assertWritesInThePresent(script, List.of(script.node(0)));

        skewed.setClock(0);
        assertWritesInThePresent(script, List.of(skewed));
        restartAll(script);
        assertWritesInThePresent(script, script.cluster.nodes);
    }

    /// A node that speaks internode version 2 cannot compare its clock with its peers.
    @Test
    void aWrongClockThatGoesUnnoticedAffectsOnlyThePartitionsItTouched() {
        Operator.Script script = new Operator.Script(1, 3, CounterClients.TABLE);
        DataNode skewed = script.node(1);
        skewed.kill(false);
        skewed.messagingVersion = MessagingVersion.V2;
        skewed.setClock(DAY_MICROS);
        script.startAll();
        script.client.read(skewed, Query.of(ALL, CREATE, 1));
        script.client.read(skewed, Query.of(ALL, INCREMENT, 1));
        script.cluster.simulation.runFor(60 * SECOND);
        assertThat(writeTime(script, 1) - script.node(0).wallMicros())
                .isGreaterThan(DAY_MICROS / 2);

        touchPoisonedPartitions(script, List.of(script.node(0), script.node(2)));
        assertWritesInThePresent(script, List.of(script.node(0), script.node(2)));

        skewed.setClock(0);
        skewed.messagingVersion = MessagingVersion.CURRENT;
        for (int i = 0; i < 2; i++) {
            restartAll(script);
            touchPoisonedPartitions(script, script.cluster.nodes);
            assertWritesInThePresent(script, script.cluster.nodes);
        }
    }

    /// Every acceptor has then persisted a promise limit in the future.
    @Test
    void aRestartRecoversFromAllClocksHavingBeenAhead() {
        Operator.Script script = new Operator.Script(1, 3, CounterClients.TABLE);
        script.cluster.nodes.forEach(node -> node.setClock(DAY_MICROS));
        script.cluster.simulation.runFor(5 * SECOND);
        assertWritesInThePresent(script, script.cluster.nodes);
        script.cluster.simulation.runFor(2 * SECOND);

        script.cluster.nodes.forEach(node -> node.setClock(0));
        for (int i = 0; i < 2; i++) {
            restartAll(script);
            assertWritesInThePresent(script, script.cluster.nodes);
        }
    }

    private static void restartAll(Operator.Script script) {
        script.cluster.simulation.runFor(2 * SECOND); // the latest timestamp is saved every second
        script.cluster.nodes.forEach(node -> node.kill(false));
        script.startAll();
    }

    private static void assertRefuses(Operator.Script script, DataNode node) {
        for (String statement : List.of(CREATE, INCREMENT, Operator.Script.SELECT)) {
            CqlException refusal = script.client.failure(node, Query.of(QUORUM, statement, 1));
            assertThat(refusal.code()).isEqualTo(ErrorCode.IS_BOOTSTRAPPING);
            assertThat(refusal).hasMessageContainingAll("its clock is", "the limit is 10 s");
        }
    }

    private static void touchPoisonedPartitions(Operator.Script script, List<DataNode> nodes) {
        for (DataNode node : nodes) {
            Query update = Query.of(QUORUM, "UPDATE halves SET v = 2 WHERE k = ? IF EXISTS", 1);
            assertThat(script.client.read(node, update).isApplied()).isTrue();
            script.client.read(node, Query.of(QUORUM, INCREMENT, 1));
        }
    }

    private static long writeTime(Operator.Script script, int key) {
        Query select = Query.of(QUORUM, "SELECT writetime(v) FROM halves WHERE k = ?", key);
        return script.client.read(script.node(0), select).rows().getFirst()[0];
    }

    /// Through each node, an LWT and a plain write of new keys can be deleted by the first node a moment later.
    private void assertWritesInThePresent(Operator.Script script, List<DataNode> nodes) {
        DataNode first = script.node(0);
        for (DataNode node : nodes) {
            for (String insert : List.of(CREATE, "INSERT INTO halves (k, v) VALUES (?, 0)")) {
                int key = ++lastKey;
                script.client.read(node, Query.of(QUORUM, insert, key));
                assertThat(writeTime(script, key))
                        .as("%s through %s", insert, node)
                        .isCloseTo(first.wallMicros(), within(1_000_000L));
                script.cluster.simulation.runFor(SECOND);
                script.client.read(first, Query.of(QUORUM, "DELETE FROM halves WHERE k = ?", key));
                assertThat(script.finds(first, QUORUM, key)).isFalse();
            }
        }
    }
}
