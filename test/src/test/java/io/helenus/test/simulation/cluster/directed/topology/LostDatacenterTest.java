package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.disk.DiskOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster loses one of two data centres.
@ExtendWith(Directed.class)
final class LostDatacenterTest {
    static final String FAILBACK = "/v1/failback?datacenter=dc2";
    private static final String ITEMS =
            "CREATE TABLE items (k int PRIMARY KEY, v int) WITH transactional_mode = 'full'";

    static List<SimulatedNode> in(Script script, String datacenter) {
        return script.nodes().stream().filter(node -> node.datacenter.equals(datacenter)).toList();
    }

    static void awaitNotice(Script script, SimulatedNode node, String text) {
        script.await(text, 60, () -> script.notices(node).toString().contains(text));
    }

    static void awaitWaiting(Script script, SimulatedNode via, int nodes) {
        script.await(
                nodes + " nodes wait for the failback",
                60,
                () ->
                        script.notices(via).stream()
                                        .filter(line -> line.contains("waits for the failback"))
                                        .count()
                                == nodes);
    }

    /// Repeats the command until the failure detector has convicted all nodes.
    static void failOver(Script script, SimulatedNode via, String datacenter) {
        script.await(
                "the failover",
                120,
                () ->
                        script.scenario
                                .admin
                                .post(via, "/v1/failover?datacenter=" + datacenter)
                                .isOk());
    }

    static ScriptedFaults.Fault cut(Script script) {
        return script.faults.drop(frame ->
                !script.cluster
                        .nodeOf(frame.from())
                        .datacenter
                        .equals(script.cluster.nodeOf(frame.to()).datacenter));
    }

    @Test
    void aReplicationChangeThatDropsADeadDatacenterWaitsForItsFailover(Script script) {
        script.disableHints();
        script.start(Map.of("dc1", 2, "dc2", 2), ITEMS);
        boolean firstHasMajority =
                in(script, "dc1").stream()
                        .allMatch(node -> script.cluster.state().members().contains(node.hostId()));
        String left = firstHasMajority ? "dc1" : "dc2";
        List<SimulatedNode> survivors = in(script, left);
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE) && frame.to().equals(survivors.get(1).host))) {
            script.execute(survivors.get(0), QUORUM, Script.INSERT, 1, 1);
            script.execute(survivors.get(0), QUORUM, "INSERT INTO items (k, v) VALUES (1, 1)");
        }
        String dead = firstHasMajority ? "dc2" : "dc1";
        in(script, dead).forEach(script::stop);

        script.define("ALTER KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of(left, 2)));
        script.sleep(30 * SECOND);
        assertThat(script.cluster.state().relocations()).isNotEmpty();
        failOver(script, survivors.get(0), dead);
        script.await("the replication change", 30, script.cluster::isStable);

        script.execute(survivors.get(1), QUORUM, "INSERT INTO items (k, v) VALUES (2, 2)");
        assertThat(script.stores(survivors.get(1), 1)).isTrue();
        assertThat(script.value(survivors.get(1), QUORUM, "SELECT v FROM items WHERE k = 1"))
                .isEqualTo(1);
    }

    @Test
    void aReplicationChangeWaitsForDeadNodesThatMayBeAQuorum(Script script) {
        script.start(Map.of("dc1", 2, "dc2", 1));
        script.define("ALTER KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of("dc2", 1)));
        script.topology.awaitMovement();
        SimulatedNode holder = in(script, "dc2").getFirst();
        script.insert(holder, QUORUM, 1);
        script.stop(holder);

        script.topology.beginAlter(2);
        script.sleep(40 * SECOND);
        assertThat(script.cluster.isStable()).isFalse();

        holder.start();
        script.topology.awaitMovement();
        assertThat(script.finds(script.node(0), ONE, 0)).isTrue();
    }

    @Test
    void statusWarnsUntilThereIsAThirdDatacenter(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1), ITEMS);
        assertThat(script.notices(script.node(0)))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .contains(
                                                "dc1 or dc2 would stop schema changes",
                                                "third data centre"),
                        line ->
                                assertThat(line)
                                        .contains(
                                                "dc1 or dc2 would stop writes to table ks.items"));
        AdminClient.Reply refusal =
                script.scenario.admin.post(script.node(0), "/v1/failover?datacenter=dc2");
        assertThat(refusal.isConflict()).isTrue();
        assertThat(refusal.error()).contains("is up");

        script.cluster.add("dc3").start();
        script.startAll();
        script.define(
                "ALTER KEYSPACE ks"
                        + SimulatedCluster.replicationClause(Map.of("dc1", 1, "dc2", 1, "dc3", 1)));
        script.topology.awaitMovement();
        assertThat(script.notices(script.node(0))).isEmpty();
    }

    @Test
    void aDryRunIsRefusedLikeTheRealRun(Script script) {
        script.start(Map.of("dc1", 2, "dc2", 2));
        List<SimulatedNode> lost = in(script, "dc1");
        Set<UUID> members = script.cluster.state().members();
        if (!lost.stream().allMatch(node -> members.contains(node.hostId()))) {
            lost = in(script, "dc2");
        }
        List<SimulatedNode> left = new ArrayList<>(script.nodes());
        left.removeAll(lost);
        lost.forEach(script::stop);
        script.stop(left.getLast());
        String path = "/v1/failover?datacenter=" + lost.getFirst().datacenter;

        String refusal = script.scenario.admin.get(left.getFirst(), path).error();
        assertThat(refusal)
                .isEqualTo(script.scenario.admin.post(left.getFirst(), path).error())
                .contains(left.getLast().address(), "Start them")
                .doesNotContain("recovermetadata");

        left.getLast().start();
        failOver(script, left.getFirst(), lost.getFirst().datacenter);
        lost.forEach(SimulatedNode::start);
        awaitWaiting(script, left.getFirst(), 2);
        script.stop(
                left.stream()
                        .filter(node -> script.cluster.state().members().contains(node.hostId()))
                        .findFirst()
                        .orElseThrow());
        SimulatedNode up = left.stream().filter(SimulatedNode::isServing).findFirst().orElseThrow();
        for (String flags : List.of("", "&abandon=true")) {
            String failback = path.replace("failover", "failback") + flags;
            assertThat(script.scenario.admin.get(up, failback).isOk())
                    .as("without a majority")
                    .isFalse();
            assertThat(script.scenario.admin.post(up, failback).isOk()).isFalse();
        }
    }

    @Test
    void aFailbackAddsTheIncrementsOfBothSides(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 2), Script.COUNTERS);
        SimulatedNode survivor = in(script, "dc1").getFirst();
        String add = "UPDATE counts SET n = n + %d WHERE p = 0";
        script.nodes().forEach(node -> script.execute(node, ALL, add.formatted(1)));
        try (var _ = cut(script)) {
            in(script, "dc2")
                    .forEach(node -> script.execute(node, LOCAL_QUORUM, add.formatted(10)));
            failOver(script, survivor, "dc2");
            script.execute(survivor, ALL, add.formatted(100));
        }
        awaitWaiting(script, survivor, 2);
        script.post(survivor, FAILBACK);
        script.cluster.awaitServing();
        script.nodes().forEach(node -> script.execute(node, ALL, add.formatted(1000)));

        assertThat(script.value(survivor, ALL, "SELECT n FROM counts WHERE p = 0"))
                .isEqualTo(3123L);
    }

    @Test
    void aFailbackReportsWhatItKeeps(Script script) {
        script.start(
                Map.of("dc1", 1, "dc2", 1),
                "CREATE TABLE truncated (k int PRIMARY KEY)",
                "CREATE KEYSPACE there" + SimulatedCluster.replicationClause(Map.of("dc2", 1)),
                "CREATE TABLE there.counts (k int PRIMARY KEY, n counter)",
                "CREATE KEYSPACE simple WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}",
                "CREATE TABLE simple.t (k int PRIMARY KEY)",
                ITEMS);
        SimulatedNode survivor = script.node(0);
        SimulatedNode lost = script.node(1);
        script.execute(lost, ONE, "UPDATE there.counts SET n = n + 5 WHERE k = 0");
        script.execute(lost, ALL, "INSERT INTO truncated (k) VALUES (0)");
        script.execute(lost, ALL, "INSERT INTO items (k, v) VALUES (0, 0)");
        try (var _ = cut(script)) {
            script.execute(lost, LOCAL_QUORUM, Script.INSERT, 1, 1);
            script.execute(lost, ONE, "INSERT INTO simple.t (k) VALUES (0)");
            failOver(script, survivor, "dc2");
            script.execute(survivor, ALL, "TRUNCATE truncated");
            assertThat(script.scenario.admin.post(survivor, "/v1/failback?datacenter=dc2").error())
                    .contains("has 0 nodes back");
        }
        awaitNotice(script, survivor, "waits for the failback");
        assertThat(lost.isServing()).isFalse();
        assertThat(script.finds(survivor, ALL, 1)).isFalse();

        Json.Members plan = script.get(survivor, "/v1/failback?datacenter=dc2");
        Json.Members result = script.post(survivor, "/v1/failback?datacenter=dc2");

        assertThat(result.text()).isEqualTo(plan.text());
        assertThat(result.texts("kept"))
                .containsExactly(
                        "ks.kv: writes of the last 216 hours; the later timestamp wins",
                        "simple.t: writes of the last 216 hours; the later timestamp wins",
                        "there.counts: all rows, because no other data centre has replicas");
        assertThat(result.texts("not_kept"))
                .containsExactly(
                        "ks.items: transactional; the surviving side's decisions stand",
                        "ks.truncated: one side has truncated or restored it");
        script.cluster.awaitServing();
        assertThat(script.stores(lost, 1)).isTrue();
        assertThat(script.value(lost, ONE, "SELECT n FROM there.counts WHERE k = 0")).isEqualTo(5L);
        assertThat(script.execute(lost, ALL, "SELECT k FROM simple.t")).hasSize(1);
        assertThat(script.execute(lost, ALL, "SELECT k FROM truncated")).isEmpty();
    }

    /// Fails `dc2` over after the writes that its only node takes during the cut, and waits until that node has returned.
    static void loseAndReturn(Script script, Runnable writes) {
        try (var _ = cut(script)) {
            writes.run();
            failOver(script, script.node(0), "dc2");
        }
        awaitWaiting(script, script.node(0), 1);
    }

    @Test
    void aNodeThatDiesAfterSavingItsRowsStartsAgain(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1));
        SimulatedNode lost = script.node(1);
        Path state = lost.dataDirectory().resolve("failover/state");
        AtomicBoolean isKilled = new AtomicBoolean();
        lost.disk.setFailing((_, _) -> {
            if (!isKilled.get() && lost.disk.files().contains(state)) {
                isKilled.set(true);
                lost.kill();
            }
            return false;
        });
        try (var _ = cut(script)) {
            script.execute(lost, LOCAL_QUORUM, Script.INSERT, 1, 1);
            failOver(script, script.node(0), "dc2");
        }
        script.await("the crash", 60, isKilled::get);
        lost.start();
        awaitWaiting(script, script.node(0), 1);
        script.post(script.node(0), FAILBACK);
        assertThat(script.stores(script.node(0), 1)).isTrue();
    }

    @Test
    void aFailbackMergesWritesThatExistOnlyAsHints(Script script) {
        script.start(
                Map.of("dc1", 1, "dc2", 1),
                "CREATE KEYSPACE here" + SimulatedCluster.replicationClause(Map.of("dc1", 1)),
                "CREATE TABLE here.t (k int PRIMARY KEY)",
                "CREATE TABLE here.truncated (k int PRIMARY KEY)");
        SimulatedNode lost = script.node(1);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.execute(lost, ANY, "INSERT INTO here.truncated (k) VALUES (1)");
            script.execute(lost, ALL, "TRUNCATE here.truncated");
            loseAndReturn(
                    script, () -> script.execute(lost, ANY, "INSERT INTO here.t (k) VALUES (1)"));
        }
        assertThat(script.post(script.node(0), FAILBACK).texts("kept"))
                .anyMatch(line -> line.startsWith("here.t:"));
        assertThat(script.execute(script.node(0), ONE, "SELECT k FROM here.t")).hasSize(1);
        assertThat(script.execute(script.node(0), ONE, "SELECT k FROM here.truncated")).isEmpty();
        assertThat(lost.disk.files())
                .noneMatch(file -> file.toString().matches(".*failover.*\\.hints"));
    }

    @Test
    void aReadErrorFailsTheMergeUntilTheCommandIsRepeated(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1));
        SimulatedNode lost = script.node(1);
        loseAndReturn(script, () -> script.execute(lost, LOCAL_QUORUM, Script.INSERT, 1, 1));
        lost.disk.setFailing((operation, path) ->
                operation == DiskOperation.OPEN && path.toString().matches(".*failover.*\\.sst"));
        assertThat(script.scenario.admin.post(script.node(0), FAILBACK).isOk()).isFalse();
        lost.disk.setFailing(null);
        script.post(script.node(0), FAILBACK);
        assertThat(script.stores(script.node(0), 1)).isTrue();
    }

    @Test
    void aFailbackCountsTheRowsThatAreTooOld(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1), "CREATE TABLE old (k int PRIMARY KEY)");
        SimulatedNode lost = script.node(1);
        String inMillis = " USING TIMESTAMP " + World.instantOf(script.world.now()).toEpochMilli();
        loseAndReturn(
                script,
                () -> {
                    script.execute(lost, LOCAL_QUORUM, Script.INSERT, 1, 1);
                    script.execute(lost, LOCAL_QUORUM, Script.INSERT + inMillis, 2, 2);
                    script.execute(lost, LOCAL_QUORUM, "INSERT INTO old (k) VALUES (1)" + inMillis);
                    script.execute(lost, LOCAL_QUORUM, "INSERT INTO old (k) VALUES (2)" + inMillis);
                });
        Json.Members result = script.post(script.node(0), FAILBACK);
        assertThat(result.texts("kept"))
                .singleElement()
                .asString()
                .contains("ks.kv", "skipped as too old: 1 in SSTables");
        assertThat(result.texts("not_kept"))
                .singleElement()
                .asString()
                .contains("ks.old", "skipped as too old: 2 in SSTables");
    }

    @Test
    void theOperatorGivesUpOneOfTwoSidesThatWereBothFailedOver(Script script) throws IOException {
        script.start(Map.of("dc1", 1, "dc2", 1));
        SimulatedNode kept = script.node(0);
        SimulatedNode givenUp = script.node(1);
        try (var _ = cut(script)) {
            failOver(script, kept, "dc2");
            failOver(script, givenUp, "dc1");
            script.execute(givenUp, ALL, Script.INSERT, 1, 1);
        }
        awaitNotice(script, kept, "both sides go on serving");
        assertThat(givenUp.isServing()).isTrue();

        givenUp.shutDown();
        Path directory = Files.createDirectories(givenUp.dataDirectory().resolve("failover"));
        Files.writeString(directory.resolve("notice"), kept.address() + ":7000\n");
        givenUp.start();
        awaitNotice(script, kept, "waits for the failback");
        script.post(kept, "/v1/failback?datacenter=dc2");

        assertThat(script.stores(kept, 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedFailoverFinishesAlthoughItsLostNodesHaveReturned(
            boolean hasSimpleStrategy, Script script) {
        script.start(Map.of("dc1", 2, "dc2", 2));
        if (hasSimpleStrategy) {
            script.define(
                    "CREATE KEYSPACE simple WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
                    "CREATE TABLE simple.t (k int PRIMARY KEY)");
        }
        List<SimulatedNode> survivors = in(script, "dc1");
        List<SimulatedNode> lost = in(script, "dc2");
        SimulatedNode first = survivors.getFirst();
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            try (var _ = cut(script)) {
                script.execute(lost.getFirst(), LOCAL_QUORUM, Script.INSERT, 1, 1);
                script.await(
                        "the lost nodes are convicted",
                        120,
                        () -> lost.stream().noneMatch(node -> script.sees(first, node)));
                var _ =
                        script.fork(() ->
                                script.scenario.admin.post(first, "/v1/failover?datacenter=dc2"));
                awaitNotice(script, first, "synchronising the remaining replicas");
                first.kill();
                first.start();
            }
            script.sleep(40 * SECOND);
            assertThat(lost).noneMatch(SimulatedNode::isServing);
            assertThat(script.notices(first).toString()).contains("has not finished");
            assertThat(script.get(first, "/v1/status").texts("lost")).isEmpty();
            script.execute(first, LOCAL_QUORUM, Script.INSERT, 2, 2);
        }

        script.post(survivors.getLast(), "/v1/failover?datacenter=dc2");
        awaitWaiting(script, first, 2);
        script.post(first, "/v1/failback?datacenter=dc2");

        script.cluster.awaitServing();
        assertThat(script.nodes())
                .allMatch(node -> script.stores(node, 1) && script.stores(node, 2));
    }

    @Test
    void aFailbackWaitsForAllLostNodesUnlessItIsPartial(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 3));
        script.define(
                "ALTER KEYSPACE ks"
                        + SimulatedCluster.replicationClause(Map.of("dc1", 1, "dc2", 1)));
        script.topology.awaitMovement();
        SimulatedNode survivor = in(script, "dc1").getFirst();
        List<SimulatedNode> lost = in(script, "dc2");
        lost.forEach(script::stop);
        assertThat(script.post(survivor, "/v1/failback?datacenter=dc2").texts("steps")).isEmpty();
        failOver(script, survivor, "dc2");
        lost.get(0).start();
        lost.get(1).start();
        awaitWaiting(script, survivor, 2);

        AdminClient.Reply refusal =
                script.scenario.admin.post(survivor, "/v1/failback?datacenter=dc2");
        assertThat(refusal.isConflict()).isTrue();
        assertThat(refusal.error()).contains("2 of its 3 lost nodes", "--partial");

        script.post(survivor, "/v1/failback?datacenter=dc2&partial=true");
        assertThat(script.cluster.state().nodesIn("dc2")).hasSize(2);
    }

    @Test
    void whatIsDroppedDuringTheCommandsStaysDropped(Script script) {
        script.start(
                Map.of("dc1", 1, "dc2", 1),
                "CREATE TABLE truncated (k int PRIMARY KEY)",
                "CREATE KEYSPACE dropped"
                        + SimulatedCluster.replicationClause(Map.of("dc1", 1, "dc2", 1)),
                "CREATE TABLE dropped.t (k int PRIMARY KEY)");
        SimulatedNode survivor = script.node(0);
        script.execute(ALL, Script.INSERT, 1, 1);
        script.execute(ALL, "INSERT INTO truncated (k) VALUES (0)");
        script.stop(script.node(1));
        CompletableFuture<AdminClient.Reply> command;
        failOver(script, survivor, "dc2");
        script.define("ALTER TABLE kv DROP v", "ALTER TABLE kv ADD v int");
        script.node(1).start();
        awaitWaiting(script, survivor, 1);
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            command =
                    script.fork(() ->
                            script.scenario.admin.post(survivor, "/v1/failback?datacenter=dc2"));
            awaitNotice(script, survivor, "streaming data to its nodes");
            script.execute(survivor, ONE, "DROP KEYSPACE dropped");
            script.execute(survivor, ONE, "TRUNCATE truncated");
        }
        script.await("the failback", 120, command::isDone);

        assertThat(command.join().isOk()).isTrue();
        script.cluster.awaitServing();
        assertThat(script.execute(ALL, "SELECT k, v FROM kv")).hasToString("[[1, null]]");
        assertThat(script.execute(ALL, "SELECT k FROM truncated")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theArchiveRestoresMomentsAroundAFailover(boolean discards, Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        script.settings.put("archive_upload_interval", "3s");
        script.start(Map.of("dc1", 1, "dc2", 1));
        SimulatedNode survivor = script.node(0);
        Instant before = archive(script, survivor, 0);
        Instant during;
        try (var _ = cut(script)) {
            failOver(script, survivor, "dc2");
            script.execute(script.node(1), LOCAL_QUORUM, Script.INSERT, 1, 1);
            during = archive(script, survivor, 2);
            assertThat(restored(script, before)).containsExactly(0);
            assertThat(restored(script, during)).containsExactly(0, 2);
        }
        awaitWaiting(script, survivor, 1);
        script.post(survivor, "/v1/failback?datacenter=dc2&discard=" + discards);
        script.cluster.awaitServing();
        Instant after = archive(script, survivor, 3);

        assertThat(restored(script, before)).containsExactly(0);
        assertThat(restored(script, during)).containsExactly(0, 2);
        assertThat(restored(script, after))
                .isEqualTo(discards ? List.of(0, 2, 3) : List.of(0, 1, 2, 3));
    }

    /// Returns an archived moment after the write of a row.
    private static Instant archive(Script script, SimulatedNode via, int key) {
        script.execute(via, ALL, Script.INSERT, key, key);
        script.sleep(SECOND);
        Instant moment = World.instantOf(script.world.now()).truncatedTo(ChronoUnit.MILLIS);
        script.sleep(5 * SECOND);
        return moment;
    }

    private static List<Object> restored(Script script, Instant moment) {
        SimulatedNode via = script.node(0);
        script.execute(
                via,
                ONE,
                "RESTORE TABLE copy FROM TABLE kv WITH restore_timestamp = '%s'".formatted(moment));
        script.await(
                "the restore", 60, () -> script.attempt(via, ALL, "SELECT k FROM copy").isOk());
        List<Object> keys =
                script.execute(via, ALL, "SELECT k FROM copy").stream()
                        .map(List::getFirst)
                        .sorted()
                        .toList();
        script.execute(via, ONE, "DROP TABLE copy");
        return keys;
    }

    @Test
    void aFailoverEndsTheOperationsOfItsLostNodes(Script script) {
        script.start(Map.of("dc1", 2, "dc2", 1));
        script.insert(script.node(0), ALL, 10);
        script.faults.drop(Verb.STREAM_PREPARE);
        script.cluster.add("dc2").start();
        script.await("the bootstrap", 60, () -> script.cluster.state().nextToMove() != null);
        in(script, "dc2").forEach(script.cluster::forget);
        script.world.network.filters.clear();

        failOver(script, script.node(0), "dc2");
        script.post(script.node(0), "/v1/failback?datacenter=dc2&abandon=true");

        assertThat(script.cluster.ringSizes()).isEqualTo(Map.of("dc1", 2));
        assertThat(script.notices(script.node(1))).isEmpty();
        assertThat(script.value(script.node(1), ALL, "SELECT count(*) FROM kv")).isEqualTo(10L);
    }
}
