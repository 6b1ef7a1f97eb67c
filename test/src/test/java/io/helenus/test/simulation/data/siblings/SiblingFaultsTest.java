package io.helenus.test.simulation.data.siblings;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static io.helenus.test.simulation.data.siblings.SiblingClients.context;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The shopping cart of the Dynamo paper, on five nodes with replication factor 3. Items are letters.
@ExtendWith(SilentNodes.class)
final class SiblingFaultsTest {
    private static final int CART = 1;
    private static final String TABLE =
            "CREATE TABLE carts (id int PRIMARY KEY, items set<text>) WITH conflict_resolution = 'siblings'";

    private final Operator.Script script = new Operator.Script(1, 5, TABLE);
    private final DataCluster cluster = script.cluster;
    private final List<DataNode> replicas = cluster.replicas(CART);
    private final List<DataNode> others =
            cluster.nodes.stream().filter(node -> !replicas.contains(node)).toList();

    /// @param items the union over all siblings
    private record Cart(Set<String> items, int siblings, String context) {}

    private Cart read(DataNode node, ConsistencyLevel level) {
        String select =
                "SELECT items['a'], items['b'], items['c'], items['d'], context() FROM carts WHERE id = ?";
        Answer answer = script.client.read(node, Query.of(level, select, CART));
        Set<String> items = new TreeSet<>();
        for (long[] sibling : answer.rows()) {
            for (int i = 0; i < sibling.length - 1; i++) {
                if (sibling[i] != Answer.NULL) {
                    items.add(Character.toString((int) sibling[i]));
                }
            }
        }
        return new Cart(items, answer.rows().size(), context(answer));
    }

    private static Query write(ConsistencyLevel level, Set<String> items, String context) {
        String set = items.stream().collect(Collectors.joining("', '", "{'", "'}"));
        return Query.of(
                level,
                "UPDATE carts USING CONTEXT %s SET items = %s WHERE id = %d"
                        .formatted(context, set, CART));
    }

    /// Reads the cart, merges its siblings, and writes it back with one more item.
    private void add(DataNode node, ConsistencyLevel level, String item) {
        Cart cart = read(node, level);
        cart.items().add(item);
        script.client.read(node, write(level, cart.items(), cart.context()));
    }

    private void writeWithoutContext(DataNode node, ConsistencyLevel level, String item) {
        script.client.read(node, write(level, Set.of(item), "null"));
    }

    private void awaitHints() {
        script.startAll();
        cluster.await(
                "hints are replayed",
                300,
                () -> cluster.nodes.stream().allMatch(node -> process(node).hasNoHints()));
    }

    @Test
    void itemsAddedOnBothSidesOfAPartitionAreAllKept() {
        DataNode isolated = replicas.getFirst();
        add(isolated, ALL, "a");
        for (DataNode node : cluster.nodes) {
            cluster.network.block(node.index, isolated.index);
            cluster.network.block(isolated.index, node.index);
        }
        isolated.setClock(-400_000); // its later write would lose by timestamp
        add(replicas.get(1), QUORUM, "b");
        add(isolated, ONE, "c");
        cluster.network.healAll();
        cluster.simulation.runFor(SECOND);
        awaitHints();

        for (DataNode replica : replicas) {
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
    void writesSucceedAtAnyAndWithASloppyQuorumWhileAllReplicasAreDown() {
        add(replicas.getFirst(), ALL, "a");
        String context = read(others.getFirst(), ALL).context();
        replicas.forEach(script::stop);
        assertThat(script.client.failure(others.getFirst(), write(QUORUM, Set.of("d"), context)))
                .isInstanceOf(CqlException.Unavailable.class);
        script.client.read(others.getFirst(), write(ANY, Set.of("b"), context));
        cluster.schema.apply("ALTER KEYSPACE k WITH sloppy_quorum = true");
        cluster.simulation.runFor(3 * SECOND);
        script.client.read(others.getLast(), write(QUORUM, Set.of("c"), context));
        awaitHints();

        assertThat(read(replicas.getFirst(), ALL).items()).containsExactly("b", "c");
        add(replicas.getFirst(), ALL, "d");
        assertThat(read(replicas.getLast(), ONE).siblings()).isEqualTo(1);
    }

    @Test
    void readRepairCopiesSiblingsAndSupersedesOldVersions() {
        script.disableHints();
        DataNode stale = replicas.getFirst();
        add(stale, ALL, "a");
        script.stop(stale);
        add(replicas.get(1), QUORUM, "b");
        writeWithoutContext(replicas.get(2), QUORUM, "c");
        script.startAll();
        assertThat(read(stale, ONE).items()).containsExactly("a");

        Cart repaired = read(stale, ALL);
        assertThat(repaired.siblings()).isEqualTo(2);
        assertThat(read(stale, ONE)).isEqualTo(repaired);
    }

    @Test
    void aLeaderThatLosesItsCommitLogTailDoesNotCoverTheLostVersion() {
        DataNode leader = replicas.getFirst();
        writeWithoutContext(leader, ALL, "a");
        script.flushAll();
        // A power cut keeps a random part of what is not synced.
        for (int tries = 0; ; tries++) {
            assertThat(tries).isLessThan(20);
            writeWithoutContext(leader, ALL, "b");
            leader.kill(true);
            script.startAll();
            if (read(leader, ONE).siblings() == 1 + tries) {
                break;
            }
        }
        writeWithoutContext(leader, ALL, "c");
        script.client.read(leader, write(ALL, Set.of("d"), read(leader, ONE).context()));
        assertThat(read(leader, ALL).items()).containsExactly("b", "d");
    }

    /// The node may have dropped the range, and streamed it back without one of its own versions.
    @Test
    void aLeaderUsesANewActorAfterThePlacementHasChanged() {
        DataNode leader = replicas.getFirst();
        add(leader, ALL, "a");
        int oneActor = read(leader, ALL).context().length();
        add(leader, ALL, "b");
        assertThat(read(leader, ALL).context()).hasSize(oneActor);
        for (int factor : new int[] {1, 3}) {
            script.beginAlter(factor);
            script.awaitMovement();
        }
        add(leader, ALL, "c");
        Cart cart = read(leader, ALL);
        assertThat(cart.context()).hasSizeGreaterThan(oneActor);
        assertThat(cart.siblings()).isEqualTo(1);
        assertThat(cart.items()).containsExactly("a", "b", "c");
    }

    @Test
    void aNewReplicaGetsSiblingsAndTombstonesByStreaming() {
        add(replicas.getFirst(), ALL, "a");
        script.flushAll();
        add(replicas.get(1), ALL, "b");
        writeWithoutContext(replicas.get(2), ALL, "c");
        Cart before = read(replicas.getFirst(), ALL);
        script.beginAlter(5);
        script.awaitMovement();
        assertThat(read(others.getFirst(), ONE)).isEqualTo(before);
    }
}
