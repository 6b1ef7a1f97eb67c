package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No command gives up the last replica of a row unless the operator accepts the loss.
@ExtendWith(Directed.class)
final class LastCopyTest {
    private static final int ROWS = 40;
    private static final String ACCEPTED = "&accept_data_loss=true";

    /// `ks.kv` gets the replication, and `safe.t` a replica on three nodes of each data centre.
    private static void start(Script script, Map<String, Integer> sizes, String replication) {
        script.shortenTimeouts();
        script.start(
                sizes,
                "DROP KEYSPACE ks",
                "CREATE KEYSPACE ks" + replication,
                "CREATE TABLE ks.kv (k int PRIMARY KEY, v int)",
                "CREATE KEYSPACE safe",
                "CREATE TABLE safe.t (k int PRIMARY KEY)");
        script.insert(script.node(0), ALL, ROWS);
    }

    private static void start(Script script, int nodes, int factor) {
        start(
                script,
                Map.of("dc1", nodes),
                SimulatedCluster.replicationClause(Map.of("dc1", factor)));
    }

    private static void assertRefused(Script script, String command) {
        var reply = script.scenario.admin.post(script.node(0), command);
        assertThat(reply.isOk()).as("%s", reply).isFalse();
        assertThat(reply.toString())
                .contains("table ks.kv.", "--accept-data-loss", "backup restore")
                .doesNotContain("safe.t");
    }

    private static long count(Script script) {
        return (Long) script.value(script.node(0), ONE, "SELECT count(*) FROM kv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/removenode?host_id=", "/v1/assassinate?node="})
    void theOnlyReplicaIsRemovedOnlyIfTheLossIsAccepted(String route, Script script) {
        start(script, 3, 1);
        SimulatedNode dead = script.node(2);
        script.stop(dead);
        assertRefused(script, route + dead.hostId());
        script.startAll();
        assertThat(count(script)).isEqualTo(ROWS);

        script.stop(dead);
        script.cluster.forget(dead);
        assertThat(
                        script.post(script.node(0), route + dead.hostId() + ACCEPTED)
                                .texts("tables_with_lost_rows"))
                .containsExactly("ks.kv");
        script.topology.awaitMovement();
        assertThat(count(script)).isLessThan(ROWS);
    }

    @Test
    void theSecondOfTwoDeadReplicasIsNotRemoved(Script script) {
        start(script, 5, 2);
        List<SimulatedNode> dead =
                IntStream.range(0, ROWS)
                        .mapToObj(script.topology::replicas)
                        .filter(replicas -> !replicas.contains(script.node(0)))
                        .findFirst()
                        .orElseThrow();
        script.await(
                "five metadata members", 60, () -> script.cluster.state().members().size() == 5);
        dead.forEach(script::stop);
        assertRefused(script, "/v1/assassinate?node=" + dead.getFirst().hostId());

        script.cluster.forget(dead.getFirst());
        var _ =
                script.fork(() ->
                        script.scenario.admin.post(
                                script.node(0),
                                "/v1/removenode?host_id=" + dead.getFirst().hostId()));
        script.await("the removal begins", 30, () -> script.cluster.state().nextToMove() != null);
        assertRefused(script, "/v1/removenode?host_id=" + dead.getLast().hostId());
        assertRefused(script, "/v1/removenode/force");

        dead.getLast().start();
        script.topology.awaitMovement();
        assertThat(count(script)).isEqualTo(ROWS);
    }

    @Test
    void theOnlyReplicaIsReplacedOnlyIfTheLossIsAccepted(Script script) {
        start(script, 3, 1);
        SimulatedNode dead = script.node(2);
        script.stop(dead);
        SimulatedNode successor = script.cluster.addReplacement(dead, false);
        successor.settings.remove("replace_accept_data_loss");
        successor.mayExit = true;
        successor.start();
        script.await("the refusal", 60, () -> successor.lastExit().contains("table ks.kv."));
        assertThat(successor.lastExit()).contains("replace_accept_data_loss=true");
        assertThat(script.cluster.state().nodes()).hasSize(3);

        successor.settings.put("replace_accept_data_loss", "true");
        script.await("the replacement", 120, () -> !dead.isMember());
        script.cluster.forget(dead);
        script.topology.awaitMovement();
        assertThat(count(script)).isLessThan(ROWS);
    }

    @Test
    void aRecoveryOfTheMetadataDeclaresNoLastReplicaLost(Script script) {
        start(script, 2, 1);
        SimulatedNode dead = script.node(1);
        script.stop(dead);
        assertRefused(script, "/v1/metadata/recover?lost=" + dead.hostId());
        script.startAll();
        assertThat(count(script)).isEqualTo(ROWS);
    }

    @Test
    void aFailoverDoesNotServeLostRangesAsEmpty(Script script) {
        start(
                script,
                Map.of("dc1", 3, "dc2", 1),
                " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        SimulatedNode dead = script.node(3);
        script.stop(dead);
        String failover = "/v1/failover?datacenter=" + dead.datacenter;
        assertRefused(script, failover);

        script.cluster.forget(dead);
        script.await(
                "the failover",
                120,
                () -> script.scenario.admin.post(script.node(0), failover + ACCEPTED).isOk());
        assertThat(dead.isMember()).isFalse();
    }

    @Test
    void aReplicationWithoutReplicasIsRefused(Script script) {
        start(script, 2, 1);
        String alter =
                "ALTER KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 0}";
        assertThat(script.failure(script.node(0), ONE, alter).message())
                .contains("no replica of table ks.kv", "DROP");
        assertThat(count(script)).isEqualTo(ROWS);
    }

    @Test
    void aReplicationChangeIsRevertedIfItsNewReplicasAreRemoved(Script script) {
        start(
                script,
                Map.of("dc1", 3, "dc2", 1),
                SimulatedCluster.replicationClause(Map.of("dc1", 2)));
        script.define("DROP KEYSPACE safe");
        SimulatedNode target = script.node(3);
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            script.define(
                    "ALTER KEYSPACE ks"
                            + SimulatedCluster.replicationClause(Map.of(target.datacenter, 1)));
            var _ = script.topology.beginRemovenode(target);
            script.await("the removal", 120, () -> !target.isMember());
        }
        script.topology.awaitMovement();
        assertThat(script.cluster.factors()).isEqualTo(Map.of("dc1", 2));
        assertThat(count(script)).isEqualTo(ROWS);
    }
}
