package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import io.helenus.testing.TestCluster;
import io.helenus.tools.command.nodetool.NodeTool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lists and stops requests on three secure nodes with two replicas. The operator uses node 0, and the clients node 1.
@Tag("ci")
@SuppressWarnings("NullAway.Init")
final class StoppingRequestsTest {
    private static final int ROWS = 20_000;

    /// Of `secret`, at the lowest cost.
    private static final String HASH =
            "$2a$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

    /// Thirty million hashes over all rows: the test ends the statement long before that.
    private static final String HASHES =
            String.join(
                    ", ",
                    Collections.nCopies(
                            32,
                            "max("
                                    + "mask_hash(".repeat(50)
                                    + "v"
                                    + ", 'SHA-512')".repeat(50)
                                    + ")"));

    private static final String ENDLESS = "SELECT " + HASHES + " FROM k.t USING TIMEOUT 1h";

    @TempDir private static Path directory;
    private static TestCluster<Helenus> cluster;
    private static CqlSession admin;

    @BeforeAll
    static void start() throws IOException {
        cluster = new TestCluster<>(directory, StoppingRequestsTest::startMember);
        cluster.startNodes(3);
        define(
                "CREATE ROLE op WITH LOGIN = true AND SUPERUSER = true AND HASHED PASSWORD = '"
                        + HASH
                        + "'",
                "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}",
                "CREATE TABLE k.t (p int, c int, v text, PRIMARY KEY (p, c))");
        admin = connect(0, "op");
        cluster.await(
                "all nodes are connected",
                _ -> admin.execute("LIST CONNECTIONS").getExecutionInfo().getWarnings().isEmpty());
        for (int from = 0; from < ROWS; from += 1_000) {
            admin.execute(
                    all(
                            IntStream.range(from, from + 1_000)
                                    .mapToObj(
                                            "INSERT INTO k.t (p, c, v) VALUES (0, %s, 'v');"
                                                    ::formatted)
                                    .collect(
                                            Collectors.joining(
                                                    "", "BEGIN UNLOGGED BATCH ", " APPLY BATCH"))));
        }
    }

    private static Helenus startMember(TestCluster.Member member) throws IOException {
        Helenus.Builder node =
                Helenus.embedded()
                        .dataDirectory(member.directory())
                        .nativeAddress(new InetSocketAddress(member.host(), 0))
                        .set("authenticator", "PasswordAuthenticator")
                        .set("authorizer", "CassandraAuthorizer")
                        .set("write_request_timeout", "60s")
                        .set("read_request_timeout", "60s")
                        .set("audit_logging_options.enabled", "true")
                        .set("audit_logging_options.included_categories", "ADMIN");
        member.settings().forEach(node::set);
        return node.start();
    }

    /// The audit log is complete only once the node has stopped.
    @AfterAll
    static void stopAndCheckTheAuditLog() throws IOException {
        try (var _ = cluster;
                var _ = admin) {
            admin.execute("CANCEL REQUESTS OF nobody");
            admin.execute("CLOSE CONNECTIONS OF nobody");
            cluster.stop(2);
            ResultSet listing = admin.execute("LIST CONNECTIONS");
            assertThat(listing.all()).isNotEmpty();
            assertThat(listing.getExecutionInfo().getWarnings())
                    .singleElement()
                    .asString()
                    .contains("does not cover node " + cluster.member(2).host());
        }
        StringBuilder log = new StringBuilder();
        try (Stream<Path> files = Files.list(cluster.member(0).directory().resolve("audit"))) {
            for (Path file : files.toList()) {
                log.append(Files.readString(file));
            }
        }
        assertThat(log).contains("CANCEL_REQUESTS", "CLOSE_CONNECTIONS", "LIST_CONNECTIONS");
    }

    private static void define(String... statements) {
        Stream.of(statements).forEach(cluster.node(0).session()::execute);
    }

    private static SimpleStatement all(String statement) {
        return SimpleStatement.newInstance(statement).setConsistencyLevel(ConsistencyLevel.ALL);
    }

    private static CqlSession connect(int node, String role) {
        return Logins.at(cluster.node(node).nativeAddress().orElseThrow())
                .withAuthCredentials(role, "secret")
                .build();
    }

    private static CqlSession newClient(String role) {
        define(
                "CREATE ROLE %s WITH LOGIN = true AND HASHED PASSWORD = '%s'".formatted(role, HASH),
                "GRANT SELECT ON KEYSPACE k TO " + role);
        return connect(1, role);
    }

    private static List<Row> requestsOf(String role) {
        return admin.execute("LIST REQUESTS OF " + role).all();
    }

    /// Returns when the statement is listed.
    private static CompletableFuture<AsyncResultSet> runEndless(CqlSession session, String role) {
        var result = session.executeAsync(session.prepare(ENDLESS).bind()).toCompletableFuture();
        awaitRequests(role, result);
        return result;
    }

    private static void awaitRequests(String role, CompletableFuture<?> result) {
        cluster.await(
                "the request is listed",
                _ ->
                        result.isDone()
                                || requestsOf(role).stream()
                                        .anyMatch(row ->
                                                text(row, "statement").startsWith("SELECT max")));
        assertThat(result).isNotDone();
    }

    private static String text(Row row, String column) {
        return String.valueOf(row.getString(column));
    }

    private static long count(CqlSession session, String statement) {
        return session.execute(all(statement)).all().getFirst().getLong(0);
    }

    private static void assertFails(
            CompletableFuture<?> result, Class<? extends Throwable> type, String message) {
        assertThatThrownBy(result::join).cause().isInstanceOf(type).hasMessageContaining(message);
    }

    private static String nodetool(String role, int exitCode, String... command) {
        String port = Integer.toString(cluster.node(0).adminAddress().orElseThrow().getPort());
        List<String> all = new ArrayList<>(List.of("-p", port, "-u", role, "-pw", "secret"));
        all.addAll(List.of(command));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(NodeTool.run(all, out, out)).as(text::toString).isEqualTo(exitCode);
        return text.toString();
    }

    @Test
    void aRequestIsListedAndCancelledThroughAnotherNode() {
        try (CqlSession client = newClient("analyst")) {
            var result = runEndless(client, "analyst");
            Row listed = requestsOf("analyst").getFirst();
            String id = text(listed, "id");
            assertThat(text(listed, "node")).isEqualTo(cluster.member(1).host());
            assertThat(nodetool("op", 0, "listrequests")).contains(id, "analyst", "mask_hash");
            try (CqlSession local = connect(1, "op")) {
                assertThat(local.execute("SELECT role, task FROM system_views.queries").all())
                        .anyMatch(row ->
                                text(row, "role").equals("analyst")
                                        && text(row, "task").contains("[SELECT max(mask_hash"));
            }
            assertThat(count(admin, "CANCEL REQUESTS OF analyst FROM '192.0.2.1'")).isZero();

            assertThat(count(admin, "CANCEL REQUEST '" + id + "'")).isOne();

            assertFails(result, InvalidQueryException.class, "was cancelled by op (127.");
            assertThat(count(admin, "CANCEL REQUEST '" + id + "'")).isZero();
            assertThat(count(client, "SELECT count(*) FROM k.t WHERE p = 0")).isEqualTo(ROWS);
        }
    }

    @Test
    void aRoleSeesAndStopsOnlyItsOwnRequestsWithoutAGrant() {
        try (CqlSession owner = newClient("owner");
                CqlSession other = newClient("other")) {
            var result = runEndless(owner, "owner");
            String id = text(requestsOf("owner").getFirst(), "id");
            define("GRANT SELECT ON ALL MBEANS TO other");

            assertThat(other.execute("LIST REQUESTS").all())
                    .noneMatch(row -> text(row, "id").equals(id));
            assertThat(other.execute("LIST CONNECTIONS").all())
                    .isNotEmpty()
                    .allMatch(row -> text(row, "role").equals("other"));
            assertThat(count(other, "CANCEL REQUEST '" + id + "'")).isZero();
            for (String verb : List.of("LIST REQUESTS", "CANCEL REQUESTS", "CLOSE CONNECTIONS")) {
                assertThatThrownBy(() -> other.execute(verb + " OF owner"))
                        .isInstanceOf(UnauthorizedException.class);
            }
            assertThat(nodetool("other", 0, "listrequests")).doesNotContain(id);
            assertThat(nodetool("other", 1, "listrequests", "--role", "owner"))
                    .contains("no SELECT permission on <table system_views.queries>");
            define("GRANT SELECT ON system_views.queries TO other");
            assertThat(nodetool("other", 0, "listrequests")).contains(id);

            assertThat(count(owner, "CANCEL REQUESTS OF owner")).isPositive();
            assertFails(result, InvalidQueryException.class, "cancelled by owner");
        }
    }

    @Test
    void closingConnectionsCancelsTheirRequests() {
        try (CqlSession client = newClient("chatty")) {
            var result = runEndless(client, "chatty");
            List<Integer> ports = ports("chatty");
            assertThat(nodetool("op", 0, "listconnections", "--role", "chatty")).contains("Java");

            assertThat(nodetool("op", 0, "closeconnections", "--role", "chatty"))
                    .startsWith("Closed connections: ");

            assertFails(result, InvalidQueryException.class, "cancelled by op (admin API)");
            cluster.await("they are closed", _ -> Collections.disjoint(ports, ports("chatty")));
        }
    }

    private static List<Integer> ports(String role) {
        return admin.execute("LIST CONNECTIONS OF " + role).map(row -> row.getInt("port")).all();
    }

    @Test
    void aSelectionIsRequiredAndChecked() {
        assertThat(nodetool("op", 2, "cancelrequests")).contains("by an ID, --role or --address");
        assertThatThrownBy(() -> admin.execute("CLOSE CONNECTIONS FROM 'example'"))
                .hasMessageContaining("Invalid client address 'example'");
    }

    @Test
    void losingAGrantTheLoginOrTheRoleEndsItsReads() {
        try (CqlSession client = newClient("brief")) {
            var result = runEndless(client, "brief");
            define("GRANT MODIFY ON k.t TO brief", "REVOKE MODIFY ON k.t FROM brief");
            awaitRequests("brief", result);
            define("REVOKE SELECT ON KEYSPACE k FROM brief");
            assertFails(result, UnauthorizedException.class, "has no SELECT permission");

            define("GRANT SELECT ON k.t TO brief");
            result = runEndless(client, "brief");
            define("ALTER ROLE brief WITH LOGIN = false");
            assertFails(result, UnauthorizedException.class, "not permitted to log in");
        }
        define("ALTER ROLE brief WITH LOGIN = true");
        try (CqlSession client = connect(1, "brief")) {
            var result = runEndless(client, "brief");
            define("DROP ROLE brief");
            assertFails(result, UnauthorizedException.class, "brief");
        }
    }

    @Test
    void aStatementOfTheConsoleIsCancelled() {
        int port = cluster.node(1).adminAddress().orElseThrow().getPort();
        newClient("browser").close();
        String login =
                Base64.getEncoder()
                        .encodeToString("browser:secret".getBytes(StandardCharsets.UTF_8));
        HttpRequest post =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/console/cql"))
                        .header("Authorization", "Basic " + login)
                        .header("Content-Type", "application/json")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        Json.object().put("statement", ENDLESS).text()))
                        .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = http.sendAsync(post, HttpResponse.BodyHandlers.ofString());
            awaitRequests("browser", response);

            assertThat(nodetool("op", 0, "cancelrequests", "--role", "browser"))
                    .isEqualToIgnoringNewLines("Cancelled requests: 1");

            assertThat(response.join().body()).contains("cancelled by op");
        }
    }

    @Test
    void aServiceLevelCapsUsingTimeout() {
        try (CqlSession client = newClient("capped")) {
            define(
                    "CREATE SERVICE LEVEL brief WITH max_timeout = 50ms",
                    "ATTACH SERVICE LEVEL brief TO capped");
            assertThatThrownBy(() -> client.execute(ENDLESS))
                    .isInstanceOf(ReadTimeoutException.class);
            assertThat(client.execute("LIST EFFECTIVE SERVICE LEVEL OF capped").all())
                    .anyMatch(row ->
                            text(row, "service_level_option").equals("max_timeout")
                                    && text(row, "value").equals("50ms"));
        } finally {
            define("DROP SERVICE LEVEL brief");
        }
    }
}
