package io.helenus.test.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.test.node.Keyspaces;
import io.helenus.testing.Effort;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients add to the same counters while the node flushes, and is killed: what was acknowledged is there
/// once, what was not at most once. Each client adds a number that has one bit, in a byte of the client's
/// own, so the total tells whose addition is missing or there twice.
@Tag("ci")
final class CounterCrashTest {
    private static final int KILLS = Boolean.getBoolean("helenus.thorough") ? 100 : 1;
    private static final int CLIENTS = 8;
    private static final int ROWS = 3;
    private static final int ADDITIONS_MIN = 200;
    private static final int ADDITIONS_MAX = 2_000;
    private static final int FILLER_BYTES = 20_000;

    @TempDir private Path directory;

    /// By row: all that was acknowledged, and what each client does not know of.
    private final AtomicLong[] acknowledged = new AtomicLong[ROWS];

    private final AtomicLong[] unknown = new AtomicLong[ROWS];
    private final AtomicLong additions = new AtomicLong();

    @Test
    void eachAcknowledgedAdditionCountsOnce() throws Exception {
        long seed = Effort.seed("helenus.crash.seed");
        Random random = new Random(seed);
        for (int row = 0; row < ROWS; row++) {
            acknowledged[row] = new AtomicLong();
            unknown[row] = new AtomicLong();
        }
        for (int life = 0; life <= KILLS; life++) {
            try (Child child = new Child(directory, life);
                    CqlSession session = World.connect(child.awaitServing(), CLIENTS)) {
                if (life == 0) {
                    session.execute(Keyspaces.create("ks"));
                    session.execute("CREATE TABLE ks.c (k int PRIMARY KEY, n counter)");
                    session.execute("CREATE TABLE ks.filler (k int PRIMARY KEY, v blob)");
                }
                verify(session, seed);
                if (life == KILLS) {
                    break;
                }
                CountDownLatch toCome =
                        new CountDownLatch(random.nextInt(ADDITIONS_MIN, ADDITIONS_MAX));
                List<Thread> clients = start(session, random, toCome);
                toCome.await();
                child.kill();
                for (Thread client : clients) {
                    client.join();
                }
            }
        }
        assertThat(additions.get())
                .as("seed %d", seed)
                .isGreaterThanOrEqualTo((long) ADDITIONS_MIN * KILLS);
    }

    private void verify(CqlSession session, long seed) {
        for (int row = 0; row < ROWS; row++) {
            Row stored = session.execute("SELECT n FROM ks.c WHERE k = " + row).one();
            long total = stored == null ? 0 : stored.getLong(0);
            long more = total - acknowledged[row].get();
            assertThat(more & ~unknown[row].get())
                    .as(
                            "row %d has %x, acknowledged were %x, unknown %x, seed %d",
                            row, total, acknowledged[row].get(), unknown[row].get(), seed)
                    .isZero();
            acknowledged[row].set(total);
            unknown[row].set(0);
        }
    }

    private List<Thread> start(CqlSession session, Random random, CountDownLatch toCome) {
        PreparedStatement add = session.prepare("UPDATE ks.c SET n = n + ? WHERE k = ?");
        PreparedStatement fill = session.prepare("INSERT INTO ks.filler (k, v) VALUES (?, ?)");
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            long number = 1L << i * Byte.SIZE;
            long seed = random.nextLong();
            clients.add(
                    Thread.ofVirtual()
                            .start(() -> add(session, add, number, new Random(seed), toCome)));
        }
        clients.add(Thread.ofVirtual().start(() -> fill(session, fill)));
        return clients;
    }

    /// Until the node is gone.
    ///
    /// @param toCome counts the acknowledged ones; at zero if there will be no more
    private void add(
            CqlSession session,
            PreparedStatement add,
            long number,
            Random random,
            CountDownLatch toCome) {
        while (true) {
            int first = random.nextInt(ROWS);
            int count = random.nextInt(4) == 0 ? 2 : 1;
            BatchStatement batch = BatchStatement.newInstance(DefaultBatchType.COUNTER);
            for (int i = 0; i < count; i++) {
                batch = batch.add(add.bind(number, (first + i) % ROWS));
            }
            boolean isAcknowledged = true;
            try {
                session.execute(count == 1 ? add.bind(number, first) : batch);
            } catch (DriverException e) {
                isAcknowledged = false;
            }
            for (int i = 0; i < count; i++) {
                AtomicLong[] to = isAcknowledged ? acknowledged : unknown;
                to[(first + i) % ROWS].addAndGet(number);
            }
            if (!isAcknowledged) {
                while (toCome.getCount() > 0) {
                    toCome.countDown();
                }
                return;
            }
            additions.incrementAndGet();
            toCome.countDown();
        }
    }

    /// Has the commit log run full, so that the counters are flushed meanwhile.
    private static void fill(CqlSession session, PreparedStatement fill) {
        try {
            for (int i = 0; ; i++) {
                session.execute(fill.bind(i % 100, ByteBuffer.allocate(FILLER_BYTES)));
            }
        } catch (DriverException e) {
            return; // the node is gone
        }
    }
}
