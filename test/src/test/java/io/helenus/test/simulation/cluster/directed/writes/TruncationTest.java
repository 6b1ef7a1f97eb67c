package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table is truncated while node 2 lacks a write to it, or misses the truncation itself.
@ExtendWith(Directed.class)
final class TruncationTest {
    private static final String TRANSACTIONAL =
            "CREATE TABLE a (k int PRIMARY KEY, v int) WITH transactional_mode = 'full'";

    private static void truncate(Script script, String... tables) {
        for (String table : tables) {
            script.execute(script.node(0), ALL, "TRUNCATE " + table);
        }
    }

    private static void missAWrite(Script script) {
        try (var _ = script.faults.isolate(script.node(2))) {
            script.insert(script.node(0), QUORUM, 1);
        }
    }

    private static ScriptedFaults.Fault withholdMetadata(Script script) {
        Host host = script.node(2).host;
        return script.faults.drop(frame ->
                frame.to().equals(host)
                        && (frame.verb() == Verb.METADATA || frame.verb() == Verb.METADATA_EPOCH));
    }

    private static void awaitDown(Script script) {
        script.await(
                "the node is seen down",
                50,
                () ->
                        !script.sees(script.node(0), script.node(2))
                                && !script.sees(script.node(1), script.node(2)));
    }

    @Test
    void aHintInTransitBringsNoRowBack(Script script) {
        script.start(3);
        missAWrite(script);
        CompletableFuture<Long> arrival = new CompletableFuture<>();
        script.faults.filter(frame ->
                frame.isRequest(Verb.WRITE) && arrival.complete(script.world.now() + SECOND)
                        ? SECOND
                        : MessageFilter.DELIVER);
        long arrivesAt = arrival.join();
        truncate(script, "kv");
        assertThat(script.world.now()).isLessThan(arrivesAt);
        script.awaitReplay();

        assertThat(script.finds(script.node(0), ALL, 0)).isFalse();
    }

    @Test
    void aHintOfADroppedTableIsNotConcurrentWithTheTruncationOfItsSuccessor(Script script) {
        String create =
                "CREATE TABLE f (k int PRIMARY KEY) WITH cdc = {'enabled': true} AND ID = "
                        + new UUID(1, 1);
        script.start(2, create);
        script.post(script.node(0), "/v1/hints/pause");
        script.writeOnlyTo(script.node(0), "INSERT INTO f (k) VALUES (1)");
        script.sleep(3 * SECOND);
        script.define("DROP TABLE f", create);

        truncate(script, "f");
        script.post(script.node(0), "/v1/hints/resume");
        script.awaitReplay();

        assertThat(script.execute(ALL, "SELECT operation() FROM CHANGES OF f"))
                .hasToString("[[truncate]]");
    }

    /// The write to the third replica times out only after the truncation.
    @Test
    void aHintThatIsStoredLaterBringsNoRowBack(Script script) {
        script.start(3);
        missAWrite(script);
        truncate(script, "kv");
        script.sleep(60 * SECOND);

        assertThat(script.finds(script.node(0), ALL, 0)).isFalse();
    }

    /// The replica lacks the commit marker, so a read through it finds the last proposal unfinished.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noPaxosProposalBringsRowsBack(boolean missesTruncation, Script script) {
        script.disableHints();
        script.start(3, TRANSACTIONAL);
        script.stop(script.node(2));
        script.execute(QUORUM, Script.INSERT + " IF NOT EXISTS", 0, 0);
        script.execute(
                QUORUM,
                "BEGIN TRANSACTION INSERT INTO a (k) VALUES (0); INSERT INTO a (k) VALUES (1); COMMIT TRANSACTION");
        if (!missesTruncation) {
            script.startAll();
        }
        truncate(script, "kv", "a");
        script.startAll();

        for (String select : List.of("SELECT k FROM kv", "SELECT k FROM a")) {
            for (int k = 0; k < 2; k++) {
                assertThat(script.execute(script.node(2), SERIAL, select + " WHERE k = ?", k))
                        .isEmpty();
            }
            assertThat(script.execute(ALL, select)).isEmpty();
        }
    }

    /// The replica empties the table after both writes, so the time of that cannot tell them apart.
    @Test
    void aReplicaThatWasDownGetsOnlyTheLaterHints(Script script) {
        script.settings.put("maximum_timestamp_fail_threshold", "-1");
        script.start(3);
        script.stop(script.node(2));
        script.execute(
                new Query(QUORUM, Script.INSERT, 0, 1)
                        .via(script.node(0))
                        .timestamp(Long.MAX_VALUE / 2));
        truncate(script, "kv");
        script.execute(script.node(0), QUORUM, Script.INSERT, 0, 2);
        script.startAll();
        script.awaitReplay();

        assertThat(script.value(script.node(2), ONE, Script.SELECT, 0)).isEqualTo(2);
    }

    /// The replicas would discard the write, so they must not acknowledge it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                Script.INSERT,
                Script.INSERT + " IF NOT EXISTS",
                "INSERT INTO a (k, v) VALUES (?, ?)"
            })
    void aCoordinatorThatHasMissedItFailsItsWrites(String write, Script script) {
        script.start(3, TRANSACTIONAL);
        withholdMetadata(script);
        try (var _ = script.faults.isolate(script.node(2))) {
            var truncations =
                    Stream.of("kv", "a")
                            .map(table -> script.send(script.node(0), ALL, "TRUNCATE " + table))
                            .toList();
            truncations.forEach(each ->
                    assertThat(each.join().failure().message())
                            .contains("the truncation is committed"));
        }
        script.awaitAllUp();

        assertThat(script.failure(script.node(2), QUORUM, write, 0, 0).message())
                .contains("was truncated or recreated");
    }

    /// The feed's event is a write whose partition key has no components.
    @Test
    void aTableWithACompositeKeyAFeedAndAViewIsTruncated(Script script) {
        script.start(
                1,
                "CREATE TABLE c (a int, b int, v int, PRIMARY KEY ((a, b))) WITH cdc = {'enabled': true}",
                "CREATE MATERIALIZED VIEW by_b AS SELECT * FROM c WHERE a IS NOT NULL AND b IS NOT NULL PRIMARY KEY (b, a)");
        script.execute(ALL, "INSERT INTO c (a, b, v) VALUES (1, 2, 3)");

        truncate(script, "c");
        assertThat(script.execute(ALL, "SELECT * FROM by_b")).isEmpty();
    }

    @Test
    void aNodeThatIsCutOffKeepsItsWrites(Script script) {
        script.start(3);
        try (var _ = script.faults.isolate(script.node(2))) {
            awaitDown(script);
            assertThat(script.failure(script.node(0), ALL, "TRUNCATE kv").message())
                    .contains("was not truncated", script.node(2).address());
            script.execute(script.node(2), ONE, Script.INSERT, 0, 0);
        }
        script.awaitAllUp();
        assertThat(script.finds(script.node(0), ALL, 0)).isTrue();
    }

    @Test
    void aNodeThatHasStoppedAndIsThenCutOffMayBeRunning(Script script) {
        script.start(3);
        script.stop(script.node(2));
        Host host = script.node(2).host;
        script.world.network.partitions.add((from, to) -> from.equals(host) || to.equals(host));
        assertThat(script.failure(script.node(0), ALL, "TRUNCATE kv").message())
                .contains("was not truncated");
    }

    @Test
    void itWorksAfterANodeWasKilled(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, 1);
        script.node(2).hold();
        script.node(2).kill();
        awaitDown(script);
        truncate(script, "kv");
        assertThat(script.finds(script.node(0), QUORUM, 0)).isFalse();
    }

    @Test
    void aDataCentreThatIsCutOffKeepsItsWrites(Script script) {
        script.start(Map.of("dc1", 3, "dc2", 1));
        SimulatedNode remote = script.node(3);
        try (var _ = script.faults.isolate(remote)) {
            script.await("the conviction", 60, () -> !script.sees(script.node(0), remote));
            Response.Failure failure = script.failure(script.node(0), ALL, "TRUNCATE kv");
            assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(failure.message())
                    .contains("was not truncated", "are not known to have stopped");
            script.execute(remote, LOCAL_QUORUM, Script.INSERT, 0, 0);
        }
        script.awaitAllUp();
        assertThat(script.finds(script.node(0), ALL, 0)).isTrue();
    }

    @Test
    void itFailsIfANodeIsMarkedDownAfterTheCommit(Script script) {
        script.start(Map.of("dc1", 3, "dc2", 1));
        try (var _ = script.faults.isolate(script.node(3))) {
            script.sleep(10 * SECOND);
            assertThat(script.failure(script.node(0), ALL, "TRUNCATE kv").message())
                    .contains("the truncation is committed, but nodes");
        }
    }

    @Test
    void aNodeThatWasPausedCoordinatesNothingUntilItHasEmptiedTheTable(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, 1);
        SimulatedNode paused = script.node(2);
        long resumesAt = script.world.now() + 60 * SECOND;
        paused.process().pause(60 * SECOND);
        try (var _ = withholdMetadata(script)) {
            assertThat(script.failure(script.node(0), ALL, "TRUNCATE kv").message())
                    .contains("the truncation is committed");
            script.sleep(resumesAt + SECOND - script.world.now());
            assertThat(script.failure(paused, ONE, Script.SELECT, 0).message())
                    .contains("was paused");
        }
        script.define();
        script.sleep(100 * MILLI);
        assertThat(script.finds(paused, ONE, 0)).isFalse();
    }
}
