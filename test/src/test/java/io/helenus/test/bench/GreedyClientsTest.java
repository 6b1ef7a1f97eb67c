package io.helenus.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.test.bench.GreedyClients.Outcome;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with a quarter of the usual heap, and clients that ask for more than that: it lives, serves
/// others meanwhile, and ends when it is told to. `neighbours.sh` tries the same for longer, and measures.
@Tag("extended")
final class GreedyClientsTest {
    private static final int ROWS = 4_000;
    private static final int ROW_BYTES = 8_000;
    private static final int ROUNDS = 2;
    private static final int CLIENTS = 6;
    private static final int COMBINED = 100;

    @TempDir private Path directory;

    @Test
    void noClientEndsANodeOrStopsOthers() throws Exception {
        try (ServerProgram server = ServerProgram.startAlone(directory);
                ExecutorService threads = Executors.newCachedThreadPool();
                GreedyClients greedy = new GreedyClients(server.client())) {
            AtomicBoolean enough = new AtomicBoolean();
            Future<Outcome> slow;
            try (CqlSession session = PatientDriver.open(server.client())) {
                fill(session);
                Future<Integer> served = threads.submit(() -> serve(session, enough));

                for (int round = 0; round < ROUNDS; round++) {
                    Outcome unpaged = greedy.ask(CLIENTS, "SELECT * FROM bench.big");
                    assertThat(unpaged.refusals())
                            .hasSize(CLIENTS)
                            .allMatch(text -> text.startsWith("2200 The response is larger than"));
                    assertThat(greedy.ask(CLIENTS, GreedyClients.keys()).refusals())
                            .allMatch(text -> text.startsWith("2200 The response is larger than"));
                    assertThat(greedy.ask(CLIENTS, GreedyClients.combinations(COMBINED)).answered())
                            .isEqualTo(CLIENTS);
                    assertThat(greedy.ask(CLIENTS, "SELECT count(*) FROM bench.big").answered())
                            .isEqualTo(CLIENTS);
                }

                slow =
                        threads.submit(() ->
                                greedy.readSlowly(3, "SELECT * FROM bench.big", Long.MAX_VALUE));
                for (int page = 0; page < 20; page++) {
                    assertThat(
                                    session.execute(
                                                    SimpleStatement.newInstance(
                                                                    "SELECT * FROM bench.big")
                                                            .setPageSize(ROWS))
                                            .getAvailableWithoutFetching())
                            .isGreaterThan(8);
                }
                assertThat(slow).isNotDone();
                enough.set(true);
                assertThat(served.get()).isPositive();
            }
            assertThat(server.terminate()).isZero();
            boolean _ = slow.cancel(true); // kernels have kept megabytes for it
        }
    }

    private static void fill(CqlSession session) {
        var _ = session.execute(Keyspaces.create("bench"));
        var _ = session.execute("CREATE TABLE bench.big (id int PRIMARY KEY, v text)");
        var _ =
                session.execute(
                        "CREATE TABLE bench.empty (p int, c int, v int, PRIMARY KEY (p, c))");
        var _ = session.execute("CREATE TABLE bench.small (id int PRIMARY KEY, v int)");
        PreparedStatement insert = session.prepare("INSERT INTO bench.big (id, v) VALUES (?, ?)");
        String text = "x".repeat(ROW_BYTES);
        List<CompletionStage<?>> writes = new ArrayList<>();
        for (int id = 0; id < ROWS; id++) {
            writes.add(session.executeAsync(insert.bind(id, text)));
            if (writes.size() == 100) {
                writes.forEach(write -> write.toCompletableFuture().join());
                writes.clear();
            }
        }
    }

    /// Writes and reads single rows until there were enough.
    private static int serve(CqlSession session, AtomicBoolean enough) {
        PreparedStatement insert = session.prepare("INSERT INTO bench.small (id, v) VALUES (?, ?)");
        PreparedStatement select = session.prepare("SELECT v FROM bench.small WHERE id = ?");
        int turn = 0;
        while (!enough.get()) {
            turn++;
            var _ = session.execute(insert.bind(turn % 100, turn));
            assertThat(session.execute(select.bind(turn % 100)).one().getInt(0)).isEqualTo(turn);
        }
        return turn;
    }
}
