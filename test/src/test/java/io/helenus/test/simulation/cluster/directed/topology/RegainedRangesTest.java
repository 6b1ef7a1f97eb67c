package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.CleanupBugs;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A new node dies after it has taken over token ranges, and these return to nodes that still have former rows of them.
@ExtendWith(Directed.class)
final class RegainedRangesTest {
    private static final int ROWS = 40;

    private static void start(Script script, int factor, String... schema) {
        script.settings.put("num_tokens", "8");
        script.start(3, schema);
        script.topology.alter(factor);
        script.sleep(15 * SECOND);
    }

    /// Returns before any cleanup.
    private static SimulatedNode join(Script script) {
        SimulatedNode joiner = script.topology.beginBootstrap();
        script.await("the join", 120, () -> joiner.isMember() && script.cluster.isStable());
        return joiner;
    }

    private static void assassinate(Script script, SimulatedNode dead) {
        script.cluster.forget(dead);
        script.post(
                script.node(0),
                "/v1/assassinate",
                Json.object().put("node", dead.hostId().toString()).put("accept_data_loss", true));
    }

    private static void awaitHealing(Script script) {
        script.topology.awaitMovement();
        script.await(
                "the ranges are healed",
                60,
                () ->
                        script.nodes().stream()
                                .allMatch(node ->
                                        script.table(node, "kv")
                                                .coverage()
                                                .permits(Purpose.LOCAL_READ)));
    }

    private static List<Integer> keys(Script script) {
        return script.execute(ALL, "SELECT k FROM kv").stream()
                .map(row -> (Integer) row.getFirst())
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsWhoseTombstonesWerePurgedMeanwhileDoNotReturn(boolean restarts, Script script) {
        start(script, 2, "ALTER TABLE kv WITH gc_grace_seconds = 1");
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode joiner = join(script);
        for (int k = 1; k < ROWS; k++) {
            script.execute(ALL, "DELETE FROM kv WHERE k = ?", k);
        }
        script.sleep(2 * SECOND);
        script.postAll("/v1/flush");
        script.postAll("/v1/repair");
        script.postAll("/v1/compact");
        script.stop(joiner);
        assassinate(script, joiner);
        if (restarts) {
            script.nodes().forEach(SimulatedNode::kill);
            script.startAll();
        }

        awaitHealing(script);

        assertThat(keys(script)).containsExactly(0);
    }

    @Test
    @Tag("extended")
    void servingStaleRowsBringsDeletedOnesBack() throws IOException {
        Directed.assertExposes(
                CleanupBugs.STALE_RANGE,
                "to contain exactly",
                getClass(),
                "rowsWhoseTombstonesWerePurgedMeanwhileDoNotReturn",
                false);
    }

    @Test
    void aFormerReplicaKeepsTheLastCopyWhileTheNewOneIsDown(Script script) {
        start(script, 1);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode joiner = join(script);
        script.stop(joiner);
        script.sleep(30 * SECOND);
        script.nodes().stream()
                .filter(SimulatedNode::isServing)
                .forEach(node -> script.post(node, "/v1/cleanup"));
        assassinate(script, joiner);
        script.topology.awaitMovement();
        script.sleep(15 * SECOND);

        assertThat(keys(script)).hasSize(ROWS);
    }

    @Test
    void cleanupResumesWhenTheNewReplicaIsBack(Script script) {
        start(script, 1);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode joiner = join(script);
        script.stop(joiner);
        script.sleep(30 * SECOND);
        script.postAll("/v1/flush");

        script.startAll();

        script.await(
                "each row is stored once",
                30,
                () ->
                        script.nodes().stream()
                                        .flatMap(node ->
                                                script.table(node, "kv").sstables().stream())
                                        .mapToLong(file -> file.reader().metadata().rows())
                                        .sum()
                                == ROWS);
    }

    /// The former replica is the only live node with these writes when it begins to stream their range again.
    @ParameterizedTest
    @ValueSource(strings = {"", " USING TIMESTAMP 1"})
    void aRemovalKeepsWritesThatItsSourcesLack(String age, Script script) {
        script.disableHints();
        start(script, 2);
        for (int k = 0; k < ROWS; k++) {
            script.writeOnlyTo(script.topology.replicas(k).get(k % 2), Script.INSERT + age, k, k);
        }
        SimulatedNode joiner = join(script);

        var _ = script.topology.beginRemovenode(joiner);
        script.await("the removal", 120, () -> script.cluster.state().nodes().size() == 3);
        script.topology.awaitMovement();

        assertThat(keys(script)).hasSize(ROWS);
    }
}
