package io.helenus.test.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.Waiting;
import io.helenus.testing.Effort;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients write to a table with materialized views while the node flushes, and is killed: then the views have the rows
/// of the table and no others, whatever was acknowledged.
@Tag("ci")
final class ViewCrashTest {
    private static final boolean IS_THOROUGH = Boolean.getBoolean("helenus.thorough");
    private static final int KILLS = IS_THOROUGH ? 50 : 1;
    private static final int WRITES = IS_THOROUGH ? 20_000 : 1_500;
    private static final int CLIENTS = 8;
    private static final int FILLER_BYTES = 20_000;
    private static final int LARGE = 40_000; // rows

    @TempDir private Path directory;

    @Test
    void viewsHaveTheRowsOfTheirTableAfterEachKill() throws Exception {
        long seed = Effort.seed("helenus.crash.seed");
        Random random = new Random(seed);
        for (int life = 0; life <= KILLS; life++) {
            try (Child child = new Child(directory, life);
                    CqlSession session = World.connect(child.awaitServing(), CLIENTS)) {
                if (life == 0) {
                    create(session);
                }
                List<String> base = rows(session, "base");
                assertThat(base).as("seed %d", seed).hasSizeGreaterThan(life == 0 ? -1 : 50);
                assertThat(rows(session, "by_c")).as("seed %d", seed).isEqualTo(base);
                base.removeIf(row -> row.contains(" v null "));
                assertThat(rows(session, "by_v")).as("seed %d", seed).isEqualTo(base);
                if (life < KILLS) {
                    write(session, child, random);
                }
            }
        }
    }

    /// It is told to views in many parts, and killed between them.
    @Test
    @Tag("thorough")
    void deletionOfALargePartitionIsFinishedAfterAKill() throws Exception {
        try (Child child = new Child(directory, 0);
                CqlSession session = World.connect(child.awaitServing(), CLIENTS)) {
            create(session);
            PreparedStatement insert =
                    session.prepare("INSERT INTO ks.base (p, c, v, w) VALUES (1, ?, ?, 'w')");
            for (int i = 0; i < LARGE; i += 100) {
                BatchStatementBuilder batch = BatchStatement.builder(BatchType.UNLOGGED);
                for (int c = i; c < i + 100; c++) {
                    BatchStatementBuilder _ = batch.addStatement(insert.bind(c, c));
                }
                session.execute(batch.build());
            }
            var _ = session.executeAsync("DELETE FROM ks.base WHERE p = 1");
            while (count(session, "by_v") == LARGE) {
                Thread.onSpinWait();
            }
            child.kill();
        }
        try (Child child = new Child(directory, 1);
                CqlSession session = World.connect(child.awaitServing(), CLIENTS)) {
            Waiting.until(
                    "deleted everywhere",
                    () -> {
                        String left =
                                "%d, %d and %d rows"
                                        .formatted(
                                                count(session, "base"),
                                                count(session, "by_v"),
                                                count(session, "by_c"));
                        return left.equals("0, 0 and 0 rows") ? null : left;
                    });
        }
    }

    private static long count(CqlSession session, String table) {
        Row counted = session.execute("SELECT count(*) FROM ks." + table).one();
        return counted == null ? 0 : counted.getLong(0);
    }

    private static void create(CqlSession session) {
        session.execute(Keyspaces.create("ks"));
        session.execute("CREATE TABLE ks.base (p int, c int, v int, w text, PRIMARY KEY (p, c))");
        session.execute(
                """
                CREATE MATERIALIZED VIEW ks.by_v AS SELECT * FROM ks.base
                WHERE v IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, p, c)\
                """);
        session.execute(
                """
                CREATE MATERIALIZED VIEW ks.by_c AS SELECT * FROM ks.base
                WHERE p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (c, p)\
                """);
        session.execute("CREATE TABLE ks.filler (k int PRIMARY KEY, v blob)");
    }

    private static List<String> rows(CqlSession session, String table) {
        TreeSet<String> rows = new TreeSet<>();
        for (Row row : session.execute("SELECT p, c, v, w, writetime(w) FROM ks." + table)) {
            rows.add(
                    "p %d c %d v %s w %s at %s"
                            .formatted(
                                    row.getInt("p"),
                                    row.getInt("c"),
                                    row.getObject("v"),
                                    row.getString("w"),
                                    row.getObject(4)));
        }
        return new ArrayList<>(rows);
    }

    private static void write(CqlSession session, Child child, Random random) throws Exception {
        CountDownLatch toCome = new CountDownLatch(WRITES);
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Random own = new Random(random.nextLong());
            clients.add(Thread.ofVirtual().start(() -> write(session, own, toCome)));
        }
        clients.add(Thread.ofVirtual().start(() -> fill(session)));
        toCome.await();
        child.kill();
        for (Thread client : clients) {
            client.join();
        }
    }

    /// Until the node is gone.
    private static void write(CqlSession session, Random random, CountDownLatch toCome) {
        try {
            while (true) {
                session.execute(statement(random));
                toCome.countDown();
            }
        } catch (DriverException e) {
            while (toCome.getCount() > 0) {
                toCome.countDown();
            }
        }
    }

    private static String statement(Random random) {
        int p = random.nextInt(10);
        int c = random.nextInt(30);
        int v = random.nextInt(5);
        String row = " WHERE p = %d AND c = %d".formatted(p, c);
        return switch (random.nextInt(20)) {
            case 0 -> "DELETE FROM ks.base WHERE p = %d AND c > %d".formatted(p, 10 + c / 2);
            case 1, 2 -> "DELETE FROM ks.base" + row;
            case 3 -> "DELETE v FROM ks.base" + row;
            case 4, 5, 6 -> "UPDATE ks.base SET w = 'w%d'".formatted(random.nextInt()) + row;
            case 7, 8, 9 -> "UPDATE ks.base SET v = %d".formatted(v) + row;
            default ->
                    "INSERT INTO ks.base (p, c, v, w) VALUES (%d, %d, %d, 'i%d')"
                            .formatted(p, c, v, random.nextInt());
        };
    }

    /// Has the commit log run full, so that the tables are flushed meanwhile.
    private static void fill(CqlSession session) {
        try {
            for (int i = 0; ; i++) {
                session.execute(
                        "INSERT INTO ks.filler (k, v) VALUES (?, ?)",
                        i % 100,
                        ByteBuffer.allocate(FILLER_BYTES));
            }
        } catch (DriverException e) {
            return; // the node is gone
        }
    }
}
