package io.helenus.test.simulation.cluster.directed.replica;

import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Processes that are suspended for longer than any timeout.
@ExtendWith(Directed.class)
final class PausedNodeTest {
    @Test
    void aNodeThatIsPausedWhileItStartsDoesNotExit(Script script) {
        script.start(2);
        SimulatedNode node = script.node(1);
        // The starting thread waits for the seeds' response to the first message.
        AtomicBoolean isFirst = new AtomicBoolean();
        script.faults.observe(frame -> {
            if (frame.from().equals(node.host) && isFirst.getAndSet(false)) {
                node.process().pause(40 * SECOND);
            }
        });
        for (int start = 0; start < 6; start++) {
            script.stop(node);
            isFirst.set(true);
            script.startAll();
        }
        assertThat(node.lastExit()).isEmpty();
    }

    @Test
    void aSchemaChangeWithAnUnknownOutcomeIsAWriteTimeout(Script script) {
        script.start(3);
        script.nodes().subList(1, 3).forEach(node -> node.process().pause(15 * SECOND));
        var failure = script.failure(script.node(0), ConsistencyLevel.ONE, "CREATE TYPE t (v int)");
        assertThat(failure.code()).isEqualTo(ErrorCode.WRITE_TIMEOUT);
        assertThat(failure.message()).contains("may be changed later");
    }
}
