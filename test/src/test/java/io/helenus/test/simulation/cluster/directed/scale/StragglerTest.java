package io.helenus.test.simulation.cluster.directed.scale;

import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A bootstrap while a live node of another data centre applies no metadata changes.
@ExtendWith(Directed.class)
final class StragglerTest {
    private static final int ROWS = 20;

    @Test
    void aBootstrapProceedsOnlyOnceTheStragglerIsFenced(Script script) {
        script.start(Map.of("dc1", 3, "dc2", 1));
        SimulatedNode straggler = script.node(3);
        SimulatedNode joining;
        try (var _ =
                script.faults.drop(frame ->
                        frame.verb() == Verb.METADATA && frame.to().equals(straggler.host))) {
            try (var _ = script.faults.drop(Verb.EPOCH_FENCE)) {
                joining = script.topology.beginBootstrap();
                script.sleep(100 * SECOND);
                assertThat(joining.isServing()).isFalse();
                script.insert(straggler, QUORUM, ROWS); // by the old ring
            }
            script.await("the bootstrap ends", 120, joining::isServing);
            assertFenced(script, straggler);
            straggler.kill();
            straggler.start();
            script.cluster.awaitServing();
            assertFenced(script, straggler);
        }
        script.topology.awaitMovement();
        script.awaitAllUp();
        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(joining, ONE, k));
        script.insert(straggler, QUORUM, ROWS);
    }

    @Test
    void aNodeWithAStalledDiskIsFencedAndSendsNoWrites(Script script) {
        script.start(Map.of("dc1", 3, "dc2", 1));
        SimulatedNode straggler = script.node(3);
        var lostWrites = script.faults.drop(Verb.WRITE);
        script.insert(straggler, ONE, 1);
        script.sleep(15 * SECOND); // until it has stored the hints
        try (var _ = script.faults.stallDisk(straggler)) {
            script.await("the bootstrap ends", 120, script.topology.beginBootstrap()::isServing);
            assertFenced(script, straggler);
            lostWrites.close();
            List<Verb> sent = new ArrayList<>();
            script.faults.observe(frame -> {
                if (frame.from().equals(straggler.host) && !frame.isResponse()) {
                    sent.add(frame.verb());
                }
            });
            script.sleep(60 * SECOND);
            assertThat(sent).isNotEmpty().allMatch(Verb::urgent);
        }
        script.topology.awaitMovement();
        script.awaitReplay();
        assertThat(script.finds(script.node(0), LOCAL_QUORUM, 0)).isTrue();
    }

    private static void assertFenced(Script script, SimulatedNode node) {
        var failure = script.failure(node, ONE, Script.INSERT, -1, -1);
        assertThat(failure.code()).isEqualTo(ErrorCode.IS_BOOTSTRAPPING);
        assertThat(failure.message()).contains("is fenced");
    }
}
