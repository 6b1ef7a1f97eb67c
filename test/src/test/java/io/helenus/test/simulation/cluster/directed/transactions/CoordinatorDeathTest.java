package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.isRecovered;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAfter;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.scan;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Kills a coordinator after its first request of a transaction, then after its second, and so on.
@ExtendWith(Directed.class)
final class CoordinatorDeathTest {
    /// A replica stops watching a partition up to two seconds after its release.
    private static final int RECOVERY_SECONDS = 7;

    @Test
    void theOtherNodesFinishOrAbortTheTransactionWithinSeconds(Script script) {
        script.start(4, createTable("x") + FULL, createTable("y") + FULL);
        List<Integer> results = new ArrayList<>();
        Interruptions.Outcome outcome;
        do {
            int requests = results.size() + 1;
            outcome =
                    killAfter(script, script.node(3), requests, transaction(requests, 2, "x", "y"));
            script.sleep(RECOVERY_SECONDS * SECOND);
            assertThat(isRecovered(script)).as("recovery after %d requests", requests).isTrue();
            script.startAll();
            results.add(Collections.frequency(scan(script, "x", "y"), requests));
            assertThat(results.getLast())
                    .as("rows after %d requests", requests)
                    .isIn(outcome.isAcknowledged() ? List.of(4) : List.of(0, 4));
        } while (outcome.isCut());
        assertThat(results).hasSizeGreaterThan(20).contains(0, 4);
    }
}
