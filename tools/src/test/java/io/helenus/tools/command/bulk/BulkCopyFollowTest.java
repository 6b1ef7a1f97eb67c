package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `helenus bulk copy --follow`. The tests write after the first verification, whose repairs would hide a change that is applied wrongly.
@Tag("ci")
class BulkCopyFollowTest extends CopyFixture {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final String FEED = "cdc = {'enabled': true}";

    private StringWriter output;
    private Thread follower;
    private int barriers;

    private void follow(String... options) {
        followUntil("Verified", options);
    }

    private void followUntil(String text, String... options) {
        output = new StringWriter();
        List<String> arguments = new ArrayList<>(arguments(options));
        arguments.add("--follow");
        PrintWriter writer = new PrintWriter(output);
        follower =
                Thread.ofPlatform()
                        .start(() ->
                                writer.println(
                                        "exit "
                                                + BulkTool.run(
                                                        arguments,
                                                        InputStream.nullInputStream(),
                                                        writer,
                                                        writer)));
        await(() -> output.toString().contains(text));
    }

    private void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (follower.isAlive() && !condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as(output::toString).isPositive();
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        assertThat(follower.isAlive()).as(output.toString()).isTrue();
    }

    /// The second write is in a later page of the feed, so the page of the first is complete.
    private void catchUp() {
        for (int i = 0; i < 2; i++) {
            int value = --barriers;
            cql("UPDATE $.a SET k = -1, v = %s WHERE p = -1 AND c = -1".formatted(value));
            await(() -> rows("SELECT v FROM $.b").contains(Integer.toString(value)));
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        follower.interrupt();
        follower.join();
    }

    private void createTables(String newKey) {
        cql(
                "CREATE TABLE $.a (p int, c int, k int, v int, PRIMARY KEY (p, c)) WITH " + FEED,
                "CREATE TABLE $.b (p int, c int, k int, v int, PRIMARY KEY (%s))".formatted(newKey),
                "INSERT INTO $.a (p, c, k, v) VALUES (1, 1, 1, 7) USING TIMESTAMP 100");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | st int, PRIMARY KEY (k, c, p))
                    2 | st bigint STATIC, PRIMARY KEY (p, k, c))
                    3 | st int, PRIMARY KEY ((c, k), p)) WITH transactional_mode = 'full'
                    """)
    void appliesRandomChanges(int seed, String target) throws InterruptedException {
        String columns = "p int, k int, v int, l list<int>, s set<int>, m map<int, int>, u pair, ";
        cql(
                "CREATE TYPE $.pair (x int, y int)",
                "CREATE TABLE $.a (c int, "
                        + columns
                        + "st int STATIC, PRIMARY KEY (p, c)) WITH CLUSTERING ORDER BY (c DESC) AND "
                        + FEED,
                "CREATE TABLE $.b (c %s, ".formatted(seed == 1 ? "bigint" : "int")
                        + columns
                        + target);
        Random random = new Random(seed);
        for (int round = 0; round < 25; round++) {
            for (int i = 0; i < 30; i++) {
                cql(randomChange(random, round));
            }
            if (round == 0) {
                follow("--skip-null-keys", "--page-size", "7");
            }
            catchUp();
            String query =
                    "SELECT p, c, k, v, l, s, m, u.x, u.y, st, ttl(v) / 1000, ttl(m[1]) / 1000 FROM $.%s WHERE k >= 0 ALLOW FILTERING";
            assertThat(rows(query.formatted("b")))
                    .as("round %s: %s", round, output)
                    .isEqualTo(rows(query.formatted("a")));
        }
        stop();
        assertThat(output.toString()).doesNotContain("Difference", "again");
        copy(0, "--skip-null-keys", "--verify");
        copy(0, "--skip-null-keys", "--follow", "--until-idle", "0");
        assertThat(work()).doesNotExist();
    }

    /// Timestamps tie and go backwards.
    private static String randomChange(Random random, int round) {
        String using = " $.a USING TIMESTAMP " + (10 + 3 * round + random.nextInt(6));
        String partition = " WHERE p = " + random.nextInt(3);
        String row = partition + " AND c = " + random.nextInt(4);
        List<String> assignments =
                List.of(
                        "v = #",
                        "v = null",
                        "l += [#]",
                        "l = [#] + l",
                        "l -= [#]",
                        "l = [#, 1]",
                        "s += {#}",
                        "s -= {#}",
                        "s = {#}",
                        "m[#] = " + round,
                        "m -= {#}",
                        "u.x = #",
                        "u.x = null",
                        "u = {y: #}");
        String change =
                switch (random.nextInt(40)) {
                    case 0 -> "DELETE FROM" + using + (random.nextBoolean() ? partition : row);
                    case 1 ->
                            "DELETE FROM"
                                    + using
                                    + partition
                                    + (random.nextBoolean() ? " AND c <= #" : " AND c > #");
                    case 2 -> "DELETE k FROM" + using + row;
                    case 3 -> "DELETE st FROM" + using + partition;
                    case 4, 5 -> "UPDATE" + using + " SET st = #" + partition;
                    case 6, 7, 8, 9, 10, 11, 12, 13 -> "UPDATE" + using + " SET k = #" + row;
                    default ->
                            "UPDATE"
                                    + using
                                    + (random.nextBoolean() ? "" : " AND TTL 5999")
                                    + " SET "
                                    + assignments.get(random.nextInt(assignments.size()))
                                    + row;
                };
        return change.replace("#", Integer.toString(random.nextInt(3)));
    }

    @Test
    void aKeyThatChangesBackCostsOneMicrosecond() {
        createTables("k, p, c");
        follow();
        String query = "SELECT k, v, writetime(v) FROM $.b WHERE k IN (1, 2)";
        cql("UPDATE $.a SET k = 2 WHERE p = 1 AND c = 1");
        catchUp();
        assertThat(rows(query)).containsExactly("2 7 100");
        cql("UPDATE $.a SET k = 1 WHERE p = 1 AND c = 1");
        catchUp();
        assertThat(rows(query)).containsExactly("1 7 101");
    }

    @Test
    void followsTheExpiryOfTheKey() {
        createTables("k, p, c");
        follow();
        cql("UPDATE $.a USING TTL 5999 SET k = 1 WHERE p = 1 AND c = 1");
        catchUp();
        assertThat(rows("SELECT ttl(v) / 1000 FROM $.b WHERE k = 1")).containsExactly("5");
        cql("UPDATE $.a USING TTL 2 SET k = 1 WHERE p = 1 AND c = 1");
        await(() -> rows("SELECT * FROM $.b WHERE k = 1").isEmpty());
        cql("UPDATE $.a SET k = 1 WHERE p = 1 AND c = 1");
        catchUp();
        assertThat(rows("SELECT v, ttl(v) FROM $.b WHERE k = 1")).containsExactly("7 null");
    }

    @Test
    void aCollisionEndsWhenOneRowLeaves() {
        createTables("k");
        follow();
        cql("INSERT INTO $.a (p, c, k) VALUES (2, 2, 1) USING TIMESTAMP 50");
        await(() -> output.toString().contains("Colliding key: k = 1"));
        cql("DELETE FROM $.a WHERE p = 1");
        catchUp();
        assertThat(rows("SELECT p, c, v FROM $.b WHERE k = 1")).containsExactly("2 2 null");
    }

    @Test
    void isVerifiedOnceEveryReportedRowIsCorrected() {
        createTables("k");
        cql("INSERT INTO $.a (p, c) VALUES (2, 2)", "INSERT INTO $.a (p, c, k) VALUES (3, 3, 1)");
        followUntil("not equal");
        cql("UPDATE $.a SET k = 2 WHERE p = 2 AND c = 2");
        catchUp();
        assertThat(output.toString()).doesNotContain(", verified");
        cql("UPDATE $.a SET k = 3 WHERE p = 3 AND c = 3");
        await(() -> output.toString().contains(", verified"));
        assertThat(rows("SELECT p FROM $.b WHERE k IN (1, 2)")).containsExactly("1", "2");
    }

    @Test
    void verifiesAgainAfterManyCorrections() {
        createTables("k");
        for (int c = 0; c < 300; c++) {
            cql("INSERT INTO $.a (p, c) VALUES (2, %s)".formatted(c));
        }
        followUntil("not equal");
        cql("DELETE FROM $.a WHERE p = 2");
        await(() -> output.toString().contains("Verified 1 row"));
    }

    @Test
    void followsRowMarkers() {
        createTables("c, p");
        cql("UPDATE $.a SET v = 1 WHERE p = 2 AND c = 2");
        follow();
        cql(
                "UPDATE $.a SET v = 8 WHERE p = 1 AND c = 1",
                "DELETE FROM $.a USING TIMESTAMP 100 WHERE p = 1 AND c = 1",
                "INSERT INTO $.a (p, c) VALUES (2, 2)",
                "UPDATE $.a SET v = 1 WHERE p = 3 AND c = 3");
        catchUp();
        String query = "SELECT p, v, row_writetime() FROM $.";
        await(() -> rows(query + "b").equals(rows(query + "a")));
        cql("DELETE FROM $.a WHERE p = 2");
        catchUp();
        cql("TRUNCATE $.b");
        await(() -> rows(query + "b").equals(rows(query + "a")));
    }

    @Test
    void deletesALargeRange() {
        createTables("k, p, c");
        for (int c = 0; c < 1200; c++) {
            cql("INSERT INTO $.a (p, c, k) VALUES (2, %s, 2)".formatted(c));
        }
        follow();
        cql("DELETE FROM $.a WHERE p = 2 AND c > 0 AND c <= 1198");
        catchUp();
        assertThat(rows("SELECT c FROM $.b WHERE k = 2")).containsExactly("0", "1199");
    }

    @Test
    void movesALargeRow() {
        createTables("k, p, c");
        cql("ALTER TABLE $.a ADD l list<text>", "ALTER TABLE $.b ADD l list<text>");
        for (int i = 0; i < 300; i++) {
            cql("UPDATE $.a SET l += ['%s'] WHERE p = 1 AND c = 1".formatted(i + "x".repeat(2000)));
        }
        follow();
        cql("UPDATE $.a SET k = 2 WHERE p = 1 AND c = 1");
        catchUp();
        assertThat(rows("SELECT k, l, writetime(l) FROM $.b"))
                .isEqualTo(rows("SELECT k, l, writetime(l) FROM $.a"));
    }

    @Test
    void keepsTheWritesOfAnApplicationThatHasSwitched() throws InterruptedException {
        createTables("k");
        cql("INSERT INTO $.a (p, c, k, v) VALUES (2, 2, 2, 2)");
        follow();
        stop();
        cql("UPDATE $.b SET v = 8 WHERE k IN (1, 3)", "DELETE FROM $.b WHERE k = 2");
        assertThat(copy(1, "--follow", "--until-idle", "0")).contains("3 rows with differences");
        assertThat(rows("SELECT k, v FROM $.b")).containsExactly("1 8", "3 8");
    }

    @Test
    void recoversFromABulkLoadAndFromATruncatedTarget() throws IOException {
        createTables("k, p, c");
        follow();
        Path file = Files.writeString(directory.resolve("more.csv"), "p,c,k,v\n2,2,2,8\n");
        assertThat(
                        node.run(
                                "import",
                                "--host",
                                node.host(),
                                "--table",
                                keyspace + ".a",
                                "--input",
                                file.toString()))
                .isZero();
        await(() -> output.toString().contains("Verified 2 rows"));
        assertThat(rows("SELECT v FROM $.b")).containsExactly("7", "8");
        cql("TRUNCATE $.b");
        await(() -> rows("SELECT v FROM $.b").equals(List.of("7", "8")));
    }

    @Test
    void encryptsTheKeyIndex() throws IOException, InterruptedException {
        cql(
                "CREATE TABLE $.a (id text PRIMARY KEY, v int) WITH " + FEED,
                "CREATE TABLE $.b (id text PRIMARY KEY, v int)",
                "INSERT INTO $.a (id, v) VALUES ('confidential', 1)");
        String key =
                "--key-command=echo "
                        + Base64.getEncoder()
                                .encodeToString(
                                        "0123456789abcdefghijklmnopqrstuv"
                                                .getBytes(StandardCharsets.US_ASCII));
        follow(key);
        stop();
        try (Stream<Path> files = Files.walk(work())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(
                                Files.readString(file, StandardCharsets.ISO_8859_1)
                                        .contains("confidential"))
                        .as(file.toString())
                        .isFalse();
            }
        }
        assertThat(copy(1, "--follow", "--until-idle", "0"))
                .contains("encrypted")
                .doesNotContain("\tat ");
        cql("DELETE FROM $.a WHERE id = 'confidential'", "INSERT INTO $.b (id) VALUES ('stray')");
        assertThat(copy(1, key, "--follow", "--until-idle", "0")).contains("'stray'");
        assertThat(rows("SELECT id FROM $.b")).containsExactly("'stray'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    TRUNCATE $.a | was truncated | 1
                    DROP TABLE $.a | a was dropped or renamed | 1
                    DROP TABLE $.b | b was dropped or renamed | 1
                    ALTER TABLE $.a RENAME c TO d | were altered | 1
                    ALTER TABLE $.b DROP v | were altered | 1
                    ALTER TABLE $.a ADD w int | were altered | 0
                    ALTER TABLE $.a WITH cdc = false | change feed | 1
                    """)
    void stopsWithTheReason(String statement, String reason, int codeOfResume)
            throws InterruptedException {
        createTables("k, p, c");
        follow();
        cql(statement);
        assertThat(follower.join(DEADLINE)).isTrue();
        assertThat(output.toString()).contains(reason, "exit 1");
        copy(codeOfResume, "--follow", "--until-idle", "0");
    }

    @Test
    void refusesALostFeedPosition() throws InterruptedException {
        createTables("k, p, c");
        follow();
        stop();
        assertThat(copy(1)).contains("began with --follow");
        cql("ALTER TABLE $.a WITH cdc = false", "ALTER TABLE $.a WITH " + FEED);
        assertThat(copy(1, "--follow", "--until-idle", "0"))
                .contains("Change feed position", "to start over");
    }
}
