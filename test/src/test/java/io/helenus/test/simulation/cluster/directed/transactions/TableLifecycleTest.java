package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.awaitRecovery;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAfter;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.OFF;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.appends;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.scan;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills a coordinator in the middle of a write to three tables, and at once drops, truncates or alters one of them. The
/// coordinator stays down.
@Tag("ci")
@ExtendWith(Directed.class)
final class TableLifecycleTest {
    /// The first table by name.
    private static final String CHANGED = "a.t";

    private static final int VALUE = 7;
    private static final List<Object> WHOLE = List.of(VALUE, VALUE, VALUE, VALUE);

    /// @param position of the changed table among the table homes: 0 holds the commit record
    /// @param replicas of its keyspace; with 2, some of its partitions lose their quorum with the coordinator
    @ParameterizedTest
    @CsvSource({
        "DROP KEYSPACE a, 0, 3",
        "DROP KEYSPACE a, 1, 3",
        "DROP TABLE a.t, 0, 2",
        "TRUNCATE a.t, 0, 3",
        "ALTER TABLE a.t WITH transactional_mode = 'off', 0, 3"
    })
    void aTransactionIsWholeOrAbsentInTheOtherTables(
            String ddl, int position, int replicas, Script script) {
        script.start(3);
        String transaction = transaction(VALUE, 2, "x", "y", CHANGED);
        List<List<Object>> results = new ArrayList<>();
        boolean isCut = true;
        for (int requests = 25; isCut; requests += 7) {
            recreate(script, FULL, position, replicas);
            var outcome = interrupt(script, transaction, requests, ddl);
            isCut = outcome.isCut();
            script.sleep(7 * SECOND);

            List<Object> survivors = scan(script, "x", "y");
            assertThat(survivors)
                    .as("after %d requests", requests)
                    .isIn(outcome.isAcknowledged() ? List.of(WHOLE) : List.of(WHOLE, List.of()));
            results.add(survivors);
            script.execute(QUORUM, transaction(VALUE + 1, 2, "x", "y"));
            if (ddl.startsWith("TRUNCATE")) {
                assertThat(scan(script, CHANGED)).isEmpty();
                script.execute(QUORUM, transaction);
                assertThat(scan(script, "x", "y"))
                        .filteredOn(WHOLE::contains)
                        .as("after a retry")
                        .isEqualTo(WHOLE);
                assertThat(scan(script, CHANGED)).hasSize(survivors.isEmpty() ? 2 : 0);
            } else if (ddl.startsWith("ALTER")) {
                assertThat(scan(script, CHANGED)).hasSize(survivors.size() / 2);
            }
            script.startAll();
            awaitRecovery(script, 20);
        }
        assertThat(results).contains(WHOLE, List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP KEYSPACE a", "TRUNCATE a.t"})
    void aLoggedBatchIsWholeInTheOtherTables(String ddl, Script script) {
        script.start(3);
        String batch = "BEGIN BATCH " + appends(VALUE, 2, "x", "y", CHANGED) + "APPLY BATCH";
        boolean isCut = true;
        for (int requests = 2; isCut; requests += 3) {
            recreate(script, OFF, 0, 3);
            isCut = interrupt(script, batch, requests, ddl).isCut();
            script.sleep(20 * SECOND);

            assertThat(scan(script, "x", "y")).as("after %d requests", requests).isEqualTo(WHOLE);
            if (ddl.startsWith("TRUNCATE")) {
                assertThat(scan(script, CHANGED)).isEmpty();
            }
            script.startAll();
        }
    }

    /// The tables have the same partition keys, so the one with the highest id has the home.
    private static void recreate(Script script, String options, int position, int replicas) {
        script.define(
                "DROP TABLE IF EXISTS x",
                "DROP TABLE IF EXISTS y",
                "DROP KEYSPACE IF EXISTS a",
                "CREATE KEYSPACE a" + SimulatedCluster.replicationClause(Map.of("dc1", replicas)));
        List<String> tables = new ArrayList<>(List.of("x", "y"));
        tables.add(position, CHANGED);
        for (String table : tables.reversed()) {
            script.define(
                    createTable(table)
                            + options
                            + " AND id = "
                            + new UUID(1, script.cluster.state().epoch()));
        }
    }

    private static Interruptions.Outcome interrupt(
            Script script, String write, int requests, String ddl) {
        var outcome = killAfter(script, script.node(2), requests, write);
        script.define(ddl);
        script.stop(script.node(2));
        return outcome;
    }
}
