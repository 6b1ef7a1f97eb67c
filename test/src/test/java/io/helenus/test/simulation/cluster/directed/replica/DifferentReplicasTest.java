package io.helenus.test.simulation.cluster.directed.replica;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each replica has received a different part of the same writes. A read from all of them, at any page size, returns
/// what a single replica with all writes returns. With read repair, each replica then returns that by itself.
@ExtendWith(Directed.class)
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

    private final Random random = new Random(0);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void mergedReadsMatchASingleReplicaWithAllWrites(long seed, Script script) {
        boolean repairs = seed % 2 == 0;
        random.setSeed(script.chance.nextLong());
        script.settings.put("hinted_handoff_enabled", "false");
        int nodes = 3 + random.nextInt(3);
        script.start(
                nodes,
                "CREATE TABLE t%s WITH read_repair = '%s'"
                        .formatted(COLUMNS, repairs ? "BLOCKING" : "NONE"),
                "CREATE KEYSPACE whole" + SimulatedCluster.replicationClause(Map.of("dc1", nodes)),
                "CREATE TABLE whole.t" + COLUMNS);
        for (int i = 0; i < WRITES; i++) {
            writeToSome(script);
        }

        for (int i = 0; i < QUERIES; i++) {
            compare(script, query());
        }
        if (repairs) {
            String all = ALL_COLUMNS + "t WHERE p = ?";
            for (int p = 0; p < PARTITIONS; p++) {
                List<List<Object>> merged = script.execute(ALL, all, p);
                for (SimulatedNode replica : script.topology.replicas(p)) {
                    assertThat(script.execute(replica, ONE, all, p)).isEqualTo(merged);
                }
            }
            compare(script, "SELECT p, c FROM %s WHERE b > 0x00 ALLOW FILTERING");
        }
    }

    private void writeToSome(Script script) {
        int partition = random.nextInt(PARTITIONS);
        List<SimulatedNode> replicas = script.topology.replicas(partition);
        List<Host> missed =
                replicas.stream().filter(_ -> random.nextBoolean()).map(node -> node.host).toList();
        String statement = statement(partition, 1 + random.nextInt(10 * WRITES));
        try (var _ =
                script.faults.drop(
                        frame -> frame.verb() == Verb.WRITE && missed.contains(frame.to()))) {
            script.execute(script.chance.pick(replicas), ONE, statement.formatted("t"));
        }
        script.execute(ALL, statement.formatted("whole.t"));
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
            case 3 -> ALL_COLUMNS + "%s" + where + " AND c <= " + c + " ORDER BY c DESC" + limit;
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

    private void compare(Script script, String query) {
        int pageSize = script.chance.oneOf(1, 2, 3, 4, 5, 5_000);
        assertThat(script.execute(new Query(ALL, query.formatted("t")).pageSize(pageSize)))
                .as("%s in pages of %d", query, pageSize)
                .isEqualTo(script.execute(ONE, query.formatted("whole.t")));
    }
}
