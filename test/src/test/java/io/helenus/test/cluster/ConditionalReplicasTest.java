package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Conditional writes where each row is on two of three nodes, asked through each of these in turn.
@Timeout(600)
@Tag("ci")
final class ConditionalReplicasTest {
    private static final int NODES = 3;
    private static final int ROWS = 30;

    @TempDir private static Path directory;
    private static MemberCluster cluster;
    private static NodeSessions clients;

    @BeforeAll
    static void start() throws IOException {
        cluster = MemberCluster.start(directory, NODES);
        clients = cluster.clients();
        clients.execute(
                0,
                "CREATE KEYSPACE ks WITH replication ="
                        + " {'class': 'SimpleStrategy', 'replication_factor': 2}");
    }

    @AfterAll
    static void end() {
        clients.close();
        cluster.close();
    }

    private static SimpleStatement atAll(String statement, Object... values) {
        return SimpleStatement.newInstance(statement, values)
                .setConsistencyLevel(DefaultConsistencyLevel.ALL);
    }

    /// Such a function has another value each time that it is asked.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    random  | INSERT INTO ks.random (k, v) VALUES (uuid(), 1) IF NOT EXISTS
                    timed   | UPDATE ks.timed SET v = 1 WHERE k = now() IF v = null
                    batched | BEGIN BATCH INSERT INTO ks.batched (k, v) VALUES (now(), 1) IF NOT EXISTS APPLY BATCH
                    """)
    void aKeyThatAFunctionMakesIsWrittenToItsOwnReplicas(String table, String statement) {
        clients.execute(0, "CREATE TABLE ks.%s (k uuid PRIMARY KEY, v int)".formatted(table));

        for (int i = 0; i < ROWS; i++) {
            assertThat(clients.execute(i % NODES, atAll(statement)).wasApplied()).isTrue();
        }

        // At ONE a replica answers by itself, and nothing is repaired.
        for (int node = 0; node < NODES; node++) {
            SimpleStatement keys =
                    SimpleStatement.newInstance("SELECT k FROM ks." + table)
                            .setConsistencyLevel(DefaultConsistencyLevel.ONE);
            List<UUID> found = clients.execute(node, keys).map(row -> row.getUuid(0)).all();
            assertThat(found).as("keys that node %d finds", node).hasSize(ROWS);
        }
    }

    /// The rows that come with promises do not say that: the request goes on where it may wait for more.
    @Test
    void aConditionOnStaticsThatFailsShowsWhetherThereAreRows() {
        clients.execute(
                0, "CREATE TABLE ks.shared (k int, c int, s int static, PRIMARY KEY (k, c))");
        String update = "UPDATE ks.shared SET s = 1 WHERE k = ? IF s = 5";
        for (int k = 0; k < NODES; k++) {
            clients.execute(k, atAll("INSERT INTO ks.shared (k, c, s) VALUES (?, 0, 4)", k));

            ResultSet refused = clients.execute(k, atAll(update, k));
            assertThat(refused.wasApplied()).isFalse();
            assertThat(refused.all()).extracting(row -> row.getInt("s")).containsExactly(4);

            String next = "UPDATE ks.shared SET s = 5 WHERE k = ? IF s = 4";
            assertThat(clients.execute(k, atAll(next, k)).wasApplied()).isTrue();
        }
    }

    /// More than comes with a promise, and more than an event loop looks at.
    @Test
    void aConditionMayBeOnALargeCollection() {
        int elements = 20_000;
        clients.execute(0, "CREATE TABLE ks.large (k int PRIMARY KEY, l list<text>, v int)");
        List<String> list = Collections.nCopies(elements, "x".repeat(40));
        clients.execute(0, atAll("INSERT INTO ks.large (k, l) VALUES (0, ?)", list));

        for (int node = 0; node < NODES; node++) {
            Row refused =
                    clients.execute(
                                    node,
                                    atAll("INSERT INTO ks.large (k) VALUES (0) IF NOT EXISTS"))
                            .all()
                            .getFirst();
            assertThat(refused.getList("l", String.class)).isEqualTo(list);

            String update = "UPDATE ks.large SET v = ? WHERE k = 0 IF l = ?";
            assertThat(clients.execute(node, atAll(update, node, list)).wasApplied()).isTrue();
            assertThat(clients.execute(0, atAll("SELECT v FROM ks.large")).all())
                    .extracting(row -> row.getInt(0))
                    .containsExactly(node);
        }
    }
}
