package io.helenus.test.simulation.data.transaction;

import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Cuts a coordinator off after its first message of a transaction, then after its second, and so on.
@ExtendWith(SilentNodes.class)
final class CoordinatorDeathTest {
    /// A replica stops watching a partition up to two seconds after its release.
    private static final int RECOVERY_SECONDS = 7;

    private static final List<ListRow> ROWS =
            List.of(
                    new ListRow(ListRow.WIDE, 1, 0),
                    new ListRow(ListRow.WIDE, 2, 0),
                    new ListRow(ListRow.NARROW, 3, 0));

    private final Operator.Script script =
            new Operator.Script(
                    1, 4, ListRow.CREATE_WIDE + ListRow.FULL, ListRow.CREATE_NARROW + ListRow.FULL);
    private final DataCluster cluster = script.cluster;
    private final DataNode coordinator = script.node(0);
    private int messagesLeft;

    @Test
    void theOtherNodesFinishOrAbortTheTransactionWithinSeconds() {
        cluster.observe((by, _, message) -> {
            if (by == coordinator && StepAmbush.isStep(message) && --messagesLeft == 0) {
                cutOff();
            }
        });
        List<Long> outcomes = new ArrayList<>();
        for (int messages = 1; messagesLeft <= 0; messages++) {
            messagesLeft = messages;
            ScriptedTransaction transaction = new ScriptedTransaction(script, ROWS, messages);
            transaction.send(coordinator);
            cluster.simulation.runFor(RECOVERY_SECONDS * SECOND);

            assertThat(TransactionScenario.isRecovered(cluster))
                    .as("after %d messages", messages)
                    .isTrue();
            cluster.network.healAll();
            script.startAll();
            long applied = transaction.appliedRows(script.node(1));
            assertThat(applied)
                    .as("after %d messages", messages)
                    .isIn(transaction.isAcknowledged() ? List.of(3L) : List.of(0L, 3L));
            outcomes.add(applied);
        }
        assertThat(outcomes).hasSizeGreaterThan(20).contains(0L, 3L);
    }

    /// The messages that it has sent still arrive.
    private void cutOff() {
        cluster.nodes.forEach(other -> cluster.network.block(coordinator.index, other.index));
        cluster.simulation.after(SECOND / 100, () -> coordinator.kill(false));
    }
}
