package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Many requests queue for one partition lock, and each holder needs its whole timeout.
@ExtendWith(Directed.class)
final class PartitionLockTimeoutTest {
    private static final int REQUESTS = 20;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UPDATE t SET v = 1 WHERE k = 0 AND c = ? IF EXISTS | CAS",
                "UPDATE t SET v = 1, l[0] = 1 WHERE k = 0 AND c IN (0, ?) | SIMPLE"
            })
    void waitingRequestsTimeOutAndAreNeverApplied(String update, String writeType, Script script) {
        script.shortenTimeouts();
        script.start(3, "CREATE TABLE t (k int, c int, v int, l list<int>, PRIMARY KEY (k, c))");
        for (int c = 0; c < REQUESTS; c++) {
            script.execute(ALL, "INSERT INTO t (k, c, v, l) VALUES (0, ?, 0, [0])", c);
        }
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE) || frame.isRequest(Verb.EARLY_COMMIT))) {
            var requests =
                    IntStream.range(0, REQUESTS)
                            .mapToObj(c ->
                                    script.fork(() ->
                                            script.failure(script.node(0), QUORUM, update, c)))
                            .toList();
            script.sleep(6 * SECOND);
            assertThat(requests)
                    .allMatch(Future::isDone)
                    .map(Future::resultNow)
                    .filteredOn(failure ->
                            failure.code() == ErrorCode.WRITE_TIMEOUT
                                    && failure.writeType().equals(writeType))
                    .hasSizeGreaterThanOrEqualTo(REQUESTS - 2);
        }
        script.sleep(10 * SECOND);
        assertThat(
                        script.execute(
                                script.node(0),
                                QUORUM,
                                "SELECT c FROM t WHERE k = 0 AND v = 1 ALLOW FILTERING"))
                .as("only a request that got the lock in time may be applied")
                .hasSizeLessThanOrEqualTo(2);
    }
}
