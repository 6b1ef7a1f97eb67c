package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Many requests queue for one partition lock, and each holder needs its whole timeout.
@ExtendWith(SilentNodes.class)
final class PartitionLockTimeoutTest implements Reply {
    private static final int REQUESTS = 20;

    private final Operator.Script script =
            new Operator.Script(
                    1, 3, "CREATE TABLE t (k int, c int, v int, l list<int>, PRIMARY KEY (k, c))");
    private final DataCluster cluster = script.cluster;
    private final List<CqlException> failures = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UPDATE t SET v = 1 WHERE k = 0 AND c = ? IF EXISTS | CAS",
                "UPDATE t SET v = 1, l[0] = 1 WHERE k = 0 AND c = ? | SIMPLE"
            })
    void waitingRequestsTimeOutAndAreNeverApplied(String update, String writeType) {
        for (int c = 0; c < REQUESTS; c++) {
            String insert = "INSERT INTO t (k, c, v, l) VALUES (0, ?, 0, [0])";
            script.client.read(script.node(0), Query.of(QUORUM, insert, c));
        }
        cluster.setLostWrites(1);
        for (int c = 0; c < REQUESTS; c++) {
            cluster.ask(script.node(0), Query.of(QUORUM, update, c), this);
        }

        cluster.simulation.runFor(6 * SECOND);
        assertThat(failures).hasSize(REQUESTS);
        assertThat(failures)
                .filteredOn(failure ->
                        failure instanceof CqlException.Request timeout
                                && timeout.code() == ErrorCode.WRITE_TIMEOUT
                                && timeout.writeType().equals(writeType))
                .hasSizeGreaterThanOrEqualTo(REQUESTS - 2);
        cluster.setLostWrites(0);
        cluster.simulation.runFor(10 * SECOND);

        Query select = Query.of(QUORUM, "SELECT v FROM t WHERE k = 0");
        assertThat(script.client.read(script.node(0), select).rows())
                .as("only a request that got the lock in time may be applied")
                .filteredOn(row -> row[0] == 1)
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void anIncrementThatGotTheLockLateReportsItsAcknowledgements() {
        Operator.Script counters =
                new Operator.Script(1, 3, "CREATE TABLE t (k int PRIMARY KEY, n counter)");
        Query increment = Query.of(QUORUM, "UPDATE t SET n = n + 1 WHERE k = 0");
        counters.cluster.setLostWrites(1);
        counters.cluster.ask(counters.node(0), increment, this);
        counters.cluster.simulation.runFor(SECOND / 2);
        counters.cluster.ask(counters.node(0), increment, this);
        counters.cluster.simulation.runFor(12 * SECOND);

        assertThat(failures)
                .extracting(failure -> ((CqlException.Request) failure).received())
                .containsExactly(1, 1);
    }

    @Override
    public void answered(Answer answer) {
        throw new AssertionError("A write succeeded without a quorum");
    }

    @Override
    public void failed(CqlException why) {
        failures.add(why);
    }

    @Override
    public void lost() {
        throw new AssertionError("The connection was lost");
    }
}
