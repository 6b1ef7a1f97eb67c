package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A materialized view converges to its base table, whichever writes the base replicas missed at first.
@ExtendWith(Directed.class)
final class ViewConvergenceTest {
    private static final int KEYS = 24;
    private static final int GROUPS = 6;
    private static final String BASE =
            "CREATE TABLE base (k int PRIMARY KEY, g int, x int, m map<int, int>)";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_g AS SELECT * FROM base WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)";
    private static final String SET_G = "UPDATE base SET g = ? WHERE k = ?";
    private static final String SET_X = "UPDATE base SET x = ? WHERE k = ?";
    private static final String SELECT_X = "SELECT x FROM by_g WHERE g = 7";

    private static final String ITEMS = "CREATE TABLE items (k int PRIMARY KEY, item text)";
    private static final String COMPUTED =
            "CREATE MATERIALIZED VIEW %s AS SELECT k, item_key(item, 'g', 'N', 9) AS g, item_projection(item) AS item"
                    + " FROM items WHERE k IS NOT NULL PRIMARY KEY (%s)";
    private static final String PUT =
            "UPDATE items SET item = '{\"g\":{\"N\":\"%s\"}}' WHERE k = ?";

    enum Movement {
        BOOTSTRAP,
        DECOMMISSION,
        REPLICATION_CHANGE
    }

    /// Also lets the view updates arrive.
    private static void write(Script script, String text, Object... values) {
        script.execute(ALL, text, values);
        script.sleep(100 * MILLI);
    }

    private static List<List<Object>> rows(Script script, String table) {
        return script.execute(ALL, "SELECT g, k, x, m FROM " + table).stream()
                .filter(row -> row.getFirst() != null)
                .toList();
    }

    private static void assertConverged(Script script, int size) {
        assertThat(rows(script, "by_g")).hasSize(size).hasSameElementsAs(rows(script, "base"));
    }

    private static void assertEqualViewReplicas(Script script, IntStream groups) {
        groups.forEach(g ->
                assertThat(
                                script.topology.replicas(g).stream()
                                        .map(node ->
                                                script.execute(
                                                        node,
                                                        ONE,
                                                        "SELECT * FROM by_g WHERE g = ?",
                                                        g))
                                        .distinct())
                        .as("versions of view partition %d", g)
                        .hasSize(1));
    }

    private static void alterToOneReplica(Script script) {
        script.define(
                "ALTER KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        script.topology.awaitMovement();
    }

    @Test
    void aViewKeepsACellThatBaseReplicasMissed(Script script) {
        script.disableHints();
        script.start(3, BASE, VIEW);
        write(script, SET_G, 7, 7);
        script.writeOnlyTo(script.node(0), SET_X, 1, 7);
        // Read repair copies the cell to all view replicas; two base replicas still lack it.
        assertThat(script.execute(ALL, SELECT_X)).hasToString("[[1]]");

        write(script, SET_G, 8, 7);
        write(script, SET_G, 7, 7);
        assertThat(script.execute(ALL, SELECT_X)).hasToString("[[1]]");
    }

    /// A pending replica receives view rows before the base rows are streamed to it.
    @Test
    void aViewKeepsItsCellsWhileANodeBootstraps(Script script) {
        script.start(3, BASE, VIEW);
        for (int k = 0; k < KEYS; k++) {
            write(script, SET_X, 1, k);
        }
        AtomicInteger held = new AtomicInteger();
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.STREAM_PREPARE) && held.incrementAndGet() > 0)) {
            script.topology.beginBootstrap();
            script.await("the node is pending", 60, () -> held.get() > 0);
            for (int k = 0; k < 2 * KEYS; k++) {
                write(script, SET_G, k / 2 % GROUPS, k / 2);
            }
        }
        script.topology.awaitMovement();
        assertConverged(script, KEYS);
    }

    @Tag("extended")
    @Test
    void everyReplicaUpdatesItsOwnLocalIndexAlsoWhilePending(Script script) {
        script.start(
                4,
                ITEMS + " WITH transactional_mode = 'full'",
                COMPUTED.formatted("local_index", "k, g"));
        for (int k = 0; k < KEYS; k++) {
            write(script, PUT.formatted(k), k);
        }
        AtomicInteger held = new AtomicInteger();
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.STREAM_PREPARE) && held.incrementAndGet() > 0)) {
            script.topology.beginAlter(4);
            script.await("replicas are pending", 60, () -> held.get() > 0);
            // Paxos commits still arrive, but no view update from another node does.
            try (var _ = script.faults.drop(Verb.WRITE)) {
                for (int k = KEYS / 2; k < 2 * KEYS; k++) {
                    write(script, PUT.formatted(-k), k);
                }
                script.postAll("/v1/flush");
                script.postAll("/v1/compact"); // so that each partition counts once
                List<Long> indexed = flushedPartitions(script, "local_index");
                assertThat(indexed).isEqualTo(flushedPartitions(script, "items"));
                assertThat(indexed.stream().mapToLong(Long::longValue).sum())
                        .as("more copies than the natural replicas alone can have")
                        .isGreaterThan(3 * 2 * KEYS);
            }
            script.define(COMPUTED.formatted("global_index", "g, k"));
        }
        script.topology.awaitMovement();
        script.awaitReplay();
        for (String view : List.of("local_index", "global_index")) {
            assertThat(script.execute(ALL, "SELECT k, item FROM " + view))
                    .hasSize(2 * KEYS)
                    .hasSameElementsAs(script.execute(ALL, "SELECT k, item FROM items"));
        }
    }

    private static List<Long> flushedPartitions(Script script, String table) {
        return script.nodes().stream()
                .map(node ->
                        script.table(node, table).sstables().stream()
                                .mapToLong(file -> file.reader().metadata().partitions())
                                .sum())
                .toList();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anImportRemovesStaleRowsOnFewerNodesThanReplicas(int nodes, Script script) {
        script.start(nodes, BASE, VIEW, "CREATE TABLE source LIKE base");
        SimulatedNode node = script.node(0);
        TableStore base = script.table(node, "base");
        script.define(
                "ALTER KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
                        .formatted(base.name().keyspace()));
        script.topology.awaitMovement();
        script.execute(ONE, SET_G, 1, 1);
        script.sleep(SECOND);
        script.execute(ONE, "UPDATE source SET g = 2 WHERE k = 1");
        script.sleep(SECOND);
        script.postAll("/v1/flush");
        var files = script.table(node, "source").sstables().stream().map(f -> f.path()).toList();

        node.process().start("import", () -> base.importer().run(files));
        script.sleep(5 * SECOND);

        for (SimulatedNode each : script.nodes()) {
            assertThat(script.execute(each, ONE, "SELECT k FROM by_g WHERE g = 1")).isEmpty();
            assertThat(script.execute(each, ONE, "SELECT k FROM by_g WHERE g = 2")).hasSize(1);
        }
    }

    /// The bootstrap changes which view replica is paired with which base replica.
    @Test
    void aRepairAfterABootstrapReachesAllViewReplicas(Script script) {
        script.disableHints();
        script.start(5, BASE, VIEW);
        int keys = 200;
        for (int k = 0; k < keys; k++) {
            script.execute(ALL, SET_G, k + keys, k);
        }
        script.sleep(2 * SECOND);
        for (int k = 0; k < keys; k++) {
            List<SimulatedNode> replicas = script.topology.replicas(k);
            try (var _ = script.faults.isolate(replicas.get(1));
                    var _ = script.faults.isolate(replicas.get(2))) {
                script.execute(replicas.getFirst(), ONE, SET_X, 1, k);
            }
        }
        script.topology.beginBootstrap();
        script.topology.awaitMovement();

        assertThat(rows(script, "base")).hasSize(keys); // read repair
        script.awaitReplay();
        assertEqualViewReplicas(script, IntStream.range(keys, 2 * keys));
    }

    @Test
    void aViewUpdateCrossesDataCentresUnderSimpleStrategy(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 2), BASE, VIEW);
        alterToOneReplica(script);
        for (int k = 0; k < KEYS; k++) {
            write(script, SET_G, k + 1, k);
        }
        assertConverged(script, KEYS);
    }

    @Test
    void aViewBuildSkipsRowsThatANodeNoLongerReplicates(Script script) {
        script.start(3, BASE);
        write(script, "UPDATE base SET g = 1 WHERE k IN (1, 2, 3, 4)");
        alterToOneReplica(script);
        write(script, "UPDATE base SET g = 2 WHERE k IN (1, 2, 3, 4)");
        script.define(VIEW);
        script.sleep(5 * SECOND);

        assertConverged(script, 4);
        for (SimulatedNode node : script.nodes()) {
            TableStore base = script.table(node, "base");
            assertThat(base.memtablePartitions() + diskRows(base))
                    .as("rows before the cleanup")
                    .isGreaterThanOrEqualTo(4);
        }
    }

    private static long diskRows(TableStore table) {
        return table.sstables().stream().mapToLong(file -> file.reader().metadata().rows()).sum();
    }

    @Test
    void aReturningViewRowLosesACellWhoseTombstoneWasPurged(Script script) {
        script.start(
                3,
                BASE + " WITH tombstone_gc = {'mode': 'timeout'} AND gc_grace_seconds = 10",
                VIEW);
        write(script, "UPDATE base SET g = 7, x = 1 WHERE k = 7");
        write(script, SET_G, 8, 7);
        write(script, "DELETE x FROM base WHERE k = 7");
        script.postAll("/v1/flush");
        script.sleep(20 * SECOND);
        write(script, SET_G, 9, 7);
        script.postAll("/v1/flush");
        script.postAll("/v1/compact");

        write(script, SET_G, 7, 7);
        assertThat(script.execute(ALL, SELECT_X)).hasToString("[[null]]");
    }

    /// Random scenarios compare a view only after a repair.
    @ParameterizedTest
    @EnumSource
    void hintsAndTheBatchlogSufficeWhileRangesMove(Movement movement, Script script) {
        script.shortenTimeouts();
        script.start(4, BASE, VIEW);
        try (var _ =
                script.faults.drop(
                        frame -> frame.verb() == Verb.WRITE && script.chance.happens(0.1))) {
            var writer =
                    script.fork(() ->
                            IntStream.range(0, 300).mapToObj(i -> sendRandom(script, i)).toList());
            script.sleep(2 * SECOND);
            switch (movement) {
                case BOOTSTRAP -> script.topology.beginBootstrap();
                case DECOMMISSION ->
                        assertThat(script.topology.beginDecommission(script.node(3)).join().error())
                                .isNull();
                case REPLICATION_CHANGE -> script.topology.beginAlter(4);
            }
            assertThat(writer.join()).map(CompletableFuture::join).anyMatch(Response::isOk);
        }
        script.topology.awaitMovement();
        script.awaitReplay();
        script.awaitReplay(); // hints cause view updates

        assertEqualViewReplicas(script, IntStream.range(0, GROUPS));
        assertThat(rows(script, "by_g")).hasSameElementsAs(rows(script, "base"));
    }

    private static CompletableFuture<Response> sendRandom(Script script, int value) {
        script.sleep(script.chance.nextLong(MILLI, 100 * MILLI));
        SimulatedNode node = script.node(value % 3);
        int group = script.chance.nextInt(GROUPS);
        // Keys retire over time, so that later writes do not overwrite what went wrong.
        int k = value / 6 + script.chance.nextInt(8);
        return switch (script.chance.nextInt(8)) {
            case 0 -> script.send(node, QUORUM, "DELETE FROM base WHERE k = ?", k);
            case 1, 2 -> script.send(node, QUORUM, SET_X, value, k);
            case 3 ->
                    script.send(
                            node,
                            QUORUM,
                            "UPDATE base SET m[?] = ? WHERE k = ?",
                            value % 2,
                            value,
                            k);
            case 4 -> script.send(node, QUORUM, "SELECT x FROM by_g WHERE g = ?", group);
            default -> script.send(node, QUORUM, SET_G, group, k);
        };
    }

    @Test
    void hintedViewUpdatesSurviveAPowerLoss(Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(3, BASE, VIEW);
        alterToOneReplica(script);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            for (int k = 0; k < KEYS; k++) {
                script.execute(script.topology.replicas(k).getFirst(), ONE, SET_G, k % GROUPS, k);
            }
            script.sleep(3_000 * MILLI); // the view updates time out
            for (SimulatedNode node : script.nodes()) { // makes any batchlog removal durable
                script.inside(node, () -> node.node().storage().syncLog().join());
            }
            script.nodes().forEach(SimulatedNode::losePower);
        }
        script.startAll();
        script.awaitReplay();

        assertConverged(script, KEYS);
    }

    @Tag("ci")
    @Test
    void unsyncedHintsLoseViewUpdates() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a view update leaves the batchlog before its hint is fsynced",
                        0,
                        "",
                        "replication/view/update/ViewUpdateSender.java",
                        "isWritten && hasHints",
                        "false"),
                "Expected size",
                getClass(),
                "hintedViewUpdatesSurviveAPowerLoss");
    }
}
