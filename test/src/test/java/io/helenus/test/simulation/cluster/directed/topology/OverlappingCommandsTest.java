package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A topology operation meets the effect of another command.
@Tag("ci")
@ExtendWith(Directed.class)
final class OverlappingCommandsTest {
    private static final int ROWS = 20;

    @Test
    void aDrainedNodeDoesNotBeginADecommission(Script script) {
        script.start(3);
        script.topology.alter(2);
        script.post(script.node(2), "/v1/drain");

        var command = script.topology.beginDecommission(script.node(2));

        script.await("the command ends", 120, command::isDone);
        assertThat(command.join().error()).contains("drained", "restart");
        assertThat(script.cluster.isStable()).isTrue();
    }

    @Test
    void aNodeWhoseResumedDecommissionWaitsTakesARemovalOver(Script script) {
        script.start(Map.of("dc0", 1, "dc1", 5));
        script.topology.alter(2);
        SimulatedNode coordinator = script.node(0);
        List<SimulatedNode> others =
                script.nodes().stream()
                        .skip(1)
                        .sorted(Comparator.comparing(SimulatedNode::hostId))
                        .toList();
        SimulatedNode leaving = others.getFirst();
        SimulatedNode dead = others.getLast();
        try (var _ = script.faults.drop(Verb.FETCH_ROWS)) {
            var _ = script.topology.beginDecommission(leaving);
            script.sleep(5 * SECOND);
            script.stop(leaving);
            script.startAll();
            script.sleep(10 * SECOND);
            var _ = script.topology.beginRemovenode(dead);
            script.sleep(10 * SECOND);
            script.stop(coordinator);
        }

        script.await("both operations end", 120, () -> !dead.isMember() && !leaving.isMember());
    }

    @Test
    void aRebuildThatOutlastsTheCleanupBringsNoDeletedRowsBack(Script script) {
        script.disableHints();
        script.start(3, "ALTER TABLE kv WITH gc_grace_seconds = 1");
        SimulatedNode rebuilt = script.node(2);
        script.stop(rebuilt);
        for (int files = 0; files < 2; files++) {
            script.insert(script.node(0), QUORUM, ROWS);
            script.postAll("/v1/flush");
        }
        script.startAll();
        var slow =
                script.faults.filter(frame ->
                        frame.isResponseTo(Verb.STREAM_READ) ? 19 * SECOND : MessageFilter.DELIVER);
        var rebuild = script.fork(() -> script.post(rebuilt, "/v1/rebuild"));
        script.sleep(20 * SECOND);
        slow.close();
        script.topology.alter(1);
        var _ = rebuild.join();
        for (int k = 0; k < ROWS; k++) {
            script.execute(ALL, "DELETE FROM kv WHERE k = ?", k);
        }
        script.postAll("/v1/flush");
        script.sleep(30 * SECOND);
        script.postAll("/v1/compact");

        script.topology.alter(3);

        assertThat(script.execute(ALL, "SELECT k FROM kv")).isEmpty();
    }
}
