package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.client.SdkHeaders;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Checks that a call to the DynamoDB API is applied once, and two calls twice. An episode has an item of its own, in a partition that
/// other clients write. A call writes it, and another call overwrites it. A late or repeated attempt of the first call must then change
/// nothing, and a new call with the same invocation id and request must be applied.
final class DynamoRetries {
    static final String NAME = "dynamodb-retries";

    private static final int FIRST = 1;
    private static final int SECOND_CALL = 2;
    private static final int ABSENT = 0;
    private static final int ATTEMPTS_MAX = 5;

    /// Below the sort keys of the sessions.
    private static final int FIRST_SORT_KEY = -10;

    /// With the errors of the clocks, an episode has to stay within the ten minutes of a receipt.
    private static final long EPISODE_NANOS_MAX = 240 * SECOND;

    private static final String NEVER = "{'N':'4000000000'}";

    /// A request that sets `v` to 1 or deletes the item. `$T` is the table, `$K` the key, `$I` the item and `$P` the key's values.
    private enum Write {
        PUT("PutItem {$T,'Item':$I}", FIRST),
        DELETE("DeleteItem {$T,'Key':$K}", ABSENT),
        UPDATE(
                "UpdateItem {$T,'Key':$K,'UpdateExpression':'SET v = :v, expires = :e',"
                        + "'ExpressionAttributeValues':{':v':{'N':'1'},':e':"
                        + NEVER
                        + "}}",
                FIRST),
        /// Its condition fails at first, and holds after the second call.
        CONDITIONAL_PUT(
                "PutItem {$T,'Item':$I,'ConditionExpression':'attribute_exists(v)'}", FIRST),
        BATCH_PUT(
                "BatchWriteItem {'RequestItems':{'dynamodb':[{'PutRequest':{'Item':$I}}]}}", FIRST),
        BATCH_DELETE(
                "BatchWriteItem {'RequestItems':{'dynamodb':[{'DeleteRequest':{'Key':$K}}]}}",
                ABSENT),
        STATEMENT(
                "ExecuteStatement {'Statement':'DELETE FROM dynamodb WHERE p = ? AND c = ?','Parameters':$P}",
                ABSENT),
        TRANSACTION("TransactWriteItems {'TransactItems':[{'Put':{$T,'Item':$I}},$O]}", FIRST),
        CANCELLED_TRANSACTION(
                "TransactWriteItems {'TransactItems':[{'Put':{$T,'Item':$I,'ConditionExpression':'attribute_exists(v)'}},$O]}",
                FIRST);

        final String request;
        final int value;

        Write(String request, int value) {
            this.request = request;
            this.value = value;
        }
    }

    private final Scenario scenario;
    private final ListTable table;
    private final DynamoClient client;
    private int episodes;

    DynamoRetries(Scenario scenario, ListTable table, DynamoClient client) {
        this.scenario = scenario;
        this.table = table;
        this.client = client;
    }

    /// Below that feature level, a busy partition forgets the first attempts.
    static boolean isPromisedBy(SimulatedNode node) {
        return node.isServing()
                && node.node().cluster().state().featureLevel() >= FeatureLevel.EXPIRING_RECEIPTS;
    }

    /// Ends early if the faults leave an outcome unknown.
    void runEpisode(int partition, Chance chance) {
        Episode episode =
                new Episode(new ListRow(table, partition, FIRST_SORT_KEY - episodes++), chance);
        Write write = chance.oneOf(Write.values());
        String request = episode.expand(write.request, FIRST);
        Instant firstSigned = episode.now();
        int from = chance.oneOf(1, 2); // from 2, the first attempt is held back
        int last = episode.call("first", request, from, firstSigned);
        if (last == 0
                || episode.call(
                                "second",
                                episode.expand(Write.PUT.request, SECOND_CALL),
                                1,
                                episode.now())
                        == 0) {
            return;
        }
        scenario.world.sleep(chance.spread(MILLI, 5 * SECOND));
        boolean isRetry = chance.happens(0.3);
        if (!episode.send(
                        request,
                        "first",
                        isRetry ? last + 1 : 1,
                        "",
                        isRetry ? episode.now() : firstSigned)
                || !episode.expect("call applied twice", SECOND_CALL, request)) {
            return;
        }
        // The other process signs later, or in the same second with another key.
        boolean hasOtherKey = last == 1 && chance.nextBoolean();
        scenario.world.sleep(hasOtherKey ? 0 : SECOND);
        if (episode.send(
                request,
                "first",
                1,
                hasOtherKey ? "other" : "",
                hasOtherKey ? firstSigned : episode.now())) {
            var _ = episode.expect("two calls applied once", write.value, request);
        }
    }

    private final class Episode {
        private final ListRow row;
        private final Chance chance;
        private final long begin = scenario.world.now();
        private final long skew;
        private final List<Access> writes = new ArrayList<>();

        Episode(ListRow row, Chance chance) {
            this.row = row;
            this.chance = chance;
            skew = chance.oneOf(0L, 0L, 0L, -300 * SECOND, 300 * SECOND);
        }

        /// By the client's clock.
        Instant now() {
            return World.instantOf(scenario.world.now() + skew);
        }

        String expand(String request, int value) {
            String key = "'p':{'N':'%s'},'c':{'N':'%s'}".formatted(row.p(), row.c());
            String other = DynamoRequests.key(new ListRow(table, row.p() ^ 1, row.c()));
            return request.replace("$O", "{'Delete':{" + other + "}}")
                    .replace("$T", DynamoRequests.TABLE)
                    .replace("$K", "{" + key + "}")
                    .replace("$I", "{%s,'v':{'N':'%s'},'expires':%s}".formatted(key, value, NEVER))
                    .replace("$P", "[{'N':'%s'},{'N':'%s'}]".formatted(row.p(), row.c()));
        }

        /// @return the number of the attempt that has succeeded; 0 if none has
        int call(String name, String request, int from, Instant firstSigned) {
            for (int attempt = from; attempt <= ATTEMPTS_MAX; attempt++) {
                if (attempt > 1) {
                    scenario.world.sleep(chance.spread(MILLI, 2 * SECOND));
                }
                if (send(request, name, attempt, "", attempt == 1 ? firstSigned : now())) {
                    return attempt;
                }
            }
            return 0;
        }

        boolean send(String request, String name, int attempt, String signer, Instant signed) {
            SimulatedNode node = scenario.cluster.anyNode(chance);
            Query query =
                    new Query(ConsistencyLevel.QUORUM, request)
                            .via(node)
                            .invokedAs(SdkHeaders.of(name, attempt, signer, signed));
            boolean isOk = isPromisedBy(node) && client.execute(query).isOk();
            if (isOk) {
                writes.add(query.access);
            }
            return isOk;
        }

        /// @return whether it could be checked
        boolean expect(String violation, int value, String request) {
            scenario.world.sleep(MILLI); // the model orders no two requests at one instant
            String get = "GetItem {" + DynamoRequests.key(row) + ",'ConsistentRead':true}";
            Query read =
                    new Query(ConsistencyLevel.QUORUM, get).via(scenario.cluster.anyNode(chance));
            Response response = client.execute(read);
            if (!response.isOk()
                    || scenario.world.now() - begin + 2 * scenario.health.clockError()
                            > EPISODE_NANOS_MAX
                    || !writes.stream()
                            .allMatch(write -> table.history().mustSee(read.access, write))) {
                return false;
            }
            Input item = DynamoClient.body(response).object("Item");
            int found = item == null ? ABSENT : DynamoItem.of(table, item).version().last();
            if (found != value) {
                throw new Violation(
                        violation,
                        "v is %s instead of %s after %s: %s"
                                .formatted(found, value, request, writes));
            }
            return true;
        }
    }
}
