package io.helenus.test.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.Waiting;
import io.helenus.testing.Effort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients that compete for the same rows with IF see one order of what happened, also when the node is killed
/// meanwhile.
@Tag("ci")
final class ConditionalCrashTest {
    private static final int KILLS = Boolean.getBoolean("helenus.thorough") ? 100 : 3;
    private static final int CLIENTS = 8;
    private static final int ROWS = 3;
    private static final int WORK_MILLIS_MIN = 300;
    private static final int WORK_MILLIS_MAX = 1_500;

    @TempDir private Path directory;

    private final List<Register> registers = new ArrayList<>();
    private final AtomicInteger nextValue = new AtomicInteger(ROWS);
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();

    @Test
    void conditionalWritesHaveOneOrder() throws Exception {
        long seed = Effort.seed("helenus.crash.seed");
        Random random = new Random(seed);
        for (int row = 0; row < ROWS; row++) {
            registers.add(new Register(row));
        }
        for (int life = 0; life <= KILLS; life++) {
            try (Child child = new Child(directory, life, Phase.APPEND, Integer.MAX_VALUE);
                    CqlSession session = World.connect(child.awaitServing(), CLIENTS)) {
                if (life == 0) {
                    createTable(session);
                }
                verify(session, seed);
                if (life == KILLS) {
                    break;
                }
                List<Thread> clients = compete(session, random);
                Waiting.pause(Duration.ofMillis(random.nextInt(WORK_MILLIS_MIN, WORK_MILLIS_MAX)));
                child.kill();
                for (Thread client : clients) {
                    client.join();
                }
            }
        }
        for (Register register : registers) {
            assertThat(register.changes()).as("seed %d", seed).isGreaterThan(KILLS);
        }
    }

    private static void createTable(CqlSession session) {
        session.execute(Keyspaces.create("ks"));
        session.execute("CREATE TABLE ks.r (k int PRIMARY KEY, v int)");
        for (int row = 0; row < ROWS; row++) {
            assertThat(
                            session.execute(
                                            "INSERT INTO ks.r (k, v) VALUES (%d, %d) IF NOT EXISTS"
                                                    .formatted(row, row))
                                    .wasApplied())
                    .isTrue();
        }
    }

    private void verify(CqlSession session, long seed) {
        for (int row = 0; row < ROWS; row++) {
            Row stored = session.execute("SELECT v FROM ks.r WHERE k = " + row).one();
            assertThat(stored).isNotNull();
            assertThat(registers.get(row).wrong(stored.getInt(0)))
                    .as("row %d, seed %d", row, seed)
                    .isNull();
        }
        assertThat(wrong).as("seed %d", seed).isEmpty();
    }

    private List<Thread> compete(CqlSession session, Random random) {
        PreparedStatement change = session.prepare("UPDATE ks.r SET v = ? WHERE k = ? IF v = ?");
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            long seed = random.nextLong();
            clients.add(Thread.ofVirtual().start(() -> compete(session, change, new Random(seed))));
        }
        return clients;
    }

    /// Until the node is gone.
    private void compete(CqlSession session, PreparedStatement change, Random random) {
        int[] known = new int[ROWS];
        for (int row = 0; row < ROWS; row++) {
            known[row] = row;
        }
        while (true) {
            int row = random.nextInt(ROWS);
            Register register = registers.get(row);
            int value = nextValue.getAndIncrement();
            long begin = System.nanoTime();
            try {
                Row answer = session.execute(change.bind(value, row, known[row])).one();
                long end = System.nanoTime();
                if (answer == null) {
                    wrong.add("an answer without a row");
                } else if (answer.getBoolean("[applied]")) {
                    String mistake = register.changed(begin, end, known[row], value);
                    if (mistake != null) {
                        wrong.add(mistake);
                    }
                    known[row] = value;
                } else {
                    known[row] = answer.getInt("v");
                    register.saw(begin, end, known[row]);
                }
            } catch (DriverException e) {
                register.mayHaveChanged(known[row], value);
                return;
            }
        }
    }
}
