package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.test.crash.Register;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.Waiting;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What clients are promised holds while nodes are killed, stand still and come back.
@Timeout(600)
@Tag("ci")
final class KilledNodesTest {
    private static final int FAULTS = Boolean.getBoolean("helenus.thorough") ? 30 : 2;
    private static final int NODES = 3;
    private static final int CLIENTS = 8;
    private static final int PARTITIONS = 6;
    private static final int BATCHES = 200;
    private static final int CHANGES = 40;
    private static final Duration QUIET = Duration.ofMillis(500);
    private static final Duration REQUEST = Duration.ofSeconds(4);

    @TempDir private static Path directory;
    private static ProgramCluster cluster;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        cluster = ProgramCluster.start(directory, NODES);
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    private static CqlSession connect() {
        return PatientDriver.builder(
                        cluster.clients().getFirst(),
                        PatientDriver.configuration()
                                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, REQUEST))
                .build();
    }

    /// What clients are told to be applied is, what they are told not to be is not, and where nobody knows they are
    /// told that.
    @Test
    void conditionalWritesHaveOneOrder() throws Exception {
        long seed = Effort.seed("helenus.crash.seed");
        Random random = new Random(seed);
        List<Register> registers = new ArrayList<>();
        for (int k = 0; k < PARTITIONS; k++) {
            registers.add(new Register(k));
        }
        try (CqlSession session = connect()) {
            session.execute(
                    "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
            ConditionalClient.Shared shared = new ConditionalClient.Shared(session, registers);
            List<Thread> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                ConditionalClient client =
                        new ConditionalClient(shared, i, new Random(random.nextLong()));
                clients.add(Thread.ofVirtual().start(client::compete));
            }
            for (int fault = 0; fault < FAULTS; fault++) {
                awaitChanges(registers);
                if (fault == 2) {
                    cluster.join(); // and takes ranges over from others
                } else if (fault % 2 == 0) {
                    cluster.kill(random.nextInt(NODES), QUIET);
                } else {
                    cluster.halt(random.nextInt(NODES), QUIET);
                }
            }
            awaitChanges(registers);
            shared.isOver = true;
            for (Thread client : clients) {
                client.join();
            }
            ConditionalClient last = new ConditionalClient(shared, CLIENTS, random);
            for (int k = 0; k < PARTITIONS; k++) {
                assertThat(registers.get(k).wrong(last.read(k)))
                        .as("partition %d, seed %d", k, seed)
                        .isNull();
            }
            assertThat(session.execute("SELECT in_progress_ballot FROM system.paxos").all())
                    .as("partitions whose ballots a node knows")
                    .hasSizeGreaterThanOrEqualTo(PARTITIONS);
            assertThat(shared.wrong).as("seed %d", seed).isEmpty();
            assertThat(shared.claims.wrong()).as("seed %d", seed).isEmpty();
            System.out.printf(
                    "conditional writes: %d applied, %d names, %d refused, %d unknown%n",
                    changes(registers),
                    shared.claims.count(),
                    shared.refused.get(),
                    shared.unknown.get());
        }
    }

    /// What a driver is told when only the node that it asks answers, and the others still count as up.
    @Test
    void timeoutsSayWhatWasTried() throws Exception {
        try (NodeSessions sessions = new NodeSessions(cluster.clients())) {
            sessions.execute(
                    0,
                    "CREATE KEYSPACE late WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
            sessions.execute(0, "CREATE TABLE late.t (k int PRIMARY KEY, v int)");
            sessions.execute(0, "CREATE TABLE late.c (k int PRIMARY KEY, n counter)");
            // Another test may just have restarted a node, which must count as up.
            Waiting.until("up", () -> failureOfWriteToAll(sessions));
            // A logged batch does not wait for a batchlog replica that is avoided as slow.
            Waiting.until("no longer avoided", () -> avoidedReplica(sessions));
            cluster.pause(1);
            cluster.pause(2);
            try {
                TimeoutTable.check(sessions, 0);
            } finally {
                cluster.resume(1);
                cluster.resume(2);
            }
        }
    }

    private static @Nullable String failureOfWriteToAll(NodeSessions sessions) {
        try {
            sessions.execute(
                    0,
                    SimpleStatement.newInstance("UPDATE late.c SET n = n + 1 WHERE k = -1")
                            .setConsistencyLevel(ConsistencyLevel.ALL));
            return null;
        } catch (DriverException e) {
            return e.toString();
        }
    }

    private static @Nullable String avoidedReplica(NodeSessions sessions) {
        String query =
                "SELECT labels, value FROM system_views.metrics WHERE name = 'helenus_replica_avoided_ratio'";
        for (var row : sessions.execute(0, query)) {
            if (row.getDouble("value") > 0) {
                return row.getString("labels") + " is avoided";
            }
        }
        return null;
    }

    private static int changes(List<Register> registers) {
        return registers.stream().mapToInt(Register::changes).sum();
    }

    /// Clients get on with their work, whatever has happened.
    private static void awaitChanges(List<Register> registers) throws IOException {
        int wanted = changes(registers) + CHANGES;
        Waiting.until(
                "changed", () -> changes(registers) < wanted ? "too few conditions hold" : null);
    }

    /// Each batch writes two partitions, of which every node has some alone.
    @Test
    void noLoggedBatchStaysHalfApplied() throws Exception {
        try (NodeSessions sessions = new NodeSessions(cluster.clients())) {
            sessions.execute(
                    0,
                    "CREATE KEYSPACE single WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            sessions.execute(0, "CREATE TABLE single.t (k int PRIMARY KEY, v int)");
            AtomicInteger next = new AtomicInteger();
            AtomicInteger interrupted = new AtomicInteger();
            Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
            for (int life = 0; life < FAULTS / 2; life++) {
                int coordinator = life % NODES;
                AtomicBoolean isOver = new AtomicBoolean();
                List<Thread> clients = new ArrayList<>();
                for (int i = 0; i < 4 * CLIENTS; i++) {
                    clients.add(
                            Thread.ofVirtual()
                                    .start(() -> {
                                        while (!isOver.get()) {
                                            int batch = next.getAndIncrement();
                                            try {
                                                write(sessions, coordinator, batch);
                                                acknowledged.add(batch);
                                            } catch (DriverException _) {
                                                interrupted.incrementAndGet();
                                            }
                                        }
                                    }));
                }
                int wanted = acknowledged.size() + BATCHES;
                Waiting.until(
                        "under way", () -> acknowledged.size() < wanted ? "too few batches" : null);
                cluster.killAll(coordinator);
                isOver.set(true);
                for (Thread client : clients) {
                    client.join();
                }
            }
            Waiting.until("written", () -> kept(sessions));
            Waiting.until("met again", () -> unseen(sessions));
            verify(sessions, acknowledged);
            System.out.printf(
                    "logged batches: %d acknowledged, %d not%n",
                    acknowledged.size(), interrupted.get());
            assertThat(interrupted.get()).isPositive();
        }
    }

    private static void write(NodeSessions sessions, int node, int batch) {
        var _ =
                sessions.execute(
                        node,
                        """
                        BEGIN BATCH
                        INSERT INTO single.t (k, v) VALUES (%d, %d);
                        INSERT INTO single.t (k, v) VALUES (%d, %d);
                        APPLY BATCH\
                        """
                                .formatted(2 * batch, batch, 2 * batch + 1, batch));
    }

    /// What some node has still to write for others; null if there is nothing.
    private static @Nullable String kept(NodeSessions sessions) {
        for (int node = 0; node < cluster.size(); node++) {
            for (String table : List.of("system.batches", "system_views.pending_hints")) {
                int count = sessions.execute(node, "SELECT * FROM " + table).all().size();
                if (count > 0) {
                    return "node %d has %d rows in %s".formatted(node, count, table);
                }
            }
        }
        return null;
    }

    /// Why the first node cannot read from all others; null if it can.
    private static @Nullable String unseen(NodeSessions sessions) {
        try {
            var _ = sessions.execute(0, "SELECT count(*) FROM single.t");
            return null;
        } catch (AllNodesFailedException e) {
            return e.getMessage();
        }
    }

    private static void verify(NodeSessions sessions, Set<Integer> acknowledged) {
        Map<Integer, Integer> halves = new HashMap<>();
        for (Row row : sessions.execute(0, "SELECT v FROM single.t")) {
            halves.merge(row.getInt(0), 1, Integer::sum);
        }
        assertThat(halves.values()).as("rows of each batch").containsOnly(2);
        assertThat(halves.keySet()).containsAll(acknowledged);
    }
}
