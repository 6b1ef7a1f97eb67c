package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Prepared transactions and sibling contexts through the Java driver.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverConcurrentWritersTest {
    private static final String CREATE = "CREATE TABLE %s (k int PRIMARY KEY, v int) WITH %s";

    @ParameterizedTest
    @EnumSource(Wire.class)
    void aTransactionSpansPartitions(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".accounts";
        CqlSession session = server.session(wire);
        session.execute(CREATE.formatted(table, "transactional_mode = 'full'"));
        session.execute("INSERT INTO %s (k, v) VALUES (1, 10)".formatted(table));
        PreparedStatement move =
                session.prepare(
                        """
                        BEGIN TRANSACTION
                          LET a = (SELECT v FROM %1$s WHERE k = ?);
                          SELECT a.v, applied();
                          IF a.v >= ? THEN
                            UPDATE %1$s SET v = v - ? WHERE k = 1;
                            UPDATE %1$s SET v = ? WHERE k = 2;
                          END IF
                        COMMIT TRANSACTION\
                        """
                                .formatted(table));

        assertThat(session.execute(move.bind(1, 7, 7, 7)).all())
                .extracting(row -> row.getInt(0), row -> row.getBoolean(1))
                .containsExactly(tuple(10, true));
        assertThat(session.execute(move.bind(1, 7, 7, 8)).all())
                .extracting(row -> row.getInt(0), row -> row.getBoolean(1))
                .containsExactly(tuple(3, false));
        assertThat(session.execute("SELECT v FROM %s WHERE k = 2".formatted(table)).all())
                .extracting(row -> row.getInt(0))
                .containsExactly(7);
    }

    @ParameterizedTest
    @EnumSource(Wire.class)
    void aContextSupersedesSiblings(Wire wire, SharedServer server) {
        String table = server.keyspace() + ".carts";
        CqlSession session = server.session(wire);
        session.execute(CREATE.formatted(table, "conflict_resolution = 'siblings'"));
        PreparedStatement write =
                session.prepare(
                        "INSERT INTO %s (k, v) VALUES (1, ?) USING CONTEXT ?".formatted(table));
        PreparedStatement read =
                session.prepare("SELECT v, context() FROM %s WHERE k = ?".formatted(table));
        session.execute(write.bind(1, null));
        session.execute(write.bind(2, null));

        List<Row> siblings = session.execute(read.bind(1)).all();
        session.execute(write.bind(3, siblings.getFirst().getByteBuffer(1)));

        assertThat(siblings).extracting(row -> row.getInt(0)).containsExactlyInAnyOrder(1, 2);
        assertThat(session.execute(read.bind(1)).all())
                .extracting(row -> row.getInt(0))
                .containsExactly(3);
    }
}
