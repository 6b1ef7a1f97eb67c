package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.QueryTrace;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.helenus.engine.util.json.Json;
import io.helenus.test.node.ServerProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a node records about its clients, and that their passwords are nowhere.
@Tag("ci")
class AuditedNodeTest {
    private static final String SECRET = "Zq7xKjSecret";

    @TempDir Path directory;

    @Test
    void everyRequestIsRecordedOnceAndNoPasswordIsKept() throws Exception {
        try (ServerProgram node =
                ServerProgram.startAlone(
                        directory,
                        "authenticator=PasswordAuthenticator",
                        "authorizer=CassandraAuthorizer",
                        "audit_logging_options.enabled=true",
                        "commitlog_segment_size=1MiB",
                        "slow_query_log_timeout=1us")) {
            String password = Files.readString(node.data().resolve("superuser-password")).strip();
            try (CqlSession admin = as(node, "cassandra", password).build()) {
                administer(admin);
            }
            Logins.assertRefused(as(node, "app", SECRET + "?"), "are incorrect");
            try (CqlSession app = as(node, "app", SECRET).build()) {
                work(app);
            }
            assertThat(node.terminate()).isZero();

            List<Json.Members> records = records(node.data().resolve("audit"));
            assertThat(records.stream().map(AuditedNodeTest::summary))
                    .contains("app AUTH LOGIN_ERROR . failed", "app AUTH LOGIN_SUCCESS .")
                    .filteredOn(line -> !line.contains(" LOGIN_"))
                    .containsExactly(
                            "system DCL CREATE_ROLE .",
                            "cassandra DDL CREATE_KEYSPACE shop.",
                            "cassandra DDL CREATE_TABLE shop.t",
                            "cassandra DCL CREATE_ROLE .",
                            "cassandra PREPARE PREPARE_STATEMENT .",
                            "cassandra DCL ALTER_ROLE .",
                            "cassandra ERROR REQUEST_FAILURE . failed",
                            "cassandra DCL GRANT shop.t",
                            "app PREPARE PREPARE_STATEMENT shop.t",
                            "app DML UPDATE shop.t",
                            "app DML BATCH .",
                            "app DML UPDATE shop.t",
                            "app DML DELETE shop.t",
                            "app DML BATCH shop.t",
                            "app AUTH UNAUTHORIZED_ATTEMPT shop.t failed");
            assertThat(records.stream().map(record -> record.text("operation")))
                    .contains("CREATE ROLE app WITH PASSWORD = '*******' AND LOGIN = true");
            assertThat(node.logged()).doesNotContain(SECRET, password, "$2a$");
            assertThat(filesContaining(SECRET)).isEmpty();
        }
    }

    private static void administer(CqlSession admin) {
        admin.execute(
                "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        admin.execute(
                "/* PASSWORD = '%s' */ CREATE TABLE shop.t (k int PRIMARY KEY)".formatted(SECRET));
        QueryTrace trace =
                admin.execute(
                                SimpleStatement.newInstance(
                                                "CREATE ROLE app WITH PASSWORD = '%s' AND LOGIN = true"
                                                        .formatted(SECRET))
                                        .setTracing(true))
                        .getExecutionInfo()
                        .getQueryTrace();
        assertThat(trace.getParameters().get("query")).contains("PASSWORD = ?");
        admin.execute(
                admin.prepare("ALTER ROLE app WITH PASSWORD = '%s'".formatted(SECRET))
                        .bind()
                        .setTracing(true));
        assertThatThrownBy(() ->
                        admin.execute(
                                SimpleStatement.newInstance(
                                                "ALTER ROLE app WITH PASSWORD '%s'"
                                                        .formatted(SECRET))
                                        .setTracing(true)))
                .isInstanceOf(SyntaxError.class)
                .hasMessageNotContaining(SECRET);
        admin.execute("GRANT MODIFY ON shop.t TO app");
    }

    private static void work(CqlSession app) {
        PreparedStatement insert = app.prepare("INSERT INTO shop.t (k) VALUES (?)");
        app.execute(insert.bind(1));
        app.execute(
                BatchStatement.newInstance(
                        BatchType.LOGGED,
                        insert.bind(2),
                        SimpleStatement.newInstance("DELETE FROM shop.t WHERE k = 1")));
        app.execute("BEGIN BATCH INSERT INTO shop.t (k) VALUES (3) APPLY BATCH");
        assertThatThrownBy(() -> app.execute("SELECT * FROM shop.t"))
                .isInstanceOf(UnauthorizedException.class);
    }

    /// Without the driver's reads of the trace, which it repeats until the trace is complete.
    private static List<Json.Members> records(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted()
                    .flatMap(file -> content(file).lines())
                    .map(line -> (Json.Members) Json.parse(line))
                    .filter(record -> !record.text("keyspace").equals("system_traces"))
                    .toList();
        }
    }

    private static String summary(Json.Members record) {
        return "%s %s %s %s.%s%s"
                .formatted(
                        record.text("user"),
                        record.text("category"),
                        record.text("type"),
                        record.text("keyspace"),
                        record.text("scope"),
                        record.get("error") == null ? "" : " failed");
    }

    /// The commit log has the traces uncompressed.
    private List<Path> filesContaining(String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && content(file).contains(text))
                    .toList();
        }
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static CqlSessionBuilder as(ServerProgram node, String role, String password) {
        return Logins.at(node.client()).withAuthCredentials(role, password);
    }
}
