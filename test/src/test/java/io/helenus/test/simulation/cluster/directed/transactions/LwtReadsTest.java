package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// LWTs and serial reads that need much: more rows than they name, several rounds, or a long wait.
@ExtendWith(Directed.class)
final class LwtReadsTest {
    private static final long ROUND_TRIP = 100 * MILLI;
    private static final String TABLE =
            "CREATE TABLE t (p int, c int, s int STATIC, v text, PRIMARY KEY (p, c))";
    private static final String INSERT = "INSERT INTO t (p, c) VALUES (0, %s) IF NOT EXISTS";
    private static final String DELETE_FROM =
            "BEGIN BATCH UPDATE t SET s = 1 WHERE p = 0 IF s != 2; DELETE FROM t WHERE p = 0 AND c >= %s; APPLY BATCH";

    private static void separateNodes(Script script) {
        script.nodes().forEach(node -> script.insert(node, ALL, 1)); // opens the connections
        var hosts = script.nodes().stream().map(node -> node.host).toList();
        script.world.network.setDistance((from, to) ->
                !from.equals(to) && hosts.contains(from) && hosts.contains(to)
                        ? ROUND_TRIP / 2
                        : 0);
    }

    private static List<CompletableFuture<Response>> send(
            Script script, int nodes, int count, IntFunction<String> text) {
        return IntStream.range(0, count)
                .mapToObj(i -> script.send(script.node(i % nodes), ONE, text.apply(i)))
                .toList();
    }

    private static AtomicInteger countReadBytes(Script script) {
        script.disableResponseHashes();
        AtomicInteger bytes = new AtomicInteger();
        script.faults.observe(
                frame -> bytes.addAndGet(frame.isResponseTo(Verb.READ) ? frame.payloadBytes() : 0));
        return bytes;
    }

    private static void assertSucceed(List<CompletableFuture<Response>> responses) {
        assertThat(
                        responses.stream()
                                .map(CompletableFuture::join)
                                .filter(each -> !each.isOk())
                                .findAny())
                .isEmpty();
    }

    @Test
    void aSlowClockDeletesRowsBeyondThoseThatItReads(Script script) {
        script.start(3, TABLE);
        String keys = IntStream.range(0, 1_010).mapToObj(String::valueOf).collect(joining(","));
        script.execute(ALL, "UPDATE t SET v = '' WHERE p = 0 AND c IN (" + keys + ")");
        script.node(0).host.setClockError(500 * MILLI);
        assertSucceed(send(script, 1, 20, i -> INSERT.formatted(2_000 + i)));
        script.execute(script.node(1), ALL, DELETE_FROM.formatted(0));
        assertThat(script.execute(SERIAL, "SELECT c FROM t WHERE p = 0 AND c >= 0")).isEmpty();
    }

    @Test
    void aRangeDeletionTakesNoFurtherRoundTrip(Script script) {
        script.start(3, TABLE);
        script.execute(ALL, INSERT.formatted(1));
        separateNodes(script);
        long began = script.world.now();
        script.execute(script.node(0), ONE, DELETE_FROM.formatted(0));
        assertThat((script.world.now() - began) / ROUND_TRIP).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | false | 3 | UPDATE t SET s = 2 WHERE p = 0 IF s = 9
                    1 | false | 3 | UPDATE t SET v = '' WHERE p = 0 AND c = 1 IF s = 9
                    1 | false | 3 | BEGIN BATCH DELETE FROM t WHERE p = 0; DELETE FROM t WHERE p = 0 AND c = 2 IF v = 'b'; APPLY BATCH
                    2 | true  | 1 | BEGIN BATCH DELETE FROM t WHERE p = 0 AND c >= 2; DELETE FROM t WHERE p = 0 AND c = 2 IF v = 'a'; APPLY BATCH
                    2 | true  | 0 | BEGIN BATCH DELETE FROM t WHERE p = 0; DELETE FROM t WHERE p = 0 AND c = 2 IF v = 'a'; APPLY BATCH
                    """)
    void conditionsUseTheRowsOfThePromises(
            int roundTrips, boolean isApplied, int rowsLeft, String text, Script script) {
        script.start(3, TABLE);
        script.execute(ALL, "UPDATE t SET s = 1, v = 'a' WHERE p = 0 AND c IN (1, 2, 3)");
        separateNodes(script);
        long began = script.world.now();
        assertThat(script.value(script.node(0), ONE, text)).isEqualTo(isApplied);
        assertThat((script.world.now() - began) / ROUND_TRIP).isEqualTo(roundTrips);
        assertThat(script.execute(SERIAL, "SELECT c FROM t WHERE p = 0")).hasSize(rowsLeft);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    null | UPDATE t SET s = 2 WHERE p = 0 IF s = 9                           | [[false, null]]
                    1    | INSERT INTO t (p, s) VALUES (0, 2) IF NOT EXISTS                  | [[false, 0, 1, 1, null]]
                    1    | BEGIN BATCH UPDATE t SET s = 2 WHERE p = 0 IF s = 9; APPLY BATCH  | [[false, 0, 1, 1]]
                    """)
    void aResponseThatShowsTheFirstRowTakesOneMoreRoundTrip(
            String value, String text, String response, Script script) {
        script.start(3, TABLE);
        script.execute(
                ALL, "UPDATE t SET s = %s, v = 'a' WHERE p = 0 AND c IN (1, 2)".formatted(value));
        separateNodes(script);
        long began = script.world.now();
        assertThat(script.execute(script.node(0), ONE, text)).hasToString(response);
        assertThat((script.world.now() - began) / ROUND_TRIP).isEqualTo(2);
    }

    @Test
    void aShortClusteringOfACompactTableIsOneRow(Script script) {
        script.start(
                3,
                "CREATE TABLE t (p int, a int, b int, v int, PRIMARY KEY (p, a, b)) WITH COMPACT STORAGE");
        script.execute(ALL, "INSERT INTO t (p, a, b, v) VALUES (0, 1, 1, 7)");
        separateNodes(script);
        var first =
                script.send(
                        script.node(0),
                        ONE,
                        "INSERT INTO t (p, a, b, v) VALUES (0, 0, 0, 0) IF NOT EXISTS");
        script.sleep(ROUND_TRIP / 4); // the next two wait for it, and form a group
        var second =
                script.send(
                        script.node(0),
                        ONE,
                        "INSERT INTO t (p, a, v) VALUES (0, 1, 5) IF NOT EXISTS");
        script.sleep(ROUND_TRIP / 4);
        assertThat(script.execute(script.node(0), SERIAL, "SELECT v FROM t WHERE p = 0 AND a = 1"))
                .contains(List.of(7));
        assertSucceed(List.of(first, second));
    }

    @Test
    void aRangeDeletionDoesNotReadAllOfItsLargeRows(Script script) {
        script.start(3, TABLE);
        for (int c = 0; c < 400; c++) {
            script.execute(ALL, "UPDATE t SET v = ? WHERE p = 0 AND c = ?", "x".repeat(5_000), c);
        }
        AtomicInteger bytes = countReadBytes(script);
        script.execute(ALL, DELETE_FROM.formatted(0));
        assertThat(bytes.get()).isLessThan(500_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {26, 28, 30, 32, 34, 36, 38, 40})
    void writersDoNotStarveALongSerialRead(int pauseMillis, Script script) {
        script.start(3, TABLE);
        for (int c = 0; c < 40; c++) {
            script.execute(ALL, "UPDATE t SET v = ? WHERE p = 0 AND c = ?", "x".repeat(5_000), c);
        }
        var _ =
                script.faults.filter(
                        frame -> frame.isRequest(Verb.READ) ? 25 * MILLI : MessageFilter.DELIVER);
        for (int reader = 0; reader < 3; reader++) {
            var read = script.send(script.node(reader), SERIAL, "SELECT * FROM t WHERE p = 0");
            while (!read.isDone()) {
                script.execute(
                        script.node((reader + 1) % 3),
                        ALL,
                        "UPDATE t SET s = 1 WHERE p = 0 IF s != 2");
                script.sleep(pauseMillis * MILLI);
            }
            assertSucceed(List.of(read));
        }
    }

    @Test
    void anOverloadedPartitionResolvesTheStatementsOfASilentReplica(Script script) {
        script.start(3, TABLE);
        separateNodes(script);
        assertSucceed(send(script, 3, 3, INSERT::formatted));
        var _ = script.faults.drop(Verb.FORWARD);
        List<CompletableFuture<Response>> responses = new ArrayList<>();
        for (int wave = 0; wave < 4; wave++) {
            responses.addAll(
                    send(
                            script,
                            3,
                            30,
                            i ->
                                    "UPDATE t SET v = '%s' WHERE p = 0 AND c = %s IF s = null"
                                            .formatted("x".repeat(3_000), i)));
            script.sleep(2 * ROUND_TRIP);
        }
        assertThat(
                        responses.stream()
                                .filter(each -> each.join().failedWith(ErrorCode.CAS_WRITE_UNKNOWN))
                                .count())
                .isZero();
    }

    @Test
    void theLosersOfAStaticConditionShareOneRead(Script script) {
        script.start(3, TABLE);
        separateNodes(script);
        assertSucceed(
                send(script, 1, 40, "UPDATE t SET s = %s WHERE p = 0 IF s = null"::formatted));
    }

    @Test
    void statementsWithReadsOfTheirOwnDoNotHoldUpTheirGroup(Script script) {
        script.start(3, TABLE);
        separateNodes(script);
        var slow = send(script, 1, 40, i -> DELETE_FROM.formatted(100 + i));
        script.sleep(ROUND_TRIP / 2);
        long began = script.world.now();
        assertSucceed(send(script, 1, 5, INSERT::formatted));
        assertThat(script.world.now() - began).isLessThan(10 * ROUND_TRIP);
        slow.forEach(CompletableFuture::join);
    }

    @Test
    void proposalsShrinkAgainAfterContention(Script script) {
        script.start(3, TABLE);
        separateNodes(script);
        for (int count : List.of(3, 3, 150)) {
            assertSucceed(
                    send(
                            script,
                            3,
                            count,
                            "UPDATE t SET v = '' WHERE p = 0 AND c = %s IF v != 'x'"::formatted));
        }
        AtomicInteger largest = new AtomicInteger();
        script.faults.observe(frame ->
                largest.accumulateAndGet(
                        frame.isRequest(Verb.PAXOS) ? frame.payloadBytes() : 0, Math::max));
        for (int i = 0; i < 3; i++) {
            script.sleep(3 * SECOND);
            largest.set(0);
            script.execute(script.node(i), ALL, INSERT.formatted(1_000 + i));
        }
        assertThat(largest.get()).isLessThan(600);
    }
}
