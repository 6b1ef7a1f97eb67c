package io.helenus.test.simulation.cluster.directed.scale;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Counts the messages of a growing cluster. `-Dhelenus.directed.nodes=N` sets its final size.
@Tag("ci")
@ExtendWith(Directed.class)
final class LargeClusterTest {
    private static final int FIRST_NODES = 8;
    private static final int NODES =
            Integer.getInteger(
                    "helenus.directed.nodes", Boolean.getBoolean("helenus.thorough") ? 40 : 16);
    private static final int IDLE_SECONDS = 10;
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
            script.define("DROP TABLE kv"); // so that nodes join without streaming
            while (script.nodes().size() < size) {
                script.awaitMoment("a node joins", script.topology.beginBootstrap()::isServing);
            }
            script.define("CREATE TABLE kv (k int PRIMARY KEY, v int)");
            assertThat(idleRate(script)).isLessThan(first * Math.log(size) / Math.log(FIRST_NODES));
        }
        assertConsumersShareRounds(script);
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
