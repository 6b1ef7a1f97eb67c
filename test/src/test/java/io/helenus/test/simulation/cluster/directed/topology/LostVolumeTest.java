package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that return without data at a new address, and have only their `node_name` left.
@ExtendWith(Directed.class)
final class LostVolumeTest {
    private static final int ROWS = 20;

    /// The last node gets its name at a restart, as in an upgrade.
    private static SimulatedNode start(Script script, int nodes) {
        script.settings.putAll(Map.of("auto_replace_wiped", "true", "auto_replace_after", "5s"));
        script.start(nodes);
        script.insert(script.node(0), ALL, ROWS);
        SimulatedNode named = script.node(nodes - 1);
        named.settings.put("node_name", "db-2");
        named.shutDown();
        script.startAll();
        script.sleep(3 * SECOND);
        return named;
    }

    private static SimulatedNode startEmpty(
            Script script, SimulatedNode like, String name, boolean atSameAddress) {
        SimulatedNode node = script.cluster.addReplacement(like, atSameAddress);
        node.settings.putAll(Map.of("replace_address", "", "node_name", name));
        node.start();
        return node;
    }

    private static void assertReplaced(Script script, SimulatedNode lost, SimulatedNode successor) {
        script.await("the successor serves", 120, successor::isServing);
        assertThat(lost.isMember()).isFalse();
        assertThat(script.cluster.state().nodes()).hasSize(3);
        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(successor, ONE, k));
    }

    @Test
    void aNodeReplacesItsPredecessorOnlyOnceThatIsDown(Script script) {
        SimulatedNode lost = start(script, 3);
        SimulatedNode successor = startEmpty(script, lost, "db-2", false);
        script.sleep(25 * SECOND);
        assertThat(script.notices(successor))
                .anyMatch(line -> line.contains("same node_name, and is up"));
        script.cluster.forget(lost);
        assertReplaced(script, lost, successor);
    }

    /// @return the successor, which is lost too while it streams
    private static SimulatedNode loseDuringReplacement(Script script, SimulatedNode lost) {
        try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
            SimulatedNode first = startEmpty(script, lost, "db-2", false);
            script.await(
                    "the replacement begins", 60, () -> script.cluster.state().nodes().size() == 4);
            script.cluster.forget(first);
            return first;
        }
    }

    @Test
    void aSecondLossAbortsTheUnfinishedReplacement(Script script) {
        SimulatedNode lost = start(script, 3);
        script.cluster.forget(lost);
        loseDuringReplacement(script, lost);
        assertReplaced(script, lost, startEmpty(script, lost, "db-2", false));
    }

    @Test
    void anotherNameAtTheSameAddressReplacesNoNode(Script script) {
        SimulatedNode down = start(script, 3);
        script.stop(down);
        script.cluster.forget(down);
        SimulatedNode other = startEmpty(script, down, "db-3", true);
        script.await("the new node exits", 60, () -> other.lastExit().contains("If it has moved"));
        script.cluster.forget(other);
        assertThat(down.isMember()).isTrue();
        assertReplaced(script, down, startEmpty(script, down, "db-2", false));
    }

    @Test
    void anotherNameAtTheSameAddressAbortsNoReplacement(Script script) {
        SimulatedNode lost = start(script, 3);
        script.cluster.forget(lost);
        SimulatedNode first = loseDuringReplacement(script, lost);
        var members = script.cluster.state().nodes().keySet();
        script.sleep(30 * SECOND);
        SimulatedNode other = startEmpty(script, first, "db-3", true);
        script.await("the new node exits", 60, () -> other.lastExit().contains("If it has moved"));
        script.cluster.forget(other);
        assertThat(script.cluster.state().nodes()).containsOnlyKeys(members);
        assertReplaced(script, lost, startEmpty(script, lost, "db-2", false));
    }

    /// Starts six named nodes in three racks, and returns the two of the last rack.
    private static List<SimulatedNode> startRacks(Script script) {
        script.settings.putAll(Map.of("auto_replace_wiped", "true", "auto_replace_after", "5s"));
        script.rack = node -> "r" + Math.min((node.addressNumber() - 1) / 2, 2);
        script.start(6);
        script.insert(script.node(0), ALL, ROWS);
        List<SimulatedNode> rack = List.of(script.node(4), script.node(5));
        for (int i = 0; i < rack.size(); i++) {
            rack.get(i).settings.put("node_name", "db-" + i);
            rack.get(i).shutDown();
            script.startAll();
        }
        return rack;
    }

    private static void assertRackIsComplete(Script script, SimulatedNode... rack) {
        script.await(
                "each node serves or exits",
                180,
                () ->
                        Stream.of(rack)
                                .allMatch(node -> node.isServing() || !node.lastExit().isEmpty()));
        assertThat(rack).extracting(SimulatedNode::lastExit).containsOnly("");
        assertThat(script.cluster.state().nodes()).hasSize(6);
        assertThat(IntStream.range(0, ROWS))
                .allMatch(k -> Stream.of(rack).allMatch(node -> script.finds(node, ONE, k)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 20})
    void twoWipedNodesOfARackSwapAddresses(int secondsApart, Script script) {
        List<SimulatedNode> lost = startRacks(script);
        lost.forEach(script.cluster::forget);
        SimulatedNode first = startEmpty(script, lost.get(1), "db-0", true);
        script.sleep(secondsApart * SECOND);
        SimulatedNode second = startEmpty(script, lost.get(0), "db-1", true);
        assertRackIsComplete(script, first, second);
        assertThat(lost).noneMatch(SimulatedNode::isMember);
    }

    @Test
    void theNodeThatHadTheAddressStaysAMember(Script script) {
        List<SimulatedNode> rack = startRacks(script);
        rack.forEach(script.cluster::forget);
        SimulatedNode successor = startEmpty(script, rack.get(1), "db-0", true);
        script.await("the successor serves", 120, successor::isServing);
        assertThat(rack).filteredOn(SimulatedNode::isMember).containsExactly(rack.get(1));
        assertRackIsComplete(script, successor, startEmpty(script, rack.get(1), "db-1", false));
    }

    @Test
    void oneOtherReplicaIsRequiredAndSufficient(Script script) {
        SimulatedNode lost = start(script, 3);
        for (int factor = 1; factor <= 2; factor++) {
            script.define(
                    "CREATE KEYSPACE rf%s WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': %s}"
                            .formatted(factor, factor),
                    "CREATE TABLE rf%s.t (k int PRIMARY KEY)".formatted(factor));
        }
        script.cluster.forget(lost);
        SimulatedNode successor = startEmpty(script, lost, "db-2", false);
        script.sleep(30 * SECOND);
        assertThat(script.notices(successor))
                .anyMatch(line ->
                        line.contains("last available replica of some rows of table rf1.t."));
        script.define("DROP KEYSPACE rf1");
        assertReplaced(script, lost, successor);
    }

    @Test
    void aSingleSeedFoundsNoEmptyCluster(Script script) {
        SimulatedNode lost = start(script, 1);
        SimulatedNode seed = script.cluster.addReplacement(lost, false);
        seed.settings.putAll(
                Map.of(
                        "replace_address",
                        "",
                        "seeds",
                        seed.address(),
                        "may_found_cluster",
                        "false"));
        seed.start();
        script.await(
                "the seed exits",
                30,
                () -> seed.lastExit().contains("Refusing to found an empty cluster"));
        script.cluster.forget(seed);
    }
}
