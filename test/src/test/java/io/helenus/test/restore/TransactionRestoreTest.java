package io.helenus.test.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedResult;
import io.helenus.engine.Helenus;
import io.helenus.engine.error.CqlException;
import io.helenus.test.node.Waiting;
import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `RESTORE TABLE` to moments at which transactions are in progress.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class TransactionRestoreTest {
    private static final Duration SKEW = Duration.ofSeconds(2);
    private static final Duration STALL = Duration.ofSeconds(40);
    private static final List<String> TABLES = List.of("single.accounts", "pair.accounts");
    private static final int ACCOUNTS = 12;
    private static final int REQUESTS = 120;

    @TempDir Path directory;

    private TestCluster<Helenus> nodes;
    private final Random random = new Random(1);
    private volatile Duration skipped = Duration.ZERO;

    private record Account(String table, int id) {
        String update(int request) {
            return "UPDATE %s SET requests = requests + {%d} WHERE id = %d"
                    .formatted(table, request, id);
        }
    }

    /// @param accounts to each of which it has added its number
    private record Request(List<Account> accounts, Instant begun, Instant ended) {}

    @BeforeEach
    void createCluster() throws IOException {
        nodes = new TestCluster<>(directory, this::startMember);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /// The clocks of the three nodes differ by seconds, so a cut by arrival time would split most transactions.
    @Test
    void twoTablesAreRestoredWithTheSameWholeTransactions() throws IOException {
        nodes.startNodes(3);
        nodes.awaitGossip(node -> node.adminAddress().orElseThrow());
        createTable("single", 1);
        createTable("pair", 2);
        skipped = SKEW.multipliedBy(3);
        List<Request> history = IntStream.range(0, REQUESTS).mapToObj(this::send).toList();
        skipped = skipped.plusSeconds(8); // most of the time that a restore looks ahead

        List<Instant> moments = new ArrayList<>();
        for (int request = REQUESTS / 6; request < REQUESTS; request += REQUESTS / 6) {
            moments.add(history.get(request).ended().minus(SKEW));
        }
        moments.add(history.get(REQUESTS / 2).ended().plus(SKEW));
        for (int i = 0; i < moments.size(); i++) {
            restore("single", "copy" + i, moments.get(i));
            restore("pair", "copy" + i, moments.get(i));
            check(history, moments.get(i), "copy" + i);
        }
        execute(
                "BEGIN TRANSACTION %s; %s; COMMIT TRANSACTION"
                        .formatted(
                                new Account("single.copy0", 0).update(-1),
                                new Account("pair.copy0", 1).update(-1)));
        assertThat(requestsOf(new Account("pair.copy0", 1))).contains(-1);
    }

    /// The clock skips ahead at its first reading in a transaction, at its second in the next one, and so on. In the middle
    /// of such a gap a transaction is locked, committed or partly applied, and stays so beyond the look-ahead.
    @Test
    void aTransactionThatStallsAtAnyStepIsRestoredWholeOrNotAtAll() throws IOException {
        AtomicInteger readingsLeft = new AtomicInteger();
        Instant start = Instant.parse("2030-01-01T00:00:00Z");
        InstantSource clock =
                () -> {
                    if (readingsLeft.decrementAndGet() == 0) {
                        skipped = skipped.plus(STALL);
                    }
                    return start.plus(skipped);
                };
        nodes = new TestCluster<>(directory, member -> builder(member, clock).start());
        nodes.start(0);
        createTable("single", 1);
        List<Integer> outcomes = new ArrayList<>();
        for (int request = 1; readingsLeft.get() <= 0; request++) {
            int number = request;
            Instant moment = start.plus(skipped).plus(STALL.dividedBy(2));
            readingsLeft.set(number);
            execute(transaction(accounts("accounts").map(each -> each.update(number)).toList()));
            if (readingsLeft.getAndUpdate(left -> left > 0 ? Integer.MAX_VALUE : left) <= 0) {
                restore("single", "copy" + number, moment);
                outcomes.add(
                        (int)
                                accounts("copy" + number)
                                        .filter(each -> requestsOf(each).contains(number))
                                        .count());
            }
        }
        assertThat(outcomes).containsOnly(0, 3);
    }

    private static Stream<Account> accounts(String table) {
        return Stream.of(0, 1, 2).map(id -> new Account("single." + table, id));
    }

    private static String transaction(List<String> updates) {
        return "BEGIN TRANSACTION %s; COMMIT TRANSACTION".formatted(String.join("; ", updates));
    }

    private Helenus.Builder builder(TestCluster.Member member, InstantSource clock) {
        Helenus.Builder node =
                Helenus.embedded()
                        .clock(clock.withZone(ZoneOffset.UTC))
                        .dataDirectory(member.directory())
                        .set("backup_location", directory.resolve("location").toUri().toString())
                        .set("num_tokens", "4")
                        .set("memory_total", "128MiB")
                        .set("commitlog_segment_size", "1MiB");
        for (String timeout :
                List.of("read_request", "range_request", "write_request", "cas_contention")) {
            node.set(timeout + "_timeout", "60s"); // for a busy machine
        }
        return node;
    }

    private Instant now() {
        return Instant.now().plus(skipped);
    }

    private Helenus startMember(TestCluster.Member member) throws IOException {
        Duration offset = SKEW.multipliedBy(member.number() - 1);
        Helenus.Builder node = builder(member, () -> now().plus(offset));
        member.settings().forEach(node::set);
        return node.start();
    }

    /// Through the node with the latest clock, for which no moment of the test is in the future.
    private EmbeddedResult execute(String statement) {
        return nodes.nodes().getLast().session().execute(statement);
    }

    private void createTable(String keyspace, int factor) throws IOException {
        execute(
                "CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                        .formatted(keyspace, factor));
        execute(
                "CREATE TABLE %s.accounts (id int PRIMARY KEY, requests set<int>) WITH transactional_mode = 'full'"
                        .formatted(keyspace));
        for (Helenus node : nodes.nodes()) {
            Waiting.until("readable", () -> scanError(node, keyspace + ".accounts"));
        }
    }

    private static @Nullable String scanError(Helenus node, String table) {
        try {
            node.session().execute("SELECT * FROM " + table);
            return null;
        } catch (CqlException e) {
            return e.getMessage();
        }
    }

    /// An ordinary write, or a transaction on up to three accounts.
    private Request send(int number) {
        List<Account> accounts =
                IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(_ ->
                                new Account(
                                        TABLES.get(random.nextInt(2)), random.nextInt(ACCOUNTS)))
                        .distinct()
                        .toList();
        List<String> updates = accounts.stream().map(account -> account.update(number)).toList();
        Instant begun = now();
        nodes.node(random.nextInt(nodes.nodes().size()))
                .session()
                .execute(updates.size() == 1 ? updates.getFirst() : transaction(updates));
        return new Request(accounts, begun, now());
    }

    private void restore(String keyspace, String name, Instant moment) throws IOException {
        execute(
                "RESTORE TABLE %s.%s FROM TABLE %s.accounts WITH restore_timestamp = %d"
                        .formatted(keyspace, name, keyspace, moment.toEpochMilli()));
        String select =
                "SELECT status, message FROM system_views.restores WHERE keyspace_name = '%s' AND table_name = '%s'"
                        .formatted(keyspace, name);
        Waiting.until(
                "restored",
                () -> "running".equals(execute(select).one().get(0)) ? "running" : null);
        EmbeddedResult.Row result = execute(select).one();
        assertThat(result.get(0)).as("%s", result).isEqualTo("completed");
    }

    private List<Integer> requestsOf(Account account) {
        return execute("SELECT requests FROM %s WHERE id = %d".formatted(account.table, account.id))
                .rows()
                .stream()
                .flatMap(row -> ((Collection<?>) Objects.requireNonNull(row.get(0))).stream())
                .map(Integer.class::cast)
                .toList();
    }

    /// Each account must have a prefix of its history, and each request must be in all its accounts or in none.
    private void check(List<Request> history, Instant moment, String name) {
        Set<Integer> restored = new TreeSet<>();
        List<Account> accounts =
                history.stream().flatMap(each -> each.accounts.stream()).distinct().toList();
        List<List<Integer>> contents =
                accounts.stream()
                        .map(each ->
                                requestsOf(
                                        new Account(each.table.replace("accounts", name), each.id)))
                        .toList();
        contents.forEach(restored::addAll);
        for (int i = 0; i < accounts.size(); i++) {
            Account account = accounts.get(i);
            List<Integer> all =
                    IntStream.range(0, REQUESTS)
                            .filter(number -> history.get(number).accounts.contains(account))
                            .boxed()
                            .toList();
            assertThat(contents.get(i))
                    .as("%s in %s", account, name)
                    .isEqualTo(all.stream().filter(restored::contains).toList())
                    .isEqualTo(all.subList(0, contents.get(i).size()));
        }
        assertThat(restored).isNotEmpty();
        for (int number = 0; number < REQUESTS; number++) {
            Request request = history.get(number);
            if (!request.ended.plus(SKEW).isAfter(moment)) {
                assertThat(restored).as(name).contains(number);
            } else if (request.begun.minus(SKEW).toEpochMilli() > moment.toEpochMilli()) {
                assertThat(restored).as(name).doesNotContain(number);
            }
        }
    }
}
