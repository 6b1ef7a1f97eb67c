package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Conditional writes that are all on their way at a time, so that most of them wait for their turn.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverConditionalTest {
    private static final int CLIENTS = 100;
    private static final int ELEMENTS = 1_000;

    @ParameterizedTest
    @EnumSource(Wire.class)
    void oneOfManyTakesTheLock(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".locks";
        CqlSession session = server.session(wire);
        session.execute("CREATE TABLE %s (name text PRIMARY KEY, owner int)".formatted(table));
        PreparedStatement take =
                session.prepare(
                        "INSERT INTO %s (name, owner) VALUES ('a', ?) IF NOT EXISTS"
                                .formatted(table));
        List<CompletionStage<AsyncResultSet>> answers = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            answers.add(session.executeAsync(take.bind(client)));
        }
        int owner = -1;
        List<Integer> told = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            AsyncResultSet answer = answers.get(client).toCompletableFuture().join();
            if (answer.wasApplied()) {
                assertThat(owner).isEqualTo(-1);
                owner = client;
            } else {
                told.add(row(answer).getInt("owner"));
            }
        }
        assertThat(told).hasSize(CLIENTS - 1).containsOnly(owner);
    }

    /// Each batch has values of its own, and a warning, also if it was long in coming.
    @ParameterizedTest
    @EnumSource(Wire.class)
    void batchesThatWaitKeepTheirValuesAndWarnings(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".events";
        CqlSession session = server.session(wire);
        session.execute(
                "CREATE TABLE %s (p int, c int, v text, PRIMARY KEY (p, c)) WITH gc_grace_seconds = 0"
                        .formatted(table));
        PreparedStatement insert =
                session.prepare(
                        "INSERT INTO %s (p, c, v) VALUES (1, ?, ?) IF NOT EXISTS".formatted(table));
        List<CompletionStage<AsyncResultSet>> answers = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            BatchStatement batch =
                    BatchStatement.newInstance(
                            BatchType.LOGGED,
                            insert.bind(2 * client, "even" + client),
                            insert.bind(2 * client + 1, "odd" + client));
            answers.add(session.executeAsync(batch));
        }
        for (CompletionStage<AsyncResultSet> each : answers) {
            AsyncResultSet answer = each.toCompletableFuture().join();
            assertThat(answer.wasApplied()).isTrue();
            assertThat(answer.getExecutionInfo().getWarnings())
                    .singleElement()
                    .asString()
                    .contains("gc_grace_seconds of 0");
        }
        List<Row> rows = session.execute("SELECT c, v FROM " + table).all();
        assertThat(rows).hasSize(2 * CLIENTS);
        for (Row row : rows) {
            int c = row.getInt("c");
            assertThat(row.getString("v")).isEqualTo((c % 2 == 0 ? "even" : "odd") + c / 2);
        }
    }

    /// A row with more than an event loop looks at.
    @ParameterizedTest
    @EnumSource(Wire.class)
    void conditionsOnLargeRowsHold(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".sets";
        CqlSession session = server.session(wire);
        session.execute("CREATE TABLE %s (k int PRIMARY KEY, s set<int>)".formatted(table));
        PreparedStatement add =
                session.prepare("UPDATE %s SET s = s + ? WHERE k = 1".formatted(table));
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i < ELEMENTS; i++) {
            all.add(i);
        }
        session.execute(add.bind(Set.copyOf(all)));
        PreparedStatement remove =
                session.prepare(
                        "UPDATE %s SET s = s - {999} WHERE k = 1 IF s CONTAINS 999"
                                .formatted(table));
        assertThat(session.execute(remove.bind()).wasApplied()).isTrue();
        assertThat(session.execute(remove.bind()).wasApplied()).isFalse();
    }

    private static Row row(AsyncResultSet answer) {
        return Objects.requireNonNull(answer.one());
    }
}
