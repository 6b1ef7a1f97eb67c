package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.append;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What serial operations promise whatever the clocks, the table's mode and the fate of a coordinator.
@ExtendWith(Directed.class)
final class SerialOrderTest {
    private static String table(String mode) {
        return createTable("x") + " WITH transactional_mode = '%s'".formatted(mode);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 2", "3, 0"})
    void aConditionalBatchSupersedesTheRowsThatItDoesNotCheck(
            int nodes, int secondsAhead, Script script) {
        script.start(nodes, table("off"));
        long timestamp =
                script.node(0).host.wallTime().plusSeconds(secondsAhead).toEpochMilli() * 1_000;
        script.execute(
                ALL,
                "UPDATE x USING TIMESTAMP %s SET last = 0 WHERE p = 0 AND c = 1"
                        .formatted(timestamp));
        script.node(0).host.setClockError(SECOND / 2);
        for (int value = 1; value <= 2; value++) {
            assertThat(
                            script.value(
                                    script.node((value - 1) % nodes),
                                    QUORUM,
                                    "BEGIN BATCH UPDATE x SET last = ? WHERE p = 0 AND c = 0; UPDATE x SET last = 0 WHERE p = 0 AND c = ? IF last != 9; APPLY BATCH",
                                    value,
                                    value))
                    .isEqualTo(true);
        }
        assertThat(script.value(script.node(0), SERIAL, "SELECT last FROM x WHERE p = 0 AND c = 0"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void eachVersionHasOneWinnerWhileTheModeChanges(int nodes, Script script) {
        script.start(nodes, table("off"));
        script.execute(ALL, append("x", 0, 0));
        List<Integer> won = new ArrayList<>();
        var changes =
                script.fork(() -> {
                    for (int i = 0; i < 8; i++) {
                        script.define("ALTER TABLE x" + (i % 2 == 0 ? FULL : ListTables.OFF));
                        script.sleep(10 * MILLI);
                    }
                    return true;
                });
        IntStream.range(0, 6)
                .mapToObj(client ->
                        script.fork(() -> {
                            int version = 0;
                            while (!changes.isDone()) {
                                List<Object> row =
                                        script.execute(
                                                        script.node(client % nodes),
                                                        QUORUM,
                                                        "UPDATE x SET last = ? WHERE p = 0 AND c = 0 IF last = ?",
                                                        version + 1,
                                                        version)
                                                .getFirst();
                                if (row.getFirst().equals(true)) {
                                    won.add(++version);
                                } else {
                                    version = (int) row.getLast();
                                }
                            }
                            return true;
                        }))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(won).hasSizeGreaterThan(8).doesNotHaveDuplicates();
        assertThat(script.value(script.node(0), SERIAL, "SELECT last FROM x WHERE p = 0"))
                .isEqualTo(won.size());
    }

    @ParameterizedTest
    @CsvSource({"off, 1", "full, 1", "full, 3", "mixed_reads, 1"})
    void aSerialReadSettlesAnUnknownWrite(String mode, int earlierWrites, Script script) {
        script.start(3, table(mode));
        SimulatedNode coordinator = script.node(0);
        for (int i = 0; i < earlierWrites; i++) {
            script.execute(coordinator, ALL, append("x", 0, 1) + " IF last != 9");
        }
        try (var _ =
                script.faults.drop(frame ->
                        (frame.verb() == Verb.PAXOS || frame.verb() == Verb.EARLY_COMMIT)
                                && frame.payloadBytes() > 2_000)) {
            String write =
                    "UPDATE x SET last = 2, l = [%s0] WHERE p = 0 AND c = 0 IF last = 1"
                            .formatted("0, ".repeat(100));
            assertThat(script.failure(coordinator, QUORUM, write).code())
                    .isEqualTo(ErrorCode.CAS_WRITE_UNKNOWN);
            script.stop(coordinator);
        }
        String read = "SELECT last FROM x WHERE p = 0";
        assertThat(script.value(script.node(1), SERIAL, read)).isEqualTo(1);
        script.startAll();
        assertThat(script.value(coordinator, SERIAL, read)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    off  | SERIAL | SELECT last FROM x WHERE p = 0 AND c = 0
                    off  | SERIAL | SELECT last FROM x WHERE p IN (0, 1, 2, 3)
                    off  | QUORUM | DELETE FROM x WHERE p = 0 AND c = 0 IF EXISTS
                    full | QUORUM | SELECT last FROM x WHERE p IN (0, 1, 2, 3)
                    """)
    void aCellThatWasFoundExpiredStaysExpired(
            String mode, ConsistencyLevel level, String statement, Script script) {
        script.start(3, table(mode));
        script.execute(
                script.node(0), ALL, "UPDATE x USING TTL 4 SET last = 7 WHERE p = 0 AND c = 0");
        script.node(1).host.setClockError(5 * SECOND);
        assertThat(script.execute(script.node(1), level, statement))
                .isIn(List.of(), List.of(List.of(false)));
        assertThat(script.execute(script.node(0), SERIAL, "SELECT last FROM x WHERE p = 0"))
                .isEmpty();
        assertThat(script.value(script.node(2), QUORUM, append("x", 0, 8) + " IF last = 7"))
                .isEqualTo(false);
    }

    @ParameterizedTest
    @CsvSource({
        "SERIAL, SELECT last FROM x WHERE p = 0",
        "ONE, DELETE FROM x WHERE p = 0 AND c = 0 IF EXISTS"
    })
    void aCellStaysExpiredWhenTheClockOfASingleNodeStepsBack(
            ConsistencyLevel level, String statement, Script script) {
        script.start(1, table("off"));
        script.execute(ALL, "UPDATE x USING TTL 4 SET last = 7 WHERE p = 0 AND c = 0");
        script.node(0).host.setClockError(5 * SECOND);
        assertThat(script.execute(level, statement)).isIn(List.of(), List.of(List.of(false)));
        script.node(0).host.setClockError(0);
        assertThat(script.execute(SERIAL, "SELECT last FROM x WHERE p = 0")).isEmpty();
        assertThat(script.value(script.node(0), ALL, append("x", 0, 8) + " IF last = 7"))
                .isEqualTo(false);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "3600, true"})
    void aRestartKeepsCellsExpiredUnlessTheClockWasFarAhead(
            long secondsAhead, boolean isLive, Script script) {
        script.start(1, table("off"));
        SimulatedNode node = script.node(0);
        script.execute(ALL, "UPDATE x USING TTL 100 SET last = 7 WHERE p = 0 AND c = 0");
        node.host.setClockError((100 + secondsAhead) * SECOND);
        assertThat(script.execute(SERIAL, "SELECT last FROM x WHERE p = 0")).isEmpty();
        script.sleep(2 * SECOND);
        node.kill();
        node.host.setClockError(0);
        script.startAll();
        assertThat(script.value(node, ALL, append("x", 0, 8) + " IF last = 7")).isEqualTo(isLive);
    }

    @ParameterizedTest
    @CsvSource({"off, full, SERIAL", "full, off, ONE"})
    void aCellStaysExpiredWhenASingleNodeChangesTheMode(
            String from, String to, ConsistencyLevel level, Script script) {
        script.start(1, table(from));
        script.execute(ALL, "UPDATE x USING TTL 100 SET last = 7 WHERE p = 0 AND c = 0");
        script.node(0).host.setClockError(105 * SECOND);
        assertThat(script.execute(level, "SELECT last FROM x WHERE p = 0")).isEmpty();
        script.node(0).host.setClockError(0);
        script.define("ALTER TABLE x WITH transactional_mode = '%s'".formatted(to));
        assertThat(script.execute(SERIAL, "SELECT last FROM x WHERE p = 0")).isEmpty();
    }

    /// Until the node has scanned for the other table's transactions, every LWT uses its register.
    @Test
    void aCellStaysExpiredForTheFirstLwtAfterARestart(Script script) {
        script.start(1, table("off"), createTable("y") + FULL);
        SimulatedNode node = script.node(0);
        script.execute(ALL, "UPDATE x USING TTL 100 SET last = 7 WHERE p = 0 AND c = 0");
        node.host.setClockError(105 * SECOND);
        assertThat(script.execute(SERIAL, "SELECT last FROM x WHERE p = 0")).isEmpty();
        script.sleep(2 * SECOND);
        node.kill();
        node.host.setClockError(0);
        node.start();
        script.awaitMoment("the node serves", node::isServing);
        assertThat(script.value(node, ALL, append("x", 0, 8) + " IF last = 7")).isEqualTo(false);
    }

    @Test
    void aReadOfASingleNodeDoesNotOvertakeAnLwtAcrossAnExpiry(Script script) {
        script.start(1, table("off"));
        SimulatedNode node = script.node(0);
        script.execute(ALL, "UPDATE x USING TTL 2 SET last = 7 WHERE p = 0 AND c = 0");
        script.sleep(900 * MILLI);
        CompletableFuture<Object> lwt;
        CompletableFuture<List<List<Object>>> read;
        try (var _ = script.faults.stallDisk(node)) {
            lwt = script.fork(() -> script.value(node, ALL, append("x", 0, 8) + " IF last = 7"));
            script.sleep(1_200 * MILLI);
            read = script.fork(() -> script.execute(SERIAL, "SELECT last FROM x WHERE p = 0"));
            assertThat(script.execute(SERIAL, "SELECT last FROM x WHERE p = 1")).isEmpty();
            script.sleep(100 * MILLI);
        }
        assertThat(lwt.join()).isEqualTo(true);
        assertThat(read.join()).containsExactly(List.of(8));
    }

    /// The third replica gets the withdrawal of a ballot, but not the commit before it.
    @Test
    void aWithdrawalDoesNotHideTheWriteBeforeIt(Script script) {
        script.disableHints();
        script.start(3, table("full"));
        SimulatedNode behind = script.node(2);
        try (var _ =
                script.faults.fail(frame ->
                        frame.to().equals(behind.host)
                                && frame.isRequest(Verb.WRITE, Verb.EARLY_COMMIT, Verb.PAXOS))) {
            script.execute(script.node(0), QUORUM, append("x", 0, 1));
            script.execute(script.node(0), QUORUM, append("x", 0, 2));
        }
        script.sleep(7 * SECOND);
        String withdrawn = "SELECT proposal_version FROM system.paxos";
        assertThat(script.execute(script.node(1), ConsistencyLevel.ONE, withdrawn))
                .contains(List.of(0));
        assertThat(script.execute(behind, ConsistencyLevel.ONE, withdrawn))
                .doesNotContain(List.of(0));
        assertThat(script.value(behind, SERIAL, "SELECT last FROM x WHERE p = 0")).isEqualTo(2);
    }

    @Test
    void aTransactionThatHasWaitedDoesNotSeeAnExpiredRow(Script script) {
        script.start(3, table("full"));
        script.execute(QUORUM, "UPDATE x USING TTL 2 SET last = 7 WHERE p = 0 AND c = 0");
        script.node(1).process().pause(3 * SECOND);
        script.node(2).process().pause(3 * SECOND);
        assertThat(
                        script.value(
                                script.node(0),
                                QUORUM,
                                "BEGIN TRANSACTION LET hold = (SELECT last FROM x WHERE p = 0 AND c = 0); IF hold IS NOT NULL THEN %s; END IF COMMIT TRANSACTION"
                                        .formatted(append("x", 1, 1))))
                .isEqualTo(false);
    }

    @Test
    void anLwtFinishesTheTransactionOfADeadCoordinatorAfterTheModeIsOff(Script script) {
        script.start(3, table("full"));
        try (var _ =
                Interruptions.killAt(
                        script, script.node(2), Event.COMMITTED, transaction(1, 3, "x"))) {
            script.define("ALTER TABLE x" + ListTables.OFF);
        }
        for (int p = 0; p < 3; p++) {
            assertThat(script.value(script.node(0), QUORUM, append("x", p, 2) + " IF last = 1"))
                    .isEqualTo(true);
        }
        assertThat(ListTables.scan(script, "x")).containsExactly(1, 2, 1, 2, 1, 2);
    }

    @Test
    void promisesDoNotRepeatLargeCommittedWrites(Script script) {
        script.start(3, "CREATE TABLE x (p int PRIMARY KEY, v text)" + FULL);
        for (int p = 0; p < 3; p++) {
            script.execute(QUORUM, "INSERT INTO x (p, v) VALUES (?, ?)", p, "v".repeat(5_000));
        }
        script.sleep(SECOND);
        AtomicLong largest = new AtomicLong();
        script.faults.observe(frame ->
                largest.accumulateAndGet(
                        frame.isResponseTo(Verb.PAXOS) ? frame.payloadBytes() : 0, Math::max));
        assertThat(script.execute(QUORUM, "SELECT v FROM x WHERE p IN (0, 1, 2)")).hasSize(3);
        assertThat(largest.get()).isBetween(1L, 500L);
    }
}
