package io.helenus.test.simulation.cluster.directed.recovery;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import io.helenus.test.simulation.machine.disk.Disk;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A node whose disk is rolled back, without any marker, learns that from its peers and catches up.
@Tag("ci")
@ExtendWith(Directed.class)
final class RollbackTest {
    private static final int ROWS = 40;
    private static final String CLAIM = "INSERT INTO kv (k, v) VALUES (1, ?) IF NOT EXISTS";

    /// Nodes 0 and 1 decide an LWT that node 2 misses. Node 0 is then down, with its disk from before that.
    private static void forgetAnLwt(Script script) {
        script.disableHints();
        script.start(3);
        SimulatedNode node = script.node(0);
        Disk.Image copy = node.disk.image();
        try (var _ =
                script.faults.drop(frame ->
                        frame.to().equals(script.node(2).host) && !frame.verb().urgent())) {
            assertThat(script.value(node, QUORUM, CLAIM, 7)).isEqualTo(true);
            script.sleep(5 * SECOND);
        }
        script.stop(node);
        node.disk.restore(copy, false);
    }

    private static void start(Script script, SimulatedNode node) {
        node.start();
        script.await("the start", 60, node::isServing);
    }

    private static boolean isCatchingUp(Script script, SimulatedNode node) {
        return script.get(node, "/v1/status").toString().contains("catching up after a rollback");
    }

    private static void assertLwtHoldsWithoutNode1(Script script) {
        script.await("the catch-up", 30, () -> !isCatchingUp(script, script.node(0)));
        script.stop(script.node(1));
        assertThat(script.value(script.node(2), QUORUM, CLAIM, 8))
                .as("a second claim")
                .isEqualTo(false);
        assertThat(script.value(script.node(0), SERIAL, Script.SELECT, 1)).isEqualTo(7);
    }

    /// The copy is too recent for a checkpoint to show the difference.
    @Test
    void aMarkedCopyCatchesUpHoweverLittleItLacks(Script script) throws IOException {
        script.disableHints();
        script.start(3);
        SimulatedNode node = script.node(0);
        script.sleep(10 * SECOND);
        Disk.Image copy = node.disk.image();
        try (var _ = script.faults.drop(Verb.LINEAGE)) {
            script.execute(node, ALL, Script.INSERT, 1, 1);
            script.stop(node);
        }
        node.disk.restore(copy, false);
        Files.write(node.dataDirectory().resolve("metadata/restored"), new byte[0]);

        start(script, node);
        script.await("the catch-up", 30, () -> script.stores(node, 1));
    }

    @Test
    void aForgottenLwtIsRecovered(Script script) {
        forgetAnLwt(script);
        script.startAll();
        assertLwtHoldsWithoutNode1(script);
        script.define("ALTER TABLE kv ADD a int"); // needs the recovered metadata vote
    }

    @Test
    void itAbstainsAcrossRestartsWhileTheOnlyOtherCopyIsDown(Script script) {
        forgetAnLwt(script);
        script.stop(script.node(1));
        SimulatedNode node = script.node(0);
        for (int i = 0; i < 2; i++) {
            node.kill();
            start(script, node);
            assertThat(isCatchingUp(script, node)).isTrue();
            script.failure(script.node(2), QUORUM, CLAIM, 8);
            script.execute(node, QUORUM, Script.INSERT, 2, i);
            assertThat(script.value(node, QUORUM, Script.SELECT, 2)).isEqualTo(i);
        }
        script.startAll();
        assertLwtHoldsWithoutNode1(script);
    }

    @Test
    void peersThatWereDownAtItsStartReportTheRollback(Script script) {
        forgetAnLwt(script);
        script.nodes().forEach(SimulatedNode::losePower);
        start(script, script.node(0));
        script.startAll();
        assertLwtHoldsWithoutNode1(script);
    }

    @Test
    void quorumReadsAvoidItWhileItCatchesUp(Script script) {
        forgetAnLwt(script);
        try (var _ = script.faults.drop(Verb.REPAIR)) {
            script.startAll();
            assertThat(isCatchingUp(script, script.node(0))).isTrue();
            script.failure(script.node(2), ALL, Script.SELECT, 1);
            assertThat(script.value(script.node(0), QUORUM, Script.SELECT, 1)).isEqualTo(7);
        }
    }

    @Test
    void allNodesGoBackToCopiesOfDifferentAges(Script script) {
        script.start(4, Script.COUNTERS, "ALTER TABLE kv WITH cdc = {'enabled': true}");
        List<Disk.Image> copies = new ArrayList<>();
        for (SimulatedNode node : script.nodes()) {
            script.insert(node, ALL, 10);
            script.nodes()
                    .forEach(each ->
                            script.execute(each, ALL, "UPDATE counts SET n = n + 1 WHERE p = 1"));
            node.shutDown();
            copies.add(node.disk.image());
            script.startAll();
        }
        script.nodes().forEach(SimulatedNode::kill);
        for (int i = 0; i < copies.size(); i++) {
            script.node(i).disk.restore(copies.get(i), false);
        }
        script.startAll();
        script.nodes()
                .forEach(each ->
                        script.execute(each, ALL, "UPDATE counts SET n = n + 1 WHERE p = 1"));
        script.await(
                "the catch-up",
                30,
                () -> script.nodes().stream().noneMatch(each -> isCatchingUp(script, each)));
        long copied = script.topology.replicas(1).contains(script.node(3)) ? 16 : 12;
        assertThat(script.value(script.node(0), ALL, "SELECT n FROM counts")).isEqualTo(copied + 4);
        assertThat(script.value(script.node(0), QUORUM, CLAIM, 8)).isEqualTo(false);
        script.define("ALTER TABLE kv ADD a int");
    }

    /// Nodes 0 and 1 acknowledge rows that node 2 misses. Node 0 is then down, with its disk from before `schema`.
    private static void forgetRows(Script script, int nodes, String table, String... schema) {
        script.disableHints();
        script.start(nodes);
        if (schema.length > 0) {
            script.define("DROP TABLE kv");
        }
        SimulatedNode node = script.node(0);
        Disk.Image copy = node.disk.image();
        script.define(schema);
        try (var _ = script.faults.rejectWrites(script.node(2))) {
            for (int k = 0; k < ROWS; k++) {
                script.execute(node, QUORUM, "INSERT INTO " + table + " (k, v) VALUES (?, 1)", k);
            }
            script.sleep(5 * SECOND);
        }
        script.stop(node);
        node.disk.restore(copy, false);
    }

    private static ScriptedFaults.Fault failCatchUp(Script script) {
        return script.faults.fail(frame ->
                frame.from().equals(script.node(0).host)
                        && (frame.verb() == Verb.READ || frame.verb() == Verb.READ_DIGEST));
    }

    private static void assertRowsWithoutNode1(Script script, String table) {
        script.await("the catch-up", 30, () -> !isCatchingUp(script, script.node(0)));
        script.stop(script.node(1));
        assertThat(script.execute(script.node(2), QUORUM, "SELECT k FROM " + table)).hasSize(ROWS);
    }

    @Test
    void aTableThatIsNewerThanTheCopyCatchesUp(Script script) {
        forgetRows(script, 3, "later", "CREATE TABLE later (k int PRIMARY KEY, v int)");
        try (var _ = script.faults.drop(Verb.METADATA)) {
            start(script, script.node(0));
            script.sleep(5 * SECOND);
        }
        script.startAll();
        assertRowsWithoutNode1(script, "later");
    }

    @Test
    void aNewNodeDoesNotStreamFromItAlone(Script script) {
        forgetRows(script, 3, "kv");
        try (var _ = failCatchUp(script)) {
            script.startAll();
            script.topology.beginBootstrap();
            script.topology.awaitMovement();
            assertThat(isCatchingUp(script, script.node(0))).isTrue();
        }
        assertRowsWithoutNode1(script, "kv");
    }

    /// Of the two replicas that have acknowledged the row, one is down and the other has forgotten it.
    @Test
    void aReplicationChangeDoesNotCountItAsASource(Script script) {
        script.disableHints();
        script.start(5);
        List<SimulatedNode> replicas = script.topology.replicas(0);
        SimulatedNode holder = replicas.get(0);
        SimulatedNode rolledBack = replicas.get(1);
        SimulatedNode stale = replicas.get(2);
        Disk.Image copy = rolledBack.disk.image();
        try (var _ = script.faults.rejectWrites(stale)) {
            script.insert(holder, QUORUM, 1);
            script.sleep(5 * SECOND);
        }
        script.stop(rolledBack);
        rolledBack.disk.restore(copy, false);
        try (var _ = script.faults.failRemoteReads(rolledBack)) {
            script.startAll();
            script.stop(holder);
        }
        assertThat(isCatchingUp(script, rolledBack)).isTrue();

        script.execute(
                stale,
                QUORUM,
                "ALTER KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of("dc1", 5)));
        script.sleep(40 * SECOND);
        script.startAll();
        script.topology.awaitMovement();

        script.stop(holder);
        script.stop(rolledBack);
        assertThat(script.finds(stale, QUORUM, 0)).as("the row at QUORUM").isTrue();
    }

    /// The steps of a bootstrap take ranges away from the sources while the catch-up is slowly comparing them.
    @Test
    void theCatchUpKeepsItsProgressAcrossTheStepsOfAHandover(Script script) {
        script.settings.put("handover_steps", "16");
        script.settings.put("num_tokens", "16");
        forgetRows(script, 6, "kv");
        SimulatedNode node = script.node(0);
        AtomicInteger requests = new AtomicInteger();
        script.faults.filter(frame -> {
            if (!frame.isRequest(Verb.REPAIR) || !frame.from().equals(node.host)) {
                return MessageFilter.DELIVER;
            }
            requests.incrementAndGet();
            return 2 * SECOND;
        });
        script.faults.filter(
                frame -> frame.isRequest(Verb.STREAM_PREPARE) ? 3 * SECOND : MessageFilter.DELIVER);
        try (var _ = script.faults.failRemoteReads(node)) {
            script.startAll();
            script.topology.beginBootstrap();
            script.await("the bootstrap", 60, () -> script.cluster.state().nextToMove() != null);
        }
        requests.set(0);

        script.await("the catch-up", 300, () -> !isCatchingUp(script, node));

        // One pass sends three requests to each node of ten pairs of sources.
        assertThat(requests.get()).as("requests of the catch-up").isLessThan(2 * 60);
        script.topology.awaitMovement();
        assertRowsWithoutNode1(script, "kv");
    }

    @Test
    void aCatchUpThatForgetsItsProgressIsFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a catch-up starts over when a source loses a range",
                        0,
                        "",
                        "maintenance/healing/RollbackCatchUp.java",
                        "+ group, history)",
                        "+ group)"),
                "requests of the catch-up",
                getClass(),
                "theCatchUpKeepsItsProgressAcrossTheStepsOfAHandover");
    }

    @Test
    void readsAvoidItWhileItsCatchUpFails(Script script) {
        forgetRows(script, 4, "kv");
        try (var _ = failCatchUp(script)) {
            script.startAll();
            assertThat(isCatchingUp(script, script.node(0))).isTrue();
            for (SimulatedNode node : script.nodes().subList(1, 4)) {
                for (int k = 0; k < ROWS; k++) {
                    script.execute(node, ONE, Script.SELECT, k);
                    assertThat(script.finds(node, QUORUM, k)).as("row %s", k).isTrue();
                }
                assertThat(script.execute(node, QUORUM, "SELECT k FROM kv")).hasSize(ROWS);
            }
            script.failure(script.node(2), ALL, "SELECT k FROM kv");
        }
    }

    /// Makes a node lose the SSTable with all its rows.
    private static void discardRows(Script script, SimulatedNode node) {
        script.post(node, "/v1/flush");
        Path file = script.table(node, "kv").sstables().getFirst().path();
        node.disk.corrupt(file, 100);
        script.post(node, "/v1/sstables/recheck?files=" + file);
        script.post(node, "/v1/discard?keyspace=ks&table=kv&file=" + file.getFileName());
    }

    @Test
    void aHealingNodeMayNotStopWhileItCatchesUp(Script script) {
        forgetRows(script, 3, "kv");
        failCatchUp(script);
        script.faults.drop(Verb.STREAM_PREPARE);
        script.startAll();
        discardRows(script, script.node(1));
        script.sleep(5 * SECOND); // for gossip
        String safestop = "/v1/safestop?timeout_seconds=3";
        assertThat(script.scenario.admin.post(script.node(1), safestop).error())
                .contains("is catching up");
        assertThat(script.scenario.admin.post(script.node(0), safestop).error())
                .contains("has SSTables to heal");
    }

    /// Of the three nodes that have acknowledged the rows, only node 4 keeps them.
    @Test
    void healingDoesNotCountItAsASource(Script script) {
        script.disableHints();
        script.start(5);
        script.topology.alter(5);
        SimulatedNode healing = script.node(1);
        Disk.Image copy = script.node(0).disk.image();
        try (var _ = script.faults.rejectWrites(script.node(2));
                var _ = script.faults.rejectWrites(script.node(3))) {
            script.insert(healing, QUORUM, ROWS);
            script.sleep(5 * SECOND);
        }
        script.stop(script.node(0));
        script.node(0).disk.restore(copy, false);
        failCatchUp(script);
        script.startAll();
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            discardRows(script, healing);
        }
        script.await("the healing", 300, () -> script.table(healing, "kv").missingRanges() == null);
        script.stop(script.node(4));
        script.stop(script.node(0));
        assertThat(script.execute(healing, QUORUM, "SELECT k FROM kv")).hasSize(ROWS);
    }

    /// Nodes 0, 1 and 4 have acknowledged the rows. The first two forget them while the last is down.
    @Test
    void twoRolledBackNodesWaitForTheLastCopy(Script script) {
        script.disableHints();
        script.start(5);
        script.topology.alter(5);
        List<SimulatedNode> both = script.nodes().subList(0, 2);
        List<Disk.Image> copies = both.stream().map(node -> node.disk.image()).toList();
        try (var _ = script.faults.rejectWrites(script.node(2));
                var _ = script.faults.rejectWrites(script.node(3))) {
            script.insert(script.node(0), QUORUM, ROWS);
            script.sleep(5 * SECOND);
        }
        script.stop(script.node(4));
        for (int i = 0; i < 2; i++) {
            script.stop(both.get(i));
            both.get(i).disk.restore(copies.get(i), false);
        }
        both.forEach(node -> start(script, node));
        script.sleep(10 * SECOND);
        script.startAll();
        script.await(
                "the catch-up",
                30,
                () -> both.stream().noneMatch(node -> isCatchingUp(script, node)));
        for (SimulatedNode node : both) {
            assertThat(script.execute(node, ONE, "SELECT k FROM kv")).hasSize(ROWS);
        }
    }

    @Test
    void aBackupDoesNotCountItsRows(Script script) {
        Disk store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path.resolve("b"));
        forgetRows(script, 3, "kv");
        try (var _ = failCatchUp(script)) {
            script.startAll();
            assertThat(
                            script.scenario
                                    .admin
                                    .post(script.node(1), "/v1/backups?name=early")
                                    .body()
                                    .text())
                    .contains("catching up after a rollback");
        }
        script.await("the catch-up", 30, () -> !isCatchingUp(script, script.node(0)));
        assertThat(script.post(script.node(1), "/v1/backups?name=late").objects("missing_nodes"))
                .isEmpty();
    }

    @Test
    void aFullDiskIsNoRollback(Script script) {
        script.start(3);
        script.stop(script.node(2)); // so that a catch-up would not end
        for (SimulatedNode full : List.of(script.node(0), script.node(1))) {
            script.insert(script.node(0), QUORUM, 3);
            try (var _ = script.faults.fillDisk(full)) {
                script.sleep(5 * SECOND);
                full.kill();
            }
            start(script, full);
            script.sleep(5 * SECOND);
            assertThat(isCatchingUp(script, script.node(0))).isFalse();
            assertThat(isCatchingUp(script, script.node(1))).isFalse();
        }
    }

    @Test
    void aPowerLossIsNoRollback(Script script) {
        script.start(3);
        script.stop(script.node(2)); // so that a catch-up would not end
        SimulatedNode node = script.node(0);
        node.disk.loseAllUnsynced();
        for (int i = 0; i < 4; i++) {
            script.insert(node, ONE, 3);
            script.sleep(i * SECOND);
            node.losePower();
            start(script, node);
            assertThat(isCatchingUp(script, node)).isFalse();
        }
    }

    @Test
    void anUnnoticedRollbackAppliesAnLwtTwice() throws IOException {
        Directed.assertExposes(
                KnownBugs.matching("a rollback goes unnoticed").getFirst(),
                "a second claim",
                getClass(),
                "aForgottenLwtIsRecovered");
    }
}
