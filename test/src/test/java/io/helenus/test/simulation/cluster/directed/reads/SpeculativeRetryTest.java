package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Replicas stop responding, and the failure detector does not know yet.
@ExtendWith(Directed.class)
final class SpeculativeRetryTest {
    private static final int ROUND_TRIPS_MILLIS = 15;
    private static final int READ_TIMEOUT_MILLIS = 5_000;
    private static final int PAXOS_RETRY_MILLIS = 20;
    private static final String SELECT = "SELECT v FROM kv WHERE k = 0";

    private record Timed(Response response, long millis) {}

    private static void start(Script script, String retry) {
        script.start(3, "ALTER TABLE kv WITH speculative_retry = '%s'".formatted(retry));
        script.insert(script.node(0), ALL, 1);
    }

    private static Timed time(
            Script script, ConsistencyLevel level, String text, Object... values) {
        long begin = script.world.now();
        Response response = script.attempt(script.node(0), level, text, values);
        return new Timed(response, (script.world.now() - begin) / MILLI);
    }

    /// From now on the first replicas that get a request do not respond, whichever the coordinator prefers.
    private static void hangFirst(Script script, int replicas) {
        Set<Host> hung = new HashSet<>();
        script.faults.drop(frame -> {
            if (hung.size() < replicas
                    && frame.isRequest(Verb.READ, Verb.READ_DIGEST, Verb.PAXOS)) {
                hung.add(frame.to());
            }
            return hung.contains(frame.from());
        });
    }

    /// A percentile without measurements is a tenth of the timeout.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALWAYS | 0",
                "40ms | 40",
                "MIN(50p,60ms) | 60",
                "MAX(50p,60ms) | 500",
                "99p | 500"
            })
    void anotherReplicaIsReadInTime(String retry, long afterMillis, Script script) {
        start(script, retry);
        hangFirst(script, 1);

        Timed read = time(script, QUORUM, Script.SELECT, 0);
        assertThat(read.response).hasToString("[{v=0}]");
        assertThat(read.millis).isBetween(afterMillis, afterMillis + ROUND_TRIPS_MILLIS);
    }

    @Test
    void aScanSucceeds(Script script) {
        script.start(3);
        assertRetried(script, 1, QUORUM, "SELECT v FROM kv");
    }

    @Test
    void anEachQuorumReadSucceeds(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 3));
        assertRetried(script, 1, EACH_QUORUM, SELECT);
    }

    @Test
    void aQuorumOfFiveSucceedsWithTwoHungReplicas(Script script) {
        script.start(5);
        script.topology.alter(5);
        assertRetried(script, 2, QUORUM, SELECT);
    }

    private static void assertRetried(
            Script script, int hung, ConsistencyLevel level, String select) {
        script.insert(script.node(0), ALL, 1);
        hangFirst(script, hung);
        Timed read = time(script, level, select);
        assertThat(read.response).hasToString("[{v=0}]");
        assertThat(read.millis)
                .as("it has waited for a hung replica")
                .isGreaterThan(ROUND_TRIPS_MILLIS);
    }

    @Test
    void anLwtRetriesItsPrepareAndItsProposal(Script script) {
        start(script, "NEVER");
        hangFirst(script, 1);

        Timed lwt = time(script, QUORUM, "UPDATE kv SET v = 1 WHERE k = ? IF v = 0", 0);
        assertThat(lwt.response).hasToString("[{[applied]=true}]");
        assertThat(lwt.millis - 2 * PAXOS_RETRY_MILLIS).isBetween(0L, 3L * ROUND_TRIPS_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutItTheReadTimesOut(boolean isPrepared, Script script) {
        start(script, "NEVER");
        hangFirst(script, 1);

        Timed read =
                isPrepared ? time(script, QUORUM, Script.SELECT, 0) : time(script, QUORUM, SELECT);
        assertThat(read.response.toString()).contains("READ_TIMEOUT", "received only 1 responses");
        assertThat(read.millis).isLessThan(READ_TIMEOUT_MILLIS + ROUND_TRIPS_MILLIS);
    }

    @Test
    void theNextReadAvoidsTheLateReplica(Script script) {
        start(script, "100ms");
        hangFirst(script, 1);

        assertThat(time(script, QUORUM, Script.SELECT, 0).millis).isGreaterThanOrEqualTo(100);
        script.sleep(3 * SECOND);
        assertThat(time(script, QUORUM, Script.SELECT, 0).millis).isLessThan(ROUND_TRIPS_MILLIS);
    }
}
