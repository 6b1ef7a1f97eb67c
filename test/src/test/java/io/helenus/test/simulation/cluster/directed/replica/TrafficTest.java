package io.helenus.test.simulation.cluster.directed.replica;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The bytes that cross racks and data centres. With two racks, nodes 0 and 2 share one.
@ExtendWith(Directed.class)
final class TrafficTest {
    private static final String TEXTS = "CREATE TABLE texts (k int PRIMARY KEY, v text)";
    private static final String INSERT_TEXT = "INSERT INTO texts (k, v) VALUES (0, ?)";
    private static final String SENT =
            "SELECT labels, value FROM system_views.metrics WHERE name = 'helenus_internode_sent_bytes_total'";

    private static double sent(Script script, SimulatedNode node, String purpose, String distance) {
        return script.execute(node, ONE, SENT).stream()
                .filter(row ->
                        row.toString().contains(purpose) && row.toString().contains(distance))
                .mapToDouble(row -> ((Number) row.getLast()).doubleValue())
                .sum();
    }

    private static List<Host> senders(Script script, Predicate<MessageFilter.Frame> isCounted) {
        List<Host> senders = new ArrayList<>();
        script.faults.observe(frame -> {
            if (isCounted.test(frame)) {
                senders.add(frame.from());
            }
        });
        return senders;
    }

    @ParameterizedTest
    @CsvSource({"all, 0", "rack, 1", "dc, 2", "none, 3"})
    void theSettingSelectsTheCompressedDistances(
            String setting, int plainDistances, Script script) {
        script.cluster.racks = 2;
        script.settings.put("internode_compression", setting);
        script.cluster.segmentBytes = 1 << 20;
        script.start(Map.of("dc1", 3, "dc2", 1), TEXTS);
        script.execute(script.node(0), ALL, INSERT_TEXT, "small".repeat(2_000));
        script.execute(script.node(0), ALL, INSERT_TEXT, "large".repeat(14_000));
        List<String> distances = List.of("same_rack", "other_rack", "other_datacenter");
        for (int i = 0; i < distances.size(); i++) {
            double least = i < plainDistances ? 80_000 : 1;
            assertThat(sent(script, script.node(0), "write", distances.get(i)))
                    .as(distances.get(i))
                    .isBetween(least, least + 1_000);
        }
    }

    @Test
    void aNodeWithoutCompressionReceivesNone(Script script) {
        script.cluster.racks = 2;
        script.start(2, TEXTS);
        script.stop(script.node(1));
        script.execute(script.node(0), ONE, INSERT_TEXT, "small".repeat(2_000));
        script.settings.put("internode_compression", "none");
        script.startAll();
        script.awaitReplay();
        assertThat(sent(script, script.node(0), "hint", "other_rack")).isGreaterThan(10_000);
        assertThat(sent(script, script.node(0), "write", "other_rack")).isZero();
    }

    @Test
    void writesCrossToAnotherDataCentreOnce(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 3), Script.COUNTERS);
        SimulatedNode local = script.node(0);
        List<Host> crossings =
                senders(
                        script,
                        frame -> frame.isRequest(Verb.WRITE) && frame.from().equals(local.host));
        script.execute(local, ALL, Script.INSERT, 1, 1);
        script.execute(local, ALL, "UPDATE counts SET n = n + 1 WHERE p = 0");
        assertThat(crossings).hasSize(2);
    }

    @Test
    void batchlogReplayCrossesOnce(Script script) {
        script.disableHints();
        script.start(Map.of("dc1", 1, "dc2", 3));
        SimulatedNode local = script.node(0);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.failure(
                    local,
                    ALL,
                    "BEGIN BATCH UPDATE kv SET v = 1 WHERE k = 1; UPDATE kv SET v = 2 WHERE k = 2; APPLY BATCH");
        }
        List<Host> direct =
                senders(script, frame -> frame.isRequest(Verb.WRITE) && !frame.hasRoute());
        script.awaitReplay();
        assertThat(direct).isEmpty();
        assertThat(script.nodes()).allMatch(node -> script.finds(node, ONE, 2));
    }

    @Test
    void aRebuildStreamsWithinTheRack(Script script) {
        startWithStaleNode(script);
        List<Host> sources = senders(script, frame -> frame.isResponseTo(Verb.STREAM_READ));
        script.post(script.node(0), "/v1/rebuild");
        assertThat(sources).containsOnly(script.node(2).host);
        assertThat(sent(script, script.node(2), "streaming", "same_rack")).isPositive();
    }

    @Test
    void repairReadsRowsWithinTheRack(Script script) {
        startWithStaleNode(script);
        List<Host> sources =
                senders(
                        script,
                        frame -> frame.isResponseTo(Verb.READ) && frame.payloadBytes() > 200);
        repair(script);
        assertThat(sources).containsOnly(script.node(2).host);
        assertThat(sent(script, script.node(2), "read", "same_rack")).isZero();
        assertThat(script.execute(script.node(0), ONE, "SELECT k FROM kv")).hasSize(100);
    }

    @Test
    void repairReadsAReplicaThatHasChangedSinceItsScan(Script script) {
        script.disableHints();
        script.start(3);
        script.writeOnlyTo(script.node(0), Script.INSERT, 1, 1);
        script.sleep(5 * SECOND);
        List<Host> confirming = new ArrayList<>();
        script.faults.filter(frame -> {
            if (!frame.isRequest(Verb.READ_DIGEST)) {
                return MessageFilter.DELIVER;
            }
            confirming.add(frame.to());
            return SECOND;
        });
        var update =
                script.fork(() -> {
                    script.awaitMoment("a digest is requested", () -> !confirming.isEmpty());
                    SimulatedNode replica =
                            script.node(confirming.contains(script.node(1).host) ? 1 : 2);
                    script.writeOnlyTo(replica, Script.INSERT, 1, 2);
                    return replica;
                });
        repair(script);
        assertThat(update).isDone();
        for (SimulatedNode node : script.nodes()) {
            assertThat(script.value(node, ONE, Script.SELECT, 1)).isEqualTo(2);
        }
    }

    private static void repair(Script script) {
        script.post(script.node(0), "/v1/repair");
    }

    private static void startWithStaleNode(Script script) {
        script.cluster.racks = 2;
        script.disableHints();
        script.start(3);
        script.stop(script.node(0));
        script.insert(script.node(1), ONE, 100);
        script.startAll();
    }
}
