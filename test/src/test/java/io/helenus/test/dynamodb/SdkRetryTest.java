package io.helenus.test.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.dynamodb.api.Operations;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;

/// Repeated requests with the header `amz-sdk-invocation-id`, on a node with authentication.
@Tag("ci")
final class SdkRetryTest {
    private static final String SECRET = "Zq7xKj/0123456789+";
    private static final String ADD =
            "$T,'Key':$K,'UpdateExpression':'ADD n :v','ExpressionAttributeValues':{':v':{'N':'1'}}";
    private static final AtomicInteger KEYS = new AtomicInteger();

    @SuppressWarnings("NullAway.Init")
    private static DynamoNode node;

    private final String key = "key" + KEYS.incrementAndGet();

    @BeforeAll
    static void start() throws IOException {
        node = new DynamoNode(Map.of("authenticator", "PasswordAuthenticator"));
        for (String role : List.of("ann", "bob")) {
            var session = node.helenus().session();
            session.execute(
                    "CREATE ROLE %s WITH LOGIN = true AND SUPERUSER = true".formatted(role));
            session.execute(
                    "CREATE ACCESS KEY '%1$s' FOR %1$s WITH SECRET = '%2$s'"
                            .formatted(role, SECRET));
        }
        send(
                "ann",
                "create",
                1,
                "CreateTable",
                "{'TableName':'items','BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'k','KeyType':'HASH'}],"
                        + "'AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}]}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private String expand(String members) {
        return ("{" + members + "}")
                .replace("$A", ADD)
                .replace("$T", "'TableName':'items'")
                .replace("$K", "{'k':{'S':'$N'}}")
                .replace("$P", "'Parameters':[{'S':'$N'}]")
                .replace("$N", key);
    }

    private void putItem() throws IOException {
        String item = "{'k':{'S':'$N'},'n':{'N':'1'},'l':{'L':[{'N':'1'},{'N':'2'}]}}";
        send("ann", key, 1, "PutItem", expand("$T,'Item':" + item));
    }

    private String item() throws IOException {
        return send("ann", key, 1, "GetItem", expand("$T,'Key':$K,'ConsistentRead':true"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    UpdateItem | $A
                    UpdateItem | $A,'ReturnValues':'ALL_NEW','ReturnConsumedCapacity':'TOTAL'
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'SET n = n + n'
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'SET l = list_append(l, l)'
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'SET l = n, n = l'
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'REMOVE l[0]'
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'SET l[9] = :v','ExpressionAttributeValues':{':v':{'N':'3'}}
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'REMOVE n','ReturnValues':'UPDATED_OLD'
                    UpdateItem | $T,'Key':$K,'AttributeUpdates':{'n':{'Action':'ADD','Value':{'N':'1'}}}
                    PutItem | $T,'Item':$K,'ConditionExpression':'attribute_exists(n)'
                    PutItem | $T,'Item':$K,'Expected':{'n':{'Value':{'N':'1'}}}
                    PutItem | $T,'Item':$K,'ReturnValues':'ALL_OLD'
                    DeleteItem | $T,'Key':$K,'ConditionExpression':'attribute_exists(n)'
                    DeleteItem | $T,'Key':$K,'ReturnValues':'ALL_OLD'
                    TransactWriteItems | 'TransactItems':[{'Update':{$A}}],'ReturnConsumedCapacity':'TOTAL'
                    ExecuteStatement | 'Statement':'UPDATE items SET n = n + 1 WHERE k = ? RETURNING ALL NEW *',$P
                    ExecuteStatement | 'Statement':'DELETE FROM items WHERE k = ? RETURNING ALL OLD *',$P
                    ExecuteTransaction | 'TransactStatements':[{'Statement':'UPDATE items SET n = n + 1 WHERE k = ?',$P}]
                    BatchExecuteStatement | 'Statements':[{'Statement':'UPDATE items SET n = n + 1 WHERE k = ?',$P},\
                    {'Statement':'INSERT INTO items VALUE ?','Parameters':[{'M':{'k':{'S':'$N-new'}}}]}]
                    """)
    void aRetryGetsTheFirstResponseAndChangesNothing(String operation, String members)
            throws IOException {
        putItem();
        String before = item();
        String first = send("ann", key, 1, operation, expand(members));
        String after = item();
        assertThat(after).isNotEqualTo(before);
        assertThat(send("ann", key, 2, operation, expand(members))).isEqualTo(first);
        assertThat(item()).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    PutItem | $T,'Item':$K
                    DeleteItem | $T,'Key':$K
                    BatchWriteItem | 'RequestItems':{'items':[{'PutRequest':{'Item':$K}},{'DeleteRequest':{'Key':{'k':{'S':'$N-other'}}}}]}
                    TransactWriteItems | 'TransactItems':[{'Put':{$T,'Item':$K}}]
                    ExecuteStatement | 'Statement':'DELETE FROM items WHERE k = ?',$P
                    BatchExecuteStatement | 'Statements':[{'Statement':'DELETE FROM items WHERE k = ?',$P}]
                    UpdateItem | $T,'Key':$K,'UpdateExpression':'SET n = :v REMOVE l ADD s :s','ExpressionAttributeValues':{':v':{'N':'3'},':s':{'SS':['a']}}
                    """)
    void aRetryDoesNotUndoALaterWrite(String operation, String members) throws IOException {
        send("ann", key, 1, operation, expand(members));
        putItem();
        String later = item();
        send("ann", key, 2, operation, expand(members));
        assertThat(item()).isEqualTo(later);
    }

    /// The second request is signed the given seconds after the first.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    amz-sdk-invocation-id | amz-sdk-request | attempt=1; max=4 | attempt=1; max=4  |  0 | 1
                    amz-sdk-invocation-id | amz-sdk-request | attempt=1; max=4 | attempt=1; max=4  |  1 | 2
                    amz-sdk-invocation-id | amz-sdk-request | attempt=1; max=4 | attempt=1; max=4  | -1 | 2
                    amz-sdk-invocation-id | amz-sdk-request | attempt=2; max=4 | attempt=1; max=4  | -1 | 1
                    amz-sdk-invocation-id | amz-sdk-request | attempt=2; max=4 | attempt=1; max=4  |  1 | 2
                    amz-sdk-invocation-id | amz-sdk-request | attempt=1        | ttl=1; attempt=12 |  1 | 1
                    amz-sdk-invocation-id | amz-sdk-request | attempt=0; max=3 | attempt=1; max=3  |  1 | 1
                    amz-sdk-invocation-id | amz-sdk-request | attempt=         | attempt=x         |  1 | 1
                    amz-sdk-invocation-id | amz-sdk-retry   | 0/0/500          | 0/0/500           |  1 | 2
                    aws-sdk-invocation-id | aws-sdk-retry   | 0/0              | 1/25              |  1 | 1
                    aws-sdk-invocation-id | aws-sdk-retry   | 0/0              | 0/0               |  1 | 2
                    """)
    void theHeadersTellAttemptsFromCalls(
            String idHeader, String header, String first, String second, int seconds, int calls)
            throws IOException {
        Instant now = Instant.now();
        send("ann", Map.of(idHeader, key, header, first), now, "UpdateItem", expand("$A"));
        send(
                "ann",
                Map.of(idHeader, key, header, second),
                now.plusSeconds(seconds),
                "UpdateItem",
                expand("$A"));
        assertThat(item()).contains("{\"N\":\"" + calls + "\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"UpdateItem | $A", "TransactWriteItems | 'TransactItems':[{'Update':{$A}}]"})
    void anIdBelongsToItsRoleAndItsRequest(String operation, String members) throws IOException {
        String add = expand(members);
        send("ann", key, 1, operation, add);
        send("bob", key, 2, operation, add);
        send("ann", key, 2, operation, add.replace("'1'", "'10'"));
        send("ann", key + "-other", 2, operation, add);
        assertThat(item()).contains("\"13\"");
    }

    @Test
    void theSdkGetsTheFirstResultAfterALostResponse() throws IOException {
        List<String> attempts = new ArrayList<>();
        ExecutionInterceptor loseFirst =
                new ExecutionInterceptor() {
                    @Override
                    public void afterTransmission(
                            Context.AfterTransmission context, ExecutionAttributes attributes) {
                        attempts.add(
                                context.httpRequest()
                                        .firstMatchingHeader("amz-sdk-request")
                                        .orElseThrow());
                        if (attempts.size() == 1) {
                            throw RetryableException.create("The response is lost");
                        }
                    }
                };
        try (DynamoDbClient client =
                DynamoDbClient.builder()
                        .httpClient(UrlConnectionHttpClient.create())
                        .endpointOverride(node.endpoint())
                        .region(Region.US_EAST_1)
                        .defaultsMode(DefaultsMode.LEGACY)
                        .credentialsProvider(
                                StaticCredentialsProvider.create(
                                        AwsBasicCredentials.create("ann", SECRET)))
                        .overrideConfiguration(all -> all.addExecutionInterceptor(loseFirst))
                        .build()) {
            var response =
                    client.updateItem(to ->
                            to.tableName("items")
                                    .key(Map.of("k", AttributeValue.fromS(key)))
                                    .updateExpression("ADD n :v")
                                    .expressionAttributeValues(
                                            Map.of(":v", AttributeValue.fromN("7")))
                                    .returnValues(ReturnValue.UPDATED_NEW));
            assertThat(response.attributes()).containsEntry("n", AttributeValue.fromN("7"));
        }
        assertThat(attempts)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("attempt=1;"),
                        second -> assertThat(second).startsWith("attempt=2;"));
        assertThat(item()).contains("\"7\"");
    }

    /// The body of the response, which must be a success.
    private static String send(String role, String id, int attempt, String operation, String json)
            throws IOException {
        Map<String, String> headers =
                Map.of(
                        "amz-sdk-invocation-id",
                        id,
                        "amz-sdk-request",
                        "attempt=" + attempt + "; max=4");
        return send(role, headers, Instant.now(), operation, json);
    }

    private static String send(
            String role, Map<String, String> headers, Instant date, String operation, String json)
            throws IOException {
        String body = json.replace('\'', '"');
        SdkHttpRequest request =
                SdkHttpRequest.builder()
                        .uri(node.endpoint())
                        .method(SdkHttpMethod.POST)
                        .putHeader("X-Amz-Target", Operations.PREFIX + operation)
                        .applyMutation(to -> headers.forEach(to::putHeader))
                        .build();
        var signed =
                AwsV4HttpSigner.create()
                        .sign(to ->
                                to.identity(AwsBasicCredentials.create(role, SECRET))
                                        .request(request)
                                        .putProperty(
                                                AwsV4HttpSigner.SIGNING_CLOCK,
                                                Clock.fixed(date, ZoneOffset.UTC))
                                        .payload(ContentStreamProvider.fromUtf8String(body))
                                        .putProperty(
                                                AwsV4HttpSigner.SERVICE_SIGNING_NAME, "dynamodb")
                                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"));
        var http = (HttpURLConnection) node.endpoint().toURL().openConnection(Proxy.NO_PROXY);
        http.setReadTimeout(120_000);
        signed.request()
                .forEachHeader((name, values) -> http.setRequestProperty(name, values.getFirst()));
        http.setDoOutput(true);
        http.getOutputStream().write(body.getBytes(UTF_8));
        int status = http.getResponseCode();
        try (var in = status == 200 ? http.getInputStream() : http.getErrorStream()) {
            String response = new String(in.readAllBytes(), UTF_8);
            assertThat(status).as(response).isEqualTo(200);
            return response;
        }
    }
}
