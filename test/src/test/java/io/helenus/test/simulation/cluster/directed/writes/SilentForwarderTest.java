package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Node 0 is alone in its data centre, and another has three replicas. One fails, and no failure detector knows yet.
@ExtendWith(Directed.class)
final class SilentForwarderTest {
    private static final Map<String, Integer> SIZES = Map.of("dc1", 1, "dc2", 3);
    private static final int WRITES = 90;
    private static final String UPDATE = "UPDATE kv SET v = ? WHERE k = 0";

    enum Fault {
        HANGS,
        EXITS,
        LOSES_POWER
    }

    private static void hang(SimulatedNode node) {
        node.process().pause(10 * SECOND);
    }

    private static List<Response> write(Script script, int coordinator, ConsistencyLevel level) {
        var sent =
                IntStream.range(0, WRITES)
                        .mapToObj(v -> script.send(script.node(coordinator), level, UPDATE, v))
                        .toList();
        return sent.stream().map(CompletableFuture::join).toList();
    }

    @ParameterizedTest
    @CsvSource({"HANGS, QUORUM, 1", "EXITS, QUORUM, 2", "LOSES_POWER, EACH_QUORUM, 3"})
    void noWriteFails(Fault fault, ConsistencyLevel level, int remote, Script script) {
        script.start(SIZES);
        switch (fault) {
            case HANGS -> hang(script.node(remote));
            case EXITS -> script.node(remote).kill();
            case LOSES_POWER -> script.node(remote).losePower();
        }
        assertThat(write(script, 0, level)).allMatch(Response::isOk);
    }

    @Test
    void noCommitOfAnLwtFails(Script script) {
        script.start(SIZES);
        hang(script.node(1));
        for (int v = 0; v < 10; v++) {
            assertThat(script.execute(script.node(0), QUORUM, UPDATE + " IF v != -1", v))
                    .hasToString("[[true]]");
        }
    }

    /// The client has its response long before, and no hint makes up for a write that is not forwarded.
    @Test
    void remoteReplicasGetLocalWrites(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(SIZES);
        hang(script.node(1));
        for (int v = 0; v < 10; v++) {
            script.execute(script.node(0), LOCAL_QUORUM, UPDATE, v);
            script.sleep(SECOND / 2);
            for (SimulatedNode remote : script.nodes().subList(2, 4)) {
                assertThat(script.value(remote, ONE, Script.SELECT, 0)).isEqualTo(v);
            }
        }
    }

    @Test
    void aSlowForwarderIsAvoided(Script script) {
        script.start(SIZES);
        hang(script.node(1));
        write(script, 0, QUORUM);
        List<Host> forwarders = new ArrayList<>();
        script.faults.observe(frame -> {
            if (frame.hasRoute() && frame.from().equals(script.node(0).host)) {
                forwarders.add(frame.to());
            }
        });
        write(script, 0, QUORUM);
        assertThat(forwarders).hasSize(WRITES).doesNotContain(script.node(1).host);
    }

    @Test
    void aTimeoutNeverReportsEnoughResponses(Script script) {
        script.start(SIZES);
        hang(script.node(0));
        assertThat(write(script, 1, EACH_QUORUM))
                .map(Response::toString)
                .containsOnly(
                        "WRITE_TIMEOUT SIMPLE: Operation timed out - received only 2 responses.");
    }
}
