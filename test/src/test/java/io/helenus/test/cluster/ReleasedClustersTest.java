package io.helenus.test.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedResult;
import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import io.helenus.engine.error.CqlException;
import io.helenus.test.node.Waiting;
import io.helenus.testing.TestCluster;
import io.helenus.tools.command.backup.BackupTool;
import io.helenus.tools.command.nodetool.NodeTool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the killed nodes of each release that `test/cluster/record_release.py` has recorded, and checks that their data is
/// whole and their unfinished work completes. The nodes get new addresses, and their clocks resume at the kill, so that
/// nothing in a fixture expires.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class ReleasedClustersTest {
    private static final List<String> TABLES = List.of("items", "hits", "accounts", "carts");
    private static final int LATE = 2;
    private static final int JOINING = 3;

    @TempDir private Path directory;
    private final Properties recorded = new Properties();
    private final ExecutorService starts = Executors.newCachedThreadPool();
    private final Map<Integer, Future<Helenus>> nodes = new TreeMap<>();
    private TestCluster<Helenus> addresses;
    private Clock clock;

    @ParameterizedTest
    @ValueSource(strings = "0.3")
    void aKilledClusterOpensWhole(String release) throws Exception {
        unpack(release);
        start(0);
        start(1);
        if (recorded.containsKey("joining")) {
            start(JOINING);
        }
        if (recorded.containsKey("accepted")) {
            // The third node is down, so the quorum includes the only acceptor.
            var _ = node(1);
            for (var row : rows("accepted").entrySet()) {
                assertThat(whenAvailable("SERIAL", "locks.accepted WHERE id = " + row.getKey()))
                        .as("the accepted LWT")
                        .containsExactly(row);
            }
        }
        start(LATE);
        for (int number : nodes.keySet()) {
            var _ = node(number); // also ends the bootstrap
        }
        awaitCurrentLevel();
        assertThat(tool(NodeTool::run, "status").lines().filter(line -> line.startsWith("UN")))
                .hasSameSizeAs(nodes.keySet());
        if (recorded.containsKey("unplaced")) {
            var _ = tool(NodeTool::run, "repair");
        } else {
            awaitRows("once.hinted", rows("hinted"));
            awaitRows("once.batched", rows("batched"));
        }
        if (recorded.containsKey("restoring")) {
            awaitRestore(recorded.getProperty("restoring"));
        }
        checkDataAndBackups();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "1.0", "1.1", "1.2", "1.3", "2.0"})
    void soDoThoseOfTheOtherReleases(String release) throws Exception {
        aKilledClusterOpensWhole(release);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1", "2.0"})
    void aKilledEncryptedNodeOpensWhole(String release) throws Exception {
        unpack(release + "-encrypted");
        start(0);
        checkDataAndBackups();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"0.3", "1.0", "1.2", "1.3"})
    void soDoTheEncryptedNodesOfTheOtherReleases(String release) throws Exception {
        aKilledEncryptedNodeOpensWhole(release);
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = "2.0")
    void aPausedJoinAndTheNewerFeaturesGoOn(String release) throws Exception {
        unpack(release + "-features");
        for (int number = 0; number <= JOINING; number++) {
            start(number);
        }
        for (int number : nodes.keySet()) {
            var _ = node(number);
        }
        awaitCurrentLevel();
        assertThat(tool(NodeTool::run, "status"))
                .containsPattern("Handover for the bootstrap.*paused");
        checkGrownTables("QUORUM");

        var _ = tool(NodeTool::run, "resumehandover");
        Waiting.until(
                "joined",
                () -> {
                    String status = tool(NodeTool::run, "status");
                    return status.contains("UJ ") ? status : null;
                });
        checkGrownTables("ALL");
        checkNewerMetadata();
        try (var items = new RecordedItems(node(0).dynamoDbEndpoint().orElseThrow(), clock)) {
            items.checkTables();
            items.checkJobs();
            items.checkBackup();
            items.checkUpdate();
        }
        checkDataAndBackups();
    }

    private void awaitCurrentLevel() throws IOException {
        Waiting.until(
                "at the current feature level",
                () -> {
                    String status = tool(NodeTool::run, "upgradestatus");
                    return status.contains("no upgrade is pending") && !status.contains("DOWN")
                            ? null
                            : status;
                });
    }

    private void checkGrownTables(String level) throws IOException {
        for (String table : List.of("automatic", "placed", "by_v")) {
            assertThat(whenAvailable(level, "grown." + table)).as(table).isEqualTo(rows("grown"));
        }
    }

    private void checkNewerMetadata() {
        EmbeddedSession session = session("QUORUM");
        assertThat(
                        session.execute("DESCRIBE KEYSPACE grown").rows().stream()
                                .map(row -> (String) row.get("create_statement"))
                                .collect(joining()))
                .contains(
                        "auto_replication_factor = 3",
                        "'dc1': '2'",
                        "max_write_request_units",
                        "purge_within_seconds");
        assertThat(session.execute("LIST ALL PERMISSIONS OF acme").one().get("permission"))
                .isEqualTo("SELECT WHERE PARTITION KEY LIKE '${attribute:tenant}#%'");
        assertThat(
                        session.execute(
                                        "SELECT value FROM system_views.settings WHERE name = 'compaction_throughput'")
                                .one()
                                .get("value"))
                .isEqualTo("7MiB/s");

        session.execute("ALTER TABLE grown.placed RESTORE COLUMN dropped");
        assertThat(
                        session.execute("SELECT dropped FROM grown.placed WHERE id = 1")
                                .one()
                                .get("dropped"))
                .isEqualTo(7);
    }

    private void checkDataAndBackups() throws IOException {
        checkData("last", 2);
        if (!recorded.containsKey("archived_at")) {
            return;
        }
        assertThat(session("ONE").execute("LIST ALL PERMISSIONS OF reader").one().get("resource"))
                .isEqualTo("<keyspace shop>");

        // The archive of 0.3 has no keyspaces and views, so only the tables are dropped.
        EmbeddedSession session = session("ALL");
        session.execute("DROP MATERIALIZED VIEW shop.by_v");
        for (String table : TABLES) {
            session.execute("DROP TABLE shop." + table);
        }
        String store = directory.resolve("store").toUri().toString();
        restore("--from", store, "--keyspace", "shop", "--at", recorded.getProperty("archived_at"));
        checkTables("last", 2);

        for (String keyspace : List.of("shop", "once", "locks")) {
            session.execute("DROP KEYSPACE IF EXISTS " + keyspace);
        }
        session.execute("DROP ROLE reader");
        restore("--name", "old", "--roles");
        checkData("first", 1);
        assertThat(session.execute("LIST ROLES OF reader").rows()).hasSize(1);
    }

    /// @param value that the last round of writes gave to the rows of `items`
    private void checkData(String moment, int value) throws IOException {
        checkTables(moment, value);
        if (recorded.containsKey(moment + ".hits")) { // release 0.1 has no views either
            awaitRows("shop.by_v", rows(moment + ".items"));
        }
    }

    private void checkTables(String moment, int value) throws IOException {
        for (String table : TABLES) {
            if (recorded.containsKey(moment + "." + table)) {
                assertThat(whenAvailable("QUORUM", "shop." + table))
                        .as("%s at the %s moment", table, moment)
                        .isEqualTo(rows(moment + "." + table));
            }
        }
        if (recorded.containsKey(moment + ".hits")) { // release 0.1 has no indexes either
            Map<Integer, String> indexed = rows(moment + ".items");
            indexed.values().retainAll(List.of(String.valueOf(value)));
            assertThat(whenAvailable("QUORUM", "shop.items WHERE v = " + value))
                    .isNotEmpty()
                    .isEqualTo(indexed);

            var counter = rows(moment + ".hits").firstEntry();
            session("ALL")
                    .execute("UPDATE shop.hits SET v = v + 100 WHERE id = ?", counter.getKey());
            assertThat(select("ALL", "shop.hits"))
                    .containsEntry(
                            counter.getKey(),
                            String.valueOf(Long.parseLong(counter.getValue()) + 100));
        }
    }

    private void awaitRestore(String table) throws IOException {
        String query =
                "SELECT status, message FROM system_views.restores WHERE keyspace_name = 'locks' AND table_name = ?";
        Supplier<EmbeddedResult.Row> status = () -> session("ONE").execute(query, table).one();
        Waiting.until(
                "restored",
                () ->
                        "running".equals(status.get().get("status"))
                                ? status.get().toString()
                                : null);
        assertThat(status.get().get("status")).as(status.get().toString()).isEqualTo("completed");
        assertThat(whenAvailable("ALL", "locks." + table)).isEqualTo(rows("last.items"));
    }

    private void awaitRows(String table, Map<Integer, String> expected) throws IOException {
        Waiting.until(
                table + " with " + expected,
                () -> {
                    Map<Integer, String> found = whenAvailable("ALL", table);
                    return found.entrySet().containsAll(expected.entrySet())
                            ? null
                            : found.toString();
                });
    }

    /// The first result counts. Before it, nodes may still count each other as down, or a table may be incomplete.
    private Map<Integer, String> whenAvailable(String level, String source) throws IOException {
        Map<Integer, String> found = new TreeMap<>();
        Waiting.until(
                source + " available",
                () -> {
                    try {
                        found.putAll(select(level, source));
                        return null;
                    } catch (CqlException e) {
                        return e.toString();
                    }
                });
        return found;
    }

    private Map<Integer, String> select(String level, String source) {
        Map<Integer, String> found = new TreeMap<>();
        for (EmbeddedResult.Row row :
                session(level).execute("SELECT id, v FROM " + source).rows()) {
            found.merge(
                    (Integer) row.get("id"),
                    String.valueOf(row.get("v")),
                    ReleasedClustersTest::siblings);
        }
        return found;
    }

    /// Joins the two versions of a row, whatever their order.
    private static String siblings(String a, String b) {
        return a.compareTo(b) < 0 ? a + "," + b : b + "," + a;
    }

    /// A recorded list of `id:v`.
    private NavigableMap<Integer, String> rows(String name) {
        TreeMap<Integer, String> rows = new TreeMap<>();
        for (String row : recorded.getProperty(name).split(" ", -1)) {
            int colon = row.indexOf(':');
            rows.merge(
                    Integer.valueOf(row.substring(0, colon)),
                    row.substring(colon + 1),
                    ReleasedClustersTest::siblings);
        }
        return rows;
    }

    private EmbeddedSession session(String level) {
        EmbeddedSession session = node(0).session();
        session.setConsistency(level);
        return session;
    }

    private void restore(String... options) {
        int port = node(0).nativeAddress().orElseThrow().getPort();
        List<String> arguments =
                new ArrayList<>(List.of("restore", "--native-port", String.valueOf(port)));
        arguments.addAll(List.of(options));
        var _ = tool(BackupTool::run, arguments.toArray(String[]::new));
    }

    private interface Tool {
        int run(List<String> arguments, PrintWriter out, PrintWriter err);
    }

    /// Logs in with the password that the old release has stored.
    private String tool(Tool tool, String... arguments) {
        InetSocketAddress admin = node(0).adminAddress().orElseThrow();
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(
                List.of(
                        "--host",
                        admin.getAddress().getHostAddress(),
                        "-p",
                        String.valueOf(admin.getPort())));
        if (recorded.containsKey("archived_at")) {
            all.addAll(List.of("--username", "cassandra", "--password", "recorded-password"));
        }
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(tool.run(all, out, out)).as(text::toString).isZero();
        return text.toString();
    }

    private void unpack(String fixture) throws IOException {
        try (ZipInputStream in =
                new ZipInputStream(
                        Objects.requireNonNull(
                                getClass().getResourceAsStream("/released/" + fixture + ".zip")))) {
            for (ZipEntry each = in.getNextEntry(); each != null; each = in.getNextEntry()) {
                Path path = directory.resolve(each.getName());
                Files.createDirectories(each.isDirectory() ? path : path.resolveSibling(""));
                if (!each.isDirectory()) {
                    Files.copy(in, path);
                }
            }
        }
        try (var in = Files.newInputStream(directory.resolve("recorded.properties"))) {
            recorded.load(in);
        }
        Instant restart = Instant.parse(recorded.getProperty("killed_at")).plusSeconds(60);
        clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), restart));
        addresses = new TestCluster<>(directory, this::open);
    }

    /// Returns at once, because a node at the start barrier waits for the others.
    private void start(int number) {
        TestCluster.Member member = addresses.member(number);
        nodes.put(number, starts.submit(() -> open(member)));
    }

    private Helenus open(TestCluster.Member member) throws IOException {
        Helenus.Builder node =
                Helenus.embedded()
                        .dataDirectory(directory.resolve("node" + (member.number() + 1)))
                        .nativeAddress(new InetSocketAddress(member.host(), 0))
                        .clock(clock);
        member.settings().forEach(node::set);
        node.set("admin_address", member.host())
                .set("data_center", "dc1")
                .set("endpoint_snitch", "GossipingPropertyFileSnitch")
                .set("num_tokens", "4")
                .set("commitlog_segment_size", "1MiB")
                .set("memory_total", "512MiB");
        if (recorded.containsKey("archived_at")) {
            node.set("backup_location", directory.resolve("store").toUri().toString())
                    .set("authenticator", "PasswordAuthenticator")
                    .set("authorizer", "CassandraAuthorizer");
        }
        Path lake = directory.resolve("lake");
        if (Files.exists(lake)) {
            node.set("dynamodb_port", "0")
                    .set("dynamodb_export_locations", lake.toUri().toString());
        }
        Path key = directory.resolve("keys/key");
        if (Files.exists(key)) {
            node.set("transparent_data_encryption_options.enabled", "true")
                    .set("transparent_data_encryption_options.key_file", key.toString());
        }
        return node.start();
    }

    /// Waits until it serves.
    private Helenus node(int number) {
        try {
            return nodes.get(number).get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("Node %s has not started".formatted(number), e);
        }
    }

    @AfterEach
    void stop() {
        var _ = starts.shutdownNow();
        starts.close();
        for (Future<Helenus> node : nodes.values()) {
            if (node.state() == Future.State.SUCCESS) {
                node.resultNow().close();
            }
        }
        addresses.close();
    }
}
