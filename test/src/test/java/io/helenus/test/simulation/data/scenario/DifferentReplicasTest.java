package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.EmbeddedResult;
import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.NodeProcess;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each replica has received a different part of the same writes. A read from all of them, at any page size, returns
/// what a single node with all writes returns. With read repair, each replica then returns that by itself.
final class DifferentReplicasTest {
    private static final long SEEDS = Boolean.getBoolean("helenus.thorough") ? 200 : 4;
    private static final int WRITES = 50;
    private static final int QUERIES = 60;
    private static final int PARTITIONS = 3;
    private static final int ROWS = 8;
    private static final int VALUES = 5;
    private static final int MAP_KEYS = 3;

    /// Large enough for replicas to omit from reads that do not select them.
    private static final int BLOB_BYTES = 300;

    private static final int SET_ELEMENTS = 24;
    private static final String COLUMNS =
            " (p int, c int, s int static, v int, w int, m map<int, int>, b blob, e set<int>,"
                    + " PRIMARY KEY (p, c))";
    private static final String ALL_COLUMNS = "SELECT p, c, s, v, w, m[0], m[1], m[2] FROM ";

    @TempDir Path directory;

    @Test
    void mergedReadsMatchASingleNodeWithAllWrites() throws IOException {
        try (Helenus whole =
                Helenus.embedded().dataDirectory(directory).set("auto_snapshot", "false").start()) {
            EmbeddedSession session = whole.session();
            session.execute(
                    "CREATE KEYSPACE k WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
            session.execute("CREATE TABLE k.t" + COLUMNS);
            for (long seed = 1; seed <= SEEDS; seed++) {
                new Scenario(seed, session).run();
            }
        }
    }

    private static final class Scenario {
        private final Random random;
        private final EmbeddedSession whole;
        private final DataCluster cluster;
        private final QuietReader client;
        private final boolean repairs;

        Scenario(long seed, EmbeddedSession whole) {
            this.whole = whole;
            Simulation simulation = new Simulation(seed, false);
            random = simulation.random;
            repairs = seed % 2 == 0;
            cluster =
                    new DataCluster(
                            simulation,
                            SyncMode.PERIODIC,
                            List.of(
                                    "CREATE TABLE t%s WITH read_repair = '%s'"
                                            .formatted(COLUMNS, repairs ? "BLOCKING" : "NONE")));
            client = new QuietReader(cluster);
        }

        void run() {
            whole.execute("TRUNCATE k.t");
            cluster.nodes.forEach(DataNode::start);
            cluster.await("all nodes see each other", 60, cluster::isWhole);
            for (DataNode node : cluster.nodes) {
                NodeProcess process = node.process();
                assertThat(process).isNotNull();
                process.keepNoHints();
            }
            for (int i = 0; i < WRITES; i++) {
                write();
            }
            cluster.await("all nodes see each other", 60, cluster::isWhole);
            for (int i = 0; i < QUERIES; i++) {
                compare(query());
            }
            if (repairs) {
                String all = ALL_COLUMNS + "t WHERE p = ?";
                for (int p = 0; p < PARTITIONS; p++) {
                    client.read(Query.of(ALL, all, p));
                }
                client.requireEqualReplicas(all, PARTITIONS, "after reads that repair");
                compare("SELECT p, c FROM %s WHERE b > 0x00 ALLOW FILTERING");
            }
        }

        /// Only some of the replicas get it.
        private void write() {
            int partition = random.nextInt(PARTITIONS);
            List<DataNode> replicas = cluster.replicas(partition);
            DataNode first = replicas.get(random.nextInt(replicas.size()));
            for (DataNode other : replicas) {
                if (other != first && random.nextBoolean()) {
                    cluster.network.block(first.index, other.index);
                }
            }
            String statement = statement(partition, 1 + random.nextInt(10 * WRITES));
            client.read(first, Query.of(ONE, statement.formatted("t")));
            cluster.network.healAll();
            whole.execute(statement.formatted("k.t"));
        }

        private String statement(int p, long timestamp) {
            String using = " USING TIMESTAMP " + timestamp;
            int c = random.nextInt(ROWS);
            int value = random.nextInt(VALUES);
            String where = " WHERE p = " + p;
            return switch (random.nextInt(21)) {
                case 0, 1, 2, 3, 4 ->
                        "INSERT INTO %%s (p, c, v, w) VALUES (%d, %d, %d, %d)%s"
                                .formatted(p, c, value, random.nextInt(VALUES), using);
                case 5 -> "UPDATE %s" + using + " SET w = " + value + where + " AND c = " + c;
                case 6 -> "UPDATE %s" + using + " SET s = " + value + where;
                case 7, 8 -> "DELETE FROM %s" + using + where + " AND c = " + c;
                case 9 -> "DELETE v FROM %s" + using + where + " AND c = " + c;
                case 10 ->
                        "DELETE FROM %s"
                                + using
                                + where
                                + " AND c >= %d AND c < %d".formatted(c, c + 1 + value);
                case 11 -> "DELETE FROM %s" + using + where;
                case 12, 13 ->
                        "UPDATE %s"
                                + using
                                + " SET m[%d] = %d".formatted(c % MAP_KEYS, value)
                                + where
                                + " AND c = "
                                + c;
                case 14 ->
                        "DELETE m[%d] FROM %%s".formatted(value % MAP_KEYS)
                                + using
                                + where
                                + " AND c = "
                                + c;
                case 15, 16 ->
                        "UPDATE %s"
                                + using
                                + " SET b = 0x"
                                + "0%d".formatted(value).repeat(BLOB_BYTES)
                                + where
                                + " AND c = "
                                + c;
                case 17, 18 ->
                        "UPDATE %s"
                                + using
                                + " SET e = e + "
                                + elements(value)
                                + where
                                + " AND c = "
                                + c;
                case 19 ->
                        "UPDATE %s"
                                + using
                                + " SET e = e - "
                                + elements(value)
                                + where
                                + " AND c = "
                                + c;
                default ->
                        "UPDATE %s"
                                + using
                                + " SET m = {0: %d, 2: %d}".formatted(value, c)
                                + where
                                + " AND c = "
                                + c;
            };
        }

        private static String elements(int first) {
            return IntStream.range(first, first + SET_ELEMENTS)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(", ", "{", "}"));
        }

        private String query() {
            int p = random.nextInt(PARTITIONS);
            int c = random.nextInt(ROWS);
            String limit = random.nextBoolean() ? "" : " LIMIT " + (1 + random.nextInt(4));
            String where = " WHERE p = " + p;
            return switch (random.nextInt(13)) {
                case 0 -> ALL_COLUMNS + "%s" + where + limit;
                case 1 -> ALL_COLUMNS + "%s" + where + " ORDER BY c DESC" + limit;
                case 2 -> ALL_COLUMNS + "%s" + where + " AND c > " + c + limit;
                case 3 ->
                        ALL_COLUMNS + "%s" + where + " AND c <= " + c + " ORDER BY c DESC" + limit;
                case 4 -> "SELECT s, v FROM %s" + where + " AND c = " + c;
                case 5 -> ALL_COLUMNS + "%s" + limit;
                case 6 -> ALL_COLUMNS + "%s PER PARTITION LIMIT 2" + limit;
                case 7 -> "SELECT DISTINCT p, s FROM %s" + limit;
                case 8 -> ALL_COLUMNS + "%s WHERE v = " + c % VALUES + limit + " ALLOW FILTERING";
                case 9 -> ALL_COLUMNS + "%s WHERE s > 1" + limit + " ALLOW FILTERING";
                case 10 ->
                        ALL_COLUMNS
                                + "%s"
                                + where
                                + " AND w < %d%s ALLOW FILTERING".formatted(c % VALUES, limit);
                case 11 -> ALL_COLUMNS + "%s WHERE p IN (0, 1, 2) AND c IN (1, " + c + ")";
                default -> "SELECT count(*), sum(v) FROM %s" + where;
            };
        }

        private void compare(String query) {
            List<String> expected = new ArrayList<>();
            EmbeddedResult all = whole.execute(query.formatted("k.t"));
            for (EmbeddedResult.Row row : all.rows()) {
                List<String> values = new ArrayList<>();
                for (int i = 0; i < all.columns().size(); i++) {
                    values.add(String.valueOf(row.get(i)));
                }
                expected.add(values.toString());
            }
            int pageSize = random.nextInt(6);
            assertThat(pages(Query.of(ALL, query.formatted("t")), pageSize))
                    .as("seed %d: %s in pages of %d", cluster.simulation.seed, query, pageSize)
                    .isEqualTo(expected);
        }

        private List<String> pages(Query query, int pageSize) {
            List<String> rows = new ArrayList<>();
            byte @Nullable [] next = null;
            do {
                Answer page = client.read(query.page(pageSize, next));
                for (long[] row : page.rows()) {
                    rows.add(
                            Arrays.stream(row)
                                    .mapToObj(value ->
                                            value == Answer.NULL ? "null" : Long.toString(value))
                                    .toList()
                                    .toString());
                }
                next = page.next();
            } while (next != null);
            return rows;
        }
    }
}
