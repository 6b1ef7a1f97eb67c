package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.siblings.SiblingLimit;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes that wait for one partition lock share a sync.
@ExtendWith(Directed.class)
final class GroupCommitTest {
    private static final int BURST = 60;
    private static final String BASE = "CREATE TABLE t (p int, c int, v int, PRIMARY KEY (p, c))";
    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM t"
                    + " WHERE v IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, p, c)";
    private static final String INCREMENT = "UPDATE counts SET n = n + 1 WHERE p = 0";
    private static final String TWO_COUNTERS =
            "BEGIN COUNTER BATCH "
                    + INCREMENT
                    + "; UPDATE counts SET n = n + 1 WHERE p = %s APPLY BATCH";
    private static final String COUNT = "SELECT n FROM counts WHERE p = 0";

    private Script script;

    private void start(Script started, int nodes, String... more) {
        script = started;
        script.cluster.segmentBytes = 512 << 10; // which limits the size of a group
        script.start(nodes, Script.COUNTERS, BASE, VIEW);
        script.define(more);
        script.sleep(10 * SECOND); // past the syncs of a start
        script.nodes().forEach(node -> node.disk.setSyncTime(5 * MILLI));
    }

    private List<CompletableFuture<Response>> burst(
            ConsistencyLevel level, IntFunction<String> statement) {
        return IntStream.range(0, BURST)
                .mapToObj(i -> script.send(script.node(0), level, statement.apply(i)))
                .toList();
    }

    private static long acknowledged(List<CompletableFuture<Response>> requests) {
        return requests.stream().filter(each -> each.join().isOk()).count();
    }

    /// Several writes of a group move the same row.
    private static String move(int i) {
        return "UPDATE t USING TIMESTAMP %s SET v = %s WHERE p = 0 AND c = %s"
                .formatted(i + 1, i, i % 3);
    }

    /// Sends a burst while the disks hang, so that all of it waits for the first write's lock.
    ///
    /// @return the syncs of the coordinator until all of it is acknowledged
    private long syncsOfBurst(IntFunction<String> statement) {
        long before = Syncs.count(script.node(0));
        script.nodes().forEach(node -> node.disk.setSyncTime(50 * MILLI));
        var hangs = script.nodes().stream().map(script.faults::hangDisk).toList();
        var requests = burst(QUORUM, statement);
        script.sleep(50 * MILLI);
        hangs.forEach(ScriptedFaults.Fault::close);
        assertThat(acknowledged(requests)).isEqualTo(BURST);
        return Syncs.count(script.node(0)) - before;
    }

    private long count() {
        var rows = script.execute(ALL, COUNT);
        return rows.isEmpty() ? 0 : (Long) rows.getFirst().getFirst();
    }

    private void assertViewMatches() {
        script.awaitReplay();
        assertThat(script.execute(ALL, "SELECT p, c, v FROM by_v"))
                .as("the view")
                .containsExactlyInAnyOrderElementsOf(script.execute(ALL, "SELECT p, c, v FROM t"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void incrementsShareSyncsAndSurviveAPowerLoss(int nodes, Script started) {
        start(started, nodes);

        assertThat(syncsOfBurst(_ -> INCREMENT)).isLessThanOrEqualTo(3);

        Syncs.losePower(script);
        assertThat(count()).isEqualTo(BURST);
    }

    @Test
    void batchesThatShareOnlyOneCounterShareSyncs(Script started) {
        start(started, 1);

        assertThat(syncsOfBurst(i -> TWO_COUNTERS.formatted(i + 1))).isLessThanOrEqualTo(4);

        assertThat(acknowledged(burst(ONE, i -> TWO_COUNTERS.formatted(i % 5 + 1))))
                .isEqualTo(BURST);
        assertThat(count()).isEqualTo(2 * BURST);
        assertThat(script.execute(ONE, "SELECT sum(n) FROM counts"))
                .containsExactly(List.of(4L * BURST));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void writesWithAViewShareSyncsAndSurviveAPowerLoss(int nodes, Script started) {
        start(started, nodes);

        assertThat(syncsOfBurst(GroupCommitTest::move)).isLessThanOrEqualTo(2L * nodes);

        Syncs.losePower(script);
        assertThat(script.execute(ALL, "SELECT v FROM t"))
                .containsExactly(List.of(BURST - 3), List.of(BURST - 2), List.of(BURST - 1));
        assertViewMatches();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 3", "1, 8", "1, 13", "3, 3", "3, 8", "3, 13", "3, 18", "5, 8", "5, 13", "5, 18"
    })
    void aPowerLossInAGroupLosesNothingAcknowledgedOrRead(
            int nodes, int afterMillis, Script started) {
        start(started, nodes);
        var increments = burst(QUORUM, _ -> INCREMENT);
        var moves = burst(QUORUM, GroupCommitTest::move);
        script.sleep(afterMillis * MILLI);
        long read = count();

        Syncs.losePower(script);

        long counted = count();
        assertThat(counted).isBetween(Math.max(read, acknowledged(increments)), (long) BURST);
        assertThat(acknowledged(burst(QUORUM, _ -> INCREMENT))).isEqualTo(BURST);
        assertThat(count()).isEqualTo(counted + BURST);
        for (int i = 0; i < BURST; i++) {
            if (moves.get(i).join().isOk()) {
                assertThat(
                                (Integer)
                                        script.value(
                                                script.node(0),
                                                ALL,
                                                "SELECT v FROM t WHERE p = 0 AND c = ?",
                                                i % 3))
                        .isGreaterThanOrEqualTo(i);
            }
        }
        assertViewMatches();
    }

    @Test
    void aGroupIsInvisibleUntilItIsSynced(Script started) {
        start(started, 1);
        List<CompletableFuture<Response>> requests = new ArrayList<>();

        try (var _ = script.faults.hangDisk(script.node(0))) {
            requests.addAll(burst(ONE, _ -> INCREMENT));
            requests.addAll(burst(ONE, GroupCommitTest::move));
            script.sleep(100 * MILLI);
            assertThat(count()).isZero();
            assertThat(script.execute(ONE, "SELECT v FROM by_v")).isEmpty();
            assertThat(requests).noneMatch(CompletableFuture::isDone);
        }

        assertThat(acknowledged(requests)).isEqualTo(2 * BURST);
    }

    /// One replica has only a value that the others have superseded within a group.
    @Test
    void aGroupRemovesTheViewKeysThatItSupersedes(Script started) {
        started.disableHints();
        start(started, 3);
        SimulatedNode behind = script.node(2);
        script.writeOnlyTo(behind, move(30));
        try (var _ =
                script.faults.drop(
                        frame -> frame.isRequest(Verb.WRITE) && frame.to().equals(behind.host))) {
            assertThat(acknowledged(burst(QUORUM, GroupCommitTest::move))).isEqualTo(BURST);
        }

        assertThat(script.execute(ALL, "SELECT c FROM by_v WHERE v = 30"))
                .as("the former key")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 30", "3, 0", "3, 30"})
    void aTruncationAmongGroupsKeepsNoEarlierWrite(int nodes, int afterMillis, Script started) {
        start(started, nodes);
        assertThat(acknowledged(burst(ALL, _ -> "UPDATE counts SET n = n + 1000 WHERE p = 0")))
                .isEqualTo(BURST);
        assertThat(
                        acknowledged(
                                burst(
                                        ALL,
                                        i -> "UPDATE t SET v = 1 WHERE p = 0 AND c = " + (i + 3))))
                .isEqualTo(BURST);
        var truncations =
                List.of(
                        script.send(script.node(0), ALL, "TRUNCATE counts"),
                        script.send(script.node(0), ALL, "TRUNCATE t"));
        script.sleep(afterMillis * MILLI);
        List<CompletableFuture<Response>> concurrent = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            concurrent.addAll(burst(QUORUM, _ -> INCREMENT));
            concurrent.addAll(burst(QUORUM, GroupCommitTest::move));
            script.sleep(7 * MILLI);
        }
        assertThat(acknowledged(truncations)).isEqualTo(2);
        concurrent.forEach(CompletableFuture::join);
        script.awaitReplay();

        long left = count();
        assertThat(left).isLessThanOrEqualTo(4 * BURST);
        assertThat(acknowledged(burst(QUORUM, _ -> INCREMENT))).isEqualTo(BURST);
        assertThat(count()).isEqualTo(left + BURST);
        assertThat(script.execute(ALL, "SELECT c FROM t WHERE p = 0 AND c >= 3")).isEmpty();
        assertViewMatches();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aDropAmongGroupsEndsEveryRequestAndFreesTheLocks(int nodes, Script started) {
        start(started, nodes);
        var drops =
                List.of(
                        script.send(script.node(0), ALL, "DROP TABLE counts"),
                        script.send(script.node(0), ALL, "DROP MATERIALIZED VIEW by_v"));
        List<CompletableFuture<Response>> increments = new ArrayList<>();
        List<CompletableFuture<Response>> moves = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            increments.addAll(burst(QUORUM, _ -> INCREMENT));
            moves.addAll(burst(QUORUM, GroupCommitTest::move));
            script.sleep(7 * MILLI);
        }

        assertThat(acknowledged(drops)).isEqualTo(2);
        increments.forEach(CompletableFuture::join);
        assertThat(acknowledged(moves)).isEqualTo(moves.size());
        script.define(Script.COUNTERS);
        assertThat(acknowledged(burst(QUORUM, _ -> INCREMENT))).isEqualTo(BURST);
        assertThat(count()).isEqualTo(BURST);
    }

    /// The first increment is synced after 500 ms, and the group of the others after a second.
    @ParameterizedTest
    @CsvSource({"200, 0", "750, 1000"})
    void anExpiredIncrementDoesNotAffectItsGroup(int timeoutMillis, int counted, Script started) {
        started.settings.put("commitlog_sync", "group");
        started.settings.put("commitlog_sync_group_window", "500ms");
        start(started, 1);
        String hurried =
                "UPDATE counts USING TIMEOUT %sms SET n = n + 1000 WHERE p = 0"
                        .formatted(timeoutMillis);
        script.insert(script.node(0), ONE, 1);
        var first = script.send(script.node(0), ALL, INCREMENT);
        script.sleep(20 * MILLI);

        var requests = burst(ALL, i -> i == 7 ? hurried : INCREMENT);

        assertThat(first.join().isOk()).isTrue();
        assertThat(requests.get(7).join().failure().code()).isEqualTo(ErrorCode.WRITE_TIMEOUT);
        assertThat(acknowledged(requests)).isEqualTo(BURST - 1);
        assertThat(count()).isEqualTo(BURST + counted);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void listUpdatesOfDifferentRowsShareSyncs(int nodes, Script started) {
        start(started, nodes, "CREATE TABLE lists (p int, c int, l list<int>, PRIMARY KEY (p, c))");
        for (int c = 0; c < BURST / 2; c++) {
            script.execute(ALL, "INSERT INTO lists (p, c, l) VALUES (0, ?, [1, 2, 3])", c);
        }

        assertThat(syncsOfBurst(i -> "DELETE l[0] FROM lists WHERE p = 0 AND c = " + i / 2))
                .isLessThanOrEqualTo(BURST / 6);

        Syncs.losePower(script);
        assertThat(script.execute(ALL, "SELECT l FROM lists"))
                .hasSize(BURST / 2)
                .containsOnly(List.of(List.of(3)));
    }

    @Test
    void eachIncrementKeepsItsConsistencyLevel(Script started) {
        start(started, 3);
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE) && frame.to().equals(script.node(2).host))) {
            var atAll = burst(ALL, _ -> INCREMENT);
            var atQuorum = burst(QUORUM, _ -> INCREMENT);

            assertThat(acknowledged(atQuorum)).isEqualTo(BURST);
            assertThat(acknowledged(atAll)).isZero();
        }
        script.awaitReplay();
        assertThat(count()).isEqualTo(2 * BURST);
    }

    @Test
    void anotherReplicaLeadsAGroupThatItsLeaderRefuses(Script started) {
        start(started, 3);
        try (var _ = script.faults.rejectWrites(script.node(0))) {
            assertThat(acknowledged(burst(QUORUM, _ -> INCREMENT))).isEqualTo(BURST);
        }
        script.awaitReplay();
        assertThat(count()).isEqualTo(BURST);
    }

    @Test
    void aCorruptRowFailsOnlyTheMemberThatReadsIt(Script started) {
        start(started, 1);
        SimulatedNode node = script.node(0);
        script.execute(ONE, "UPDATE counts SET n = n + 1 WHERE p = 8");
        script.inside(node, () -> node.node().storage().flushAll().join());
        Path file = script.table(node, "counts").sstables().getFirst().path();
        node.kill();
        node.disk.corrupt(file, 30);
        script.startAll();
        List<CompletableFuture<Response>> requests;

        try (var _ = script.faults.hangDisk(node)) {
            requests = burst(ONE, i -> TWO_COUNTERS.formatted(i + 1));
            script.sleep(50 * MILLI);
        }

        assertThat(requests.get(7).join().failure().message()).contains("corrupt");
        assertThat(acknowledged(requests)).isEqualTo(BURST - 1);
        assertThat(count()).isEqualTo(BURST - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void siblingsShareSyncsAndKeepTheirLimit(int nodes, Script started) {
        start(
                started,
                nodes,
                "CREATE TABLE carts (id int PRIMARY KEY, v int) WITH conflict_resolution = 'siblings'");
        String blind = "INSERT INTO carts (id, v) VALUES (0, %s)";

        assertThat(syncsOfBurst(blind::formatted)).isLessThanOrEqualTo(3);

        Object context =
                script.value(script.node(0), ALL, "SELECT context() FROM carts WHERE id = 0");
        assertThat(acknowledged(burst(QUORUM, blind::formatted)))
                .isEqualTo(SiblingLimit.MAX - BURST);
        var resolving =
                IntStream.range(0, BURST)
                        .mapToObj(i ->
                                script.send(
                                        script.node(0),
                                        QUORUM,
                                        "UPDATE carts USING CONTEXT ? SET v = ? WHERE id = 0",
                                        context,
                                        i))
                        .toList();
        assertThat(acknowledged(resolving)).isEqualTo(BURST);

        Syncs.losePower(script);
        assertThat(script.execute(ALL, "SELECT v FROM carts WHERE id = 0"))
                .hasSize(SiblingLimit.MAX);
    }

    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a group leaves the view keys that it supersedes",
                        0,
                        "",
                        "replication/view/ViewChanges.java",
                        "write.replayed(reconciler)",
                        "List.of()"),
                "the former key",
                getClass(),
                "aGroupRemovesTheViewKeysThatItSupersedes");
    }
}
