package io.helenus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.CommitLogOptions;
import io.helenus.commitlog.SegmentKind;
import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.SimulatedDisk;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.encryption.EncryptionOptions;
import io.helenus.engine.storage.encryption.TestKeys;
import io.helenus.engine.storage.snapshot.Snapshot;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A whole node on a disk that loses what was not forced, at random operations: storage, commit log and
/// metadata together. After the restart all that was acknowledged is there: rows, tables, columns,
/// snapshots. What was not is there as a whole or not at all, and nothing is left over.
@Tag("ci")
class PowerLossNodeTest {
    private static final int LOSSES = Effort.tries(50, 1_500);
    private static final int ROTATIONS = Effort.tries(9, 600);
    private static final int STEPS = 70;
    private static final long SETTLE_SECONDS = 120;
    private static final long POLL_NANOS = 1_000_000;

    @TempDir private Path directory;

    @Test
    void allThatWasAcknowledgedIsThere() throws Exception {
        long seed = Effort.seed("helenus.power.seed");
        Random random = new Random(seed);
        long operations = new Run(random.nextLong()).run(Long.MAX_VALUE, false);
        assertThat(operations).isGreaterThan(500);
        for (int i = 0; i < LOSSES; i++) {
            long at = random.nextLong(operations);
            try {
                var _ = new Run(random.nextLong()).run(at, i % 2 == 0);
            } catch (AssertionError | Exception e) {
                throw new AssertionError(
                        "power is lost at operation %d, loss %d, -Dhelenus.power.seed=%d"
                                .formatted(at, i, seed),
                        e);
            }
        }
        System.out.println(
                "Nodes: power was lost %d times in %d operations, seed %d"
                        .formatted(LOSSES, operations, seed));
    }

    /// Power is lost once under load, and again while the node rewrites its files for another key or for none.
    @Test
    void soItIsWithEncryptionAndDuringAKeyRotation() throws Exception {
        long seed = Effort.seed("helenus.power.seed");
        Random random = new Random(seed);
        TestKeys keys = new TestKeys(directory.resolve("keys"));
        List<EncryptionOptions> stages =
                List.of(
                        EncryptionOptions.OFF,
                        keys.options(true, 1),
                        keys.options(true, 2, 1),
                        keys.options(false, 2, 1));
        for (int i = 0; i < ROTATIONS; i++) {
            Run run = new Run(random.nextLong());
            run.encryption = stages.get(i % 3);
            run.rotated = stages.get(i % 3 + 1);
            try {
                var _ = run.run(random.nextLong(1_200), true);
            } catch (AssertionError | Exception e) {
                throw new AssertionError(
                        "rotation %d, -Dhelenus.power.seed=%d".formatted(i, seed), e);
            }
        }
    }

    private NodeOptions options() {
        return SmallNode.options(
                directory,
                CommitLogOptions.defaults(directory.resolve("commitlog"))
                        .withSegmentKind(SegmentKind.CHANNEL)
                        .withSegmentBytes(64 << 10)
                        .withSyncMode(SyncMode.GROUP),
                "1MiB");
    }

    private final class Run {
        private final Random random;
        private final SimulatedDisk disk;
        private NavigableMap<String, String> known = new TreeMap<>();
        private @Nullable NavigableMap<String, String> attempted;
        private EncryptionOptions encryption = EncryptionOptions.OFF;
        private @Nullable EncryptionOptions rotated;
        private int counter;

        Run(long seed) throws IOException {
            random = new Random(seed);
            disk = new SimulatedDisk(new Random(seed));
            disk.createDirectories(directory);
        }

        private Node start() throws IOException {
            return Node.start(options(), Clock.systemUTC(), files());
        }

        private NodeFiles files() throws IOException {
            return new NodeFiles(disk, disk, disk::metadata).withEncryption(options(), encryption);
        }

        private void rotateUntilPowerIsLost(EncryptionOptions next) throws IOException {
            encryption = next;
            NodeFiles files = files();
            disk.failAfter(random.nextInt(2_000));
            try (Node node = Node.start(options(), Clock.systemUTC(), files)) {
                node.storage().flushAll().join();
                Map<Path, String> remaining =
                        Objects.requireNonNull(files.encryption()).reencrypt(0).remaining();
                assertThat(disk.hasFailed() ? Map.of() : remaining).isEmpty();
            } catch (IOException | RuntimeException e) {
                assertThat(disk.hasFailed()).as("the disk has failed: %s", e).isTrue();
            }
            disk.crash();
        }

        private EmbeddedSession session(Node node) {
            return new EmbeddedSession(node.requests(), new ClientState("test"), () -> false);
        }

        /// @return operations of the disk up to the end
        long run(long operations, boolean keepsUnforced) throws Exception {
            disk.failAfter(operations);

            try (Node node = start()) {
                EmbeddedSession session = session(node);
                session.execute(
                        "CREATE KEYSPACE IF NOT EXISTS ks WITH replication ="
                                + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
                for (int i = 0; i < STEPS && !disk.hasFailed(); i++) {
                    step(node, session);
                }
            } catch (IOException | RuntimeException e) {
                assertThat(disk.hasFailed()).as("the disk has failed: %s", e).isTrue();
            }
            long done = disk.operations();
            if (keepsUnforced) {
                disk.crash();
            } else {
                disk.crashToForced();
            }
            if (rotated != null) {
                rotateUntilPowerIsLost(rotated);
            }
            for (int i = 0; i < 2; i++) { // and so it is after an orderly restart
                try (Node node = start()) {
                    verify(node);
                }
            }
            return done;
        }

        // ---- Changes

        private interface Request {
            void send() throws Exception;
        }

        private void change(Consumer<NavigableMap<String, String>> edit, Request request)
                throws IOException {
            NavigableMap<String, String> after = new TreeMap<>(known);
            edit.accept(after);
            attempted = after;
            try {
                request.send();
            } catch (CqlException | CompletionException e) {
                throw e;
            } catch (IOException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            known = after;
            attempted = null;
        }

        private List<String> tables() {
            return known.keySet().stream()
                    .filter(key -> key.startsWith("table/"))
                    .map(key -> key.substring("table/".length()))
                    .toList();
        }

        private static void removeAll(NavigableMap<String, String> from, String prefix) {
            from.subMap(prefix, prefix + Character.MAX_VALUE).clear();
        }

        private void step(Node node, EmbeddedSession session) throws IOException {
            counter++;
            List<String> tables = tables();
            int choice = random.nextInt(100);
            if (tables.isEmpty() || choice < 5 && tables.size() < 3) {
                String table = "t" + counter;
                change(
                        to -> to.put("table/" + table, ""),
                        () -> session.execute("CREATE TABLE ks." + table + " (k int PRIMARY KEY)"));
                return;
            }
            String table = tables.get(random.nextInt(tables.size()));
            TableStore store = store(node, table);
            if (choice < 9) {
                change(
                        to -> {
                            to.remove("table/" + table);
                            removeAll(to, "column/" + table + "/");
                            removeAll(to, "row/" + table + "/");
                        },
                        () -> session.execute("DROP TABLE ks." + table));
            } else if (choice < 18) {
                alter(session, table);
            } else if (choice < 21) {
                change(
                        to -> removeAll(to, "row/" + table + "/"),
                        () -> session.execute("TRUNCATE ks." + table));
            } else if (choice < 31) {
                change(_ -> {}, () -> store.flush().join());
            } else if (choice < 37) {
                change(_ -> {}, () -> node.compactions().major(store, false).join());
            } else if (choice < 43) {
                snapshot(node, store);
            } else if (choice < 48) {
                index(session, table);
            } else {
                write(session, table);
            }
        }

        private void index(EmbeddedSession session, String table) throws IOException {
            String column = "x" + random.nextInt(2);
            if (known.containsKey("column/" + table + "/" + column)) {
                change(
                        _ -> {},
                        () ->
                                session.execute(
                                        "CREATE INDEX IF NOT EXISTS i_%s_%s ON ks.%s (%s)"
                                                .formatted(table, column, table, column)));
            }
        }

        private void alter(EmbeddedSession session, String table) throws IOException {
            String column = "x" + random.nextInt(2);
            String key = "column/" + table + "/" + column;
            boolean drops = known.containsKey(key);
            if (drops) {
                change(
                        _ -> {},
                        () ->
                                session.execute(
                                        "DROP INDEX IF EXISTS ks.i_%s_%s"
                                                .formatted(table, column)));
            }
            change(
                    to -> {
                        if (drops) {
                            to.remove(key);
                            to.keySet()
                                    .removeIf(row ->
                                            row.startsWith("row/" + table + "/")
                                                    && row.endsWith("/" + column));
                        } else {
                            to.put(key, "");
                        }
                    },
                    () ->
                            session.execute(
                                    "ALTER TABLE ks.%s %s %s"
                                            .formatted(
                                                    table,
                                                    drops ? "DROP" : "ADD",
                                                    drops ? column : column + " text")));
        }

        private void write(EmbeddedSession session, String table) throws IOException {
            int k = random.nextInt(8);
            String prefix = "row/%s/%d/".formatted(table, k);
            List<String> columns =
                    known.keySet().stream()
                            .filter(key -> key.startsWith("column/" + table + "/"))
                            .map(key -> key.substring(key.lastIndexOf('/') + 1))
                            .toList();
            if (random.nextInt(5) == 0) {
                change(
                        to -> removeAll(to, prefix),
                        () ->
                                session.execute(
                                        "DELETE FROM ks.%s WHERE k = %d".formatted(table, k)));
            } else if (columns.isEmpty()) {
                change(
                        to -> to.put(prefix, ""),
                        () ->
                                session.execute(
                                        "INSERT INTO ks.%s (k) VALUES (%d)".formatted(table, k)));
            } else {
                String column = columns.get(random.nextInt(columns.size()));
                String value = counter + "x".repeat(random.nextInt(200));
                change(
                        to -> {
                            to.put(prefix, "");
                            to.put(prefix + column, value);
                        },
                        () ->
                                session.execute(
                                        "INSERT INTO ks.%s (k, %s) VALUES (%d, '%s')"
                                                .formatted(table, column, k, value)));
            }
        }

        private void snapshot(Node node, TableStore store) throws IOException {
            List<String> tags =
                    known.keySet().stream().filter(key -> key.startsWith("snapshot/")).toList();
            if (tags.size() > 2) {
                String tag = tags.getFirst();
                change(
                        to -> to.remove(tag),
                        () ->
                                node.storage()
                                        .snapshots()
                                        .delete(each -> tag.equals("snapshot/" + each.tag())));
                return;
            }
            String tag = "s" + counter;
            change(
                    to -> to.put("snapshot/" + tag, ""),
                    () -> node.storage().snapshots().create(List.of(store), tag, null));
        }

        private TableStore store(Node node, String table) {
            return node.storage().tables().stream()
                    .filter(store -> store.name().table().equals(table))
                    .findFirst()
                    .orElseThrow();
        }

        // ---- What is found

        private void verify(Node node) throws IOException {
            NavigableMap<String, String> found = observe(node);
            if (!found.equals(attempted)) {
                assertThat(found)
                        .as("what was acknowledged, or also one change more: %s", attempted)
                        .isEqualTo(known);
            }
            known = found;
            attempted = null;
            findByIndexes(node);
            awaitTidiness(node);
        }

        /// Each value that a row has is where its column's index says, if there is one.
        private void findByIndexes(Node node) {
            EmbeddedSession session = session(node);
            for (EmbeddedResult.Row index :
                    session.execute(
                                    "SELECT table_name, options FROM system_schema.indexes"
                                            + " WHERE keyspace_name = 'ks'")
                            .rows()) {
                String table = String.valueOf(index.get(0));
                String column = String.valueOf(index.get(1)).replaceAll(".*(x[01]).*", "$1");
                NavigableMap<String, Integer> expected = new TreeMap<>();
                known.forEach((key, value) -> {
                    if (key.startsWith("row/" + table + "/") && key.endsWith("/" + column)) {
                        expected.merge(value, 1, Integer::sum);
                    }
                });
                expected.forEach((value, rows) ->
                        assertThat(find(session, table, column, value)).hasSize(rows));
            }
        }

        /// What is missing of an index is made soon after a start.
        private List<EmbeddedResult.Row> find(
                EmbeddedSession session, String table, String column, String value) {
            String query = "SELECT k FROM ks.%s WHERE %s = '%s'".formatted(table, column, value);
            long start = System.nanoTime();
            while (true) {
                try {
                    return session.execute(query).rows();
                } catch (CqlException e) {
                    boolean isBuilt =
                            !String.valueOf(e.getMessage()).contains("INDEX_NOT_AVAILABLE");
                    if (isBuilt
                            || System.nanoTime() - start
                                    > TimeUnit.SECONDS.toNanos(SETTLE_SECONDS)) {
                        throw e;
                    }
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
        }

        private NavigableMap<String, String> observe(Node node) throws IOException {
            EmbeddedSession session = session(node);
            NavigableMap<String, String> found = new TreeMap<>();
            for (EmbeddedResult.Row row :
                    session.execute(
                                    "SELECT table_name, column_name FROM system_schema.columns"
                                            + " WHERE keyspace_name = 'ks'")
                            .rows()) {
                String column = String.valueOf(row.get(1));
                found.put("table/" + row.get(0), "");
                if (column.startsWith("x")) {
                    found.put("column/" + row.get(0) + "/" + column, "");
                }
            }
            for (String key : List.copyOf(found.keySet())) {
                if (key.startsWith("table/")) {
                    read(session, key.substring("table/".length()), found);
                }
            }
            for (Snapshot snapshot : node.storage().snapshots().list()) {
                assertThat(snapshot.createdAt()).as("time of %s", snapshot).isNotNull();
                assertThat(names(snapshot.directory()))
                        .contains("manifest", "manifest.json", "schema.cql");
                if (snapshot.tag().equals("auto-snapshot-trial")) { // of an interrupted removal
                    assertThat(snapshot.expiresAt()).isEqualTo(snapshot.createdAt());
                } else if (!snapshot.tag().matches("(dropped|truncated)-.*")) {
                    found.put("snapshot/" + snapshot.tag(), "");
                }
            }
            return found;
        }

        private static void read(
                EmbeddedSession session, String table, NavigableMap<String, String> to) {
            EmbeddedResult result = session.execute("SELECT * FROM ks." + table);
            for (EmbeddedResult.Row row : result.rows()) {
                String prefix = "row/%s/%s/".formatted(table, row.get("k"));
                to.put(prefix, "");
                for (EmbeddedResult.Column column : result.columns()) {
                    Object value = row.get(column.name());
                    if (!column.name().equals("k") && value != null) {
                        to.put(prefix + column.name(), value.toString());
                    }
                }
            }
        }

        private List<String> names(Path of) throws IOException {
            return disk.list(of).stream()
                    .map(path -> String.valueOf(path.getFileName()))
                    .collect(Collectors.toCollection(ArrayList::new));
        }

        /// Compactions may be at work.
        private void awaitTidiness(Node node) throws IOException {
            long start = System.nanoTime();
            String wrong = leftOver(node);
            while (wrong != null) {
                if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(SETTLE_SECONDS)) {
                    throw new AssertionError(wrong);
                }
                LockSupport.parkNanos(POLL_NANOS);
                wrong = leftOver(node);
            }
        }

        private @Nullable String leftOver(Node node) throws IOException {
            for (Path table : disk.list(directory.resolve("data").resolve("ks"))) {
                List<String> expected =
                        node.storage().tables().stream()
                                .filter(store -> store.directory().equals(table))
                                .findFirst()
                                .map(PowerLossNodeTest::filesOf)
                                .orElse(new ArrayList<>());
                List<String> found = names(table);
                found.remove("snapshots");
                if (found.remove("lost+found")) { // for the SSTables of a torn manifest edit
                    assertThat(names(table.resolve("lost+found")))
                            .allMatch(name -> name.endsWith(".sst.unconfirmed"));
                }
                found.sort(null);
                expected.sort(null);
                if (!found.equals(expected)) {
                    return "%s has %s, wanted is %s".formatted(table, found, expected);
                }
            }
            return null;
        }
    }

    private static List<String> filesOf(TableStore store) {
        List<String> files = new ArrayList<>();
        for (SSTable sstable : store.sstables()) {
            files.add(sstable.file().fileName());
            files.addAll(sstable.file().componentNames());
        }
        files.add("manifest");
        return files;
    }
}
