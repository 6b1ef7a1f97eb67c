package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.Placement;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.file.ChannelFiles;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.test.bulk.Gate;
import io.helenus.test.bulk.Tool;
import io.helenus.test.node.Administration;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `bulk import`, `bulk load`, `nodetool import` and `refresh` on three nodes. What a replica has is read from its own
/// SSTables, so that no read repair can hide a missing row.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BulkLoadClusterTest {
    private static final String NETWORK = "127.0.33.10";
    private static final int ROWS = 2_000;
    private static final String TABLE = "CREATE TABLE %s.t (k int PRIMARY KEY, g int, v text)";

    /// Enough for the requests before the first file, too little for a file.
    private static final int GATE_BYTES = 1_000;

    /// Hundreds of writes at `ALL` must succeed, and on a busy machine this JVM can pause for two seconds.
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(4);

    @TempDir private static Path directory;

    private final List<Endpoint> addresses = new ArrayList<>();
    private final List<GossipingNode> nodes = new ArrayList<>();
    private Path csv = Path.of("");
    private Path sstables = Path.of("");
    private int snapshotCount;

    @BeforeAll
    void startCluster() throws Exception {
        for (int i = 0; i < 3; i++) {
            nodes.add(start(i));
        }
        awaitAllLive();
        csv = csv("rows", k -> "%d,%d,value %d".formatted(k, k % 10, k));
        Path schema = Files.writeString(directory.resolve("schema.cql"), TABLE.formatted("ks"));
        sstables = directory.resolve("sstables");
        Tool.run(
                "write",
                "--schema",
                schema.toString(),
                "--table",
                "ks.t",
                "--input",
                csv.toString(),
                "--output",
                sstables.toString());
    }

    @AfterAll
    void stopCluster() {
        nodes.reversed().forEach(GossipingNode::close);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyReplicaGetsExactlyItsRows(int factor) throws IOException {
        String keyspace = create("imported" + factor, factor);
        String summary = Tool.ends(0, importing(keyspace, csv));
        assertThat(summary).contains("Loaded         1 SSTables", "Replicas       3");
        assertPlaced(keyspace);
        assertThat(first().count(keyspace + ".t", ConsistencyLevel.ONE)).isEqualTo(ROWS);
    }

    @Test
    void aReplicaThatIsDownFailsTheLoadAndASecondRunSendsOnlyItsRows() throws Exception {
        String two = create("down2", 2);
        String one = create("down1", 1);
        Endpoint down = addresses.get(2);
        String ip = down.address().getHostAddress();
        String[] keeping = {"--work", directory.resolve("work").toString()};
        nodes.get(2).close();
        try {
            assertThat(Tool.ends(1, load(two, sstables)))
                    .contains(down + ": Connection refused", "1 of 3 replicas", "--ignore");
            assertThat(Tool.ends(0, load(two, sstables, "--ignore", ip)))
                    .contains("0 SSTables (1 were there already)", "Ignored        " + down);
            assertThat(Tool.ends(1, load(one, sstables, "--ignore", down.toString())))
                    .contains("1.sst has rows that were not loaded anywhere", down.toString());
            assertThat(Tool.ends(1, load(two, sstables, "--ignore", "127.0.33.99")))
                    .contains("--ignore 127.0.33.99: the cluster has no such node");
            assertThat(Tool.ends(1, importing(one, csv, keeping)))
                    .contains(
                            down.toString(), "helenus bulk load", "--host " + addresses.getFirst());
        } finally {
            nodes.set(2, start(2));
            awaitAllLive();
        }
        Json.Members summary =
                (Json.Members) Json.parse(Tool.ends(0, load(two, sstables, "--json")));
        assertThat(summary.objects("replicas"))
                .extracting(replica -> replica.whole("sstables_loaded"))
                .containsExactly(0L, 0L, 1L);
        assertPlaced(two);
        Tool.run(importing(one, csv, keeping));
        assertPlaced(one);
    }

    @Test
    void indexesAndViewsFollowAlsoWhenRowsAreReplaced() throws IOException {
        String keyspace = create("viewed", 2);
        first().execute("CREATE INDEX ON viewed.t (g)");
        first().execute(
                        "CREATE MATERIALIZED VIEW viewed.by_g AS SELECT * FROM viewed.t"
                                + " WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)");
        Tool.run(importing(keyspace, csv));
        Tool.run(importing(keyspace, csv("moved", k -> "%d,%d,moved".formatted(k, 100 + k % 4))));
        assertPlaced(keyspace);
        assertThat(first().count("viewed.t WHERE g = 101", ConsistencyLevel.ONE))
                .isEqualTo(ROWS / 4);
        assertThat(first().count("viewed.t WHERE g = 1", ConsistencyLevel.ONE)).isZero();
        // As after any write, view updates for other nodes are sent asynchronously.
        Waiting.until(
                "the view has the new rows only",
                () -> {
                    long all = first().count("viewed.by_g", ConsistencyLevel.ONE);
                    long moved =
                            first().count(
                                            "viewed.by_g WHERE g IN (100, 101, 102, 103)",
                                            ConsistencyLevel.ONE);
                    return all == ROWS && moved == ROWS ? null : moved + " of " + all;
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshotsKeepCountersStaticRowsAndDeletions(boolean hasView) throws IOException {
        String from = keyspace(hasView ? "from_v" : "from_t", 3);
        String into = keyspace(hasView ? "into_v" : "into_t", 2);
        // Views cannot have static columns. The other column order makes the loader renumber the
        // file.
        String fixed = hasView ? "s text" : "s text static";
        String table = "CREATE TABLE %s.t (k int, c int, %s, PRIMARY KEY (k, c))";
        first().execute(table.formatted(from, fixed + ", v text, m map<int, text>"));
        first().execute(table.formatted(into, "m map<int, text>, v text, " + fixed));
        for (String keyspace : List.of(from, into)) {
            first().execute("CREATE TABLE %s.n (k int PRIMARY KEY, n counter)".formatted(keyspace));
            if (hasView) {
                first().execute(
                                ("CREATE MATERIALIZED VIEW %s.by_c AS SELECT k, c, v, m FROM %s.t WHERE k IS NOT NULL"
                                                + " AND c IS NOT NULL PRIMARY KEY (c, k)")
                                        .formatted(keyspace, keyspace));
            }
        }
        for (int k = 0; k < 30; k++) {
            // Old rows in both tables: the deletions in the loaded files have to remove them.
            for (String keyspace : List.of(from, into)) {
                for (int c = 0; c < 4; c++) {
                    write(
                            "UPDATE %s.t USING TIMESTAMP 1 SET v = 'old', m = {1: 'old'} WHERE k = %d AND c = %d",
                            keyspace, k, c);
                }
            }
            write(
                    k % 3 == 0
                            ? "DELETE FROM %s.t WHERE k = %d"
                            : "DELETE FROM %s.t WHERE k = %d AND c > 0 AND c < 3",
                    from,
                    k);
            write(
                    "INSERT INTO %s.t (k, c, s, v, m) VALUES (%d, %d, 's', 'new', {2: 'new'})",
                    from, k, k % 4);
            write("UPDATE %s.n SET n = n + %d WHERE k = %d", from, k + 1, k);
        }
        for (String name : List.of("t", "n")) {
            Path snapshot = Files.createDirectory(directory.resolve(from + name));
            for (Path file : snapshotFiles(0, from, name)) {
                Files.copy(file, snapshot.resolve(file.getFileName()));
            }
            String[] load = {
                "load",
                "--table",
                into + "." + name,
                "--host",
                addresses.get(1).toString(),
                "--source",
                snapshot.toString()
            };
            Tool.run(load);
            Tool.run(load); // counters must not double
        }
        assertThat(select("k, c, s, v, m", into, "t"))
                .isEqualTo(select("k, c, s, v, m", from, "t"));
        assertThat(select("k, n", into, "n")).isEqualTo(select("k, n", from, "n"));
        if (hasView) {
            Waiting.until(
                    "the views are equal",
                    () ->
                            select("*", into, "by_c").equals(select("*", from, "by_c"))
                                    ? null
                                    : "they differ");
        }
    }

    /// The new replicas stream from a node that does not have the rows yet.
    @Test
    void aReplicationChangeDuringTheLoadIsFollowed() throws Exception {
        String keyspace = create("altered", 1);
        try (Gate gate =
                new Gate(addresses.getFirst().socketAddress(), Gate.Way.TO_NODE, GATE_BYTES)) {
            FutureTask<String> load = loadUntilShut(keyspace, gate);
            first().execute("ALTER KEYSPACE altered WITH replication = " + replication(2));
            var _ = first().await("the rows have moved", state -> state.relocations().isEmpty());
            gate.open();
            assertThat(load.get()).contains("Replicas       3");
        }
        assertPlaced(keyspace);
    }

    /// The gated node loses ranges and refuses its part; the new node gets those rows from the loader.
    @Test
    void aNodeThatJoinsDuringTheLoadGetsItsRows() throws Exception {
        String keyspace = create("joined", 1);
        try (Gate gate =
                new Gate(addresses.getFirst().socketAddress(), Gate.Way.TO_NODE, GATE_BYTES)) {
            FutureTask<String> load = loadUntilShut(keyspace, gate);
            nodes.add(start(3));
            awaitAllLive();
            gate.open();
            assertThat(load.get()).contains("Replicas       4");
        }
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(stored(i, keyspace)).as("node %d", i).containsAll(owned(i, keyspace));
        }
        var _ = admin(nodes.get(3)).post("/v1/decommission", Json.object());
        nodes.removeLast().close();
        for (GossipingNode node : nodes) {
            var _ = node.await("three nodes are left", state -> state.nodes().size() == 3);
        }
        assertThat(first().count("joined.t", ConsistencyLevel.ONE)).isEqualTo(ROWS);
    }

    @Test
    void aToolBeforeRelease13IsRefused() throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(addresses.getFirst().socketAddress());
            socket.setSoTimeout(30_000);
            byte[] hello = Hello.hello(Hello.STREAMING).array();
            hello[Hello.BYTES - 2] = MessagingVersion.OLDEST_PEER - 1;
            socket.getOutputStream().write(hello);
            socket.getInputStream().skipNBytes(Hello.BYTES);
            socket.getOutputStream().write(0); // of its first frame
            assertThat(
                            new String(
                                    socket.getInputStream().readAllBytes(),
                                    StandardCharsets.ISO_8859_1))
                    .contains("release before 2.0", "use the tool of the node's release");
        }
    }

    @Test
    void importAndRefreshRefuseRowsThatTheNodeDoesNotOwn() throws IOException {
        String keyspace = create("local", 1);
        Administration admin = admin(first());
        Json.Members importing =
                table(keyspace)
                        .putTexts("directories", List.of(sstables.toString()))
                        .put("copy", true);
        assertThatThrownBy(() -> admin.post("/v1/import", importing))
                .hasMessageContainingAll("has rows that this node does not own", "bulk load");
        Path copied = tableDirectory(0, keyspace, "t").resolve("900.sst");
        Files.copy(sstables.resolve("1.sst"), copied);
        Json.Members refreshed = admin.post("/v1/refresh", table(keyspace));
        assertThat(refreshed.texts("imported")).isEmpty();
        assertThat(refreshed.object("failed").text(copied.toString())).contains("does not own");
        Files.delete(copied);
        assertThat(stored(0, keyspace)).isEmpty();

        String source = create("own", 1);
        Tool.run(load(source, sstables));
        Path own = Files.createDirectory(directory.resolve("own"));
        Files.copy(files(tableDirectory(0, source, "t")).getFirst(), own.resolve("1.sst"));
        var _ =
                admin.post(
                        "/v1/import",
                        table(keyspace).putTexts("directories", List.of(own.toString())));
        assertThat(stored(0, keyspace)).isEqualTo(owned(0, keyspace));

        var _ = admin.post("/v1/import", importing.put("no_tokens", true));
        assertThat(stored(0, keyspace)).hasSize(ROWS);
    }

    // ---- The cluster

    private GossipingNode start(int index) throws IOException {
        if (addresses.size() == index) {
            addresses.add(GossipingNode.free(NETWORK + index));
        }
        return GossipingNode.start(
                "bulk",
                directory.resolve("node" + index),
                addresses.get(index),
                List.of(addresses.getFirst()),
                GossipingNode.Extras.NONE.withWriteTimeout(WRITE_TIMEOUT));
    }

    private void awaitAllLive() throws InterruptedException {
        for (GossipingNode node : nodes) {
            for (GossipingNode other : nodes) {
                if (node != other) {
                    node.awaitLive(other.address());
                }
            }
        }
    }

    private GossipingNode first() {
        return nodes.getFirst();
    }

    private static Administration admin(GossipingNode node) {
        return new Administration(node.administration());
    }

    private static Json.Members table(String keyspace) {
        return Json.object().put("keyspace", keyspace).put("table", "t");
    }

    private static String replication(int factor) {
        return "{'class': 'SimpleStrategy', 'replication_factor': %d}".formatted(factor);
    }

    private String keyspace(String name, int factor) {
        first().execute(
                        "CREATE KEYSPACE %s WITH replication = %s"
                                .formatted(name, replication(factor)));
        return name;
    }

    private String create(String name, int factor) {
        first().execute(TABLE.formatted(keyspace(name, factor)));
        return name;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency
    private void write(String statement, Object... values) {
        var _ = first().execute(statement.formatted(values), ConsistencyLevel.ALL);
    }

    /// The bytes of the result, without the keyspace's name.
    private String select(String columns, String keyspace, String table) {
        byte[] result =
                first().execute(
                                "SELECT %s FROM %s.%s".formatted(columns, keyspace, table),
                                ConsistencyLevel.ONE);
        return new String(result, StandardCharsets.ISO_8859_1).replace(keyspace, "");
    }

    // ---- The tool

    private static Path csv(String name, IntFunction<String> line) throws IOException {
        return Files.writeString(
                directory.resolve(name + ".csv"),
                IntStream.range(0, ROWS)
                        .mapToObj(line)
                        .collect(Collectors.joining("\n", "k,g,v\n", "\n")));
    }

    private String[] importing(String keyspace, Path input, String... more) {
        return Tool.with(
                more,
                "import",
                "--table",
                keyspace + ".t",
                "--input",
                input.toString(),
                "--host",
                addresses.getFirst().toString());
    }

    private String[] load(String keyspace, Path source, String... more) {
        return Tool.with(
                more,
                "load",
                "--table",
                keyspace + ".t",
                "--source",
                source.toString(),
                "--host",
                addresses.getFirst().toString());
    }

    private FutureTask<String> loadUntilShut(String keyspace, Gate gate) throws IOException {
        String[] load = {
            "load",
            "--table",
            keyspace + ".t",
            "--source",
            sstables.toString(),
            "--host",
            gate.host()
        };
        FutureTask<String> task = new FutureTask<>(() -> Tool.ends(0, load));
        var _ = Thread.ofPlatform().daemon().name("load").start(task);
        Waiting.until(
                "the load is at the gate", () -> gate.isShut() || task.isDone() ? null : "not yet");
        return task;
    }

    // ---- What the nodes have

    private void assertPlaced(String keyspace) throws IOException {
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(stored(i, keyspace))
                    .as("node %d", i)
                    .isNotEmpty()
                    .isEqualTo(owned(i, keyspace));
        }
    }

    /// The keys whose natural replica the node is.
    private Set<Integer> owned(int index, String keyspace) {
        ClusterState state = first().state();
        KeyspaceSchema schema = Objects.requireNonNull(state.schema().keyspace(keyspace));
        Placement placement = Placement.of(state.ring(), schema.replication().onRing());
        Set<Integer> keys = new TreeSet<>();
        for (int k = 0; k < ROWS; k++) {
            byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(k).array();
            if (placement
                    .natural(Murmur3Token.of(key, 0, key.length))
                    .contains(nodes.get(index).cluster().hostId())) {
                keys.add(k);
            }
        }
        return keys;
    }

    /// The keys in the node's SSTables of table `t`.
    private Set<Integer> stored(int index, String keyspace) throws IOException {
        Set<Integer> keys = new TreeSet<>();
        for (Path file : snapshotFiles(index, keyspace, "t")) {
            try (SSTableReader reader =
                            SSTableReader.open(new ChannelFiles(), file, new BlockCache(1 << 20));
                    RowCursor rows = new SSTableCursor().openAll(reader, false, ReadMode.SCAN)) {
                while (rows.next() != RowCursor.Kind.END) {
                    keys.add(
                            ByteBuffer.wrap(rows.keyArray())
                                    .getInt(rows.keyOffset() + RowKeys.PARTITION_KEY_OFFSET));
                }
            }
        }
        return keys;
    }

    /// Flushes the table and takes a snapshot, whose SSTables a compaction does not delete.
    private List<Path> snapshotFiles(int index, String keyspace, String table) throws IOException {
        String tag = "snapshot" + snapshotCount++;
        Json.Members request =
                Json.object().put("tag", tag).putTexts("tables", List.of(keyspace + "." + table));
        var _ = admin(nodes.get(index)).post("/v1/snapshots", request);
        return files(tableDirectory(index, keyspace, table).resolve("snapshots").resolve(tag));
    }

    private static Path tableDirectory(int index, String keyspace, String table)
            throws IOException {
        try (Stream<Path> tables =
                Files.list(directory.resolve("node" + index).resolve("data").resolve(keyspace))) {
            return tables.filter(path -> String.valueOf(path.getFileName()).startsWith(table + "-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static List<Path> files(Path in) throws IOException {
        try (Stream<Path> all = Files.list(in)) {
            return all.filter(path -> path.toString().endsWith(".sst")).toList();
        }
    }
}
