package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.cluster.directed.topology.LostDatacenterTest.FAILBACK;
import static io.helenus.test.simulation.cluster.directed.topology.LostDatacenterTest.awaitWaiting;
import static io.helenus.test.simulation.cluster.directed.topology.LostDatacenterTest.failOver;
import static io.helenus.test.simulation.cluster.directed.topology.LostDatacenterTest.loseAndReturn;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.DiskOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table keeps its rows, and its last backup, when the loss of a data centre interrupts its move or hides its only copy.
@ExtendWith(Directed.class)
final class OnlyCopyTest {
    private static final String CREATE = "CREATE TABLE t (k int PRIMARY KEY)";

    /// Only the merge of an only copy takes a row that is older than `gc_grace_seconds`.
    private static final String INSERT = "INSERT INTO t (k) VALUES (1) USING TIMESTAMP 1";

    private static String in(Map<String, Integer> factors) {
        return SimulatedCluster.replicationClause(factors);
    }

    private static void assertHasRow(Script script, SimulatedNode via) {
        assertThat(script.execute(via, ALL, "SELECT k FROM t")).containsExactly(List.of(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailoverCancelsAMoveToTheLostDatacenter(boolean wasThere, Script script) {
        Map<String, Integer> before = wasThere ? Map.of("dc1", 2, "dc2", 1) : Map.of("dc1", 2);
        script.start(Map.of("dc1", 2, "dc2", 1), CREATE + in(before));
        SimulatedNode survivor = script.node(0);
        script.execute(survivor, ALL, INSERT);
        script.stop(script.node(2));
        script.define("ALTER TABLE t" + in(Map.of("dc2", 1)));
        List<String> steps = script.get(survivor, "/v1/failover?datacenter=dc2").texts("steps");

        failOver(script, survivor, "dc2");

        script.sleep(30 * SECOND);
        assertHasRow(script, survivor);
        script.node(2).start();
        awaitWaiting(script, survivor, 1);
        script.post(survivor, FAILBACK);
        script.sleep(30 * SECOND);
        assertHasRow(script, survivor);
        assertThat(steps)
                .anyMatch(line -> line.startsWith("Cancel the replication change of table ks.t"));
    }

    @Test
    void aDatacenterThatIsLostBeforeItLearnsThatAMoveHasEndedReturnsAllRows(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1, "dc3", 1));
        // The first one drives the move.
        List<SimulatedNode> nodes =
                script.nodes().stream()
                        .sorted(Comparator.comparing(SimulatedNode::hostId))
                        .toList();
        SimulatedNode survivor = nodes.getFirst();
        SimulatedNode lost = nodes.getLast();
        script.define(CREATE + in(Map.of(survivor.datacenter, 1)));
        script.execute(survivor, ALL, INSERT);
        script.define("ALTER TABLE t" + in(Map.of(lost.datacenter, 1)));
        try (var _ =
                script.faults.drop(
                        frame -> frame.verb() == Verb.METADATA && frame.to().equals(lost.host))) {
            script.awaitMoment(
                    "the end of streaming",
                    () ->
                            survivor.node().cluster().state().relocations().values().stream()
                                    .allMatch(Relocation::hasMoved));
            script.stop(lost);
        }
        failOver(script, survivor, lost.datacenter);
        lost.start();
        awaitWaiting(script, survivor, 1);

        script.post(survivor, "/v1/failback?datacenter=" + lost.datacenter);

        assertHasRow(script, survivor);
    }

    @Test
    void aBackupLeavesOutATableThatTheFailbackHasYetToMerge(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        script.settings.put("archive_upload_interval", "3s");
        script.start(Map.of("dc1", 1, "dc2", 1), CREATE + in(Map.of("dc2", 1)));
        SimulatedNode survivor = script.node(0);
        SimulatedNode lost = script.node(1);
        script.execute(lost, ALL, INSERT);
        script.sleep(10 * SECOND);
        loseAndReturn(script, () -> {});
        lost.disk.setFailing((operation, path) ->
                operation == DiskOperation.OPEN && path.toString().matches(".*failover.*\\.sst"));
        assertThat(script.scenario.admin.post(survivor, FAILBACK).isOk()).isFalse();
        script.cluster.awaitServing();
        script.sleep(10 * SECOND);

        script.post(survivor, "/v1/backups?name=joined");

        assertThat(warnings(script, "joined")).contains("Table ks.t is not in the backup");
        assertThat(script.attempt(survivor, ONE, "RESTORE TABLE empty FROM TABLE t").isOk())
                .isFalse();
        lost.disk.setFailing(null);
        script.post(survivor, FAILBACK);
        script.post(survivor, "/v1/backups?name=merged");
        assertThat(warnings(script, "merged")).doesNotContain("not in the backup");
        script.define("RESTORE TABLE copy FROM TABLE t");
        script.await(
                "the restore ends",
                60,
                () -> !script.cluster.state().schema().table("ks", "copy").isBeingRestored());
        script.define(); // waits for schema agreement
        assertThat(script.execute(survivor, ALL, "SELECT k FROM copy")).containsExactly(List.of(1));
    }

    private static String warnings(Script script, String backup) {
        Json.Members source =
                Json.object().put("name", backup).put("merge", true).put("accept_loss", true);
        return script.post(script.node(0), "/v1/restores/plan", source)
                .texts("warnings")
                .toString();
    }
}
