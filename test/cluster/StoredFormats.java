import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.helenus.engine.util.json.Json;
import io.helenus.shell.ClientSecurity;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Makes the new release store each kind of file during a held upgrade, and checks that the old release reads them: flushed and
/// compacted SSTables, closed time windows, indexes, schema changes, DynamoDB tables, a truncated feed, hints and the archive.
/// A part of [UpgradeLoad].
final class StoredFormats {
    private static final List<String> TABLES = List.of("tiered", "leveled", "windows");
    private static final int BATCH_ROWS = 250;
    private static final int WINDOWS = 3;
    private static final int TAGS = 7;

    /// Names the login and the CA of a secured cluster, which would refuse the unsigned requests of [StoredItems].
    private static final Optional<Path> CQLSHRC = Optional.ofNullable(System.getProperty("cqlshrc")).map(Path::of);

    private final CqlSession session;
    private final List<Node> nodes;
    private int rows; // of each table
    private boolean isReplayPaused;

    StoredFormats(CqlSession session, List<Node> nodes) {
        this.session = session;
        this.nodes = nodes;
    }

    /// All nodes run the new release.
    void write() {
        if (CQLSHRC.isEmpty()) {
            new StoredItems(host(nodes.getFirst())).write();
        }
        session.execute("CREATE KEYSPACE held WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}");
        create("tiered", "'SizeTieredCompactionStrategy'");
        create("leveled", "'LeveledCompactionStrategy', 'purge_within_seconds': 86400");
        create("windows", "'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 1");
        session.execute("CREATE INDEX ON held.tiered (tag)");
        insertAndFlush();
        session.execute("CREATE INDEX ON held.windows (tag) USING 'sai'");
        session.execute("ALTER TABLE held.windows WITH default_time_to_live = 8640000");
        session.execute("ALTER TABLE held.leveled DROP unused");
        insertAndFlush();
        postAll("/v1/compact");
        insertAndFlush();
        session.execute("CREATE TABLE held.fed (k int PRIMARY KEY) WITH cdc = {'enabled': true}");
        session.execute("TRUNCATE held.fed");
        // The pause ends with the process, so only the old release can deliver the first node's next hints.
        post(nodes.getFirst(), "/v1/hints/pause");
        isReplayPaused = true;
    }

    /// Writes rows that a stopped node can get only from the first node's hints.
    void writeHints(Node stopped) {
        isReplayPaused &= !stopped.equals(nodes.getFirst());
        if (isReplayPaused) {
            insert();
        }
    }

    /// All nodes run the old release.
    void verify() {
        // Without hints pending, a read at ONE is local.
        UpgradeLoad.await("all hints are delivered", () -> nodes.stream().noneMatch(StoredFormats::hasHints));
        verifyReplicas();
        postAll("/v1/compact");
        verifyReplicas();
        Row event = session.execute("SELECT operation() FROM CHANGES OF held.fed").one();
        UpgradeLoad.expect("the feed", "truncate", event == null ? "empty" : event.getString(0));
        session.execute("RESTORE TABLE held.restored FROM TABLE held.windows");
        UpgradeLoad.await("the restore ends", () -> !restoreStatus().equals("running"));
        UpgradeLoad.expect("the restore", "completed", restoreStatus());
        verify(nodes.getFirst(), "restored", 1);
        if (CQLSHRC.isEmpty()) {
            new StoredItems(host(nodes.getLast())).verify();
        }
    }

    private String restoreStatus() {
        String cql = "SELECT status FROM system_views.restores WHERE keyspace_name = 'held' AND table_name = 'restored'";
        Row row = session.execute(SimpleStatement.newInstance(cql).setNode(nodes.getFirst())).one();
        return row == null ? "running" : row.getString(0);
    }

    private void create(String table, String compaction) {
        session.execute(
                "CREATE TABLE held.%s (p int, c int, v double, tag text, unused int, PRIMARY KEY (p, c)) WITH compaction = {'class': %s}"
                        .formatted(table, compaction));
    }

    private void insertAndFlush() {
        for (int i = 0; i < WINDOWS; i++) {
            insert();
        }
        postAll("/v1/flush");
    }

    /// Adds a partition to each table, in a time window that closed days ago.
    private void insert() {
        int partition = rows / BATCH_ROWS;
        long millis = System.currentTimeMillis() - Duration.ofDays(3 + partition % WINDOWS).toMillis();
        for (String table : TABLES) {
            PreparedStatement insert = session.prepare("INSERT INTO held.%s (p, c, v, tag) VALUES (?, ?, ?, ?)".formatted(table));
            BatchStatementBuilder batch = BatchStatement.builder(BatchType.UNLOGGED);
            for (int c = rows; c < rows + BATCH_ROWS; c++) {
                batch.addStatement(insert.bind(partition, c, c / 4.0, "tag" + c % TAGS));
            }
            session.execute(batch.setQueryTimestamp(millis * 1000).build().setNode(nodes.getFirst()));
        }
        rows += BATCH_ROWS;
    }

    private void verifyReplicas() {
        for (Node node : nodes) {
            TABLES.forEach(table -> verify(node, table, 1));
            verify(node, "tiered WHERE tag = 'tag0'", TAGS);
            verify(node, "windows WHERE tag = 'tag0'", TAGS);
        }
    }

    /// @param stride between the rows that the query selects
    private void verify(Node node, String from, int stride) {
        List<Row> found =
                session.execute(
                                SimpleStatement.newInstance("SELECT c, v, tag FROM held." + from)
                                        .setNode(node)
                                        .setConsistencyLevel(DefaultConsistencyLevel.ONE))
                        .all();
        String what = from + " on " + node.getEndPoint();
        UpgradeLoad.expect("rows of " + what, Math.ceilDiv(rows, stride), found.size());
        UpgradeLoad.expect(
                what,
                IntStream.range(0, rows).filter(c -> c % stride == 0).boxed().toList(),
                found.stream().map(row -> row.getInt(0)).sorted().toList());
        for (Row row : found) {
            UpgradeLoad.expect(what, row.getInt(0) / 4.0, row.getDouble(1));
            UpgradeLoad.expect(what, "tag" + row.getInt(0) % TAGS, row.getString(2));
        }
    }

    private static boolean hasHints(Node node) {
        try {
            return !admin(node).get("/v1/hints").items("pending").isEmpty();
        } catch (AdminFailure e) {
            throw new IllegalStateException(e);
        }
    }

    private void postAll(String path) {
        nodes.forEach(node -> post(node, path));
    }

    private static void post(Node node, String path) {
        try {
            admin(node).post(path, Json.object());
        } catch (AdminFailure e) {
            throw new IllegalStateException(e);
        }
    }

    private static AdminClient admin(Node node) {
        ClientSecurity security = CQLSHRC.map(file -> ClientSecurity.read(file, host(node))).orElse(ClientSecurity.NONE);
        return new AdminClient(host(node), 7199, 90_000, security);
    }

    private static String host(Node node) {
        return ((InetSocketAddress) node.getEndPoint().resolve()).getAddress().getHostAddress();
    }
}
