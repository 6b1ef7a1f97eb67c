package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What the Java driver sees of transactions: prepared metadata, routing, warnings and traces.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverTransactionTest {
    private static String createTable(CqlSession session, String name) {
        session.execute(
                "CREATE TABLE %s (p int, c int, v int, PRIMARY KEY (p, c)) WITH transactional_mode = 'full'"
                        .formatted(name));
        return name;
    }

    private static void update(CqlSession session, String rest) {
        session.execute(
                "BEGIN TRANSACTION USING TIMEOUT 1m UPDATE %s; COMMIT TRANSACTION".formatted(rest));
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void aRetryWithItsTokenGetsTheFirstResult(Wire wire, SharedServer server) {
        CqlSession session = server.session(wire);
        String keyspace = server.keyspace();
        PreparedStatement open =
                session.prepare(
                        """
                        BEGIN TRANSACTION USING REQUEST TOKEN :request AND TIMEOUT 1m
                          LET a = (SELECT * FROM %1$s WHERE p = :p AND c = 0);
                          IF a IS NULL THEN
                            INSERT INTO %1$s (p, c, v) VALUES (:p, 0, :v);
                            INSERT INTO %2$s (p, c, v) VALUES (:v, 0, :p);
                          END IF
                        COMMIT TRANSACTION
                        """
                                .formatted(
                                        createTable(session, keyspace + ".one"),
                                        createTable(session, keyspace + ".other")));
        boolean isV3 = session.getContext().getProtocolVersion().getCode() == 3;
        assertThat(open.getPartitionKeyIndices()).isEqualTo(isV3 ? List.of() : List.of(1));

        ResultSet first = session.execute(open.bind("a").setInt("p", 1).setInt("v", 2));
        ResultSet retry = session.execute(open.bind("a").setInt("p", 1).setInt("v", 2));
        ResultSet without = session.execute(open.bind().setInt("p", 1).setInt("v", 2));

        assertThat(List.of(first, retry, without))
                .extracting(ResultSet::wasApplied)
                .containsExactly(true, true, false);
        assertThat(first.getExecutionInfo().getWarnings()).isEmpty();
        assertThat(retry.getExecutionInfo().getWarnings()).hasSize(isV3 ? 0 : 1);
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void aPreparedTransactionReturnsOnePageAndFollowsAlterTable(Wire wire, SharedServer server) {
        CqlSession session = server.session(wire);
        String keyspace = server.keyspace();
        String read = createTable(session, keyspace + ".read");
        PreparedStatement select =
                session.prepare(
                        """
                        BEGIN TRANSACTION USING TIMEOUT 1m
                          LET a = (SELECT * FROM %1$s WHERE p = 1 AND c = 1);
                          SELECT * FROM %2$s WHERE p = ?;
                        COMMIT TRANSACTION
                        """
                                .formatted(createTable(session, keyspace + ".first"), read));
        update(session, read + " SET v = 1 WHERE p = 1 AND c IN (1, 2, 3)");
        assertThat(session.execute(select.bind(1).setPageSize(1)).getAvailableWithoutFetching())
                .isEqualTo(3);

        session.execute("ALTER TABLE %s ADD added text".formatted(read));
        update(session, read + " SET added = 'x' WHERE p = 1 AND c = 1");

        Row row = Objects.requireNonNull(session.execute(select.bind(1)).one());
        assertThat(row.getFormattedContents()).isEqualTo("[p:1, c:1, added:'x', v:1]");
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void theTraceShowsTheConditions(Wire wire, SharedServer server) {
        CqlSession session = server.session(wire);
        String text =
                """
                BEGIN TRANSACTION USING TIMEOUT 1m
                  LET a = (SELECT * FROM %1$s WHERE p = 1 AND c = 1);
                  IF a.v = 1 THEN DELETE FROM %1$s WHERE p = 2; END IF
                COMMIT TRANSACTION
                """
                        .formatted(createTable(session, server.keyspace() + ".traced"));

        ResultSet result = session.execute(SimpleStatement.newInstance(text).setTracing(true));

        assertThat(result.getExecutionInfo().getQueryTrace().getEvents())
                .extracting(TraceEvent::getActivity)
                .contains(
                        "Executing a transaction over 2 partitions",
                        "The conditions of the transaction do not hold");
    }
}
