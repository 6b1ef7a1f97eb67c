package io.helenus.test.restore;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.engine.util.json.Json;
import io.helenus.test.bulk.Tool;
import io.helenus.test.node.Waiting;
import io.helenus.test.restore.TableModel.PrimaryKey;
import io.helenus.test.restore.TableModel.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Applies one random change per second of the clock to the tables `ks.t` and `ks.counts` and to their models, and
/// records the models after each.
final class History {
    private static final int NODES = 3;
    private static final int PARTITIONS = 20;
    private static final int CLUSTERINGS = 8;
    private static final int WRITES_WHILE_DOWN = 12;
    private static final List<String> OPTIONAL_COLUMNS = List.of("x", "y", "z");

    /// The content of a table at a moment.
    ///
    /// @param after the change that was made at that moment
    record Moment(Instant time, String table, Snapshot content, String after) {}

    private final ClockedCluster cluster;
    private final SharedClock clock;
    private final Path directory;
    private final RandomGenerator random;
    private final List<Moment> moments = new ArrayList<>();
    private TableModel table = new TableModel();
    private final TableModel counts = new TableModel("n");
    private int backdatedRows;

    History(ClockedCluster cluster, SharedClock clock, Path directory, RandomGenerator random) {
        this.cluster = cluster;
        this.clock = clock;
        this.directory = directory;
        this.random = random;
    }

    List<Moment> moments() {
        return moments;
    }

    void createTables() throws IOException {
        define(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
        define("CREATE TABLE ks.counts (k int, c int, n counter, PRIMARY KEY (k, c))");
        createTable();
        record("CREATE TABLE");
    }

    private void createTable() throws IOException {
        define("CREATE TABLE ks.t (k int, c int, v text, s set<int>, PRIMARY KEY (k, c))");
        table = new TableModel("v", "s");
    }

    /// Mostly writes, with a few rarer changes between them.
    void run(int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            int choice = random.nextInt(100);
            record(
                    choice < 65
                            ? write()
                            : choice < 85 ? increment() : choice < 98 ? change() : truncate());
        }
    }

    /// Kills a node, writes without it, and starts it again.
    void killAndRestart(int node) throws IOException, InterruptedException {
        cluster.kill(node);
        for (int i = 0; i < WRITES_WHILE_DOWN; i++) {
            record(write() + " while node " + node + " was down");
        }
        cluster.start(node);
        cluster.awaitGossip();
        for (int coordinator : cluster.liveNodes()) {
            Waiting.until("connected to all replicas", () -> readAll(coordinator));
        }
        record("the restart of node " + node);
    }

    /// Gossip may never have noticed the kill, and so says nothing about the connections.
    private @Nullable String readAll(int coordinator) {
        try {
            var _ =
                    cluster.execute(
                            coordinator, ConsistencyLevel.ALL, "SELECT count(*) FROM ks.counts");
            return null;
        } catch (DriverException e) {
            return e.toString();
        }
    }

    void dropAndCreate() throws IOException {
        define("DROP TABLE ks.t");
        tick();
        createTable();
        record("DROP and CREATE TABLE");
    }

    private void record(String change) {
        moments.add(new Moment(clock.instant(), "t", table.snapshot(), change));
        moments.add(new Moment(clock.instant(), "counts", counts.snapshot(), change));
        tick();
    }

    private void tick() {
        clock.set(clock.instant().plusSeconds(1));
    }

    private int anyNode() {
        List<Integer> live = cluster.liveNodes();
        return live.get(random.nextInt(live.size()));
    }

    private String execute(String statement) {
        boolean isAllUp = cluster.liveNodes().size() == NODES;
        var _ =
                cluster.execute(
                        anyNode(),
                        isAllUp ? ConsistencyLevel.ALL : ConsistencyLevel.ONE,
                        statement);
        return statement;
    }

    private void define(String statement) throws IOException {
        String _ = execute(statement);
        cluster.awaitSchemaAgreement();
    }

    private PrimaryKey anyKey() {
        return new PrimaryKey(random.nextInt(PARTITIONS), random.nextInt(CLUSTERINGS));
    }

    private String write() {
        PrimaryKey key = anyKey();
        int choice = random.nextInt(20);
        if (choice < 3) {
            return delete(key, choice);
        }
        if (choice == 3) { // a restore goes by the arrival of a write, not by its timestamp
            PrimaryKey unused = new PrimaryKey(PARTITIONS + backdatedRows++, 0);
            table.row(unused).put("v", "backdated");
            return execute(
                    "INSERT INTO ks.t (k, c, v) VALUES (%d, 0, 'backdated') USING TIMESTAMP 1"
                            .formatted(unused.k()));
        }
        return table.has(key) && choice < 14 ? update(key) : insert(key);
    }

    private String delete(PrimaryKey key, int kind) {
        if (kind == 0) {
            table.delete(other -> other.k() == key.k());
            return execute("DELETE FROM ks.t WHERE k = " + key.k());
        }
        if (kind == 1) {
            table.delete(other -> other.k() == key.k() && other.c() > key.c());
            return execute("DELETE FROM ks.t WHERE k = %d AND c > %d".formatted(key.k(), key.c()));
        }
        table.delete(key::equals);
        return execute("DELETE FROM ks.t WHERE " + key.where());
    }

    private String insert(PrimaryKey key) {
        int value = random.nextInt(1000);
        table.row(key).put("v", "v" + value);
        table.row(key).put("s", Set.of(value));
        String column = anyOptionalColumn();
        if (!table.hasColumn(column)) {
            return execute(
                    "INSERT INTO ks.t (k, c, v, s) VALUES (%d, %d, 'v%d', {%3$d})"
                            .formatted(key.k(), key.c(), value));
        }
        table.row(key).put(column, value);
        return execute(
                "INSERT INTO ks.t (k, c, v, s, %4$s) VALUES (%1$d, %2$d, 'v%3$d', {%3$d}, %3$d)"
                        .formatted(key.k(), key.c(), value, column));
    }

    private String update(PrimaryKey key) {
        if (random.nextBoolean()) {
            table.row(key).remove("v");
            return execute("DELETE v FROM ks.t WHERE " + key.where());
        }
        int value = random.nextInt(1000);
        SortedSet<Object> elements = new TreeSet<>(Set.of(value));
        if (table.row(key).get("s") instanceof Set<?> before) {
            elements.addAll(before);
        }
        table.row(key).put("s", elements);
        return execute("UPDATE ks.t SET s = s + {%d} WHERE %s".formatted(value, key.where()));
    }

    private String increment() {
        PrimaryKey key = new PrimaryKey(random.nextInt(4), random.nextInt(2));
        long amount = random.nextInt(-5, 50);
        counts.row(key).merge("n", amount, (a, b) -> (Long) a + (Long) b);
        return execute("UPDATE ks.counts SET n = n + %d WHERE %s".formatted(amount, key.where()));
    }

    private String anyOptionalColumn() {
        return OPTIONAL_COLUMNS.get(random.nextInt(OPTIONAL_COLUMNS.size()));
    }

    private String change() throws IOException {
        return switch (random.nextInt(5)) {
            case 0, 1 -> alter();
            case 2 -> bulkLoad();
            default -> {
                String route = random.nextBoolean() ? "/v1/flush" : "/v1/compact";
                var _ = cluster.admin(anyNode()).post(route, Json.object().put("keyspace", "ks"));
                yield route;
            }
        };
    }

    private String alter() throws IOException {
        String column = anyOptionalColumn();
        String statement;
        if (table.hasColumn(column)) {
            table.dropColumn(column);
            statement = "ALTER TABLE ks.t DROP " + column;
        } else {
            table.addColumn(column);
            statement = "ALTER TABLE ks.t ADD %s int".formatted(column);
        }
        define(statement);
        return statement;
    }

    private String truncate() {
        boolean isOfCounters = random.nextInt(3) == 0;
        (isOfCounters ? counts : table).delete(_ -> true);
        return execute("TRUNCATE ks." + (isOfCounters ? "counts" : "t"));
    }

    private String bulkLoad() throws IOException {
        List<String> lines = new ArrayList<>(List.of("k,c,v"));
        int first = random.nextInt(PARTITIONS);
        for (int i = 0; i < 10; i++) {
            PrimaryKey key = new PrimaryKey((first + i) % PARTITIONS, random.nextInt(CLUSTERINGS));
            String value = "loaded" + random.nextInt(1000);
            table.row(key).put("v", value);
            lines.add("%d,%d,%s".formatted(key.k(), key.c(), value));
        }
        Tool.run(
                "import",
                "--table",
                "ks.t",
                "--input",
                Files.write(directory.resolve("rows.csv"), lines).toString(),
                "--timestamp",
                Long.toString(clock.millis() * 1000),
                "--host",
                cluster.storageAddress(anyNode()));
        return "a bulk load";
    }
}
