package io.helenus.test.simulation.data.repair;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.maintenance.repair.RepairProgress;
import io.helenus.engine.maintenance.repair.RepairProgress.State;
import io.helenus.engine.maintenance.repair.RepairRequest;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.repair.TableRepairStatus;
import io.helenus.engine.schema.TableSchema;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator.Script;
import io.helenus.test.simulation.data.Query;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directed scenarios of an operator's repair: restarts, older replicas, changing replicas, truncation and views.
final class RepairJobTest {
    private static final int ROWS = 40;

    /// So slow that a repair of the rows takes seconds.
    private static final RepairSettings THROTTLED =
            new RepairSettings(false, 0, Duration.ofDays(1), 1_000);

    private static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM halves WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k)";

    /// Three nodes, of which the last has missed all rows.
    private static Script stale(RepairSettings settings, String... statements) {
        Script script = new Script(1, 3, statements);
        script.cluster.enableRepair(settings);
        script.cluster.setKeepsHints(false);
        script.cluster.nodes.forEach(node -> node.kill(false));
        script.startAll();
        script.stop(script.node(2));
        script.insert(script.node(0), QUORUM, ROWS);
        script.startAll();
        return script;
    }

    private static void begin(DataNode node) {
        TableSchema table = Objects.requireNonNull(node.schema().table("k", "halves"));
        var _ =
                process(node)
                        .repair()
                        .start(
                                RepairRequest.of(
                                        RepairRequest.Trigger.OPERATOR,
                                        List.of(table.id()),
                                        false));
    }

    private static RepairProgress job(DataNode node) {
        return process(node).repair().jobs().getLast();
    }

    private static RepairProgress await(Script script, DataNode node) {
        script.cluster.await("the repair has ended", 300, () -> job(node).state() != State.RUNNING);
        return job(node);
    }

    private static long rows(Script script, DataNode node) {
        return IntStream.range(0, ROWS).filter(k -> script.finds(node, ONE, k)).count();
    }

    private static TableRepairStatus status(DataNode node) {
        return process(node).repair().status().getFirst();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRepairResumesAfterAPowerLossOfAnyParticipant(int index) {
        Script script = stale(THROTTLED);
        begin(script.node(0));
        script.cluster.simulation.runFor(SECOND);
        assertThat(job(script.node(0)).state()).isEqualTo(State.RUNNING);

        script.node(index).kill(true);
        script.cluster.simulation.runFor(20 * SECOND);
        script.startAll();

        assertThat(await(script, script.node(0)).state()).isEqualTo(State.COMPLETED);
        assertThat(rows(script, script.node(2))).isEqualTo(ROWS);
        assertThat(status(script.node(2)).verifiedShare()).isOne();
    }

    @Test
    void aCancelledRepairDoesNotResume() {
        Script script = stale(THROTTLED);
        begin(script.node(0));
        script.cluster.simulation.runFor(100 * MILLI);

        assertThat(process(script.node(0)).repair().cancel()).isOne();

        assertThat(await(script, script.node(0)).state()).isEqualTo(State.CANCELLED);
        script.node(0).kill(true);
        script.startAll();
        assertThat(job(script.node(0)).state()).isEqualTo(State.CANCELLED);
        assertThat(rows(script, script.node(2))).isZero();
    }

    @Test
    void aReplicaOfTheLastReleaseIsRepairedButNotVerified() {
        Script script = stale(THROTTLED);
        script.node(2).kill(false);
        script.node(2).messagingVersion = MessagingVersion.V3;
        script.startAll();

        begin(script.node(0));

        assertThat(await(script, script.node(0)).state()).isEqualTo(State.COMPLETED);
        assertThat(rows(script, script.node(2))).isEqualTo(ROWS);
        assertThat(status(script.node(0)).verifiedShare()).isZero();
    }

    @Test
    void verificationLapsesWhereARangeGainsAReplica() {
        Script script = stale(THROTTLED);
        begin(script.node(0));
        await(script, script.node(0));

        DataNode joined = script.beginBootstrap();
        script.awaitMovement();

        assertThat(status(joined).verifiedShare()).isZero();
        assertThat(script.cluster.nodes.subList(0, 3))
                .anyMatch(node -> status(node).verifiedAtMillis() == 0);
    }

    /// The replica that is truncated first must not get the rows back from the others.
    @Test
    void aRepairDuringATruncationCopiesNothingBack() {
        Script script = stale(new RepairSettings(false, 0, Duration.ofDays(1), 0));
        List<DataNode> nodes = script.cluster.nodes;
        truncate(nodes.get(2));
        script.cluster.simulation.runFor(SECOND);

        begin(nodes.get(0));
        script.cluster.simulation.runFor(SECOND);
        truncate(nodes.get(0));
        truncate(nodes.get(1));

        assertThat(await(script, nodes.get(0)).state()).isEqualTo(State.COMPLETED);
        assertThat(rows(script, nodes.get(2))).isZero();
    }

    private static void truncate(DataNode node) {
        process(node).storage().engine().tables().stream()
                .filter(table -> table.name().table().equals("halves"))
                .forEach(table -> {
                    var _ = table.truncate();
                });
    }

    @Test
    void aViewConvergesAfterMissedWritesWithoutAnOperator() {
        Script script = stale(RepairSettings.DEFAULT, VIEW);

        script.cluster.simulation.runFor(20 * SECOND);

        for (DataNode node : script.cluster.nodes) {
            assertThat(script.client.read(node, Query.of(ONE, "SELECT k FROM by_v")).rows())
                    .hasSize(ROWS);
        }
    }

    /// The compaction mixes a verified tombstone with one that is as old, but arrived after the repair.
    @Test
    void aTombstoneThatArrivesAfterTheRepairIsKept() {
        Script script = stale(new RepairSettings(false, 0, Duration.ofDays(1), 0));
        script.cluster.schema.apply("ALTER TABLE halves WITH gc_grace_seconds = 5");
        DataNode first = script.node(0);
        script.client.read(first, Query.of(ALL, "DELETE FROM halves WHERE k = 0"));
        script.cluster.simulation.runFor(60 * SECOND);
        begin(first);
        await(script, first);
        script.stop(script.node(2));
        script.node(1).kill(false);
        script.node(1).setClock(-30_000_000);
        script.node(1).start();
        script.cluster.simulation.runFor(3 * SECOND);

        script.client.read(
                script.node(1),
                Query.of(QUORUM, "DELETE FROM halves WHERE k = 1").at(Long.MAX_VALUE - 1));
        script.node(1).setClock(0);
        script.cluster.simulation.runFor(10 * SECOND);
        for (DataNode node : script.cluster.nodes.subList(0, 2)) {
            var _ = process(node).storage().engine().flushAll();
            script.cluster.simulation.runFor(SECOND);
            process(node).storage().engine().tables().forEach(process(node).storage()::compact);
        }
        script.startAll();

        assertThat(script.finds(script.node(2), ALL, 1)).isFalse();
    }
}
