package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills a coordinator in the middle of a write to three tables, and at once drops, truncates or alters one of them. The
/// coordinator stays down.
@Tag("ci")
@ExtendWith(SilentNodes.class)
final class TableLifecycleTest {
    /// The first table by name.
    private static final String CHANGED = "a.t";

    private static final int VALUE = 7;
    private static final List<Integer> WHOLE = List.of(VALUE, VALUE, VALUE, VALUE);
    private static final List<ListRow> ROWS =
            Stream.of("x", "y", CHANGED)
                    .flatMap(table -> Stream.of(new ListRow(table, 1, 0), new ListRow(table, 2, 0)))
                    .toList();

    private int messagesLeft;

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
    void aTransactionIsWholeOrAbsentInTheOtherTables(String ddl, int position, int replicas) {
        List<List<Integer>> outcomes = new ArrayList<>();
        for (int messages = 25; messagesLeft <= 0; messages += 7) {
            Operator.Script script = start(ListRow.FULL, position, replicas);
            ScriptedTransaction transaction = new ScriptedTransaction(script, ROWS, VALUE);
            interrupt(script, transaction.query(), transaction, messages, ddl);
            script.cluster.simulation.runFor(7 * SECOND);

            List<Integer> survivors = survivors(script);
            assertThat(survivors)
                    .as("after %d messages", messages)
                    .isIn(
                            transaction.isAcknowledged()
                                    ? List.of(WHOLE)
                                    : List.of(WHOLE, List.of()));
            outcomes.add(survivors);
            List<ListRow> otherRows = ROWS.subList(0, WHOLE.size());
            script.client.read(
                    script.node(1), new ScriptedTransaction(script, otherRows, VALUE + 1).query());
            if (ddl.startsWith("TRUNCATE")) {
                assertThat(ListRow.scan(script.client, script.node(1), CHANGED)).isEmpty();
                script.client.read(script.node(1), transaction.query());
                assertThat(survivors(script))
                        .filteredOn(value -> value == VALUE)
                        .as("after a retry")
                        .isEqualTo(WHOLE);
                assertThat(ListRow.scan(script.client, script.node(1), CHANGED))
                        .hasSize(survivors.isEmpty() ? 2 : 0);
            } else if (ddl.startsWith("ALTER")) {
                assertThat(ListRow.scan(script.client, script.node(1), CHANGED))
                        .hasSize(survivors.size() / 2);
            }
            script.startAll();
            script.cluster.await(
                    "no lock or record is left",
                    20,
                    () -> TransactionScenario.isRecovered(script.cluster));
        }

        assertThat(outcomes).contains(WHOLE, List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP KEYSPACE a", "TRUNCATE a.t"})
    void aLoggedBatchIsWholeOrAbsentInTheOtherTables(String ddl) {
        String batch =
                ROWS.stream()
                        .map(row -> row.append(VALUE) + "; ")
                        .collect(Collectors.joining("", "BEGIN BATCH ", "APPLY BATCH"));
        for (int messages = 2; messagesLeft <= 0; messages += 3) {
            Operator.Script script = start("", 0, 3);
            Reply client = new ScriptedTransaction(script, ROWS, VALUE);
            interrupt(script, Query.of(QUORUM, batch), client, messages, ddl);
            script.cluster.simulation.runFor(20 * SECOND);

            assertThat(survivors(script)).as("after %d messages", messages).isEqualTo(WHOLE);
            if (ddl.startsWith("TRUNCATE")) {
                assertThat(ListRow.scan(script.client, script.node(1), CHANGED)).isEmpty();
            }
        }
    }

    /// The tables have the same partition keys, so the one that is created last has the home.
    private static Operator.Script start(String options, int position, int replicas) {
        List<String> tables = new ArrayList<>(List.of("x", "y"));
        tables.add(position, CHANGED);
        List<String> statements = new ArrayList<>();
        statements.add(
                "CREATE KEYSPACE a WITH replication = {'class': 'NetworkTopologyStrategy', 'dc0': %d}"
                        .formatted(replicas));
        tables.reversed().forEach(table -> statements.add(ListRow.create(table) + options));
        return new Operator.Script(1, 3, statements.toArray(String[]::new));
    }

    /// Leaves [#messagesLeft] positive if the write has needed fewer messages.
    private void interrupt(
            Operator.Script script, Query write, Reply client, int messages, String ddl) {
        DataCluster cluster = script.cluster;
        DataNode coordinator = script.node(0);
        messagesLeft = messages;
        cluster.observe((by, _, message) -> {
            if (by == coordinator && isOfWrite(message) && --messagesLeft == 0) {
                cluster.nodes.forEach(other -> cluster.network.block(by.index, other.index));
            }
        });
        cluster.ask(coordinator, write, client);
        cluster.simulation.runFor(300 * MILLI);
        int left = messagesLeft;
        coordinator.kill(false);
        cluster.network.healAll();
        messagesLeft = left > 0 ? Integer.MAX_VALUE : 0;
        if (ddl.startsWith("TRUNCATE")) {
            cluster.schema.truncate("a", "t");
        } else {
            cluster.schema.apply(ddl);
        }
        script.stop(coordinator);
    }

    private static boolean isOfWrite(Message request) {
        return StepAmbush.isStep(request)
                || request.kind() == Message.Kind.REQUEST && request.verb() == Verb.BATCH_LOG;
    }

    private static List<Integer> survivors(Operator.Script script) {
        return Stream.of("x", "y")
                .flatMap(table -> ListRow.scan(script.client, script.node(1), table).stream())
                .toList();
    }
}
