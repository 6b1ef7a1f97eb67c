package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.append;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Repeated transactional writes through one replica of a single data centre.
@ExtendWith(Directed.class)
final class EarlyCommitTest {
    private static final long ROUND_TRIP = 200 * MILLI;
    private static final String OWN_COPY =
            "SELECT last FROM x WHERE token(p) >= token(0) AND token(p) <= token(0)";

    private final AtomicInteger earlyCommits = new AtomicInteger();

    /// @return the coordinator, which has a standing promise
    private SimulatedNode writeTwice(Script script) {
        SimulatedNode node = script.node(0);
        script.execute(node, QUORUM, append("x", 0, 1));
        script.execute(node, QUORUM, append("x", 0, 2));
        script.faults.observe(
                frame -> earlyCommits.addAndGet(frame.isRequest(Verb.EARLY_COMMIT) ? 1 : 0));
        return node;
    }

    private static List<Object> copies(Script script) {
        return script.nodes().stream().map(node -> script.value(node, ONE, OWN_COPY)).toList();
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 0", "3, 1"})
    void itTakesOneRoundTripAndScansSeeIt(int nodes, int down, Script script) {
        script.start(nodes, createTable("x") + FULL);
        RoundTripsTest.separate(script, ROUND_TRIP);
        if (down > 0) {
            script.stop(script.node(2));
        }
        SimulatedNode node = writeTwice(script);
        for (int value = 3; value < 8; value++) {
            long began = script.world.now();
            script.execute(node, QUORUM, append("x", 0, value));
            assertThat(script.world.now() - began).isLessThan(ROUND_TRIP * 12 / 10);
        }
        script.cluster
                .serving()
                .forEach(each -> assertThat(script.value(each, ONE, OWN_COPY)).isIn(6, 7));
        assertThat(ListTables.scan(script, "x")).containsExactly(1, 2, 3, 4, 5, 6, 7);
    }

    @ParameterizedTest
    @ValueSource(longs = {MessageFilter.FAIL, MessageFilter.DROP, 5 * SECOND})
    void everyReplicaGetsTheCommitIfTheEarlyOneIsLost(long fate, Script script) {
        script.disableHints();
        script.start(3, createTable("x") + FULL);
        RoundTripsTest.separate(script, 10 * MILLI);
        SimulatedNode node = writeTwice(script);
        var _ =
                script.faults.filter(
                        frame -> frame.isRequest(Verb.EARLY_COMMIT) ? fate : MessageFilter.DELIVER);
        script.execute(node, QUORUM, append("x", 0, 3));
        script.sleep(3 * SECOND);
        assertThat(earlyCommits.get()).isOne();
        assertThat(copies(script)).containsOnly(3);
    }

    @Test
    void aReplicaThatHasNotAcceptedDoesNotApplyIt(Script script) {
        script.start(3, createTable("x") + FULL);
        RoundTripsTest.separate(script, 10 * MILLI);
        SimulatedNode node = writeTwice(script);
        try (var _ = script.faults.drop(Verb.PAXOS)) {
            var _ = script.send(node, QUORUM, append("x", 0, 3));
            script.sleep(100 * MILLI);
            script.stop(node);
        }
        assertThat(earlyCommits.get()).isOne();
        assertThat(script.value(script.node(1), SERIAL, "SELECT last FROM x WHERE p = 0"))
                .as("the write that only its coordinator has accepted")
                .isEqualTo(2);
    }

    @Test
    void aCommitThatOnlyOneReplicaHasIsFinishedAfterAPowerLoss(Script script) {
        script.usePeriodicCommitLog();
        script.start(3, createTable("x") + FULL);
        RoundTripsTest.separate(script, 10 * MILLI);
        SimulatedNode node = writeTwice(script);
        try (var _ =
                script.faults.drop(
                        frame -> frame.isResponseTo(Verb.PAXOS) || frame.isRequest(Verb.WRITE))) {
            var _ = script.send(node, QUORUM, append("x", 0, 3));
            script.sleep(100 * MILLI);
            assertThat(copies(script)).containsOnlyOnce(3);
            script.nodes().forEach(SimulatedNode::losePower);
        }
        script.startAll();
        for (SimulatedNode each : script.nodes()) {
            assertThat(script.value(each, SERIAL, "SELECT l FROM x WHERE p = 0"))
                    .isEqualTo(List.of(1, 2, 3));
        }
    }

    @Test
    void anUnconditionalCommitIsFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "an early commit of a proposal that is not accepted",
                        0,
                        "",
                        "replication/paxos/EarlyCommit.java",
                        "accepted != null && accepted.ballot().equals(Ballot.read(bytes, 0))",
                        "accepted != null && bytes.length > 0"),
                "only its coordinator has accepted",
                getClass(),
                "aReplicaThatHasNotAcceptedDoesNotApplyIt");
    }
}
