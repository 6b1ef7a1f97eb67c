package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A read finds that a replica lacks a row, and the read repair fails.
@ExtendWith(Directed.class)
final class RefusedRepairTest {
    private static void missAWrite(Script script) {
        script.disableHints();
        script.start(3);
        script.writeOnlyTo(script.node(0), Script.INSERT, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theErrorNamesTheReplicaAndItsReason(int coordinator, Script script) {
        missAWrite(script);
        script.faults.fillDisk(script.node(2));

        Response.Failure failure = script.failure(script.node(coordinator), ALL, Script.SELECT, 1);
        assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
        assertThat(failure.message())
                .contains(
                        "1 failures",
                        script.node(2).address(),
                        "ks.kv",
                        "min_free_space_per_drive");
    }

    @Test
    void aLostRepairIsATimeout(Script script) {
        missAWrite(script);
        script.faults.drop(Verb.WRITE);

        assertThat(script.failure(script.node(0), ALL, Script.SELECT, 1).code())
                .isEqualTo(ErrorCode.READ_TIMEOUT);
    }
}
