package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Replicas replace their corrupt SSTables without an operator.
@ExtendWith(Directed.class)
final class HealingTest {
    private static final int ROWS = 60;
    private static final String SCAN = CorruptFiles.SCAN;

    private static void awaitHealed(Script script, SimulatedNode node) {
        TableStore table = script.table(node, "kv");
        script.await(
                node + " is healed",
                60,
                () ->
                        table.missingRanges() == null
                                && table.sstables().stream().noneMatch(SSTable::isDamaged));
    }

    /// The rows that a node serves after a power loss, with all others down.
    private static int ownRows(Script script, SimulatedNode node) {
        node.disk.loseAllUnsynced();
        script.nodes().forEach(SimulatedNode::losePower);
        node.start();
        script.await(node + " serves", 60, node::isServing);
        return script.execute(node, ONE, SCAN).size();
    }

    @Test
    void readsAtOneAreServedAndOnlyTheCorruptBlockIsFetched(Script script) {
        int rows = CorruptFiles.ROWS_OF_THREE_BLOCKS;
        script.start(3);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, rows);
        CorruptFiles.corrupt(script, List.of(node));
        long fileBytes = script.table(node, "kv").sstables().getFirst().file().bytes();

        assertThat(script.execute(node, ONE, SCAN)).hasSize(rows);
        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(node, ONE, k));
        awaitHealed(script, node);

        assertThat(script.get(node, "/v1/streams").whole("bytes_received"))
                .isBetween(1L, fileBytes);
        assertThat(node.disk.files())
                .filteredOn(file -> file.getParent().endsWith("lost+found"))
                .hasSize(1);
        assertThat(ownRows(script, node)).isEqualTo(rows);
    }

    @Test
    void twoReplicasWithTheSameCorruptRowsHealFromTheThird(Script script) {
        script.start(3);
        List<SimulatedNode> corrupt = script.nodes().subList(0, 2);
        script.insert(script.node(0), ALL, ROWS);
        CorruptFiles.corrupt(script, corrupt);

        assertThat(script.execute(script.node(0), ONE, SCAN)).hasSize(ROWS);
        corrupt.forEach(node -> awaitHealed(script, node));

        corrupt.forEach(node -> assertThat(ownRows(script, node)).isEqualTo(ROWS));
    }

    @Test
    void withoutASoundReplicaReadsFailUntilEachHasDiscardedItsFile(Script script) {
        script.start(3);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        CorruptFiles.corrupt(script, script.nodes());

        assertThat(script.failure(node, ONE, SCAN).message()).contains("corrupt");
        script.sleep(90 * SECOND);
        assertThat(script.failure(node, ONE, SCAN).message()).contains("corrupt");
        assertThat(script.get(node, "/v1/streams").objects("receiving").getFirst().text("error"))
                .isNotEmpty();

        script.nodes().forEach(each -> CorruptFiles.discard(script, each));
        script.nodes().forEach(each -> awaitHealed(script, each));
        assertThat(script.execute(node, ALL, SCAN)).isEmpty();
    }

    @Test
    void aSingleReplicaFailsReadsUntilTheFileIsDiscarded(Script script) {
        script.start(3);
        script.topology.alter(1);
        SimulatedNode node = script.topology.replicas(0).getFirst();
        script.insert(node, ALL, ROWS);
        CorruptFiles.corrupt(script, List.of(node));

        assertThat(script.failure(node, ONE, Script.SELECT, 0).message()).contains("is damaged");
        script.sleep(20 * SECOND);
        assertThat(script.failure(node, ONE, Script.SELECT, 0).message()).contains("is damaged");

        CorruptFiles.discard(script, node);
        assertThat(script.finds(node, ONE, 0)).isFalse();
    }

    /// A node discards a file and loses power, while a replica that it needs for healing is down.
    @Test
    void aDiscardedRangeIsNotServedAsEmpty(Script script) {
        script.start(3);
        SimulatedNode node = script.node(0);
        script.insert(node, ALL, ROWS);
        CorruptFiles.corrupt(script, List.of(node));
        script.stop(script.node(2));
        CorruptFiles.discard(script, node);
        node.disk.loseAllUnsynced();
        node.losePower();
        node.start();
        script.sleep(20 * SECOND);

        assertThat(script.execute(node, ONE, SCAN)).as("rows before healing").hasSize(ROWS);
        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(node, ONE, k));
        assertThat(script.failure(node, QUORUM, SCAN).message()).contains("discarded");

        script.startAll();
        awaitHealed(script, node);
        assertThat(ownRows(script, node)).isEqualTo(ROWS);
    }

    /// Each of the other replicas has missed half of the writes that the corrupt one has acknowledged.
    @Test
    void aHealedReplicaHasEveryWriteOfItsQuorums(Script script) {
        script.settings.put("hinted_handoff_enabled", "false");
        script.start(3);
        SimulatedNode node = script.node(0);
        for (int i = 0; i < 2; i++) {
            script.stop(script.node(1 + i));
            for (int k = i; k < ROWS; k += 2) {
                script.execute(node, QUORUM, Script.INSERT, k, 0);
            }
            script.startAll();
        }
        CorruptFiles.corrupt(script, List.of(node));

        script.execute(node, ONE, Script.SELECT, 0);
        awaitHealed(script, node);

        assertThat(ownRows(script, node)).as("rows after healing").isEqualTo(ROWS);
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a restart forgets the ranges of a discarded file",
                        0,
                        "",
                        "storage/DamagedFiles.java",
                        "MissingRanges.read(files, table.directory())",
                        "null"),
                "rows before healing",
                getClass(),
                "aDiscardedRangeIsNotServedAsEmpty");
        Directed.assertExposes(
                KnownBug.of(
                        "a corrupt range is fetched from one replica only",
                        0,
                        "",
                        "maintenance/streaming/SourcePlanner.java",
                        "judge(movement, intact, chosen) != Verdict.INSUFFICIENT",
                        "true"),
                "rows after healing",
                getClass(),
                "aHealedReplicaHasEveryWriteOfItsQuorums");
    }
}
