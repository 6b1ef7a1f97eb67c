package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.DELETED;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.ROWS;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.awaitHealed;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.corrupt;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.keys;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.purgeOnOtherReplicas;
import static io.helenus.test.simulation.cluster.directed.disk.ResurrectionTest.range;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.fault.DiskFaults;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Deleted rows stay deleted when a second fault, or an operator, interrupts the healing of their last tombstones.
@Tag("extended")
@ExtendWith(Directed.class)
final class LostTombstonesTest {
    @Test
    void theFileIsDiscarded(Script script) {
        corrupt(script, purgeOnOtherReplicas(script, 2));
        CorruptFiles.discard(script, script.node(0));
        awaitHealed(script);

        assertThat(keys(script, script.node(0))).isEqualTo(range(DELETED, ROWS));
    }

    @Test
    void theNodeLosesPowerAfterADiscard(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 2);
        SimulatedNode node = script.node(0);
        range(ROWS, 2 * ROWS).forEach(k -> script.writeOnlyTo(node, Script.INSERT, k, k));
        script.post(node, "/v1/flush");
        script.stop(script.node(1));
        corrupt(script, tombstones);
        CorruptFiles.discard(script, node);
        node.disk.loseAllUnsynced();
        node.losePower();
        script.startAll();
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, 2 * ROWS));
    }

    @Test
    void theSourceGoesDownAfterStreaming(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 2);
        SimulatedNode node = script.node(0);
        corrupt(script, tombstones);
        node.disk.setLatency(SECOND / 50);
        script.awaitMoment("streaming", () -> DiskFaults.sstablesOf(node).count() > 2);
        try (var _ = script.faults.hangDisk(node)) {
            script.stop(script.node(1));
        }
        node.disk.setLatency(0);
        script.sleep(10 * SECOND);
        script.startAll();
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, ROWS));
    }

    @Test
    void theSourceBecomesCorruptAfterStreaming(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 2);
        try (var _ = script.faults.filter(frame -> frame.isRequest(Verb.REPAIR) ? SECOND : 0)) {
            corrupt(script, tombstones);
            script.awaitMoment("streaming", () -> tombstones.table().sstables().size() > 2);
            corruptOnlyFile(script, script.node(1));
        }
        awaitHealed(script);

        assertThat(keys(script, script.node(0))).isEqualTo(range(DELETED, ROWS));
    }

    @Test
    void theNodeCrashesBetweenTwoHealings(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 2);
        SimulatedNode node = script.node(0);
        TableStore table = tombstones.table();
        List<SSTable> before = table.sstables();
        script.execute(ALL, Script.INSERT, ROWS, 0);
        script.post(node, "/v1/flush");
        SSTable other =
                table.sstables().stream().filter(f -> !before.contains(f)).findAny().orElseThrow();
        node.disk.setLatency(SECOND / 50);
        corrupt(script, other);
        script.awaitMoment("its removal", () -> !table.sstables().contains(other));
        node.kill();
        node.disk.setLatency(0);
        script.startAll();

        script.table(node, "kv").sstables().stream()
                .filter(file -> file.generation() == tombstones.generation())
                .forEach(file -> corrupt(script, file));
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, ROWS + 1));
    }

    /// The deleted rows are in the intact blocks of the second corrupt file.
    @Test
    void theNodeCrashesWhileItRetiresTwoFiles(Script script) {
        script.disableHints();
        script.start(2, ResurrectionTest.SHORT_GRACE);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, CorruptFiles.ROWS_OF_THREE_BLOCKS);
        script.postAll("/v1/flush");
        SSTable tombstones = ResurrectionTest.deleteAndPurge(script, 2, ResurrectionTest.DELETE);
        TableStore table = tombstones.table();
        script.stop(script.node(1));
        corrupt(script, tombstones);
        script.post(node, "/v1/compact"); // makes the file with the rows the newer one
        table.sstables().stream().filter(f -> !f.isDamaged()).forEach(f -> corrupt(script, f));
        node.disk.setLatency(SECOND / 50);
        script.startAll();
        script.awaitMoment("its removal", () -> !table.sstables().contains(tombstones));
        node.kill();
        node.disk.setLatency(0);
        script.startAll();
        script.table(node, "kv")
                .sstables()
                .forEach(file -> {
                    var _ = script.inside(node, () -> file.table().recheck(file));
                });
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, CorruptFiles.ROWS_OF_THREE_BLOCKS));
    }

    @Test
    void aRowImportedAfterADiscardSurvivesHealing(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 2);
        SimulatedNode node = script.node(0);
        TableStore table = tombstones.table();
        List<SSTable> before = table.sstables();
        range(ROWS, 2 * ROWS).forEach(k -> script.writeOnlyTo(node, Script.INSERT, k, k));
        script.post(node, "/v1/flush");
        SSTable rows =
                table.sstables().stream().filter(f -> !before.contains(f)).findAny().orElseThrow();
        byte[] saved = script.inside(node, () -> Files.readAllBytes(rows.path()));
        script.stop(script.node(1));
        corrupt(script, rows);
        corrupt(script, tombstones);
        CorruptFiles.discard(script, node);
        script.inside(node, () -> Files.write(table.directory().resolve("saved.sst"), saved));
        script.post(node, "/v1/refresh", Json.object().put("keyspace", "ks").put("table", "kv"));
        node.kill();
        script.startAll();
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, 2 * ROWS));
    }

    /// Node 0 has deleted rows and quorum writes in one SSTable, and the other replica of the quorum is corrupt too.
    @Test
    void healingWaitsUntilItsSourcesOverlapEveryQuorum(Script script) {
        SSTable tombstones = purgeOnOtherReplicas(script, 3);
        SimulatedNode node = script.node(0);
        SimulatedNode peer = script.node(1);
        script.stop(script.node(2));
        corrupt(script, tombstones);
        corruptOnlyFile(script, peer);
        String insert = Script.INSERT + " USING TIMESTAMP 1";
        range(ROWS, 2 * ROWS).forEach(k -> script.execute(QUORUM, insert, k, k));
        script.post(node, "/v1/flush");
        script.post(peer, "/v1/flush");
        script.post(node, "/v1/compact");
        peer.disk.setUsableBytes(1 << 20); // so that it cannot heal
        script.startAll();
        script.sleep(60 * SECOND);
        assertThat(keys(script, node)).doesNotContainAnyElementsOf(range(0, DELETED));
        assertThat(tombstones.table().sstables()).contains(tombstones);

        peer.disk.setUsableBytes(1L << 40);
        awaitHealed(script);

        assertThat(keys(script, node)).isEqualTo(range(DELETED, 2 * ROWS));
    }

    private static void corruptOnlyFile(Script script, SimulatedNode node) {
        SSTable file = script.table(node, "kv").sstables().getFirst();
        node.disk.corrupt(file.path(), 40);
        assertThat(script.inside(node, () -> file.table().recheck(file))).isNotNull();
    }
}
