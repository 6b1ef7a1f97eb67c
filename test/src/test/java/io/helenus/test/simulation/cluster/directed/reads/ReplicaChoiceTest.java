package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Reads use the nearest replica for which no hints are waiting.
@Tag("ci")
@ExtendWith(Directed.class)
final class ReplicaChoiceTest {
    private static final int ROWS = 10;

    /// The first node gets hints for a replica, and does not replay them.
    private static void missWrites(Script script, SimulatedNode replica) {
        script.post(script.node(0), "/v1/hints/pause");
        script.stop(replica);
        script.insert(script.node(0), ONE, ROWS);
    }

    /// The recipients of read requests from now on.
    private static List<Host> recordReads(Script script) {
        List<Host> recipients = new ArrayList<>();
        script.faults.observe(frame -> {
            if (frame.isRequest(Verb.READ)) {
                recipients.add(frame.to());
            }
        });
        return recipients;
    }

    private static void assertFindsAll(Script script, SimulatedNode node) {
        assertThat(IntStream.range(0, ROWS))
                .allMatch(k -> script.finds(node, k % 2 == 0 ? ONE : LOCAL_ONE, k));
        assertThat(script.execute(node, ONE, "SELECT k FROM kv")).hasSize(ROWS);
        assertThat(script.execute(node, ONE, "SELECT k FROM kv WHERE k IN (1, 2)")).hasSize(2);
    }

    @Test
    void noCoordinatorReadsFromARestartedReplicaUntilItHasItsHints(Script script) {
        script.start(4);
        SimulatedNode stale = script.node(3);
        missWrites(script, stale);
        List<Host> recipients = recordReads(script);

        stale.start();
        script.awaitMoment("the restart", stale::isServing);
        assertFindsAll(script, stale);
        script.awaitAllUp();
        script.nodes().forEach(node -> assertFindsAll(script, node));
        assertThat(recipients).doesNotContain(stale.host);
        assertThat(script.get(script.node(1), "/v1/status").text()).contains("waiting for hints");

        script.post(script.node(0), "/v1/hints/resume");
        script.awaitReplay();
        recipients.clear();
        assertThat(IntStream.range(0, ROWS))
                .filteredOn(k -> script.topology.replicas(k).contains(stale))
                .isNotEmpty()
                .allMatch(k -> script.finds(stale, ONE, k));
        assertThat(recipients).isEmpty();
    }

    @Test
    void theDynamoApiFindsItemsThatItsNodeHasMissed(Script script) {
        script.start(3);
        DynamoClient client = new DynamoClient(script.scenario);
        client.insist(
                "CreateTable {'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                        + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                        + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}]}");
        SimulatedNode stale = script.node(2);
        script.postAll("/v1/hints/pause");
        script.stop(stale);
        client.insist("PutItem {'TableName':'items','Item':{'p':{'S':'missed'}}}");

        stale.start();
        script.awaitMoment("the restart", stale::isServing);

        for (String read :
                List.of(
                        "GetItem {'TableName':'items','Key':{'p':{'S':'missed'}}}",
                        "Scan {'TableName':'items'}")) {
            assertThat(client.execute(new Query(ONE, read).via(stale)).rows().toString())
                    .contains("missed");
        }
    }

    @Test
    void theReportOfADeadHintHolderExpires(Script script) {
        script.start(3, "ALTER TABLE kv WITH speculative_retry = '1ms'");
        SimulatedNode stale = script.node(2);
        missWrites(script, stale);
        script.startAll();

        script.stop(script.node(0));
        script.faults.filter(
                frame -> frame.isRequest(Verb.READ) ? 10 * MILLI : MessageFilter.DELIVER);
        assertFindsAll(script, stale);

        script.sleep(305 * SECOND);
        assertThat(script.finds(stale, ONE, 0)).isFalse();
    }

    @Test
    void aStaleReplicaServesWhatNoBetterOneCan(Script script) {
        script.start(Map.of("dc1", 1, "dc2", 1));
        SimulatedNode stale = script.node(1);
        missWrites(script, stale);
        script.startAll();
        assertThat(script.finds(stale, ONE, 0)).isTrue();
        assertThat(script.finds(stale, LOCAL_ONE, 0)).isFalse();
        try (var _ = script.faults.drop(Verb.READ)) {
            assertThat(script.finds(stale, ONE, 0)).isFalse();
        }
        assertThat(script.finds(stale, QUORUM, 1)).isTrue();

        script.post(stale, "/v1/hints/pause");
        try (var _ = script.faults.drop(Verb.WRITE)) {
            for (int k = ROWS; k < 3 * ROWS; k++) {
                script.execute(stale, ONE, Script.INSERT, k, k);
            }
            script.sleep(20 * SECOND);
        }
        assertThat(script.finds(stale, ONE, 2)).as("an outage outweighs timeouts").isTrue();

        try (var _ = script.faults.isolate(stale)) {
            script.sleep(40 * SECOND);
        }
        script.awaitAllUp();
        List<Host> recipients = recordReads(script);
        assertThat(script.nodes()).allMatch(node -> script.finds(node, ONE, 1));
        assertThat(recipients).as("after an outage of both").isEmpty();
    }

    @Test
    void readsStayInTheRackAfterALateResponse(Script script) {
        script.start(1);
        SimulatedNode coordinator = script.node(0);
        for (String rack : List.of(coordinator.rack, "other")) {
            script.cluster.add("dc1", rack).start();
            script.cluster.awaitServing();
        }
        script.topology.alter(3);
        script.define("ALTER TABLE kv WITH speculative_retry = 'NONE'");
        script.insert(coordinator, ALL, ROWS);
        script.execute(coordinator, ALL, Script.SELECT, 0);
        List<Host> recipients = recordReads(script);

        try (var _ =
                script.faults.filter(
                        frame -> frame.isRequest(Verb.READ) ? 25 * MILLI : MessageFilter.DELIVER)) {
            script.execute(coordinator, QUORUM, Script.SELECT, 0);
        }
        assertThat(IntStream.range(0, ROWS)).allMatch(k -> script.finds(coordinator, QUORUM, k));
        assertThat(script.execute(coordinator, QUORUM, "SELECT k FROM kv")).hasSize(ROWS);

        assertThat(recipients).containsOnly(script.node(1).host);
    }
}
