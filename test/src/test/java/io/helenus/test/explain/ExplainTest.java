package io.helenus.test.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.PatientDriver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Plans, hints, measurements and permissions on one node.
final class ExplainTest {
    private static final String SCHEMA =
            """
            CREATE TABLE ks.t (a int, b int, c int, d int, v int, w text, m map<text, int>,
                l list<int>, f frozen<list<int>>, i int, e vector<float, 2>, PRIMARY KEY ((a, b), c, d));
            CREATE INDEX t_i ON ks.t (i) USING 'sai';
            CREATE INDEX t_e ON ks.t (e) USING 'sai';
            CREATE TABLE ks.base (k int PRIMARY KEY, v int, secret text MASKED WITH DEFAULT);
            CREATE MATERIALIZED VIEW ks.by_v AS SELECT k, v FROM ks.base
                WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k);
            CREATE TABLE ks.counts (k int PRIMARY KEY, n counter);
            CREATE TABLE ks.queue (k int, c int, v int, PRIMARY KEY (k, c));
            CREATE TABLE ks.ledger (k int PRIMARY KEY, v int) WITH transactional_mode = 'full';
            CREATE TABLE ks.mixed LIKE ks.ledger WITH transactional_mode = 'mixed_reads';
            CREATE TABLE ks.explain (analyze int PRIMARY KEY);
            CREATE ROLE app WITH LOGIN = true
                AND HASHED PASSWORD = '$2a$04$HelenusTestSaltHelenueQ5r9eEawlY2LQIKsgnoPkS.XYW1.ZE2';
            GRANT SELECT ON KEYSPACE ks TO app;
            GRANT MODIFY ON ks.t TO app;
            GRANT MODIFY ON ks.counts TO app;
            GRANT MODIFY ON ks.ledger TO app;
            GRANT MODIFY ON ks.mixed TO app;
            GRANT SELECT ON system_views.settings TO app
            """;

    private static Helenus node;
    private static EmbeddedSession admin;
    private static CqlSession app;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("authenticator", "PasswordAuthenticator")
                        .set("authorizer", "CassandraAuthorizer")
                        .set("dynamic_data_masking_enabled", "true")
                        .set("tombstone_failure_threshold", "150")
                        .set("tombstone_warn_threshold", "150")
                        .start();
        admin = node.session();
        admin.execute(Keyspaces.create("ks"));
        for (String statement : SCHEMA.split(";", -1)) {
            admin.execute(statement);
        }
        app =
                PatientDriver.builder(
                                node.nativeAddress().orElseThrow(),
                                PatientDriver.configuration()
                                        .withBoolean(
                                                DefaultDriverOption.METADATA_SCHEMA_ENABLED, false))
                        .withAuthCredentials("app", "pw")
                        .withKeyspace("ks")
                        .build();
    }

    @AfterAll
    static void stop() {
        app.close();
        node.close();
    }

    private static Plan explain(String statement) {
        return Plan.of(app.execute("EXPLAIN " + statement));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    SELECT * FROM explain WHERE analyze = 1 | access | single row
                    SELECT * FROM explain WHERE analyze = 1 | partitions | 1 by key (analyze), token -4069959284402364209
                    SELECT * FROM queue WHERE k = 1 AND c = 1 | clustering | lookup by (c)
                    SELECT * FROM queue WHERE k = 1 AND c > 1 | access | single partition
                    SELECT * FROM queue WHERE k = 1 AND c > 1 | clustering | 1 slice by (c)
                    SELECT * FROM queue WHERE k IN (1, 2, 2) | partitions | 2 by key (k)
                    SELECT * FROM queue WHERE k IN () AND c > 1 | partitions | 0 by key (k)
                    SELECT * FROM queue WHERE k = 1 ORDER BY c DESC | order | reverse clustering order
                    SELECT * FROM queue WHERE k = 1 AND c BETWEEN 1 AND 9 AND c NOT IN (3, 5) | clustering | 3 slices by (c)
                    SELECT * FROM t WHERE i BETWEEN 1 AND 5 | index | t_i: i >= ? AND i <= ?
                    SELECT * FROM t WHERE i = 1 ALLOW FILTERING WITH excluded_indexes = {t_i} | filter | i = ?
                    SELECT * FROM t WHERE m NOT CONTAINS KEY 'a' ALLOW FILTERING | filter | m NOT CONTAINS KEY ?
                    SELECT * FROM queue LIMIT 5 | limit | 5 rows
                    SELECT * FROM queue | access | full table scan
                    SELECT * FROM queue WHERE token(k) >= 0 | partitions | tokens 0 to 9223372036854775807, 50.0% of the ring
                    SELECT k, count(*) FROM queue GROUP BY k | aggregate | groups by (k), on the coordinator
                    SELECT * FROM t WHERE i > 1 AND i < 5 | index | t_i: i > ? AND i < ?
                    SELECT * FROM t WHERE i = 1 AND v > 2 ALLOW FILTERING | access | index search
                    SELECT * FROM t WHERE i = 1 AND v > 2 ALLOW FILTERING | filter | v > ?
                    SELECT * FROM t WHERE a = 1 AND b = 1 AND i = 1 | access | index search in one partition
                    SELECT * FROM t ORDER BY e ANN OF [1, 2] LIMIT 3 | index | t_e: e ANN OF ?
                    SELECT * FROM system_views.settings | access | virtual table, computed by the coordinator
                    DELETE FROM t WHERE a = 1 AND b = 1 AND c > 1 | statement | DELETE of row ranges from ks.t
                    UPDATE t SET v = 1 WHERE a = 1 AND b = 1 AND c = 1 AND d = 1 IF w = 'x' | condition | IF on (w)
                    UPDATE t SET l[0] = 1 WHERE a = 1 AND b = 1 AND c = 1 AND d = 1 | condition | reads the row of ks.t before it writes
                    UPDATE counts SET n = n + 1 WHERE k = 1 | access | counter write through a leader replica
                    UPDATE ledger SET v = 1 WHERE k = 1 | access | transaction
                    UPDATE ledger SET v = 1 WHERE k = 1 | consistency | SERIAL, as the table is transactional: waits for 1 replica
                    SELECT * FROM ledger WHERE k = 1 | consistency | SERIAL, as the table is transactional: waits for 1 replica
                    """)
    void describesThePlan(String statement, String step, String detail) {
        assertThat(explain(statement).details(step)).containsExactly(detail);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    t WHERE a = 1 | Restrict partition key (b) with = or IN to avoid the scan
                    t WHERE a = 1 AND b = 1 AND d = 1 | Restrict clustering key (c) with = or IN to read a slice
                    t WHERE v > 1 | CREATE INDEX ON ks.t (v) USING 'sai'
                    t WHERE f = [1] | CREATE INDEX ON ks.t (FULL(f)) USING 'sai'
                    t WHERE m CONTAINS KEY 'x' | CREATE INDEX ON ks.t (KEYS(m)) USING 'sai'
                    t WHERE m['x'] = 1 | CREATE INDEX ON ks.t (ENTRIES(m)) USING 'sai'
                    base WHERE v = 1 | Materialized view ks.by_v has partition key (v)
                    """)
    void hintsAtABetterAccessPath(String from, String hint) {
        assertThat(explain("SELECT * FROM " + from + " ALLOW FILTERING").details("hint"))
                .contains(hint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "t WHERE w > 'a'",
                "counts WHERE n = 1",
                "by_v WHERE k = 1",
                "t WHERE i = 1"
            })
    void suggestsNoIndexThatCannotHelp(String from) {
        assertThat(explain("SELECT * FROM " + from + " ALLOW FILTERING").details("hint"))
                .noneMatch(hint -> hint.startsWith("CREATE"));
    }

    @Test
    void writesNothing() {
        String insert = "INSERT INTO t (a, b, c, d) VALUES (9, 9, 9, 9)";

        explain(insert);
        explain(insert + " IF NOT EXISTS");
        explain("UPDATE counts SET n = n + 1 WHERE k = 9");
        Plan batch = explain("BEGIN BATCH " + insert + "; " + insert + "; APPLY BATCH");

        assertThat(batch.details("access")).containsExactly("write, batch of 2 statements");
        assertThatThrownBy(() -> explain("ANALYZE " + insert))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining("only supports SELECT");
        assertThat(app.execute("SELECT * FROM t")).isEmpty();
        assertThat(app.execute("SELECT * FROM counts")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM system_auth.roles",
                "ANALYZE SELECT * FROM system_auth.roles",
                "ANALYZE SELECT k FROM base WHERE secret = 'x' ALLOW FILTERING",
                "DELETE FROM queue WHERE k = 1",
                "BEGIN BATCH DELETE FROM t WHERE a = 1 AND b = 1; DELETE FROM queue WHERE k = 1; APPLY BATCH"
            })
    void needsThePermissionsOfTheStatement(String statement) {
        assertThatThrownBy(() -> explain(statement)).isInstanceOf(UnauthorizedException.class);
    }

    @Test
    void analyzesAllPagesOfAPreparedStatement() {
        fillQueue(1, 130);
        PreparedStatement prepared =
                app.prepare(
                        "EXPLAIN ANALYZE SELECT v FROM queue WHERE k = :k AND v < :v ALLOW FILTERING");

        Plan plan = Plan.of(app.execute(prepared.bind(1, 65).setPageSize(2)));

        assertThat(prepared.getPartitionKeyIndices()).containsExactly(0);
        assertThat(plan.details("total")).containsExactly("3 pages");
        assertThat(Plan.counts(plan.total())).containsExactly(130L, 5L, 120L, 0L);
        assertThat(plan.rows("replica"))
                .map(Plan::counts)
                .containsExactly(List.of(130L, 10L, 120L, 0L));
        assertThat(plan.rows("replica").getFirst().getLong("bytes")).isPositive();
        assertThat(plan.total().getLong("entries")).isBetween(130L, 150L);
        assertThat(plan.total().getLong("cursors")).as("one for each page").isEqualTo(3);
        assertThat(plan.total().getLong("allocated")).isPositive();
        assertThat(plan.details("hint")).singleElement().asString().startsWith("Tombstones");
    }

    @Test
    void reportsWhatAFailedReadScanned() {
        fillQueue(2, 200);

        Plan plan = explain("ANALYZE SELECT * FROM queue WHERE k = 2");

        assertThat(plan.details("error"))
                .singleElement()
                .asString()
                .contains("TOO_MANY_TOMBSTONES");
        assertThat(plan.total().getLong("tombstones")).isEqualTo(151);
        assertThat(plan.total().getLong("allocated")).isPositive();
    }

    @Test
    void analyzesMaskedAndVirtualTables() {
        admin.execute("INSERT INTO ks.base (k, secret) VALUES (1, 'x')");
        SimpleStatement masked =
                SimpleStatement.newInstance("EXPLAIN ANALYZE SELECT * FROM base WHERE k = ?", 1);

        assertThat(Plan.counts(Plan.of(app.execute(masked)).total()))
                .containsExactly(1L, 1L, 0L, 0L);
        assertThat(explain("ANALYZE SELECT * FROM system.local").total().getLong("rows_returned"))
                .isOne();
    }

    /// Every 13th row is live, because reads skip longer runs of tombstones.
    private static void fillQueue(int key, int rows) {
        StringBuilder batch = new StringBuilder("BEGIN UNLOGGED BATCH ");
        for (int c = 0; c < rows; c++) {
            batch.append(
                    c % 13 < 12
                            ? "DELETE FROM ks.queue WHERE k = %d AND c = %d;".formatted(key, c)
                            : "INSERT INTO ks.queue (k, c, v) VALUES (%d, %d, %d);"
                                    .formatted(key, c, c));
        }
        admin.execute(batch + " APPLY BATCH");
    }

    @Test
    void aWriteWithMixedReadsAlsoWaitsForItsConsistencyLevel() {
        assertThat(explain("UPDATE mixed SET v = 1 WHERE k = 1").details("consistency"))
                .containsExactly(
                        "SERIAL, as the table is transactional: waits for 1 replica",
                        "LOCAL_ONE: waits for 1 replica");
    }
}
