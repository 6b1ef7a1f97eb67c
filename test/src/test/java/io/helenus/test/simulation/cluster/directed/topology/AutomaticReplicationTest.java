package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.cluster.placement.PlacementUpdater;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A keyspace without a chosen replication factor follows the number of nodes.
@ExtendWith(Directed.class)
final class AutomaticReplicationTest {
    private static final String SINGLE_REPLICA = "Tables with a single replica";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM kv WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)";

    private int rows;

    private void start(Script script, int nodes, String options) {
        script.shortenTimeouts();
        script.start(
                nodes,
                "DROP KEYSPACE ks",
                "CREATE KEYSPACE ks" + options,
                "CREATE TABLE ks.kv (k int PRIMARY KEY, v int)");
        rows = 20;
        script.insert(script.node(0), ALL, rows);
    }

    private static ReplicationParams replication(Script script) {
        return Objects.requireNonNull(script.cluster.state().schema().keyspace("ks")).replication();
    }

    private static BooleanSupplier settles(Script script, int nodes, int factor) {
        return () ->
                script.cluster.isStable()
                        && script.cluster.state().nodes().size() == nodes
                        && replication(script).totalFactor() == factor;
    }

    /// Every request at `QUORUM` has to succeed meanwhile.
    private void workUntil(Script script, BooleanSupplier isDone) {
        SimulatedNode node = script.node(0);
        for (int step = 0; !isDone.getAsBoolean(); step++) {
            assertThat(step).as("steps, with %s", replication(script)).isLessThan(600);
            script.execute(
                    node,
                    QUORUM,
                    Script.INSERT + (step % 2 == 0 ? "" : " IF NOT EXISTS"),
                    rows++,
                    0);
            assertThat(script.finds(node, QUORUM, step % rows)).isTrue();
            script.sleep(200 * MILLI);
        }
    }

    private void assertComplete(Script script, SimulatedNode node) {
        assertThat(script.value(node, ONE, "SELECT count(*) FROM kv")).isEqualTo((long) rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " WITH replication = {'class': 'SimpleStrategy'}"})
    void growsNodeByNodeUpToThree(String options, Script script) {
        start(script, 1, options);
        for (int nodes = 2; nodes <= 4; nodes++) {
            script.topology.beginBootstrap();
            workUntil(script, settles(script, nodes, Math.min(nodes, 3)));
        }
        script.sleep(10 * SECOND);
        assertThat(replication(script).totalFactor()).isEqualTo(3);
        script.stop(script.node(0));
        script.stop(script.node(1));
        assertComplete(script, script.node(2));
    }

    @Test
    void growsWithNodesThatJoinTogetherAndShrinksWithEachDecommission(Script script) {
        start(script, 1, "");
        SimulatedNode second = script.topology.beginBootstrap();
        SimulatedNode third = script.topology.beginBootstrap();
        workUntil(script, settles(script, 3, 3));
        script.awaitAllUp();
        assertComplete(script, third);

        var first = script.topology.beginDecommission(third);
        workUntil(script, first::isDone);
        script.cluster.forget(third);
        var next = script.topology.beginDecommission(second);
        workUntil(script, settles(script, 1, 1));
        workUntil(script, next::isDone);
        script.cluster.forget(second);
        assertComplete(script, script.node(0));
    }

    @Test
    void shrinksAfterARemoval(Script script) {
        start(script, 3, "");
        var _ = script.topology.beginRemovenode(script.node(2));
        script.await("the factor is lowered", 120, settles(script, 2, 2));
        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSize(rows);
    }

    /// No node may ever own less than the whole ring, or stream for a replication change.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aJoinAddsAReplicaAndMovesNothing(int together, Script script) {
        script.settings.put("handover_steps", "3");
        start(script, 1, "");
        script.define(
                "CREATE TABLE own (k int PRIMARY KEY) WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1, 'auto_replication_factor': 3}");
        UUID first = script.node(0).hostId();
        List<String> faults = new ArrayList<>();
        script.node(0)
                .node()
                .cluster()
                .addListener((_, state) -> {
                    for (ReplicationGroup group : state.placedGroups()) {
                        if (state.relocationOf(group) != null
                                || !OwnedRanges.complete(state, group, first)
                                        .equals(RangeSet.ALL)) {
                            faults.add(group + " at epoch " + state.epoch());
                        }
                    }
                });
        for (int nodes = 1 + together; nodes <= 3; nodes += together) {
            IntStream.range(0, together).forEach(_ -> script.topology.beginBootstrap());
            workUntil(script, settles(script, nodes, nodes));
        }
        assertThat(faults).isEmpty();

        script.awaitAllUp();
        script.awaitReplay();
        script.stop(script.node(0));
        script.stop(script.node(1));
        assertComplete(script, script.node(2));
    }

    /// The first node may not have applied the switch, and then reads a quorum of one.
    @Test
    void aWriteAfterTheSwitchIsFoundByTheOldQuorum(Script script) {
        start(script, 1, "");
        script.topology.beginBootstrap();
        script.topology.beginBootstrap();
        script.awaitMoment(
                "the switch",
                () ->
                        !script.cluster.state().group().isEmpty()
                                && !script.cluster
                                        .state()
                                        .isStreamingFor(script.cluster.state().group().getFirst()));
        ClusterState switched = script.cluster.state();

        ClusterNode second = switched.group().getFirst();
        ClusterReplicas replicas =
                new ClusterReplicas(second.hostId(), second.location(), () -> null);
        new PlacementUpdater(replicas).changed(switched);
        switched.nodes().values().forEach(node -> replicas.setUp(node.endpoint(), true));
        TableReplicas table = replicas.findGroup("ks");
        assertThat(table.required(QUORUM)).isEqualTo(2);
        assertThat(table.requireAliveForWrite(table.of(0), QUORUM)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDeadJoinerLeavesTheFactorAndAllRows(int nodes, Script script) {
        start(script, nodes, "");
        SimulatedNode joiner;
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            joiner = script.topology.beginBootstrap();
            script.await(
                    "the registration", 60, () -> script.cluster.state().nodes().size() > nodes);
            joiner.retire();
            script.cluster.forget(joiner);
            script.sleep(30 * SECOND);
        }
        script.nodes().forEach(node -> assertComplete(script, node));
        if (nodes == 2) {
            script.execute(script.node(0), QUORUM, Script.INSERT, rows++, 0);
        }
        script.post(script.node(0), "/v1/operations/abort?operation=bootstrap");
        assertThat(settles(script, nodes, nodes).getAsBoolean()).as("at once").isTrue();
        script.execute(script.node(0), ALL, Script.INSERT, rows++, 0);
        script.nodes().forEach(node -> assertComplete(script, node));
    }

    @Test
    void aJoinWaitsWhileAHeldUpgradeWouldMakeItMoveTheOnlyCopy(Script script) {
        script.settings.put("hold_feature_level", "10");
        start(script, 1, "");
        SimulatedNode second = script.topology.beginBootstrap();
        script.sleep(30 * SECOND);
        assertThat(script.cluster.state().nodes()).hasSize(1);

        script.post(script.node(0), "/v1/upgrade/finalize");
        workUntil(script, settles(script, 2, 2));
        script.awaitAllUp();
        script.awaitReplay();
        assertComplete(script, second);
    }

    @Test
    void aFactorThatBecomesAutomaticDuringAJoinKeepsTheFormerCopy(Script script) {
        start(script, 1, SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
                script.topology.beginBootstrap();
                script.await(
                        "the registration", 60, () -> script.cluster.state().nodes().size() == 2);
                script.define("ALTER KEYSPACE ks WITH auto_replication_factor = 3");
            }
            script.await("the join", 120, () -> script.cluster.state().nextToMove() == null);
            script.sleep(30 * SECOND);
            script.postAll("/v1/flush");
            script.postAll("/v1/cleanup");
            assertThat(
                            script.table(script.node(0), "kv").sstables().stream()
                                    .mapToLong(file -> file.reader().metadata().rows())
                                    .sum())
                    .isGreaterThanOrEqualTo(rows);
        }
        workUntil(script, settles(script, 2, 2));
        script.nodes().forEach(node -> assertComplete(script, node));
    }

    @Test
    void aNodeThatIsDownLowersNoFactor(Script script) {
        start(script, 3, SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            script.define("ALTER KEYSPACE ks WITH auto_replication_factor = 3");
            script.await("the factor is raised", 30, () -> !script.cluster.isStable());
            script.stop(script.node(2));
            script.sleep(30 * SECOND);
            assertThat(replication(script).totalFactor()).isEqualTo(3);
        }
        script.startAll();
        workUntil(script, settles(script, 3, 3));
        assertComplete(script, script.node(2));
    }

    @Test
    void anotherDataCentreGetsNoReplicas(Script script) {
        start(script, 1, "");
        script.cluster.add("dc2").start();
        script.topology.beginBootstrap();
        workUntil(script, settles(script, 3, 2));
        script.sleep(10 * SECOND);
        assertThat(replication(script).factorByDatacenter()).isEqualTo(Map.of("dc1", 2));
    }

    @Test
    void aChosenFactorStaysAndTheStatusNamesItsTables(Script script) {
        start(script, 1, "");
        script.define("ALTER KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        script.topology.beginBootstrap();
        workUntil(script, settles(script, 2, 1));
        script.sleep(10 * SECOND);
        assertThat(script.notices(script.node(0)))
                .anyMatch(line -> line.startsWith(SINGLE_REPLICA) && line.endsWith(": ks.kv"));

        script.define("ALTER KEYSPACE ks WITH auto_replication_factor = 3");
        workUntil(script, settles(script, 2, 2));
        script.sleep(SECOND);
        assertThat(script.notices(script.node(0)))
                .noneMatch(line -> line.startsWith(SINGLE_REPLICA));
    }

    private void awaitView(Script script) {
        script.await(
                "the view",
                120,
                () -> script.attempt(script.node(0), QUORUM, "SELECT k FROM by_v").isOk());
        assertThat(script.execute(script.node(0), QUORUM, "SELECT k FROM by_v")).hasSize(rows);
    }

    @Test
    void aReplacementKeepsTheFactorAndEndsAViewBuild(Script script) {
        start(script, 3, "");
        SimulatedNode lost = script.node(2);
        script.stop(lost);
        script.execute(script.node(0), QUORUM, VIEW);

        SimulatedNode successor = script.cluster.addReplacement(lost, false);
        successor.start();
        workUntil(
                script,
                () -> {
                    assertThat(replication(script).totalFactor()).isEqualTo(3);
                    return successor.isServing() && !lost.isMember();
                });
        script.cluster.forget(lost);
        script.awaitReplay();

        awaitView(script);
        script.await(
                "the follow-up work",
                120,
                () -> script.cluster.state().automation().obligations().isEmpty());
    }

    @Test
    void aFailoverKeepsTheOptionAndEndsAViewBuild(Script script) {
        script.start(
                Map.of("dc1", 3, "dc2", 1),
                "DROP KEYSPACE ks",
                "CREATE KEYSPACE ks",
                "CREATE TABLE ks.kv (k int PRIMARY KEY, v int)");
        rows = 20;
        script.insert(script.node(0), ALL, rows);
        script.nodes().stream().filter(node -> node.datacenter.equals("dc2")).forEach(script::stop);
        script.execute(script.node(0), QUORUM, VIEW);

        script.await(
                "the failover",
                120,
                () ->
                        script.scenario
                                .admin
                                .post(script.node(0), "/v1/failover?datacenter=dc2")
                                .isOk());

        awaitView(script);
        assertThat(replication(script).isAutomatic()).isTrue();
        assertThat(replication(script).factorByDatacenter()).isEqualTo(Map.of("dc1", 3));
    }

    @Test
    void aViewIsCreatedWhileTheFactorRises(Script script) {
        start(script, 1, "");
        SimulatedNode second;
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            second = script.topology.beginBootstrap();
            script.await("the factor is raised", 120, () -> replication(script).totalFactor() == 2);
            script.execute(script.node(0), ONE, VIEW);
        }
        workUntil(script, settles(script, 2, 2));
        script.awaitReplay();
        awaitView(script);

        script.stop(script.node(0));
        assertThat(script.execute(second, ONE, "SELECT k FROM by_v")).hasSize(rows);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void oneOfTwoNodesFailsWhileTheFactorRises(int failed, Script script) {
        start(script, 1, "");
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            script.topology.beginBootstrap();
            script.await("the factor is raised", 120, () -> replication(script).totalFactor() == 2);
            script.stop(script.node(failed));
            script.sleep(30 * SECOND);
        }
        script.startAll();
        script.await("the change", 120, settles(script, 2, 2));
        script.nodes().forEach(node -> assertComplete(script, node));
    }
}
