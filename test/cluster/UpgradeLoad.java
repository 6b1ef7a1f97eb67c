import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/// The load of `upgrade.sh`, `upgrade_join.sh` and `secure.sh`: `UpgradeLoad.java ADDRESS...`.
/// One thread each runs writes with reads, LWTs, counter updates, logged batches into a change feed, transactions and
/// writes to a table with a view, all at QUORUM with the driver's default retry policy.
/// The first failed request or wrong result ends the process with exit code 1.
/// [ContendedVersions] adds contended LWTs and transactions. Only these may time out or end unknown, until the step `risen`.
///
/// A driver cannot retry an LWT, a transaction or a counter update whose connection closes under it, so these avoid a
/// coordinator that is about to stop. All other requests go wherever the driver sends them.
///
/// Each line of standard input is a step, and is acknowledged with a line of standard output:
///
/// | step | waits until |
/// |---|---|
/// | `avoid ADDRESS TEXT` | no LWT or counter update is in flight to that node; lasts until `up` |
/// | `down TEXT` | every workload has made progress |
/// | `up TEXT` | every node reaches all others, has coordinated DDL, and every workload has made progress |
/// | `back TEXT` | every node reaches all others |
/// | `store TEXT`, `missed ADDRESS`, `stored TEXT` | [StoredFormats] has written its tables, has written hints for a stopped node, has found all rows |
/// | `rising TEXT` | nothing: the contended workloads hardly pause, so that the feature level rises amid their requests |
/// | `risen TEXT` | nothing: they pause again, and their further requests must succeed |
/// | `end TEXT` | the load has stopped, and every node returns all that was acknowledged |
/// | `restore TEXT` | after `end`: `RESTORE TABLE` has returned the same rows |
public final class UpgradeLoad {
    private static final int ROUNDS_PER_STEP = Integer.getInteger("rounds", 30);
    private static final int AUTO_FACTOR = Integer.getInteger("auto.factor", 0); // 0 for three replicas
    private static final int VIEW_ROWS = 20;
    private static final int ROUNDS_PER_RACE = 20;
    private static final Duration PAUSE = Duration.ofMillis(Integer.getInteger("pause.millis", 10));
    private static final Duration WAIT_MAX = Duration.ofSeconds(90);

    private final CqlSession session;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Workload> workloads = new TreeMap<>();
    private final AtomicLong slowestNanos = new AtomicLong();
    private final List<ContendedVersions> contended = new ArrayList<>();
    private int tables;
    private volatile List<Node> coordinators = nodes; // of requests that are not idempotent
    private volatile boolean stopping;
    private volatile boolean isLevelRising;

    /// At full speed, the load would leave a starting JVM little of a small machine.
    private volatile boolean isNodeStarting;

    /// Runs rounds 1, 2, 3... of one kind of request.
    ///
    /// @param weight how many ordinary rounds one of its rounds counts as in a step
    private record Workload(Thread thread, int weight, AtomicInteger acknowledged) {}

    private UpgradeLoad(CqlSession session, List<InetSocketAddress> addresses) {
        this.session = session;
        for (InetSocketAddress address : addresses) {
            await("the driver knows " + address, () -> session.getMetadata().findNode(address).isPresent());
            nodes.add(session.getMetadata().findNode(address).orElseThrow());
        }
    }

    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            System.err.println("Failed: " + thread.getName());
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        List<InetSocketAddress> addresses =
                List.of(arguments).stream().map(each -> new InetSocketAddress(each, 9042)).toList();
        CqlSession session =
                CqlSession.builder()
                        .addContactPoints(addresses)
                        .withLocalDatacenter("dc1")
                        .withConfigLoader(settings())
                        .build();
        UpgradeLoad load = new UpgradeLoad(session, addresses);
        load.createSchema();
        load.start();
        StoredFormats formats = new StoredFormats(session, load.nodes);
        BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = steps.readLine(); line != null; line = steps.readLine()) {
            String[] step = line.split(" ", 2);
            load.isNodeStarting = false;
            switch (step[0]) {
                case "avoid" -> load.avoid(step[1].split(" ")[0]);
                case "down" -> load.awaitProgress(ROUNDS_PER_STEP);
                case "up" -> {
                    load.awaitAllUp();
                    load.coordinators = load.nodes;
                    load.changeSchema();
                    load.awaitProgress(ROUNDS_PER_STEP);
                }
                case "back" -> {
                    load.awaitAllUp();
                    load.coordinators = load.nodes;
                }
                case "store" -> formats.write();
                case "missed" -> formats.writeHints(load.node(step[1]));
                case "stored" -> formats.verify();
                case "rising" -> load.isLevelRising = true;
                case "risen" -> {
                    load.isLevelRising = false;
                    load.contended.forEach(ContendedVersions::forbidErrors);
                }
                case "end" -> load.verify();
                case "restore" -> load.verifyRestores();
                default -> throw new IllegalArgumentException("Unknown step " + line);
            }
            load.isNodeStarting = step[0].equals("down") || step[0].equals("missed");
            long slowestMillis = Duration.ofNanos(load.slowestNanos.getAndSet(0)).toMillis();
            System.out.printf("%s; slowest round %d ms; rounds %s%n", step[1], slowestMillis, load.rounds());
        }
        System.exit(0);
    }

    private static DriverConfigLoader settings() {
        Duration patient = Duration.ofSeconds(30);
        return DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, patient)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, patient)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, patient)
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(200))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofMillis(500))
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(10))
                .build();
    }

    private void createSchema() {
        String growth = AUTO_FACTOR == 0 ? "" : " AND auto_replication_factor = " + AUTO_FACTOR;
        for (String cql :
                List.of(
                        "KEYSPACE up WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}" + growth,
                        "TABLE up.plain (k int PRIMARY KEY, v int)",
                        "TABLE up.lwt (k int PRIMARY KEY, v int)",
                        "TABLE up.counts (k int PRIMARY KEY, v counter)",
                        "TABLE up.debits (k int PRIMARY KEY, v int)",
                        "TABLE up.credits (k int PRIMARY KEY, v int)",
                        "TABLE up.base (k int PRIMARY KEY, v int)",
                        "MATERIALIZED VIEW up.by_v AS SELECT k, v FROM up.base"
                                + " WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k)")) {
            session.execute("CREATE " + cql);
        }
        session.execute("CREATE TABLE up.truncated (k int PRIMARY KEY, v int)");
        session.execute("CREATE TABLE up.pairs (k int PRIMARY KEY, v int) WITH transactional_mode = 'full'");
        session.execute("ALTER TABLE up.debits WITH cdc = {'enabled': true}");
        ContendedVersions.createTables(session);
        awaitAllUp();
        session.execute("INSERT INTO up.lwt (k, v) VALUES (0, 0) IF NOT EXISTS");
    }

    private void start() {
        PreparedStatement insert = session.prepare("INSERT INTO up.plain (k, v) VALUES (?, ?)");
        PreparedStatement select = session.prepare("SELECT v FROM up.plain WHERE k = ?");
        PreparedStatement swap = session.prepare("UPDATE up.lwt SET v = ? WHERE k = 0 IF v = ?");
        PreparedStatement add = session.prepare("UPDATE up.counts SET v = v + 1 WHERE k = 0");
        PreparedStatement batch =
                session.prepare(
                        "BEGIN BATCH INSERT INTO up.debits (k, v) VALUES (?, ?);"
                                + " INSERT INTO up.credits (k, v) VALUES (?, ?) APPLY BATCH");
        PreparedStatement viewed = session.prepare("UPDATE up.base SET v = ? WHERE k = ?");
        start("write and read", n -> {
            session.execute(insert.bind(n, n).setIdempotent(true));
            Row row = session.execute(select.bind(n).setIdempotent(true)).one();
            expect("row " + n, n, row == null ? null : row.getInt(0));
        });
        start("LWT", n -> {
            ResultSet result = session.execute(swap.bind(n, n - 1).setNode(coordinator(n)));
            expect("LWT " + n + " applied", true, result.wasApplied());
        });
        start("counter", n -> session.execute(add.bind().setNode(coordinator(n))));
        start("batch", n -> session.execute(batch.bind(n, n, -n, n).setIdempotent(true)));
        start("view", n -> session.execute(viewed.bind(n, n % VIEW_ROWS).setIdempotent(true)));
        PreparedStatement pair =
                session.prepare(
                        "BEGIN TRANSACTION INSERT INTO up.pairs (k, v) VALUES (?, ?);"
                                + " INSERT INTO up.pairs (k, v) VALUES (?, ?); COMMIT TRANSACTION");
        start("transaction", n -> session.execute(pair.bind(n, n, -n, n).setNode(coordinator(n))));
        startRaces("transaction race", new ContendedVersions(session, true));
        startRaces("LWT race", new ContendedVersions(session, false));
    }

    private void startRaces(String name, ContendedVersions versions) {
        contended.add(versions);
        AtomicInteger counterRounds = workloads.get("counter").acknowledged();
        // Pacing by another workload keeps the races a small share of the load on a slow machine too.
        Runnable rest =
                () -> {
                    int due = counterRounds.get() + ROUNDS_PER_RACE;
                    do {
                        pause(PAUSE);
                    } while (counterRounds.get() < due && !isLevelRising && !stopping);
                };
        start(name, ROUNDS_PER_RACE, n -> versions.race(client -> coordinator(n + client)), rest);
    }

    private Node node(String address) {
        return session.getMetadata().findNode(new InetSocketAddress(address, 9042)).orElseThrow();
    }

    private void start(String name, IntConsumer round) {
        start(name, 1, round, this::rest);
    }

    private void rest() {
        pause(isNodeStarting ? PAUSE.multipliedBy(20) : PAUSE);
    }

    private void start(String name, int weight, IntConsumer round, Runnable rest) {
        AtomicInteger acknowledged = new AtomicInteger();
        Runnable loop =
                () -> {
                    while (!stopping) {
                        long start = System.nanoTime();
                        round.accept(acknowledged.get() + 1);
                        slowestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
                        acknowledged.incrementAndGet();
                        rest.run();
                    }
                };
        workloads.put(name, new Workload(Thread.ofPlatform().name(name).start(loop), weight, acknowledged));
    }

    private Map<String, Integer> rounds() {
        Map<String, Integer> rounds = new TreeMap<>();
        workloads.forEach((name, workload) -> rounds.put(name, workload.acknowledged().get()));
        return rounds;
    }

    private Node coordinator(int round) {
        List<Node> now = coordinators;
        return now.get(round % now.size());
    }

    private void avoid(String address) {
        Node stops = node(address);
        coordinators = nodes.stream().filter(node -> !node.equals(stops)).toList();
        awaitProgress(1);
    }

    private void awaitProgress(int count) {
        rounds().forEach((name, before) -> {
            int goal = before + Math.ceilDiv(count, workloads.get(name).weight());
            await(name + " makes progress", () -> rounds().get(name) >= goal);
        });
    }

    /// What an operator waits for before the next restart. These probes at ALL may fail.
    private void awaitAllUp() {
        for (Node node : nodes) {
            await(node + " reaches all nodes", () -> {
                try {
                    session.execute(
                            SimpleStatement.newInstance("SELECT v FROM up.plain WHERE k = 0")
                                    .setNode(node)
                                    .setConsistencyLevel(DefaultConsistencyLevel.ALL));
                    return true;
                } catch (DriverException e) {
                    return false;
                }
            });
        }
    }

    /// Each node coordinates DDL and a `TRUNCATE`, and another one uses the result.
    private void changeSchema() {
        for (int i = 0; i < nodes.size(); i++) {
            Node next = nodes.get((i + 1) % nodes.size());
            int n = ++tables;
            on(nodes.get(i), "CREATE TABLE up.t%d (k int PRIMARY KEY, v int)".formatted(n));
            on(nodes.get(i), "ALTER TABLE up.plain ADD c%d int".formatted(n));
            on(next, "INSERT INTO up.t%d (k, v) VALUES (0, %d)".formatted(n, n));
            on(nodes.get(i), "TRUNCATE up.truncated");
            on(next, "INSERT INTO up.truncated (k, v) VALUES (%d, %d)".formatted(n, n));
            expect("truncated", Map.of(n, n), rows(next, "truncated"));
        }
    }

    private void verify() throws InterruptedException {
        stopping = true;
        for (Workload workload : workloads.values()) {
            workload.thread().join();
        }
        Map<String, Integer> rounds = rounds();
        Map<Integer, Integer> base = new TreeMap<>();
        for (int n = 1; n <= rounds.get("view"); n++) {
            base.put(n % VIEW_ROWS, n);
        }
        for (Node node : nodes) {
            expect("plain", series(rounds.get("write and read"), 1), rows(node, "plain"));
            expect("debits", series(rounds.get("batch"), 1), rows(node, "debits"));
            expect("credits", series(rounds.get("batch"), -1), rows(node, "credits"));
            expect("lwt", Map.of(0, rounds.get("LWT")), rows(node, "lwt"));
            expect("counts", Map.of(0, rounds.get("counter")), rows(node, "counts"));
            expect("base", base, rows(node, "base"));
            contended.forEach(versions -> versions.verify(node));
            Map<Integer, Integer> pairs = series(rounds.get("transaction"), 1);
            pairs.putAll(series(rounds.get("transaction"), -1));
            expect("pairs", pairs, rows(node, "pairs"));
            expect("truncated", Map.of(tables, tables), rows(node, "truncated"));
            await("the feed has every batch", () -> rows(node, "debits").equals(changedRows(node, "debits")));
            // A view is eventually consistent: updates for a stopped replica arrive as hints.
            await("the view equals its base table", () -> base.equals(rows(node, "by_v")));
            for (int n = 1; n <= tables; n++) {
                expect("t" + n, Map.of(0, n), rows(node, "t" + n));
            }
        }
        expect("schema agreement", true, session.checkSchemaAgreement());
        contended.forEach(versions -> System.err.println("Linearizable: " + versions.outcomes()));
    }

    private Map<Integer, Integer> changedRows(Node node, String table) {
        Map<Integer, Integer> rows = new TreeMap<>();
        for (Row row : on(node, "SELECT k, v FROM CHANGES OF up." + table)) {
            rows.put(row.getInt(0), row.getInt(1));
        }
        return rows;
    }

    /// The archive was begun by the old release, and continued by this one.
    private void verifyRestores() {
        Node node = nodes.getFirst();
        for (String table : List.of("plain", "lwt", "counts", "debits", "pairs", "truncated")) {
            String copy = table + "_restored";
            on(node, "RESTORE TABLE up.%s FROM TABLE up.%s".formatted(copy, table));
            await("the restore of " + table + " ends", () -> !restoreStatus(node, copy).equals("running"));
            expect("status of " + copy, "completed", restoreStatus(node, copy));
            expect(copy, rows(node, table), rows(node, copy));
        }
    }

    private String restoreStatus(Node node, String table) {
        String cql = "SELECT status FROM system_views.restores WHERE keyspace_name = 'up' AND table_name = '%s'";
        return on(node, cql.formatted(table)).one().getString(0);
    }

    private static Map<Integer, Integer> series(int count, int sign) {
        Map<Integer, Integer> rows = new TreeMap<>();
        for (int n = 1; n <= count; n++) {
            rows.put(sign * n, n);
        }
        return rows;
    }

    /// Values by key; a key that occurs twice, as in a view with a stale row, has the value -1.
    private Map<Integer, Integer> rows(Node node, String table) {
        Map<Integer, Integer> rows = new TreeMap<>();
        for (Row row : on(node, "SELECT k, v FROM up." + table)) {
            rows.merge(row.getInt(0), ((Number) row.getObject(1)).intValue(), (_, _) -> -1);
        }
        return rows;
    }

    private ResultSet on(Node node, String cql) {
        return session.execute(SimpleStatement.newInstance(cql).setNode(node).setPageSize(200));
    }

    static void expect(String what, Object expected, Object found) {
        if (!Objects.equals(expected, found)) {
            throw new AssertionError("%s: expected %s, found %s".formatted(what, expected, found));
        }
    }

    static void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > WAIT_MAX.toNanos()) {
                throw new AssertionError("Timed out waiting until " + what);
            }
            pause(Duration.ofMillis(100));
        }
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
