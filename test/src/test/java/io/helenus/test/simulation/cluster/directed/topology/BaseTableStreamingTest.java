package io.helenus.test.simulation.cluster.directed.topology;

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
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A table with materialized views moves as SSTables, and its views stay equal to it.
@Tag("ci")
@ExtendWith(Directed.class)
final class BaseTableStreamingTest {
    private static final int KEYS = 60;
    private static final String BASE =
            "CREATE TABLE base (k int, c int, g int, x int, PRIMARY KEY (k, c))";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW %s AS SELECT * FROM base WHERE g IS NOT NULL AND k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (%s)";
    private static final String BY_G = VIEW.formatted("by_g", "g, k, c");
    private static final String BY_C =
            VIEW.replace("g IS NOT NULL AND ", "").formatted("by_c", "c, k");
    private static final String INSERT =
            "INSERT INTO base (k, c, g, x) VALUES (?, ?, ?, 1) USING TIMESTAMP 20";

    /// Each conflicts in another way with the stored rows of a partition.
    private static final List<String> CONFLICTS =
            List.of(
                    "UPDATE base USING TIMESTAMP 30 SET g = -1 WHERE k = ? AND c = 0",
                    "UPDATE base USING TIMESTAMP 10 SET g = -2 WHERE k = ? AND c = 0",
                    "UPDATE base USING TIMESTAMP 30 SET x = 2 WHERE k = ? AND c = 0",
                    "DELETE FROM base USING TIMESTAMP 30 WHERE k = ? AND c = 0",
                    "UPDATE base USING TIMESTAMP 10 SET g = -3, x = 3 WHERE k = ? AND c = 7");

    private Script script;

    /// With one replica, no other node can correct a view.
    private void start(Script script, String... schema) {
        this.script = script;
        script.disableHints();
        script.start(2, schema);
        script.topology.alter(1);
        for (int k = 0; k < KEYS; k++) {
            script.execute(ALL, INSERT, k, 0, k);
            script.execute(ALL, INSERT, k, 1, k);
            script.execute(ALL, "DELETE FROM base USING TIMESTAMP 20 WHERE k = ? AND c > 5", k);
        }
    }

    private void assertEqualsBase(String... views) {
        script.awaitReplay();
        var base = script.execute(ALL, "SELECT k, c, g, x FROM base");
        assertThat(base).hasSizeGreaterThanOrEqualTo(KEYS);
        for (String view : views) {
            assertThat(script.execute(ALL, "SELECT k, c, g, x FROM " + view))
                    .as("rows of %s", view)
                    .containsExactlyInAnyOrderElementsOf(base);
        }
    }

    @Test
    void aJoinWritesNoRow(Script script) {
        start(script, BASE, BY_G, BY_C);
        script.awaitReplay();
        AtomicInteger writes = new AtomicInteger();
        script.faults.observe(frame -> writes.addAndGet(frame.isRequest(Verb.WRITE) ? 1 : 0));

        SimulatedNode joined = script.topology.beginBootstrap();
        script.topology.awaitMovement();

        assertThat(writes).hasValue(0);
        for (String name : List.of("base", "by_g")) {
            TableStore table = script.table(joined, name);
            assertThat(table.memtableEntries()).as("rows written to %s", name).isZero();
            assertThat(table.sstables()).isNotEmpty();
        }
        assertEqualsBase("by_g", "by_c");
    }

    @Test
    void writesThatOnlyThePendingReplicaHasMeetTheStreamedRows(Script script) {
        start(script, BASE, BY_G, BY_C);
        AtomicInteger held = new AtomicInteger();
        SimulatedNode joining;
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.STREAM_PREPARE) && held.incrementAndGet() > 0)) {
            joining = script.topology.beginBootstrap();
            script.await("the node is pending", 60, () -> held.get() > 0);
            writeConflicts(joining);
        }
        script.topology.awaitMovement();

        assertThat(script.table(joining, "base").sstables()).isNotEmpty();
        assertThat(script.execute(ALL, "SELECT k FROM by_g WHERE g = -1")).isNotEmpty();
        assertEqualsBase("by_g", "by_c");
    }

    @Test
    void whileFilesEnterTheTableOnlyTheWritesToTheirRangesWait(Script script) {
        start(
                script,
                BASE,
                BY_G,
                BY_C,
                BASE.replace("base", "other"),
                BY_G.replace("base", "other").replace("by_g", "other_by_g"));
        CompletableFuture<Void> adding = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        SimulatedNode joining = script.topology.beginBootstrap();
        joining.disk.setObserver(_ -> {
            if (isAddingBaseFiles() && adding.complete(null)) {
                resumed.join();
            }
        });
        script.await("the files enter the table", 60, adding::isDone);

        for (int k = 0; k < KEYS; k++) {
            script.execute(ALL, INSERT.replace("base", "other"), k, 0, k);
        }
        writeConflicts(joining);
        resumed.complete(null);
        script.topology.awaitMovement();

        assertThat(script.execute(ALL, "SELECT k FROM by_g WHERE g = -1")).isNotEmpty();
        assertEqualsBase("by_g", "by_c");
    }

    private static boolean isAddingBaseFiles() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().endsWith(".BaseTableFiles")));
    }

    private void writeConflicts(SimulatedNode pending) {
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE)
                                && !frame.to().equals(pending.host)
                                && !frame.from().equals(pending.host))) {
            for (int k = 0; k < KEYS; k++) {
                boolean isOnFirst = script.topology.replicas(k).contains(script.node(0));
                SimulatedNode coordinator = script.node(isOnFirst ? 1 : 0); // no replica
                var _ = script.send(coordinator, ONE, CONFLICTS.get(k % CONFLICTS.size()), k);
            }
            script.sleep(100 * MILLI);
        }
    }

    @Test
    void aViewThatIsCreatedWhileFilesAreInTransitHasTheirRows(Script script) {
        start(script, BASE, BY_C);
        CompletableFuture<Void> opened = new CompletableFuture<>();
        try (var _ =
                script.faults.filter(frame -> {
                    if (!frame.isResponseTo(Verb.STREAM_READ)) {
                        return MessageFilter.DELIVER;
                    }
                    opened.complete(null);
                    return 3 * SECOND;
                })) {
            script.topology.beginBootstrap();
            opened.join();
            script.define(BY_G);
            script.sleep(5 * SECOND);
        }
        script.topology.awaitMovement();

        assertEqualsBase("by_g", "by_c");
    }

    @Test
    void afterAReplacementEveryViewReplicaHasWhatTheDeadNodeMissed(Script script) {
        script.disableHints();
        script.start(4, BASE, BY_G);
        SimulatedNode dead = script.node(3);
        script.stop(dead);
        for (int k = 0; k < KEYS; k++) {
            script.execute(QUORUM, "INSERT INTO base (k, c, g) VALUES (?, 0, ?)", k, k);
        }
        script.cluster.forget(dead);
        SimulatedNode replacement = script.cluster.addReplacement(dead, false);
        replacement.start();
        script.topology.awaitMovement();
        assertThat(script.table(replacement, "base").memtableEntries()).isZero();
        script.await(
                "the repair of the view",
                120,
                () -> script.cluster.state().automation().obligations().isEmpty());

        for (int g = 0; g < KEYS; g++) {
            for (SimulatedNode node : script.topology.replicas(g)) {
                assertThat(script.execute(node, ONE, "SELECT k FROM by_g WHERE g = ?", g))
                        .as("view partition %d on %s", g, node)
                        .hasSize(1);
            }
        }
    }

    @Tag("extended")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "streamed files bypass the rows that a pending replica has",
                        0,
                        "",
                        "replication/view/update/IncomingBaseRows.java",
                        "!merge(page) ||",
                        ""),
                "rows of by_",
                getClass(),
                "writesThatOnlyThePendingReplicaHasMeetTheStreamedRows");
        Directed.assertExposes(
                KnownBug.of(
                        "writes pass the gate while streamed files enter the table",
                        0,
                        "",
                        "replication/view/update/BaseTableWriter.java",
                        "if (each.delays(batch)) {",
                        "if (batch.count() < 0) {"),
                "rows of by_",
                getClass(),
                "whileFilesEnterTheTableOnlyTheWritesToTheirRangesWait");
    }
}
