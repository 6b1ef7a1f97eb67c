package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Invocation;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.client.SdkHeaders;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Attempts of one SDK call through different nodes. Most increment the attribute `n` of one item.
@ExtendWith(Directed.class)
final class RetryTest {
    private static final int CLIENTS = 16;

    /// Several times what a register's filter lists.
    private static final int CALLS = 160;

    private static final String CREATE =
            "CreateTable {'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                    + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'s','KeyType':'RANGE'}],"
                    + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},{'AttributeName':'s','AttributeType':'S'}]}";
    private static final String KEY = "'TableName':'items','Key':{'p':{'S':'a'},'s':{'S':'s'}}";
    private static final String ADD =
            "UpdateItem {%s,'UpdateExpression':'ADD n :n','ExpressionAttributeValues':{':n':{'N':'1'}},'ReturnValues':'UPDATED_NEW'}"
                    .formatted(KEY);

    private final Map<String, Instant> signed = new HashMap<>();
    private Script script;

    private void start(Script script, int nodes) {
        this.script = script;
        Items.useScriptKeyspace(script);
        script.start(nodes);
        new Items(script, script.node(0)).call(CREATE);
        script.define();
    }

    /// An attempt keeps its date, however late and however often it is sent.
    private Instant sign(int call, int attempt) {
        return signed.computeIfAbsent(
                call + "/" + attempt, _ -> World.instantOf(script.scenario.world.now()));
    }

    private Response send(SimulatedNode node, String request, int call, int attempt) {
        Invocation invocation = SdkHeaders.of("call" + call, attempt, "", sign(call, attempt));
        return new DynamoClient(script.scenario)
                .execute(new Query(QUORUM, request).via(node).invokedAs(invocation));
    }

    /// Each attempt of a call goes through another node.
    private Response send(String request, int call, int attempt) {
        List<SimulatedNode> nodes = script.cluster.serving();
        return send(nodes.get((call + attempt) % nodes.size()), request, call, attempt);
    }

    private List<Response> sendAll(int count, IntFunction<Response> request) {
        Response[] responses = new Response[count];
        IntStream.range(0, CLIENTS)
                .mapToObj(client ->
                        script.fork(() -> {
                            for (int i = client; i < count; i += CLIENTS) {
                                responses[i] = request.apply(i);
                            }
                            return true;
                        }))
                .toList()
                .forEach(CompletableFuture::join);
        return List.of(responses);
    }

    /// The value that each call returns.
    private List<Integer> addAll(int first, int count, int attempt) {
        return sendAll(count, i -> send(ADD, first + i, attempt)).stream()
                .map(RetryTest::returned)
                .toList();
    }

    private static int returned(Response response) {
        assertThat(response.failure()).isNull();
        return number(DynamoClient.body(response).object("Attributes"));
    }

    private static int number(Input item) {
        return Integer.parseInt(item.object("n").string("N"));
    }

    private int counter() {
        return number(
                new DynamoClient(script.scenario)
                        .insist("GetItem {%s,'ConsistentRead':true}".formatted(KEY))
                        .object("Item"));
    }

    private int registers(SimulatedNode node) {
        return script.execute(node, ONE, "SELECT cf_id FROM system.paxos").size();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aBusyItemKeepsEveryResultWithSmallMessages(int nodes, Script script) {
        start(script, nodes);
        List<Integer> first = addAll(0, CALLS, 1);
        assertThat(first).doesNotHaveDuplicates();
        AtomicInteger largest = new AtomicInteger();
        script.faults.observe(frame -> {
            if (frame.isRequest(Verb.PAXOS)) {
                largest.accumulateAndGet(frame.payloadBytes(), Math::max);
            }
        });
        addAll(CALLS, CALLS, 1);
        assertThat(largest.get()).isLessThan(8 << 10);

        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();
        assertThat(addAll(0, CALLS, 2)).isEqualTo(first);
        assertThat(counter()).isEqualTo(2 * CALLS);
    }

    @Test
    void receiptsMoveWithTheirItem(Script script) {
        start(script, 3);
        script.topology.alter(1);
        List<Integer> first = addAll(0, CALLS, 1);
        SimulatedNode replica =
                script.nodes().stream().filter(node -> registers(node) > 9).findAny().orElseThrow();
        script.topology.alter(3);
        script.stop(replica);
        assertThat(addAll(0, CALLS, 2)).isEqualTo(first);
        assertThat(counter()).isEqualTo(CALLS);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 100})
    void aFirstAttemptThatArrivesAfterItsRetryIsNotApplied(int retries, Script script) {
        start(script, 4);
        IntStream.range(0, retries).forEach(call -> sign(call, 1));
        List<Integer> retried = addAll(0, retries, 2);
        addAll(retries, CALLS, 1);
        assertThat(addAll(0, retries, 1)).isEqualTo(retried);
        assertThat(counter()).isEqualTo(retries + CALLS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aCopyOfAFirstAttemptIsRecognizedOnABusyItem(int nodes, Script script) {
        start(script, nodes);
        List<Integer> first = addAll(0, CALLS, 1);
        assertThat(addAll(0, CALLS, 1)).isEqualTo(first);
        script.sleep(300 * SECOND);
        addAll(CALLS, CALLS, 1);
        assertThat(addAll(0, CALLS, 1)).isEqualTo(first);
        assertThat(counter()).isEqualTo(2 * CALLS);
    }

    /// Its first retry has the number 1, and a later date.
    @Test
    void aClientMayCountFromZero(Script script) {
        start(script, 4);
        List<Integer> first = addAll(0, CALLS, 0);
        script.sleep(5 * SECOND);
        addAll(CALLS, CALLS, 1);
        assertThat(addAll(0, CALLS, 1)).isEqualTo(first);
    }

    @Test
    void aRetryFindsItsReceiptDuringAndAfterAnUpgrade(Script script) {
        script.version =
                node ->
                        node.equals(script.node(0))
                                ? MessagingVersion.OLDEST_PEER
                                : MessagingVersion.CURRENT;
        start(script, 3);
        List<Integer> first = addAll(0, CALLS, 1);
        assertThat(addAll(0, CALLS, 2)).isEqualTo(first);

        script.stop(script.node(0));
        script.version = _ -> MessagingVersion.CURRENT;
        script.startAll();
        script.awaitMoment(
                "the new level",
                () ->
                        script.nodes().stream()
                                .allMatch(node ->
                                        node.node().cluster().state().featureLevel()
                                                == FeatureLevel.CURRENT));
        List<Integer> second = addAll(CALLS, CALLS, 1);
        assertThat(addAll(0, CALLS, 3)).isEqualTo(first);
        assertThat(addAll(CALLS, CALLS, 2)).isEqualTo(second);
        assertThat(counter()).isEqualTo(2 * CALLS);
    }

    @Test
    void aCancelledRetryOfATransactionStopsItsFirstAttempt(Script script) {
        start(script, 4);
        String transaction =
                "TransactWriteItems {'ClientRequestToken':'t','TransactItems':[{'Delete':{%s,'ConditionExpression':'attribute_exists(n)'}}]}"
                        .formatted(KEY);
        sign(0, 1);
        Response retry = send(transaction, 0, 2);
        assertThat(retry.toString()).contains("TransactionCanceled");
        assertThat(returned(send(ADD, 1, 1))).isOne();
        assertThat(send(transaction, 0, 1).rows()).isEqualTo(retry.rows());
        assertThat(counter()).isOne();
        // Another call with the token is evaluated, as in DynamoDB.
        assertThat(send(transaction, 2, 1).toString()).doesNotContain("TransactionCanceled");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailedConditionStopsALateFirstAttempt(int attempt, Script script) {
        start(script, 4);
        String ifExists =
                ADD.replace("'Return", "'ConditionExpression':'attribute_exists(n)','Return");
        sign(0, 1);
        Response retry = send(ifExists, 0, attempt);
        assertThat(retry.toString()).contains("ConditionalCheckFailed");
        assertThat(returned(send(ADD, 1, 1))).isOne();
        assertThat(send(ifExists, 0, 1).rows()).isEqualTo(retry.rows());
        assertThat(counter()).isOne();
    }

    @Test
    void concurrentAttemptsAreAppliedOnce(Script script) {
        start(script, 4);
        IntStream.range(0, CALLS).forEach(call -> sign(call, 1));
        List<Response> responses = sendAll(2 * CALLS, i -> send(ADD, i / 2, 1 + i % 2));
        for (int i = 0; i < responses.size(); i += 2) {
            assertThat(returned(responses.get(i))).isEqualTo(returned(responses.get(i + 1)));
        }
        assertThat(counter()).isEqualTo(CALLS);
    }

    @Test
    void retriesAfterTheDeathOfThePreferredReplicaAreAppliedOnce(Script script) {
        start(script, 4);
        var load = script.fork(() -> sendAll(CALLS, i -> send(ADD, i, 1)));
        List<SimulatedNode> nodes = script.nodes();
        script.awaitMoment("groups", () -> nodes.stream().anyMatch(RetryTest::isBusy));
        nodes.stream().filter(RetryTest::isBusy).findAny().orElseThrow().kill();
        List<Response> first = load.join();
        assertThat(first).anyMatch(each -> !each.isOk());

        List<Integer> retried = addAll(0, CALLS, 2);
        assertThat(retried).doesNotHaveDuplicates();
        for (int i = 0; i < CALLS; i++) {
            if (first.get(i).isOk()) {
                assertThat(retried.get(i)).isEqualTo(returned(first.get(i)));
            }
        }
        assertThat(counter()).isEqualTo(CALLS);
    }

    private static boolean isBusy(SimulatedNode node) {
        return node.node().transactions().statistics().count(Event.GROUPED) > CALLS / 2;
    }

    @Test
    void receiptsOutlastATruncationAndEndAfterTenMinutes(Script script) {
        start(script, 1);
        SimulatedNode node = script.node(0);
        int first = addAll(0, CALLS, 1).get(5);
        script.define("TRUNCATE items");
        assertThat(returned(send(ADD, 5, 2))).isEqualTo(first);

        int before = registers(node);
        script.sleep(590 * SECOND);
        assertThat(returned(send(ADD, 5, 3))).isEqualTo(first);
        script.sleep(20 * SECOND);
        assertThat(returned(send(ADD, 5, 4))).isOne();
        assertThat(before).isGreaterThan(CALLS / 2);
        assertThat(registers(node)).isLessThan(5);
    }

    @Test
    void theReceiptsOfAGlobalTableStayInTheirRegion(Script script) {
        this.script = script;
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        SimulatedNode near = table.nodes("dc1").getFirst();
        IntFunction<List<Integer>> attempt =
                number ->
                        sendAll(CALLS, i -> send(near, ADD, i, number)).stream()
                                .map(RetryTest::returned)
                                .toList();
        List<Integer> first = attempt.apply(1);
        try (var _ = table.cut()) {
            assertThat(attempt.apply(2)).isEqualTo(first);
        }
        assertThat(registers(near)).isGreaterThan(CALLS / 2);
        assertThat(registers(table.nodes("dc2").getFirst())).isLessThan(CALLS / 8);
    }
}
