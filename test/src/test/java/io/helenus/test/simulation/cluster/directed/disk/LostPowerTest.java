package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Many nodes lose power at once.
@Tag("ci")
@ExtendWith(Directed.class)
final class LostPowerTest {
    private static final int ROWS = 150;
    private static final int BATCHES = 20;
    private static final String NOT_DURABLE = "ALTER KEYSPACE ks WITH durable_writes = false";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM kv WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)";

    enum Movement {
        BOOTSTRAP,
        DECOMMISSION,
        REMOVENODE,
        ALTER,
        /// A decommission by a node that holds hints; the power is cut when it has left.
        HANDOVER
    }

    enum Variant {
        PLAIN,
        NOT_DURABLE,
        WITH_VIEW,
        /// The rows of a base table are streamed through the memtables, and nothing is logged.
        ROWS
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.tries(6));
    }

    /// Each row has one replica. One node rejects writes, and then all others lose power.
    @ParameterizedTest
    @MethodSource("seeds")
    void loggedBatchesAreWholeInTheEnd(int seed, Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(4);
        script.topology.alter(1);
        String batch = "BEGIN BATCH %s; %s; APPLY BATCH".formatted(Script.INSERT, Script.INSERT);
        try (var _ = script.faults.rejectWrites(script.node(3))) {
            for (int i = 0; i < BATCHES; i++) {
                Query query =
                        new Query(ONE, batch, 2 * i, seed, 2 * i + 1, seed).via(script.node(0));
                var _ = script.fork(() -> script.attempt(query));
            }
            script.sleep(4 * SECOND); // batchlog replay
            script.nodes().subList(0, 3).forEach(SimulatedNode::losePower);
        }
        script.startAll();
        script.sleep(30 * SECOND);

        assertThat(
                        IntStream.range(0, BATCHES)
                                .map(i ->
                                        script.execute(
                                                        ONE,
                                                        "SELECT v FROM kv WHERE k IN (?, ?)",
                                                        2 * i,
                                                        2 * i + 1)
                                                .size()))
                .contains(2)
                .doesNotContain(1);
    }

    /// A node gains ranges as rows. It restarts before the next request to it, without the rows that it has acknowledged.
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aRestartBeforeTheFsyncRepeatsTheStreaming(int index, Script script) {
        start(script, Variant.ROWS);
        SimulatedNode node = script.node(index);
        script.insert(node, ALL, ROWS);
        script.postAll("/v1/flush");
        TableStore table = script.table(node, "kv");

        script.topology.beginAlter(4);
        script.awaitMoment("rows arrive", () -> table.memtablePartitions() > 0);
        script.nodes().stream()
                .filter(each -> !each.equals(node))
                .forEach(each -> each.process().pause(SECOND / 2));
        script.sleep(10 * MILLI); // no request is in flight
        node.kill();
        script.startAll();
        script.topology.awaitMovement();

        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(node, ONE, k));
    }

    @ParameterizedTest
    @CsvSource({
        "BOOTSTRAP, PLAIN",
        "DECOMMISSION, PLAIN",
        "REMOVENODE, PLAIN",
        "ALTER, PLAIN",
        "HANDOVER, PLAIN",
        "BOOTSTRAP, NOT_DURABLE",
        "DECOMMISSION, NOT_DURABLE",
        "REMOVENODE, NOT_DURABLE",
        "ALTER, NOT_DURABLE",
        "HANDOVER, NOT_DURABLE",
        "BOOTSTRAP, WITH_VIEW",
        "ALTER, WITH_VIEW",
        "ALTER, ROWS"
    })
    void rowsAreDurableWhenOwnershipChanges(Movement movement, Variant variant, Script script) {
        start(script, variant);
        if (movement == Movement.HANDOVER) {
            cutAfterHandover(script, script.node(3));
        } else {
            cutAtTakeover(script, movement, script.node(3));
        }
        // Otherwise a node would copy the lost rows from the other replicas.
        if (movement == Movement.HANDOVER || variant == Variant.ROWS) {
            script.nodes().forEach(script.faults::failRemoteReads);
        }
        script.topology.awaitMovement();
        script.awaitAllUp();

        for (int k = 0; k < ROWS; k++) {
            for (SimulatedNode replica : script.topology.replicas(k)) {
                assertThat(script.finds(replica, ONE, k))
                        .withFailMessage("Row %d of %s was lost by the power cut", k, replica)
                        .isTrue();
                if (variant == Variant.WITH_VIEW) { // a view row has the token of its base row
                    assertThat(script.execute(replica, ONE, "SELECT k FROM by_v WHERE v = ?", k))
                            .hasSize(1);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALTER | ROWS | maintenance/streaming/RangeFetch.java | session.makeDurable(); | if (tables != null) { return; }",
                "HANDOVER | NOT_DURABLE | replication/DecommissionHandover.java | { makeDurable(); | { end.complete(null);"
            })
    void aMissingFsyncIsFound(
            Movement movement, Variant variant, String file, String right, String wrong)
            throws IOException {
        Directed.assertExposes(
                KnownBug.of(movement + " ends without an fsync", 0, "", file, right, wrong),
                "lost by the power cut",
                getClass(),
                "rowsAreDurableWhenOwnershipChanges",
                movement,
                variant);
    }

    private static void start(Script script, Variant variant) {
        script.usePeriodicCommitLog();
        switch (variant) {
            case PLAIN -> script.start(4);
            case NOT_DURABLE -> script.start(4, NOT_DURABLE);
            case ROWS -> script.start(4, NOT_DURABLE, VIEW);
            case WITH_VIEW -> script.start(4, VIEW);
        }
    }

    private static void cutAtTakeover(Script script, Movement movement, SimulatedNode subject) {
        script.insert(subject, ALL, ROWS);
        script.postAll("/v1/flush");
        switch (movement) {
            case BOOTSTRAP -> script.topology.beginBootstrap();
            case ALTER -> script.topology.beginAlter(4);
            case REMOVENODE -> {
                var _ = script.topology.beginRemovenode(subject);
            }
            case DECOMMISSION, HANDOVER -> {
                var _ = script.topology.beginDecommission(subject);
            }
        }
        // A node that restarts before it has applied the takeover would relocate once more.
        cutPowerWhen(
                script,
                () ->
                        movement == Movement.ALTER
                                ? script.nodes().stream()
                                        .allMatch(node ->
                                                isTakenOver(node.node().cluster().current()))
                                : isTakenOver(script.cluster.state()));
    }

    private static boolean isTakenOver(ClusterState state) {
        return state.relocations().values().stream().anyMatch(Relocation::hasMoved)
                || state.nodes().values().stream()
                        .map(ClusterNode::state)
                        .anyMatch(each -> each == NodeState.ARRIVED || each == NodeState.DEPARTED);
    }

    private static void cutAfterHandover(Script script, SimulatedNode leaving) {
        script.post(leaving, "/v1/hints/pause");
        try (var _ = script.faults.rejectWrites(script.node(0))) {
            script.insert(leaving, QUORUM, ROWS);
            script.postAll("/v1/flush");
        }
        var _ = script.topology.beginDecommission(leaving);
        cutPowerWhen(script, () -> !leaving.isMember());
    }

    private static void cutPowerWhen(Script script, BooleanSupplier moment) {
        script.awaitMoment("ownership changes", moment);
        for (SimulatedNode node : script.nodes()) {
            node.disk.loseAllUnsynced();
            node.losePower();
            if (node.hostId() != null && !node.isMember()) {
                script.cluster.forget(node);
            }
        }
        script.nodes().forEach(SimulatedNode::start);
    }
}
