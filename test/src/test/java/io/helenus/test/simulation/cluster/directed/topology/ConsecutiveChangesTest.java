package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.TWO;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writes succeed while range movements overlap or follow each other at once.
@Tag("ci")
@ExtendWith(Directed.class)
final class ConsecutiveChangesTest {
    private static final List<ConsistencyLevel> LEVELS =
            List.of(QUORUM, LOCAL_QUORUM, EACH_QUORUM, TWO);

    private static void writeUntil(Script script, BooleanSupplier isOver) {
        List<CompletableFuture<Response>> writes = new ArrayList<>();
        for (int k = 0; !isOver.getAsBoolean(); k++) {
            assertThat(k).as("writes until the movements end").isLessThan(1_000);
            String insert = Script.INSERT + (k % 5 == 0 ? " IF NOT EXISTS" : "");
            writes.add(script.send(script.node(0), LEVELS.get(k % LEVELS.size()), insert, k, k));
            script.sleep(80 * MILLI);
        }
        assertThat(writes).map(write -> write.join().failure()).containsOnlyNulls();
        assertThat(script.execute(script.node(0), QUORUM, "SELECT k FROM kv"))
                .hasSameSizeAs(writes);
    }

    @ParameterizedTest
    @CsvSource({"3, true", "3, false", "4, true"})
    void aDeadNodeIsRemoved(int nodes, boolean isBesideJoin, Script script) {
        script.start(nodes);
        SimulatedNode dead = script.node(2);
        script.stop(dead);
        if (isBesideJoin) {
            try (var _ = script.faults.drop(Verb.STREAM_PREPARE)) {
                script.cluster.addBeside(dead).start();
                script.await("the join begins", 60, () -> !script.cluster.isStable());
                script.sleep(5 * SECOND);
            }
        }

        var removal = script.topology.beginRemovenode(dead);
        writeUntil(script, () -> removal.isDone() && script.cluster.isStable());

        assertThat(removal.join().error()).isNull();
    }

    @Test
    void eachMovementBeginsAsTheLastOneEnds(Script script) {
        script.start(4);
        script.faults.filter(
                frame -> frame.isRequest(Verb.WRITE) ? 300 * MILLI : MessageFilter.DELIVER);
        var movements =
                script.fork(() -> {
                    SimulatedNode joiner = script.topology.beginBootstrap();
                    script.awaitMoment("the join ends", joiner::isServing);
                    var decommission = script.topology.beginDecommission(script.node(3)).join();
                    script.topology.alter(4);
                    return decommission;
                });

        writeUntil(script, movements::isDone);

        assertThat(movements.join().error()).isNull();
    }
}
