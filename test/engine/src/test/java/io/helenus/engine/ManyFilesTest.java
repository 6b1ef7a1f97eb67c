package io.helenus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.engine.compaction.merge.MergeInputs;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.SSTableDraft;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.files.CountingFiles;
import io.helenus.engine.storage.files.DescriptorCache;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.storage.metadatalog.NioMetadataFiles;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts the files that operations visit and the bytes that they write, on nodes with two numbers of SSTables.
/// `test/cluster/many_files.py` has the full size.
@Tag("extended")
class ManyFilesTest {
    private static final int FILES = 256;
    private static final int GROWTH = 4;
    private static final int ROWS_PER_FILE = 12;
    private static final int OPEN_FILES = 128;
    private static final String KEYSPACE = "{'keyspace': 'k'}";

    /// @param isOfAllFiles whether it may grow in proportion to the table
    private record Cost(boolean isOfAllFiles, long files, long bytes) {}

    private interface Operation {
        void run() throws Exception;
    }

    @Test
    void costsGrowAtMostWithTheFilesThatAnOperationNeeds(@TempDir Path directory) throws Exception {
        // Side by side, because a bootstrap mostly waits.
        try (ExecutorService other = Executors.newSingleThreadExecutor()) {
            var small = other.submit(() -> costs(directory.resolve("small"), FILES));
            Map<String, Cost> large = costs(directory.resolve("large"), GROWTH * FILES);
            compare(small.get(), large);
        }
    }

    private static void compare(Map<String, Cost> small, Map<String, Cost> large) {
        SoftAssertions.assertSoftly(softly ->
                small.forEach((name, cost) -> {
                    long halves = cost.isOfAllFiles() ? 3 * GROWTH : 3;
                    // Up to the limit, the small table's files are still open.
                    softly.assertThat(large.get(name).files())
                            .as("files of %s", name)
                            .isLessThan((cost.files() + OPEN_FILES) * halves / 2);
                    softly.assertThat(large.get(name).bytes())
                            .as("bytes of %s", name)
                            .isLessThan(cost.bytes() * halves / 2 + 16_384);
                }));
    }

    private static Map<String, Cost> costs(Path directory, int files) throws Exception {
        try (Scenario scenario = new Scenario(directory, files * ROWS_PER_FILE)) {
            scenario.load();
            scenario.operate();
            return scenario.costs;
        }
    }

    private static final class Scenario implements AutoCloseable {
        final Map<String, Cost> costs = new LinkedHashMap<>();
        private final Path directory;
        private final int rows;
        private final CountingFiles disk = new CountingFiles(new NioStorageFiles());
        private final List<Node> nodes = new ArrayList<>();
        private final HttpClient http = HttpClient.newHttpClient();

        Scenario(Path directory, int rows) {
            this.directory = directory;
            this.rows = rows;
        }

        void load() throws Exception {
            Files.createDirectories(directory.resolve("store"));
            startNode();
            execute(
                    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
            execute(
                    "CREATE TABLE k.t (id int PRIMARY KEY, tag int, v blob) WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false}");
            execute("CREATE INDEX tags ON k.t (tag) USING 'sai'");
            for (int id = 0; id < rows; id++) {
                insert(id);
            }
            post("flush", KEYSPACE);
            divide();
            nodes.removeFirst().close();
        }

        /// Cuts the flushed rows into one sorted run of tiny files.
        private void divide() throws IOException {
            TableStore table = table();
            List<SSTable> flushed = table.sstables();
            FragmentSet run = new FragmentSet(table);
            List<SSTable> fragments = new ArrayList<>();
            int files = rows / ROWS_PER_FILE;
            long width = Long.divideUnsigned(-1, files) + 1;
            for (int i = 0; i < files; i++) {
                long first = Long.MIN_VALUE + i * width;
                try (SSTableDraft draft = run.newDraft(table.settings().flushed());
                        RowCursor slice =
                                MergeInputs.merge(
                                        flushed,
                                        TokenRange.between(
                                                i == 0 ? first + 1 : first, first + width - 1),
                                        new ArrayList<>(),
                                        (_, _) -> {})) {
                    draft.writer().appendAll(slice);
                    fragments.add(draft.finish(0));
                    table.indexes().complete(fragments.getLast());
                }
            }
            table.replaceCompacted(flushed, fragments);
            insert(0);
            table.flush().join();
        }

        void operate() throws Exception {
            measure("start", true, this::startNode);
            measure(
                    "scan",
                    true,
                    () ->
                            assertThat(execute("SELECT count(*) FROM k.t").one().get(0))
                                    .isEqualTo((long) rows));
            measure(
                    "reads by key",
                    false,
                    () -> {
                        for (int id = 0; id < 20; id++) {
                            assertThat(
                                            execute(
                                                            "SELECT id FROM k.t WHERE id = ? AND tag = ?",
                                                            id,
                                                            id % 100)
                                                    .rows())
                                    .hasSize(1);
                        }
                    });
            measure("index query", true, this::search);
            measure(
                    "flushes",
                    false,
                    () -> {
                        for (int id = 0; id < 10; id++) {
                            insert(id);
                            table().flush().join();
                        }
                    });
            measure(
                    "index rebuild",
                    true,
                    () ->
                            post(
                                    "indexes/rebuild",
                                    "{'keyspace': 'k', 'table': 't', 'indexes': ['tags']}"));
            measure(
                    "snapshot",
                    true,
                    () -> post("snapshots", "{'tag': 'all', 'keyspaces': ['k']}"));
            measure("snapshot expiry", false, () -> post("snapshots/expire", "{}"));
            measure("console", true, this::refreshConsole);
            measure("console again", false, this::refreshConsole);
            measure("backup", true, () -> post("backups", "{'name': 'all'}"));
            assertThat(disk.mostOpenFiles()).isLessThan(OPEN_FILES + 32);
            measure("bootstrap", true, this::startNode);
            measure("repair", true, () -> post("repair", KEYSPACE));
            measure(
                    "bootstrap and cleanup",
                    true,
                    () -> {
                        startNode();
                        post("cleanup", KEYSPACE);
                    });
            measure("major compaction", true, () -> post("compact", KEYSPACE));
            search();
        }

        private void measure(String name, boolean isOfAllFiles, Operation operation)
                throws Exception {
            long files = disk.filesVisited();
            long bytes = disk.bytesWritten();
            operation.run();
            costs.put(
                    name,
                    new Cost(
                            isOfAllFiles,
                            disk.filesVisited() - files,
                            disk.bytesWritten() - bytes));
        }

        private void startNode() throws IOException {
            int number = nodes.size();
            int seed = rows == FILES * ROWS_PER_FILE ? 11 : 21;
            Path data = directory.resolve("node" + number);
            Settings settings =
                    Settings.builder(new Machine(1L << 30, 4, data))
                            .set("data_file_directories", data.toString())
                            .set("listen_address", "127.0.102." + (seed + number))
                            .set("seeds", "127.0.102." + seed)
                            .set("num_tokens", "1")
                            .set("initial_token", Long.toString((number - 1L) << 62))
                            .set("admin_port", "0")
                            .set("start_metrics", "false")
                            .set("auto_repair_enabled", "false")
                            .set("max_sstable_size", "8KiB")
                            .set("backup_location", "file://" + directory.resolve("store"))
                            .set("archive_retention", "0s")
                            .build();
            NodeFiles files =
                    new NodeFiles(
                            new DescriptorCache(disk, () -> OPEN_FILES),
                            new NioLogFiles(),
                            NioMetadataFiles::new);
            nodes.add(
                    Node.start(
                            NodeOptions.of(settings, null, () -> {}),
                            Clock.systemUTC(),
                            files.withLocation(settings)));
        }

        TableStore table() {
            return nodes.getFirst().storage().tables().stream()
                    .filter(each -> each.name().keyspace().equals("k"))
                    .findFirst()
                    .orElseThrow();
        }

        private EmbeddedResult execute(String cql, Object... values) {
            Node node = nodes.getFirst();
            return new EmbeddedSession(
                            new ChargedRequests(node.requests(), node.requestBudget()),
                            ClientState.internal("test"),
                            () -> false)
                    .execute(cql, values);
        }

        private void insert(int id) {
            byte[] value = new byte[200];
            new Random(id).nextBytes(value);
            execute(
                    "INSERT INTO k.t (id, tag, v) VALUES (?, ?, ?)",
                    id,
                    id % 100,
                    ByteBuffer.wrap(value));
        }

        private void search() {
            assertThat(execute("SELECT id FROM k.t WHERE tag > 2 AND tag < 5").rows())
                    .hasSize(2 * Math.ceilDiv(rows, 100));
            assertThat(execute("SELECT id FROM k.t WHERE tag = 3").rows())
                    .map(row -> row.get(0))
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.iterate(3, id -> id < rows, id -> id + 100).boxed().toList());
        }

        private void refreshConsole() throws Exception {
            send("nodes?reports=info,tables,repair,compactions,streams", HttpRequest.newBuilder());
        }

        private void post(String route, String json) throws Exception {
            send(
                    route,
                    HttpRequest.newBuilder()
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
        }

        private void send(String route, HttpRequest.Builder request) throws Exception {
            InetSocketAddress admin = nodes.getFirst().adminAddress();
            URI uri =
                    URI.create(
                            "http://%s:%s/v1/%s"
                                    .formatted(admin.getHostString(), admin.getPort(), route));
            HttpResponse<String> response =
                    http.send(request.uri(uri).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }

        @Override
        public void close() {
            http.close();
            nodes.reversed().forEach(Node::close);
        }
    }
}
