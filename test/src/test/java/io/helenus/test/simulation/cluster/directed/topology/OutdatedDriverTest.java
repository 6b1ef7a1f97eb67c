package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.SimulatedCluster.replicationClause;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The node that drives a topology change, by default that with the lowest host id, misses metadata changes.
@Tag("ci")
@ExtendWith(Directed.class)
final class OutdatedDriverTest {
    private static final int ROWS = 30;

    private static List<SimulatedNode> byHostId(Script script) {
        return script.nodes().stream().sorted(Comparator.comparing(SimulatedNode::hostId)).toList();
    }

    private static String alter(Map<String, Integer> factors) {
        return "ALTER KEYSPACE ks" + replicationClause(factors);
    }

    /// All that happens while the driver waits for one response.
    @Test
    void aReplicationChangeThatIsRevertedAndRepeatedStreamsAgain(Script script) {
        script.disableHints();
        script.start(3);
        SimulatedNode fast = byHostId(script).get(1);
        SimulatedNode slow = byHostId(script).get(2);
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.FETCH_KEYSPACE) && frame.to().equals(slow.host))) {
            script.topology.beginAlter(1);
            script.sleep(6 * SECOND);
            script.topology.beginAlter(3);
            try (var _ = script.faults.rejectWrites(fast)) {
                script.insert(slow, QUORUM, ROWS);
            }
            script.topology.beginAlter(1);
        }
        script.topology.awaitMovement();

        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(ROWS);
    }

    @Test
    void aReplicationChangePassesOverADriverWithAFullDisk(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1, "dc3", 1));
        SimulatedNode source = byHostId(script).get(1);
        SimulatedNode target = byHostId(script).get(2);
        script.define(alter(Map.of(source.datacenter, 1)));
        script.topology.awaitMovement();
        script.insert(source, ALL, ROWS);

        try (var _ = script.faults.fillDisk(byHostId(script).getFirst())) {
            script.execute(source, QUORUM, alter(Map.of(target.datacenter, 1)));
            script.await("the change ends", 300, script.cluster::isStable);
            assertThat(script.execute(target, ALL, "SELECT k FROM kv")).hasSize(ROWS);
        }
    }

    @Test
    void aRemovalPassesOverACoordinatorWithAFullDisk(Script script) {
        script.start(Map.of("dc0", 1, "dc1", 4), alter(Map.of("dc1", 3)));
        script.topology.awaitMovement();
        script.insert(script.node(1), ALL, ROWS);
        SimulatedNode dead = script.node(4);
        try (var _ = script.faults.drop(Verb.FETCH_ROWS)) {
            var _ = script.topology.beginRemovenode(dead);
            script.sleep(10 * SECOND);
            var _ = script.faults.fillDisk(script.node(0));
        }

        script.await("the removal ends", 300, () -> !dead.isMember());
        assertThat(script.execute(script.node(1), ALL, "SELECT k FROM kv")).hasSize(ROWS);
    }
}
