package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Automatic cleanup deletes only data that other nodes have.
@ExtendWith(Directed.class)
final class AutomaticCleanupTest {
    private static final int ROWS = 30;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedRowsDoNotReturnWithARangeThatIsRegainedBeforeItsCleanup(
            boolean restarts, Script script) {
        script.start(3, "ALTER TABLE kv WITH gc_grace_seconds = 1");
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/flush");
        script.topology.beginAlter(1);
        script.awaitMoment("the change ends", script.cluster::isStable);
        for (int k = 1; k < ROWS; k++) {
            script.execute(ALL, "DELETE FROM kv WHERE k = ?", k);
        }
        script.postAll("/v1/flush");
        script.sleep(2 * SECOND);
        script.postAll("/v1/compact");
        if (restarts) {
            script.nodes().forEach(SimulatedNode::kill);
            script.startAll();
        }
        assertThat(script.nodes())
                .as("nodes before their cleanup")
                .allMatch(node -> !script.table(node, "kv").sstables().isEmpty());

        script.topology.beginAlter(3);
        List<Integer> expected = new ArrayList<>(List.of(0));
        long epoch = script.cluster.state().epoch();
        // Until reads switch, each write needs the pending replicas, also during their cleanup.
        for (int k = ROWS; k < 3 * ROWS && script.cluster.state().epoch() == epoch; k++) {
            script.execute(ONE, Script.INSERT, k, k);
            expected.add(k);
            script.sleep(SECOND / 5);
        }
        script.topology.awaitMovement();

        for (SimulatedNode node : script.nodes()) {
            assertThat(IntStream.range(0, 3 * ROWS).filter(k -> script.finds(node, ONE, k)))
                    .as("the rows of %s", node)
                    .isEqualTo(expected);
        }
    }

    @Test
    void deletedRowsDoNotReturnAfterACrashAtTheLossOfTheirRange(Script script) {
        script.start(3, "ALTER TABLE kv WITH gc_grace_seconds = 1");
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/flush");
        SimulatedNode victim = script.node(2);
        script.topology.beginAlter(1);
        victim.disk.setObserver(_ -> {
            if (victim.node().cluster().state().relocations().isEmpty()) {
                victim.disk.setObserver(null);
                victim.kill();
            }
        });
        script.await("the crash", 60, () -> !victim.isServing());
        script.startAll();
        for (int k = 0; k < ROWS; k++) {
            script.execute(ALL, "DELETE FROM kv WHERE k = ?", k);
        }
        script.postAll("/v1/flush");
        script.sleep(30 * SECOND);
        script.postAll("/v1/compact");

        script.topology.alter(3);

        assertThat(script.execute(ALL, "SELECT k FROM kv")).isEmpty();
    }

    /// The ranges return to the replicas that repair has verified before, and nothing is streamed.
    @Test
    void repairRestoresCleanedRowsAfterAnAssassination(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/repair");
        List<SimulatedNode> members = List.copyOf(script.nodes());
        SimulatedNode joined = script.topology.beginBootstrap();
        script.await("the join", 120, joined::isMember);
        script.topology.awaitMovement();
        script.sleep(15 * SECOND);
        assertThat(storedRows(script, members)).as("rows after cleanup").isLessThan(3 * ROWS);

        script.stop(joined);
        script.cluster.forget(joined);
        script.post(
                script.node(0),
                "/v1/assassinate",
                Json.object().put("node", joined.hostId().toString()));
        script.topology.awaitMovement();
        script.postAll("/v1/repair");

        for (SimulatedNode node : members) {
            assertThat(script.value(node, ONE, "SELECT count(*) FROM kv"))
                    .as("rows on %s", node)
                    .isEqualTo((long) ROWS);
        }
    }

    @Test
    void cleanupRunsWhileAnotherNodeIsJoining(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/flush");
        List<SimulatedNode> members = List.copyOf(script.nodes());
        script.topology.beginAlter(1);
        script.awaitMoment("the change ends", script.cluster::isStable);
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            script.topology.beginBootstrap();
            script.awaitMoment(
                    "the join begins", () -> !script.cluster.state().ringChanges().isEmpty());
            assertThat(storedRows(script, members)).isEqualTo(3 * ROWS);
            script.await("cleanup", 20, () -> storedRows(script, members) == ROWS);
            assertThat(script.cluster.isStable()).isFalse();
        }
        script.topology.awaitMovement();
        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @Tag("ci")
    @Test
    void aJoinInStepsFreesSpaceAsItGoesAndRewritesARowAboutOnce(Script script) {
        int rows = 1_500;
        script.settings.putAll(
                Map.of("handover_steps", "8", "num_tokens", "4", "max_sstable_size", "16KiB"));
        script.start(3, "CREATE TABLE idle (k int PRIMARY KEY)");
        script.insert(script.node(0), ALL, rows);
        script.postAll("/v1/flush");
        script.execute(ALL, "INSERT INTO idle (k) VALUES (0)");
        List<SimulatedNode> members = List.copyOf(script.nodes());
        Map<SSTable, Long> seen = new HashMap<>();
        long before = countRows(files(script, members), seen);
        script.faults.filter(
                frame -> frame.isResponseTo(Verb.STREAM_OPEN) ? 3 * SECOND : MessageFilter.DELIVER);

        SimulatedNode joining = script.topology.beginBootstrap();
        script.await("the first cleanup", 60, () -> storedRows(script, members) < 3L * rows);
        assertThat(script.cluster.isStable()).isFalse();
        assertThat(members)
                .filteredOn(node -> script.table(node, "idle").sstables().isEmpty())
                .as("nodes that have not flushed a table without streamed rows")
                .hasSizeGreaterThanOrEqualTo(2);
        script.await(
                "the last cleanup",
                180,
                () -> {
                    long _ = countRows(files(script, members), seen);
                    return script.cluster.isStable()
                            && storedRows(script, script.nodes()) == 3L * rows;
                });

        assertThat(countRows(List.of(), seen) - before)
                .as("rewritten rows")
                .isLessThan(before * 6 / 5);
        assertThat(script.get(joining, "/v1/compactions/history").text()).doesNotContain("\"kv\"");
        assertThat(script.value(joining, ALL, "SELECT count(*) FROM kv")).isEqualTo((long) rows);
    }

    private static List<SSTable> files(Script script, List<SimulatedNode> nodes) {
        return nodes.stream()
                .flatMap(node -> script.table(node, "kv").sstables().stream())
                .toList();
    }

    /// Adds files to those that have been seen, and returns the rows of all.
    private static long countRows(List<SSTable> files, Map<SSTable, Long> seen) {
        files.forEach(file -> seen.put(file, file.reader().metadata().rows()));
        return seen.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long storedRows(Script script, List<SimulatedNode> nodes) {
        return files(script, nodes).stream()
                .mapToLong(file -> file.reader().metadata().rows())
                .sum();
    }
}
