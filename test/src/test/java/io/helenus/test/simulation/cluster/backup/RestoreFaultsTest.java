package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.cluster.SimulatedCluster.replicationClause;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults within a restore, which is too short for random ones to hit it often.
@ExtendWith(Directed.class)
final class RestoreFaultsTest {
    /// The disk fills up when the node creates the new table's directory, or when it downloads the rows.
    @ParameterizedTest
    @ValueSource(strings = {"copy-", "restore_downloads"})
    void aRestoreWaitsForANodeWhoseDiskIsFull(String directory, Script script) {
        Disk store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path);
        script.start(3);
        script.insert(script.node(0), ConsistencyLevel.ALL, 10);
        Disk disk = script.node(2).disk;
        disk.setObserver(path -> disk.setFull(path.toString().contains(directory)));
        script.execute(script.node(0), ConsistencyLevel.QUORUM, "RESTORE TABLE copy FROM TABLE kv");
        script.sleep(10 * SECOND);
        assertThat(status(script)).isEqualTo("running");

        disk.setObserver(null);
        disk.setFull(false);
        script.await("the restore completes", 60, () -> status(script).equals("completed"));
        script.define(); // waits for schema agreement
        assertThat(script.execute(script.node(2), ConsistencyLevel.ONE, "SELECT * FROM copy"))
                .hasSize(10);
    }

    private static void startWithRows(
            Script script, Map<String, Integer> nodes, Map<String, Integer> factors) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        script.start(nodes);
        script.define("ALTER KEYSPACE ks" + replicationClause(factors));
        script.topology.awaitMovement();
        script.insert(script.node(0), ConsistencyLevel.ALL, 100);
    }

    private static void beginRestore(Script script) {
        script.execute(script.node(0), ConsistencyLevel.QUORUM, "RESTORE TABLE copy FROM TABLE kv");
        script.sleep(10 * SECOND);
    }

    private static void assertRestored(Script script) {
        script.await("the restore completes", 60, () -> status(script).equals("completed"));
        script.define(); // waits for schema agreement
        assertThat(script.execute(ConsistencyLevel.ONE, "SELECT * FROM copy")).hasSize(100);
    }

    @Test
    void aRestoreWaitsForANodeThatBecomesTheOnlyReplica(Script script) {
        startWithRows(script, Map.of("dc1", 3), Map.of("dc1", 3));
        script.stop(script.node(2));
        script.topology.beginAlter(1);
        script.sleep(10 * SECOND);
        beginRestore(script);
        assertThat(
                        script.execute(
                                ConsistencyLevel.ONE, "SELECT message FROM system_views.restores"))
                .asString()
                .contains("Waiting for node " + script.node(2).address());

        script.startAll();
        script.topology.awaitMovement();

        assertRestored(script);
    }

    @Test
    void aRestoreDoesNotRelyOnALeavingNode(Script script) {
        startWithRows(script, Map.of("dc1", 3, "dc2", 2), Map.of("dc2", 2));
        SimulatedNode leaving = script.node(3);

        try (var _ = script.faults.drop(Verb.FETCH_ROWS)) {
            var _ = script.fork(() -> script.post(leaving, "/v1/decommission?force=true"));
            script.sleep(10 * SECOND);
            script.stop(script.node(4));
            beginRestore(script);
            assertThat(status(script)).isEqualTo("running");
            script.startAll();
        }
        script.topology.awaitMovement();

        assertRestored(script);
    }

    private static Object status(Script script) {
        return script.value(
                script.node(0), ConsistencyLevel.ONE, "SELECT status FROM system_views.restores");
    }
}
