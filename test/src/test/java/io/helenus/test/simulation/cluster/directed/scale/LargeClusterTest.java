package io.helenus.test.simulation.cluster.directed.scale;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Messages and balancing in a growing cluster. `-Dhelenus.directed.nodes=N` sets its final size.
@Tag("ci")
@ExtendWith(Directed.class)
final class LargeClusterTest {
    private static final int FIRST_NODES = 8;
    private static final int NODES =
            Integer.getInteger(
                    "helenus.directed.nodes", Boolean.getBoolean("helenus.thorough") ? 40 : 16);
    private static final int IDLE_SECONDS = 10;
    private static final int ROWS_PER_NODE = 60;

    /// Above the rate from which a node counts as overloaded.
    private static final int REQUESTS_PER_SECOND = 1_500;

    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (?, ?)";

    private final Map<Verb, Integer> sent = new EnumMap<>(Verb.class);

    @Test
    void messagesPerNodeGrowAtMostWithTheLogarithm(Script script) {
        script.faults.observe(frame -> sent.merge(frame.verb(), 1, Integer::sum));
        script.settings.put("auto_repair_enabled", "true");
        script.start(FIRST_NODES);
        script.settings.put("seeds", script.node(0).address());
        double first = idleRate(script);
        for (int size = FIRST_NODES; size < NODES; ) {
            size = Math.min(NODES, 5 * size);
            growTo(script, size);
            assertThat(idleRate(script)).isLessThan(first * Math.log(size) / Math.log(FIRST_NODES));
        }
        assertConsumersShareRounds(script);
    }

    /// The new nodes join as a group.
    private static void growTo(Script script, int size) {

        while (script.nodes().size() < size) {
            script.topology.beginBootstrap();
            script.sleep(SECOND / 20);
        }
        script.await("the nodes join", 300, () -> script.cluster.serving().size() == size);
        script.topology.awaitMovement();
    }

    @Test
    @Tag("thorough")
    void onlySustainedLoadOnARangeMovesData(Script script) {
        script.faults.observe(frame -> sent.merge(frame.verb(), 1, Integer::sum));
        script.settings.putAll(
                Map.of("auto_balance", "true", "auto_balance_interval", "2s", "num_tokens", "8"));
        script.start(FIRST_NODES);
        script.settings.put("seeds", script.node(0).address());
        growTo(script, NODES);
        double _ = idleRate(script);
        script.define(
                "CREATE TABLE wide (k int PRIMARY KEY, v text) WITH compression = {'enabled': false}");
        for (int batch = 0; batch < ROWS_PER_NODE; batch++) {
            var writes =
                    IntStream.range(batch * NODES, (batch + 1) * NODES)
                            .mapToObj(k ->
                                    script.send(
                                            script.node(0),
                                            QUORUM,
                                            "INSERT INTO wide (k, v) VALUES (?, ?)",
                                            k,
                                            "x".repeat(2_000)))
                            .toList();
            assertThat(writes).allMatch(write -> write.join().isOk());
        }
        script.postAll("/v1/flush");
        Placement before = placement(script);
        List<int[]> ranges =
                IntStream.range(0, 3)
                        .mapToObj(i -> keysOfTwoRanges(before, 1 + i * before.rangeCount() / 3))
                        .toList();

        read(script, new int[] {0}, 30);
        assertThat(notices(script)).contains("is hot, and moving it would not help");
        for (int i = 0; i < 6; i++) {
            read(script, ranges.get(i % 3), 4);
        }
        assertThat(script.cluster.isStable()).isTrue();
        assertThat(RangeMovement.between(before, placement(script)))
                .as("for a single key and an oscillating load")
                .isEmpty();

        int[] hot = ranges.getFirst();
        for (int second = 0; second < 40 && script.cluster.isStable(); second++) {
            read(script, hot, 1);
        }
        script.topology.awaitMovement();
        Placement after = placement(script);
        double moved =
                RangeMovement.between(before, after).stream()
                                .mapToDouble(each -> each.range().share() * each.gained().size())
                                .sum()
                        / 3
                        * NODES;
        System.out.printf(
                "%d nodes: the busiest had %.2f of the requests and has %.2f; %.2f times a node's data moved%n",
                NODES, busiest(before, hot), busiest(after, hot), moved);
        assertThat(busiest(after, hot) * REQUESTS_PER_SECOND)
                .as("below the rate that counts as overload")
                .isLessThan(1_000);
        assertThat(moved).as("in units of a node's data").isLessThan(4);
        assertThat(script.value(script.node(0), QUORUM, "SELECT count(*) FROM wide"))
                .isEqualTo((long) ROWS_PER_NODE * NODES);
    }

    private static Placement placement(Script script) {
        ClusterState state = script.cluster.state();
        return Placement.of(
                state.ring(),
                state.schema().keyspace(SimulatedCluster.KEYSPACE).replication().onRing());
    }

    private static long token(int key) {
        return Murmur3Token.of(
                ByteBuffer.allocate(Integer.BYTES).putInt(key).array(), 0, Integer.BYTES);
    }

    private static int[] keysOfTwoRanges(Placement placement, int first) {
        long left = placement.range(first).left();
        long right = placement.range(first + 1).right();
        return IntStream.iterate(0, key -> key + 1)
                .filter(key -> token(key) > left && token(key) <= right)
                .limit(1_000)
                .toArray();
    }

    /// The largest share of the keys that one node replicates.
    private static double busiest(Placement placement, int[] keys) {
        var counts =
                IntStream.of(keys)
                        .boxed()
                        .flatMap(key -> placement.natural(token(key)).members().stream())
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        return (double) Collections.max(counts.values()) / keys.length;
    }

    private static void read(Script script, int[] keys, int seconds) {
        int clients = 50;
        long start = script.world.now();
        IntStream.range(0, clients)
                .mapToObj(client ->
                        script.fork(() -> {
                            for (int i = client; i < seconds * REQUESTS_PER_SECOND; i += clients) {
                                script.sleep(
                                        Math.max(
                                                0,
                                                start
                                                        + i * SECOND / REQUESTS_PER_SECOND
                                                        - script.world.now()));
                                script.execute(
                                        script.node(0), ONE, Script.SELECT, keys[i % keys.length]);
                            }
                            return client;
                        }))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static String notices(Script script) {
        return script.nodes().stream()
                .flatMap(node -> script.notices(node).stream())
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private double idleRate(Script script) {
        script.sleep(IDLE_SECONDS * SECOND);
        sent.clear();
        script.sleep(IDLE_SECONDS * SECOND);
        int nodes = script.nodes().size();
        double rate =
                sent.values().stream().mapToDouble(count -> count).sum() / nodes / IDLE_SECONDS;
        System.out.printf(
                "%d idle nodes: %.1f messages per node and second %s%n", nodes, rate, sent);
        assertThat(script.nodes())
                .allMatch(node ->
                        script.sees(node, script.nodes().getLast())
                                && script.sees(script.node(0), node));
        return rate;
    }

    private void assertConsumersShareRounds(Script script) {
        script.define("CREATE TABLE fed (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}");
        int _ = writeAndPoll(script, 1); // opens the connections
        int shared = writeAndPoll(script, 2);
        try (var _ = script.faults.fail(frame -> frame.verb() == Verb.CHANGE_HORIZON)) {
            int separate = writeAndPoll(script, 3);
            System.out.printf(
                    "%d consumers: %d drain messages with a leader, %d without%n",
                    FIRST_NODES, shared, separate);
            assertThat(shared).isPositive().isLessThanOrEqualTo(separate / 4);
        }
    }

    /// Polls through several coordinators at once, and returns the number of drain messages.
    private int writeAndPoll(Script script, int rows) {
        script.execute(QUORUM, INSERT, rows, rows);
        sent.clear();
        var polls =
                script.nodes().stream()
                        .limit(FIRST_NODES)
                        .map(node ->
                                script.fork(() ->
                                        script.execute(
                                                node, QUORUM, "SELECT v FROM CHANGES OF fed")))
                        .toList();
        polls.forEach(poll -> assertThat(poll.join()).hasSize(rows));
        return sent.get(Verb.CHANGE_DRAIN);
    }
}
