package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.awaitRecovery;
import static io.helenus.test.simulation.cluster.directed.transactions.Interruptions.killAt;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.FULL;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.OFF;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.append;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.createTable;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.scan;
import static io.helenus.test.simulation.cluster.directed.transactions.ListTables.transaction;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Switches `transactional_mode` on a table that has had plain writes, on four nodes with replication factor 3.
@ExtendWith(Directed.class)
final class ActivationTest {
    private static final String ON = "ALTER TABLE x" + FULL;
    private static final String APPEND = append("x", 0, 1);

    private Script script;
    private List<SimulatedNode> replicas;
    private SimulatedNode outsider;

    private void start(Script script) {
        this.script = script;
        script.start(4, createTable("x"), createTable("y") + FULL);
        replicas = script.topology.replicas(0);
        outsider = script.topology.nonReplica(0);
    }

    private TransactionalMode mode() {
        return script.cluster.state().schema().table("ks", "x").options().transactionalMode();
    }

    private void awaitActivation() {
        script.await("activation", 120, () -> mode() == TransactionalMode.FULL);
    }

    private void activate() {
        script.define(ON);
        awaitActivation();
        script.define();
    }

    private void appendAsHint() {
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.execute(outsider, ANY, APPEND);
        }
    }

    /// A scan at `ONE` reads the coordinator's own copy.
    private void assertOnEveryReplica() {
        for (SimulatedNode replica : replicas) {
            assertThat(
                            script.execute(
                                    replica,
                                    ONE,
                                    "SELECT l FROM x WHERE token(p) >= token(0) AND token(p) <= token(0)"))
                    .as("on %s", replica)
                    .hasToString("[[[1]]]");
        }
    }

    @Test
    void aWriteThatOneReplicaHasIsRepairedFirst(Script script) {
        script.disableHints();
        start(script);
        script.writeOnlyTo(replicas.getFirst(), APPEND);
        activate();
        assertOnEveryReplica();
    }

    /// As during a rolling change of the settings, the driver has shorter timeouts than the write's coordinator.
    @Test
    void aWriteWithALongerTimeoutThanTheDriversEndsFirst(Script script) {
        script.disableHints();
        start(script);
        assertThat(replicas)
                .as("the driver, which has the lowest host id, is a replica")
                .anyMatch(replica -> replica.hostId().compareTo(outsider.hostId()) < 0);
        script.stop(outsider);
        script.settings.put("write_request_timeout", "9s");
        script.startAll();
        script.awaitAllUp();

        CompletableFuture<Boolean> first = new CompletableFuture<>();
        CompletableFuture<Response> write;
        try (var _ =
                script.faults.filter(frame ->
                        !frame.isRequest(Verb.WRITE)
                                ? MessageFilter.DELIVER
                                : first.complete(true) ? 8 * SECOND : MessageFilter.DROP)) {
            write = script.send(outsider, ONE, APPEND);
            first.join();
            script.sleep(SECOND / 10);
        }
        activate();

        assertThat(write.join()).isNotInstanceOf(Response.Failure.class);
        assertOnEveryReplica();
    }

    @Test
    void aWriteThatIsOnlyAHintIsReplayedFirst(Script script) {
        script.shortenTimeouts();
        start(script);
        appendAsHint();
        activate();
        assertOnEveryReplica();
    }

    @Test
    void aLoggedBatchWhoseCoordinatorDiedIsReplayedFirst(Script script) {
        script.disableHints();
        script.shortenTimeouts();
        start(script);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.failure(
                    outsider,
                    QUORUM,
                    "BEGIN BATCH %s; %s; APPLY BATCH".formatted(APPEND, Script.INSERT),
                    2,
                    2);
            outsider.kill();
            script.startAll();
        }
        activate();
        assertOnEveryReplica();
    }

    @Test
    void itWaitsForANodeThatIsDownAndSurvivesRestarts(Script script) {
        start(script);
        script.post(outsider, "/v1/hints/pause");
        appendAsHint();
        script.sleep(SECOND);
        script.stop(outsider);
        script.define(ON);
        script.sleep(30 * SECOND);
        assertThat(mode()).isEqualTo(TransactionalMode.ENABLING);

        replicas.forEach(SimulatedNode::kill);
        script.startAll();
        awaitActivation();
        assertOnEveryReplica();
    }

    /// The repair of the first attempt ends during the second, and must not count for it.
    @Test
    void switchingOffAndOnAgainStartsOver(Script script) {
        script.disableHints();
        start(script);
        CompletableFuture<Boolean> repair = new CompletableFuture<>();
        script.faults.filter(frame ->
                frame.isRequest(Verb.READ_DIGEST, Verb.REPAIR) && repair.complete(true)
                        ? SECOND / 2
                        : MessageFilter.DELIVER);
        script.define(ON);
        repair.join();
        script.define("ALTER TABLE x" + OFF);
        script.writeOnlyTo(replicas.getFirst(), APPEND);
        script.define(ON);
        script.sleep(SECOND);

        assertThat(mode()).isEqualTo(TransactionalMode.ENABLING);
        awaitActivation();
        assertOnEveryReplica();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE x SET last = 1 WHERE p = 0 AND c = 0",
                "UPDATE x SET l = [] WHERE p = 0 AND c = 0",
                "DELETE FROM x WHERE p = 0"
            })
    void aTransactionSupersedesAFutureTimestamp(String earlier, Script script) {
        start(script);
        Instant future = outsider.host.wallTime().plus(Duration.ofDays(2));
        script.execute(new Query(QUORUM, earlier).timestamp(future.toEpochMilli() * 1_000));
        activate();

        script.execute(QUORUM, transaction(2, 1, "x"));
        script.execute(QUORUM, append("x", 0, 3));
        assertThat(script.execute(ONE, "SELECT l, last FROM x WHERE p = 0"))
                .hasToString("[[[2, 3], 3]]");
    }

    @Test
    void aCommittedTransactionIsFinishedAfterTheModeIsSwitchedOff(Script script) {
        start(script);
        activate();
        try (var _ = killAt(script, script.node(3), Event.COMMITTED, transaction(1, 1, "x", "y"))) {
            script.define("ALTER TABLE x" + OFF, "ALTER TABLE y" + OFF);
            script.nodes().forEach(SimulatedNode::kill);
        }
        script.startAll();
        script.sleep(5 * SECOND);

        assertThat(scan(script, "x", "y")).containsExactly(1, 1);
        awaitRecovery(script, 10);
    }
}
