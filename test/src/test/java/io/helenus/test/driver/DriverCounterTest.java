package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.DataTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Counters that many add to at a time.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverCounterTest {
    private static final int ADDITIONS = 400;
    private static final int PAGES = 3;

    private static String hits(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".hits";
        server.session(wire)
                .execute(
                        "CREATE TABLE %s (page int, day int, n counter, bytes counter, PRIMARY KEY (page, day))"
                                .formatted(table));
        return table;
    }

    private static void awaitAll(List<CompletionStage<AsyncResultSet>> answers) {
        answers.forEach(answer -> answer.toCompletableFuture().join());
    }

    /// Each addition counts once, whether it came alone or with others.
    @ParameterizedTest
    @EnumSource(Wire.class)
    void everyAdditionCounts(Wire wire, SharedServer server) {
        String table = hits(wire, server);
        CqlSession session = server.session(wire);
        PreparedStatement add =
                session.prepare(
                        "UPDATE %s SET n = n + 1, bytes = bytes + ? WHERE page = ? AND day = ?"
                                .formatted(table));
        assertThat(add.getVariableDefinitions().get("bytes").getType())
                .isEqualTo(DataTypes.COUNTER);
        List<CompletionStage<AsyncResultSet>> answers = new ArrayList<>();
        for (long i = 0; i < ADDITIONS; i++) {
            if (i % 2 == 0) {
                answers.add(session.executeAsync(add.bind(i, 0, 0)));
                continue;
            }
            BatchStatementBuilder batch = BatchStatement.builder(DefaultBatchType.COUNTER);
            for (int page = 0; page < PAGES; page++) {
                batch.addStatement(add.bind(i, page, 0));
                batch.addStatement(add.bind(-i, page, 1));
            }
            answers.add(session.executeAsync(batch.build()));
        }
        awaitAll(answers);
        long all = (long) ADDITIONS * (ADDITIONS - 1) / 2;
        long odd = (long) (ADDITIONS / 2) * (ADDITIONS / 2);
        List<Row> rows = session.execute("SELECT * FROM " + table).all();
        assertThat(rows).hasSize(2 * PAGES);
        for (Row row : rows) {
            boolean isAlone = row.getInt("page") == 0 && row.getInt("day") == 0;
            assertThat(row.getLong("n")).isEqualTo(isAlone ? ADDITIONS : ADDITIONS / 2);
            long bytes = isAlone ? all : odd;
            assertThat(row.getLong("bytes")).isEqualTo(row.getInt("day") == 0 ? bytes : -odd);
        }
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void aDeletedRowBeginsAtZero(Wire wire, SharedServer server) {
        String table = hits(wire, server);
        CqlSession session = server.session(wire);
        String add = "UPDATE %s SET n = n + 1 WHERE page = 1 AND day = 1".formatted(table);
        List<CompletionStage<AsyncResultSet>> answers = new ArrayList<>();
        for (int i = 0; i < ADDITIONS; i++) {
            answers.add(session.executeAsync(add));
        }
        awaitAll(answers);
        session.execute("DELETE FROM %s WHERE page = 1 AND day = 1".formatted(table));
        assertThat(session.execute("SELECT * FROM " + table).one()).isNull();
        session.execute(add);
        Row row = Objects.requireNonNull(session.execute("SELECT n FROM " + table).one());
        assertThat(row.getLong("n")).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void whatDoesNotGoWithCountersIsRefused(Wire wire, SharedServer server) {
        String table = hits(wire, server);
        CqlSession session = server.session(wire);
        SimpleStatement add =
                SimpleStatement.newInstance(
                        "UPDATE %s SET n = n + 1 WHERE page = 1 AND day = 1".formatted(table));
        assertThatThrownBy(() -> session.execute(add.setConsistencyLevel(ConsistencyLevel.ANY)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Consistency level ANY is not yet supported for counter table hits");
        assertThatThrownBy(() -> session.execute(add.setConsistencyLevel(ConsistencyLevel.SERIAL)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Counter operations are inherently non-serializable");
        assertThatThrownBy(() ->
                        session.execute(BatchStatement.newInstance(DefaultBatchType.LOGGED, add)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Cannot include a counter statement in a logged batch");
        String other = server.keyspace() + ".plain";
        session.execute("CREATE TABLE %s (k int PRIMARY KEY, v int)".formatted(other));
        SimpleStatement insert =
                SimpleStatement.newInstance("INSERT INTO %s (k) VALUES (1)".formatted(other));
        assertThatThrownBy(() ->
                        session.execute(
                                BatchStatement.newInstance(DefaultBatchType.COUNTER, add, insert)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Cannot include non-counter statement in a counter batch");
        assertThatThrownBy(() ->
                        session.execute(
                                BatchStatement.newInstance(DefaultBatchType.UNLOGGED, add, insert)))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Counter and non-counter mutations cannot exist in the same batch");
        assertThat(session.execute("SELECT * FROM " + table).one()).isNull();
    }
}
