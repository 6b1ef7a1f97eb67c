package io.helenus.test.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedResult;
import io.helenus.engine.Helenus;
import io.helenus.engine.error.CqlException;
import io.helenus.test.node.FreePorts;
import io.helenus.test.node.Waiting;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Transactions write to two tables on three nodes whose clocks differ by seconds, so that a cut by arrival time splits
/// most of them. Both tables are restored to several moments, one after the other.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class TransactionRestoreTest {
    private static final String NETWORK = "127.0.47.";
    private static final int FIRST_HOST = 121;
    private static final Duration SKEW = Duration.ofSeconds(2);
    private static final List<String> TABLES = List.of("single.accounts", "pair.accounts");
    private static final int ACCOUNTS = 12;
    private static final int REQUESTS = 120;

    @TempDir Path directory;

    private final List<Helenus> nodes = new ArrayList<>();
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

    @AfterEach
    void stop() {
        nodes.reversed().forEach(Helenus::close);
    }

    @Test
    void twoTablesAreRestoredWithTheSameWholeTransactions() throws IOException {
        startNodes();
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
            check(history, moments.get(i), restore(moments.get(i), "copy" + i));
        }
        execute(
                "BEGIN TRANSACTION %s; %s; COMMIT TRANSACTION"
                        .formatted(
                                new Account("single.copy0", 0).update(-1),
                                new Account("pair.copy0", 1).update(-1)));
        assertThat(requestsOf(new Account("pair.copy0", 1))).contains(-1);
    }

    private Instant now() {
        return Instant.now().plus(skipped);
    }

    private void startNodes() throws IOException {
        int port = FreePorts.at(NETWORK + FIRST_HOST).getPort();
        for (int i = 0; i < 3; i++) {
            Duration offset = SKEW.multipliedBy(i - 1);
            InstantSource clock = () -> now().plus(offset);
            Helenus.Builder node =
                    Helenus.embedded()
                            .clock(clock.withZone(ZoneOffset.UTC))
                            .dataDirectory(directory.resolve("node" + i))
                            .set(
                                    "backup_location",
                                    directory.resolve("location").toUri().toString())
                            .set("listen_address", NETWORK + (FIRST_HOST + i))
                            .set("storage_port", Integer.toString(port))
                            .set("seeds", NETWORK + FIRST_HOST)
                            .set("num_tokens", "4")
                            .set("memory_total", "128MiB")
                            .set("commitlog_segment_size", "1MiB");
            for (String timeout :
                    List.of("read_request", "range_request", "write_request", "cas_contention")) {
                node.set(timeout + "_timeout", "60s"); // for a busy machine
            }
            nodes.add(node.start());
        }
    }

    /// Through the node with the latest clock, for which no moment of the test is in the future.
    private EmbeddedResult execute(String statement) {
        return nodes.getLast().session().execute(statement);
    }

    private void createTable(String keyspace, int factor) throws IOException {
        execute(
                "CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                        .formatted(keyspace, factor));
        execute(
                "CREATE TABLE %s.accounts (id int PRIMARY KEY, requests set<int>) WITH transactional_mode = 'full'"
                        .formatted(keyspace));
        for (Helenus node : nodes) {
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
        nodes.get(random.nextInt(nodes.size()))
                .session()
                .execute(
                        updates.size() == 1
                                ? updates.getFirst()
                                : "BEGIN TRANSACTION %s; COMMIT TRANSACTION"
                                        .formatted(String.join("; ", updates)));
        return new Request(accounts, begun, now());
    }

    /// @return the name of the new tables
    private String restore(Instant moment, String name) throws IOException {
        for (String keyspace : List.of("single", "pair")) {
            execute(
                    "RESTORE TABLE %s.%s FROM TABLE %s.accounts WITH restore_timestamp = %d"
                            .formatted(keyspace, name, keyspace, moment.toEpochMilli()));
            String select =
                    "SELECT status, message FROM system_views.restores WHERE keyspace_name = '%s' AND table_name = '%s'"
                            .formatted(keyspace, name);
            Waiting.until(
                    "restored",
                    () -> "running".equals(execute(select).one().get(0)) ? "running" : null);
            assertThat(execute(select).one().get(0))
                    .as("%s", execute(select).one())
                    .isEqualTo("completed");
        }
        return name;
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
