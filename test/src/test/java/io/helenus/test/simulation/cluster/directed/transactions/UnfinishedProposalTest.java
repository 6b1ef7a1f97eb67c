package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.awaitRecovery;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAfter;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAt;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.appends;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.StateExpiryTest.restartAt;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A proposal whose commit is missing is finished if it was decided, and never if it has lost.
@ExtendWith(Directed.class)
@Tag("extended")
final class UnfinishedProposalTest {
    private static final long HOUR = 3_600 * SECOND;
    private static final String CREATE = "INSERT INTO kv (k, v) VALUES (1, ?) IF NOT EXISTS";
    private static final String SELECT = "SELECT last FROM t WHERE p = 1 AND c = 0";
    private static final String TABLE = createTable("t") + FULL + " AND gc_grace_seconds = 3600";
    private static final String TRANSACTION =
            "BEGIN TRANSACTION " + appends(7, 2, "t") + "COMMIT TRANSACTION";

    /// After two hours the loser's ballot is no longer in the future.
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aProposalFromWrongClocksLosesWithAReplicaDown(int hoursLater, Script script) {
        script.disableHints();
        script.start(3);
        restartAt(script, HOUR, script.nodes());
        SimulatedNode first = script.node(0);
        for (SimulatedNode node : script.nodes()) { // the next promises need no fsync
            script.execute(node, ALL, "DELETE FROM kv WHERE k = 2 IF EXISTS");
        }
        script.sleep(100 * MILLI);
        killAfter(script, first, 1, CREATE.replace("?", "1"));
        restartAt(script, 0, script.nodes().subList(1, 3));
        assertThat(script.value(script.node(1), QUORUM, CREATE, 2)).isEqualTo(true);
        restartAt(script, hoursLater * HOUR, script.nodes().subList(0, 2));
        var _ = script.attempt(first, QUORUM, CREATE, 3);
        script.startAll();

        assertThat(script.value(first, SERIAL, Script.SELECT, 1)).isEqualTo(2);
    }

    @Test
    void anApplyThatOvertookItsLockSurvivesALongOutage(Script script) {
        script.disableHints();
        script.start(2, TABLE);
        script.topology.alter(1);
        SimulatedNode coordinator = script.topology.nonReplica(1);
        // The commits of partition 1's lock and apply are lost; that of the record in partition 0
        // arrives.
        boolean isHomeRemote = coordinator.equals(script.topology.nonReplica(0));
        AtomicInteger commits = new AtomicInteger();
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE)
                                && (commits.incrementAndGet() != 2 || !isHomeRemote))) {
            var _ = script.send(coordinator, QUORUM, TRANSACTION);
            script.sleep(200 * MILLI);
            script.nodes().forEach(SimulatedNode::kill);
        }
        assertThat(commits).hasValue(isHomeRemote ? 3 : 2);
        restartAt(script, 4 * HOUR, script.nodes());
        awaitRecovery(script, 30);

        assertThat(ListTables.scan(script, "t")).containsExactly(7, 7);
    }

    @Test
    void aRecoveredLockDoesNotBlockItsPartitionLater(Script script) {
        script.disableHints();
        script.start(3, TABLE);
        killAt(script, script.node(0), Event.COMMITTED, TRANSACTION).close();
        script.sleep(10 * SECOND);
        awaitRecovery(script, 30);
        script.startAll();
        script.sleep(15 * SECOND);
        awaitRecovery(script, 30);
        script.postAll("/v1/flush");
        restartAt(script, 4 * HOUR, script.nodes().subList(0, 2));

        script.execute(script.node(0), QUORUM, TRANSACTION);
        assertThat(ListTables.scan(script, "t")).containsExactly(7, 7, 7, 7);
    }

    @Test
    void theLastNodeFinishesADecidedLwt(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(2);
        script.topology.alter(1);
        SimulatedNode last = script.topology.replicas(1).getFirst();
        SimulatedNode leaving = script.topology.nonReplica(1);
        script.define("CREATE TABLE other (k int PRIMARY KEY, v int)");
        script.acceptWithoutCommit(leaving, "kv", 1);
        script.acceptWithoutCommit(leaving, "other", 1);
        decommission(script, leaving);

        assertThat(script.value(last, ONE, CREATE, 2)).isEqualTo(false);
        assertThat(script.value(last, SERIAL, "SELECT v FROM other WHERE k = 1")).isEqualTo(1);
    }

    @Test
    void theLastNodeDoesNotFinishACancelledLwt(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(3);
        SimulatedNode last = script.node(0);
        killAfter(script, last, 1, CREATE.replace("?", "1"));
        script.stop(last);
        assertThat(script.execute(script.node(1), SERIAL, Script.SELECT, 1)).isEmpty();
        script.startAll();
        script.topology.alter(1);
        decommission(script, script.node(2));
        decommission(script, script.node(1));

        assertThat(script.execute(last, SERIAL, Script.SELECT, 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedCommitDoesNotUndoAPurgedDeletion(boolean isGraceRestored, Script script) {
        script.disableHints();
        script.start(3, "ALTER TABLE kv WITH tombstone_gc = {'mode': 'timeout'}");
        script.stop(script.node(2));
        script.execute(script.node(0), QUORUM, CREATE, 1);
        script.startAll();
        script.define("ALTER TABLE kv WITH gc_grace_seconds = 0");
        script.execute(ALL, "DELETE FROM kv WHERE k = 1");
        script.postAll("/v1/flush");
        restartAt(script, HOUR, script.nodes());
        script.postAll("/v1/compact");
        if (isGraceRestored) {
            script.define("ALTER TABLE kv WITH gc_grace_seconds = 864000");
        }
        script.stop(script.node(1));

        assertThat(script.execute(script.node(2), SERIAL, Script.SELECT, 1)).isEmpty();
    }

    @Test
    void anOldCommitOnOneReplicaReachesAQuorum(Script script) {
        script.disableHints();
        script.start(
                3,
                "CREATE TABLE t (p int, c int, s int static, l list<int>, PRIMARY KEY (p, c))"
                        + " WITH gc_grace_seconds = 0 AND read_repair = 'NONE'");
        script.execute(ALL, "INSERT INTO t (p, c, l) VALUES (1, 2, [0])");
        script.execute(ALL, "INSERT INTO t (p, c) VALUES (1, 8)");
        script.writeOnlyTo(
                script.node(0),
                """
                BEGIN BATCH
                INSERT INTO t (p, c, s, l) VALUES (1, 1, 5, [1]) IF NOT EXISTS;
                UPDATE t SET l = l + [2] WHERE p = 1 AND c = 2;
                DELETE FROM t WHERE p = 1 AND c > 7;
                APPLY BATCH\
                """);
        script.stop(script.node(2));
        script.sleep(3 * SECOND);
        String select = "SELECT c, s, l FROM t WHERE p = 1";
        assertThat(script.value(script.node(1), ONE, select)).isEqualTo(2);
        script.execute(script.node(1), QUORUM, "DELETE FROM t WHERE p = 1 AND c = 4 IF EXISTS");

        assertThat(script.execute(script.node(1), ONE, select))
                .hasToString("[[1, 5, [1]], [2, 5, [0, 2]]]");
    }

    /// Only the coordinator and one other replica have accepted the write.
    @ParameterizedTest
    @ValueSource(strings = {FULL, ListTables.OFF})
    void aWriteCommittedOnOneReplicaHasOneOutcomeAfterALongOutage(String mode, Script script) {
        commitOnFirstNode(script, mode);
        for (int hours : new int[] {4, 8}) {
            restartAt(script, hours * HOUR, script.nodes().subList(1, 3));
            for (SimulatedNode node : script.nodes().subList(1, 3)) {
                script.post(node, "/v1/flush");
                script.post(node, "/v1/compact");
            }
        }
        assertThat(script.attempt(script.node(1), SERIAL, SELECT).isOk()).isFalse();
        startAllThenStopFirst(script);

        assertThat(script.value(script.node(1), SERIAL, SELECT)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLaterDecisionDoesNotHideAWriteCommittedOnOneReplica(int other, Script script) {
        commitOnFirstNode(script, FULL);
        restartAt(script, 4 * HOUR, List.of(script.node(0), script.node(other)));
        var _ = script.attempt(script.node(0), QUORUM, "INSERT INTO t (p, c) VALUES (1, 1)");
        startAllThenStopFirst(script);

        assertThat(script.value(script.node(1), SERIAL, SELECT)).isEqualTo(7);
    }

    /// The commit of the later decision reaches the replica that waits for a repair.
    @Test
    void aRestartAfterALaterCommitDoesNotHideAWrite(Script script) {
        commitOnFirstNode(script, FULL);
        try (var _ = script.faults.drop(Verb.READ)) {
            restartAt(script, 4 * HOUR, script.nodes());
            script.execute(QUORUM, "INSERT INTO t (p, c) VALUES (1, 1)");
            script.sleep(SECOND);
            script.nodes().forEach(SimulatedNode::kill);
        }
        startAllThenStopFirst(script);

        assertThat(script.value(script.node(1), SERIAL, SELECT)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHintOfALaterCommitIsDeliveredAndDoesNotHideAWrite(int other, Script script) {
        commitOnFirstNode(script, FULL);
        script.settings.put("hinted_handoff_enabled", "true");
        restartAt(script, 4 * HOUR, List.of(script.node(0), script.node(other)));
        var _ = script.attempt(script.node(0), QUORUM, "INSERT INTO t (p, c) VALUES (1, 1)");
        try (var _ = script.faults.drop(Verb.READ)) {
            script.startAll();
            script.awaitReplay();
            script.nodes().forEach(SimulatedNode::kill);
        }
        startAllThenStopFirst(script);

        assertThat(script.value(script.node(1), SERIAL, SELECT)).isEqualTo(7);
    }

    @Test
    void aFormerReplicaRepairsItsOverdueProposal(Script script) {
        commitOnFirstNode(script, ListTables.OFF);
        script.startAll();
        script.topology.alter(1);
        restartAt(script, 4 * HOUR, script.nodes());
        script.topology.alter(3);
        script.stop(script.node(0));

        assertThat(script.value(script.node(1), SERIAL, SELECT)).isEqualTo(7);
    }

    @Test
    void anOverdueProposalDoesNotUndoAPurgedDeletion(Script script) {
        commitOnFirstNode(script, " WITH tombstone_gc = {'mode': 'timeout'}");
        script.startAll();
        script.execute(ALL, "DELETE FROM t WHERE p = 1");
        script.postAll("/v1/flush");
        restartAt(script, 4 * HOUR, script.nodes());
        script.postAll("/v1/compact");
        script.stop(script.node(0));

        assertThat(script.execute(script.node(1), SERIAL, SELECT)).isEmpty();
    }

    @Test
    void anOverdueProposalDoesNotBlockTheLastNode(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(2, "ALTER TABLE kv WITH gc_grace_seconds = 0");
        script.topology.alter(1);
        SimulatedNode last = script.topology.replicas(1).getFirst();
        SimulatedNode leaving = script.topology.nonReplica(1);
        script.acceptWithoutCommit(leaving, "kv", 1);
        decommission(script, leaving);
        restartAt(script, 4 * HOUR, List.of(last));
        script.define("ALTER TABLE kv" + FULL);
        script.sleep(15 * SECOND);

        assertThat(script.value(last, ONE, CREATE, 2)).isEqualTo(true);
    }

    /// All replicas are up once, before or after the TTL ends.
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aLostDeletionExpiresWithoutBlockingItsPartition(int hoursLater, Script script) {
        script.disableHints();
        script.start(3, "ALTER TABLE kv WITH gc_grace_seconds = 3600");
        SimulatedNode first = script.node(0);
        script.execute(ALL, Script.INSERT, 1, 1);
        script.postAll("/v1/flush");
        killAfter(script, first, 1, "DELETE FROM kv WHERE k = 1 IF EXISTS");
        restartAt(script, hoursLater * HOUR, script.nodes());
        script.sleep(70 * SECOND); // one retry of the repair, and a sync of the commit log
        restartAt(script, 8 * HOUR, script.nodes().subList(0, 2));

        assertThat(script.value(first, SERIAL, Script.SELECT, 1)).isEqualTo(1);
    }

    /// The second promise is lost in a crash, so only the promise limit of the leaving node covers it.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSerialReadCancelsAProposalAfterItsPromiseHasMoved(boolean restarts, Script script) {
        script.disableHints();
        script.shortenTimeouts();
        script.start(4);
        SimulatedNode first = script.topology.replicas(1).getFirst();
        SimulatedNode gaining = script.topology.nonReplica(1);
        script.execute(first, ALL, "DELETE FROM kv WHERE k = 1 IF v = null");
        script.sleep(100 * MILLI);
        List<SimulatedNode> asked = new ArrayList<>();
        try (var _ = script.faults.failEarlyCommits();
                var _ =
                        script.faults.drop(frame -> {
                            if (!frame.isRequest(Verb.PAXOS)) {
                                return false;
                            }
                            script.nodes().stream()
                                    .filter(node -> node.host.equals(frame.to()))
                                    .forEach(asked::add);
                            return asked.size() > 1;
                        })) {
            var _ = script.send(first, QUORUM, CREATE, 1);
            script.sleep(100 * MILLI);
            first.kill();
            asked.getFirst().kill();
        }
        assertThat(asked).as("the prepare and the lost proposal").hasSizeGreaterThan(1);
        script.startAll();
        decommission(script, asked.getFirst());
        if (restarts) {
            gaining.kill();
            start(script, gaining);
        }
        script.stop(first);
        var before = script.execute(gaining, SERIAL, Script.SELECT, 1);
        start(script, first);
        script.stop(gaining);

        assertThat(before).isEmpty();
        assertThat(script.execute(first, SERIAL, Script.SELECT, 1)).as("afterwards").isEmpty();
    }

    private static void start(Script script, SimulatedNode node) {
        node.start();
        script.await("the node serves", 120, node::isServing);
        script.sleep(15 * SECOND);
    }

    private static void commitOnFirstNode(Script script, String options) {
        script.disableHints();
        script.start(3, createTable("t") + options + " AND gc_grace_seconds = 3600");
        String insert = "INSERT INTO t (p, c, last) VALUES (1, 0, 7) IF NOT EXISTS";
        try (var _ = script.faults.drop(Verb.WRITE);
                var _ = script.faults.failEarlyCommits()) {
            var _ = script.send(script.node(0), QUORUM, insert);
            script.sleep(200 * MILLI);
            script.nodes().forEach(SimulatedNode::kill);
        }
    }

    private static void startAllThenStopFirst(Script script) {
        script.startAll();
        script.sleep(5 * SECOND);
        script.stop(script.node(0));
    }

    private static void decommission(Script script, SimulatedNode node) {
        assertThat(script.topology.beginDecommission(node).join().error()).isNull();
        script.topology.awaitMovement();
    }
}
