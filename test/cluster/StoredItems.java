import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// The DynamoDB part of [StoredFormats]: a table whose stream was enabled twice, and some items. Their
/// updates store registers with the receipt of an invocation id, and with a group of transactions.
record StoredItems(String host) {
    private static final int TRANSACTIONS = 8;
    private static final String TABLE = "'TableName':'items',";
    private static final String INCREMENT = "'UpdateExpression':'ADD n :one','ExpressionAttributeValues':{':one':{'N':'1'}}";
    private static final String ITEM = "{'p':{'S':'held'}}";
    private static final String STREAM = "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}";
    private static final String DEFINITION =
            "'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                    + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],";

    /// A node without authentication checks only the form of a signature.
    private static final String SIGNATURE =
            "AWS4-HMAC-SHA256 Credential=test/20300101/us-east-1/dynamodb/aws4_request, SignedHeaders=host;x-amz-date, Signature="
                    + "0".repeat(64);

    void write() {
        call("CreateTable", TABLE + DEFINITION + STREAM, "LatestStreamArn");
        call("UpdateTable", TABLE + "'StreamSpecification':{'StreamEnabled':false}", "TableDescription");
        call("UpdateTable", TABLE + STREAM, "TableDescription");
        call("PutItem", TABLE + "'Item':" + ITEM, "{}");
        increment("held", 1);
        String both = "'TransactItems':[{'Update':{%s}},{'Update':{%s}}]".formatted(update("first"), update("second"));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Stream.generate(() -> CompletableFuture.runAsync(() -> call("TransactWriteItems", both, "{}"), threads))
                    .limit(TRANSACTIONS)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    void verify() {
        call("GetItem", TABLE + "'ConsistentRead':true,'Key':" + ITEM, "held");
        increment("held", 2);
        increment("first", TRANSACTIONS + 1);
        increment("second", TRANSACTIONS + 1);
    }

    private static String update(String key) {
        return TABLE + INCREMENT + ",'Key':{'p':{'S':'%s'}}".formatted(key);
    }

    private void increment(String key, int expected) {
        call("UpdateItem", update(key) + ",'ReturnValues':'ALL_NEW'", "{\"N\":\"%d\"}".formatted(expected));
    }

    private void call(String operation, String members, String expected) {
        String body = ("{" + members + "}").replace('\'', '"');
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + host + ":8000"))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("X-Amz-Date", "20300101T000000Z")
                        .header("amz-sdk-invocation-id", UUID.randomUUID().toString())
                        .header("Authorization", SIGNATURE)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            String response = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
            if (!response.contains(expected)) {
                throw new IllegalStateException("%s: expected %s in %s".formatted(operation, expected, response));
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(operation + " failed", e);
        }
    }
}
