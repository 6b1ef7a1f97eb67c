package io.helenus.test.simulation.cluster.directed.recovery;

import java.util.ArrayList;
import io.helenus.test.simulation.machine.disk.Disk;
import org.junit.jupiter.api.extension.ExtendWith;
import java.io.IOException;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import java.util.List;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import io.helenus.engine.cluster.messaging.Verb;
import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;

/// A node whose disk is rolled back, without any marker, learns that from its peers and catches up.
@Tag("ci")
@ExtendWith(Directed.class)
final class RollbackTest {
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
