package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A client reads and writes while the replication factor grows from 1 to 3.
@ExtendWith(Directed.class)
final class ReplicationChangeTest {
    private static final int OLD_ROWS = 20;
    private static final int ROWS_MAX = 20_000;

    @Test
    void noReadMissesARow(Script script) {
        script.shortenTimeouts();
        script.start(3);
        script.topology.alter(1);
        script.insert(script.node(0), ALL, OLD_ROWS);
        // Leaves time for writes that streaming does not cover.
        script.faults.filter(
                frame -> frame.isRequest(Verb.STREAM_READ) ? 200 * MILLI : MessageFilter.DELIVER);

        script.topology.beginAlter(3);
        int rows = OLD_ROWS;
        for (; !script.cluster.isStable(); rows++) {
            SimulatedNode node = script.node(rows % 3);
            assertThat(script.finds(node, ONE, rows % OLD_ROWS))
                    .as("an old row through %s", node)
                    .isTrue();
            script.execute(node, ALL, Script.INSERT, rows, 0);
            assertThat(rows).isLessThan(ROWS_MAX);
            script.sleep(10 * MILLI);
        }
        script.topology.awaitMovement();

        assertThat(rows).isGreaterThan(2 * OLD_ROWS);
        for (SimulatedNode node : script.nodes()) {
            assertThat(script.value(node, ONE, "SELECT count(*) FROM kv"))
                    .as("rows after the change on %s", node)
                    .isEqualTo((long) rows);
        }
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "new replicas of a keyspace are read before streaming",
                        0,
                        "",
                        "cluster/ClusterState.java",
                        "underWay == null || underWay.hasMoved() ? keyspace.replication()",
                        "underWay != null || underWay == null ? keyspace.replication()"),
                "an old row",
                getClass(),
                "noReadMissesARow");
        Directed.assertExposes(
                KnownBug.of(
                        "a replication change has no pending replicas",
                        0,
                        "",
                        "cluster/ClusterState.java",
                        "return underWay.hasMoved() ? underWay.before() : keyspace.replication();",
                        "return underWay.hasMoved() ? underWay.before() : null;"),
                "rows after the change",
                getClass(),
                "noReadMissesARow");
        Directed.assertExposes(
                KnownBug.of(
                        "pending replicas of a keyspace get no writes",
                        0,
                        "",
                        "cluster/placement/PlacementUpdater.java",
                        "now.alsoWrittenBy(keyspace)",
                        "null"),
                "rows after the change",
                getClass(),
                "noReadMissesARow");
    }
}
