package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Node 0 is up and responds to gossip, but its disk stalls or is full.
@ExtendWith(Directed.class)
final class StalledReplicaTest {
    private static final int VALUE_BYTES = 20_000;

    /// Simulated nodes have the smallest budget for waiting writes, 8 MiB.
    private static final int WRITES_IN_BUDGET = (8 << 20) / VALUE_BYTES;

    private static final String INSERT_LARGE = "INSERT INTO t (k, c, b) VALUES (0, ?, ?)";
    private static final String INSERT = "INSERT INTO kv (k, v) VALUES (0, 1)";
    private static final String LWT = INSERT + " IF NOT EXISTS";
    private static final String INCREMENT = "UPDATE counts SET n = n + 1 WHERE p = ?";
    private static final String COUNT = "SELECT n FROM counts WHERE p = ?";

    /// Also fills the node's prepared commit log segments, with rows that [#storedRows] does not count.
    private static ScriptedFaults.Fault startStalled(Script script) {
        script.shortenTimeouts();
        script.settings.put("native_transport_max_request_data_in_flight", "32MiB");
        script.cluster.segmentBytes = 1 << 20;
        script.start(3, "CREATE TABLE t (k int, c int, b blob, PRIMARY KEY (k, c))");
        ScriptedFaults.Fault stall = script.faults.stallDisk(script.node(0));
        for (int c = -1;
                script.inside(script.node(0), script.node(0).node().storage()::mayWrite);
                c--) {
            script.execute(script.node(2), ONE, INSERT_LARGE, c, ByteBuffer.allocate(VALUE_BYTES));
            script.sleep(10 * MILLI);
        }
        return stall;
    }

    private static List<CompletableFuture<Response>> writeLarge(
            Script script, int coordinator, int count) {
        ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES);
        return IntStream.range(0, count)
                .mapToObj(
                        c -> script.send(script.node(coordinator), QUORUM, INSERT_LARGE, c, value))
                .toList();
    }

    private static int storedRows(Script script) {
        try (var _ = script.faults.failRemoteReads(script.node(0))) {
            return script.execute(script.node(0), ONE, "SELECT c FROM t WHERE k = 0 AND c >= 0")
                    .size();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void waitingWritesAreBounded(int coordinator, Script script) {
        script.disableHints();
        var stall = startStalled(script);
        var writes = writeLarge(script, coordinator, WRITES_IN_BUDGET + 50);
        script.sleep(200 * MILLI);
        assertThat(storedRows(script)).as("reads are served meanwhile").isZero();

        stall.close();
        script.sleep(2 * SECOND);
        assertThat(writes).map(Future::resultNow).allMatch(Response::isOk);
        assertThat(storedRows(script)).isBetween(1, WRITES_IN_BUDGET);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWriteThatNeedsTheOverloadedReplicaIsDelayedButSucceeds(int coordinator, Script script) {
        var stall = startStalled(script);
        // Leaves the budget full of writes that expire soon.
        writeLarge(script, coordinator, WRITES_IN_BUDGET + 10);
        script.sleep(400 * MILLI);
        var write = script.send(script.node(coordinator), ALL, Script.INSERT, 0, 0);
        script.sleep(180 * MILLI);
        assertThat(write).isNotDone();

        stall.close();
        assertThat(write.join().failure()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void expiredWritesAreDroppedAndComeBackAsHints(int coordinator, Script script) {
        var stall = startStalled(script);
        script.postAll("/v1/hints/pause");
        var writes = writeLarge(script, coordinator, 10);
        script.sleep(SECOND);
        stall.close();
        script.sleep(SECOND);
        assertThat(storedRows(script)).isZero();

        script.postAll("/v1/hints/resume");
        script.sleep(15 * SECOND);
        assertThat(writes).map(Future::resultNow).allMatch(Response::isOk);
        assertThat(storedRows(script)).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                INSERT,
                LWT,
                "UPDATE counts SET n = n + 1 WHERE p = 0",
                "BEGIN BATCH " + INSERT + "; INSERT INTO kv (k) VALUES (1); APPLY BATCH"
            })
    void aWriteThatWaitsForTheLocalFsyncTimesOut(String statement, Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(3, Script.COUNTERS);
        script.faults.stallDisk(script.node(0));

        assertThat(script.failure(script.node(0), ALL, statement).code())
                .isEqualTo(ErrorCode.WRITE_TIMEOUT);
    }

    @Test
    void aPaxosRoundThatWaitsForTheLocalReplicaTimesOut(Script script) {
        script.start(3);
        script.faults.stallDisk(script.node(0));
        script.faults.stallDisk(script.node(1));

        assertThat(script.failure(script.node(0), QUORUM, LWT).code())
                .isEqualTo(ErrorCode.WRITE_TIMEOUT);
    }

    @Test
    void aReadThatWaitsForTheLocalDiskTimesOut(Script script) {
        script.start(3);
        script.execute(ALL, INSERT);
        // Prepares the statement, which writes to the disk.
        assertThat(script.finds(script.node(0), ALL, 0)).isTrue();
        script.post(script.node(0), "/v1/flush");
        script.node(0).disk.setLatency(100_000 * SECOND);

        assertThat(script.failure(script.node(0), ALL, Script.SELECT, 0).code())
                .isEqualTo(ErrorCode.READ_TIMEOUT);
    }

    @Test
    void anIncrementThatTimedOutKeepsItsLockAndThoseBehindItAreDropped(Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(3, Script.COUNTERS);
        // The other replicas decline, so the stalled one has to lead every increment.
        try (var _ = script.faults.stallDisk(script.node(0));
                var _ = script.faults.rejectWrites(script.node(1));
                var _ = script.faults.rejectWrites(script.node(2))) {
            for (int i = 0; i < 3; i++) {
                var pair =
                        List.of(
                                script.send(script.node(0), QUORUM, INCREMENT, 0),
                                script.send(script.node(0), QUORUM, INCREMENT, 0));
                assertThat(pair)
                        .map(CompletableFuture::join)
                        .allMatch(each -> each.failedWith(ErrorCode.WRITE_TIMEOUT));
            }
        }
        script.execute(script.node(0), ALL, INCREMENT, 0);

        assertThat(script.value(script.node(1), ALL, COUNT, 0))
                .as("the first increment and the last")
                .isEqualTo(2L);
    }

    @Test
    void anLwtReportsFullDisks(Script script) {
        script.settings.put("disk_protection_enabled", "false"); // so that Paxos meets them
        script.start(3);
        script.faults.fillDisk(script.node(0));
        try (var _ = script.faults.fillDisk(script.node(1))) {
            assertThat(script.failure(script.node(0), QUORUM, LWT).toString())
                    .contains("WRITE_FAILURE", "2 failures", "min_free_space_per_drive");
        }
        script.sleep(11 * SECOND);
        assertThat(script.finds(script.node(0), SERIAL, 0)).isFalse();
    }

    @Test
    void aCounterBatchThatReportsUnavailableHasAppliedNothing(Script script) {
        script.start(4, Script.COUNTERS);
        SimulatedNode silent = script.topology.replicas(0).getFirst();
        SimulatedNode coordinator = script.topology.replicas(0).getLast();
        int other =
                IntStream.range(0, 1_000)
                        .filter(key -> !script.topology.replicas(key).contains(silent))
                        .findFirst()
                        .orElseThrow();
        String batch = "BEGIN COUNTER BATCH %s; %s; APPLY BATCH".formatted(INCREMENT, INCREMENT);

        // Increments of key 0 queue behind one that waits for the silent replica.
        silent.process().pause(120 * SECOND);
        List<CompletableFuture<Response>> sent = new ArrayList<>();
        while (script.sees(coordinator, silent)) {
            sent.add(script.send(coordinator, ALL, batch, 0, other));
            script.sleep(100 * MILLI);
        }

        assertThat(sent).map(CompletableFuture::join).noneMatch(Response::isOk);
        assertThat(script.value(coordinator, ALL, COUNT, other))
                .isEqualTo(
                        sent.stream()
                                .filter(each -> !each.join().failedWith(ErrorCode.UNAVAILABLE))
                                .count());
    }
}
