package io.helenus.engine.node.access;

import static io.helenus.engine.node.access.GuardedNode.CLUSTER;
import static io.helenus.engine.node.access.GuardedNode.PASSWORD;
import static io.helenus.engine.node.access.GuardedNode.SECRET;
import static io.helenus.engine.node.access.GuardedNode.login;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.TestSessions;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.cluster.messaging.connection.RawPeer;
import io.helenus.engine.node.access.GuardedNode.Response;
import io.helenus.engine.server.admin.web.ConsolePath;
import io.helenus.engine.server.monitoring.MetricsPath;
import io.helenus.engine.server.transport.protocol.Protocol;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.tls.TlsOptions;
import io.helenus.gossip.Endpoint;
import io.helenus.tls.TlsClients;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Finds every way into a running node, tries each without credentials, and compares what stopped it with `guards.txt`.
/// A new port, route, operation, opcode or verb fails until that file lists it, and one that is open needs a reason there.
@Tag("ci")
@EnabledOnOs(OS.LINUX)
final class GuardsTest {
    private static final String OPEN = "open";
    private static final String NODES_ONLY = "node certificate";
    private static final int BULK_FAILED = 8;
    private static final int BULK_START = 13;

    @TempDir static Path directory;
    private static GuardedNode node;
    private static Set<Integer> otherPorts;

    private final List<String> found = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        otherPorts = GuardedNode.listeningPorts();
        node = GuardedNode.start(directory);
        var session = TestSessions.superuser(node.node());
        for (String role : List.of("nobody", "watcher", "operator")) {
            session.execute(
                    "CREATE ROLE %s WITH LOGIN = true AND PASSWORD = '%s'"
                            .formatted(role, PASSWORD));
        }
        session.execute("GRANT SELECT ON ALL MBEANS TO watcher");
        session.execute("GRANT ALL ON ALL MBEANS TO operator");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private void add(String entry, String guard) {
        found.add(entry + ": " + guard);
    }

    private void assertListed(String section) throws IOException {
        try (InputStream file = GuardsTest.class.getResourceAsStream("/guards.txt")) {
            String text = new String(Objects.requireNonNull(file).readAllBytes(), UTF_8);
            List<String> lines =
                    text.lines()
                            .dropWhile(line -> !line.equals("[" + section + "]"))
                            .skip(1)
                            .takeWhile(line -> !line.isEmpty())
                            .toList();
            assertThat(lines)
                    .as("entries with neither a guard nor a reason")
                    .noneMatch(line ->
                            line.endsWith(": " + OPEN)
                                    || !(line.contains(": ") || line.contains(" # ")));
            assertThat(found)
                    .as("the section [%s] of test/engine/src/test/resources/guards.txt", section)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            lines.stream().map(line -> line.split(" # ", 2)[0]).toList());
        }
    }

    @Test
    void ports() throws IOException {
        Set<Integer> listening = GuardedNode.listeningPorts();
        listening.removeAll(otherPorts);
        assertThat(listening).containsExactlyInAnyOrderElementsOf(node.ports().values());
        found.addAll(node.ports().keySet());
        assertListed("ports");
    }

    private static Response admin(String request, String... headers) throws IOException {
        return node.http("admin_port", request, headers);
    }

    private static boolean needsLogin(String request) throws IOException {
        return admin(request).status() == 401
                && admin(request, "Authorization: Session guessed").status() == 401;
    }

    /// Each request is sent by the most privileged role that must be refused, so none of them runs.
    @Test
    void adminRoutes() throws IOException {
        var index = (Json.Members) Json.parse(admin("GET /v1/routes", login("watcher")).body());
        for (Json.Members route : index.objects("routes")) {
            String request = route.text("method") + " " + route.text("path");
            boolean reads = route.text("method").equals("GET");
            String role = route.bool("needs_superuser") ? "operator" : reads ? "nobody" : "watcher";
            add(request, needsLogin(request) ? permission(admin(request, login(role))) : OPEN);
        }
        // These two are decided before a route is looked up.
        for (String request : List.of("OPTIONS /v1/info", "GET /no/such/path")) {
            add(request, needsLogin(request) ? "login" : OPEN);
        }
        // Only once, because the node delays logins after failures.
        assertThat(admin("GET /v1/info", login("unknown")).status()).isEqualTo(401);
        assertListed("admin_port");
    }

    private static String permission(Response refusal) {
        return Stream.of("superuser", "SELECT", "EXECUTE")
                .filter(word -> refusal.status() == 403 && refusal.body().contains(word))
                .findFirst()
                .orElse("login");
    }

    @Test
    void consolePaths() throws IOException {
        for (ConsolePath path : ConsolePath.values()) {
            String request =
                    path.method()
                            + " "
                            + path.pattern().replace("*.*", "main.js").replace("*", "index.html");
            add(path.method() + " " + path.pattern(), needsLogin(request) ? "login" : OPEN);
            assertThat(admin(request).body()).doesNotContain(CLUSTER, directory.toString());
            assertThat(admin(request, "Origin: http://other.example").status()).isEqualTo(403);
        }
        assertListed("console");
    }

    /// This client is on loopback. `test/cluster/test_metrics_login.py` proves the guards, in a network namespace.
    @Test
    void metricsPaths() throws IOException {
        for (MetricsPath path : MetricsPath.values()) {
            assertThat(node.http("metrics_port", "GET " + path.path()).status()).isEqualTo(200);
            found.add("GET " + path.path());
        }
        assertListed("metrics_port");
    }

    @Test
    void dynamoDbOperations() throws IOException {
        String time =
                DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
                        .format(Instant.now().atOffset(ZoneOffset.UTC));
        String unknownKey =
                "Authorization: AWS4-HMAC-SHA256 Credential=UNKNOWN/%s/local/dynamodb/aws4_request, SignedHeaders=host;x-amz-date;x-amz-target, Signature=%s"
                        .formatted(time.substring(0, 8), "0".repeat(64));
        for (String target : node.node().dynamo().api().targets()) {
            String header = "X-Amz-Target: " + target;
            boolean isRefused =
                    node.http("dynamodb_port", "POST /", header)
                                    .body()
                                    .contains("MissingAuthenticationToken")
                            && node.http(
                                            "dynamodb_port",
                                            "POST /",
                                            header,
                                            unknownKey,
                                            "X-Amz-Date: " + time)
                                    .body()
                                    .contains("UnrecognizedClient");
            add(target, isRefused ? "access key" : OPEN);
        }
        add("GET /", node.http("dynamodb_port", "GET /").status() == 200 ? OPEN : "access key");
        assertListed("dynamodb_port");
    }

    @Test
    void cqlOpcodes() throws IOException {
        byte[] startup = "\0\1\0\13CQL_VERSION\0\0053.0.0".getBytes(ISO_8859_1);
        for (int opcode = 0; opcode < 256; opcode++) {
            if (!Protocol.isRequest(opcode)) {
                continue;
            }
            try (Socket fresh = node.connect("native_transport_port");
                    Socket started = node.connect("native_transport_port")) {
                assertThat(cql(started, Protocol.STARTUP, startup))
                        .contains("PasswordAuthenticator");
                String refusal = "Unexpected message " + Protocol.name(opcode) + ", expecting ";
                byte[] body = opcode == Protocol.STARTUP ? startup : new byte[Integer.BYTES];
                boolean isRefused =
                        cql(fresh, opcode, body).contains(refusal)
                                && cql(started, opcode, body).contains(refusal);
                add(Protocol.name(opcode), isRefused ? "login" : OPEN);
            }
        }
        assertListed("native_transport_port");
    }

    /// The body of the response, one character for each byte.
    private static String cql(Socket socket, int opcode, byte[] body) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(Protocol.HEADER_BYTES + body.length);
        request.put((byte) Protocol.V4)
                .put(Protocol.OPCODE_AT, (byte) opcode)
                .position(Protocol.LENGTH_AT);
        socket.getOutputStream().write(request.putInt(body.length).put(body).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(Protocol.LENGTH_AT);
        return new String(in.readNBytes(in.readInt()), ISO_8859_1);
    }

    @Test
    void internodeConnections() throws IOException {
        for (int kind = 0; kind < 256; kind++) {
            try (Socket socket = node.connect("storage_port")) {
                if (hello(socket, kind)) {
                    switch (kind) {
                        case Hello.MESSAGES -> addLanes();
                        case Hello.STREAMING ->
                                add("bulk load", refusesBulkLoads() ? "login" : OPEN);
                        default -> add("kind " + kind, "unknown to this test");
                    }
                }
            }
        }
        assertListed("storage_port");
    }

    private static boolean hello(Socket socket, int kind) throws IOException {
        socket.getOutputStream().write(Hello.hello(kind).array());
        return socket.getInputStream().readNBytes(Hello.BYTES)[Integer.BYTES + 1] == Hello.ACCEPTED;
    }

    /// Every type of message, as the first one and in place of the login.
    private static boolean refusesBulkLoads() throws IOException {
        boolean isRefused = true;
        for (int type = 0; type < 256; type++) {
            try (Socket fresh = node.connect("storage_port");
                    Socket started = node.connect("storage_port")) {
                assertThat(hello(fresh, Hello.STREAMING) && hello(started, Hello.STREAMING))
                        .isTrue();
                assertThat(bulk(started, BULK_START)).isNotEqualTo(BULK_FAILED);
                isRefused &= bulk(started, type) == BULK_FAILED;
                isRefused &= type == BULK_START || bulk(fresh, type) == BULK_FAILED;
            }
        }
        return isRefused;
    }

    /// Sends a message whose fields are all zero or empty, and returns the type of the response.
    private static int bulk(Socket socket, int type) throws IOException {
        int payload = 16;
        ByteBuffer frame = ByteBuffer.allocate(payload + 9).putInt(payload).put((byte) type);
        CRC32C checksum = new CRC32C();
        checksum.update(frame.array(), 0, payload + 5);
        socket.getOutputStream()
                .write(frame.putInt(payload + 5, (int) checksum.getValue()).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        int response = in.readUnsignedByte();
        in.skipNBytes(length + Integer.BYTES);
        return response;
    }

    private static RawPeer peer(String cluster) {
        int port = node.port("storage_port");
        return new RawPeer(cluster, Endpoint.of("127.0.0.1", 1), Endpoint.of("127.0.0.1", port));
    }

    /// @param secrets the first issues the certificate
    private static TlsOptions stores(String secrets) throws IOException {
        var settings = GuardedNode.settings(directory.resolve("unused"), secrets).build();
        return new GeneratedCertificates(settings, new SecureRandom()).forNodes();
    }

    private static Socket encrypted(SSLContext tls) throws IOException {
        return tls.getSocketFactory()
                .createSocket(node.connect("storage_port"), "localhost", 0, true);
    }

    /// Streaming between nodes uses the large lane.
    private void addLanes() throws IOException {
        TlsOptions member = stores(SECRET);
        TlsOptions foreign = stores(new StringBuilder(SECRET).reverse().toString());
        for (String lane : RawPeer.lanes()) {
            try (Socket socket = encrypted(TlsClients.context(member.trust(), member.identity()))) {
                assertThat(peer(CLUSTER).greet(socket, lane, null).isWelcome()).isTrue();
            }
            for (SSLContext stranger :
                    List.of(
                            TlsClients.context(member.trust(), null),
                            TlsClients.context(member.trust(), foreign.identity()))) {
                try (Socket socket = encrypted(stranger)) {
                    assertThatThrownBy(() -> peer(CLUSTER).greet(socket, lane, null))
                            .isInstanceOf(IOException.class);
                }
            }
            boolean isRefused =
                    refusesPlain(CLUSTER, lane, null) && refusesPlain("guessed", lane, null);
            add("messages, lane " + lane, isRefused ? NODES_ONLY : OPEN);
        }
    }

    /// The node must close the connection, and name nothing but the need for TLS.
    private static boolean refusesPlain(String cluster, String lane, @Nullable Verb verb)
            throws IOException {
        try (Socket socket = node.connect("storage_port")) {
            RawPeer.Reply reply = peer(cluster).greet(socket, lane, verb);
            assertThat(reply.reason()).doesNotContain(CLUSTER);
            return !reply.isWelcome()
                    && !reply.hasHostId()
                    && reply.reason().contains("requires TLS")
                    && socket.getInputStream().read() == -1;
        }
    }

    @Test
    void internodeVerbs() throws IOException {
        for (Verb verb : Verb.values()) {
            add(
                    verb.name(),
                    refusesPlain(CLUSTER, verb.urgent() ? "URGENT" : "SMALL", verb)
                            ? NODES_ONLY
                            : OPEN);
        }
        var messages =
                (Json.Members) Json.parse(admin("GET /v1/messages", login("watcher")).body());
        assertThat(messages.objects("verbs")).noneMatch(verb -> verb.whole("received") > 0);
        assertListed("verbs");
    }
}
