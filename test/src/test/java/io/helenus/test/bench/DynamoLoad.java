package io.helenus.test.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/// The load generator of `dynamodb.py`. Each connection has one request in flight, and every response is checked.
///
/// It executes lines of `http|sdk|cql ADDRESS,... OPERATION CONNECTIONS MILLISECONDS` from its standard input, and prints
/// the number of requests for each. `sdk` is HTTP with invocation ids.
public final class DynamoLoad {
    private static final int PORT = 8000;
    private static final int KEYS = 512;

    private static final String TABLE =
            """
            {"TableName":"bench","BillingMode":"PAY_PER_REQUEST",
             "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},
                          {"AttributeName":"sk","KeyType":"RANGE"}],
             "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},
                                     {"AttributeName":"sk","AttributeType":"S"}]}
            """;

    private enum Operation {
        /// Creates the table and its items, through HTTP.
        FILL,
        GET,
        CONSISTENT_GET,
        PUT,
        /// Replaces an item if it exists, through HTTP.
        CONDITIONAL_PUT,
        /// Increments an attribute, through HTTP.
        UPDATE,
        /// Replaces a row of the plain table `bench.items` if it exists, through CQL.
        LWT,
        /// Conditional writes to the items of one partition key.
        HOT_PUT,
        /// Transactions that add two items to one partition key, through HTTP.
        HOT_TRANSACTION,
        /// The same with request tokens.
        HOT_TOKEN,
        /// Adds expired items to the table `sessions`, through HTTP.
        EXPIRED_PUT
    }

    private record Key(String partition, String sort) {
        static Key of(Operation operation, int number) {
            String partition =
                    operation == Operation.HOT_PUT ? "hot" + number / KEYS : "user" + number;
            return new Key(partition, "n" + number);
        }

        String json() {
            return "\"pk\":{\"S\":\"" + partition + "\"},\"sk\":{\"S\":\"" + sort + "\"}";
        }

        /// Differs each time, because a server may skip a write that changes nothing.
        String item() {
            return "{\"active\":{\"BOOL\":true},\"body\":{\"S\":\""
                    + "x".repeat(150)
                    + "\"},"
                    + json()
                    + ",\"version\":{\"N\":\""
                    + System.nanoTime()
                    + "\"}}";
        }
    }

    private interface Request {
        void execute(Key key) throws IOException;
    }

    private record Client(
            String address, boolean hasIds, Operation operation, int firstKey, long endNanos) {
        long runHttp() throws IOException {
            try (Http http = new Http(address, hasIds)) {
                return switch (operation) {
                    case FILL -> http.fill();
                    case GET -> repeat(key -> http.get(key, false));
                    case CONSISTENT_GET -> repeat(key -> http.get(key, true));
                    case PUT -> repeat(key -> http.put(key, false));
                    case UPDATE -> repeat(http::update);
                    case LWT -> throw new IllegalArgumentException("An LWT needs CQL");
                    case CONDITIONAL_PUT, HOT_PUT -> repeat(key -> http.put(key, true));
                    case HOT_TRANSACTION -> repeat(_ -> http.transact(false));
                    case HOT_TOKEN -> repeat(_ -> http.transact(true));
                    case EXPIRED_PUT -> repeat(_ -> http.putExpired());
                };
            }
        }

        long runCql() throws IOException {
            String row = " WHERE pk = ? AND sk = ?";
            String text =
                    switch (operation) {
                        case PUT -> "UPDATE dynamodb.bench SET item = ?" + row;
                        case HOT_PUT -> "UPDATE dynamodb.bench SET item = ?" + row + " IF EXISTS";
                        case LWT -> "UPDATE bench.items SET item = ?" + row + " IF EXISTS";
                        default -> "SELECT item FROM dynamodb.bench" + row;
                    };
            boolean writes = text.startsWith("UPDATE");
            try (PipelinedClient cql = new PipelinedClient(address)) {
                byte[] id = cql.prepare(text);
                return repeat(writes ? key -> write(cql, id, key) : key -> read(cql, id, key));
            }
        }

        private void read(PipelinedClient cql, byte[] id, Key key) throws IOException {
            int level = operation == Operation.GET ? PipelinedClient.ONE : PipelinedClient.SERIAL;
            requireEnd(cql.execute(id, level, key.partition, key.sort), '}', key);
        }

        /// A void result and an applied condition both end with 1.
        private static void write(PipelinedClient cql, byte[] id, Key key) throws IOException {
            int level = PipelinedClient.QUORUM;
            requireEnd(cql.execute(id, level, key.item(), key.partition, key.sort), 1, key);
        }

        private static void requireEnd(ByteBuffer result, int last, Key key) throws IOException {
            if (result.get(result.limit() - 1) != last) {
                throw new IOException("CQL has not found " + key);
            }
        }

        private long repeat(Request request) throws IOException {
            // Writes that leave receipts have partitions of their own.
            int base = hasIds ? KEYS : 0;
            int count = 0;
            do {
                request.execute(Key.of(operation, base + (firstKey + count++) % KEYS));
            } while (System.nanoTime() - endNanos < 0);
            return count;
        }
    }

    private static final class Http implements AutoCloseable {
        private static final String LENGTH = "content-length:";
        private static final DateTimeFormatter DATE =
                DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

        /// As an SDK sends them. The servers run without authentication, and ignore the signature's value.
        private static String headers(String address) {
            return """
            POST / HTTP/1.1\r
            Host: %s:%s\r
            Content-Type: application/x-amz-json-1.0\r
            Authorization: AWS4-HMAC-SHA256 \
            Credential=bench/20260101/us-east-1/dynamodb/aws4_request, \
            SignedHeaders=content-type;host;x-amz-date;x-amz-target, Signature=%s\r
            X-Amz-Target: DynamoDB_20120810.\
            """
                    .formatted(address, PORT, "0".repeat(64));
        }

        private final Socket socket;
        private final String headers;
        private final boolean hasIds;
        private final byte[] buffer = new byte[4_096];

        Http(String address, boolean hasIds) throws IOException {
            this.hasIds = hasIds;
            socket = new Socket(address, PORT);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(60_000);
            headers = headers(address);
        }

        long fill() throws IOException {
            String description = call("CreateTable", TABLE);
            while (!description.contains("\"TableStatus\":\"ACTIVE\"")) {
                description = call("DescribeTable", "{\"TableName\":\"bench\"}");
            }
            for (int i = 0; i < 2 * KEYS; i++) {
                put(Key.of(Operation.PUT, i), false);
                put(Key.of(Operation.HOT_PUT, i), false);
            }
            return 4L * KEYS;
        }

        void get(Key key, boolean consistent) throws IOException {
            String start = "{\"TableName\":\"bench\",\"ConsistentRead\":" + consistent;
            if (!call("GetItem", start + ",\"Key\":{" + key.json() + "}}").contains("version")) {
                throw new IOException("GetItem has not found " + key);
            }
        }

        void put(Key key, boolean ifExists) throws IOException {
            String end = ifExists ? ",\"ConditionExpression\":\"attribute_exists(pk)\"}" : "}";
            var _ = call("PutItem", "{\"TableName\":\"bench\",\"Item\":" + key.item() + end);
        }

        void update(Key key) throws IOException {
            var _ =
                    call(
                            "UpdateItem",
                            "{\"TableName\":\"bench\",\"Key\":{"
                                    + key.json()
                                    + "},\"UpdateExpression\":\"SET version = version + :one\","
                                    + "\"ExpressionAttributeValues\":{\":one\":{\"N\":\"1\"}}}");
        }

        void transact(boolean hasToken) throws IOException {
            String token = hasToken ? ",\"ClientRequestToken\":\"" + unique() + "\"" : "";
            var _ =
                    call(
                            "TransactWriteItems",
                            "{\"TransactItems\":["
                                    + newOrder()
                                    + ","
                                    + newOrder()
                                    + "]"
                                    + token
                                    + "}");
        }

        private static String newOrder() {
            return "{\"Put\":{\"TableName\":\"bench\",\"ConditionExpression\":\"attribute_not_exists(pk)\",\"Item\":"
                    + new Key("tenant", unique()).item()
                    + "}}";
        }

        void putExpired() throws IOException {
            String expiry = ",\"expires\":{\"N\":\"" + System.currentTimeMillis() / 1_000 + "\"}";
            var _ =
                    call(
                            "PutItem",
                            "{\"TableName\":\"sessions\",\"Item\":{"
                                    + new Key(unique(), "s").json()
                                    + expiry
                                    + "}}");
        }

        private static String unique() {
            return Long.toHexString(ThreadLocalRandom.current().nextLong());
        }

        /// Requests and responses are ASCII.
        private String call(String target, String body) throws IOException {
            String id =
                    hasIds
                            ? "\r\namz-sdk-invocation-id: "
                                    + unique()
                                    + "\r\namz-sdk-request: attempt=1; max=4"
                            : "";
            String request =
                    headers
                            + target
                            + "\r\nX-Amz-Date: "
                            + DATE.format(Instant.now())
                            + id
                            + "\r\nContent-Length: "
                            + body.length()
                            + "\r\n\r\n"
                            + body;
            socket.getOutputStream().write(request.getBytes(UTF_8));
            String response = "";
            while (!isComplete(response)) {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new EOFException(target + ": " + response);
                }
                response += new String(buffer, 0, count, UTF_8);
            }
            if (!response.startsWith("HTTP/1.1 200")) {
                throw new IOException(target + ": " + response);
            }
            return response;
        }

        private static boolean isComplete(String response) {
            int end = response.indexOf("\r\n\r\n");
            if (end < 0) {
                return false;
            }
            int at = response.toLowerCase(Locale.ROOT).indexOf(LENGTH) + LENGTH.length();
            String length = response.substring(at, response.indexOf('\r', at)).trim();
            return response.length() >= end + 4 + Integer.parseInt(length);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private DynamoLoad() {}

    public static void main(String[] arguments) throws Exception {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                long requests = 0;
                for (Future<Long> each : threads.invokeAll(clients(line.split(" ", -1)))) {
                    requests += each.get();
                }
                System.out.println(requests);
            }
        }
    }

    private static List<Callable<Long>> clients(String[] words) {
        String[] addresses = words[1].split(",", -1);
        Operation operation = Operation.valueOf(words[2]);
        int connections = Integer.parseInt(words[3]);
        long end = System.nanoTime() + Long.parseLong(words[4]) * 1_000_000;
        List<Callable<Long>> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            String address = addresses[i % addresses.length];
            Client client =
                    new Client(
                            address,
                            words[0].equals("sdk"),
                            operation,
                            i * KEYS / connections,
                            end);
            clients.add(words[0].equals("cql") ? client::runCql : client::runHttp);
        }
        return clients;
    }
}
