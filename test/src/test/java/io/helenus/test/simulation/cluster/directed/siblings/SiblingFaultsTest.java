package io.helenus.test.simulation.cluster.directed.siblings;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The shopping cart of the Dynamo paper, on five nodes with replication factor 3.
@ExtendWith(Directed.class)
final class SiblingFaultsTest {
    private static final int CART = 1;
    private static final String WRITE =
            "UPDATE carts USING CONTEXT ? SET items = ? WHERE id = " + CART;

    /// @param items the union over all siblings
    private record Cart(Set<Object> items, int siblings, @Nullable ByteBuffer context) {}

    private Script script;
    private List<SimulatedNode> replicas;
    private List<SimulatedNode> others;

    private void start(Script started) {
        script = started;
        script.start(
                5,
                "CREATE TABLE carts (id int PRIMARY KEY, items set<text>) WITH conflict_resolution = 'siblings'");
        replicas = script.topology.replicas(CART);
        others = script.nodes().stream().filter(node -> !replicas.contains(node)).toList();
    }

    private Cart read(SimulatedNode node, ConsistencyLevel level) {
        var rows =
                script.execute(
                        node, level, "SELECT items, context() FROM carts WHERE id = ?", CART);
        Set<Object> items = new TreeSet<>();
        rows.forEach(row -> items.addAll((Set<?>) row.getFirst()));
        return new Cart(
                items, rows.size(), rows.isEmpty() ? null : (ByteBuffer) rows.getFirst().getLast());
    }

    /// Reads the cart, merges its siblings, and writes it back with one more item.
    private void add(SimulatedNode node, ConsistencyLevel level, String item) {
        Cart cart = read(node, level);
        cart.items().add(item);
        script.execute(node, level, WRITE, cart.context(), cart.items());
    }

    private void write(
            SimulatedNode node, ConsistencyLevel level, String item, @Nullable ByteBuffer context) {
        script.execute(node, level, WRITE, context, Set.of(item));
    }

    private void awaitHints() {
        script.startAll();
        script.await(
                "hints are replayed",
                300,
                () ->
                        script.nodes().stream()
                                .allMatch(node ->
                                        script.get(node, "/v1/hints").items("pending").isEmpty()));
    }

    @Test
    void itemsAddedOnBothSidesOfAPartitionAreAllKept(Script script) {
        start(script);
        SimulatedNode isolated = replicas.getFirst();
        add(isolated, ALL, "a");
        try (var _ = script.faults.isolate(isolated)) {
            isolated.host.setClockError(-400 * MILLI); // its later write would lose by timestamp
            add(replicas.get(1), QUORUM, "b");
            add(isolated, ONE, "c");
            script.sleep(SECOND);
        }
        awaitHints();
        for (SimulatedNode replica : replicas) {
            Cart cart = read(replica, ONE);
            assertThat(cart.siblings()).isEqualTo(2);
            assertThat(cart.items()).containsExactly("a", "b", "c");
        }
        add(others.getFirst(), QUORUM, "d");
        Cart merged = read(isolated, QUORUM);
        assertThat(merged.siblings()).isEqualTo(1);
        assertThat(merged.items()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void writesSucceedAtAnyAndWithASloppyQuorumWhileAllReplicasAreDown(Script script) {
        start(script);
        add(replicas.getFirst(), ALL, "a");
        ByteBuffer context = read(others.getFirst(), ALL).context();
        replicas.forEach(script::stop);
        assertThat(script.failure(others.getFirst(), QUORUM, WRITE, context, Set.of("d")).code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
        write(others.getFirst(), ANY, "b", context);
        script.startAll(); // a schema change needs a majority
        script.define("ALTER KEYSPACE ks WITH sloppy_quorum = true");
        replicas.forEach(script::stop);
        write(others.getLast(), QUORUM, "c", context);
        awaitHints();
        assertThat(read(replicas.getFirst(), ALL).items()).containsExactly("b", "c");
        add(replicas.getFirst(), ALL, "d");
        assertThat(read(replicas.getLast(), ONE).siblings()).isEqualTo(1);
    }

    @Test
    void readRepairCopiesSiblingsAndSupersedesOldVersions(Script script) {
        script.settings.put("hinted_handoff_enabled", "false");
        start(script);
        SimulatedNode stale = replicas.getFirst();
        add(stale, ALL, "a");
        script.stop(stale);
        add(replicas.get(1), QUORUM, "b");
        write(replicas.get(2), QUORUM, "c", null);
        script.startAll();
        assertThat(read(stale, ONE).items()).containsExactly("a");
        Cart repaired = read(stale, ALL);
        assertThat(repaired.siblings()).isEqualTo(2);
        assertThat(read(stale, ONE)).isEqualTo(repaired);
    }

    /// A replica misses one version, gets a later one from the same leader or leads it itself, and is read at `ONE`.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aContextDoesNotCoverAMissedVersion(boolean hasSameLeader, Script script) {
        start(script);
        SimulatedNode leader = replicas.getFirst();
        SimulatedNode stale = replicas.getLast();
        add(leader, ALL, "a");
        add(leader, ALL, "a");
        try (var _ = script.faults.drop(Verb.WRITE)) {
            write(leader, ONE, "b", null);
            script.sleep(100 * MILLI);
        }
        write(hasSameLeader ? leader : stale, ALL, "c", null);
        Cart seen = read(stale, ONE);
        assertThat(seen.items()).containsExactly("a", "c");
        write(stale, ALL, "d", seen.context());
        assertThat(read(leader, ALL).items()).containsExactly("b", "d");
    }

    @Test
    void aLeaderThatLosesItsCommitLogTailDoesNotCoverTheLostVersion(Script script) {
        script.usePeriodicCommitLog();
        start(script);
        SimulatedNode leader = replicas.getFirst();
        write(leader, ALL, "a", null);
        script.postAll("/v1/flush");
        write(leader, ALL, "b", null);
        leader.disk.loseAllUnsynced();
        leader.losePower();
        try (var _ = script.faults.failRemoteReads(leader)) {
            script.startAll();
            assertThat(read(leader, ONE).items()).containsExactly("a");
            write(leader, ALL, "c", null);
            write(leader, ALL, "d", read(leader, ONE).context());
        }
        assertThat(read(leader, ALL).items()).containsExactly("b", "d");
    }

    /// The node may have dropped the range, and streamed it back without one of its own versions.
    @Test
    void aLeaderUsesANewActorAfterThePlacementHasChanged(Script script) {
        start(script);
        SimulatedNode leader = replicas.getFirst();
        add(leader, ALL, "a");
        int oneActor = read(leader, ALL).context().remaining();
        add(leader, ALL, "b");
        assertThat(read(leader, ALL).context().remaining()).isEqualTo(oneActor);
        script.topology.alter(1);
        script.topology.alter(3);
        add(leader, ALL, "c");
        Cart cart = read(leader, ALL);
        assertThat(cart.context().remaining()).isGreaterThan(oneActor);
        assertThat(cart.siblings()).isEqualTo(1);
        assertThat(cart.items()).containsExactly("a", "b", "c");
    }

    @Test
    void aNewReplicaGetsSiblingsAndTombstonesByStreaming(Script script) {
        start(script);
        add(replicas.getFirst(), ALL, "a");
        script.postAll("/v1/flush");
        add(replicas.get(1), ALL, "b");
        write(replicas.get(2), ALL, "c", null);
        Cart before = read(replicas.getFirst(), ALL);
        script.topology.alter(5);
        assertThat(read(others.getFirst(), ONE)).isEqualTo(before);
    }
}
