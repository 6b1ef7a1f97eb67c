package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests, batches and rows at the moments when a range changes its replicas.
@Tag("ci")
@ExtendWith(Directed.class)
final class RangeHandoverTest {
    private static final int ROWS = 20;

    private static IntStream keysOf(Script script, SimulatedNode node) {
        return IntStream.range(0, 1_000).filter(k -> script.topology.replicas(k).contains(node));
    }

    @Test
    void writesInFlightOutlastConsecutiveSteps(Script script) {
        script.start(3);
        var _ =
                script.faults.filter(
                        frame -> frame.isRequest(Verb.WRITE) ? 200 * MILLI : MessageFilter.DELIVER);
        script.topology.beginAlter(2);
        SimulatedNode leaving = script.node(2);
        var command = script.topology.beginDecommission(leaving);

        for (int k = 0; k < 500 && script.cluster.state().ring().members().size() == 3; k++) {
            script.execute(script.node(0), ALL, Script.INSERT, k, k);
        }

        assertThat(command.join().error()).isNull();
    }

    @Test
    void aForcedDecommissionKeepsTheWritesAfterItsStreaming(Script script) {
        script.disableHints();
        script.start(Map.of("dc0", 1, "dc1", 2));
        SimulatedNode leaving = script.node(0);
        boolean isAcknowledged;
        try (var _ = script.faults.drop(frame -> frame.isResponseTo(Verb.FETCH_ROWS))) {
            var _ = script.fork(() -> script.post(leaving, "/v1/decommission?force=true"));
            script.sleep(15 * SECOND);
            script.insert(leaving, LOCAL_QUORUM, 1);
            try (var _ = script.faults.drop(Verb.WRITE)) {
                isAcknowledged = script.attempt(leaving, LOCAL_QUORUM, Script.INSERT, 1, 1).isOk();
                script.sleep(3 * SECOND);
            }
        }
        script.topology.awaitMovement();

        assertThat(script.execute(LOCAL_QUORUM, "SELECT k FROM kv"))
                .hasSizeGreaterThanOrEqualTo(isAcknowledged ? 2 : 1);
    }

    @Test
    void aBatchForADeadReplicaMovesToANodeThatStays(Script script) {
        script.disableHints();
        script.start(4);
        script.topology.alter(1);
        SimulatedNode coordinator = script.node(0);
        SimulatedNode dead = script.node(1);
        SimulatedNode leaving = script.node(3);
        int key = keysOf(script, dead).findFirst().orElseThrow();
        int other = keysOf(script, coordinator).findFirst().orElseThrow();
        String batch = "BEGIN BATCH %s; %s; APPLY BATCH".formatted(Script.INSERT, Script.INSERT);
        var _ =
                script.faults.drop(
                        each -> each.isRequest(Verb.WRITE) && each.to().equals(dead.host));
        try (var _ =
                script.faults.drop(each ->
                        each.isRequest(Verb.BATCH_LOG) && !each.to().equals(leaving.host))) {
            script.attempt(coordinator, ONE, batch, key, 1, other, 1);
        }
        assertThat(script.execute(leaving, ONE, "SELECT id FROM system.batches")).isNotEmpty();
        var _ = script.topology.beginDecommission(leaving);
        script.awaitMoment(
                "streaming ends", () -> script.cluster.state().ring().members().size() == 3);

        var _ = script.topology.beginRemovenode(dead);

        script.await("both operations end", 120, () -> !dead.isMember() && !leaving.isMember());
        script.await("batchlog replay", 60, () -> script.finds(coordinator, ONE, key));
    }

    @Test
    void aWaitingDecommissionIsAborted(Script script) {
        script.start(3);
        SimulatedNode leaving = script.node(2);
        try (var _ = script.faults.drop(Verb.FETCH_KEYSPACE)) {
            script.topology.beginAlter(2);
            var command = script.topology.beginDecommission(leaving);
            script.sleep(5 * SECOND);

            script.post(leaving, "/v1/operations/abort?operation=decommission");

            assertThat(command.join().error()).contains("aborted");
        }
        script.topology.awaitMovement();
        assertThat(script.get(leaving, "/v1/info").text("mode")).isEqualTo("NORMAL");
        script.post(leaving, "/v1/decommission");
    }

    /// With one entry kept, the node catches up from a snapshot.
    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void aRangeLostAndRegainedDuringAnOutageHasNoDeletedRows(int entriesKept, Script script) {
        script.override(keeping(entriesKept));
        script.disableHints();
        script.start(3, "ALTER TABLE kv WITH gc_grace_seconds = 1");
        SimulatedNode absent = script.node(2);
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/flush");
        script.topology.beginAlter(1);
        try (var _ =
                script.faults.filter(frame ->
                        frame.isRequest(Verb.METADATA_EPOCH) ? SECOND : MessageFilter.DELIVER)) {
            script.awaitMoment(
                    "streaming ends",
                    () ->
                            script.cluster.state().relocations().values().stream()
                                    .anyMatch(Relocation::hasMoved));
            script.stop(absent);
        }
        script.await("the change ends", 60, () -> script.cluster.state().relocations().isEmpty());
        List<Integer> kept = keysOf(script, absent).filter(k -> k < ROWS).boxed().toList();
        IntStream.range(0, ROWS)
                .filter(k -> !kept.contains(k))
                .forEach(k -> script.execute(ALL, "DELETE FROM kv WHERE k = ?", k));
        script.postAll("/v1/flush");
        script.sleep(30 * SECOND);
        script.postAll("/v1/compact");

        script.topology.beginAlter(3);
        script.sleep(30 * SECOND);
        script.startAll();
        script.topology.awaitMovement();

        assertThat(script.execute(ALL, "SELECT k FROM kv")).hasSameSizeAs(kept);
    }

    private static AgreementSettings keeping(int entries) {
        AgreementSettings usual = AgreementSettings.DEFAULT;
        return new AgreementSettings(
                usual.proposalTimeoutNanos(),
                usual.retryNanos(),
                usual.backoffNanosMin(),
                usual.backoffNanosMax(),
                usual.pullTimeoutNanos(),
                usual.pullIntervalNanos(),
                entries,
                usual.entriesPerMessage(),
                usual.entryBytesPerMessage(),
                usual.entriesPerSnapshot(),
                usual.proposalsMax());
    }
}
