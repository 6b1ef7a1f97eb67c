package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.QueryTrace;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Traces as the Java driver fetches them.
@ExtendWith(SharedServer.Extension.class)
@Tag("ci")
final class DriverTracingTest {
    private static QueryTrace trace(CqlSession session, Statement<?> statement) {
        return session.execute(statement.setTracing(true)).getExecutionInfo().getQueryTrace();
    }

    @Test
    void requestsTellWhatWasDone(SharedServer server) {
        CqlSession session = server.session(Wire.V5);
        PreparedStatement early =
                session.prepare("SELECT * FROM system_traces.sessions WHERE session_id = ?");
        String table = server.keyspace() + ".t";
        session.execute("CREATE TABLE " + table + " (k int PRIMARY KEY, v text)");
        String insert = "INSERT INTO " + table + " (k, v) VALUES (1, 'a')";

        QueryTrace write = trace(session, SimpleStatement.newInstance(insert));
        QueryTrace read =
                trace(session, session.prepare("SELECT v FROM " + table + " WHERE k = 1").bind());
        QueryTrace batch =
                trace(
                        session,
                        BatchStatement.newInstance(
                                DefaultBatchType.UNLOGGED, SimpleStatement.newInstance(insert)));

        assertThat(write.getRequestType()).isEqualTo("Execute CQL3 query");
        assertThat(write.getParameters())
                .containsAllEntriesOf(
                        Map.of(
                                "query",
                                insert,
                                "consistency_level",
                                "LOCAL_ONE",
                                "serial_consistency_level",
                                "SERIAL"));
        assertThat(write.getDurationMicros()).isPositive();
        assertThat(write.getCoordinatorAddress().getAddress())
                .isEqualTo(server.node().address().getAddress());
        assertThat(write.getEvents())
                .extracting(TraceEvent::getActivity)
                .contains("Parsing " + insert, "Writing to " + table);
        assertThat(read.getRequestType()).isEqualTo("Execute CQL3 prepared query");
        assertThat(read.getEvents())
                .extracting(TraceEvent::getActivity)
                .contains("Read 1 live rows and 0 tombstone cells of " + table);
        assertThat(batch.getRequestType()).isEqualTo("Execute batch of CQL3 queries");
        assertThat(session.execute(early.bind(read.getTracingId())).one())
                .as("a statement that was prepared before there were any traces")
                .isNotNull();
    }

    @Test
    void requestsTellTheirValues(SharedServer server) {
        CqlSession session = server.session(Wire.V5);
        String table = server.keyspace() + ".valued";
        session.execute(
                "CREATE TABLE " + table + " (k int PRIMARY KEY, v text, m map<int, text>, b blob)");
        PreparedStatement insert =
                session.prepare("INSERT INTO " + table + " (k, v, m, b) VALUES (?, ?, ?, :raw)");

        Map<String, String> some =
                trace(session, insert.bind(3, "it's", Map.of(1, "one"))).getParameters();
        Map<String, String> others =
                trace(session, insert.bind(4, "x".repeat(3000), null)).getParameters();

        assertThat(some)
                .containsEntry("bound_var_0_k", "3")
                .containsEntry("bound_var_1_v", "'it''s'")
                .containsEntry("bound_var_2_m", "{1: 'one'}")
                .containsEntry("bound_var_3_raw", "<unset>");
        assertThat(others)
                .containsEntry("bound_var_1_v", "'" + "x".repeat(999) + "...'")
                .containsEntry("bound_var_2_m", "null");
    }

    @Test
    void queriesNameTheirIndexes(SharedServer server) {
        CqlSession session = server.session(Wire.V5);
        String table = server.keyspace() + ".indexed";
        session.execute("CREATE TABLE " + table + " (k int PRIMARY KEY, v text, n int)");
        session.execute("CREATE CUSTOM INDEX by_v ON " + table + " (v) USING 'sai'");
        session.execute("CREATE CUSTOM INDEX by_n ON " + table + " (n) USING 'sai'");
        String select = "SELECT k FROM " + table + " WHERE v = 'a'";

        QueryTrace one = trace(session, SimpleStatement.newInstance(select));
        QueryTrace both = trace(session, SimpleStatement.newInstance(select + " AND n > 1"));

        assertThat(one.getEvents())
                .extracting(TraceEvent::getActivity)
                .contains("Executing read on " + table + " using index by_v");
        assertThat(both.getEvents())
                .extracting(TraceEvent::getActivity)
                .contains("Executing read on " + table + " using indexes by_v,by_n");
    }

    @Test
    void tracesLiveForADay(SharedServer server) {
        CqlSession session = server.session(Wire.V4_LZ4);

        QueryTrace trace =
                trace(session, SimpleStatement.newInstance("SELECT * FROM system.local"));

        assertThat(trace.getEvents()).isNotEmpty();
        Row events =
                session.execute(
                                "SELECT ttl(activity) FROM system_traces.events WHERE session_id = "
                                        + trace.getTracingId())
                        .one();
        Row own =
                session.execute(
                                "SELECT ttl(request) FROM system_traces.sessions WHERE session_id = "
                                        + trace.getTracingId())
                        .one();
        assertThat(events).isNotNull();
        assertThat(events.getInt(0)).isBetween(86_000, 86_400);
        assertThat(own).isNotNull();
        assertThat(own.getInt(0)).isBetween(86_000, 86_400);
    }
}
