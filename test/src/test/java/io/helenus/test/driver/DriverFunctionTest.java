package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.schema.AggregateMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.FunctionMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.SchemaChangeListenerBase;
import com.datastax.oss.driver.api.core.servererrors.FunctionFailureException;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.engine.Helenus;
import io.helenus.test.node.Keyspaces;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// User-defined functions and aggregates as applications meet them: through a driver, before and after a restart.
@Tag("ci")
final class DriverFunctionTest {
    private static final int EVENT_SECONDS_MAX = 120;

    @TempDir private Path directory;

    private Helenus start(boolean enabled) throws IOException {
        return Helenus.embedded()
                .dataDirectory(directory)
                .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .set("user_defined_functions_enabled", String.valueOf(enabled))
                .set("user_defined_functions_warn_timeout", "1ms")
                .start();
    }

    private static CqlSession connect(Helenus node) {
        return Sessions.open(node.nativeAddress().orElseThrow(), Wire.V5);
    }

    private static Row one(ResultSet rows) {
        return Objects.requireNonNull(rows.one(), "row");
    }

    @Test
    void driversKnowAndCallThem() throws Exception {
        try (Helenus node = start(true);
                CqlSession session = connect(node)) {
            define(session);
            KeyspaceMetadata keyspace = session.getMetadata().getKeyspace("ks").orElseThrow();
            FunctionMetadata function =
                    keyspace.getFunction("plus", DataTypes.INT, DataTypes.INT).orElseThrow();
            assertThat(function.getLanguage()).isEqualTo("java");
            assertThat(function.getReturnType()).isEqualTo(DataTypes.INT);
            assertThat(function.getParameterNames()).hasToString("[a, b]");
            AggregateMetadata aggregate =
                    keyspace.getAggregate("total", DataTypes.INT).orElseThrow();
            assertThat(aggregate.getStateFuncSignature()).isEqualTo(function.getSignature());
            assertThat(aggregate.getInitCond()).contains(0);
            PreparedStatement sum = session.prepare("SELECT total(plus(v, ?)) FROM ks.t");
            assertThat(one(session.execute(sum.bind(10))).getInt(0)).isEqualTo(36);
            session.execute(
                    "CREATE OR REPLACE FUNCTION ks.plus(a int, b int) RETURNS NULL ON NULL INPUT"
                            + " RETURNS int LANGUAGE java AS 'return a + b + 1;'");
            assertThat(one(session.execute(sum.bind(10))).getInt(0)).isEqualTo(42);
        }
        try (Helenus node = start(true);
                CqlSession session = connect(node)) {
            assertThat(one(session.execute("SELECT total(v) FROM ks.t")).getInt(0)).isEqualTo(9);
        }
        try (Helenus node = start(false);
                CqlSession session = connect(node)) {
            assertThatThrownBy(() -> session.execute("SELECT total(v) FROM ks.t"))
                    .isInstanceOf(InvalidQueryException.class)
                    .hasMessageContaining("User-defined functions are disabled");
            session.execute("DROP AGGREGATE ks.total");
            session.execute("DROP FUNCTION ks.plus");
            assertThat(session.execute("SELECT * FROM system_schema.functions").all()).isEmpty();
        }
    }

    private static void define(CqlSession session) {
        session.execute(Keyspaces.create("ks"));
        session.execute("CREATE TABLE ks.t (k int PRIMARY KEY, v int)");
        for (int i = 1; i <= 3; i++) {
            session.execute("INSERT INTO ks.t (k, v) VALUES (" + i + ", " + i + ")");
        }
        session.execute(
                "CREATE FUNCTION ks.plus(a int, b int) RETURNS NULL ON NULL INPUT RETURNS int"
                        + " LANGUAGE java AS 'return a + b;'");
        session.execute("CREATE AGGREGATE ks.total(int) SFUNC plus STYPE int INITCOND 0");
    }

    @Test
    void failuresAndWarningsSayWhichFunction() throws Exception {
        try (Helenus node = start(true);
                CqlSession session = connect(node)) {
            define(session);
            session.execute(
                    "CREATE FUNCTION ks.bad(a int) CALLED ON NULL INPUT RETURNS int"
                            + " LANGUAGE java AS 'throw new IllegalStateException(\"oh\");'");
            assertThatThrownBy(() -> session.execute("SELECT bad(v) FROM ks.t"))
                    .isInstanceOf(FunctionFailureException.class)
                    .hasMessageContaining("java.lang.IllegalStateException: oh");
            session.execute(
                    "CREATE FUNCTION ks.slow(a int) CALLED ON NULL INPUT RETURNS int LANGUAGE java"
                            + " AS 'long t = System.nanoTime(); while (System.nanoTime() - t < 2000000L);"
                            + " return a;'");
            assertThat(
                            session.execute("SELECT slow(v) FROM ks.t WHERE k = 1")
                                    .getExecutionInfo()
                                    .getWarnings())
                    .containsExactly(
                            "User defined function ks.slow : (int) -> int ran longer than 1ms");
            assertThat(
                            session.execute("INSERT INTO ks.t (k, v) VALUES (slow(4), 4)")
                                    .getExecutionInfo()
                                    .getWarnings())
                    .hasSize(1);
        }
    }

    @Test
    void otherSessionsHearOfThem() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        try (Helenus node = start(true);
                CqlSession _ =
                        Sessions.builder(
                                        node.nativeAddress().orElseThrow(),
                                        Wire.V5,
                                        Sessions.configuration(Wire.V5))
                                .withSchemaChangeListener(new Recorder(events))
                                .build();
                CqlSession session = connect(node)) {
            define(session);
            assertThat(next(events)).isEqualTo("created plus(int, int)");
            assertThat(next(events)).isEqualTo("created total(int)");
            session.execute("DROP AGGREGATE ks.total(int)");
            assertThat(next(events)).isEqualTo("dropped total(int)");
            session.execute("DROP FUNCTION ks.plus(int, int)");
            assertThat(next(events)).isEqualTo("dropped plus(int, int)");
        }
    }

    private static String next(BlockingQueue<String> events) throws InterruptedException {
        return String.valueOf(events.poll(EVENT_SECONDS_MAX, TimeUnit.SECONDS));
    }

    /// The driver's admin thread calls it.
    private static final class Recorder extends SchemaChangeListenerBase {
        private final BlockingQueue<String> events;

        Recorder(BlockingQueue<String> events) {
            this.events = events;
        }

        @Override
        public void onFunctionCreated(FunctionMetadata function) {
            events.add("created " + function.getSignature());
        }

        @Override
        public void onFunctionDropped(FunctionMetadata function) {
            events.add("dropped " + function.getSignature());
        }

        @Override
        public void onAggregateCreated(AggregateMetadata aggregate) {
            events.add("created " + aggregate.getSignature());
        }

        @Override
        public void onAggregateDropped(AggregateMetadata aggregate) {
            events.add("dropped " + aggregate.getSignature());
        }

        @Override
        public void close() {
            // Holds nothing.
        }
    }
}
