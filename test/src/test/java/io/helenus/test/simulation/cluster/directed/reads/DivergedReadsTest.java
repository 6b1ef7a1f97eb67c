package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replicas that differ return the result of one node that has all the data. In the statement templates, `@` is the
/// table, `#` a random number below 3, and `~` a value of which three end a response.
@ExtendWith(Directed.class)
@Tag("extended")
final class DivergedReadsTest {
    private static final Pattern NUMBER = Pattern.compile("#");
    private static final String LARGE = "'" + "x".repeat(25_000) + "'";
    private static final String WRITES =
            """
            INSERT INTO @ (k, c, d, v) VALUES (#, #, #, #)
            UPDATE @ SET v = # WHERE k = # AND c = # AND d IN (#, #)
            DELETE FROM @ WHERE k = # AND c = # AND d = #
            DELETE FROM @ WHERE k = # AND c = # AND d < #
            DELETE FROM @ WHERE k = # AND (c, d) > (#, #)
            """;
    private static final String READS =
            """
            SELECT k, c, d, v FROM @
            SELECT k, c, d, v FROM @ PER PARTITION LIMIT 2
            SELECT DISTINCT k FROM @
            SELECT k, c, count(*) FROM @ GROUP BY k, c
            SELECT * FROM @ WHERE k = # ORDER BY c DESC LIMIT 3
            SELECT * FROM @ WHERE k = # AND c = # LIMIT 1
            SELECT k, c, d, v FROM @ WHERE k IN (#, #) AND c IN (#, #) ORDER BY c DESC
            """;

    private final Random random = new Random(1);
    private int writes;

    @ParameterizedTest
    @ValueSource(strings = {"BLOCKING", "NONE"})
    void indexesCollectionsAndLargeValues(String readRepair, Script script) {
        start(
                script,
                "CREATE TABLE @ (k int, c int, d int, v int, b text, e set<int>, s int static, x vector<float, 1>,"
                        + " PRIMARY KEY (k, c, d)) WITH read_repair = '%s'".formatted(readRepair),
                "CREATE INDEX ON @ (v) USING 'sai'",
                "CREATE INDEX ON @ (d) USING 'sai'",
                "CREATE INDEX ON @ (e) USING 'sai'",
                "CREATE INDEX ON @ (s) USING 'sai'",
                "CREATE INDEX ON @ (x) USING 'sai' WITH OPTIONS = {'similarity_function': 'euclidean'}");
        compare(
                script,
                WRITES
                        + """
                        UPDATE @ SET b = ~, v = # WHERE k = # AND c = # AND d IN (#, #)
                        UPDATE @ SET e = {#, #} WHERE k = # AND c IN (#, #) AND d = #
                        UPDATE @ SET e = e + {#} WHERE k = # AND c = # AND d IN (#, #)
                        UPDATE @ SET e = e - {#} WHERE k = # AND c = # AND d = #
                        UPDATE @ SET s = # WHERE k = #
                        UPDATE @ SET x = [#.###] WHERE k IN (#, #) AND c = # AND d = #
                        DELETE FROM @ WHERE k = ##
                        """,
                READS
                        + """
                        SELECT * FROM @ WHERE s = # AND v >= #
                        SELECT * FROM @ WHERE s = # PER PARTITION LIMIT 2
                        SELECT * FROM @ WHERE s = # OR v = #
                        SELECT * FROM @ WHERE d = # PER PARTITION LIMIT 1
                        SELECT k, c, d, e FROM @ WHERE e CONTAINS # AND e CONTAINS #
                        SELECT k, c, d FROM @ WHERE k = # AND s = # AND v = #
                        SELECT x FROM @ ORDER BY x ANN OF [0] LIMIT 2
                        SELECT x FROM @ WHERE v = # ORDER BY x ANN OF [3] LIMIT 2
                        """);
    }

    @Test
    void compactRowsWithPartialClustering(Script script) {
        start(
                script,
                "CREATE TABLE @ (k int, c int, d int, v int, PRIMARY KEY (k, c, d)) WITH COMPACT STORAGE");
        compare(script, WRITES + "INSERT INTO @ (k, c, v) VALUES (#, #, #)", READS);
    }

    /// The size of the keys makes each replica end its list of candidates early.
    @Test
    void staleVectorsWithLongKeysDoNotHideRows(Script script) {
        start(
                script,
                "CREATE TABLE @ (k int, c int, d text, x vector<float, 1>, PRIMARY KEY (k, c, d))",
                "CREATE INDEX ON @ (x) USING 'sai' WITH OPTIONS = {'similarity_function': 'euclidean'}");
        for (int c = 0; c < 12; c++) {
            script.execute(
                    ALL,
                    "INSERT INTO t (k, c, d, x) VALUES (0, %s, '%s', [%1$s])"
                            .formatted(c, "x".repeat(25_000)));
        }
        for (int i = 0; i < 3; i++) {
            script.writeOnlyTo(script.node(i), "DELETE FROM t WHERE k = 0 AND c = ?", 11 - i);
        }
        assertThat(script.execute(ALL, "SELECT c FROM t ORDER BY x ANN OF [99] LIMIT 7"))
                .hasToString("[[8], [7], [6], [5], [4], [3], [2]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE FROM t", "UPDATE t SET e = {2}"})
    void aReversedReadDoesNotRepairShadowedElements(String overwrite, Script script) {
        start(script, "CREATE TABLE @ (k int, c int, e set<int>, PRIMARY KEY (k, c))");
        String row = " WHERE k = 0 AND c = 0";
        String reversed = "SELECT e FROM t WHERE k = 0 ORDER BY c DESC";
        script.writeOnlyTo(script.node(0), "UPDATE t SET e = {1}" + row);
        script.execute(script.node(0), ALL, overwrite + row);
        script.faults.observe(
                frame -> writes += frame.verb() == Verb.WRITE && !frame.isResponse() ? 1 : 0);
        script.execute(script.node(0), ALL, reversed);
        assertThat(writes).isZero();

        script.writeOnlyTo(script.node(0), "UPDATE t SET e = e + {3}" + row);
        script.writeOnlyTo(script.node(0), "UPDATE t SET e = e + {4} WHERE k = 0 AND c IN (-1, 1)");
        List<List<Object>> merged = script.execute(script.node(0), ALL, reversed);
        assertThat(script.execute(script.node(1), ONE, reversed)).hasSize(3).isEqualTo(merged);
    }

    private static void start(Script script, String... schema) {
        script.disableHints();
        script.start(3);
        for (String statement : schema) {
            script.define(statement.replace("@", "t"), statement.replace("@", "whole"));
        }
    }

    private void compare(Script script, String writeTemplates, String readTemplates) {
        for (int step = 1; step <= 300; step++) {
            String write = draw(writeTemplates);
            script.execute(new Query(ALL, write.replace("@", "whole")).timestamp(10L * step));
            try (var _ = script.faults.drop(Verb.WRITE)) {
                script.execute(new Query(ONE, write.replace("@", "t")).timestamp(10L * step));
            }
            if (step % 50 == 0) {
                script.post(script.node(random.nextInt(3)), "/v1/flush");
            }
            for (int i = 0; step % 5 == 0 && i < 4; i++) {
                String read = draw(readTemplates);
                int pageSize = 1 + random.nextInt(3) + (read.contains("ANN") ? 2 : 0);
                Query paged = new Query(ALL, read.replace("@", "t")).pageSize(pageSize);
                assertThat(script.execute(paged))
                        .as("step %s, pages of %s: %s", step, pageSize, read)
                        .isEqualTo(script.execute(ONE, read.replace("@", "whole")));
            }
        }
    }

    private String draw(String templates) {
        List<String> lines = templates.lines().toList();
        return NUMBER.matcher(lines.get(random.nextInt(lines.size())))
                .replaceAll(_ -> String.valueOf(random.nextInt(3)))
                .replace("~", LARGE);
    }
}
