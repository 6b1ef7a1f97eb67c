package io.helenus.test.simulation.cluster.growth;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import java.util.Set;
import java.util.stream.Collectors;

/// A [KeyedTable] of the DynamoDB API, with the default settings. That API has no write below a quorum.
final class ItemTable extends KeyedTable {
    private final DynamoClient client;

    ItemTable(Scenario scenario) {
        super(scenario, "dynamodb.items", true);
        client = new DynamoClient(scenario);
    }

    @Override
    void create() {
        client.insist(
                """
                CreateTable {'TableName':'items','BillingMode':'PAY_PER_REQUEST',
                'AttributeDefinitions':[{'AttributeName':'k','AttributeType':'N'}],
                'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]}
                """,
                "ResourceInUseException");
    }

    @Override
    Query insertion(int key, ConsistencyLevel level) {
        return request("PutItem {'TableName':'items','Item':{'k':{'N':'%d'}}}".formatted(key));
    }

    @Override
    Query deletion(int key, ConsistencyLevel level) {
        return request("DeleteItem {'TableName':'items','Key':{'k':{'N':'%d'}}}".formatted(key));
    }

    @Override
    Query lookup(int key) {
        return request(
                "GetItem {'TableName':'items','ConsistentRead':true,'Key':{'k':{'N':'%d'}}}"
                        .formatted(key));
    }

    private static Query request(String text) {
        return new Query(ConsistencyLevel.QUORUM, text);
    }

    @Override
    Response execute(Query query) {
        return client.execute(query);
    }

    @Override
    boolean hasRow(Response lookup) {
        return DynamoClient.body(lookup).has("Item");
    }

    @Override
    Set<Integer> scanAll() {
        return client
                .insist("Scan {'TableName':'items','ConsistentRead':true}")
                .objects("Items")
                .stream()
                .map(item -> Integer.valueOf(item.object("k").string("N")))
                .collect(Collectors.toSet());
    }
}
