package io.helenus.tools.command.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command against one node and a handler in this JVM. `test/trigger/failover.py` covers logins and the alert, and
/// `TriggerSimulationTest` faults.
@Tag("ci")
@Timeout(120)
@SuppressWarnings("NullAway.Init")
class TriggerTest {
    private static final InetSocketAddress ANY_PORT =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String STREAM =
            "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'}";
    private static final Reply SUCCESS = new Reply(200, "null");

    @TempDir static Path data;
    private static Helenus node;

    @TempDir Path folder;
    private HttpServer server;
    private volatile Handler handler = (_, _) -> SUCCESS;
    private final List<List<Json.Members>> batches = new CopyOnWriteArrayList<>();

    private record Reply(int status, String body) {}

    private interface Handler {
        Reply handle(List<Json.Members> records, HttpExchange exchange) throws IOException;
    }

    @BeforeAll
    static void start() throws IOException {
        node =
                Helenus.embedded()
                        .dataDirectory(data)
                        .set("dynamodb_port", "0")
                        .nativeAddress(ANY_PORT)
                        .start();
        execute("CREATE KEYSPACE ks", "CREATE KEYSPACE triggers");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(ANY_PORT, 0, "/", this::respond);
        server.start();
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var event =
                    (Json.Members)
                            Json.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            batches.add(event.objects("Records"));
            Reply reply = handler.handle(event.objects("Records"), exchange);
            exchange.sendResponseHeaders(reply.status, 0);
            exchange.getResponseBody().write(reply.body.replace('\'', '"').getBytes(UTF_8));
        }
    }

    private static void execute(String... statements) {
        for (String statement : statements) {
            var _ = node.session().execute(statement);
        }
    }

    private static void createAndFill(String table, int rows) {
        execute(
                "CREATE TABLE "
                        + table
                        + " (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}");
        insert(table, 0, rows);
    }

    private static void insert(String table, int from, int to) {
        IntStream.range(from, to)
                .forEach(k -> execute("INSERT INTO %s (k) VALUES (%d)".formatted(table, k)));
    }

    private static Json.Members call(String operation, String members)
            throws IOException, InterruptedException {
        boolean isOfStreams = operation.matches("DescribeStream|GetShardIterator|GetRecords");
        HttpRequest request =
                HttpRequest.newBuilder(node.dynamoDbEndpoint().orElseThrow())
                        .header(
                                "X-Amz-Target",
                                (isOfStreams ? "DynamoDBStreams" : "DynamoDB")
                                        + "_20120810."
                                        + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("X-Amz-Date", "20300101T000000Z")
                        .header(
                                "Authorization",
                                "AWS4-HMAC-SHA256 Credential=test/20300101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature="
                                        + "0".repeat(64))
                        .POST(BodyPublishers.ofString("{" + members.replace('\'', '"') + "}"))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return (Json.Members) Json.parse(response.body());
        }
    }

    /// The trigger is named like its table.
    ///
    /// @return standard output and error
    private String run(int code, String table, String options) {
        return run(code, table, table, options);
    }

    private String run(int code, String table, String name, String options) {
        List<String> arguments =
                new ArrayList<>(List.of(table, "--name=" + name, "--lease=3", "--max-backoff=1"));
        arguments.add("--host=127.0.0.1:" + node.nativeAddress().orElseThrow().getPort());
        arguments.addAll(List.of(options.split(" ")));
        String url =
                "http://127.0.0.1:%s/hook?token=secret".formatted(server.getAddress().getPort());
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        batches.clear();
        int actual =
                TriggerCommand.run(arguments, Map.of(HttpEndpoint.URL_VARIABLE, url), out, out);
        assertThat(actual).as(text.toString()).isEqualTo(code);
        assertThat(text.toString()).doesNotContain("secret");
        return text.toString();
    }

    private List<Json.Members> records() {
        return batches.stream().flatMap(List::stream).toList();
    }

    /// -1 for a truncation.
    private static int key(Json.Members record) {
        return record.text("op").equals("t") ? -1 : (int) record.object("key").whole("k");
    }

    private List<Integer> keys() {
        return records().stream().map(TriggerTest::key).toList();
    }

    @Test
    void aStreamHasTheRecordsOfTheStreamsApiUntilItIsDisabled() throws Exception {
        String table = "'TableName': 'prod-orders', ";
        String arn =
                call(
                                "CreateTable",
                                table
                                        + STREAM
                                        + """
                                        , 'BillingMode': 'PAY_PER_REQUEST',
                                        'KeySchema': [{'AttributeName': 'p', 'KeyType': 'HASH'}, {'AttributeName': 's', 'KeyType': 'RANGE'}],
                                        'AttributeDefinitions': [{'AttributeName': 'p', 'AttributeType': 'B'}, {'AttributeName': 's', 'AttributeType': 'N'}]\
                                        """)
                        .object("TableDescription")
                        .text("LatestStreamArn");
        run(0, "dynamodb.prod-orders", "--until-caught-up --shards=1");
        String key = "'p': {'B': 'AQI='}, 's': {'N': '1.50'}";
        for (String value : List.of("a", "a", "é😀")) {
            call(
                    "PutItem",
                    table + "'Item': {%s, 'v': {'L': [{'S': '%s'}]}}".formatted(key, value));
        }
        call("DeleteItem", table + "'Key': {%s}".formatted(key));
        call("DeleteItem", table + "'Key': {%s}".formatted(key));
        for (int s = 0; s < 3; s++) {
            call(
                    "PutItem",
                    table + "'Item': {'p': {'B': 'AQI='}, 's': {'N': '%s'}}".formatted(100 * s));
        }
        execute("DELETE FROM dynamodb.\"prod-orders\" WHERE pk = 0x0102 AND sk > 0");
        call("UpdateTable", table + "'StreamSpecification': {'StreamEnabled': false}");
        call("UpdateTable", table + STREAM);
        call("PutItem", table + "'Item': {%s}".formatted(key));

        assertThat(run(1, "dynamodb.prod-orders", "--batch-size=3"))
                .contains("was disabled, and all its records are done");
        String stream = "'StreamArn': '%s'".formatted(arn);
        String shard =
                call("DescribeStream", stream)
                        .object("StreamDescription")
                        .objects("Shards")
                        .getFirst()
                        .text("ShardId");
        String iterator =
                call(
                                "GetShardIterator",
                                stream
                                        + ", 'ShardIteratorType': 'TRIM_HORIZON', 'ShardId': '%s'"
                                                .formatted(shard))
                        .text("ShardIterator");
        List<Json.Members> expected =
                call("GetRecords", "'ShardIterator': '%s'".formatted(iterator)).objects("Records");
        expected.forEach(record -> record.put("eventSourceARN", arn).values().remove("eventID"));
        assertThat(records())
                .extracting(record -> record.values().remove("eventID"))
                .doesNotHaveDuplicates()
                .hasSize(8);
        assertThat(records().toString()).isEqualTo(expected.toString());
        assertThat(batches).extracting(List::size).containsExactly(3, 3, 2);

        run(0, "dynamodb.prod-orders", "--reset");
        run(0, "dynamodb.prod-orders", "--until-caught-up");
        assertThat(records())
                .extracting(record -> record.text("eventName"))
                .containsExactly("INSERT");
    }

    @Test
    void onlyTheFailingRecordsBecomeDeadLetters() {
        createAndFill("ks.failing", 20);
        AtomicInteger outage = new AtomicInteger(5);
        List<Integer> handled = new CopyOnWriteArrayList<>();
        handler =
                (records, _) -> {
                    if (outage.getAndDecrement() > 0) {
                        return new Reply(503, "");
                    }
                    if (records.stream().anyMatch(record -> key(record) == 13)) {
                        return new Reply(
                                200, "{'errorType': 'TypeError', 'errorMessage': 'thirteen'}");
                    }
                    for (Json.Members record : records) {
                        if (key(record) == 4) {
                            String id = record.object("source").text("position");
                            return new Reply(
                                    200,
                                    "{'batchItemFailures': [{'itemIdentifier': '%s'}]}"
                                            .formatted(id));
                        }
                        handled.add(key(record));
                    }
                    return SUCCESS;
                };
        run(0, "ks.failing", "--until-caught-up --shards=1 --max-attempts=2");
        assertThat(handled)
                .isEqualTo(IntStream.range(0, 20).filter(k -> k != 4 && k != 13).boxed().toList());
        assertThat(run(0, "ks.failing", "--status")).contains("dead letters: 2", "none");

        handler = (records, _) -> key(records.getFirst()) == 4 ? new Reply(500, "") : SUCCESS;
        assertThat(run(1, "ks.failing", "--redrive")).contains("delivered: 1", "remain: 1");
        assertThat(keys()).containsExactly(4, 13);
        handler = (_, _) -> SUCCESS;
        createAndFill("ks.unrelated", 0);
        assertThat(run(1, "ks.unrelated", "ks.failing", "--reset"))
                .contains("belongs to table ks.failing, not to ks.unrelated");
        run(0, "ks.failing", "--reset");
        assertThat(run(0, "ks.unrelated", "ks.failing", "--redrive")).contains("not sent: 1");
        assertThat(keys()).as("the rows of another table").isEmpty();
        run(0, "ks.failing", "--redrive");
        assertThat(keys()).containsExactly(4);
    }

    @Test
    void aRedriveSendsTheLaterChangesOfAPartitionButNothingFromBeforeATruncation() {
        execute(
                "CREATE TABLE ks.lines (k int, c int, v int, PRIMARY KEY (k, c)) WITH cdc = {'enabled': true}",
                "INSERT INTO ks.lines (k, c, v) VALUES (1, 1, -1)",
                "TRUNCATE ks.lines",
                "INSERT INTO ks.lines (k, c, v) VALUES (2, 1, 0)",
                "INSERT INTO ks.lines (k, c, v) VALUES (2, 1, -2)",
                "INSERT INTO ks.lines (k, c, v) VALUES (3, 1, 3)",
                "DELETE FROM ks.lines WHERE k = 2",
                "INSERT INTO ks.lines (k, c, v) VALUES (2, 2, 4)");
        AtomicInteger truncations = new AtomicInteger();
        handler =
                (records, _) -> {
                    boolean fails =
                            key(records.getFirst()) == -1
                                    ? truncations.incrementAndGet() < 3
                                    : value(records.getFirst()).startsWith("-");
                    return fails ? new Reply(502, "{'errorType': 'Runtime.ExitError'}") : SUCCESS;
                };
        run(0, "ks.lines", "--until-caught-up --max-attempts=1 --batch-size=1");
        assertThat(truncations).as("a truncation is no dead letter").hasValue(3);

        handler = (_, _) -> SUCCESS;
        assertThat(run(1, "ks.lines", "--redrive"))
                .contains("delivered: 1", "not sent and remain: 1");
        assertThat(records()).extracting(TriggerTest::value).containsExactly("-2", "d", "4");
        run(0, "ks.lines", "--redrive --ignore-order");
        assertThat(records()).extracting(TriggerTest::value).containsExactly("-1");
    }

    /// The column `v` of an insertion, or else the operation.
    private static String value(Json.Members record) {
        return record.text("op").equals("c")
                ? Long.toString(record.object("after").whole("v"))
                : record.text("op");
    }

    @Test
    void aRecordThatIsTooLargeBecomesADeadLetterAndIsRedrivenFromTheFeed() {
        execute(
                "CREATE TABLE ks.scans (k int PRIMARY KEY, v int, page text) WITH cdc = {'enabled': true}",
                "INSERT INTO ks.scans (k, v, page) VALUES (1, 1, '%s')"
                        .formatted("x".repeat(2_100_000)),
                "INSERT INTO ks.scans (k, v) VALUES (1, 2)");
        handler =
                (records, _) ->
                        value(records.getFirst()).equals("1") ? new Reply(413, "") : SUCCESS;
        assertThat(run(0, "ks.scans", "--until-caught-up"))
                .contains("stored it in trigger_dead_letters");
        assertThat(value(records().getLast())).isEqualTo("2");

        handler = (_, _) -> SUCCESS;
        assertThat(run(1, "ks.scans", "--redrive --ignore-order"))
                .contains("too large to be stored");
        run(0, "ks.scans", "--redrive");
        assertThat(records()).extracting(TriggerTest::value).containsExactly("1", "2");
        assertThat(records().getFirst().object("after").text("page")).hasSize(2_100_000);
    }

    /// @return the first member of a request
    private static String createItemTable(String name) throws IOException, InterruptedException {
        String table = "'TableName': '%s', ".formatted(name);
        call(
                "CreateTable",
                table
                        + STREAM
                        + """
                        , 'BillingMode': 'PAY_PER_REQUEST', 'KeySchema': [{'AttributeName': 'p', 'KeyType': 'HASH'}],
                        'AttributeDefinitions': [{'AttributeName': 'p', 'AttributeType': 'N'}]\
                        """);
        return table;
    }

    @Test
    void aRedriveRepeatsTheLaterRecordsOfAnItem() throws Exception {
        String table = createItemTable("baskets");
        for (int p : List.of(1, 2)) {
            call("PutItem", table + "'Item': {'p': {'N': '%s'}}".formatted(p));
        }
        call("DeleteItem", table + "'Key': {'p': {'N': '1'}}");
        handler = (_, _) -> batches.size() == 1 ? new Reply(500, "") : SUCCESS;
        run(0, "dynamodb.baskets", "--until-caught-up --shards=1 --batch-size=1 --max-attempts=1");
        List<Json.Members> sent = records();

        handler = (_, _) -> SUCCESS;
        run(0, "dynamodb.baskets", "--redrive");
        assertThat(records().toString())
                .isEqualTo(List.of(sent.getFirst(), sent.getLast()).toString());
    }

    @Test
    void aTruncationEndsTheTriggerOfAStreamAfterAllEarlierChanges() throws Exception {
        String table = createItemTable("carts");
        for (int p = 0; p < 13; p++) {
            if (p == 10) {
                execute("TRUNCATE dynamodb.carts");
            }
            call("PutItem", table + "'Item': {'p': {'N': '%s'}}".formatted(p));
        }
        assertThat(run(1, "dynamodb.carts", "--filter={\"dynamodb.NewImage.p\":[\"1\"]}"))
                .contains("matches no record");

        String log = run(1, "dynamodb.carts", "--until-caught-up");
        assertThat(log).contains("had a truncate event");
        assertThat(records()).hasSize(10);
        assertThat(run(1, "dynamodb.carts", "--until-caught-up")).contains("had a truncate event");
        assertThat(records()).isEmpty();

        run(0, "dynamodb.carts", "--reset");
        run(
                0,
                "dynamodb.carts",
                "--until-caught-up " + log.replaceFirst("(?s).*(--since \\S+).*", "$1"));
        assertThat(records()).hasSize(3);
    }

    /// The tables and rows are as release 2.0 wrote them. One shard has no row, and one has only had an owner.
    @Test
    void continuesWithTheStateOfRelease20() {
        createAndFill("ks.upgraded", 2);
        run(0, "ks.upgraded", "--until-caught-up --shards=1");
        Json.Members first = records().getFirst();
        Json.Members last = records().getLast();
        insert("ks.upgraded", 2, 20);
        Object tableId =
                node.session()
                        .execute(
                                "SELECT id FROM system_schema.tables WHERE keyspace_name = 'ks' AND table_name = 'upgraded'")
                        .rows()
                        .getFirst()
                        .get(0);
        String id = "8c5e5a0e-2f0b-4d0c-9a55-000000000020";
        execute(
                "CREATE KEYSPACE old",
                "CREATE TABLE old.trigger_definitions (trigger_name text PRIMARY KEY, id uuid, table_name text, table_id uuid,"
                        + " stream_after_micros bigint, shards int, position text, micros bigint, created_micros bigint)",
                "CREATE TABLE old.trigger_shards (id uuid, shard int, owner text, position text, micros bigint, PRIMARY KEY ((id, shard)))",
                "CREATE TABLE old.trigger_instances (id uuid, instance text, PRIMARY KEY (id, instance))",
                "CREATE TABLE old.trigger_dead_letters (trigger_name text, change_micros bigint, id text, table_name text, table_id uuid,"
                        + " record text, error text, failed_at timestamp, PRIMARY KEY (trigger_name, change_micros, id))",
                ("INSERT INTO old.trigger_definitions (trigger_name, id, table_name, table_id, stream_after_micros, shards, position,"
                                + " micros, created_micros) VALUES ('ks.upgraded', %s, 'ks.upgraded', %s, 0, 2, '%s', 0, %s)")
                        .formatted(
                                id,
                                tableId,
                                last.object("source").text("position"),
                                last.object("source").whole("ts_us")),
                "UPDATE old.trigger_shards USING TTL 1 SET owner = 'process/1/2' WHERE id = %s AND shard = 1"
                        .formatted(id),
                ("INSERT INTO old.trigger_dead_letters (trigger_name, change_micros, id, table_name, table_id, record)"
                                + " VALUES ('ks.upgraded', %s, '%s/1', 'ks.upgraded', %s, '%s')")
                        .formatted(
                                first.object("source").whole("ts_us"),
                                first.object("source").text("position"),
                                tableId,
                                first));
        run(0, "ks.upgraded", "--state-keyspace=old --until-caught-up");
        assertThat(keys())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(2, 20).boxed().toList());
        run(0, "ks.upgraded", "--state-keyspace=old --redrive");
        assertThat(keys()).containsExactly(0);
    }

    @Test
    void aTruncationArrivesOnceBetweenTheChangesOfAllShardsDespiteAFilter() {
        createAndFill("ks.emptied", 40);
        execute("TRUNCATE ks.emptied");
        insert("ks.emptied", 40, 80);
        run(0, "ks.emptied", "--until-caught-up --batch-size=2 --filter={\"op\":[\"c\"]}");
        assertThat(keys()).hasSize(81).doesNotHaveDuplicates().element(40).isEqualTo(-1);
        assertThat(keys().subList(0, 40)).allMatch(k -> k < 40);
    }

    @Test
    void resumesAtItsCheckpointsButNotAfterAGap() throws IOException {
        createAndFill("ks.resumed", 3);
        run(0, "ks.resumed", "--until-caught-up --since=now");
        assertThat(keys()).isEmpty();
        insert("ks.resumed", 3, 9);
        Path headers =
                Files.writeString(folder.resolve("headers"), "Authorization: Bearer old-secret\n");
        handler =
                (_, exchange) -> {
                    if ("Bearer new-secret"
                            .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                        return SUCCESS;
                    }
                    batches.removeLast();
                    Files.writeString(headers, "Authorization: Bearer new-secret\n");
                    return new Reply(401, "old-secret is wrong");
                };
        run(
                0,
                "ks.resumed",
                "--until-caught-up --concurrency=1 --filter={\"key\":{\"k\":[1,4]}} --filter={\"key\":{\"k\":[7]}} --header-file="
                        + headers);
        assertThat(keys()).containsExactlyInAnyOrder(4, 7);

        assertThat(run(1, "ks.resumed", "--shards=2"))
                .contains("--shards is 2, but trigger ks.resumed has 4");
        execute(
                "ALTER TABLE ks.resumed WITH cdc = {'enabled': false}",
                "ALTER TABLE ks.resumed WITH cdc = {'enabled': true}");
        assertThat(run(1, "ks.resumed", "--until-caught-up"))
                .contains("changes may be missing", "--reset");
        execute("DROP TABLE ks.resumed");
        createAndFill("ks.resumed", 1);
        assertThat(run(1, "ks.resumed", "--until-caught-up")).contains("belongs to another table");
    }

    @Test
    @Tag("extended")
    void resumesAfterARenameAndEndsWithADrop() {
        createAndFill("ks.renamed", 2);
        run(0, "ks.renamed", "--until-caught-up");
        execute("ALTER TABLE ks.renamed RENAME TO moved");
        insert("ks.moved", 2, 3);
        run(0, "ks.moved", "ks.renamed", "--status");
        handler =
                (_, _) -> {
                    execute("DROP TABLE ks.moved");
                    return SUCCESS;
                };
        assertThat(run(1, "ks.moved", "ks.renamed", "--batch-size=9")).contains("does not exist");
        assertThat(keys()).containsExactly(2);
    }

    @Test
    @Tag("extended")
    void refusesAStartBeforeTheRetention() {
        execute("CREATE TABLE ks.brief (k int PRIMARY KEY) WITH cdc = {'enabled': true, 'ttl': 1}");
        assertThat(run(1, "ks.brief", "--since=2020-01-01T00:00:00Z"))
                .contains("position has expired");
        assertThat(run(1, "ks.brief", "--status")).contains("has no trigger ks.brief");
    }

    @Test
    @Tag("extended")
    void aRecordThatHangsTheHandlerBecomesADeadLetter() {
        createAndFill("ks.hanging", 1);
        CompletableFuture<Reply> never = new CompletableFuture<>();
        handler = (_, _) -> never.join();
        String log =
                run(
                        0,
                        "ks.hanging",
                        "--until-caught-up --timeout=1 --max-attempts=1 --batch-window=300");
        never.complete(SUCCESS);
        assertThat(log)
                .contains("no response within 1 s (--timeout); stored it in trigger_dead_letters");
    }

    @Test
    @Tag("extended")
    void anExpiryHasLambdasUserIdentity() throws Exception {
        String table = "'TableName': 'sessions', ";
        call(
                "CreateTable",
                table
                        + STREAM.replace("NEW_AND_OLD_IMAGES", "KEYS_ONLY")
                        + """
                        , 'BillingMode': 'PAY_PER_REQUEST', 'KeySchema': [{'AttributeName': 'p', 'KeyType': 'HASH'}],
                        'AttributeDefinitions': [{'AttributeName': 'p', 'AttributeType': 'S'}]\
                        """);
        long past = Instant.now().getEpochSecond() - 60;
        call("PutItem", table + "'Item': {'p': {'S': 'a'}, 'until': {'N': '%s'}}".formatted(past));
        call(
                "UpdateTimeToLive",
                table + "'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'until'}");
        handler =
                (_, _) -> {
                    execute("DROP TABLE dynamodb.sessions");
                    return SUCCESS;
                };
        run(
                1,
                "dynamodb.sessions",
                "--filter={\"userIdentity\":{\"type\":[\"Service\"],\"principalId\":[\"dynamodb.amazonaws.com\"]}}");
        assertThat(records())
                .extracting(record -> record.text("eventName"))
                .containsExactly("REMOVE");
        assertThat(records().getFirst().object("dynamodb").values())
                .containsKey("Keys")
                .doesNotContainKey("OldImage");
    }

    @Test
    @Tag("extended")
    void aRequestHasAtMostSixMegabytes() {
        execute("CREATE TABLE ks.large (k int PRIMARY KEY, v text) WITH cdc = {'enabled': true}");
        for (int k = 0; k < 30; k++) {
            execute(
                    "INSERT INTO ks.large (k, v) VALUES (%d, '%s')"
                            .formatted(k, "x".repeat(400_000)));
        }
        run(0, "ks.large", "--until-caught-up --shards=1");
        assertThat(keys()).isEqualTo(IntStream.range(0, 30).boxed().toList());
        assertThat(batches).extracting(List::size).containsExactly(14, 14, 2);
    }

    @Test
    void refusesBadSettingsWithoutShowingASecret() throws IOException {
        assertThat(run(2, "ks.none", "--endpoint=http://ada:secret@127.0.0.1/"))
                .contains("without a login");
        assertThat(run(2, "ks.none", "--batch-size=0"))
                .contains("--batch-size is 0, must be from 1 to 10000");
        Path headers = Files.writeString(folder.resolve("headers"), "Bearer secret\n");
        assertThat(run(1, "ks.none", "--header-file=" + headers)).contains("line 1 of");
        createAndFill("ks.stateless", 0);
        assertThat(run(1, "ks.stateless", "--state-keyspace=absent"))
                .contains("Run CREATE KEYSPACE absent");
    }
}
